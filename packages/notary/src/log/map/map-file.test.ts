// The map is saved while it goes on changing.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Signer } from "@attestry/core";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { fileSizeOf } from "../../../../platform/src/db/sqlite/wal-files.ts";
import { openOrCreateSigner } from "../../../../platform/src/keys/file-signer.ts";
import { type MapFile, openMapFile } from "./map-file.ts";

const treeOf = (size: number) => ({ size, rootHash: new Uint8Array(32).fill(size) });
/** More than one batch of a save. */
const buckets = Array.from({ length: 200 }, (_, bucket) => bucket);

function writeAll(file: MapFile, byte: number, length = 1): void {
  for (const bucket of buckets) file.write(bucket, new Uint8Array(length).fill(byte));
}

async function openFile(t: TestContext) {
  const folder = temporaryFolder(t);
  const path = join(folder, "map");
  const key = await openOrCreateSigner(join(folder, "key.pem"), {});
  const sign = t.mock.fn<Signer["sign"]>((bytes) => key.sign(bytes));
  const file = await openMapFile(path, { publicKey: key.publicKey, sign });
  /** What a start after a crash would find: the covered size, and the buckets' distinct first bytes. */
  async function readSaved(): Promise<[number | undefined, (number | undefined)[]]> {
    const saved = await openMapFile(path, key);
    const bytes = [...new Set(buckets.map((bucket) => saved.read(bucket)[0]))];
    saved.close();
    return [saved.covered?.size, bytes];
  }
  return { path, file, sign, readSaved };
}

test("a save has the map as of its start, and the next one has what was written meanwhile", async (t) => {
  const { file, readSaved } = await openFile(t);
  writeAll(file, 1);
  const saving = file.save(treeOf(1));
  writeAll(file, 2);
  writeAll(file, 3);
  await saving;
  assert.equal(file.read(199)[0], 3);
  assert.deepEqual(await readSaved(), [1, [1]]);
  await file.save(treeOf(2));
  assert.deepEqual(await readSaved(), [2, [3]]);
  file.close();
});

test("what a failed save held is saved by the next", async (t) => {
  const { file, sign, readSaved } = await openFile(t);
  writeAll(file, 1);
  await file.save(treeOf(1));
  writeAll(file, 2);
  sign.mock.mockImplementationOnce(() => Promise.reject(new Error("the key is away")));
  await assert.rejects(file.save(treeOf(2)), /the key is away/);
  assert.deepEqual(await readSaved(), [1, [1]]);
  await file.save(treeOf(2));
  assert.deepEqual(await readSaved(), [2, [2]]);
  file.close();
});

test("a large save leaves no write-ahead file behind", async (t) => {
  const { path, file, readSaved } = await openFile(t);
  writeAll(file, 1, 100_000);
  assert.ok(file.isFull);
  await file.save(treeOf(1));
  assert.deepEqual([file.isFull, fileSizeOf(`${path}-wal`)], [false, 0]);
  assert.deepEqual(await readSaved(), [1, [1]]);
  file.close();
});
