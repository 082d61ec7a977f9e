/** A server that follows an agency, and a model of what the feed must hold and report. */
import assert from "node:assert/strict";
import { realpathSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createAccessClient, createFeedClient, type FeedAlarm, type FeedClient } from "@attestry/core/client";
import { run } from "../../../../../packages/cli/test-kit/program.ts";
import { tokenWith } from "../../../../../packages/registers/test-kit/register.ts";
import { sendExport } from "../../../src/commands/send-export.ts";
import { feedCodes } from "../../../src/server/feed-codes.ts";
import { checkFeeds } from "../../../src/server/feeds-extension.ts";
import { type FeedOffice, startFeedOffice } from "../feeds.ts";
import { type Agency, mappingOf, type Row, recordKinds, runExportJob, type Setup } from "./agency.ts";

export interface World {
  readonly t: TestContext;
  readonly office: FeedOffice;
  readonly agency: Agency;
  readonly feed: string;
  /** Decides the alarms. */
  readonly officer: FeedClient;
  readonly senderToken: string;
  /** Each record as it was first exported, corrected or accepted. */
  readonly genuine: Map<string, Row>;
  /** The records whose flag was set in their last exported row. */
  readonly flagged: Set<string>;
  /** The records with a change that nothing excuses, and the state of its alarm. */
  readonly suspects: Map<string, "open" | "rejected">;
  /** For each export since the last check: the records that the feed has reported, and those that it had to. */
  readonly nights: { readonly reported: unknown[]; readonly expected: string[] }[];
  /** When each table was last written, at the latest. */
  completeAtMs: number;
  serial: number;
}

const dayMs = 86_400_000;
const overdueMs = 36 * 3_600_000;

/** The clock starts ahead of the disk's, so that no export looks as if it were still being written. */
export const useFakeClock = (t: TestContext): void => t.mock.timers.enable({ apis: ["Date"], now: Date.now() + dayMs });

export const passDay = ({ t }: World): void => t.mock.timers.tick(dayMs);

/** Starts a feed, and delivers a first export of three records. */
export async function openWorld(t: TestContext, setup: Setup): Promise<World> {
  const { feed } = recordKinds[setup.kind];
  const target = setup.kind === "videos" ? "cases" : "register";
  const office = await startFeedOffice(t, {
    registers: [target === "cases" ? "births" : feed],
    clock: () => Date.now(),
  });
  const { url, token } = office.server;
  const sender = await createAccessClient({ url, token }).addToken({ name: "Nightly job", roles: ["creator"] });
  const officer =
    target === "cases"
      ? createFeedClient({ url, token: await tokenWith(office.server, "custodian") })
      : office.registrar;

  const { proposed } = await office.admin.propose(feed, {
    target,
    ...(target === "register" && { publishes: "proofs" }),
    ...(setup.isSent ? { sender: sender.id } : { folder: feed }),
    repeatsFiles: setup.repeatsFiles,
    mapping: mappingOf(setup),
  });
  if (target === "cases") await officer.approve(feed, proposed?.proposal ?? "");

  const folder = join(realpathSync(office.root), feed);
  const agency = { setup, folder, exportFolder: folder, rows: new Map(), lastRows: new Map(), exported: new Map() };
  const model = {
    genuine: new Map(),
    flagged: new Set<string>(),
    suspects: new Map(),
    nights: [],
    completeAtMs: 0,
    serial: 100,
  };
  const world = { t, office, agency, feed, officer, senderToken: sender.token ?? "", ...model };
  addRows(world, 3);
  await passNight(world);
  return world;
}

export function addRows(world: World, count: number, isFlagged = false): void {
  for (let added = 0; added < count; added++) {
    const value = ++world.serial;
    world.agency.rows.set(`R${value}`, { value, party: "ASH AL", file: `file ${value}`, isFlagged });
  }
}

export function changeRow({ agency: { rows } }: World, number: string, change: Partial<Row>): void {
  rows.set(number, { ...(rows.get(number) ?? assert.fail(number)), ...change });
}

export const listOpenAlarms = ({ officer, feed }: World): Promise<readonly FeedAlarm[]> =>
  officer.listAlarms(feed, { state: "open" });

/** Updates the model with one row of an export. Returns whether the row has a change that nothing excuses. */
function judgeRow({ agency, genuine, flagged }: World, number: string, row: Row | undefined): boolean {
  const known = genuine.get(number);
  if (row === undefined) return known !== undefined;

  const hasFreshFlag = row.isFlagged && !flagged.has(number);
  if (row.isFlagged) flagged.add(number);
  else flagged.delete(number);

  const file = agency.setup.repeatsFiles ? row.file : (row.file ?? known?.file);
  const isExcused =
    known === undefined ||
    (file === known.file && row.party === known.party && (row.value === known.value || hasFreshFlag));
  if (isExcused) genuine.set(number, { ...row, file });
  return !isExcused;
}

/** Has the last export read, as a person would, and notes what the feed reports. */
export async function deliver(world: World): Promise<void> {
  const { office, agency, feed, officer, genuine, suspects } = world;
  if (agency.setup.isSent)
    await sendExport({ url: office.server.url, token: world.senderToken }, feed, agency.exportFolder);
  else await office.admin.takeNow(feed);

  const numbers = new Set([...agency.exported.keys(), ...(agency.setup.scope === "full" ? genuine.keys() : [])]);
  const expected = [...numbers].filter((number) => judgeRow(world, number, agency.exported.get(number)));
  for (const number of expected) suspects.set(number, suspects.get(number) ?? "open");

  const { lastNight } = await officer.get(feed);
  const { lines = [] } = await officer.getNight(feed, lastNight?.id ?? "");
  const reported = lines.flatMap(({ outcome, number }) =>
    outcome === "added" || outcome === "corrected" ? [] : number,
  );
  world.nights.push({ reported: reported.sort(), expected: expected.sort() });
}

export async function passNight(world: World, namesJobFails = false): Promise<void> {
  passDay(world);
  runExportJob(world.agency, namesJobFails);
  if (!namesJobFails) world.completeAtMs = Date.now();
  await deliver(world);
}

/** A group of losses puts no record under review, since a truncated export looks the same. */
async function checkStanding({ office, agency, feed }: World, alarms: readonly FeedAlarm[]): Promise<void> {
  for (const { number } of agency.setup.kind === "videos" ? [] : alarms)
    if (number !== undefined)
      assert.ok((await office.staff.standing(feed, number)).isUnderReview, `${number} is still reported as in force.`);
}

export async function checkFeedPromises(world: World): Promise<void> {
  const { office, feed, suspects } = world;
  for (const { reported, expected } of world.nights.splice(0))
    assert.deepEqual(reported, expected, "Exactly the changes that nothing excuses raise alarms.");

  const alarms = await listOpenAlarms(world);
  const openCount = [...suspects.values()].filter((state) => state === "open").length;
  const alarmedCount = alarms.reduce((sum, { count = 1 }) => sum + count, 0);
  assert.equal(alarmedCount, openCount, "Each undecided change has one open alarm.");
  await checkStanding(world, alarms);

  const findings = await checkFeeds({ list: async () => [...(await office.admin.list()).feeds] });
  const isGreen = findings.every(({ code }) => feedCodes[code].result === "pass");
  const isLate = Date.now() - world.completeAtMs > overdueMs;
  if (isLate || openCount > 0) assert.ok(!isGreen, "The check is green, although a table is late or an alarm is open.");
  else if (suspects.size === 0) assert.ok(isGreen, `An honest feed has the checks ${JSON.stringify(findings)}.`);

  const { url, data } = office.server;
  const { code, stdout, stderr } = await run(["feed", "status", feed, "--server", url, "--data", data], {
    home: office.root,
  });
  assert.equal(code, isGreen ? 0 : 1, `feed status disagrees with ${JSON.stringify(findings)}:\n${stdout}${stderr}`);
}
