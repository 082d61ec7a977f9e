import assert from "node:assert/strict";
import { test } from "node:test";
import { openIn } from "../../../notary/test-kit/storage.ts";
import { openDatabase } from "../../../platform/src/db/postgres/postgres-database.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { testObjectStore } from "../../test-kit/object-store.contract.ts";
import { createProxy } from "../../test-kit/proxy.ts";
import { randomSegment, storeObject } from "../../test-kit/segments.ts";
import { newObjectId, type ObjectStore } from "./object-store.ts";
import { openObjectStore } from "./open-object-store.ts";

const postgres = postgresForTests();
const skip = { skip: postgres.skip ?? false };

async function openStore(url: string): Promise<ObjectStore> {
  return openIn(url, openObjectStore);
}

testObjectStore(
  "PostgreSQL",
  async (t) => {
    const server = await postgres.server();
    const url = new URL(await server.createDatabase());
    const proxy = await createProxy(server.port);
    t.after(() => proxy.close());
    url.port = String(proxy.port);
    return { open: () => openStore(url.href), proxy };
  },
  { hasProxy: true, skip: postgres.skip },
);

test("PostgreSQL: a delayed write does not change an object that was completed meanwhile", skip, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const store = await openStore(url);
  const late = await openDatabase(url);
  t.after(() => store.close());
  t.after(() => late.close());
  const id = newObjectId();
  const segments = [randomSegment(1000), randomSegment(500)];
  for (const [index, segment] of segments.entries()) await store.writeSegment(id, index, segment);
  // The object's row is locked as `seal` would lock it, and that transaction stays open while the write waits.
  let written: Promise<unknown> | undefined;
  const other = await openStore(url);
  t.after(() => other.close());
  await late.transaction(async (querier) => {
    await querier.query("SELECT sealed FROM object WHERE id = $1 FOR UPDATE", [id]);
    written = assert.rejects(other.writeSegment(id, 0, randomSegment(1000)), { code: "CONFLICT_EXISTS" });
    const waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
    await waitUntil(async () => (await server.sql(url, waiting))[0]?.[0] === "1");
    await querier.query("UPDATE object SET sealed = 2 WHERE id = $1", [id]);
  });
  await written;
  assert.deepEqual(await store.readSegment(id, 0), new Uint8Array(segments[0] as Uint8Array));
});

test("PostgreSQL: the check names an object whose rows the database's administrator removed", skip, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const store = await openStore(url);
  t.after(() => store.close());
  const [a, b] = [newObjectId(), newObjectId()];
  for (const id of [a, b]) await storeObject(store, id, [randomSegment(10), randomSegment(10)]);
  await server.sql(url, `DELETE FROM attestry.segment WHERE id = '${a}' AND idx = 1`);
  const found = await store.check();
  assert.equal(found.length, 1);
  assert.match(found[0] ?? "", new RegExp(`^Object ${a} `));
});

test("PostgreSQL: acknowledged segments survive a crash of the server", skip, async (t) => {
  const server = await postgres.server();
  const store = await openStore(await server.createDatabase());
  t.after(() => store.close());
  const id = newObjectId();
  const segments: Uint8Array[] = [];
  const acknowledged: number[] = [];
  let isRefused = false;
  const writers = Array.from({ length: 8 }, async () => {
    while (!isRefused) {
      const segment = randomSegment(300_000);
      const index = segments.push(segment) - 1;
      await store.writeSegment(id, index, segment).then(
        () => void acknowledged.push(index),
        (error) => {
          assert.equal(error.code, "UNAVAILABLE_STORAGE");
          isRefused = true;
        },
      );
    }
  });
  await waitUntil(() => acknowledged.length >= 5);
  await server.kill();
  await Promise.all(writers);
  await server.start();
  for (const index of acknowledged) assert.deepEqual(await store.readSegment(id, index), segments[index]);
  for (const [index, segment] of segments.entries()) {
    const read = await store.readSegment(id, index);
    if (read === undefined) await store.writeSegment(id, index, segment);
    else assert.deepEqual(read, segment);
  }
  await store.seal(id, segments.length);
  assert.deepEqual(await store.check(), []);
});
