import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf, pinnedAt, tableAt, validLayout } from "../../../test-kit/sample-catalogue.ts";
import type { TableSettings } from "../guard-settings.ts";
import {
  createContentColumn,
  createTableFault,
  isTableFault,
  type SourceColumn,
  type SourceTable,
} from "../sources/snapshot.ts";
import type { KnownTable } from "./known-catalogue.ts";
import { buildTableLayout, type PreviousTableState, successorIndexesOf, type TableLayout } from "./table-layout.ts";

interface Case {
  readonly own?: Partial<TableSettings>;
  readonly table?: Partial<SourceTable>;
  readonly ignore?: readonly string[];
  readonly earlier?: Partial<PreviousTableState>;
  readonly pinned?: Partial<KnownTable>;
}

function argumentsOf({ own, table, ignore, earlier, pinned }: Case): Parameters<typeof buildTableLayout> {
  const before = { key: ["id"], areIdsValid: true, isSameSettings: true, ignorePatterns: undefined, ...earlier };
  const stored = (earlier ?? pinned) && { ...before, knownTable: pinnedAt("deeds", "public.deeds", pinned) };
  return [{ name: "deeds", rules: [], ...own }, tableAt("public.deeds", table), ignore, stored];
}

const layoutFor = (input: Case): TableLayout => validLayout(...argumentsOf(input));
const columns = (...names: string[]) => ({ columns: columnsOf(...names) });
const withheld = (name: string): SourceColumn => ({ name, type: "text", isWithheld: true });
const namesOf = (some: readonly SourceColumn[]): string => some.map(({ name }) => name).join();

for (const [what, input, message] of [
  ["the source cannot read it", { table: { fault: createTableFault("It is locked.") } }, /It is locked/],
  ["a column of its chosen key is missing", { own: { key: ["id", "lot"] } }, /no column lot for its key/],
  [
    "a column of its chosen key may not be read",
    { own: { key: ["lot"] }, table: { columns: [...columnsOf("id"), withheld("lot")] } },
    /no column lot for its key/,
  ],
  ["all of its columns are ignored", { table: { key: [] }, ignore: ["deeds.*"] }, /no column that the login may read/],
  [
    "a column has the name of a file's content",
    { own: { files: [{ column: "id", folder: "/" }] }, table: columns("id", "id (content)") },
    /two columns named "id \(content\)"/,
  ],
] satisfies [string, Case, RegExp][])
  test(`a table cannot be guarded if ${what}`, () => {
    const fault = buildTableLayout(...argumentsOf(input));
    assert.ok(isTableFault(fault));
    assert.match(fault.message, message);
  });

const keyDropped = { table: { key: [] } };

for (const [what, input, key] of [
  ["the primary key", {}, ["id"]],
  ["the chosen key before the primary key", { own: { key: ["owner"] } }, ["owner"]],
  [
    "a chosen key under its new name",
    { own: { key: ["owner"] }, table: columns("id", "holder"), pinned: {} },
    ["holder"],
  ],
  ["a new primary key before the earlier one", { table: { key: ["owner"] }, earlier: {} }, ["owner"]],
  ["the columns of a primary key that was dropped", { ...keyDropped, earlier: {} }, ["id"]],
  ["no key once new settings accept that", { ...keyDropped, earlier: { isSameSettings: false } }, []],
  ["no key if a part of it may not be read", { table: { key: ["id", "lot"] } }, []],
] satisfies [string, Case, string[]][])
  test(`rows are named by ${what}`, () => {
    const layout = layoutFor(input);
    const isKeyless = key.length === 0;
    assert.deepEqual([layout.sourceTable.key, layout.isKeyless], [key, isKeyless]);
    assert.deepEqual(layout.key, isKeyless ? ["id", "owner"] : key);
  });

const renamedToSeen = { table: columns("id", "seen"), ignore: ["*.other", "*.seen"] };

for (const [what, input, ignored] of [
  ["a column that a pattern names", { ignore: ["deeds.owner"] }, ["owner"]],
  ["a column named with the table's schema", { ignore: ["public.deeds.owner"] }, ["owner"]],
  ["a column named with the table's new name", { own: { called: "titles" }, ignore: ["titles.owner"] }, ["owner"]],
  ["a column named with the guard's name", { own: { called: "titles" }, ignore: ["deeds.owner"] }, ["owner"]],
  ["no column of the key", { ignore: ["*.*"] }, ["owner"]],
  ["no guarded column that is renamed to fit a pattern", { ...renamedToSeen, earlier: {} }, []],
  [
    "none under new settings with that pattern",
    { ...renamedToSeen, earlier: { isSameSettings: false, ignorePatterns: ["*.seen"] } },
    [],
  ],
  [
    "a guarded column by a new pattern",
    { ...renamedToSeen, earlier: { isSameSettings: false, ignorePatterns: ["*.other"] } },
    ["seen"],
  ],
  ["a new column by an old pattern", { ...renamedToSeen, earlier: {}, pinned: columns("id") }, ["seen"]],
  [
    "no first column that is renamed so",
    { ...renamedToSeen, table: columns("seen", "id"), pinned: columns("a", "id") },
    [],
  ],
] satisfies [string, Case, string[]][])
  test(`--ignore hides ${what}`, () => {
    const layout = layoutFor(input);
    assert.deepEqual(layout.ignoredColumns, ignored);
    assert.equal(layout.sourceTable.columns.length, 2 - ignored.length);
  });

test("a column that may not be read is not asked for, nor is the content of an ignored one", () => {
  const contents = [createContentColumn("photo"), createContentColumn("cache")];
  const layout = layoutFor({
    own: { files: ["id", "cache", "scan"].map((column) => ({ column, folder: `/${column}` })) },
    table: { columns: [...columnsOf("id", "photo", "cache", "scan"), withheld("ssn"), ...contents] },
    ignore: ["*.cache"],
  });
  assert.deepEqual(layout.withheldColumns, ["ssn"]);
  assert.equal(namesOf(layout.sourceTable.columns), "id,photo,scan,photo (content)");
  assert.equal(namesOf(layout.columns.slice(4)), "id (content),scan (content)");
  assert.deepEqual(layout.fileColumns, [
    { at: 0, folder: "/id" },
    { at: 2, folder: "/scan" },
  ]);
});

test("a content is compared with that of the column which its own continues", () => {
  const layout = layoutFor({
    table: {
      columns: [...columnsOf("picture", "id", "fresh"), createContentColumn("picture"), createContentColumn("fresh")],
    },
    pinned: { columns: [...columnsOf("photo", "id"), createContentColumn("photo")] },
  });
  assert.deepEqual(
    layout.columns.map(({ storedIndex }) => storedIndex),
    [0, 1, -1, 2, -1],
  );
});

const numbered = columns("id#1", "owner#2");

for (const [what, input, expected] of [
  ["by its name", { table: columns("owner", "id"), pinned: {} }, "owner 1, id 0"],
  ["by its id", { table: columns("id#1", "x#3", "holder#2"), pinned: numbered }, "id 0, x -1, holder 1 owner"],
  ["by its name before its id", { table: columns("id#2", "owner#1"), pinned: numbered }, "id 0 owner, owner 1 id"],
  ["not by its position if ids tell", { table: columns("id#1", "holder#3"), pinned: numbered }, "id 0, holder -1"],
  [
    "not by its id after a restore",
    { table: columns("id#1", "holder#3", "x#2"), pinned: numbered, earlier: { areIdsValid: false } },
    "id 0, holder 1 owner, x -1",
  ],
  [
    "not by the position of one that is still there",
    { table: columns("id", "x", "owner"), pinned: {} },
    "id 0, x -1, owner 1",
  ],
  [
    "by its position among the guarded columns",
    { table: columns("seen", "ssn", "id", "holder"), pinned: { ignored: ["seen"], withheld: ["ssn"] } },
    "seen -1, ssn -1, id 0, holder 1 owner",
  ],
  [
    "with all of its earlier names",
    {
      table: columns("id", "heir"),
      pinned: { columns: [...columnsOf("id"), { name: "b", type: "text", aliases: ["a"] }] },
    },
    "id 0, heir 1 b a",
  ],
] satisfies [string, Case, string][])
  test(`a column continues a stored one ${what}`, () => {
    const found = layoutFor(input).columns.map(({ name, storedIndex, aliases = [] }) =>
      [name, storedIndex, ...aliases].join(" "),
    );
    assert.equal(found.join(", "), expected);
  });

test("a stored column's successor has its name, or else its place", () => {
  const stored = columnsOf("id#1", "owner#2", "tax#3");
  const layout = layoutFor({ table: columns("x#4", "owner#2", "key#1"), pinned: { columns: stored } });
  assert.deepEqual(successorIndexesOf(layout, stored, ["id", "owner", "tax", "unknown"]), [2, 1, -1, -1]);
});
