import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { testSigner } from "../../../../core/test-kit/log.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { accessSchema } from "../../../../notary/src/access/access-schema.ts";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { openTables } from "../../../../platform/src/db/open-tables.ts";
import { stub } from "../../../test-kit/cases.ts";
import { signHead } from "../../../test-kit/pairing-stubs.ts";
import type { WitnessKeys } from "./pairing-store.ts";
import { createWitnessMemory, type WitnessMemoryDeps } from "./witness-memory.ts";

const keys = stub<WitnessKeys>({ id: "keys", keys: { ed25519: testSigner("EdDSA") } });
const head = await signHead();
const outdated = { code: "UNAVAILABLE_LOG" };

/** Two notaries of a database have read Birch's new row, and then the first has cosigned. All seals are valid. */
async function setUp(t: TestContext) {
  const tables = await openTables(filesIn(temporaryFolder(t)), accessSchema);
  t.after(() => tables.close());
  const sources = stub<WitnessMemoryDeps["sources"]>({
    tablesOf: async () => tables as never,
    seal: async () => "seal",
    hasValidSeal: async () => true,
    hasCurrentSeal: async (_content, seal) => seal === "seal",
    notaryState: { log: { async refresh() {}, mismatches: { clear() {} } } },
  });
  async function openNotary() {
    const memory = createWitnessMemory({ sources, now: () => 0, folder: temporaryFolder(t), logger: console });
    t.after(memory.close);
    await memory.prepare("birch", keys, false);
    return { memory, staleRow: (await memory.read("birch", keys)) ?? assert.fail() };
  }
  const [first, second] = [await openNotary(), await openNotary()];
  assert.equal(await first.staleRow.replaceHead(head), true);
  return { first, second, db: tables.db };
}

test("of two notaries, only one replaces a head, and pairing again keeps it", async (t) => {
  const { memory, staleRow } = (await setUp(t)).second;
  assert.equal(await staleRow.replaceHead(await signHead({ isRewritten: true })), false);
  await memory.prepare("birch", keys, true);
  assert.equal((await memory.read("birch", keys))?.head?.note, head.note);
});

test("whoever has seen a later row neither reads nor replaces a rolled-back one", async (t) => {
  const { first, second, db } = await setUp(t);
  await second.memory.read("birch", keys);
  await db.updateTable("witnessed_logs").set({ version: 1, note: null }).execute();
  for (const { memory, staleRow } of [first, second]) {
    assert.equal(await memory.read("birch", keys), undefined);
    assert.equal(await staleRow.replaceHead(head), false);
  }
});

test("a replaced key's row is only for comparing, and new keys go on from the last head", async (t) => {
  const {
    first: { memory },
    db,
  } = await setUp(t);
  const newKeys = { ...keys, id: "new" };
  await db.updateTable("witnessed_logs").set({ seal: "earlier" }).execute();
  assert.equal(await memory.read("birch", newKeys), undefined);
  assert.deepEqual((await memory.readEarlier("birch"))?.head, head);
  for (const [size, expected] of [
    [5, 5],
    [4, 5],
    [6, 6],
  ] as const) {
    await memory.prepare("birch", newKeys, false, await signHead({ size }));
    assert.equal((await memory.read("birch", newKeys))?.head?.size, expected);
  }
});

test("a lost row is begun again only with new keys", async (t) => {
  const { first, db } = await setUp(t);
  await db.deleteFrom("witnessed_logs").execute();
  await assert.rejects(first.memory.prepare("birch", keys, false), outdated, "this notary has seen the row");
  await assert.rejects(first.memory.prepare("cedar", keys, true), outdated, "the log says that there was one");
  await assert.doesNotReject(first.memory.prepare("birch", { ...keys, id: "new" }, false));
});
