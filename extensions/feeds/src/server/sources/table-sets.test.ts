import assert from "node:assert/strict";
import { test } from "node:test";
import type { FeedMapping } from "@attestry/intake/feed";
import { findNamedDay } from "./named-day.ts";
import { findTableSets } from "./table-sets.ts";

const nowMs = Date.parse("2027-01-01");

test("a name's day is read in each usual order, and a serial number is none", () => {
  const dated = [
    "D2026120101id.29",
    "12-01-2026cfn.txt",
    "dly_12012026.zip",
    "2026/12/01/a.csv",
    "a_2026-12-01T0300",
    "d261201",
    "d120126",
    "d12-1-26",
    "d2612010230",
    "d01DEC2026",
    "d_1-Dec-26_2030",
    "run2_Dec-01-2026",
    "run2 December 1, 2026",
    "d2026-Dec-01",
    "d01DEC20260230",
    "d12-1-26_01-15",
    "d12-1-26_021523",
  ];
  for (const name of dated) assert.equal(findNamedDay(name, undefined, nowMs), "2026-12-01", name);
  for (const name of ["run2_Dec_15_2026", "R2_Dec-15-26", "d15DEC26-2030", "Dec-15-26", "d15DEC26-2026"])
    assert.equal(findNamedDay(name, undefined, nowMs), "2026-12-15", name);
  assert.equal(findNamedDay("01.12.2026.csv", "day-month-year", nowMs), "2026-12-01");
  for (const name of [
    "part2.csv",
    "part000101.csv",
    "D20261301.txt",
    "D20260231.txt",
    "d1801011200",
    "12_marriages_2026",
  ])
    assert.equal(findNamedDay(name, undefined, nowMs), undefined, name);
});

const mapping: FeedMapping = { scope: "changes", tables: [{ file: "D*" }, { file: "P*" }] };
/** A file in an archive is written `archive:path`. */
const cases: Record<string, readonly [files: string, sets: string | undefined]> = {
  "days across a year's end": ["D01022027 D12312026 P12312026 P01022027", "D12312026 P12312026|D01022027 P01022027"],
  "two runs of one day": ["D2026120102 P2026120101 D2026120101", "P2026120101 D2026120101|D2026120102"],
  "tables that are stamped with their own times": ["D20261201_0301 P20261201_0302", "D20261201_0301 P20261201_0302"],
  "a table without a day": ["D20261201 D20261202 P", "D20261201 P|D20261202 P"],
  "parts of one export": ["D1 D2 P1", undefined],
  "dated archives": [
    "20261202.zip:D 20261202.zip:P 20261201.zip:D 20261201.zip:P",
    "20261201.zip:D 20261201.zip:P|20261202.zip:D 20261202.zip:P",
  ],
  "archives without days": ["a.zip:D a.zip:P b.zip:D b.zip:P", "a.zip:D a.zip:P|b.zip:D b.zip:P"],
  "an archive that was unpacked beside itself": ["D P 20261201.zip:D 20261201.zip:P", undefined],
  "a backup beside the tables": ["D P old.zip:D old.zip:P", undefined],
  "dated backups beside the tables": ["D P 20261201.zip:D 20261201.zip:P 20261202.zip:D 20261202.zip:P", undefined],
};

for (const [title, [names, expected]] of Object.entries(cases))
  test(title, () => {
    const files = names.split(" ").map((name) => {
      const [path = "", archive] = name.split(":").reverse();
      return { path, archive, size: 1, modifiedAtMs: 0, changedAtMs: 0 };
    });
    const sets = findTableSets(mapping, files, nowMs)?.map((set) =>
      set.files.map(({ path, archive }) => (archive ? `${archive}:${path}` : path)).join(" "),
    );
    assert.equal(sets?.join("|"), expected);
    assert.equal(findTableSets({ ...mapping, scope: "full" }, files, nowMs), undefined);
  });

test("an optional table with a time of its own stays with its day", () => {
  const files = ["D20261201_0301", "P20261201_0302"].map((path) => ({
    path,
    size: 1,
    modifiedAtMs: 0,
    changedAtMs: 0,
  }));
  const tables = [{ file: "D*" }, { file: "P*", isOptional: true }];
  assert.deepEqual(
    findTableSets({ ...mapping, tables }, files, nowMs)?.map((set) => set.files),
    [files],
  );
});

test("a date pattern with the day first orders the sets too", () => {
  const files = ["D01122026", "D02112026"].map((path) => ({ path, size: 1, modifiedAtMs: 0, changedAtMs: 0 }));
  const sets = findTableSets({ scope: "changes", datePattern: "DDMMYYYY", tables: [{ file: "D*" }] }, files, nowMs);
  assert.deepEqual(
    sets?.map(({ files }) => files[0]?.path),
    ["D02112026", "D01122026"],
  );
});
