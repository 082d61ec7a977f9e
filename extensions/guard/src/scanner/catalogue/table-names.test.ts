import assert from "node:assert/strict";
import { test } from "node:test";
import { pinnedAt, tableAt } from "../../../test-kit/sample-catalogue.ts";
import type { KnownTable } from "./known-catalogue.ts";
import { currentNameOf, findKnownTable } from "./table-names.ts";

const moved = (name: string, from: string, to: string): KnownTable => pinnedAt(name, from, { at: tableAt(to) });

for (const [what, pinned, expected] of [
  ["was never read", { name: "deeds", columns: [] }, "deeds"],
  ["has no known first place", { ...moved("deeds", "a", "b"), home: undefined }, "deeds"],
  ["has no known last place", { ...pinnedAt("deeds", "a"), at: undefined }, "deeds"],
  ["is where it was", pinnedAt("DEEDS", "public.deeds"), "DEEDS"],
  ["got a plus from the guard", pinnedAt("deeds+", "deeds"), "deeds"],
  ["has a plus of its own", pinnedAt("C+", "public.c+"), "C+"],
  ["was renamed", moved("deeds", "public.deeds", "public.titles"), "titles"],
  ["was named with its schema", moved("a.deeds", "a.deeds", "a.titles"), "a.titles"],
  ["went to another schema", moved("deeds", "public.deeds", "a.deeds"), "a.deeds"],
  ["now has a namesake", { ...moved("deeds", "a.deeds", "a.titles"), namesakes: ["b.titles"] }, "a.titles"],
] satisfies [string, KnownTable, string][])
  test(`a table that ${what} is shown as ${expected}`, () => assert.equal(currentNameOf(pinned), expected));

test("a name means the table that has it now, before the one that had it", () => {
  const tables = [moved("deeds", "public.deeds", "public.old"), moved("liens", "public.liens", "public.deeds")];
  const names = ["deeds", "old", "liens", "public.old", "wills"];
  assert.deepEqual(
    names.map((name) => findKnownTable({ tables: [{ name: "released", columns: [] }, ...tables] }, name)?.name),
    ["liens", "deeds", "liens", "deeds", undefined],
  );
});
