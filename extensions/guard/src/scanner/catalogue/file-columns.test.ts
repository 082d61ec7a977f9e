import assert from "node:assert/strict";
import { test } from "node:test";
import { isFile } from "./file-columns.ts";

const large = "ab".repeat(4096);
const isFileOfType = (type: string, text: string): boolean => isFile({ name: "scan", type }, text);

test("a large value is a file in a large binary column of any source, and in no other column", () => {
  for (const type of ["bytea", "BLOB", "longblob", "ole"]) assert.ok(isFileOfType(type, `\\x${large}`), type);
  for (const type of ["varbinary(-1,0,0)", "image(16,0,0)"]) assert.ok(isFileOfType(type, `0x${large}`), type);

  for (const type of ["polygon", "geometry(-1,0,0)", "TEXT"]) assert.ok(!isFileOfType(type, `\\x${large}`), type);
  assert.ok(!isFileOfType("BLOB", `a long text ${large}`));
});

test("a small value is a file only if it begins like one, and is longer than a key or a hash", () => {
  assert.ok(isFileOfType("", `\\x25504446${"00".repeat(100)}`));
  assert.ok(isFileOfType("varbinary(-1,0,0)", `0x49492A00${"00".repeat(100)}`));

  assert.ok(!isFileOfType("bytea", `\\x${"ab".repeat(512)}`));
  assert.ok(!isFileOfType("bytea", `\\x25504446${"00".repeat(28)}`));
  assert.ok(!isFileOfType("timestamp(8,0,0)", "0x00000000000007D1"));
});
