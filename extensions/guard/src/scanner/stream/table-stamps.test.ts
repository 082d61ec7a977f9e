import assert from "node:assert/strict";
import { test } from "node:test";
import { tableAt } from "../../../test-kit/sample-catalogue.ts";
import { createScriptedPostgres } from "../../../test-kit/scripted-postgres.ts";
import type { SnapshotPosition } from "../sources/snapshot.ts";
import { findPartitionChanges, isAltered, readTableStamps, type TableStamps } from "./table-stamps.ts";

const stamps = (overrides: Partial<TableStamps>): TableStamps => ({ id: "1", parts: {}, partitions: {}, ...overrides });

for (const [what, part, was, is, expected] of [
  ["nothing changed", "column 2", "7 f", "7 f", false],
  ["the table was renamed and back", "table", "7", "8", true],
  ["a policy was changed", "policy own", "7", "8", true],
  ["a policy is gone, which has its own finding", "policy own", "7", undefined, false],
  ["a column was altered", "column 2", "7 f", "8 f", true],
  ["a column is gone", "column 2", "7 t 30", undefined, true],
  ["VACUUM FULL stored a late column's default", "column 2", "7 t 30", "8 f 30", false],
  ["ALTER TYPE stored it, and made the default anew", "column 2", "7 t 30", "8 f 31", true],
  ["a column with a default was altered", "column 2", "7 f 30", "8 f 30", true],
  ["a late column was altered", "column 2", "7 t 30", "8 t 30", true],
] as const)
  test(`a table ${expected ? "counts" : "does not count"} as altered if ${what}`, () => {
    const same = { "column 1": "5 f", "label 3": "5" };
    const now = stamps({ parts: { ...same, ...(is && { [part]: is }) } });
    assert.equal(isAltered(stamps({ parts: { ...same, [part]: was } }), now), expected);
  });

test("a table that was made anew counts as altered", () => assert.ok(isAltered(stamps({}), stamps({ id: "2" }))));

const old = { name: "y2020", link: "5", file: "20", isMadeInPlace: true };
const rewritten = { ...old, file: "21" };

for (const [what, was, is, rows, change] of [
  ["is as it was", old, old, "new", undefined],
  ["was detached", old, undefined, "old", "moved"],
  ["was made in its place", undefined, old, "new", "made"],
  ["was attached", undefined, { ...old, isMadeInPlace: false }, "old", "moved"],
  ["was detached and attached again", old, { ...old, link: "6" }, "old", "moved"],
  ["has a new file with only new rows", old, rewritten, "new", "rewritten"],
  ["has a new file that the login may not read", old, rewritten, "denied", "rewritten"],
  ["has a new file with its old rows", old, rewritten, "old", undefined],
] as const)
  test(`a partition that ${what} counts as ${change ?? "unchanged"}`, async () => {
    const query: SnapshotPosition["query"] = async (text, values) => {
      if (text.includes("has_table_privilege")) return [[rows === "denied" ? "f" : "t", "true"]];
      assert.deepEqual(values, ["8", "90"]);
      return rows === "new" ? [] : [[]];
    };
    const [before, now] = [was, is].map((partition) =>
      stamps({ partitions: { 7: { ...old, name: "y2019" }, ...(partition && { 8: partition }) } }),
    ) as [TableStamps, TableStamps];
    const mark = { xidSnapshot: "", walPosition: "", query };
    const changes = await findPartitionChanges(mark, tableAt("public.deeds"), before, now, `${2 ** 32 + 90}:0:`);
    assert.deepEqual(changes, change ? [{ name: "y2020", change }] : []);
  });

test("each table gets its own stamps", async () => {
  const { mark } = createScriptedPostgres({
    stamps: [
      ["1", "table", "5"],
      ["1", "column 1", "6 f"],
    ],
    partitions: [
      ["2", "7", "y2020", "5", "20", "t"],
      ["2", "8", "y2020", "5", "20", "f"],
    ],
  });
  assert.deepEqual(
    [...(await readTableStamps(mark(), ["1", "2"])).values()],
    [
      stamps({ parts: { table: "5", "column 1": "6 f" } }),
      stamps({ id: "2", partitions: { 7: old, 8: { ...old, isMadeInPlace: false } } }),
    ],
  );
});
