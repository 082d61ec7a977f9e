import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { startMockS3 } from "../../../../../platform/test-kit/s3/mock.ts";
import { temporaryFolder } from "../../../../test-kit/notary.ts";
import { openBackupStore } from "../repository/open-backup-store.ts";
import { createHeartbeatWriter, listHeartbeats, readActivity } from "./heartbeats.ts";

test("heartbeats leave an empty mount point empty, replace each other, and count only for their own log", async (t) => {
  const location = temporaryFolder(t);
  const store = await openBackupStore(location, {});
  const writer = createHeartbeatWriter(store, location, "log");
  await writer.write(0, false);
  assert.deepEqual(readdirSync(location), []);
  await store.put("snapshots/00000001", Uint8Array.of(1));
  await writer.write(0, false);
  await store.put("snapshots/00000002", Uint8Array.of(1));
  const before = await readActivity(store, "log");
  assert.equal(before?.heartbeats.length, 1, "a new snapshot hides no heartbeat");
  await createHeartbeatWriter(store, location, "another log").write(9, false);
  assert.deepEqual(await readActivity(store, "log"), before);
  assert.equal(await writer.write(0, true), 0);
  assert.notEqual((await readActivity(store, "log"))?.id, before?.id);
  assert.equal((await listHeartbeats(store, "log")).length, 1);
});

test("a locked bucket takes heartbeats, and is not asked to delete each in vain", async (t) => {
  const s3 = await startMockS3(t, { locks: true });
  const store = await openBackupStore(s3.url, s3);
  await store.put("snapshots/00000001", Uint8Array.of(1));
  const remove = t.mock.method(store, "remove");
  const writer = createHeartbeatWriter(store, s3.url, "log");
  for (const term of [1, 2, 3, 4]) await writer.write(term, false);
  assert.equal((await listHeartbeats(store, "log")).length, 4);
  assert.equal(remove.mock.callCount(), 1);
});
