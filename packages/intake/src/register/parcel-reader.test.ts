import assert from "node:assert/strict";
import { test } from "node:test";
import type { OldRecord } from "@attestry/core/client";
import { plan } from "../../test-kit/tables.ts";
import { exportColumnsOf, toExportRows } from "./export-table.ts";

async function importAreas(header: string, ...cells: string[]): Promise<unknown[]> {
  const rows = cells.map((cell, index) => `${index + 1},Al Ash,1,P${index + 1},${cell}`);
  const mapping = { number: "number", holder: "holder", share: "share", parcel: "parcel", area: header.split(",") };
  const table = [`number,holder,share,parcel,${header}`, ...rows].join("\n");
  const { records, refused } = await plan(table, { hasHolders: true, mapping });
  assert.deepEqual(refused, []);
  return records.map(({ parcels }) => parcels?.[0]?.statedArea ?? parcels?.[0]?.area);
}

test("an imported area is the figure and the unit that the table shows", async () => {
  assert.deepEqual(await importAreas("area", '"5,000 sq ft"', "0.50 AC", '"1,234.5"', "2 ha", "660", "n/a", "0 ac"), [
    "5000 sq ft",
    "0.50 acres",
    "1234.5 m2",
    "2 ha",
    660,
    undefined,
    undefined,
  ]);
  assert.deepEqual(await importAreas("Fläche (ha)", '"1,50"', "-"), ["1.50 ha", undefined]);
});

test("the parts of an area are added up without rounding", async () => {
  assert.deepEqual(await importAreas("Acres,Roods,Perches", "2,3,15", "0,0,0.25"), [
    "2.84375 acres",
    "0.0015625 acres",
  ]);
  assert.deepEqual(await importAreas("Ha,Ares,Ca", "2,30,15.25", "2,30,15"), ["23015.25 m2", 23_015]);
});

test("an exported area comes back as it was, unless only one of its two cells was edited", async () => {
  const parcels = [
    { number: "P1", area: 4994, statedArea: "1.234 acres" },
    { number: "P2", area: 660 },
    { number: "P3" },
  ];
  const record: OldRecord = { number: "1", state: "open", holders: [{ name: "Al Ash", share: [1, 1] }], parcels };
  const columns = exportColumnsOf([]);
  const table = [columns, ...toExportRows(record).map((row) => columns.map((name) => row[name] ?? ""))].join("\n");
  assert.deepEqual((await plan(table, { hasHolders: true })).records[0]?.parcels, parcels);

  const edited = await plan(table.replace("4994", "5100"), { hasHolders: true });
  assert.match(edited.refused[0]?.why ?? "", /its area 5100 does not match "1.234 acres"/);
});
