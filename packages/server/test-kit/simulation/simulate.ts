/** One run of the simulation, from an empty database to the last audit. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { createNotaryClient, createRegisterClient, createVaultClient } from "@attestry/core/client";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { createPerson } from "../../../registers/test-kit/register.ts";
import type { AuditDataOptions } from "../../src/app/audit/audit-data.ts";
import { backUp } from "../../src/app/backup/backup.ts";
import { repair } from "../../src/app/repair/repair.ts";
import { findingsOf } from "../backup.ts";
import { labelOf, listEdits, makeEdit, shuffled } from "../insider/edits.ts";
import { openAllTables, type Row, type Tables } from "../insider/tables.ts";
import { isChecked } from "../insider/unchecked.ts";
import { createIssuer, temporaryFolder } from "../notary.ts";
import { controlClock } from "./clock.ts";
import type { Contact } from "./model.ts";
import { recordClasses, records } from "./records.ts";
import { pause, playRound, type World } from "./rounds.ts";
import { startSite } from "./site.ts";
import { statements } from "./statements.ts";
import { titles } from "./titles.ts";
import { tokens } from "./tokens.ts";

/** How many rounds have only faults, and how many follow the insider's edits. */
const rounds = { honest: 40, edited: 8 };
const editedTables = 3;
/** Seconds within which the notaries must have completed what faults have interrupted. */
const recoveryTime = 180;

/**
 * @param database the address of an empty database, for its owner
 * @param trace gets a line for each event
 */
export async function simulate(t: TestContext, seed: string, database: string, trace: string[]): Promise<void> {
  const world = await openWorld(t, seed, database, trace);
  const where = { data: world.members[0].data, database };
  await using tables = await openAllTables(where.data, database.replace(/\/\/\w+:/, "//admin:"));
  let round = 0;
  const play = async (count: number): Promise<void> => {
    for (let left = count; left > 0; left--) await playRound(world, ++round);
  };

  await play(rounds.honest / 2);
  const earlier = await tables.read();
  await play(rounds.honest / 2);
  await checkAll(world, tables, where);
  const count = (pattern: RegExp): number => trace.filter((line) => pattern.test(line)).length;
  assert.ok(count(/ fails: /) >= 5, "the faults hit too few writes");
  assert.ok(count(/: done$/) > 4 * count(/: UNAVAILABLE_/), "the notaries refuse too much");

  const location = temporaryFolder(t);
  await backUp({ ...where, location });
  await editTables(world, tables, earlier);
  await play(rounds.edited);
  for (const member of world.members) await member.stop();
  const { ok, needsBackup, findings } = await repair({ ...where, from: { location } });
  assert.ok(ok, `the repair leaves: ${[...needsBackup, ...findings.map(({ message }) => message)].join(" | ")}`);
  trace.push("repaired");
  world.isEdited = false;
  for (const member of world.members) await member.start();
  await checkAll(world, tables, where);
}

async function openWorld(t: TestContext, seed: string, database: string, trace: string[]): Promise<World> {
  const advance = controlClock(t);
  const site = await startSite(t, database);
  const issuer = createIssuer();
  const officer = createPerson();
  const at = site.members[0].contact as Contact;
  await createNotaryClient(at).addIssuer({ key: issuer.signer.publicKey });
  await createRegisterClient(at).proposeOfficials("land", { officer: [officer.party] });
  for (const [name, retention] of Object.entries(recordClasses))
    await createVaultClient(at).setRecordClass({ name, retention });
  const kinds = {
    statement: statements(issuer, site.trust),
    token: tokens,
    record: records(issuer),
    title: titles(officer),
  };
  return { ...site, seed, kinds, items: [], advance, trace, isEdited: false };
}

/** Without faults, each question must now be answered, and the audit must find nothing. */
async function checkAll(world: World, tables: Tables, where: AuditDataOptions): Promise<void> {
  world.trace.push("everything is checked");
  world.advance(pause);
  for (const [at, item] of world.items.entries()) await item.check(world.members[at % 3]?.contact as Contact, false);
  // The leader completes an interrupted action at a heartbeat, once it has seen it pending for 20 seconds.
  for (let seconds = 0; ; seconds += 30) {
    world.advance(30);
    await awaitHeartbeats(tables);
    const findings = await findingsOf(where);
    if (findings.length === 0 || seconds === recoveryTime) return assert.deepEqual(findings, []);
    world.trace.push(`the audit does not agree yet: ${findings.join(" | ")}`);
  }
}

async function awaitHeartbeats({ all }: Tables): Promise<void> {
  const peers = all.get("peer") ?? assert.fail("no table has the heartbeats");
  const read = async (): Promise<string[]> => (await peers.read()).map((row) => JSON.stringify(row));
  const before = await read();
  await waitUntil(async () => (await read()).filter((beat) => !before.includes(beat)).length >= 3);
}

async function editTables(world: World, tables: Tables, earlier: ReadonlyMap<string, readonly Row[]>): Promise<void> {
  world.isEdited = true;
  let left = editedTables;
  for (const table of shuffled([...tables.all.values()], world.seed)) {
    const edits = listEdits(table, await table.read(), earlier.get(table.name) ?? [], world.seed);
    for (const edit of shuffled(edits, world.seed)) {
      if (edit.kind === "garble" || !isChecked(edit) || (await makeEdit(table, edit)) === undefined) continue;
      world.trace.push(`an insider's edit: ${labelOf(edit)}`);
      if (--left === 0) return;
      break;
    }
  }
}
