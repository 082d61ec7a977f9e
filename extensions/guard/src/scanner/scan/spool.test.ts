import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import { createSpool } from "./spool.ts";

test("a spool returns its items in order, and leaves no file", (t) => {
  const folder = temporaryFolder(t);
  const spool = createSpool<number>(folder, 2);
  for (const item of [1, 2, 3, 4, 5]) spool.add(item);
  assert.equal(readdirSync(folder).length, 2);
  assert.deepEqual([[...spool.drain()], readdirSync(folder)], [[[1, 2], [3, 4], [5]], []]);
});
