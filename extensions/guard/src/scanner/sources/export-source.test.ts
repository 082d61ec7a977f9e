import assert from "node:assert/strict";
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import { type Drivers, openSnapshot } from "./open-snapshot.ts";
import type { Snapshot, SourceTable } from "./snapshot.ts";

const readExport: Drivers["readExport"] = async (path) => {
  const [columns = [], ...rows] = readFileSync(path, "utf8")
    .split("\n")
    .map((line) => line.split(","));
  return { columns, rows: rows.map((cells) => ({ cells })) };
};

interface OpenOptions extends Partial<Drivers> {
  readonly names?: readonly string[];
  readonly all?: boolean;
}

function createExports(t: TestContext, files: Record<string, string>) {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  function open(kind: string, file: string, { names = [], all, ...drivers }: OpenOptions = {}): Promise<Snapshot> {
    const tables = names.map((name) => ({ name, key: [`${name} id`], rules: [] }));
    const settings = { source: `${kind}:${join(folder, file)}`, tables, all, encoding: "latin1" };
    const listSheets = async () => ["DEEDS", "Notes"];
    return openSnapshot(settings, (listed) => listed, { readExport, listSheets, ...drivers } as Drivers, "");
  }
  return { folder, open };
}

for (const [behavior, kind, file, options, expected] of [
  ["a folder has a table for each CSV file", "csv", ".", {}, ["deeds", "liens"]],
  ["a CSV file's table has its name", "csv", "deeds.csv", { all: true }, ["deeds"]],
  ["a CSV file's table may be given any name", "csv", "deeds.csv", { names: ["titles"], all: true }, ["titles"]],
  ["a workbook's only guarded table may have any name", "xlsx", "book.xlsx", { names: ["titles"] }, ["titles"]],
  [
    "a workbook's other sheets count with --all",
    "xlsx",
    "book.xlsx",
    { names: ["deeds"], all: true },
    ["deeds", "Notes"],
  ],
  ["sheets are found whatever their case", "xlsx", "book.xlsx", { names: ["notes", "deeds"] }, ["deeds", "notes"]],
] as const)
  test(behavior, async (t) => {
    const { open } = createExports(t, {
      "deeds.csv": "id",
      "liens.CSV": "id",
      "deeds.csv.bak": "id",
      ".csv": "id",
      "book.xlsx": "id",
    });
    assert.deepEqual(
      (await open(kind, file, options)).tables.map(({ name }) => name),
      expected,
    );
  });

for (const [what, kind, file, names, code] of [
  ["a missing file", "xlsx", "gone.xlsx", [], "USAGE_FILE"],
  ["a folder in place of a workbook", "xlsx", ".", [], "USAGE_FILE"],
  ["two tables in one CSV file", "csv", "deeds.csv", ["deeds", "liens"], "USAGE"],
] as const)
  test(`${what} is refused before anything is read`, async (t) => {
    const { open } = createExports(t, { "deeds.csv": "id" });
    await assert.rejects(
      open(kind, file, { names, listSheets: assert.fail as never, readExport: assert.fail as never }),
      { code },
    );
  });

test("the reader is told each table's sheet and key, and whether another sheet may stand in for it", async (t) => {
  const { open } = createExports(t, { "book.xlsx": "id", "deeds.csv": "id" });
  const spy = t.mock.fn(readExport);
  await open("xlsx", "book.xlsx", { names: ["deeds"], all: true, readExport: spy });
  await open("csv", "deeds.csv", { readExport: spy });
  assert.deepEqual(
    spy.mock.calls.map((call) => call.arguments[1]),
    [
      { sheet: "deeds", wanted: ["deeds id"], encoding: "latin1", isOnlyTable: false },
      { sheet: "Notes", wanted: [], encoding: "latin1", isOnlyTable: false },
      { wanted: [], encoding: "latin1", isOnlyTable: true },
    ],
  );
});

test("every row is read, with empty texts for cells that it lacks, and without unnamed empty columns", async (t) => {
  const snapshot = await createExports(t, { "deeds.csv": "id,owner,,\n1,Ann,,\n2\n3,Ann" }).open("csv", ".");
  const table = snapshot.tables[0] as SourceTable;
  assert.deepEqual(await Array.fromAsync(snapshot.readRows(table, 2)), [
    [
      ["1", "Ann"],
      ["2", ""],
    ],
    [["3", "Ann"]],
  ]);
  assert.deepEqual(await snapshot.countMatchingValues(table, "owner", "Ann"), [{ text: "Ann", rowCount: 2 }]);
});

test("a cell beyond the header makes its table unreadable instead of going unguarded, and is not quoted", async (t) => {
  const { open } = createExports(t, { "deeds.csv": "id,owner\n1,Ann\n2,Bob,,Mallory", "liens.csv": "id\n1" });
  const [deeds, liens] = (await open("csv", ".")).tables;
  assert.deepEqual([deeds?.fault?.code, liens?.fault], ["USAGE_FILE", undefined]);
  assert.match(deeds?.fault?.message ?? "", /^Row 2 of deeds (?!.*Mallory)/);
});

test("a failure that is not the file's ends the scan", async (t) => {
  const { open } = createExports(t, { "deeds.csv": "id" });
  for (const error of [new AttestryError("UNAVAILABLE_STORAGE"), Object.assign(new Error("bug"), { code: "USAGE" })])
    await assert.rejects(open("csv", ".", { readExport: () => Promise.reject(error) }), error);
});

test("a file that changes while it is read ends the scan, even if it seemed malformed", async (t) => {
  const { open } = createExports(t, { "deeds.csv": "id", "liens.csv": "id\n1,2" });
  for (const file of ["deeds.csv", "liens.csv"]) {
    const changing: Drivers["readExport"] = (path, options) => {
      utimesSync(path, 1, 1);
      return readExport(path, options);
    };
    await assert.rejects(open("csv", file, { readExport: changing }), {
      code: "UNAVAILABLE_STORAGE",
      message: /still being written/,
    });
  }
});

test("a folder in place of a table's file is refused", async (t) => {
  const { open, folder } = createExports(t, {});
  mkdirSync(join(folder, "deeds.csv"));
  await assert.rejects(open("csv", "."), { code: "USAGE_FILE" });
});

test("exports are as old as the oldest of their files", async (t) => {
  const { open, folder } = createExports(t, { "a.csv": "id", "b.csv": "id", "c.csv": "id" });
  utimesSync(join(folder, "b.csv"), 1000, 1000);
  assert.equal((await open("csv", ".")).time, 1_000_000);
});
