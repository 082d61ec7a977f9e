// Tests the conventions of tax rolls and of transcribed parish books. The samples are made up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withAnswers } from "../../test-kit/tables.ts";
import { keptProposalOf, type Worded, wholePlan } from "../../test-kit/whole.ts";
import { readTable } from "../table/read-table.ts";
import type { Mapping } from "./mapping.ts";
import { parseMapping, toMappingJson } from "./mapping-file.ts";
import type { ImportPlan } from "./plan-import.ts";

const tableOf = (text: string) => readTable(new TextEncoder().encode(text), { wanted: [] });
const proposed = (text: string, hasHolders: boolean): Mapping => keptProposalOf(tableOf(text), hasHolders);

/** Plans an import with the dry run's mapping, in which `changes` replace some members. */
function plan(text: string, hasHolders: boolean, changes?: object): Promise<Worded<ImportPlan>> {
  const own = proposed(text, hasHolders);
  const mapping = changes ? parseMapping(JSON.stringify({ ...toMappingJson(own), ...changes }), "saved") : own;
  const expected = hasHolders ? [] : ["date-of-birth"];
  return wholePlan({ table: tableOf(text), unowned: [] }, mapping, { hasHolders, expected });
}

/** Why a title with this holder is refused, in a table that writes the family name first. */
async function refusalOf(holder: string): Promise<string> {
  const { refused } = await plan(`APN,OWNER\n1,"${holder}"\n2,"ELM, EVA"`, true);
  return refused[0]?.why ?? "imported";
}

test("names that run together in one cell are not taken as one holder", async () => {
  for (const name of [
    "ASH, AL ASH, BO",
    "ASH,JR., AL BIRCH, BO C.",
    "ASH LLC BIRCH REALTY, LLC",
    "ASH, AL BIRCH HOMES, BO",
  ])
    assert.match(await refusalOf(name), /seems to name several holders/, name);
  for (const name of [
    "ASH, AL B, JR.",
    "ASH, JR., AL B",
    "ASH, AL B, TRUSTEE",
    "ASH, AL B, M.D.",
    "ASH, BIRCH, ELM, LLC",
    "ASH CO LTD",
  ])
    assert.equal(await refusalOf(name), "imported", name);
});

test("a life tenant does not silently become the sole owner", async () => {
  for (const name of ["ASH, AL (LIFE)", "ASH, AL LIFE ESTATE"]) assert.match(await refusalOf(name), /only for life/);
  assert.equal(await refusalOf("NEW LIFE CHURCH"), "imported");
});

test("a city's roll may be numbered by block and lot, and 20X100 is no area", async () => {
  const roll =
    "Block,Lot,Address,Dir,House,Lot Size,Owner\n0101,007,ELM ST,S,12,20X100,Al Ash\n0101,008,ELM ST,,14,19-3X90,Bo Ash";
  const { records, refused } = await plan(roll, true, { number: ["Block", "Lot"], fields: undefined });
  assert.deepEqual([records[0]?.record.number, records[0]?.record.parcels, refused], ["0101 007", undefined, []]);
  const sized = await plan("APN,OWNER,Lot Size\n1,Al Ash,1000 S.F.", true);
  assert.equal(sized.records[0]?.record.parcels?.[0]?.area, 93);
  assert.deepEqual(proposed("Case number,Parcel Number,Owner\nC-1,1-1,Al Ash", true).number, ["Parcel Number"]);
});

test("a date or a page of the book is never proposed as a birth's number", () => {
  const heads = "Orden,Folio inicial,Nombre del bautizado (a),Fecha Nacimiento aaaa-mm-dd / número de días";
  const rows = Array.from({ length: 20 }, (_, at) => `${at === 7 ? "" : at + 1},3r,Ana,1801-02-${10 + (at % 18)}`);
  const { number, fields = {} } = proposed([heads, ...rows].join("\n"), false);
  assert.deepEqual([number, Object.keys(fields)], [[], ["name", "date-of-birth"]]);
  assert.deepEqual(proposed("born,child\n1801-02-10,Al\n1801-02-11,Bo", false).number, []);
});

test("a book without numbers is numbered by its rows, and its headings are not records", async () => {
  const book = "child,born\nAl Ash,1 May 1801\n1802,\nBo Ash,2 May 1802\nTotal,2";
  assert.match(withAnswers((await plan(book, false)).refused[0]), /\{"row":"OLD-"\}/);
  const { records, refused } = await plan(book, false, { number: { row: "B-" } });
  assert.deepEqual(
    records.map(({ record }) => `${record.number} ${record.fields?.["name"]}`),
    ["B-2 Al Ash", "B-4 Bo Ash"],
  );
  assert.deepEqual(
    refused.map(({ row }) => row),
    [3, 5],
  );
  const saved = { number: { row: "B-" }, fields: {} };
  assert.deepEqual(toMappingJson(parseMapping(JSON.stringify(saved), "saved")), saved);
});

test("a partial date is refused with the mapping line that stores it as text, and N/A is read as empty", async () => {
  const book = "number,name,born\n1,Al,20 May 1801\n2,Bo,?? May 1801\n3,Cy,n/a";
  const { refused } = await plan(book, false);
  assert.deepEqual(
    refused.map(({ row }) => row),
    [3],
  );
  const fields = refused[0]?.question?.answers[0]?.mapping["fields"];
  const { records, warnings, notes } = await plan(book, false, { fields });
  assert.deepEqual(
    records.map(({ record }) => record.fields),
    [{ "date-of-birth": "1801-05-20" }, { "date-of-birth as written": "?? May 1801" }, undefined],
  );
  assert.deepEqual(
    warnings.map(({ code, row }) => `${code} ${row}`),
    ["no-value 3", "no-value 4"],
  );
  assert.match(notes.join(), /No column is mapped to the field "name"/);
  const clash = { number: "N", fields: { name: "A", born: { date: "B", otherwise: "name" } } };
  assert.throws(() => parseMapping(JSON.stringify(clash), "saved"), /a field of its own/);
});

test("an integer amount is read as cents only if the user's own mapping has no currency", async () => {
  const loans = "number,holder,share,mortgagee,amount\n1,Al,1,Kent Bank,80000";
  const asked = /does not say which currency/;
  assert.match((await plan(loans, true)).refused[0]?.why ?? "imported", asked);
  const blank = "number,holder,share,mortgagee,amount,currency\n1,Al,1,Kent Bank,80000,USD\n2,Bo,1,Kent Bank,80000,";
  assert.match((await plan(blank, true)).refused[0]?.why ?? "imported", asked);
  const { records, notes } = await plan(loans, true, { currency: undefined });
  assert.deepEqual([records[0]?.record.entries?.[0]?.amount, /taken as cents/.test(notes.join())], [80_000, true]);
});
