import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { TableDescription } from "@attestry/core/row";
import { columnsOf, locatedAs, pinnedAt, tableAt } from "../../../test-kit/sample-catalogue.ts";
import {
  createTableFault,
  type Definition,
  isTableFault,
  type Snapshot,
  type SourceTable,
} from "../sources/snapshot.ts";
import type { StoredScan } from "../state/stored-scans.ts";
import type { CatalogueFindings } from "./catalogue-differences.ts";
import {
  type CatalogueComparison,
  type ComparedTable,
  carryKnownTableForward,
  compareCatalogue,
  type TableReadPlan,
} from "./compare-catalogue.ts";
import type { KnownCatalogue } from "./known-catalogue.ts";
import type { LocatedTable } from "./locate-tables.ts";

const columns = columnsOf("id#1", "owner#2");
const pinned = pinnedAt("deeds", "deeds", { id: "1", columns, definitions: [] });
const stored: TableDescription = { name: "deeds", key: ["id"], columns, rows: 1, root: "" };
const policy: Definition = { kind: "policy", name: "own", text: "owner = 'Ada Quill'" };

interface Case {
  readonly table?: Partial<SourceTable>;
  readonly located?: Partial<LocatedTable>;
  readonly snapshot?: Partial<Snapshot>;
  readonly catalogue?: Partial<KnownCatalogue>;
  /** The tables of the last scan, or null if there was none. */
  readonly last?: TableDescription[] | null;
  readonly ignore?: string[];
}

function surveyOf({ table, located, snapshot, catalogue, last = [stored], ignore }: Case): CatalogueComparison {
  const known = {
    settings: { name: "county", secret: "", source: "", tables: [], ignore },
    catalogue: { source: "db", tables: [pinned], definitions: [], ...catalogue },
    lastScan: last === null ? undefined : ({ number: 7, tables: last } as Partial<StoredScan> as StoredScan),
    isSameSettings: ignore === undefined,
  };
  const deeds = { ...locatedAs("deeds", tableAt("deeds", { id: "1", columns, ...table }), pinned), ...located };
  return compareCatalogue(known, { id: "db", definitions: [], ...snapshot } as Snapshot, [deeds]);
}

const tableOf = (input: Case): ComparedTable => surveyOf(input).tables[0] ?? assert.fail();
function readingOf(input: Case): TableReadPlan {
  const { readPlan } = tableOf(input);
  return readPlan instanceof AttestryError ? assert.fail(readPlan) : readPlan;
}
const reasonsOf = ({ alarms, notices }: CatalogueFindings): string[] =>
  [...alarms, ...notices].map(({ reason }) => reason);
const swapped = columnsOf("id#2", "owner#1");
const restored = { snapshot: { id: "another" } };

for (const [what, input, reasons] of [
  ["that is as it was", {}, []],
  ["in the first scan", { located: { knownTable: undefined }, last: null }, []],
  ["that is new in a later scan", { located: { knownTable: undefined }, last: [] }, ["table-added"]],
  ["that was pinned but never read", { last: [] }, ["table-added"]],
  ["with a new policy", { table: { definitions: [policy] } }, ["definition-added"]],
  ["whose columns were swapped", { table: { columns: swapped } }, ["column-replaced"]],
  [
    "that was made anew, so that its columns' ids say nothing",
    { table: { id: "2", columns: swapped } },
    ["table-replaced"],
  ],
  ["in a restored database", { ...restored, table: { columns: swapped } }, []],
  ["with another id in a restored database", { ...restored, table: { id: "2" } }, []],
  [
    "without an id",
    { table: { id: undefined, columns: swapped }, located: { knownTable: { ...pinned, id: undefined } } },
    [],
  ],
  [
    "that comes back changed",
    {
      table: { definitions: [policy] },
      located: { knownTable: { ...pinned, carried: { scan: 3, table: stored } } },
      last: [],
    },
    ["definition-added"],
  ],
  [
    "whose column was renamed to fit an old pattern",
    { table: { columns: columnsOf("id#1", "seen#2") }, ignore: ["*.seen"], catalogue: { ignore: ["*.seen"] } },
    ["column-renamed"],
  ],
] satisfies [string, Case, string[]][])
  test(`a table ${what} gives: ${reasons.join() || "nothing"}`, () =>
    assert.deepEqual(reasonsOf(readingOf(input).findings), reasons));

for (const [what, input, reasons] of [
  ["that is as it was", {}, []],
  ["that was restored", restored, ["source-restored"]],
  ["with a new definition", { snapshot: { definitions: [policy] } }, ["definition-added"]],
  ["that is new to the guard", { catalogue: { source: undefined, definitions: undefined } }, []],
] satisfies [string, Case, string[]][])
  test(`a database ${what} gives: ${reasons.join() || "nothing"}`, () =>
    assert.deepEqual(reasonsOf(surveyOf(input).findings), reasons));

test("a table that is gone or unreadable has a fault of its own, and keeps its stored rows", () => {
  for (const input of [{ located: { table: undefined } }, { table: { fault: createTableFault("It is locked.") } }]) {
    const { readPlan, lastStored } = tableOf(input);
    assert.ok(isTableFault(readPlan));
    assert.deepEqual(lastStored, { scan: 7, table: stored });
  }
});

test("a table without a key does not get its columns as one", () => {
  assert.ok(readingOf({ table: { key: [] }, last: [{ ...stored, keyless: true }] }).layout.isKeyless);
  assert.ok(!readingOf({ table: { key: [] } }).layout.isKeyless);
});

test("what is pinned keeps the table's first place and spellings, and has no definition's text", () => {
  const spellings = [["owner=a", ["a", "A"]] as const];
  const input = { table: { name: "titles", definitions: [policy] }, located: { knownTable: { ...pinned, spellings } } };
  const next = readingOf(input).knownTable;
  assert.deepEqual([next.home?.name, next.at?.name, next.spellings], ["deeds", "titles", spellings]);
  assert.doesNotMatch(JSON.stringify([next, surveyOf({ snapshot: { definitions: [policy] } }).definitions]), /Ada/);
});

test("a table that was not read stays pinned as it was, but loses its id in a restore", () => {
  const unread = tableOf({ table: { name: "titles", fault: createTableFault("It is locked.") } });
  const carried = { fault: "table-unreadable", carried: { scan: 7, table: stored } };
  assert.deepEqual(carryKnownTableForward(unread, "table-unreadable", true), { ...pinned, ...carried });
  assert.deepEqual(carryKnownTableForward(unread, "table-unreadable", false), { ...pinned, ...carried, id: undefined });
  assert.equal(
    carryKnownTableForward({ ...unread, knownTable: undefined }, "table-unreadable", true).home?.name,
    "titles",
  );
});
