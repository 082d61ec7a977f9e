// A new collection takes one declaration and one migration. Reading, recovery, audit, repair and backup follow from them.
// Needs a process of its own: it adds a table to the notary's schemas.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { accessSchema } from "../../../notary/src/access/access-schema.ts";
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { createDerivedStore, type RowChange } from "../../../notary/src/log/state/derived-collection.ts";
import { findingsOf, startCopy } from "../../test-kit/backup.ts";
import { addStaff, staff } from "../../test-kit/example-collection.ts";
import { labelOf, listEdits, makeEdit } from "../../test-kit/insider/edits.ts";
import { fillCollections } from "../../test-kit/insider/fill.ts";
import { openAllTables } from "../../test-kit/insider/tables.ts";
import { temporaryFolder } from "../../test-kit/notary.ts";
import { edit } from "../../test-kit/tampering.ts";
import { auditedCollections } from "./audited-collections.ts";
import { backUp } from "./backup/backup.ts";
import { restore } from "./backup/restore.ts";
import { repair } from "./repair/repair.ts";

// What a feature does in its schema and in the list of collections.
Object.assign(accessSchema.tables, { staff: { may: ["UPDATE", "DELETE"], isOptional: true } });
Object.assign(accessSchema, { migrations: [...accessSchema.migrations, addStaff] });
(auditedCollections as unknown[]).push(staff);

const mismatch = { code: "UNAVAILABLE_MISMATCH" };
const [first, second] = [
  { id: "id-10", office: "registry", since: 10 },
  { id: "id-20", office: "office-20", since: 20 },
];

async function start(t: TestContext, data: string) {
  // Backdated, since an audit waits for actions from the last few seconds.
  const server = await startCopy(t, { data, clock: () => Date.now() - 60_000 });
  const record = (change: RowChange) =>
    server.access.actions.perform(localPrincipal, { action: "vault-swept", facts: {}, ...change });
  const alarms = () => server.notary.state.mismatches.list().map(({ kind, id }) => `${kind} ${id}`);
  return { server, record, alarms, rows: createDerivedStore(staff, server.access.sources) };
}

/** Two rows, of which the first has been changed once. */
async function setScene(t: TestContext) {
  const data = temporaryFolder(t);
  const running = await start(t, data);
  const tables = await openAllTables(data, undefined);
  t.after(tables[Symbol.asyncDispose]);
  await fillCollections(running.server, tables);
  const table = tables.all.get("staff") ?? assert.fail();
  const earlier = await table.read();
  await running.record(await running.rows.preparePut(first));
  return { ...running, data, table, earlier, sql: (text: string) => edit(join(data, "access.db"), text) };
}

test("contributing/stored-state.md shows the declaration and the migration that run here", () => {
  const read = (path: string): string => readFileSync(join(import.meta.dirname, path), "utf8");
  const example = read("../../test-kit/example-collection.ts");
  assert.ok(
    read("../../../../contributing/stored-state.md").includes(example.slice(example.indexOf("export const addStaff"))),
  );
});

test("no edit of any column changes an answer, and the audit names each", async (t) => {
  const { data, rows, table, earlier } = await setScene(t);
  assert.deepEqual([await rows.list(), await findingsOf({ data })], [[first, second], []]);
  const edits = listEdits(table, await table.read(), earlier, "1");
  assert.equal(edits.length, 3 * 3 + 3);
  for (const one of edits) {
    const { added, removed } = (await makeEdit(table, one)) ?? assert.fail(labelOf(one));
    const ids = new Set([...added, ...removed].map(({ id }) => String(id)));
    for (const id of ids) await assert.rejects(rows.read({ id }), mismatch, labelOf(one));
    const listed = await rows.list().catch(fallbackIf(hasCode(mismatch.code), undefined));
    assert.deepEqual(listed, one.kind === "insert" ? [first, second] : undefined, labelOf(one));
    const findings = await findingsOf({ data });
    for (const id of ids)
      assert.ok(
        findings.some((line) => line.startsWith(`Staff member ${id} `)),
        labelOf(one),
      );
    assert.ok(await table.replace(added, removed));
  }
  assert.deepEqual([await rows.list(), await rows.read({ id: "nobody" })], [[first, second], undefined]);
});

test("the repair rebuilds the rows without a backup, and a backup has them", async (t) => {
  const { data, server, rows, record, sql } = await setScene(t);
  await record(await rows.preparePut({ ...second, id: "gone" }));
  await record(await rows.prepareRemove({ id: "gone" }));
  await server.close();
  const [location, restored] = [temporaryFolder(t), join(temporaryFolder(t), "notary")];
  await backUp({ data, location });
  sql("UPDATE staff SET id = 'gone' WHERE id = 'id-20'; UPDATE staff SET since = 1");
  const { ok, mended, evidence = "" } = await repair({ data });
  const names = ["staff member gone, which is removed", "staff member id-10", "staff member id-20"];
  assert.deepEqual([ok, mended], [true, names]);
  assert.equal(readFileSync(evidence, "utf8").match(/"table":"staff"/g)?.length, 2);
  assert.deepEqual(await (await start(t, data)).rows.list(), [first, second]);
  await restore({ location, data: restored });
  assert.deepEqual(await findingsOf({ data: restored }), []);
});

test("a change that a crash kept from its row counts at once, and the next start writes it", async (t) => {
  const { data, server, rows, alarms, table, sql } = await setScene(t);
  sql(`UPDATE staff SET office = 'office-10' WHERE id = 'id-10';
       UPDATE actions SET entry_index = NULL WHERE sequence = (SELECT max(sequence) FROM actions)`);
  assert.deepEqual([await rows.read({ id: first.id }), alarms()], [first, []]);
  await server.close();
  const again = await start(t, data);
  assert.deepEqual([await table.read(), again.alarms(), await findingsOf({ data })], [[first, second], [], []]);
});

test("a row that is set back together with its event is refused until a backup has the event", async (t) => {
  const { data, server, sql } = await setScene(t);
  await server.close();
  const location = temporaryFolder(t);
  await backUp({ data, location });
  sql(`UPDATE staff SET office = 'office-10' WHERE id = 'id-10';
       DELETE FROM actions WHERE sequence = (SELECT max(sequence) FROM actions)`);
  const damaged = await start(t, data);
  await assert.rejects(damaged.rows.read({ id: first.id }), mismatch);
  await assert.rejects(damaged.rows.list(), mismatch);
  await assert.rejects(damaged.rows.preparePut(second), mismatch);
  await damaged.server.close();
  assert.ok((await repair({ data })).needsBackup.includes("a change of the table staff"));
  assert.ok((await repair({ data, from: { location } })).ok);
  assert.deepEqual(await (await start(t, data)).rows.list(), [first, second]);
});

test("of two changes that were decided on the same state, only the first counts", async (t) => {
  const { data, rows, record } = await setScene(t);
  const [one, other] = [await rows.preparePut({ ...first, since: 1 }), await rows.prepareRemove(first)];
  await record(one);
  await assert.rejects(record(other), { code: "CONFLICT_EXISTS" });
  assert.deepEqual([await rows.list(), await findingsOf({ data })], [[{ ...first, since: 1 }, second], []]);
});
