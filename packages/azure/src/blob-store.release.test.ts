import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { after, before, test } from "node:test";
import { inspect } from "node:util";
import type * as Blobs from "@azure/storage-blob";
import { newObjectId, segmentLength } from "../../vault/src/objects/object-store.ts";
import { testObjectStore } from "../../vault/test-kit/object-store.contract.ts";
import { createProxy } from "../../vault/test-kit/proxy.ts";
import { randomSegment, storeObject } from "../../vault/test-kit/segments.ts";
import { blobFixture, type Emulator, missing, startBlobEmulator, temporaryFolder } from "../test-kit/emulators.ts";
import { openBlobStore } from "./blob-store.ts";
import { loadSdk } from "./sdk.ts";

let emulator: Emulator;
before(async () => {
  if (missing === undefined) emulator = await startBlobEmulator("--inMemoryPersistence");
});
after(() => emulator?.stop());

testObjectStore(
  "Azure Blob",
  async (t) => {
    const proxy = await createProxy(emulator.port);
    t.after(() => proxy.close());
    const options = blobFixture(proxy.port);
    return { proxy, open: () => openBlobStore(options) };
  },
  { hasProxy: true, bigSegments: 40, histories: 8, skip: missing },
);

test("Azure Blob: objects survive a restart of the service", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const folder = temporaryFolder(t);
  const first = await startBlobEmulator("--location", folder);
  const options = blobFixture(first.port);
  const store = await openBlobStore(options);
  const [whole, partial] = [newObjectId(), newObjectId()];
  const segments = [randomSegment(segmentLength), randomSegment(50)];
  await storeObject(store, whole, segments);
  await store.writeSegment(partial, 0, segments[1] as Uint8Array);
  await first.stop("SIGTERM");
  await assert.rejects(store.stat(whole), { code: "UNAVAILABLE_STORAGE" });

  const second = await startBlobEmulator("--location", folder);
  t.after(() => second.stop());
  const again = await openBlobStore({ ...blobFixture(second.port), container: options.container });
  assert.deepEqual(await again.stat(whole), { sealed: 2, written: 2 });
  assert.deepEqual(await again.readSegment(whole, 1), segments[1]);
  assert.deepEqual(await again.stat(partial), { sealed: undefined, written: 1 });
  assert.deepEqual(await again.list(undefined, 5), [whole, partial].sort());
});

test("Azure Blob: the check finds missing segments, changed markers and foreign blobs", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const options = blobFixture(emulator.port);
  const store = await openBlobStore(options);
  const { BlobServiceClient } = loadSdk<typeof Blobs>("@azure/storage-blob");
  const container = BlobServiceClient.fromConnectionString(options.connectionString).getContainerClient(
    options.container,
  );
  const [first, second, third] = Array.from({ length: 3 }, newObjectId).sort() as [string, string, string];
  for (const id of [first, second, third]) await storeObject(store, id, [randomSegment(10), randomSegment(10)]);
  assert.deepEqual(await store.check(), []);
  await container.deleteBlob(`${first}/00000000`);
  await container.getBlobClient(`${second}/whole`).setMetadata({ segments: "3" });
  await container.getBlockBlobClient(`${third}/00000002`).upload("x", 1);
  await container.getBlockBlobClient(`${third}/note`).upload("x", 1);
  await container.getBlockBlobClient("zzz").upload("x", 1);
  assert.deepEqual(await store.check(), [
    `${first} should have 2 segments, but has 1`,
    `${second} should have 3 segments, but has 2`,
    `${third}/note is not an object's blob`,
    `${third} should have 2 segments, but has 3`,
    "zzz is not an object's blob",
  ]);
  assert.deepEqual(await store.stat(first), { sealed: 2, written: 1 });
});

test("Azure Blob: a refused account is reported without its key", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const wrong = randomBytes(64).toString("base64");
  await assert.rejects(openBlobStore(blobFixture(emulator.port, wrong)), (error) => {
    assert.equal((error as { code: string }).code, "UNAVAILABLE_STORAGE");
    assert.match(String(error), /refused \(403/);
    assert.ok(!inspect(error, { depth: 9, showHidden: true }).includes(wrong.slice(0, 20)));
    return true;
  });
});
