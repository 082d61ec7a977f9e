/** The model for `promises.test.ts`: an agency's tables and images, and a guard that is set up as the guide says. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type CommandResult, type Json, run, runJson } from "../../../packages/cli/test-kit/program.ts";

const columnsByTable = {
  /** Gets its image and its date of return later, and never loses a row. */
  deeds: ["id", "owner", "image_path", "returned_on"],
  /** Only grows. */
  payments: ["id", "amount"],
  /** Loses rows in ordinary work, unless the guard has default settings. */
  drafts: ["id", "note"],
} as const;

type TableName = keyof typeof columnsByTable;
export type Row = Record<string, string | null>;

export interface Habits {
  readonly source: "sqlite" | "csv";
  /** Whether a deed gets its image on the day after it is recorded. */
  readonly hasLateImages: boolean;
  /** Whether the agency only adds the guard and scans, and sets no rule. It creates the payments afterward. */
  readonly hasDefaultSettings?: boolean;
}

export interface Agency extends Habits {
  /** The guard's name, and the name of the agency's folder. */
  readonly name: string;
  readonly home: string;
  readonly notaryArgs: readonly string[];
  readonly tables: Record<TableName, Map<string, Row>>;
  /** The names of the files in the folder `images`. */
  readonly images: Set<string>;
  lastNumber: number;
  /** What keeps the guard from reading the payments or the images. `emptied` leaves an empty mount point. */
  outage?: "stale" | "dropped" | "unmounted" | "emptied" | undefined;
  /** What was tampered with since the last scan, and how to put it back. */
  incident?: Incident | undefined;
  /** The last incident whose alarm is open. */
  reported?: Incident | undefined;
  openAlarms: number;
  /** The files with proofs of rows. */
  readonly proofs: string[];
}

interface Incident {
  readonly table: TableName;
  readonly keys: readonly string[];
  /** The column, if only its values were forged. */
  readonly column?: string | undefined;
  /** Absent if putting it back would be ordinary work. */
  readonly undo?: () => void;
}

export const attestry = (agency: Agency, ...args: string[]): Promise<CommandResult> =>
  run([...args, ...agency.notaryArgs], agency);

export async function guard(agency: Agency, command: string, ...args: string[]): Promise<Json> {
  const { code, values } = await runJson(["guard", command, agency.name, ...args, ...agency.notaryArgs], agency);
  assert.equal(values[0]?.error, undefined);
  return { ...values[0], code };
}

async function succeed(agency: Agency, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await attestry(agency, ...args);
  assert.equal(code, 0, `attestry ${args.join(" ")}: ${stdout}${stderr}`);
  return stdout;
}

export const nextNumber = (agency: Agency): string => String(++agency.lastNumber);

export function addRow(agency: Agency, table: TableName, values: Row): Row {
  const id = nextNumber(agency);
  const row = { ...values, id };
  agency.tables[table].set(id, row);
  return row;
}

export function writeImage(agency: Agency, name: string, content = `the image ${name}`): void {
  writeFileSync(join(agency.home, "images", name), content);
  agency.images.add(name);
}

function scanDeed(agency: Agency, deed: Row): void {
  deed["image_path"] = `${deed["id"]}.tif`;
  writeImage(agency, deed["image_path"]);
}

/** Scans yesterday's deeds, returns one, records new deeds and payments, and replaces the draft. */
export function workHonestly(agency: Agency, count: number): void {
  const { deeds, drafts } = agency.tables;
  for (const deed of deeds.values()) if (deed["image_path"] === null) scanDeed(agency, deed);
  const unreturned = deeds.values().find((deed) => deed["returned_on"] === null);
  if (unreturned !== undefined) unreturned["returned_on"] = "2026-12-02";

  for (let index = 0; index < count; index++) {
    const deed = addRow(agency, "deeds", { owner: `owner ${nextNumber(agency)}`, image_path: null, returned_on: null });
    if (!agency.hasLateImages) scanDeed(agency, deed);
    addRow(agency, "payments", { amount: nextNumber(agency) });
  }

  if (!agency.hasDefaultSettings) drafts.clear();
  addRow(agency, "drafts", { note: "to do" });
}

function writeDatabase({ home, tables, outage }: Agency): void {
  using db = new DatabaseSync(join(home, "county.db"));
  db.exec("PRAGMA synchronous = OFF; BEGIN");
  for (const [table, columns] of Object.entries(columnsByTable)) {
    const definitions = columns.map((column) => (column === "id" ? "id INTEGER PRIMARY KEY" : `${column} TEXT`));
    db.exec(`CREATE TABLE IF NOT EXISTS ${table} (${definitions}); DELETE FROM ${table}`);
    const insert = db.prepare(`INSERT INTO ${table} VALUES (${columns.map((column) => `:${column}`)})`);
    for (const row of tables[table as TableName].values()) insert.run(row);
  }
  db.exec(`${outage === "dropped" ? "DROP TABLE payments;" : ""} COMMIT`);
}

function writeExports({ home, tables, outage }: Agency): void {
  for (const [table, columns] of Object.entries(columnsByTable)) {
    const rows = [...tables[table as TableName].values()].map((row) => columns.map((column) => row[column]));
    writeFileSync(join(home, "exports", `${table}.csv`), `${[columns, ...rows].join("\n")}\n`);
  }

  const payments = join(home, "exports", "payments.csv");
  const threeDaysAgo = new Date(Date.now() - 3 * 86_400_000);
  if (outage === "stale") utimesSync(payments, threeDaysAgo, threeDaysAgo);
  if (outage === "dropped") rmSync(payments);
}

const writeSource = (agency: Agency): void => (agency.source === "csv" ? writeExports : writeDatabase)(agency);

/** Makes the source equal to the model, and runs the nightly job. */
export function scanAtNight(agency: Agency): Promise<Json> {
  writeSource(agency);
  return guard(agency, "scan", "--every", "86400");
}

export async function acknowledgeAlarms(agency: Agency): Promise<void> {
  await succeed(agency, "guard", "acknowledge", agency.name, "--all", "--reason", "looked into it");
  agency.openAlarms = 0;
  agency.reported = undefined;
}

/** Runs the command for guarding files that an output offers, if it offers one. */
async function takeOffer(agency: Agency, output: string): Promise<void> {
  const command = /attestry (guard add .*=FOLDER.*)/.exec(output)?.[1];
  if (command === undefined) return;
  await succeed(agency, ...command.replaceAll(/["']/g, "").replace("FOLDER", "images").split(" "));
  await scanAtNight(agency);
}

/** Follows docs/set-up/guard.md: adds the guard, scans some honest days, and may accept all that it proposes. */
export async function openAgency(parent: string, notaryArgs: readonly string[], habits: Habits): Promise<Agency> {
  const home = mkdtempSync(join(parent, "county-"));
  const name = basename(home).toLowerCase();
  const tables = { deeds: new Map(), payments: new Map(), drafts: new Map() };
  const agency: Agency = {
    ...habits,
    name,
    home,
    notaryArgs,
    tables,
    images: new Set(),
    lastNumber: 0,
    openAlarms: 0,
    proofs: [],
  };
  for (const folder of ["images", "exports"]) mkdirSync(join(home, folder));
  for (const count of [25, 2]) workHonestly(agency, count);
  if (habits.hasDefaultSettings) agency.outage = "dropped";
  writeSource(agency);

  const rowKeys = Object.keys(tables).flatMap((table) => ["--row-key", `${table}:id`]);
  const source = habits.source === "csv" ? ["csv:exports", ...rowKeys] : ["sqlite:county.db"];
  const allowed = habits.hasDefaultSettings ? [] : ["--allow", "drafts:delete"];
  await succeed(agency, "guard", "add", name, "--all", "--source", ...source, ...allowed);
  await takeOffer(agency, await succeed(agency, "guard", "scan", name));

  agency.outage = undefined;
  for (const count of [3, 1]) {
    workHonestly(agency, count);
    assert.equal((await scanAtNight(agency)).code, 0);
  }

  if (!habits.hasDefaultSettings) await succeed(agency, "guard", "suggest", name, "--accept", "all");
  await acknowledgeAlarms(agency);
  return agency;
}
