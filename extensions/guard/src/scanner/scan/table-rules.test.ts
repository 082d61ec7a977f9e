import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules } from "../../../test-kit/scan-outcome.ts";
import type { GuardedColumn, TableLayout } from "../catalogue/table-layout.ts";
import { createTableFault, type Snapshot, unreadableSourceError } from "../sources/snapshot.ts";
import { type CellSource, createCells } from "../state/cells.ts";
import { findIneffectiveRules, readSpellings, rulesOf } from "./table-rules.ts";

function createLayout(columns: (Partial<GuardedColumn> & { name: string })[], isKeyless = false): TableLayout {
  const guarded = columns.map((column, storedIndex) => ({
    type: "text",
    storedIndex,
    identityIndex: undefined,
    ...column,
  }));
  const sourceTable = { name: "deeds", isView: false, key: [], columns: guarded, definitions: [] };
  return {
    name: "deeds",
    key: [],
    isKeyless,
    columns: guarded,
    sourceTable,
    fileColumns: [],
    ignoredColumns: [],
    withheldColumns: [],
    unsupportedColumns: [],
  };
}

const layout = createLayout([{ name: "status", aliases: ["state"] }, { name: "sealed" }, { name: "scan" }]);

for (const [rules, isAppendOnly] of [
  [[], false],
  [["fixed:status", "closed:sealed"], false],
  [["append-only"], true],
  [["append-only", "fixed:status"], true],
  [["closed:sealed", "append-only"], true],
] as const)
  test(`a table with the rules [${rules}] ${isAppendOnly ? "may only grow" : "need not only grow"}`, () => {
    assert.equal(rulesOf(parseRules(...rules), layout, layout.columns, undefined).has("append-only"), isAppendOnly);
  });

test("each fixed rule fixes its column, under its present name, and the content that the column names", () => {
  const withContents = createLayout([
    ...layout.columns,
    { name: "scan (content)", contentOf: "scan" },
    { name: "sealed (content)", contentOf: "sealed" },
  ]);
  const { fixedColumns } = rulesOf(
    parseRules("fixed:state", "closed:sealed", "fixed:scan"),
    withContents,
    [],
    undefined,
  );
  assert.deepEqual([...fixedColumns], ["status", "scan", "scan (content)"]);
});

const closedCases: [behavior: string, rules: string[], cells: CellSource[], isClosed: boolean][] = [
  ["a row with the rule's value is closed", ["closed:status=done"], ["done", null], true],
  ["a row with another value is open", ["closed:status=done"], ["open", null], false],
  ["a row with null is open", ["closed:status=done"], [null, null], false],
  ["the value in another column closes nothing", ["closed:status=done"], ["open", "done"], false],
  ["any spelling that the source finds equal closes a row", ["closed:status=paid"], ["PAID", null], true],
  ["one rule's spellings do not count for another", ["closed:status=done"], ["PAID", null], false],
  ["without a value, any value closes a row", ["closed:sealed"], ["open", ""], true],
  ["without a value, null leaves a row open", ["closed:sealed"], ["open", null], false],
  ["a cell that is not known closes nothing", ["closed:sealed"], ["open", undefined], false],
  ["the first of two rules closes a row", ["closed:status=done", "closed:sealed"], ["done", null], true],
  ["the second of two rules closes a row", ["closed:status=done", "closed:sealed"], ["open", "x"], true],
  ["a rule follows its column's earlier name", ["closed:state=done"], ["done", null], true],
  ["a rule whose column is gone closes nothing", ["closed:gone"], ["done", "x"], false],
  ["a fixed rule closes nothing", ["fixed:status", "append-only"], ["done", "x"], false],
];
for (const [behavior, rules, cells, isClosed] of closedCases)
  test(behavior, () => {
    const spellings = [["status=paid", ["paid", "PAID"]]] as const;
    const stored = layout.columns.slice(0, 2);
    assert.equal(rulesOf(parseRules(...rules), layout, stored, spellings).isClosed(createCells(cells)), isClosed);
  });

test("a row stays closed in the scan that finds its column dropped, or renamed to the rule's name", () => {
  const stored = createLayout([{ name: "id" }, { name: "state" }]).columns;
  const isClosed = (rule: string, columns: Parameters<typeof createLayout>[0]): boolean =>
    rulesOf(parseRules(rule), createLayout(columns), stored, undefined).isClosed(createCells(["1", "done"]));
  assert.equal(isClosed("closed:state=done", [{ name: "id" }]), true);
  assert.equal(isClosed("closed:status=done", [{ name: "id" }, { name: "status" }]), true);
});

test("a row is closed by either column that had the rule's name", () => {
  const swapped = createLayout([{ name: "old_status", aliases: ["status"] }, { name: "status" }]);
  const { isClosed } = rulesOf(parseRules("closed:status=done"), swapped, swapped.columns, undefined);
  assert.deepEqual([isClosed(createCells(["done", null])), isClosed(createCells([null, "done"]))], [true, true]);
});

test("a rule is idle if its column is not guarded, or if it fixes a column of a table without a key", () => {
  const rules = parseRules("append-only", "fixed:gone", "closed:lost", "fixed:state", "closed:sealed");
  assert.deepEqual(findIneffectiveRules(rules, layout), ["gone", "lost"]);
  assert.deepEqual(findIneffectiveRules(rules, { ...layout, isKeyless: true }), ["gone", "lost", "state"]);
});

const matching = (countMatchingValues: Snapshot["countMatchingValues"]): Snapshot =>
  ({ countMatchingValues }) as Snapshot;

test("a rule's spellings are its own, those found before under any of its column's names, and those found now", async () => {
  const snapshot = matching(async (_, column, value) =>
    [1, 2].map((n) => ({ text: `${column} ${value} ${n}`, rowCount: 1 })),
  );
  const known = [
    ["state=done", ["Done"]],
    ["status=done", ["DONE"]],
    ["status=void", ["VOID"]],
  ] as const;
  const rules = parseRules("append-only", "fixed:scan", "closed:scan", "closed:status=done", "closed:sealed=1");
  assert.deepEqual(await readSpellings(snapshot, rules, layout, known), {
    spellings: [
      ["status=done", ["done", "DONE", "Done", "status done 1", "status done 2"]],
      ["sealed=1", ["1", "sealed 1 1", "sealed 1 2"]],
    ],
    ineffectiveColumns: [],
  });
  assert.deepEqual(await readSpellings(snapshot, rules.slice(0, 3), layout, known), {
    spellings: undefined,
    ineffectiveColumns: [],
  });
});

test("a rule keeps its spellings while its column is gone", async () => {
  const known = [["gone=done", ["done", "DONE"]]] as const;
  const { spellings } = await readSpellings(
    matching(assert.fail as never),
    parseRules("closed:gone=done"),
    layout,
    known,
  );
  assert.deepEqual(spellings, known);
});

test("a rule whose value the column's type does not have is idle", async () => {
  const snapshot = matching(() => Promise.reject(createTableFault("No such value.")));
  const { ineffectiveColumns } = await readSpellings(snapshot, parseRules("closed:status=done"), layout, undefined);
  assert.deepEqual(ineffectiveColumns, ["status"]);
});

test("a lost connection does not make a rule idle, but ends the scan", async () => {
  const snapshot = matching(() => Promise.reject(unreadableSourceError("the connection was lost.")));
  await assert.rejects(readSpellings(snapshot, parseRules("closed:status=done"), layout, undefined), {
    code: "UNAVAILABLE_STORAGE",
  });
});
