/** What happens at an agency. Each event returns what it did, or undefined if it does not apply. */
import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pick } from "../../../../../packages/core/test-kit/promises.ts";
import { hasProblem } from "../../../src/server/model/feed-conditions.ts";
import { pathOfFile, recordKinds } from "./agency.ts";
import { addRows, changeRow, deliver, listOpenAlarms, passDay, passNight, type World } from "./world.ts";

type Outcome = Promise<string | undefined>;

export const tamperings = [
  "forge the value",
  "forge the party",
  "swap the file",
  "delete the file",
  "delete the row",
] as const;
export type Tampering = (typeof tamperings)[number];

/** The records that have their files, and no alarm. */
const listIntact = ({ agency, suspects }: World): string[] =>
  [...agency.rows].flatMap(([number, { file }]) => (file === undefined || suspects.has(number) ? [] : number));

/** An export that has each file only once cannot show that one is deleted, and does not repeat a swapped one. */
function isPossible({ agency: { setup } }: World, tampering: Tampering): boolean {
  if (tampering === "forge the party") return setup.kind === "deeds";
  return tampering !== "delete the file" || setup.repeatsFiles;
}

function tamperWith(world: World, number: string, tampering: Tampering): void {
  const serial = ++world.serial;
  if (tampering === "forge the value") changeRow(world, number, { value: serial });
  if (tampering === "forge the party") changeRow(world, number, { party: `VOSS MAX ${serial}` });
  if (tampering === "swap the file") changeRow(world, number, { file: `forgery ${serial}` });
  if (tampering === "delete the file") changeRow(world, number, { file: undefined });
  if (tampering === "delete the row") world.agency.rows.delete(number);
}

export async function addRecords(world: World, count: number, isFlagged: boolean): Outcome {
  addRows(world, count, isFlagged);
  await passNight(world);
  return `add ${count} ${isFlagged ? "flagged " : ""}records`;
}

/** The flag stays set until `clearFlags`. */
export async function correct(world: World, choice: number): Outcome {
  const number = pick(
    [...world.agency.rows.keys()].filter((each) => !world.suspects.has(each)),
    choice,
  );
  if (number === undefined) return undefined;
  changeRow(world, number, { value: ++world.serial, isFlagged: true });
  await passNight(world);
  return `correct ${number}, and set its flag`;
}

export async function clearFlags(world: World): Outcome {
  for (const [number, { isFlagged }] of world.agency.rows)
    if (isFlagged && !world.suspects.has(number)) changeRow(world, number, { isFlagged: false });
  await passNight(world);
  return "clear the flags";
}

export async function tamper(world: World, choice: number, tampering: Tampering): Outcome {
  const number = pick(listIntact(world), choice);
  if (number === undefined || !isPossible(world, tampering)) return undefined;
  tamperWith(world, number, tampering);
  await passNight(world);
  return `${tampering} of ${number}`;
}

/** How an agency first tests the alarm: no table is written again. */
export async function tamperInPlace(world: World, choice: number, isDeletion: boolean): Outcome {
  const { agency } = world;
  const tampering = isDeletion ? "delete the file" : "swap the file";
  const number = pick(
    listIntact(world).filter((each) => agency.exported.get(each)?.file),
    choice,
  );
  if (number === undefined || agency.setup.layout.includes("zip") || !isPossible(world, tampering)) return undefined;

  tamperWith(world, number, tampering);
  const row = agency.rows.get(number) ?? assert.fail();
  agency.exported.set(number, row);
  const path = join(agency.exportFolder, pathOfFile(agency, number));
  if (row.file === undefined) rmSync(path);
  else writeFileSync(path, recordKinds[agency.setup.kind].encodeFile(row.file));

  await deliver(world);
  return `${tampering} of ${number} in the last export, and take it now`;
}

export async function tamperWithMany(world: World, tampering: Tampering): Outcome {
  if (world.suspects.size > 0 || !isPossible(world, tampering)) return undefined;
  addRows(world, Math.max(0, 22 - listIntact(world).length));
  await passNight(world);

  for (const number of listIntact(world).slice(1)) tamperWith(world, number, tampering);
  await passNight(world);
  assert.equal((await listOpenAlarms(world)).length, 1, `One incident (${tampering}) raises one alarm.`);
  return `${tampering} of all records but one`;
}

/** Too few to look like a damaged export. */
export async function tamperWithSeveral(world: World, tampering: Tampering): Outcome {
  if (world.suspects.size > 0 || !isPossible(world, tampering)) return undefined;
  addRows(world, Math.max(0, 26 - listIntact(world).length));
  await passNight(world);

  for (const number of listIntact(world).slice(-6)) tamperWith(world, number, tampering);
  await passNight(world);
  const alarms = await listOpenAlarms(world);
  assert.deepEqual(
    alarms.map(({ reviewCount }) => reviewCount),
    tampering.startsWith("delete") ? [6] : Array(6).fill(undefined),
    "Deletions share one alarm, and are under review. Each forgery gets a decision of its own.",
  );
  return `${tampering} of six records`;
}

export async function decide(world: World, state: "accepted" | "rejected"): Outcome {
  const { agency, officer, feed, genuine, suspects } = world;
  const alarms = await listOpenAlarms(world);
  // Accepting a mixed group only raises an alarm for each record.
  if (alarms.length === 0 || (state === "accepted" && alarms.some(({ count, isUniform }) => count && !isUniform)))
    return undefined;
  for (const { id } of alarms) await officer.decide(feed, id, state, "I asked the agency");

  const numbers = [...suspects.keys()].filter((number) => suspects.get(number) === "open");
  for (const number of numbers) {
    const row = agency.rows.get(number);
    if (state === "rejected") suspects.set(number, state);
    else if (suspects.delete(number) && row !== undefined) genuine.set(number, row);
    else genuine.delete(number);
  }
  if (state === "rejected" && numbers.length > 0)
    assert.ok(hasProblem(await officer.get(feed)), "The status is green, although a rejected change is not undone.");

  // A group is carried out by an export that has its records.
  if (state === "accepted" && alarms.some(({ count }) => count)) exportAgain(world, numbers);
  await passNight(world);
  return `the open alarms are ${state}`;
}

function exportAgain({ agency }: World, numbers: readonly string[]): void {
  const unlikeAnyRow = { value: 0, party: "", file: "", isFlagged: false };
  agency.lastRows = new Map([...agency.lastRows, ...numbers.map((number) => [number, unlikeAnyRow] as const)]);
}

/**
 * The agency restores what was tampered with, and an officer rejects the alarms.
 * @param newCount the day's new records. Without any, an export of changes may repeat an earlier one, and count as older.
 */
export async function undoTampering(world: World, newCount = 1): Outcome {
  const { agency, officer, feed, genuine, suspects } = world;
  if (suspects.size === 0) return undefined;
  if (agency.setup.scope === "changes") addRows(world, newCount);
  for (const number of suspects.keys()) agency.rows.set(number, { ...(genuine.get(number) ?? assert.fail(number)) });
  exportAgain(world, [...suspects.keys()]);
  suspects.clear();
  await passNight(world);

  for (const { id } of await listOpenAlarms(world)) await officer.decide(feed, id, "rejected", "It is undone");
  return "undo the tampering";
}

/** The old table of names stays, or is copied with its time. */
export async function failNamesJob(world: World): Outcome {
  const { kind, scope } = world.agency.setup;
  if (kind !== "deeds" || scope !== "full") return undefined;
  for (const _night of [1, 2]) await passNight(world, true);
  return "the table of names is not written for two nights";
}

export async function skipNights(world: World): Outcome {
  for (const _night of [1, 2]) passDay(world);
  return "no export arrives for two nights";
}

export async function repeatExport(world: World): Outcome {
  await deliver(world);
  return "deliver the last export again";
}
