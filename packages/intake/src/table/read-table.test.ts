// Tables as offices save them: the encoding, the separator and the header are detected, or asked for.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isAttestryError } from "@attestry/core";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { gatherRecords, keptProposalOf } from "../../test-kit/whole.ts";
import { defaultMapping } from "../register/mapping.ts";
import { parseShare } from "../register/share.ts";
import { formatReason, type Reason } from "../words/reason.ts";
import { readTable } from "./read-table.ts";

const wanted = ["number", "holder", "share"];
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

test("whatever program saved it, a table has the same rows", () => {
  const expected = [
    ["4711", "Moreau; Åsa", "1/2"],
    ["4711", 'B. "Bo" Diaz', "1/2"],
  ];
  const comma = 'number,holder,share\n4711,Moreau; Åsa,1/2\n4711,"B. ""Bo"" Diaz",1/2\n';
  const semicolon = 'number;holder;share\r\n4711;"Moreau; Åsa";1/2\r\n4711;"B. ""Bo"" Diaz";1/2\r\n\r\n';
  const utf16 = Buffer.from(`\ufeff${semicolon}`, "utf16le");
  const latin = Buffer.from(semicolon, "latin1");
  for (const [name, bytes, encoding] of [
    ["commas", utf8(comma)],
    ["a byte order mark, semicolons, CRLF", utf8(`\ufeff${semicolon}`)],
    ["UTF-16", utf16],
    ["an older code page", latin, "windows-1252"],
    ["UTF-8 that is said to be in a code page", utf8(semicolon), "windows-1252"],
    ["UTF-16 that is said to be UTF-8", utf16, "utf-8"],
    ["tabs", utf8(comma.replaceAll(/,(?=\S)/g, "\t"))],
    ["Excel's own line", utf8(`sep=;\r\n${semicolon}`)],
    ["title lines", utf8(`Land register of Kent;;\r\nas of 1 May 2026;;\r\n\r\n${semicolon}`)],
    ["old line ends", utf8(comma.replaceAll("\n", "\r"))],
  ] as const) {
    const { rows } = readTable(bytes, { wanted, encoding });
    assert.deepEqual(
      rows.map(({ cells }) => cells),
      expected,
      name,
    );
  }
});

test("a row is identified by the line where it begins, also after multi-line cells", () => {
  const { rows } = readTable(utf8('Title\n\nnumber,holder,share\n1,"A\nB",1/1\n2,C,1/1\n'), { wanted });
  assert.deepEqual(
    rows.map(({ row }) => row),
    [4, 6],
  );
});

test("an ambiguous or unreadable file gives an error that says what to specify or fix", () => {
  const refused = (bytes: Uint8Array, says: RegExp): void =>
    assert.throws(
      () => readTable(bytes, { wanted }),
      (error) => isAttestryError(error) && error.code === "USAGE_FILE" && says.test(error.message),
    );
  refused(
    Buffer.from("number;holder;share\n1;Müller;1/1\n", "latin1"),
    /Line 2 .*Excel.*"CSV UTF-8".*--encoding windows-1252 .*"1;Müller;1\/1"/,
  );
  refused(utf8('number,holder,share\n1,"A,1/1\n'), /Row 2 begins a cell with a quotation mark/);
  refused(Buffer.from("PK\u0003\u0004"), /workbook.*Save the sheet as CSV/);
  refused(utf8('{"type":"Feature"}'), /not a GeoJSON FeatureCollection/);
  refused(new Uint8Array(), /empty/);
  refused(new Uint8Array(500_000_001), /exceeds 500 MB\. Split it/);
});

test("Windows-1252 is not read as Latin-1, in a table and in the line that a message quotes", () => {
  const bytes = Buffer.from("number,holder,share\r1,Lee,1/1\r2,O\x92Hara \x80,1/1\r", "latin1");
  assert.deepEqual(readTable(bytes, { wanted, encoding: "windows-1252" }).rows[1]?.cells, ["2", "O’Hara €", "1/1"]);
  assert.throws(() => readTable(bytes, { wanted }), /Line 3 .* reads "2,O’Hara €,1\/1"/);
});

test("GeoJSON is cut into its features, whatever their texts and the other members contain", () => {
  const read = (text: string) => readTable(utf8(text), { wanted: [] });
  const cellsOf = (text: string): unknown[] => read(text).rows.map(({ cells }) => cells);
  const names = ['a "features": [1, 2], }', "ends with \\"];
  const geometry = { type: "Point", coordinates: [1, 2] };
  const features = names.map((name) => ({ properties: { name }, geometry, features: [1, 2] }));
  const crs = { properties: { name: "EPSG:2272" }, features: [3, 4] };
  const text = JSON.stringify({ name: "features", bbox: [1, 2], crs, features, type: "FeatureCollection" }, null, 1);
  const expected = names.map((name) => [name, JSON.stringify(geometry)]);
  assert.deepEqual([cellsOf(text), read(text).crs], [expected, "EPSG:2272"]);
  assert.deepEqual(cellsOf(text.replace('\n "features"', '"\\u0066eatures"')), expected);
  assert.deepEqual(cellsOf('{"type":"FeatureCollection","features":[ ]}'), []);
  for (const list of ["[{},]}", "[{}{}]}", "[,]}", "[{}}}", "[{}]", "[{},{"])
    assert.throws(() => read(`{"type":"FeatureCollection","features":${list}`), /truncated or damaged/, list);
  assert.throws(() => read('{"type":"FeatureCollection","features":[1]}'), /not a GeoJSON FeatureCollection/);
});

test("shares are read as people write them, and never by guessing", () => {
  for (const [text, share] of [
    ["1/2", [1, 2]],
    ["2 / 4", [1, 2]],
    ["1", [1, 1]],
    ["50 %", [1, 2]],
    ["0,25", [1, 4]],
    ["33.33%", [3333, 10000]],
    ["½", [1, 2]],
  ] as const)
    assert.deepEqual(parseShare(text), share, text);
  for (const [text, says] of [
    ["2/1", /at most 1/],
    ["0", /above 0/],
    ["1/0", /at most 1/],
    ["half", /write it like 1\/2/],
    ["", /write it like 1\/2/],
    ["01.02.2026", /is a date/],
    ["1-Feb", /is a date/],
    ["02. Jan", /is a date/],
  ] as const)
    assert.match(formatReason(parseShare(text) as Reason), says, text);
});

test("rows with one number form one record, and one bad row rejects them all", () => {
  const text = "number,holder,share\n1,A,1/2\n2,C,1/1\n1,B,half\n,D,1/1\n3,,1/1\n";
  const { records, refused } = gatherRecords(readTable(utf8(text), { wanted }), defaultMapping);
  assert.deepEqual(records, [{ rows: [3], record: { number: "2", holders: [{ name: "C", share: [1, 1] }] } }]);
  assert.deepEqual(
    refused.map(({ row, number, why }) => [row, number, why.slice(0, 30)]),
    [
      [4, "1", '"half" is not a share; write i'],
      [5, "1", "it has no number, and may belo"],
      [6, "3", "it has no holder"],
      [2, "1", "row 4 belongs to the same reco"],
    ],
  );
});

test("a title of several parcels, with a row for each parcel and holder, has each holder once", () => {
  const text = "no,owner,part,land\n1,A,1/2,p1\n1,B,1/2,p1\n1,A,1/2,p2\n1,B,1/2,p2\n";
  const table = readTable(utf8(text), { wanted: [] });
  const mapping = { number: ["no"], holder: ["owner"], share: ["part"], parcel: ["land"] };
  const [only, ...more] = gatherRecords(table, mapping).records;
  assert.deepEqual(more, []);
  assert.deepEqual(
    only?.record.holders.map(({ name }) => name),
    ["A", "B"],
  );
  assert.deepEqual(only?.record.parcels, [{ number: "p1" }, { number: "p2" }]);
});

/** Files of real offices. */
const officeFiles = findSamples("cases/registers");
const { skip } = officeFiles;

test("Iceland's list of places is read, with its separator detected", { skip }, () => {
  const bytes = officeFiles.read("is-stadfang.dsv");
  const table = readTable(bytes, { wanted: [] });
  assert.equal(table.separator, "|");
  const mapping = {
    number: ["LANDNR"],
    holder: { text: "the state" },
    fields: { place: ["FASTEIGNAHEITI"], code: ["SVFNR"] },
  };
  const { records } = gatherRecords(table, mapping);
  assert.deepEqual(records[0]?.record, {
    number: "111632",
    holders: [{ name: "the state", share: [1, 1] }],
    fields: { place: "2.Gata v/Rauðavatn 29", code: "0000" },
  });
});

test("Berlin's addresses are read once their legacy code page is named", { skip }, () => {
  const bytes = officeFiles.read("de-berlin-hauskoordinaten.txt");
  assert.throws(() => readTable(bytes, { wanted: [] }), /Otto-Braun-Straße/);
  const table = readTable(bytes, { wanted: [], encoding: "iso-8859-1" });
  assert.equal(table.separator, ";");
  assert.equal(table.rows[0]?.cells[table.columns.indexOf("STN")], "Otto-Braun-Straße");
});

test("outlines without a number are not imported as titles", { skip }, () => {
  const bytes = officeFiles.read("ch-parcels-without-numbers.geojson");
  const table = readTable(bytes, { wanted: [] });
  const { records, refused } = gatherRecords(table, keptProposalOf(table));
  assert.deepEqual([records.length, refused.length], [0, 71]);
  assert.ok(refused.every(({ why }) => why === "it has no number"));
});

test("parcels in GeoJSON are read with their outlines", { skip }, () => {
  const bytes = officeFiles.read("us-pa-bucks-parcels.geojson");
  const table = readTable(bytes, { wanted: [] });
  const mapping = { number: ["PARCEL_NUM"], holder: { text: "not in this file" }, fields: { outline: ["geometry"] } };
  const { records } = gatherRecords(table, mapping);
  assert.equal(records[0]?.record.number, "02-022-003");
  assert.match(records[0]?.record.fields?.["outline"] ?? "", /^\{"type":"Polygon"|"coordinates"/);
  assert.equal(records[4]?.record.fields, undefined); // the fifth parcel has no outline
});
