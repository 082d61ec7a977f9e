/**
 * The contract tests that every S3 server must pass. The lock tests need a bucket whose Object Lock has a default
 * retention.
 */
import assert from "node:assert/strict";
import { type BucketOptions, openBucket } from "../../../platform/src/s3/bucket.ts";
import { newObjectId } from "../../../vault/src/objects/object-store.ts";
import { openS3Store } from "../../../vault/src/objects/s3-store.ts";
import { assertSegments, listAll, randomSegment, storeObject } from "../../../vault/test-kit/segments.ts";
import { createBackupWriter } from "../../src/app/backup/repository/backup-writer.ts";
import { openRepository } from "../../src/app/backup/repository/repository.ts";
import { openS3Backup } from "../../src/app/backup/repository/s3-backup-store.ts";

/** Returns the id of an object that is locked. */
export async function checkLockedVault(options: BucketOptions): Promise<string> {
  const bucket = openBucket(options);
  const writer = await openS3Store(bucket);
  const id = newObjectId();
  const first = randomSegment(50);
  await writer.writeSegment(id, 0, first);
  await writer.writeSegment(id, 0, first); // repeated, as after a lost answer
  await assert.rejects(writer.writeSegment(id, 0, randomSegment(50)), { message: /cannot be replaced. Object Lock/ });
  const segments = [first, randomSegment(9)];
  await storeObject(writer, id, segments);

  // Object Lock still allows anybody with write access to add a new version or a delete marker.
  await bucket.put(`${id}/00000000`, randomSegment(50));
  await bucket.remove(`${id}/00000001`);
  await bucket.remove(`${id}/whole.2`);
  assert.equal(await bucket.get(`${id}/00000001`), undefined);
  for (const store of [writer, await openS3Store(bucket)]) {
    await assertSegments(store, id, segments);
    assert.deepEqual([await listAll(store), await store.check()], [[id], []]);
    await assert.rejects(store.remove(id), { code: "POLICY_RETAINED" });
    assert.deepEqual(await store.stat(id), { sealed: 2, written: 2 });
    assert.equal(await store.hasRetention?.(), true);
  }
  return id;
}

export async function checkLockedBackup(options: BucketOptions): Promise<void> {
  const bucket = openBucket(options);
  for (const name of ["chunks/1", "chunks/2"]) await openS3Backup(options).put(name, Uint8Array.of(7));
  await bucket.put("chunks/1", Uint8Array.of(8));
  await bucket.remove("chunks/2");
  const store = openS3Backup(options);
  for (const name of ["chunks/1", "chunks/2"]) {
    assert.deepEqual(await store.get(name), Uint8Array.of(7));
    await assert.rejects(store.remove(name), { code: "POLICY_RETAINED" });
  }
  assert.deepEqual(await store.list("chunks"), ["chunks/1", "chunks/2"]);

  const locks = await store.readLocks?.();
  assert.ok(typeof locks === "object");
  for (const name of ["chunks/1", "chunks/2"]) {
    const { versionId } = (await Array.fromAsync(bucket.versions(name))).at(-1) ?? assert.fail();
    const endMs: number | undefined = await locks.extend(name, Number.POSITIVE_INFINITY);
    const retention = (await bucket.readRetention(name, versionId)) ?? assert.fail();
    assert.equal(retention.untilMs, endMs);
    const untilMs = retention.untilMs + 60_000;
    await bucket.putRetention(name, versionId, { ...retention, untilMs });
    await assert.rejects(bucket.putRetention(name, versionId, retention), /403/);
    assert.equal(await locks.extend(name, Number.POSITIVE_INFINITY), untilMs, "a longer lock stays");
  }
}

/** @param keysLocation an empty folder */
export async function checkRepeatedWrites({ url, env = {} }: BucketOptions, keysLocation: string): Promise<void> {
  const where = { location: url, env, keysLocation };
  const repository = await openRepository(where, "write");
  const content = Uint8Array.of(7);
  const writer = await createBackupWriter(repository, () => false);
  await Promise.all([1, 2, 3].map(() => writer.add("chunks/equal", content)));
  assert.equal(writer.stats.bytesWritten, 1);
  await Promise.all([1, 2, 3].map(() => repository.write("chunks/raced", content)));
  await repository.write("chunks/equal", content); // repeated, as after a lost answer
  const reader = await openRepository(where, "read");
  for (const name of ["chunks/equal", "chunks/raced"]) assert.deepEqual([...((await reader.read(name)) ?? [])], [7]);
}

/** Checks conditional requests, and names that need encoding. */
export async function checkBucket(options: BucketOptions): Promise<void> {
  const bucket = openBucket(options);
  const name = "tile/a b+&'é(%41)";
  const one = Uint8Array.of(1);
  const two = Uint8Array.of(2);
  assert.equal(await bucket.put(name, one, { ifMatch: '"0"' }), undefined);
  const first = await bucket.put(name, one, { ifNoneMatch: true, contentType: "text/plain", cacheControl: "no-cache" });
  assert.equal(await bucket.put(name, two, { ifNoneMatch: true }), undefined);
  assert.deepEqual(await bucket.get(name), { ...first, bytes: one });
  assert.ok(await bucket.put(name, two, { ifMatch: first?.etag }));
  assert.equal(await bucket.put(name, one, { ifMatch: first?.etag }), undefined);
  assert.deepEqual((await bucket.get(name))?.bytes, two);
  for (const other of ["tile/z", "tile/0", "tiles"]) await bucket.put(other, one);
  assert.deepEqual(await Array.fromAsync(bucket.list("tile/")), ["tile/0", name, "tile/z"]);
  await bucket.remove(name);
  assert.deepEqual([await bucket.get(name), await Array.fromAsync(bucket.list("tile/a"))], [undefined, []]);
}
