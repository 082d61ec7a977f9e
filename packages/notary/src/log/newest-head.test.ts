import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { appendEntries } from "../../test-kit/log/log-store.contract.ts";
import { checkHead, origin, sampleEntries, temporaryFolder } from "../../test-kit/log/sample-log.ts";
import { createNewestHead } from "./newest-head.ts";
import type { LogStore } from "./store/log-store.ts";
import { openSqliteStore } from "./store/sqlite/sqlite-log-store.ts";

function openStore(t: TestContext): LogStore {
  const store = openSqliteStore({ folder: temporaryFolder(t), origin });
  t.after(() => store.close());
  return store;
}

const corrupt = { code: "FATAL_CORRUPT" };

test("other writers' heads are followed, and each new one is reported once", async (t) => {
  const store = openStore(t);
  const first = await appendEntries(store, sampleEntries(300));
  const told: number[] = [];
  const newest = createNewestHead({ store, checkHead, onHead: ({ size }) => void told.push(size) });
  const follow = () => newest.syncWithStore(async () => ({ head: await store.readHead() }));
  await follow();
  assert.deepEqual(newest.value, first);
  const second = await appendEntries(store, sampleEntries(20, "more"));
  await follow();
  await follow();
  newest.advanceTo(second);
  newest.advanceTo(first);
  assert.deepEqual(newest.value, second);
  assert.deepEqual(told, [320]);
});

test("an older, forked or wrongly signed head is ignored", async (t) => {
  const [store, fork] = [openStore(t), openStore(t)];
  await appendEntries(store, sampleEntries(300));
  await appendEntries(fork, sampleEntries(300));
  const before = await store.readHead();
  const known = await appendEntries(store, sampleEntries(20, "more"));
  const newest = createNewestHead({ store: fork, checkHead });
  newest.advanceTo(known);
  await assert.rejects(
    newest.syncWithStore(async () => ({ head: before })),
    corrupt,
  );
  await assert.rejects(
    newest.syncWithStore(async () => ({ head: undefined })),
    corrupt,
  );
  // The heads of a fork: shorter, equally long, and longer.
  for (const width of [19, 1, 40]) {
    const head = await appendEntries(fork, sampleEntries(width, `fork-${width}`), 2000 + width);
    await assert.rejects(
      newest.syncWithStore(async () => ({ head })),
      corrupt,
      `${head.size}`,
    );
  }
  const more = await appendEntries(store, sampleEntries(1, "last"));
  const forged = { ...more, noteSignature: new Uint8Array(64) };
  const honest = createNewestHead({ store, checkHead });
  honest.advanceTo(known);
  await assert.rejects(
    honest.syncWithStore(async () => ({ head: forged })),
    corrupt,
  );
  assert.equal(honest.value, known);
  await honest.syncWithStore(async () => ({ head: more }));
  assert.equal(honest.value, more);
  assert.equal(newest.value, known);
});
