import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf } from "../../../test-kit/sample-catalogue.ts";
import type { Change } from "../state/change-list.ts";
import { countChange, proposeRules, type TableActivity } from "./propose-rules.ts";

function changes(count: number, columns: string[], scan = 2, kind: Change["kind"] = "changed"): Change[] {
  return Array(count).fill({ scan, table: "deeds", key: "1", kind, columns, reasons: [], transaction: null });
}

type Options = Partial<
  Parameters<typeof proposeRules>[1] & { rows: number; name: string; noise: string; keyless: true }
>;

/** The proposals for a table of 40 rows, each with those that it needs. */
function proposed(
  history: Change[],
  { rows = 40, name = "deeds", ruleKinds = [], hasFiles = false, noise = "updated_at", keyless }: Options = {},
) {
  const seen = new Map<string, TableActivity>();
  for (const change of history) countChange(seen, change);
  const table = { name, key: ["id"], columns: columnsOf("id", "owner", "score", noise), rows, root: "" };
  return proposeRules({ ...table, ...(keyless && { keyless }) }, { ruleKinds, hasFiles }, seen.get("deeds")).map(
    ({ name, needs }) => [name, ...needs].join(" with "),
  );
}

const stamped = (count: number): Change[] => changes(count, ["owner", "updated_at"]);
const batches = (first: number, second: number, columns = ["score"]): Change[] => [
  ...changes(first, columns, 2),
  ...changes(second, columns, 3),
];

for (const [what, history, options, ignored] of [
  ["a time stamp that ten changes have", stamped(10), {}, "deeds.updated_at"],
  ["a time stamp that only nine have", stamped(9), {}, undefined],
  ["a time stamp that nine in ten changes have", [...stamped(18), ...changes(2, ["owner"])], {}, "deeds.updated_at"],
  ["a time stamp that fewer have", [...stamped(17), ...changes(2, ["owner"])], {}, undefined],
  ["a date of sale that every change has", changes(10, ["owner", "sold_at"]), { noise: "sold_at" }, undefined],
  ["a column that alone changed in half of the rows, twice", batches(20, 20), {}, "deeds.score"],
  ["a column that did so once", batches(40, 0), {}, undefined],
  ["a column that once changed in fewer rows", batches(20, 19), {}, undefined],
  ["a column that changed in all of a few rows", batches(9, 9), { rows: 9 }, undefined],
  ["a column that changed together with another", batches(20, 20, ["score", "owner"]), {}, undefined],
  ["a column of the key", batches(20, 20, ["id"]), {}, undefined],
  ["a column of a table with a star in its name", stamped(10), { name: "d*" }, undefined],
  ["a column with a star in its name", changes(10, ["updated*"]), { noise: "updated*" }, undefined],
] satisfies [string, Change[], object, string | undefined][])
  test(`${what} ${ignored ? "may" : "is not proposed to"} be ignored`, () => {
    const patterns = proposed(history, options).filter((name) => !name.includes(":"));
    assert.deepEqual(patterns, ignored ? [ignored] : []);
  });

const all = ["id", "owner", "score", "updated_at"];

for (const [what, history, options, expected] of [
  ["never changed", [], {}, ["deeds:append-only"]],
  ["only grew", changes(3, all, 2, "added"), {}, ["deeds:append-only"]],
  ["only had noise", batches(20, 20), {}, ["deeds.score", "deeds:append-only with deeds.score", "deeds:no-delete"]],
  ["had noise and a change", [...batches(20, 20), ...stamped(1)], {}, ["deeds.score", "deeds:no-delete"]],
  ["lost a row", changes(1, all, 2, "removed"), {}, []],
  [
    "had one column changed",
    changes(1, ["owner"]),
    {},
    ["deeds:fixed:score", "deeds:fixed:updated_at", "deeds:no-delete"],
  ],
  ["is empty", [], { rows: 0 }, ["deeds:no-delete"]],
  ["is empty, and has no key to allow updates", [], { rows: 0, keyless: true }, ["deeds:append-only"]],
  ["has files", changes(1, all), { hasFiles: true }, ["deeds:no-delete", "deeds:fixed-files"]],
  ["has both rules", changes(1, all), { hasFiles: true, ruleKinds: ["no-delete", "fixed-files"] }, []],
  ["is append-only already", batches(20, 20), { ruleKinds: ["append-only"] }, ["deeds.score"]],
] satisfies [string, Change[], Options, string[]][])
  test(`a table that ${what} gets only the rules that its history kept`, () =>
    assert.deepEqual(proposed(history, options), expected));

test("a rule for a table with fewer than ten writes has little evidence", () => {
  const table = { name: "deeds", key: ["id"], columns: [], rows: 50, root: "" };
  const propose = (added: number) =>
    proposeRules(table, { ruleKinds: [], hasFiles: false }, { added, changed: 0, removed: 0, columns: new Map() });
  assert.deepEqual(
    [9, 10].map((added) => propose(added)[0]?.hasLittleEvidence),
    [true, false],
  );
});
