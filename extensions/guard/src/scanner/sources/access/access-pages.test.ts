import assert from "node:assert/strict";
import { test } from "node:test";
import { isEncrypted, markDeadRows, prepareTable } from "./access-pages.ts";

const pageSize = 4096;
const [hidden, pointer] = [0x8000, 0x4000];

/** A file of Jet 4 whose page 1 has rows with these flags. A second number is the row that a row points to. */
function createFile(rows: readonly (readonly [flags: number, target?: number])[], owner = "\0\0\0\0"): Buffer {
  const file = Buffer.alloc(2 * pageSize);
  file[0x14] = 1;
  const page = file.subarray(pageSize);
  page.write(`\x01\x01\0\0${owner}`, "latin1");
  page.writeUInt16LE(rows.length, 12);
  for (const [index, [flags, target = 0]] of rows.entries()) {
    page.writeUInt16LE(flags | (100 + 4 * index), 14 + 2 * index);
    page.writeUInt32LE(0x100 + target, 100 + 4 * index);
  }
  return file;
}

test("a moved row is skipped only if no pointer leads to it", () => {
  const file = createFile([[0], [pointer, 2], [hidden | pointer, 3], [hidden], [hidden | pointer, 5], [hidden]]);
  markDeadRows(file);
  const skipped = hidden | pointer;
  assert.deepEqual(file, createFile([[0], [pointer, 2], [skipped, 3], [hidden], [skipped, 5], [skipped]]));
});

test("the flags of deleted long values are cleared, and pages without rows are left alone", () => {
  const file = createFile([[hidden | pointer]], "LVAL");
  markDeadRows(file);
  assert.deepEqual(file, createFile([[0]], "LVAL"));
  const createIndexPage = (): Buffer => createFile([[hidden]]).fill(4, pageSize, pageSize + 1);
  const index = createIndexPage();
  markDeadRows(index);
  assert.deepEqual(index, createIndexPage());
});

test("a page that claims more rows than it can hold is not read beyond its end", () => {
  const file = createFile([]);
  file.writeUInt16LE(0xffff, pageSize + 12);
  assert.doesNotThrow(() => markDeadRows(file));
});

test("a file is encrypted if its catalogue's page is not recognized, in Jet 3 and in Jet 4", () => {
  for (const [version, size] of [
    [0, 2048],
    [1, 4096],
  ] as const) {
    const file = Buffer.alloc(3 * size).fill(version, 0x14, 0x15);
    assert.deepEqual([isEncrypted(file), isEncrypted(file.subarray(0, 2 * size))], [true, false]);
    file.writeUInt16BE(0x0201, 2 * size);
    assert.equal(isEncrypted(file), false);
  }
});

test("a table's definition that leads back to itself is refused", (t) => {
  const file = createFile([], "\x01\0\0\0");
  // Without the check the loop has no end, so reading on fails the test.
  const read = t.mock.method(file, "readUInt32LE", (): number =>
    read.mock.callCount() < 10 ? 1 : assert.fail("no end"),
  );
  assert.throws(() => prepareTable(file, 1, () => undefined), RangeError);
});
