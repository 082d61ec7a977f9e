import assert from "node:assert/strict";
import { test } from "node:test";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { workbookOf } from "../../../test-kit/workbook.ts";
import type { Table } from "../read-table.ts";
import { readBinaryTable } from "../stream-table.ts";
import { readWorkbook } from "./workbook.ts";
import { openZipArchive } from "./zip-archive.ts";

type Case = readonly [format: string | number, value: string | number, shown: string, stored?: string];

const accounting = '_("$"* #,##0.00_);_("$"* \\(#,##0.00\\);_("$"* "-"??_);_(@_)';
const applied: readonly Case[] = [
  ['"B-"0000', 9, "B-0009", "9"],
  ['"B-"@', "12", "B-12", "12"],
  [2, 12.1, "12.10", "12.1"],
  ["00000", 123, "00123", "00123"],
  ["00000\\-0000", 21341234, "02134-1234", "02134-1234"],
  ["00\\.000", 1212100, "1212.100", "1212.100"],
  ['0.00" ac"', 1.256, "1.26 ac", "1.256"],
  [3, 5137, "5,137", "5137"],
  [12, 1 / 3, "1/3", "0.333333333333333"],
  [9, 0.07, "7%", "0.07"],
  [accounting, 250000, "$250,000.00", "250000"],
  [accounting, 0, "0"],
  [accounting, "n/a", "n/a"],
  ["#,##0.00\\ [$€-407]", 1234.5, "1,234.50 €", "1234.5"],
  [0, 123456789012345, "123456789012345"],
  [49, 123456789012, "123456789012"],
  ['"R"General', 123456789012, "R123456789012", "123456789012"],
  [14, 19559.75, "1953-07-19", "1953-07-19 18:00:00"],
  ["ddmmyyyy", 19559, "1953-07-19", "19559"],
  ["d/m/yy", -5000, "1886-04-22"],
  [17, 18688, "Mar-51", "1951-03-01"],
  ["yyyy", 18994, "1952", "1952-01-01"],
  [14, 1948, "1948 (1905-05-01)", "1905-05-01"],
  [14, 1, "1900-01-01", "1899-12-31"],
  [14, 0, "", "1899-12-30"],
];

const toWorkbook = (cases: readonly Case[], settings?: string): Uint8Array =>
  workbookOf(
    [{ rows: [["id", "cell"], ...cases.map(([format, value], at) => [`r${at}`, { format, value }])] }],
    settings,
  );
const read = (bytes: Uint8Array, isExact = false): Promise<Table> =>
  readWorkbook(openZipArchive(bytes), { wanted: ["id", "cell"], isExact });
const textsOf = ({ rows }: Table): unknown[] => rows.map(({ cells }) => cells[1]);

test("a cell is read as it shows, also if the sheet's elements have a prefix and no addresses", async () => {
  const parts = unzipSync(toWorkbook(applied));
  const xml = strFromU8(parts["xl/worksheets/sheet0.xml"] as Uint8Array);
  const otherXml = xml.replace(/<(\/?)(?=\w)/g, "<$1x:").replace(/(<x:row) r="\d+"/g, "$1");
  for (const sheet of [xml, otherXml]) {
    const table = await read(zipSync({ ...parts, "xl/worksheets/sheet0.xml": strToU8(sheet) }));
    assert.deepEqual(
      textsOf(table),
      applied.map(([, , shown]) => shown),
    );
    assert.equal(table.unformatted?.size, 0);
  }
});

test("guards and feeds read the stored values, unless a feed's settings ask for the formats", async () => {
  const bytes = toWorkbook(applied);
  const wanted = ["id", "cell"];
  const stored = applied.map(([, , shown, value = shown]) => value);
  assert.deepEqual(textsOf(await read(bytes, true)), stored);
  assert.deepEqual(textsOf(await readBinaryTable(bytes, { wanted })), stored);
  assert.equal(textsOf(await readBinaryTable(bytes, { wanted, appliesFormats: true }))[0], "B-0009");
});

test("a format that is invalid, or that shortens or hides a value, leaves the value and marks the cell", async () => {
  const cases: Case[] = [
    ["B-0000", 9, "9"],
    [11, 123456789012, "123456789012"],
    ['0,"K"', 250400, "250400"],
    ['"B-"@', 12, "12"],
    [";;;", "Y", "Y"],
    [1, 1234567890123456, "1.23456789012346E+15"],
  ];
  const table = await read(toWorkbook(cases));
  assert.deepEqual(
    textsOf(table),
    cases.map(([, , text]) => text),
  );
  assert.deepEqual(
    [...(table.unformatted ?? [])],
    cases.map((_, at) => [at + 2, [1]]),
  );
});

test("the 1904 date system moves whole and partial dates, and still doubts a typed year", async () => {
  const cases: Case[] = [
    [14, 18097, "1953-07-19"],
    ["yyyy", 17532, "1952"],
    [14, 1948, "1948 (1909-05-02)"],
  ];
  assert.deepEqual(
    textsOf(await read(toWorkbook(cases, 'date1904="1"'))),
    cases.map(([, , text]) => text),
  );
});

test("a comma in a number's format is never a decimal mark, even in a column with texts", async () => {
  const table = await read(
    toWorkbook([
      [3, 5137, ""],
      [0, "12,5", ""],
    ]),
  );
  assert.deepEqual(table.numeric, ["cell"]);
});
