// A bulk transaction is written on another thread, and is as atomic, durable and ordered as any other.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import type { DatabaseSchema, Sql } from "../sql/schema-types.ts";
import { insertRows } from "../sql/write-rows.ts";
import { maxWalBytes } from "./bulk-writer.ts";
import { openSqliteTables } from "./sqlite-tables.ts";
import { fileSizeOf } from "./wal-files.ts";

type One = { one: { id: number; name: string | null; bytes: Uint8Array } };

const columns = { id: "integer", "name?": "name", bytes: "bytes" } as const;
const schema: DatabaseSchema<One> = {
  name: "one",
  title: "The store",
  file: { name: "one.db", hasGroupCommit: true },
  tables: { one: { allowedChanges: [] } },
  migrations: [{ up: ({ createTable }) => createTable("one", { columns, key: ["id"] }) }],
};

const rowOf = (id: number): One["one"] => ({
  id,
  name: id % 2 === 0 ? null : `née ${id}`,
  bytes: new Uint8Array(id - 1).fill(id), // the first row's bytes are empty
});

test("bulk writes are committed atomically, and in order with other writes", async (t) => {
  const path = join(temporaryFolder(t), "one.db");
  const tables = await openSqliteTables(path, schema);
  t.after(() => tables.close());
  const put = (on: Sql<One>, ...ids: number[]): Promise<void> => insertRows(on, "one", ids.map(rowOf));
  const count = async ({ db }: Sql<One>): Promise<number> => (await db.selectFrom("one").select("id").execute()).length;
  const append = async (on: Sql<One>): Promise<void> => {
    const last = await count(on);
    await put(on, last + 1, last + 2);
  };
  const committed = (): unknown[] => {
    using other = new DatabaseSync(path, { readOnly: true });
    return other
      .prepare("SELECT * FROM one")
      .all()
      .map((row) => ({ ...row }));
  };

  await tables.bulkTransaction((on) => put(on, 1));
  assert.deepEqual(committed(), [rowOf(1)]);
  await tables.durably(() =>
    Promise.all([tables.transaction(append), tables.bulkTransaction(append), tables.transaction(append)]),
  );
  await assert.rejects(
    tables.bulkTransaction((on) => put(on, 8, 1)),
    { code: "CONFLICT_EXISTS" },
  );
  await assert.rejects(
    tables.bulkTransaction((on) => put(on, 8).then(() => count(on))),
    /cannot read after it has written/,
  );

  await Promise.all([tables.bulkTransaction(append), tables.close()]);
  assert.equal(existsSync(`${path}-wal`), false, "both connections are closed");
  assert.deepEqual(committed(), [1, 2, 3, 4, 5, 6, 7, 8, 9].map(rowOf));
  await assert.rejects(tables.bulkTransaction(append), { code: "UNAVAILABLE_STORAGE" });
});

test("a read does not wait for a bulk write", async (t) => {
  const path = join(temporaryFolder(t), "one.db");
  const tables = await openSqliteTables(path, schema);
  t.after(() => tables.close());
  using other = new DatabaseSync(path);
  other.exec("BEGIN IMMEDIATE"); // the bulk write cannot end before this does
  const collected = Promise.withResolvers<void>();
  const written = [1, 2].map((id) =>
    tables.bulkTransaction((on) => insertRows(on, "one", [rowOf(id)]).then(collected.resolve)),
  );
  await collected.promise;
  const ids = () => tables.db.selectFrom("one").select("id").execute();
  assert.equal((await ids()).length, 0);
  other.exec("ROLLBACK");
  await Promise.all(written);
  assert.equal((await ids()).length, 2);
});

test("bulk writes can wait for a long reader, so that the write-ahead file does not grow without end", async (t) => {
  const path = join(temporaryFolder(t), "one.db");
  const tables = await openSqliteTables(path, schema);
  t.after(() => tables.close());
  const put = (id: number, size: number) =>
    tables.bulkTransaction((on) => insertRows(on, "one", [{ id, name: null, bytes: new Uint8Array(size) }]));
  await put(1, 1);
  using reader = new DatabaseSync(path, { readOnly: true });
  reader.exec("BEGIN; SELECT * FROM one");
  await put(2, 1);
  await tables.awaitReaders(60_000); // a small file is no reason to wait
  await put(3, maxWalBytes);
  await tables.awaitReaders(1); // nor does a reader that never ends stop the writes
  assert.ok(fileSizeOf(`${path}-wal`) > maxWalBytes);
  const waited = tables.awaitReaders(60_000);
  reader.exec("COMMIT");
  await waited;
  assert.equal(fileSizeOf(`${path}-wal`), 0);
});
