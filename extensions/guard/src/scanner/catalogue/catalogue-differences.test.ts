import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf, pinnedAt, tableAt, validLayout } from "../../../test-kit/sample-catalogue.ts";
import { createContentColumn, type Definition, type SourceColumn } from "../sources/snapshot.ts";
import {
  type CatalogueFindings,
  compareColumns,
  compareDefinitions,
  compareTables,
  hashDefinitions,
} from "./catalogue-differences.ts";
import type { KnownTable } from "./known-catalogue.ts";

function findingsOf(compare: (found: CatalogueFindings) => void): string[] {
  const found: CatalogueFindings = { alarms: [], notices: [] };
  compare(found);
  return [...found.alarms, ...found.notices].map((finding) => {
    const { reason, columns, detail } = finding;
    return [found.alarms.includes(finding) ? "alarm" : "notice", reason, columns.join(), detail]
      .filter(Boolean)
      .join(" ");
  });
}

const compare = (was: Definition[], is: Definition[]): string[] =>
  findingsOf((found) => compareDefinitions(found, "deeds", hashDefinitions(was), hashDefinitions(is)));

for (const [kind, added, changed, removed] of [
  ["policy", "alarm", "alarm", "alarm"],
  ["trigger", "alarm", "alarm", "alarm"],
  ["rule", "alarm", "alarm", "alarm"],
  ["setting", "alarm", "alarm", "alarm"],
  ["view", "notice", "alarm", "alarm"],
  ["function", "notice", "alarm", "notice"],
  ["constraint", "notice", "notice", "notice"],
  ["column", undefined, "notice", undefined],
] as const)
  test(`a ${kind} that is added, changed or removed gives: ${[added, changed, removed].map((level) => level ?? "nothing")}`, () => {
    const [was, is] = ["a", "b"].map((text) => [{ kind, name: "x", text }]) as [Definition[], Definition[]];
    const expected = (change: string, level?: string) => (level ? [`${level} definition-${change} ${kind} x`] : []);
    assert.deepEqual(compare(was, was), []);
    assert.deepEqual(compare([], is), expected("added", added));
    assert.deepEqual(compare(was, is), expected("changed", changed));
    assert.deepEqual(compare(was, []), expected("removed", removed));
  });

test("a definition has changed only if both its text and its version have", () => {
  const view = (text: string, version: string): Definition[] => [{ kind: "view", name: "x", text, version }];
  const counts = [view("b", "1"), view("a", "2"), view("b", "2")].map((is) => compare(view("a", "1"), is).length);
  assert.deepEqual(counts, [0, 0, 1]);
});

test("every definition is compared, with the one of its own kind and name", () => {
  const of = (kind: Definition["kind"]): Definition[] => ["x", "y"].map((name) => ({ kind, name, text: "" }));
  assert.equal(compare(of("trigger"), of("policy")).length, 4);
});

test("a definition's text, which may quote a row, is pinned only as a hash", () => {
  const pinned = hashDefinitions([{ kind: "view", name: "x", text: "owner = 'Ada Quill'", version: "'Ada Quill'" }]);
  assert.doesNotMatch(JSON.stringify(pinned), /Ada Quill/);
});

const elsewhere = { at: tableAt("a.titles") };
const partitions = (...texts: string[]) => ({
  partitions: texts.map((text) => ({ name: text.split("#")[0] as string, id: text.split("#")[1] as string })),
});
const defined = (text: string, kind: Definition["kind"] = "column") => ({
  definitions: [{ kind, name: "owner", text }],
});
const retyped = { columns: columnsOf("id", "owner:varchar") };

for (const [what, was, is, expected, isRestored] of [
  ["is as it was", {}, {}, []],
  ["was made anew", {}, { id: "2" }, ["alarm table-replaced"]],
  ["has another id after a restore", {}, { id: "2" }, [], true],
  ["was pinned without an id or a place", { id: undefined, at: undefined }, elsewhere, []],
  ["was renamed", {}, elsewhere, ["alarm table-renamed a.deeds → a.titles"]],
  ["was replaced by another", {}, { ...elsewhere, id: "2" }, ["alarm table-replaced a.deeds → a.titles"]],
  [
    "has a new namesake",
    { namesakes: ["b.deeds"] },
    { namesakes: ["b.deeds", "c.deeds"] },
    ["alarm table-shadowed c.deeds"],
  ],
  ["has namesakes that were not recorded", {}, { namesakes: ["b.deeds"] }, []],
  [
    "moved to a namesake",
    { namesakes: [] },
    { ...elsewhere, namesakes: ["b.titles"] },
    ["alarm table-renamed a.deeds → a.titles"],
  ],
  [
    "had a partition exchanged",
    partitions("old#1", "y#2"),
    partitions("old#1", "y#3"),
    ["notice partition-added y", "notice partition-removed y"],
  ],
  ["has its partitions after a restore", partitions("y#2"), partitions("y#3"), [], true],
  ["has lost its partitions", partitions("y#2"), {}, ["notice partition-removed y"]],
  ["has partitions and definitions that were not recorded", {}, { ...partitions("y#2"), ...defined("", "policy") }, []],
  ["has another default", defined("a"), defined("b"), ["notice definition-changed column owner"]],
  ["has another default by a new type", defined("a"), { ...defined("b"), ...retyped }, []],
  [
    "has another policy with the name of a retyped column",
    defined("a", "policy"),
    { ...defined("b", "policy"), ...retyped },
    ["alarm definition-changed policy owner"],
  ],
] satisfies [string, Partial<KnownTable>, Partial<KnownTable>, string[], boolean?][])
  test(`a table that ${what} gives: ${expected.join(", ") || "nothing"}`, () => {
    const pin = (overrides: Partial<KnownTable>): KnownTable => pinnedAt("deeds", "a.deeds", { id: "1", ...overrides });
    assert.deepEqual(
      findingsOf((found) => compareTables(found, pin(was), pin(is), !isRestored)),
      expected,
    );
  });

const id = columnsOf("id#1");
const photo = (name: string): SourceColumn[] => [...columnsOf("id#1", `${name}#2`), createContentColumn(name)];

for (const [what, columns, expected, stored] of [
  ["stays", columnsOf("id#1", "owner#2"), []],
  ["stays, in a source without ids", columnsOf("owner", "id"), []],
  ["is added", columnsOf("id#1", "owner#2", "tax#3"), ["notice column-added tax"]],
  ["is dropped", id, ["alarm column-removed owner"]],
  ["is dropped while it is the first", columnsOf("owner#2"), ["alarm column-removed id"]],
  ["is renamed", columnsOf("key#1", "holder#2"), ["alarm column-renamed key,holder id → key, owner → holder"]],
  ["gets another type", columnsOf("id#1:uuid", "owner#2"), ["alarm column-retyped id text → uuid"]],
  ["is dropped and added again", columnsOf("id#3", "owner#2"), ["alarm column-replaced id"]],
  ["takes the name of another", columnsOf("id#2"), ["alarm column-replaced id"]],
  ["may no longer be read", [...id, { name: "owner", type: "", isWithheld: true }], ["alarm column-withheld owner"]],
  ["is ignored by new settings", columnsOf("id#1", "seen#2"), [], columnsOf("id#1", "seen#2")],
  ["is renamed with its content", photo("picture"), ["alarm column-renamed picture photo → picture"], photo("photo")],
  ["is dropped with its content", id, ["alarm column-removed photo"], photo("photo")],
] satisfies [string, SourceColumn[], string[], SourceColumn[]?][])
  test(`a column that ${what} gives: ${expected.join(", ") || "nothing"}`, () => {
    const knownTable = pinnedAt("deeds", "deeds", { columns: stored ?? columnsOf("id#1", "owner#2") });
    const earlier = { knownTable, key: [], areIdsValid: true, isSameSettings: false, ignorePatterns: undefined };
    const layout = validLayout({ name: "deeds", rules: [] }, tableAt("deeds", { columns }), ["*.seen"], earlier);
    assert.deepEqual(
      findingsOf((found) => compareColumns(found, knownTable, layout)),
      expected,
    );
  });
