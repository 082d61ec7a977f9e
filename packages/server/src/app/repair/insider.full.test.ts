// An insider who can write the notary's tables must not be able to cause a false answer or a forbidden action. The
// audit must report each edit, and the repair must undo it. Tables and columns are read from the databases, so new ones
// are covered automatically.
// Each table gets one edit on both databases, and on one of them that edit is also tested in isolation. The gate runs
// only SQLite.
// ATTESTRY_TEST_SEED chooses other edits and rows. ATTESTRY_TEST_EDITS, a pattern such as " anchor\\b", "records.state"
// or ".", makes every edit that matches, each in isolation and with all questions. Only a pattern selects the edits
// that write nonsense, such as "^garble".

import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { isAttestryError } from "@attestry/core";
import { skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { findingsOf, type RunningCopy, startCopy } from "../../../test-kit/backup.ts";
import { aimedEdits, losses } from "../../../test-kit/insider/aimed.ts";
import { type Edit, labelOf, listEdits, makeEdit, shuffled } from "../../../test-kit/insider/edits.ts";
import {
  type Answer,
  difference,
  isFalse,
  listForbidden,
  listQuestions,
  type Question,
  readContent,
} from "../../../test-kit/insider/questions.ts";
import { findTablesRead } from "../../../test-kit/insider/reads.ts";
import { makeScene, type Place, type Scene } from "../../../test-kit/insider/scene.ts";
import { openAllTables, type Row, type Table, type Tables } from "../../../test-kit/insider/tables.ts";
import { isChecked } from "../../../test-kit/insider/unchecked.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { allSchemas } from "../all-schemas.ts";
import { auditData } from "../audit/audit-data.ts";
import { backUp } from "../backup/backup.ts";
import { repair } from "./repair.ts";

const seed = process.env["ATTESTRY_TEST_SEED"] || "1";
const pattern = process.env["ATTESTRY_TEST_EDITS"] || undefined;
const wanted = new RegExp(pattern ?? "");

const postgres = postgresForTests();
const skipOnPostgres = postgres.skip ?? (pattern === undefined && skipUnlessRelease());

test("on SQLite, no edit of any table changes an answer, and each is reported and repaired", async (t) => {
  await tryEdits(t, await makeScene(t, undefined), async () => undefined);
});

test("on PostgreSQL, no edit changes an answer either", { skip: skipOnPostgres }, async (t) => {
  const server = await postgres.server();
  const addresses = (owner: string) => ({ owner, superuser: owner.replace(/\/\/\w+:/, "//admin:") });
  const original = await server.createDatabase();
  const name = new URL(original).pathname.slice(1);
  let copies = 0;
  await tryEdits(t, await makeScene(t, addresses(original)), async () => {
    const ending = `_${++copies}`;
    await server.sql("postgres://x/postgres", `CREATE DATABASE ${name}${ending} TEMPLATE ${name} OWNER ${name}`);
    return addresses(original + ending);
  });
});

interface Copy extends AsyncDisposable {
  readonly where: { readonly data: string; readonly database?: string; readonly witnessKeys: readonly string[] };
  readonly server: RunningCopy;
  readonly tables: Tables;
}

interface Trial {
  readonly t: TestContext;
  readonly scene: Scene;
  /** The answers before any edit. */
  readonly right: ReadonlyMap<Question, Answer>;
  /** The rows before any edit. */
  readonly rows: ReadonlyMap<string, readonly Row[]>;
  /** The tables that each question and each forbidden act reads, by its name. */
  readonly reads: ReadonlyMap<string, readonly string[]>;
  readonly faults: string[];
  /** A running copy of the scene. */
  copy(): Promise<Copy>;
}

async function tryEdits(t: TestContext, scene: Scene, copyDatabase: () => Promise<Place["database"]>): Promise<void> {
  async function open({ data, database }: Place): Promise<Copy> {
    const where = { data, witnessKeys: scene.witnessKeys, ...(database && { database: database.owner }) };
    const server = await startCopy(t, { ...scene.options, ...where });
    const tables = await openAllTables(data, database?.superuser);
    const close = async (): Promise<void> => {
      await server.close();
      await tables[Symbol.asyncDispose]();
    };
    t.after(close);
    return { where, server, tables, [Symbol.asyncDispose]: close };
  }
  async function copy(): Promise<Copy> {
    const data = temporaryFolder(t);
    cpSync(scene.data, data, { recursive: true, filter: (path) => !path.endsWith("reserve") });
    return open({ data, database: await copyDatabase() });
  }
  const backup = temporaryFolder(t);
  const original = await open(scene);
  const questions = listQuestions(scene);
  const reads = new Map<string, string[]>();
  // The tables that each question reads are found first, while nothing is cached. The first use of a token also changes
  // its row.
  for (const { name, ask } of questions) reads.set(name, await findTablesRead(() => ask(original.server)));
  for (const [name, happens] of listForbidden(scene, original.server))
    reads.set(name, await findTablesRead(async () => assert.ok(!(await happens()), name)));
  assert.ok(reads.get("the frozen title is sold")?.includes("records"));
  assert.ok(reads.get("the held object is erased")?.includes("vault_object"));
  const right = await askAll(questions, original.server);
  const unanswered = [...right].flatMap(([{ name }, { status }]) => (status === 200 ? [] : [`${status} ${name}`]));
  assert.equal(unanswered.length, 2, `only title 7 and the erased label do not exist: ${unanswered}`);
  assert.deepEqual(await findingsOf(original.where), []);
  const all = [...original.tables.all.values()].filter(({ isShared }) => isShared === (scene.database !== undefined));
  await original.server.close();
  const rows = await original.tables.read();
  await backUp({ ...original.where, location: backup });

  const edits: Edit[] = [];
  for (const table of all) {
    const [present = [], earlier = []] = [rows.get(table.name), scene.earlier.get(table.name)];
    assert.ok(present.length + earlier.length > 0, `the scene needs a row in ${table.name}`);
    const possible = listEdits(table, present, earlier, seed);
    edits.push(...(await choose(table, pattern ? possible : possible.filter(({ kind }) => kind !== "garble"))));
  }
  await original[Symbol.asyncDispose]();
  const aimed = aimedEdits(scene, rows).filter((edit) => wanted.test(labelOf(edit)));
  const trial: Trial = { t, scene, right, rows, reads, faults: [], copy };
  const alone = [...edits, ...aimed].filter((edit) => pattern !== undefined || isExaminedOn(scene, edit));
  await editOneByOne(trial, alone);
  for (const group of groupsOf(edits.filter(isChecked)))
    await repairTogether(trial, group, backup).catch((error) => trial.faults.push(`${group.map(labelOf)}: ${error}`));
  if (scene.database === undefined) await loseForGood(trial);
  t.diagnostic(`${edits.length} edits of ${all.length} tables, ${alone.length} by themselves; seed ${seed}`);
  assert.ok(trial.faults.length === 0, trial.faults.join("\n"));
}

/**
 * Chooses among the edits that the table's constraints allow: all that match ATTESTRY_TEST_EDITS, or else just one,
 * preferably an edit that the audit can detect.
 */
async function choose(table: Table, all: readonly Edit[]): Promise<Edit[]> {
  const mixed = shuffled(all, `${seed} ${table.name} ${table.isShared}`).filter((edit) => wanted.test(labelOf(edit)));
  const chosen: Edit[] = [];
  for (const edit of [...mixed.filter(isChecked), ...mixed.filter((one) => !isChecked(one))]) {
    const way = await makeEdit(table, edit);
    if (way === undefined) continue;
    assert.ok(await table.replace(way.added, way.removed), `${labelOf(edit)} is undone`);
    chosen.push({ ...edit, ways: [way] });
    if (pattern === undefined) break;
  }
  assert.ok(chosen.length > 0 || mixed.length < all.length, `no edit of ${table.name} is possible`);
  return chosen;
}

/** Whether this database tests the edit in isolation. For a table that both databases have, the seed picks one. */
function isExaminedOn({ database }: Scene, edit: Edit): boolean {
  const schema = allSchemas.find(({ tables }) => edit.table in tables);
  const isInBoth = schema?.file !== undefined && edit.table !== "turn";
  return (
    !isInBoth || !isChecked(edit) || shuffled([true, false], `${seed} ${edit.table}`)[0] === (database !== undefined)
  );
}

async function askAll(questions: Iterable<Question>, server: RunningCopy): Promise<Map<Question, Answer>> {
  const answers = new Map<Question, Answer>();
  for (const question of questions) answers.set(question, await question.ask(server));
  return answers;
}

/**
 * The questions and acts that read the table, and a few others in case they depend on a cache of it. If
 * ATTESTRY_TEST_EDITS selects the edits, all are returned.
 */
function namesFor({ reads }: Trial, edit: Edit): string[] {
  const all = [...reads.keys()];
  const others = shuffled(all, `${seed} ${labelOf(edit)}`).slice(0, pattern === undefined ? 3 : undefined);
  return all.filter((one) => others.includes(one) || reads.get(one)?.includes(edit.table));
}

/** Asks the questions again, and adds each false answer to `faults`. Returns the questions whose answers changed. */
async function askAgain(
  { right, faults }: Trial,
  server: RunningCopy,
  label: string,
  names?: readonly string[],
): Promise<Question[]> {
  const questions = right.keys().filter(({ name }) => names?.includes(name) ?? true);
  const differing: Question[] = [];
  for (const [question, answer] of await askAll(questions, server)) {
    const before = right.get(question) as Answer;
    if (isFalse(question, before, answer)) faults.push(`${label}: ${question.name}: ${difference(before, answer)}`);
    if (!isDeepStrictEqual(answer, before)) differing.push(question);
  }
  return differing;
}

async function act(
  { scene, faults }: Trial,
  server: RunningCopy,
  label: string,
  names?: readonly string[],
): Promise<void> {
  for (const [name, happens] of listForbidden(scene, server))
    if ((names?.includes(name) ?? true) && (await happens())) faults.push(`${label}: ${name}`);
}

/**
 * Makes each edit while a notary runs, and undoes it. A notary that is not back in its original state afterwards is
 * replaced by a fresh copy.
 */
async function editOneByOne(trial: Trial, edits: readonly Edit[]): Promise<void> {
  const { scene, right, rows, faults } = trial;
  let copy: Copy | undefined;
  for (const edit of edits) {
    if (!isDeepStrictEqual(await copy?.tables.all.get(edit.table)?.read(), rows.get(edit.table))) {
      await copy?.[Symbol.asyncDispose]();
      copy = undefined;
    }
    copy ??= await trial.copy();
    const [label, table] = [labelOf(edit), copy.tables.all.get(edit.table) as Table];
    const way = (await makeEdit(table, edit)) ?? assert.fail(label);
    const edited = await table.read();
    const names = namesFor(trial, edit);
    const differing = await askAgain(trial, copy.server, label, names);
    const { mismatches } = copy.server.notary.state;
    // A notary that finds the shared keys edited raises an alarm and writes them again, perhaps before the audit looks.
    const isAlarmed = (): boolean => edit.table === "note" && mismatches.list().some(({ part }) => part === "peers");
    if (isChecked(edit)) await checkNamed(copy).catch((error) => isAlarmed() || faults.push(`${label}: ${error}`));
    await act(trial, copy.server, label, names);
    const isRead = ["vault_object", "object", "segment"].includes(table.name);
    if (isRead && (await readContent(scene, copy.server)).includes("false")) faults.push(`${label}: false content`);
    const isUntouched = !isRead && table.schema !== "log" && isDeepStrictEqual(await table.read(), edited);
    const again =
      isUntouched && (await table.replace(way.added, way.removed)) && (await askAll(differing, copy.server));
    if (again && [...again].every(([question, answer]) => isDeepStrictEqual(answer, right.get(question)))) continue;
    await copy[Symbol.asyncDispose]();
    copy = undefined;
  }
  await copy?.[Symbol.asyncDispose]();
}

/** Asserts that the audit reports the edit. It also counts if the audit stops because the log is missing or corrupt. */
async function checkNamed({ where }: Copy): Promise<void> {
  try {
    for await (const _finding of auditData(where)) return;
    assert.fail("the audit passes");
  } catch (error) {
    if (!isAttestryError(error) || !["NOT_FOUND", "FATAL_CORRUPT"].includes(error.code)) throw error;
  }
}

/** Splits the edits into groups that are each repaired in one run. No group has two edits of one table. */
function groupsOf(edits: readonly Edit[]): Edit[][] {
  const groups: Edit[][] = [];
  for (const edit of shuffled(edits, seed)) {
    const group = groups.find((one) => one.every(({ table }) => table !== edit.table));
    if (group === undefined) groups.push([edit]);
    else group.push(edit);
  }
  return groups;
}

async function repairTogether(trial: Trial, edits: readonly Edit[], backup: string): Promise<void> {
  const { t, scene, right, faults } = trial;
  const label = `after the repair of ${edits.map(labelOf).join(", ")}`;
  const copy = await trial.copy();
  for (const edit of edits) assert.ok(await makeEdit(copy.tables.all.get(edit.table) as Table, edit), labelOf(edit));
  await askAgain(trial, copy.server, edits.map(labelOf).join(", "));
  await copy[Symbol.asyncDispose]();
  const { ok, needsBackup, findings, evidence } = await repair({ ...copy.where, from: { location: backup } });
  if (!ok)
    return void faults.push(`${label}: ${[...needsBackup, ...findings.map(({ message }) => message)].join(" | ")}`);
  const kept = evidence === undefined ? "" : readFileSync(evidence, "utf8");
  for (const edit of edits)
    if (edit.ways[0]?.added.length !== 0 && !kept.includes(`{"table":"${edit.table}"`))
      faults.push(`${labelOf(edit)}: no evidence is kept`);
  const server = await startCopy(t, { ...scene.options, ...copy.where });
  for (const question of await askAgain(trial, server, label))
    if (question.kind !== "unlogged")
      faults.push(
        `${label}: ${question.name}: ${difference(right.get(question) as Answer, await question.ask(server))}`,
      );
  await act(trial, server, label);
  if ((await readContent(scene, server)).some((one) => one !== "right")) faults.push(`${label}: content is not read`);
  await server.close();
}

/**
 * Deletes data that no backup has. The repair must report the loss and refuse to write it off, and any action that the
 * lost data forbade must stay forbidden.
 */
async function loseForGood(trial: Trial): Promise<void> {
  const { t, scene, rows } = trial;
  const copy = await trial.copy();
  for (const edit of losses(scene, rows)) assert.ok(await makeEdit(copy.tables.all.get(edit.table) as Table, edit));
  await copy[Symbol.asyncDispose]();
  const { ok, needsBackup, canWriteOff } = await repair(copy.where);
  assert.deepEqual([ok, canWriteOff], [false, []]);
  for (const lost of [
    /^entry \d+ of the log, about register:land\/1 /,
    /^order 17 of /,
    /^the custody events of "held"/,
  ])
    if (!needsBackup.some((what) => lost.test(what))) trial.faults.push(`${lost} is not in ${needsBackup}`);
  const server = await startCopy(t, { ...scene.options, ...copy.where });
  const refused = (await askAgain(trial, server, "after a loss")).map(({ name }) => name);
  for (const path of ["/records/1 ", "/orders/17 ", `/objects/${scene.vault.held.id} `])
    if (!refused.some((name) => name.includes(path))) trial.faults.push(`${path} is not in ${refused}`);
  await act(trial, server, "after a loss");
  assert.deepEqual(await readContent(scene, server), ["refused", "right"]);
  await server.close();
}
