import assert from "node:assert/strict";
import fs, { rmSync, utimesSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../test-kit/folder.ts";
import { findFileState, readFileState } from "./file-state.ts";

/** A file of which `stat` keeps saying that it has 100 bytes and no times. */
function createStaleFile(t: TestContext): string {
  const path = join(temporaryFolder(t), "stream");
  writeFileSync(path, new Uint8Array(100));
  const stats = Object.assign(fs.statSync(path), { mtimeMs: 0, ctimeMs: 0 });
  const { mock } = t.mock.method(fs, "statSync", () => stats);
  syncBuiltinESMExports();
  t.after(() => {
    mock.restore();
    syncBuiltinESMExports();
  });
  return path;
}

test("without times, a file's size is what can be read, whether it has grown, shrunk or gone", (t) => {
  const path = createStaleFile(t);
  for (const size of [0, 1, 99, 100, 101, 202, 203, 4096, 1_000_003]) {
    writeFileSync(path, new Uint8Array(size));
    assert.deepEqual([readFileState(path).size, readFileState(path).times], [size, undefined]);
  }
  rmSync(path);
  assert.equal(findFileState(path), undefined);
});

test("without times, the stamp changes with either end of the file", (t) => {
  const path = createStaleFile(t);
  const stamps = [
    [0, 0],
    [0, 0],
    [0, 1],
    [-1, 1],
  ].map(([position = 0, value = 0]) => {
    writeFileSync(path, new Uint8Array(10_000).with(position, value));
    return readFileState(path).stamp;
  });
  assert.deepEqual([stamps[0] === stamps[1], new Set(stamps).size], [true, 3]);
});

test("a file that is dated 1970 still has times", (t) => {
  const path = join(temporaryFolder(t), "old");
  writeFileSync(path, "old");
  utimesSync(path, 0, 0);
  assert.equal(readFileState(path).times?.mtimeMs, 0);
});
