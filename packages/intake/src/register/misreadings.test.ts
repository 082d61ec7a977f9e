// Tests that a table's holders, areas, states and dates are either read correctly, or refused with the line that the
// mapping needs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withAnswers } from "../../test-kit/tables.ts";
import { keptProposalOf, type Worded, wholePlan } from "../../test-kit/whole.ts";
import { readTable } from "../table/read-table.ts";
import { parseMapping, toMappingJson } from "./mapping-file.ts";
import type { ImportPlan } from "./plan-import.ts";

/**
 * Plans an import as a user of the command would: saves the dry run's mapping, adds these lines to it, and reads it
 * again.
 */
async function plan(text: string, lines = "", hasHolders = true): Promise<Worded<ImportPlan>> {
  const table = readTable(new TextEncoder().encode(text), { wanted: [] });
  const mapping = keptProposalOf(table, hasHolders);
  const saved = JSON.stringify({ ...toMappingJson(mapping), ...JSON.parse(`{${lines}}`) });
  return wholePlan({ table, unowned: [] }, parseMapping(saved, "saved"), { hasHolders });
}

/** The first record's holders, or why the first row is refused. */
async function holdersOf(heads: string, cells: string, lines = ""): Promise<string> {
  const { records, refused } = await plan(`APN,${heads}\n1-1,${cells}`, lines);
  const holders = records[0]?.record.holders.map(
    ({ name, share, joint }) => `${name} ${share.join("/")}${joint ? "j" : ""}`,
  );
  return holders?.join(" + ") ?? withAnswers(refused[0]);
}

const both = "Al Ash 1/2j + Bo Ash 1/2j";

test("holders are found under the column headers that offices use, and no other column is mistaken for a holder", async () => {
  for (const heads of [
    "Owner Name,Owner 2",
    "OWN1,OWN2",
    "own name,co own name",
    "Owner A,Owner B",
    "Primary Owner,Secondary Owner",
    "PRIMARY_OW,ADD_OWNER",
    "NAME1,NAME2",
    "Eigentümer,Miteigentümer",
  ])
    assert.equal(await holdersOf(heads, "Al Ash,Bo Ash"), both, heads);
  const split = "Owner1 First Name,Owner1 MI,Owner1 Last Name,Owner2 Last Name,Owner2 First Name";
  assert.equal(await holdersOf(split, "Al,NULL,Ash,Ash,Bo"), both);
  assert.equal(await holdersOf("Name,First Name,Last Name", "Ash Al,Al,Ash"), "Ash Al 1/1");
  assert.match(await holdersOf("Name,Full Name", "Ash Al+Bo,Al Ash"), /no column is mapped to the holder/);
  assert.equal(await holdersOf("First Names,Last Name", "Al,Ash"), "Al Ash 1/1");
  for (const heads of ["Name,Vorname", "Name,First name", "Surname,Name"])
    assert.equal(await holdersOf(heads, "Ash,Al"), "Al Ash 1/1");
  for (const other of ["OWNER_ADDR", "OWNER_TYPE", "Previous Owner", "Last Owner", "Street Name", "Property Name"]) {
    assert.equal(await holdersOf(`${other},OWNER_NM`, "Cy Cox,Al Ash"), "Al Ash 1/1", other);
    assert.match(await holdersOf(other, "Cy Cox"), /no column is mapped to the holder/, other);
  }
});

test("a holder's column whose number is out of sequence is not proposed", async () => {
  assert.equal(await holdersOf("Year,Owner,Year6,Owner7", "2023,Al Ash,2022,Bo Elm"), "Al Ash 1/1");
});

test("holders in one row get their own shares", async () => {
  const shares = "Al Ash 3/4 + Bo Ash 1/4";
  assert.equal(await holdersOf("OWNER1,PCT1,OWNER2,PCT2", "Al Ash,75,Bo Ash,25"), shares);
  assert.equal(await holdersOf("Owner,Share,Co-owner,Co-owner share", "Al Ash,3/4,Bo Ash,1/4"), shares);
  assert.equal(await holdersOf("Owner 1,Owner 1 %,Owner 2,Owner 2 %", "Al Ash,100,,0"), "Al Ash 1/1");
  assert.match(await holdersOf("OWNER1,PCT1,OWNER2,PCT2", "Al Ash,75,,25"), /the share 25 % has no holder/);
  assert.equal(await holdersOf("OWNER,Zähler,Nenner", "Al Ash,1,2"), "Al Ash 1/2");
});

test("a care-of line becomes a field, not a holder", async () => {
  for (const line of ["C/O Bo Birch", "ATTN: Tax Dept", "% Bo Birch", "%BIRCH BO"])
    for (const cells of [`Acme LLC,${line}`, `Acme LLC ${line},`]) {
      const [{ record } = assert.fail(cells)] = (await plan(`APN,OWNER1,OWNER2\n1,${cells}`)).records;
      assert.deepEqual([record.holders, record.fields], [[{ name: "Acme LLC", share: [1, 1] }], { "care of": line }]);
    }
  assert.match(await holdersOf("OWNER1,OWNER2", "C/O Bo Birch,Al Ash"), /a line for the mail, not a holder/);
});

test("cells that are not clearly one holder each are refused, unless the mapping says how to read them", async () => {
  const heads = "OWNER1,OWNER2";
  for (const cells of [
    ...["ET AL", "ET UX", "TRUSTEE", "ASH FAMILY TRUST", "LLC", "MARY", "ASH AL", "PO BOX 7"].map(
      (one) => `Al Ash,${one}`,
    ),
    ...["ASH AL & BO", "Al and Bo Ash", "ASH AL &", "ASH AL ETUX", "Ash Ltd & Birch Ltd", "ASH AL 50%", "UNKNOWN"].map(
      (one) => `${one},`,
    ),
    "Kent Land and Cattle,Company of Ohio",
    "Kent Hospital,Executive Director",
    "Kent Land Company,of Ohio LLC",
  ]) {
    assert.match(await holdersOf(heads, cells), /"doubtfulNames":"one holder"/, cells);
    const { records, warnings } = await plan(`APN,${heads}\n1,${cells}`, '"doubtfulNames": "one holder"');
    assert.deepEqual(records[0]?.record.holders, [{ name: cells.replace(",", " ").trim(), share: [1, 1] }]);
    assert.deepEqual(warnings, [{ code: "doubtful-name", row: 2, number: "1" }]);
  }
  const apart = '"doubtfulNames": "a holder in each cell"';
  assert.equal(await holdersOf(heads, "Al Ash,Acme LLC", apart), "Al Ash 1/2j + Acme LLC 1/2j");
  assert.equal(await holdersOf(heads, "Al Ash,TRUSTEE", apart), "Al Ash TRUSTEE 1/1");
  assert.equal(await holdersOf(heads, "Al Ash &,Bo Ash"), both);
  for (const cells of ['"ASH, AL",BO C', "Al Ash Trust +,Al Ash Trustee"])
    assert.match(await holdersOf(heads, cells), /may be a further holder, or belong to the name/);
  assert.match(await holdersOf("OWNER", "Al Ash; Bo Ash"), /"holderSeparator":";"/);
  assert.equal(await holdersOf("OWNER", "Al Ash; Bo Ash", '"holderSeparator": ";"'), both);
  for (const name of ["Ash & Sons", "Kent Bank & Trust Co", "Ortega y Gasset", "12 Mill St LLC", "王小明"])
    assert.equal(await holdersOf("OWNER", name), `${name} 1/1`);
  for (const cell of [
    '"Al Ash, Bo Birch"',
    '"Diaz Roth, Ana Eva"',
    "Ash & Birch",
    "Al Ash y Bo Birch",
    "Al Ash and Kent Farms LLC",
  ])
    assert.match(await holdersOf("OWNER", cell), /seems to name several holders/);
  assert.deepEqual((await plan('APN,OWNER\n1,"Ash, Al"\n2,"VAN DYKE JR, AL B"\n3,93 LLC')).refused, []);
  for (const cell of ["ditto", '""""', "12"])
    assert.match(await holdersOf("OWNER", cell, apart), /^its (holder|OWNER) "/);
});

test("a placeholder for an owner raises a question, and a holder who has died a warning", async () => {
  for (const cell of [
    "Vacant",
    "VACANT LOT",
    "Unknown Owner",
    "Owner - not recorded",
    "** CONFIDENTIAL **",
    "Taxpayer",
  ])
    assert.match(await holdersOf("OWNER", cell), /names nobody.*"doubtfulNames"/, cell);
  const dead = ["Al Ash (deceased)", "ASH AL DECD", "ASH AL DEC’D", "Al Ash (dec.)", "The late Al Ash", "Al Ash †"];
  const others = ["Vacant Land Holdings LLC", "Estate of Al Ash", "Estate of Al Ash (deceased)", "Late Harvest Wines Ltd", "LATE JOHN A", "Dec Ash"]; // biome-ignore format: a list
  for (const name of [...dead, ...others]) {
    const { records, warnings } = await plan(`APN,OWNER\n1,${name}`);
    assert.deepEqual(records[0]?.record.holders, [{ name, share: [1, 1] }]);
    assert.deepEqual(
      warnings,
      dead.includes(name) ? [{ code: "deceased", row: 2, number: "1", other: name }] : [],
      name,
    );
  }
});

/** A square with sides of about 100 feet. */
const square = '"POLYGON ((0 0,0.000274 0,0.000274 0.000274,0 0.000274,0 0))"';

test("an area's unit is taken from the header, a unit column or the outlines, and is otherwise asked for", async () => {
  for (const [heads, cells, expected, lines] of [
    ["Fläche (a)", "12", 1200],
    ["Fläche", "600", /does not say its unit/],
    ["AREA_SQFT", "1000", 93],
    ["GISACRES", ".5", 2023],
    ["AREA,UNITS", "2,AC", 8094, '"areaUnit": "UNITS"'],
    ["AREA,WKT", `10000,${square}`, 929],
    ["Shape_Area,WKT", `929,${square}`, 929, '"area": "Shape_Area"'],
    ["AREA", "1000", 93, '"areaUnit": {"text": "sq ft"}'],
    ["X", "1000", 1000, '"area": "X"'],
    ["AREA", "1000", /"AREA" does not say its unit.*"areaUnit"/],
    ["Superficie", "1.5", /does not say its unit/],
    ["X", "0.72", /does not say its unit/, '"area": "X"'],
    ["Size (rai)", "12", /does not say its unit/, '"area": "Size (rai)"'],
    ["Shape_Area", "1000", /does not say its unit/, '"area": "Shape_Area"'],
    ["X,WKT", `10000,${square}`, /"areaUnit":\{"text":"sq ft"\}/, '"area": "X"'],
    ["LOT_SIZE,LOT_UNITS", "2,A", /acres or ares/, '"areaUnit": "LOT_UNITS"'],
  ] as const) {
    const { records, refused } = await plan(`APN,OWNER,${heads}\n1,Al,${cells}`, lines);
    if (typeof expected === "number") assert.equal(records[0]?.record.parcels?.[0]?.area, expected, heads);
    else assert.match(withAnswers(refused[0]), expected, heads);
  }
  const whyOf = async (text: string): Promise<string> => withAnswers((await plan(text)).refused[0]);
  assert.match(await whyOf("number,holder,share,area,unit\n1,Al,1,20,acres"), /"areaUnit":"unit"/);
  assert.match(await whyOf("APN;OWNER;Acres\n1;Al;0.5\n2;Bo;12,5"), /not a number with the decimal mark "\."/);
});

test("a status outside inForce is not imported", async () => {
  const coded = await plan("APN,OWNER,ST\n1,Al,1\n2,Bo,9", '"state": "ST", "inForce": ["1"]');
  assert.deepEqual([coded.records.map(({ record }) => record.state), coded.refused[0]?.row], [[undefined], 3]);
});

test("a lender cell such as No, a second spelling of a lender, or an amount without a currency creates no mortgage", async () => {
  const head = "APN,OWNER,SHARE,Mortgage Holder,Loan Amount\n";
  assert.equal((await plan(`${head}1,Al,1,No,`)).records[0]?.record.entries, undefined);
  for (const [rows, why] of [
    ["1,Al,1,Kent Bank; Old Bank,", /seems to be several/],
    ["1,Al,1,Yes,", /names nobody/],
    ["1,Al,1,ditto,9 EUR", /refers to another row/],
    ["1,Al,1,Kent Bank,80000", /"currency":\{"text":"USD"\}/],
    ["1,Al,1/2,Kent Bank,\n1,Bo,1/2,Kent Bank Ltd.,", /nearly the same mortgage/],
    ["1,Al,1/2,Kent Bank,9 EUR\n1,Bo,1/2,KB,9 EUR", /nearly the same mortgage/],
  ] as const)
    assert.match(withAnswers((await plan(head + rows)).refused[0]), why, rows);
});

test("row ids and coordinates are not proposed as the record's number, nor an owner's address as the land's", async () => {
  for (const first of ["OBJECTID", "House Number"])
    assert.match((await plan(`${first},OWNER\n1,Al`)).refused[0]?.why ?? "", /no column is mapped to the number/);
  const { records } = await plan('CENTROID,print_key,OWNER,po_box,street_add\n"6.5,9.1",65.69-1,Al,,9 Elm St');
  assert.deepEqual([records[0]?.record.number, records[0]?.record.fields?.["address"]], ["65.69-1", undefined]);
});

test("imported births get complete names and valid dates", async () => {
  const births = (text: string): Promise<Worded<ImportPlan>> => plan(text, "", false);
  const names = await births("Entry No,Forename,Surname,MOTHER_FORENAME,MOTHER_SURNAME\n1,Al,Ash,Bo,Birch");
  assert.deepEqual(names.records[0]?.record.fields, { name: "Al Ash", mother: "Bo Birch" });
  const cells = ["3/25/2020 12:00:00 AM", "25-Mar-2020", '"March 25, 2020"', "1899-12-30", "1900-01-01", "0202-03-25"];
  const dates = await births(
    `number,name,born\n${cells.map((cell, at) => `${at},Al,${cell}\n`).join("")}6 births,,\n7,Total,`,
  );
  assert.deepEqual(
    dates.records.map(({ record }) => record.fields?.["date-of-birth"]),
    ["2020-03-25", "2020-03-25", "2020-03-25", undefined, "1900-01-01"],
  );
  assert.match(dates.notes.join(), /1900-01-01.*: 6\./);
  const times = await births("number,entered\n1,2008-02-20\n2,2008-02-21 11:03:19");
  assert.equal(times.records[1]?.record.fields?.["entered"], "2008-02-21 11:03:19");
});

test("a wrong line in a mapping is refused with an example", () => {
  const example = /m\.json: (furtherHolders|doubtfulNames|inForce|holderSeparator)\S*: it (must|is not) [^"]*"/;
  for (const line of ['"furtherHolders": ["B"]', '"doubtfulNames": true', '"inForce": ["A"]', '"holderSeparator": ""'])
    assert.throws(() => parseMapping(`{"number": "N", ${line}}`, "m.json"), example, line);
});
