// Tables in the layout of ACRIS, with invented people.
import assert from "node:assert/strict";
import { test } from "node:test";
import { guessAssignments, listCodes } from "../feed/draft/guess-table.ts";
import { type Assignment, listUnanswered, type Meaning, templateOf } from "../feed/draft/table-draft.ts";
import { readTable, type Table } from "../table/read-table.ts";
import type { BookDocument } from "./book-references.ts";
import { findChangedNumbers, readIndexTable, toIndexSample } from "./index-tables.ts";
import { createNumberRestorer } from "./mangled-numbers.ts";
import { readIndex } from "./read-index.ts";

const table = (...lines: string[]) => readTable(Buffer.from(lines.join("\n")), { wanted: [], headerRows: "1" });
const tables = {
  documents: table(
    "DOCUMENT ID,CRFN,DOC. TYPE,RECORDED / FILED,REEL NBR,REEL PAGE",
    "A1,2016000000001,MTGE,01/02/2016,0,0",
    "A1,2016000000001,MTGE,01/02/2016,0,0",
    "FT_2,,DEED,03/04/1971,212,17",
    "A3,2016000000003,SAT,05/06/2016,0,0",
    "A4,2016000000004,DEED,,0,0",
    "A5,2016000000005,DEED,01/01/2016,0,0",
    "A6,2016000000005,DEED,01/01/2016,0,0",
  ),
  parties: table(
    "DOCUMENT ID,PARTY TYPE,NAME",
    "A1,1,MILLER JOHN A & MARY B",
    'A1,2,"FIRST BANK, N.A."',
    "A3,1,FIRST BANK",
    "B9,1,NOBODY",
  ),
  parcels: table("DOCUMENT ID,BOROUGH,BLOCK,LOT", "A1,3,120,7"),
  references: table("DOCUMENT ID,REFERENCE BY CRFN ,REFERENCE BY DOC ID", "A3,2016000000001,", "A3,,FT_2"),
};
const toChoices = (...values: string[]) => values.map((value) => [value, value] as const);
const meanings: Meaning[] = [
  { key: "field kind", label: "", choices: toChoices("deed", "mortgage", "release") },
  { key: "field recorded", label: "", isDate: true },
  { key: "party", label: "", choices: toChoices("grantor", "grantee"), isRequired: true },
  ..."field old-kind,field book,entry parcel,refers,refers-id,book-year,book-district,cited-book,cited-year,cited-district"
    .split(",")
    .map((key) => ({ key, label: "" })),
];
const codes = { DEED: "deed", MTGE: "mortgage", SAT: "release", 1: "grantor", 2: "grantee" };

type Tables = { readonly documents: Table } & Readonly<Record<string, Table>>;

function guess(given: Tables) {
  const first = toIndexSample(given.documents);
  return Object.values(given).map((each, index) => {
    const sample = toIndexSample(each);
    const assignments = guessAssignments(sample, { meanings, first: index > 0 ? first : undefined, isCautious: true });
    return { table: each, sample, assignments, layout: { file: "" } };
  });
}

function withCodes(assignment: Assignment): Assignment {
  const { meaning, value, detail = "" } = assignment;
  if (meaning === "party") return { ...assignment, detail: { from: templateOf(detail), codes } };
  return meaning === "field kind" ? { meaning, value: { from: templateOf(value), codes } } : assignment;
}

async function join(given: Tables, restoredColumns: string[] = [], earlier: BookDocument[] = []) {
  const guessed = guess(given);
  const answered = guessed.map((each) => ({ ...each, assignments: each.assignments.map(withCodes), restoredColumns }));
  const joined = await readIndex(answered, "month-day-year", earlier);
  return {
    ...joined,
    changed: guessed
      .flatMap(({ sample, assignments }) => findChangedNumbers(sample, assignments))
      .map(({ column }) => column),
    refers: Object.fromEntries(joined.records.map(({ number, refers }) => [number, refers])),
    faults: joined.problems.filter(({ why }) => why !== "no_party").map(({ row, why }) => `${row} ${why}`),
  };
}

test("no code is guessed, and an unknown column is a question", () => {
  const [documents, parties] = guess(tables);
  const kind = documents?.assignments.find(({ meaning }) => meaning === "field kind")?.value;
  assert.deepEqual(kind, { from: "{DOC. TYPE}", codes: { DEED: "deed" } });
  assert.deepEqual(documents && kind && listCodes(documents.sample, kind), ["MTGE", "DEED", "SAT"]);
  assert.deepEqual(parties?.assignments.at(-1)?.detail, { from: "{PARTY TYPE}", codes: {} });
  const unknown = guess({ ...tables, parties: table("DOCUMENT ID,PARTY TYPE,WHO", "A1,1,X") });
  assert.deepEqual([...new Set(listUnanswered(unknown, meanings).map(({ meaning }) => meaning))], ["party"]);
});

test("the tables are joined by the document's id, and each row that does not fit is named", async () => {
  const { records, problems } = await join(tables);
  assert.deepEqual(
    records.map(({ number, fields = {}, entries = [], refers }) => [
      number,
      ...Object.values(fields),
      ...entries.map(({ kind, name }) => `${kind} ${name}`),
      refers,
    ]),
    [
      [
        "2016000000001",
        "mortgage",
        "MTGE",
        "2016-01-02",
        "grantor MILLER JOHN A & MARY B",
        "grantee FIRST BANK, N.A.",
        "parcel 3-120-7",
        [],
      ],
      ["FT_2", "deed", "DEED", "1971-03-04", "212/17", []],
      ["2016000000003", "release", "SAT", "2016-05-06", "grantor FIRST BANK", ["2016000000001", "FT_2"]],
    ],
  );
  assert.deepEqual(
    problems.map(({ table, row, why }) => `${Object.keys(tables)[table]} ${row} ${why}`),
    ["parties 5 no_document", "documents 6 date", "documents 8 twice", "documents 4 no_party"],
  );
});

const reels = table(
  "DOCUMENT ID,DOC. TYPE,RECORDED / FILED,BOROUGH,REEL YEAR,REEL NBR,REEL PAGE",
  "M1,MTGE,09/20/1990,2,1990,1007,1",
  "M2,MTGE,09/21/1990,3,1990,01007,1",
  "M3,MTGE,01/02/1975,2,0,1007,1",
  "S1,SAT,09/28/2015,2,0,0,0",
);
const citing = (cells: string) => ({
  documents: reels,
  parcels: table("DOCUMENT ID,BOROUGH,BLOCK,LOT", "S1,2,5,7"),
  references: table(
    `DOCUMENT ID,REFERENCE BY CRFN,${["YEAR", "BOROUGH", "NBR", "PAGE"].map((part) => `REFERENCE BY REEL ${part}`)}`,
    `S1,0,${cells}`,
  ),
});

test("a reference by reel and page is linked only to the one document that it can mean", async () => {
  for (const [cells, refers, faults] of [
    ["1990,2,1007,1", ["M1"], []],
    ["1990,3,1007,001", ["M2"], []],
    ["1975,0,1007,1", ["M3"], []],
    ["1990,0,1007,1", [], ["2 several_targets"]],
    ["1990,2,1007,2", [], ["2 unknown_book"]],
    ["1990,2,1007,0", [], ["2 no_target"]],
  ] as const) {
    const joined = await join(citing(cells));
    assert.deepEqual([joined.refers["S1"], joined.faults], [refers, faults], cells);
  }
});

test("a page of an earlier import is linked too; where a district is cited, only with a common parcel", async () => {
  assert.deepEqual((await join(citing("1980,2,44,9"))).unknownBooks, ["44/9"]);
  const earlier = [
    { number: "OLD-1", book: "44/9", year: "1980", parcels: ["2-5-7"] },
    { number: "OLD-2", book: "44/9", year: "1980", parcels: ["3-5-7"] },
  ];
  assert.deepEqual((await join(citing("1980,2,44,9"), [], earlier)).refers["S1"], ["OLD-1"]);
  assert.deepEqual((await join(citing("1980,0,44,9"), [], earlier.slice(1))).refers["S1"], ["OLD-2"]);
});

test("a blank party is left out, and its document is kept", async () => {
  const parties = table("DOCUMENT ID,PARTY TYPE,NAME", "M1,1,OAK BEN", "M1,3,");
  const { records, faults, changed } = await join({ documents: reels, parties });
  assert.deepEqual([records[0]?.entries, faults, changed], [[{ kind: "grantor", name: "OAK BEN" }], ["3 no_name"], []]);
});

test("numbers that a spreadsheet has changed are a question; one that has lost digits is never imported as restored", async () => {
  const documents = table(
    "DOCUMENT ID,CRFN,DOC. TYPE,RECORDED / FILED",
    "A,2.010000030519E+12,DEED,01/20/2010",
    "B,2010000030520.0,DEED,01/20/2010",
    "C,2.01E+15,DEED,01/20/2010",
    "D,#REF!,DEED,01/20/2010",
    "E\0,,DEED,01/20/2010",
  );
  assert.deepEqual((await join({ documents })).changed, ["CRFN"]);
  const { refers, faults } = await join({ documents }, ["CRFN"]);
  assert.deepEqual(
    [Object.keys(refers), faults],
    [
      ["2010000030519", "2010000030520", "E"],
      ["4 damaged", "5 damaged"],
    ],
  );
  assert.equal((await join({ documents })).records[0]?.number, "2010000030520.0");

  const restore = (...column: string[]) => column.map(createNumberRestorer(column));
  assert.deepEqual(restore("2,010000030519E+12", "2.0100000305E+12"), ["2010000030519", "2010000030500"]);
  assert.deepEqual(restore("2.01E+12", "Jan-16", "1/2/2003"), [undefined, undefined, undefined]);
  assert.deepEqual(restore("2,010,000", "12.5", "007", "2016-01", "FT_2"), [
    "2010000",
    "12.5",
    "007",
    "2016-01",
    "FT_2",
  ]);
  const zeroed = [1, 2, 3, 4, 5].map((digit) => `20100121005${digit}0000`);
  assert.equal(restore(...zeroed)[0], undefined);
  assert.equal(restore(...zeroed, "2010012100500001")[0], zeroed[0]);
});

test("a title, a repeated header, a total and another separator change nothing", async () => {
  const [header, ...rows] = ["Document ID,PARTY TYPE,NAME", "M1,1,OAK BEN", "M2,2,ASH AL", "S1,1,ELM EVE"];
  const read = async (...lines: string[]) => {
    const parties = await readIndexTable(Buffer.from(lines.join("\r\n")), { openDatabase: () => assert.fail() });
    const { records, changed } = await join({ documents: reels, parties });
    return { records, changed };
  };
  const plain = await read(header, ...rows);
  assert.equal(plain.records.flatMap(({ entries }) => entries).length, 3);
  assert.deepEqual(await read("Parties of 1990", "", header, ...rows.toSpliced(2, 0, header), "Total,3,"), plain);
  assert.deepEqual(await read("sep=;", ...[header, ...rows].map((line) => line.replaceAll(",", ";"))), plain);
});

test("a party whose document's id has lost digits keeps every document out, since any may lack it", async () => {
  const documents = table("DOCUMENT ID,DOC. TYPE,RECORDED / FILED", "2010012100500001,DEED,01/20/2010");
  const parties = table("DOCUMENT ID,PARTY TYPE,NAME", "2.01001E+15,1,OAK BEN");
  const { records, faults } = await join({ documents, parties }, ["DOCUMENT ID"]);
  assert.deepEqual([records, faults], [[], ["2 lost_id"]]);
});
