// Tests numbers, dates and areas as offices write them: each is read correctly or asked about, never guessed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeCsvCell, encodeCell } from "@attestry/core/internal/cell";
import { gatherRecords, keptProposalOf } from "../../test-kit/whole.ts";
import { inferDayOrder, parseDay } from "../table/cells/parse-day.ts";
import { readTable } from "../table/read-table.ts";
import { formatReason } from "../words/reason.ts";
import { inferDecimalMark, parseAreaCell } from "./parse-number.ts";
import type { GatherOptions } from "./row-reader.ts";

const tableOf = (text: string) => readTable(new TextEncoder().encode(text), { wanted: [] });

test("an area is converted to square meters from any unit and with any decimal mark", () => {
  const area = (text: string, column = [text]): unknown => {
    const read = parseAreaCell(text, inferDecimalMark(column));
    return "reason" in read ? formatReason(read.reason).replace(/^its area /, "") : read.area;
  };
  for (const [text, squareMetres] of [
    ["9893", 9893],
    ["9'893 m²", 9893],
    ["9 893", 9893],
    ["1.234,5", 1235],
    ["1,234.5 m2", 1235],
    ["1.234.567", 1_234_567],
    ["0.72 AC", 2914],
    ["1,5 ha", 15_000],
    ["12 a", 1200],
    ["26636.07 sq ft", 2475],
    ["5,000 sq ft", 465],
    ["1.2505E3", 1251],
  ] as const)
    assert.equal(area(text), squareMetres, text);
  assert.equal(area("1.234", ["1.234", "12,5"]), 1234);
  assert.equal(area("1.234", ["1.234", "0.5"]), 1);
  assert.match(String(area("1.234")), /can be read in two ways/);
  assert.match(String(area("5.000 sq ft")), /can be read in two ways/);
  assert.match(String(area("large")), /not a number of square meters/);
  assert.match(String(area("5 miles")), /not a number of square meters/);
});

test("an area column is proposed with a question about its unit, and not at all if a GIS computed it", () => {
  const table = tableOf("PARCEL_NUM,DEED_AREA,DEED_AREA_UNIT,Shape_STArea\n02-022-003,0.72,AC,26636.07\n");
  const { area, areaUnit } = keptProposalOf(table);
  assert.deepEqual([area, areaUnit], [["DEED_AREA"], { text: "?" }]);
  assert.equal(keptProposalOf(tableOf("PARCEL_NUM,Shape_STArea\n02-022-003,26636.07\n")).area, undefined);
});

test("a unit in a column's header applies to its numbers", () => {
  const read = (text: string, more: object = {}) => {
    const table = tableOf(text);
    const { records, refused } = gatherRecords(table, { ...keptProposalOf(table), ...more });
    assert.deepEqual(refused, []);
    return records.map(({ record }) => [record.holders.map(({ share }) => share.join("/")), record.parcels?.[0]?.area]);
  };
  const county =
    "Parcel ID;Owner Name;Ownership %;Price per acre;Acres\n1;Ana;99;9;0,72\n1;Ben;1;9;0,72\n2;Eva;100;9;50 m2\n";
  assert.deepEqual(read(county), [
    [["99/100", "1/100"], 2914],
    [["1/1"], 50],
  ]);
  assert.deepEqual(read("Flurstück;Name;Anteil %;Fläche (ha)\n1;Ana;0,5;1,5\n1;Ben;0,5;1,5\n"), [
    [["1/2", "1/2"], 15_000],
  ]);
  assert.deepEqual(read("apn,owner,LotSqFt\n1,Ana,1000\n", { area: ["LotSqFt"] }), [[["1/1"], 93]]);
});

test("a title's number column is preferred to a parcel's, and a column with only a similar name is not proposed", () => {
  const { number, parcel } = keptProposalOf(
    tableOf("Hausnummer;Nummer;Eigentümer;Flurstück;Fläche\n3;4711;A;P1;600\n"),
  );
  assert.deepEqual([number, parcel], [["Nummer"], ["Flurstück"]]);
  const land = keptProposalOf(tableOf("Hausnummer;Flurstücksnummer (alt);Parcel type\n3;P1;garden\n"));
  assert.deepEqual([land.number, land.parcel], [[], { text: "" }]);
  const none = tableOf("vorname;anzahl\nMarie;34\n");
  assert.match(gatherRecords(none, keptProposalOf(none)).refused[0]?.why ?? "", /no column is mapped to the number/);
});

test("dates are stored in one format, and an ambiguous order of day and month is not guessed", () => {
  assert.deepEqual(
    ["2008-11-10", "10.11.2008", "1/2/2008", "30.02.2008", "10.11.08", "2008-11-10T00:00:00Z"].map((text) =>
      parseDay(text, "day-month-year"),
    ),
    ["2008-11-10", "2008-11-10", "2008-02-01", undefined, undefined, "2008-11-10"],
  );
  assert.deepEqual(
    [inferDayOrder(["1/2/2008", "1/13/2008"]), inferDayOrder(["1/2/2008"])],
    ["month-day-year", undefined],
  );
  const births = tableOf("number;Name;Date of birth\n1;Ana;01/02/2007\n");
  const { refused } = gatherRecords(births, keptProposalOf(births, false), { hasHolders: false });
  assert.match(refused[0]?.why ?? "", /day or the month comes first in 01\/02\/2007/);
});

test("an entry's expiry is parsed as a date even if the mapping does not mark its column as dates", () => {
  const mapping = { number: ["no"], holder: ["who"], entry: { text: "lease" }, until: ["ends"] };
  const endOf = (cell: string) =>
    gatherRecords(tableOf(`no;who;ends\n1;Ana;${cell}\n`), mapping).records[0]?.record.entries?.[0]?.until;
  assert.deepEqual(["01.03.2030", "2030-03-01T10:00:00Z"].map(endOf), ["2030-03-01", "2030-03-01T10:00:00Z"]);
  const { refused } = gatherRecords(tableOf("no;who;ends\n1;Ana;01/03/2030"), mapping);
  assert.equal(refused[0]?.question?.code, "order");
});

test("a table of births has a record in each row, with the fields that its rules know", () => {
  const table = tableOf(
    "Reg-Nr;Vorname;Name;Geburtsdatum;Geburtsort\nB1;Ana;Díaz;01.05.2007;Bern\nB1;Eva;Díaz;02.05.2007;Bern\nB2;Max;Roth;;Thun\n",
  );
  const mapping = keptProposalOf(table, false);
  const { records, refused } = gatherRecords(table, mapping, { hasHolders: false });
  assert.deepEqual(
    refused.map(({ row, why }) => [row, why]),
    [
      [2, "2 rows have the number B1"],
      [3, "2 rows have the number B1"],
    ],
  );
  assert.deepEqual(
    records.map(({ record }) => record),
    [{ number: "B2", holders: [], fields: { name: "Max Roth", "place-of-birth": "Thun" } }],
  );
});

test("control characters in a cell are removed from names, and a number that a spreadsheet shortened is refused", () => {
  const table = tableOf('no,who\n1,"\u001b[32mAna\u001b[0m Müller\u0000"\n1.2E+15,B\n');
  const { records, refused } = gatherRecords(table, { number: ["no"], holder: ["who"] });
  assert.equal(records[0]?.record.holders[0]?.name, "Ana Müller");
  assert.match(refused[0]?.why ?? "", /a spreadsheet has shortened its number/);
});

test("an encoded cell never runs as a formula, and decodes to the original text", () => {
  for (const text of ["=1+1", "+44", "-5", "@SUM(A1)", "'=1", "''-", "'s-Gravenhage", "plain", 'a "b", c']) {
    const cell = encodeCell(text);
    assert.doesNotMatch(cell, /^"?[=+\-@]/, text);
    const [, read = ""] = tableOf(`a,b\nx,${cell}\n`).rows[0]?.cells ?? [];
    assert.equal(decodeCsvCell(read), text);
  }
});

/** Reads the table with the mapping that a dry run would use. Returns the records, and why rows were refused. */
function gather(text: string, options: GatherOptions = {}) {
  const [table, hasHolders] = [tableOf(text), options.hasHolders ?? true];
  const mapping = keptProposalOf(table, hasHolders);
  const { records, refused } = gatherRecords(table, mapping, options);
  return { records: records.map(({ record }) => record), whys: refused.map(({ row, why }) => `${row}: ${why}`) };
}

test("values that are repeated in a title's rows count once", () => {
  const rows = ["Ben,1/2,P1,Kent Bank", "Cleo,1/2,P1,Kent Bank", "Ben,1/2,P1,Old Bank", "Cleo,1/2,P1,Old Bank"];
  const both = [...rows, ...rows.map((row) => row.replace("P1", "P2"))];
  const { records } = gather(
    `number,holder,share,parcel,mortgagee,amount\n${both.map((row) => `1,${row},9 EUR\n`).join("")}`,
  );
  assert.deepEqual(records, [
    {
      number: "1",
      holders: ["Ben", "Cleo"].map((name) => ({ name, share: [1, 2] })),
      parcels: [{ number: "P1" }, { number: "P2" }],
      entries: ["Kent Bank", "Old Bank"].map((name) => ({ kind: "mortgage", name, amount: 900, currency: "EUR" })),
    },
  ]);
});

test("holders hold jointly if they share a row, or have the same text in the joint column", () => {
  const holders = (text: string) =>
    gather(text).records[0]?.holders.map(({ name, share, joint }) => [name, share.join("/"), joint !== undefined]);
  const expected = [
    ["Ana", "1/2", true],
    ["Ben", "1/2", true],
  ];
  assert.deepEqual(holders("Title Number,Proprietor Name (1),Proprietor Name (2)\nZ1,Ana,Ben\n"), expected);
  assert.deepEqual(holders("number,holder,share,joint\n1,Ana,1/2,a\n1,Ben,1/2,a\n"), expected);
});

test("a row that could be misread is refused with its cause", () => {
  const cases: [string, RegExp, GatherOptions?][] = [
    ["number,share,holder\n1,1,Ana\n2,1,Eva\n3,1,Brook, Ben", /^4: it has more cells/],
    ["number,holder,share,place\n1,Ana,1,\n2,Eva,1,\n3,Brook, Ben,1,", /^4: it has more cells/],
    ["number,holder,share,parcel,area\n1,Al,1/2,P,500\n1,Cy,1/2,P,5000", /"500 m²" in row 2, and "5,000 m²" in row 3/],
    ["number,holder,share,address\n1,Al,1/2,Mill Lane\n1,Cy,1/2,High St", /its address is "Mill Lane" in row 2/],
    [
      "number,holder,share,lender\n1,Al,1/3,Bank\n1,Bo,1/3,Bank\n1,Cy,1/3,",
      /the same mortgage, which may be one or two/,
    ],
    ["number,holder,share,lender,amount\n1,Al,1/2,Bank,9 EUR\n1,Bo,1/2,Bank,", /nearly the same mortgage/],
    ["number,holder,share,lender,amount\n1,Al,1/2,Bank,9 EUR\n1,Bo,1/2,BANK,9 EUR", /nearly the same mortgage/],
    ["number,holder,share,lender,amount\n1,Al,1/2,Bank,9 EUR\n1,Bo,1/2,Bank,8 EUR", /^imported/],
    ["number,name\nY1,Al\nPage 1 of 3,", /^3: it is a footer/, { hasHolders: false }],
    ["number,name\nY1,Al\n(4 rows affected),", /^3: it is a footer/, { hasHolders: false }],
    ["number,name\nY1,Al\nTotal 2020,", /^3: it is a footer/, { hasHolders: false }],
    ["number,name\nY1,Al\nnumber,name", /^3: it repeats the heads/, { hasHolders: false }],
    ["number,holder,share\n1,NULL,1", /^2: it has no holder/],
    ["number,holder,share\n1,#REF!,1", /^2: it has the spreadsheet's error #REF!/],
    ["number,holder,share,entry,amount\n1,Al,1,,9 EUR", /but not its kind/],
    ["number,name\nY1,Al\nTotal,1", /^3: it is a row of totals/, { hasHolders: false }],
    ["number,dob\n1,25/03/2020\n2,unknown\n3,43894", /^3: its dob "unknown" is not a date/, { hasHolders: false }],
  ];
  for (const [text, why, options] of cases) assert.match(gather(text, options).whys[0] ?? "imported", why, text);
  assert.throws(() => gather("number,holder,share,holder\n1,Ana,1,Ben"), /two columns "holder"/);
  assert.deepEqual(
    [
      ["04-03-2020", "03-25-2020"],
      ["4/3/2020", "3/25/2020", "25/3/2020"],
    ].map(inferDayOrder),
    ["month-day-year", undefined],
  );
});

function recordsIn(text: string, hasHolders = true, more: object = {}) {
  const table = tableOf(text);
  const { records, refused } = gatherRecords(table, { ...keptProposalOf(table, hasHolders), ...more }, { hasHolders });
  assert.deepEqual(refused, []);
  return records.map(({ record }) => record);
}

test("a placeholder such as NULL does not become an owner, lender or parent", () => {
  for (const marker of ["NULL", "<Null>", "NA", "N/A", "#N/A", "None", "NaN", "\\N", "-"]) {
    const [title] = recordsIn(`APN,OWNER1,OWNER2,LENDER,AMOUNT\n1-1,Al Ash,${marker},${marker},0`);
    assert.deepEqual([title?.holders, title?.entries], [[{ name: "Al Ash", share: [1, 1] }], undefined], marker);
    assert.deepEqual(recordsIn(`no,name,father\nB1,Nan,${marker}`, false)[0]?.fields, { name: "Nan" }, marker);
  }
});

test("an assessor's columns are proposed as the number, the whole name and the land's address", () => {
  const county =
    "LOC,MAP_PAR_ID,Owner Last Name,Owner First Name,OWN_ADDR,SITE_ADDR,LS_DATE\nM,101_1,Ash,Al,PO Box 7,1 Mill St,19930516";
  const [title] = recordsIn(county);
  assert.deepEqual([title?.number, title?.holders[0]?.name], ["101_1", "Al Ash"]);
  assert.deepEqual(title?.fields, { LOC: "M", OWN_ADDR: "PO Box 7", address: "1 Mill St", LS_DATE: "19930516" });
  assert.deepEqual(recordsIn(county, true, { keep: [], fields: { sold: { date: "LS_DATE" } } })[0]?.fields, {
    sold: "1993-05-16",
  });
  assert.deepEqual(recordsIn("Reg No,Surname,Forenames\n1,Ash,Al Bo", false)[0]?.fields, { name: "Al Bo Ash" });
});
