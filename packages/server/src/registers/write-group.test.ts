// Writes that come together are synced together; one that fails takes no other with it.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { temporaryFolder } from "../../test-kit/notary.ts";
import { createWriteGroup } from "./sqlite/write-group.ts";
import { createRecordLocks } from "./state/locks.ts";

test("what was written is there for others once it is durable, and a write that fails leaves nothing", async (t) => {
  const path = join(temporaryFolder(t), "one.db");
  const [database, other] = [new DatabaseSync(path), new DatabaseSync(path)];
  t.after(() => {
    database.close();
    other.close();
  });
  database.exec("PRAGMA journal_mode = WAL; CREATE TABLE one (value INTEGER PRIMARY KEY)");
  const group = createWriteGroup(database, (act) => act());
  const put = (value: number): void => database.exec(`INSERT INTO one VALUES (${value})`);
  const seen = (): unknown[] => other.prepare("SELECT value FROM one").all().map(({ value }) => value); // biome-ignore format: one line
  await group.durably(async () => {
    group.write(() => put(1));
    assert.throws(() =>
      group.write(() => {
        put(2);
        put(1); // is there
      }),
    );
    group.write(() => put(3));
    assert.deepEqual(seen(), []);
  });
  assert.deepEqual(seen(), [1, 3]);

  const lost = group.durably(async () => {
    group.write(() => put(4));
    database.exec("ROLLBACK"); // as SQLite does when the disk is full
  });
  await assert.rejects(lost, /no transaction/);
  await group.durably(async () => group.write(() => put(5)));
  assert.deepEqual(seen(), [1, 3, 5]);
});

test("changes of one record wait for each other, those of another go on, and one of all waits for both", async () => {
  const turns = createRecordLocks();
  const order: string[] = [];
  const gate = Promise.withResolvers<void>();
  const run = (name: string, records?: readonly string[], wait?: Promise<void>): Promise<void> =>
    turns.run(async () => {
      await wait;
      order.push(name);
    }, records);
  const first = [run("a1", ["a"], gate.promise), run("a2", ["a", "b"])];
  await run("c", ["c"]);
  assert.deepEqual(order, ["c"]);
  const rest = [run("all"), run("d", ["d"])];
  gate.resolve();
  await Promise.all([...first, ...rest]);
  assert.deepEqual(order, ["c", "a1", "a2", "all", "d"]);
});
