import assert from "node:assert/strict";
import { test } from "node:test";
import { courtOrderRules, landRules, parseRules } from "@attestry/core/register";
import { plan, withAnswers } from "../../test-kit/tables.ts";
import { workbookOf } from "../../test-kit/workbook.ts";
import { readTable } from "../table/read-table.ts";
import { chooseMapping } from "./choose-mapping.ts";
import { parseMapping } from "./mapping-file.ts";
import { planImport, planOptionsOf } from "./plan-import.ts";

const orders = planOptionsOf(parseRules(courtOrderRules));
const land = planOptionsOf(parseRules(landRules));

const tableOf = (text: string) => readTable(new TextEncoder().encode(text), { wanted: [] });
const mappingOf = (json: object) => parseMapping(JSON.stringify(json), "mapping");
const choose = (text: string, register: typeof land, json?: object) =>
  chooseMapping(tableOf(text), json && mappingOf(json), register);

test("a column that the register does not know is left open with each part that it could hold, whatever its heading", () => {
  for (const heading of ["Disposition", "Public Access", "SPOUSE", "X7"])
    for (const [text, register, parts] of [
      [`number,${heading}\n1,D`, orders, ["state", "end", "seal"]],
      [`number,holder,share,${heading}\n1,Al,1,D`, land, ["state", "parcel"]],
      [`APN,OWNER,Lender,${heading}\n1,Al,Kent Bank,D`, land, ["state", "rank"]],
    ] as const)
      assert.deepEqual(choose(text, register).open, { columns: [heading], parts }, text);
});

test("nothing is planned until the mapping names each column, and states each part", async () => {
  const files = { table: tableOf("No,Judge,X,Unused\n1,Jo,N,"), unowned: [] };
  const none = { text: "" };
  const fields = { judge: "Judge", "last-day": none, confidential: none };
  const whole = { number: "No", state: none, fields, ignore: ["X"] };
  assert.equal((await planImport(files, mappingOf(whole), orders)).total, 1);

  for (const gap of [
    { ignore: undefined },
    { ignore: undefined, undecided: ["X"] },
    { state: undefined },
    { state: { text: "?" } },
    { fields: { ...fields, confidential: undefined } },
    { fields: { ...fields, "last-day": undefined, note2: "X" }, ignore: undefined },
  ])
    await assert.rejects(planImport(files, mappingOf({ ...whole, ...gap }), orders), /Nothing is imported until/);
});

test("a guess from a heading needs a person's look, and the register's own headings need none", () => {
  for (const [text, register, isGuessed] of [
    ["number,holder,share,parcel,area,address\n1,Al,1,P1,5,1 Mill St", land, false],
    ["number,holder,share,entry,entry holder,rank\n1,Al,1,mortgage,Kent Bank,1", land, false],
    ["Number,Case Number,state,confidential\n1,C1,in force,no", orders, false],
    ["number,holder,share,Lender\n1,Al,1,Kent Bank", land, true],
    ["APN,OWNER\n1,Al", land, true],
  ] as const) {
    const choice = choose(text, register);
    assert.deepEqual([choice.open, choice.isGuessed], [{ columns: [], parts: [] }, isGuessed], text);
  }
});

test("a status can mean that an order is sealed, whatever the seal's column says", async () => {
  const mapping = { number: "No", state: "S", fields: { confidential: "confidential" } };
  const text = "No,S,confidential\n1,Impounded,no";
  assert.match(withAnswers((await plan(text, { ...orders, mapping })).refused[0]), /"Impounded":"sealed"/);

  const { records } = await plan(text, { ...orders, mapping: { ...mapping, states: { Impounded: "sealed" } } });
  assert.deepEqual(records, [{ number: "1", holders: [], fields: { confidential: "existence" } }]);
});

test("a map with the register's own columns is not taken for an export, whose amounts are cents", async () => {
  const mapWith = (amount: unknown, geometry: unknown) => {
    const title = { number: "1", state: "open", holder: "Al", share: "1/1" };
    const properties = { ...title, entry: "mortgage", "entry holder": "Kent Bank", amount, currency: "USD" };
    return JSON.stringify({ type: "FeatureCollection", features: [{ type: "Feature", properties, geometry }] });
  };
  const square = JSON.parse('{"type":"Polygon","coordinates":[[[7,46],[7.1,46],[7.1,46.1],[7,46]]]}');

  for (const map of [mapWith(250_000, null), mapWith(250_000, square), mapWith("250000", square)])
    assert.equal((await plan(map, land)).records[0]?.entries?.[0]?.amount, 25_000_000, map);
  await assert.rejects(plan(mapWith("250000", null), land), /may be an export/);
});

test("an export with an added column is refused, since its amounts are cents", () => {
  const heads = "number,state,holder,share,joint,key,parcel,area,entry,entry holder,entry key,amount,until,text";
  const row = "1,open,Al,1/1,,,,,mortgage,Kent Bank,,900,,";
  assert.equal(choose(`${heads}\n${row}`, land).mapping.isOwn, true);
  assert.throws(() => choose(`${heads},Retired\n${row},Y`, land), /with added columns: Retired/);
});

test("a kept column never fills one of the register's fields", async () => {
  const mapping = { number: "No", holder: "Owner", keep: ["address", "outline"] };
  const { records } = await plan("No,Owner,address,outline\n1,Al,PO Box 7,x", { ...land, mapping });
  assert.deepEqual(records[0]?.fields, { "address (2)": "PO Box 7", "outline (2)": "x" });
});

test("a parcel's number is never made up", async () => {
  const { records } = await plan("number,holder,share,parcel,area\n1,Al,1,,5000 sq ft", land);
  assert.deepEqual([records[0]?.parcels, records[0]?.fields], [undefined, { area: "5,000 sq ft" }]);
  assert.deepEqual(choose("Title No,Owner,Acres\n1,Al,2", land).open.parts, ["parcel"]);
  assert.deepEqual(choose("Title No,Parcel ID,Owner\n1,11-4,Al", land).mapping.parcel, ["Parcel ID"]);
});

test("entries get the priorities that their cells show, or their title is refused", async () => {
  const lendersOf = async (cells: string[], more: object = {}) => {
    const rows = cells.map((cell, index) => `1,Al Ash,Bank ${"ABCDEFGHIJ"[index]},${index + 1} USD,${cell}`);
    const mapping = {
      number: "No",
      holder: "Owner",
      entry: { text: "mortgage" },
      entryHolder: "Lender",
      amount: "Sum",
    };
    const text = ["No,Owner,Lender,Sum,Pos", ...rows].join("\n");
    const { records, refused } = await plan(text, { ...land, mapping: { ...mapping, rank: "Pos", ...more } });
    return records[0]?.entries?.map(({ name }) => name?.at(-1)).join("") ?? withAnswers(refused[0]);
  };

  assert.equal(await lendersOf(["2nd", "3", "01"]), "CAB");
  assert.equal(await lendersOf(["10", "9", "8", "7", "6", "5", "4", "3", "2", "1"]), "JIHGFEDCBA");
  assert.equal(await lendersOf(["03/25/2020", "12/01/2019"]), "BA");
  assert.equal(await lendersOf(["2020-03-04 10:15", "2020-03-04 09:40"]), "BA");
  assert.equal(await lendersOf(["Junior", "Senior"], { ranks: { senior: "1", junior: "2" } }), "BA");
  assert.equal(await lendersOf(["2", "1"], { rank: { text: "" } }), "AB");
  assert.equal(await lendersOf([""]), "A");
  assert.match(await lendersOf(["Junior", "1"]), /which priority "Junior" means/);
  for (const cells of [
    ["1", "1"],
    ["2"],
    ["1", "3"],
    ["1", ""],
    ["2020-03-25", "2020-03-25"],
    ["1900-01-01 00:00:00", "2020-03-25 09:00"],
    ["2020-03-25 09:00", "2020-03-25 09:00:00"],
    ["1", "2020-03-25 09:00"],
  ])
    assert.match(await lendersOf(cells), /have the priorities/, String(cells));
});

test("an easement takes no priority from a mortgage", async () => {
  const text = "number,holder,share,entry,entry holder,rank\n1,Al,1,easement,Kent Water,1\n1,Al,1,mortgage,Kent Bank,2";
  assert.match(withAnswers((await plan(text, land)).refused[0]), /have the priorities 2\./);
});

test("a table with only the register's own columns raises no question", async () => {
  const { records } = await plan("number,judge,last-day,state\n1,Jo,,In Force\n2,Jo,2020-01-01,vacated", orders);
  assert.deepEqual(
    records.map(({ state, fields }) => [state, fields]),
    [
      ["in force", { judge: "Jo" }],
      ["vacated", { judge: "Jo", "last-day": "2020-01-01" }],
    ],
  );
  assert.equal((await plan("number,judge\n1,Jo", orders)).records.length, 1);
  assert.equal((await plan("number,holder,share,parcel\n1,Al,1,P1", land)).records.length, 1);
});

test("a text of the seal's column needs a meaning, except under the register's own heading", async () => {
  const sealOf = async (column: string, cell: string, seals?: object) => {
    const mapping = { number: "No", fields: { judge: "Judge", confidential: column }, seals };
    const { records, refused } = await plan(`No,Judge,${column}\n1,Jo,${cell}`, { ...orders, mapping });
    return refused[0]?.question?.code ?? records[0]?.fields?.["confidential"];
  };

  for (const cell of ["N", "no", "Yes", "existence", ""])
    assert.equal(await sealOf("Public Access", cell), "seal", cell);
  assert.equal(await sealOf("Public Access", "No", { no: "existence" }), "existence");
  assert.equal(await sealOf("Sealed", "Yes", { Y: "existence", N: "no" }), "seal");
  assert.equal(await sealOf("Date Sealed", "2026-03-14", { "*": "existence" }), "existence");
  assert.equal(await sealOf("Date Sealed", "", { "*": "existence" }), "seal");
  assert.throws(() => mappingOf({ number: "No", seals: { "*": "no" } }), /cannot make/);

  const ownCells = { N: "no", "": undefined, Y: "existence", Content: "content", maybe: "seal" };
  for (const [cell, seal] of Object.entries(ownCells)) assert.equal(await sealOf("confidential", cell), seal, cell);
});

test("each row whose last day overrules its status is named", async () => {
  const text = "number,judge,state,last-day\n1,Jo,in force,2020-01-01\n2,Jo,ended,2020-01-01\n3,Jo,in force,2999-01-01";
  const { warnings } = await plan(text, { hasHolders: false, standing: orders.standing });
  assert.deepEqual(warnings, [{ code: "expired", row: 2, number: "1", other: "2020-01-01" }]);
});

test("a status that is not understood is a question until the mapping explains it", async () => {
  for (const cell of ["Dismissed", "DISM", "Revoked", "N/A", ""]) {
    const text = `No,Judge,S\n1,Jo,${cell}`;
    const outcomeWith = async (states: object) => {
      const mapping = { number: "No", state: "S", states, fields: { judge: "Judge" } };
      const { records, refused } = await plan(text, { ...orders, mapping });
      return [...records.map(({ state }) => state), ...refused.map(({ why, question }) => question?.code ?? why)];
    };
    assert.deepEqual(await outcomeWith({ Active: "in force" }), ["state"], cell);
    assert.deepEqual(await outcomeWith({ [cell]: "ended" }), ["ended"], cell);
    assert.match(String(await outcomeWith({ [cell]: "not imported" })), /are not imported/, cell);
  }
});

test("an end date that cannot be read refuses its row, even if the mapping would keep it as text", async () => {
  const mapping = { number: "No", fields: { judge: "Judge", "last-day": { date: "Ends", otherwise: "note" } } };
  for (const cell of ["N/A", "see file", "2026-02-30", "March 2026"]) {
    const { records, refused } = await plan(`No,Judge,Ends\n1,Jo,${cell}`, { ...orders, mapping });
    assert.deepEqual(records, [], cell);
    assert.match(withAnswers(refused[0]), /leave the cell empty$/, cell);
  }
});

test("a number whose format hides its digits refuses its row, in the record's or the parcel's column only", async () => {
  const shortened = { value: 123_456_789_012, format: "0.0E+00" };
  const rows = [
    ["number", "holder", "share", "parcel", "Memo"],
    [shortened, "Al", 1, "P1", "a"],
    ["2", "Bo", 1, shortened, "b"],
    ["3", "Cy", 1, { value: 12.2 - 0.1, format: "0.00" }, shortened],
    [{ value: 7001.1, format: "0" }, "Di", 1, "P4", "c"],
    ["5", "Ed", 1, { value: 12.15, format: "0.0" }, "d"],
  ];
  const { records, refused } = await plan(workbookOf([{ rows }]), land);
  assert.deepEqual([records.map(({ number }) => number), refused.map(({ row }) => row)], [["3"], [2, 3, 5, 6]]);
});
