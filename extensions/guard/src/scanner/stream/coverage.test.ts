import assert from "node:assert/strict";
import { test } from "node:test";
import { locatedAs, pinnedAt, tableAt, validLayout } from "../../../test-kit/sample-catalogue.ts";
import { createScriptedPostgres, type PostgresFacts } from "../../../test-kit/scripted-postgres.ts";
import type { ComparedTable } from "../catalogue/compare-catalogue.ts";
import { createTableFault } from "../sources/snapshot.ts";
import { type CoverageRecord, readCoverage, type TableCoverage } from "./coverage.ts";
import type { TableStamps } from "./table-stamps.ts";

const table = tableAt("public.deeds", { id: "1" });
const located = locatedAs("deeds", table);
const layout = validLayout(located.settings, table, undefined);
const deeds: ComparedTable = {
  ...located,
  lastStored: { scan: 1, table: { name: "deeds", key: ["id"], columns: [], rows: 0, root: "" } },
  readPlan: { layout, rules: [], knownTable: pinnedAt("deeds"), findings: { alarms: [], notices: [] } },
};
const stamps: TableStamps = { id: "1", parts: { table: "5" }, partitions: {} };
const released: CoverageRecord = { snapshot: "90:90:", version: "p1 r1", isWhole: true };
const last: CoverageRecord = { ...released, tables: [["deeds", stamps]] };
const newPartition = { partitions: [["1", "7", "y2020", "5", "20", "t"]] };

function cover(earlier: CoverageRecord | undefined, facts: Partial<PostgresFacts> = {}, surveyed = deeds) {
  const { mark } = createScriptedPostgres({ stamps: [["1", "table", "5"]], ...facts });
  return readCoverage({ publication: "deeds", tables: [located.settings] }, mark(), [surveyed], earlier);
}

const whole: TableCoverage = {
  isFollowed: true,
  wasFollowed: true,
  isContinuous: true,
  isAltered: false,
  partitions: [],
};
const begun = { wasFollowed: false, isContinuous: false };

for (const [what, earlier, facts, covered] of [
  ["stayed as it was", last, {}, {}],
  ["is read for the first time", undefined, newPartition, begun],
  ["has just joined the publication", { ...last, tables: [] }, newPartition, begun],
  ["has left the publication", last, { published: [] }, { isFollowed: false, isContinuous: false, isAltered: true }],
  ["was never in it", { ...last, tables: [] }, { published: [] }, { ...begun, isFollowed: false }],
  ["was altered", last, { stamps: [["1", "table", "6"]] }, { isAltered: true }],
  ["has a new partition", last, newPartition, { partitions: [{ name: "y2020", change: "made" }] }],
  [
    "was made anew",
    { ...last, tables: [["deeds", { ...stamps, id: "3" }]] },
    newPartition,
    { isContinuous: false, isAltered: true },
  ],
  ["an earlier version followed", released, newPartition, {}],
  ["an earlier version followed in part", { ...released, isWhole: false }, {}, begun],
] satisfies [string, CoverageRecord | undefined, Partial<PostgresFacts>, Partial<TableCoverage>][])
  test(`tells how far the stream covers a table that ${what}`, async () =>
    assert.deepEqual((await cover(earlier, facts)).tables.get(deeds), { ...whole, ...covered }));

test("a table that an earlier version never read was not followed", async () => {
  const added = { ...deeds, lastStored: undefined };
  assert.deepEqual((await cover(released, {}, added)).tables.get(added), { ...whole, ...begun });
});

test("a table that cannot be read keeps its stamps, so that it is compared when it is back", async () => {
  const unreadable = { ...deeds, readPlan: createTableFault("It is locked.") };
  const { tables, record, isRepublished } = await cover(last, { stamps: [["1", "table", "6"]] }, unreadable);
  assert.deepEqual([tables.size, record.tables, isRepublished], [0, last.tables, false]);
});

test("the next step compares with the stamps and the publication as they are now", async () => {
  const { record, fault } = await cover(last, {
    stamps: [["1", "table", "6"]],
    publication: ["p2", "f", "f", "t", "9"],
  });
  const tables = [["deeds", { ...stamps, parts: { table: "6" } }]];
  assert.deepEqual(record, { snapshot: "100:100:", version: "p2 r1", isWhole: false, tables });
  assert.match(fault ?? "", /leaves out/);
  assert.deepEqual((await cover(last, { published: [] })).record.tables, []);
});

for (const [what, earlier, facts, expected] of [
  ["nothing happened", last, {}, false],
  ["nothing happened since an earlier version", released, {}, false],
  ["there was no step before", undefined, {}, false],
  ["a table has joined it", { ...last, version: "p1", tables: [] }, {}, false],
  ["it was altered", last, { publication: ["p2", "f", "t", "t", "9"] }, true],
  ["a table was taken out", last, { published: [] }, true],
  ["a table was taken out and put back", last, { published: [["1", "r2", "t"]] }, true],
] satisfies [string, CoverageRecord | undefined, Partial<PostgresFacts>, boolean][])
  test(`the publication ${expected ? "counts" : "does not count"} as changed if ${what}`, async () =>
    assert.equal((await cover(earlier, facts)).isRepublished, expected));
