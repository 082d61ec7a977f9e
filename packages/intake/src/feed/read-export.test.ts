// Exports as offices write them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type FeedMapping, type FeedTable, parseFeedMapping } from "./feed-mapping.ts";
import { createFileMatcher } from "./file-patterns.ts";
import { createMemorySpool, findTableFiles, readExport } from "./read-export.ts";

async function readAll(mapping: FeedMapping, files: Record<string, string | Buffer>, chunkBytes: number) {
  async function* read(file: string): AsyncGenerator<Uint8Array> {
    const bytes = Buffer.from(files[file] ?? "");
    for (let offset = 0; offset < bytes.length; offset += chunkBytes) yield bytes.subarray(offset, offset + chunkBytes);
  }
  const tables = { files: findTableFiles(mapping, Object.keys(files)), read };
  return Array.fromAsync(readExport(parseFeedMapping(mapping), tables, createMemorySpool()));
}

interface Case {
  readonly text: string | Buffer;
  readonly table?: Partial<FeedTable>;
  readonly encoding?: string;
  /** For each record its number and name, or for a bad row its line and fault. */
  readonly expected: readonly string[];
}

const headless = { hasHeader: false, number: "{1}", fields: { name: "{2}" } };
const cases: Readonly<Record<string, Case>> = {
  "any separator, and no header": {
    text: "1^Al^\r\n2^Bo^\r\n\u001a",
    table: { ...headless, separator: "^" },
    expected: ["1 Al", "2 Bo"],
  },
  "quoted cells, also over two lines": {
    text: 'NO,Name\n1,"Ash, ""Al"""\n2,"Bo\nBirch"',
    expected: ['1 Ash, "Al"', "2 Bo Birch"],
  },
  "a stray quotation mark spoils one row": {
    text: 'no,name\n1,"Al\n2,Bo\n3,"Cy"\n',
    expected: ["line 2 quote", "2 Bo", "3 Cy"],
  },
  "quotation marks as text": { text: 'no,name\n1,"Al', table: { hasQuotes: false }, expected: ['1 "Al'] },
  "a separator in a name, and a row that is cut short": {
    text: "no,name\n1,Ash, Al\n2,Bo\n3,Cy\n4",
    expected: ["line 2 width", "2 Bo", "3 Cy", "line 5 width"],
  },
  "a separator after each row but the header": { text: "no,name\n1,Al,\n2,Bo,\n", expected: ["1 Al", "2 Bo"] },
  "numbers that restart each year": {
    text: "day,no,name\n12/31/2025 11:59 PM,7,Al\n20260102,7,Bo\n,8,Cy\n2/30/2026,9,Di",
    table: { number: "{day|year}-{no|pad4}" },
    expected: ["line 4 no_number", "line 5 date", "2025-0007 Al", "2026-0007 Bo"],
  },
  "a second column where the first is zero": {
    text: "no,id,name\n0,FT1,Al\n5,FT2,Bo",
    table: { number: { from: "{no|nonzero}", or: "{id}" } },
    expected: ["FT1 Al", "5 Bo"],
  },
  "a number that a spreadsheet has rounded": { text: "no,name\n2.02601E+15,Al", expected: ["line 2 damaged"] },
  "a code that the mapping lacks": {
    text: "no,name\n1,a\n2,b",
    table: { fields: { name: { from: "{name}", codes: { A: "Al" } } } },
    expected: ["1 Al", "line 3 code"],
  },
  "a repeated row, and two rows under one number": {
    text: "no,name\n1,Al\n1,Al\n2,Bo\n2,Cy",
    expected: ["1 Al", "line 5 twice"],
  },
  "a code page that the mapping does not name": {
    text: Buffer.from("no,name\n1,Peña\n2,Bo", "latin1"),
    expected: ["line 2 encoding", "2 Bo"],
  },
  "a code page": { text: Buffer.from("no,name\n1,Peña", "latin1"), encoding: "windows-1252", expected: ["1 Peña"] },
  "UTF-16": { text: Buffer.from("\ufeffno,name\r\n1,Peña\r\n", "utf16le"), expected: ["1 Peña"] },
  "a placeholder is no value": { text: "no,name\n1,NULL", expected: ["1 undefined"] },
};

for (const [title, { text, table, encoding, expected }] of Object.entries(cases))
  test(title, async () => {
    const tables = [{ file: "*.txt", number: "{no}", fields: { name: "{name}" }, ...table }];
    for (const chunkBytes of [3, 1000]) {
      const results = await readAll(
        { scope: "full", tables, ...(encoding && { encoding }) },
        { "a.TXT": text },
        chunkBytes,
      );
      const described = results.map((result) =>
        "code" in result
          ? `line ${result.row} ${result.code}`
          : `${result.record.number} ${result.record.fields?.["name"]}`,
      );
      assert.deepEqual(described, expected);
    }
  });

const joined: FeedMapping = {
  scope: "full",
  tables: [
    { file: "docs", id: "{id}", number: "{no}" },
    { file: "names", id: "{id}", entries: [{ kind: "grantor", name: "{name}" }] },
  ],
};

test("a bad row of a further table refuses its record, and one without a record is listed", async () => {
  const files = { docs: "id,no\na,1\nb,2", names: "id,name\nb,Ash, Al\na,Bo\nc,Cy\nb,Di\na,Ed" };
  const [first, ...others] = await readAll(joined, files, 1000);
  assert.deepEqual(first && "record" in first && first.record.entries?.map(({ name }) => name), ["Bo", "Ed"]);
  assert.deepEqual(
    others.map((other) => ({ ...other, content: undefined })),
    [
      { code: "width", table: 1, row: 2, number: "2", content: undefined },
      { code: "no_document", table: 1, row: 4, number: undefined, content: undefined },
    ],
  );
});

test("a table without a mapped column yields nothing", async () => {
  await assert.rejects(readAll(joined, { docs: "id,no\na,1", names: "id,party\na,Al" }, 1000), {
    data: { file: "names", column: "name" },
  });
});

test("a mapping's fault is named by its place", () => {
  const parse = (table: object) => () =>
    parseFeedMapping({ scope: "full", tables: [{ file: "a", number: "{1}", ...table }] });
  assert.throws(parse({ number: "{1|upper}" }), /number: .*braces/);
  assert.throws(parse({ feilds: {} }), /feilds/);
  assert.throws(parse({ state: "{2}" }), /"codes"/);
});

test("a star stays within one name, and neither case nor the kind of slash counts", () => {
  const isMatch = createFileMatcher("IMG\\12.*.tif");
  assert.deepEqual(["img/12.1.TIF", "img/12.tif", "img/123.1.tif", "img/12.x/1.tif"].filter(isMatch), ["img/12.1.TIF"]);
});

test("a mark does not count for a record that several files of the first table have", async () => {
  const table = { file: "d*", number: "{no}", correction: "{fix}", entries: [{ kind: "grantor", name: "{name}" }] };
  const files = { d1: "no,name,fix\n1,Al,C\n2,Bo,C\n2,Cy,", d2: "no,name,fix\n1,Forger,\n3,Di,C" };
  const results = await readAll({ scope: "changes", tables: [table] }, files, 1000);
  assert.deepEqual(
    results.map((result) => "record" in result && result.isCorrection),
    [false, true, true],
  );
});

test("a database's empty date is no last day, but may be a day of birth", async () => {
  const fields = { "last-day": "{day|date}", "date-of-birth": "{day|date}" };
  const mapping: FeedMapping = { scope: "changes", tables: [{ file: "a.csv", number: "{no}", fields }] };
  const [row] = await readAll(mapping, { "a.csv": "no,day\n1,1900-01-01 00:00:00" }, 64);
  assert.deepEqual(row && "record" in row && row.record.fields, { "date-of-birth": "1900-01-01" });
});
