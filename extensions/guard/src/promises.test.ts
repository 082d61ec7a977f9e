// The promises about the guard (docs/reference/promises.md), tried on random stories of an agency's days and nights.
import assert from "node:assert/strict";
import { mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, startSuite } from "../../../packages/cli/test-kit/program.ts";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../packages/core/test-kit/promises.ts";
import {
  type Agency,
  acknowledgeAlarms,
  addRow,
  attestry,
  guard,
  type Habits,
  nextNumber,
  openAgency,
  type Row,
  scanAtNight,
  workHonestly,
  writeImage,
} from "../test-kit/agency.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);

const idOf = (row: Row): string => String(row["id"]);
const imageOf = (deed: Row): string => String(deed["image_path"]);

/** One of the rows, or all but a few of them. */
function choose(rows: Iterable<Row>, { row, isMany }: { row: number; isMany: boolean }): Row[] {
  const list = [...rows];
  return isMany ? list.slice(3) : [pick(list, row) ?? []].flat();
}

const victims = { row: anyOne, isMany: oneIn(3) };

/** An event that tampers with some of a table's rows. `act` returns how to undo it, if that raises an alarm too. */
function defineTampering(
  description: string,
  table: "deeds" | "payments",
  act: (agency: Agency, row: Row) => (() => void) | undefined,
  { isTarget = () => true, column }: { isTarget?: (agency: Agency, row: Row) => boolean; column?: string } = {},
) {
  return defineEvent(2, victims, (agency: Agency, choices) => {
    const rows = choose(
      agency.tables[table].values().filter((row) => isTarget(agency, row)),
      choices,
    );
    if (agency.outage !== undefined || rows.length === 0) return undefined;

    const undos = rows.flatMap((row) => act(agency, row) ?? []);
    const undo = () => undos.map((undoOne) => undoOne());
    agency.incident = { table, keys: rows.map(idOf), column, ...(undos.length > 0 && { undo }) };
    return `${description} (${rows.length})`;
  });
}

function forge(agency: Agency, row: Row, column: string, value = `forged ${nextNumber(agency)}`): () => void {
  const original = row[column] ?? null;
  row[column] = value;
  return () => Object.assign(row, { [column]: original });
}

const hasImage = (agency: Agency, deed: Row): boolean => agency.images.has(imageOf(deed));

const tamperings = [
  defineTampering("forge an owner", "deeds", (agency, deed) => forge(agency, deed, "owner"), { column: "owner" }),
  defineTampering("forge an amount", "payments", (agency, payment) => forge(agency, payment, "amount"), {
    column: "amount",
  }),
  defineTampering("delete a deed", "deeds", ({ tables }, deed) => void tables.deeds.delete(idOf(deed))),
  defineTampering("delete a payment", "payments", ({ tables }, row) => void tables.payments.delete(idOf(row))),
  defineTampering("insert a deed again, under a new id and owner", "deeds", (agency, deed) => {
    agency.tables.deeds.delete(idOf(deed));
    addRow(agency, "deeds", { ...deed, owner: "a thief" });
    return undefined;
  }),
  defineTampering(
    "swap an image",
    "deeds",
    (agency, deed) => {
      writeImage(agency, imageOf(deed), `forged ${nextNumber(agency)}`);
      return () => writeImage(agency, imageOf(deed));
    },
    { isTarget: hasImage },
  ),
  defineTampering(
    "point a deed to another image",
    "deeds",
    (agency, deed) => {
      const name = `${nextNumber(agency)}.tif`;
      writeImage(agency, name);
      return forge(agency, deed, "image_path", name);
    },
    { isTarget: hasImage },
  ),
  defineTampering(
    "delete an image",
    "deeds",
    (agency, deed) => {
      rmSync(join(agency.home, "images", imageOf(deed)));
      agency.images.delete(imageOf(deed));
      return undefined;
    },
    // Deleting the last image is the outage `emptied`.
    { isTarget: (agency, deed) => hasImage(agency, deed) && agency.images.size > 1 },
  ),
];

function setOutage(agency: Agency, outage: Agency["outage"]): void {
  const [mounted, away] = [join(agency.home, "images"), join(agency.home, "away")];
  if (agency.outage === "emptied") rmSync(mounted, { recursive: true });
  if (agency.outage === "unmounted" || agency.outage === "emptied") renameSync(away, mounted);
  if (outage === "unmounted" || outage === "emptied") renameSync(mounted, away);
  if (outage === "emptied") mkdirSync(mounted);
  agency.outage = outage;
}

async function prove(agency: Agency, deed: Row): Promise<void> {
  const file = `row-${nextNumber(agency)}.json`;
  const { values } = await guard(agency, "prove", "deeds", idOf(deed), "--columns", "owner", "--out", file);
  assert.equal(values.owner, deed["owner"]);
  agency.proofs.push(file);
}

const ordinaryEvents = [
  defineEvent(6, { isBusy: oneIn(3) }, (agency: Agency, { isBusy }) => {
    setOutage(agency, undefined);
    workHonestly(agency, isBusy ? 15 : 1);
    return "an honest day, on which everything works";
  }),

  defineEvent(3, { kind: anyOne }, (agency: Agency, { kind }) => {
    const outage = pick(
      ["unmounted", "emptied", "dropped", ...(agency.source === "csv" ? (["stale"] as const) : [])] as const,
      kind,
    );
    setOutage(agency, outage);
    return `the ${outage === "dropped" || outage === "stale" ? "payments" : "images"} are ${outage}`;
  }),

  defineEvent(2, {}, async (agency: Agency) => {
    await acknowledgeAlarms(agency);
    return "accept the alarms";
  }),

  defineEvent(2, {}, async (agency: Agency) => {
    const { reported, outage } = agency;
    if (reported?.undo === undefined || outage !== undefined) return undefined;
    await acknowledgeAlarms(agency);
    reported.undo();
    agency.incident = { table: reported.table, keys: reported.keys };
    return "reject the alarm, and undo the forgery";
  }),

  defineEvent(3, { row: anyOne }, async (agency: Agency, { row }) => {
    const deed = pick(agency.tables.deeds.values(), row);
    if (deed === undefined) return undefined;
    await prove(agency, deed);
    return `prove deed ${idOf(deed)}`;
  }),
];

/**
 * Promise 1: each incident raises one alarm that names its rows, and nothing else raises any. Default settings allow
 * a value to change, and the scan then says that no rule covered the change.
 */
async function checkAlarms(agency: Agency): Promise<void> {
  const { outage } = agency;
  const allowed = agency.hasDefaultSettings && agency.incident?.column ? agency.incident : undefined;
  const incident = allowed ? undefined : agency.incident;
  const { code, alarms, notices, uncovered } = await scanAtNight(agency);
  const named = alarms.flatMap(({ table, key }: Json) => (key === null ? [] : `${table} ${key}`));
  const expected = incident?.keys.map((key) => `${incident.table} ${key}`) ?? [];
  assert.deepEqual(named.sort(), expected.sort(), "the alarms do not name exactly the rows that were tampered with");
  assert.equal(code, (incident ?? outage) ? 1 : 0, JSON.stringify(alarms));
  if (allowed !== undefined) {
    const notice = notices.find(({ reason, table }: Json) => reason === "uncovered" && table === allowed.table);
    assert.deepEqual(
      [notice?.columns, uncovered],
      [[allowed.column], allowed.keys.length],
      "a forgery passes in silence",
    );
  }

  agency.openAlarms += code;
  agency.reported = incident ?? agency.reported;
  agency.incident = undefined;
}

/** Promise 2: the status is green only if everything was read, whatever is acknowledged. */
async function checkStatus(agency: Agency): Promise<void> {
  const { code, openAlarms } = await guard(agency, "status");
  assert.equal(openAlarms, agency.openAlarms, "an incident does not have exactly one alarm");
  assert.equal(code, openAlarms > 0 ? 1 : 0);
  if (agency.outage === undefined) return;

  await acknowledgeAlarms(agency);
  assert.equal((await guard(agency, "status")).code, 1, "the status is green, although something was not read");
}

/** Promise 3: the proof of a row stays genuine, and is never in force. */
async function checkProof(agency: Agency): Promise<void> {
  const file = agency.proofs.at(-1);
  if (file === undefined) return;
  const plain = await attestry(agency, "verify", file, "--genuine");
  assert.equal(plain.code, 0, plain.stdout);
  assert.doesNotMatch(plain.stdout, /It (is|was) in force/);
  assert.notEqual((await attestry(agency, "verify", file)).code, 0, "a row is reported as in force");
}

async function checkPromises(agency: Agency): Promise<void> {
  await checkAlarms(agency);
  await checkStatus(agency);
  await checkProof(agency);
}

const agencies: readonly [string, Habits][] = [
  ["a SQLite database", { source: "sqlite", hasLateImages: false }],
  ["a SQLite database whose deeds get their images later", { source: "sqlite", hasLateImages: true }],
  ["a SQLite database, with default settings,", { source: "sqlite", hasLateImages: true, hasDefaultSettings: true }],
  ["nightly CSV exports", { source: "csv", hasLateImages: true }],
];

for (const [what, habits] of agencies)
  test(`a guard of ${what} keeps its promises`, () =>
    testPromises<Agency>({
      events: [...ordinaryEvents, ...tamperings],
      startStory: () => openAgency(home, notaryArgs, habits),
      checkPromises,
      stories: 60,
      maxEvents: 14,
    }));

test("thirty honest nights raise no alarm", async () => {
  const agency = await openAgency(home, notaryArgs, { source: "sqlite", hasLateImages: true });
  for (let night = 0; night < 30; night++) {
    workHonestly(agency, night % 7 === 0 ? 15 : night % 3);
    await checkAlarms(agency);
  }
  await checkStatus(agency);
});

const firstDeed = ({ tables }: Agency): Row => tables.deeds.values().next().value as Row;

/** The shortest stories that once broke a promise. */
const stories: Readonly<Record<string, (agency: Agency) => unknown>> = {
  "most deeds are deleted from a table whose rows are updated": (agency) => {
    const keys = [...agency.tables.deeds.keys()].slice(3);
    for (const key of keys) agency.tables.deeds.delete(key);
    agency.incident = { table: "deeds", keys };
  },
  "an image is swapped": (agency) => {
    writeImage(agency, imageOf(firstDeed(agency)), "forged");
    agency.incident = { table: "deeds", keys: [idOf(firstDeed(agency))] };
  },
  "a row is proved": (agency) => prove(agency, firstDeed(agency)),
  "the images are unmounted": (agency) => setOutage(agency, "unmounted"),
  "the images are unmounted, and their mount point stays": (agency) => setOutage(agency, "emptied"),
  "one export is stale": (agency) => setOutage(agency, "stale"),
};

for (const [story, act] of Object.entries(stories))
  test(`the promises hold when ${story}`, async () => {
    const agency = await openAgency(home, notaryArgs, { source: "csv", hasLateImages: true });
    await act(agency);
    await checkPromises(agency);
  });

test("an image that is swapped while its mount point is empty raises an alarm afterward", async () => {
  const agency = await openAgency(home, notaryArgs, { source: "sqlite", hasLateImages: true });
  setOutage(agency, "emptied");
  await scanAtNight(agency);
  await acknowledgeAlarms(agency);

  setOutage(agency, undefined);
  writeImage(agency, imageOf(firstDeed(agency)), "forged");
  agency.incident = { table: "deeds", keys: [idOf(firstDeed(agency))] };
  await checkPromises(agency);
});
