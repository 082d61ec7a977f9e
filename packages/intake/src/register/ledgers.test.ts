// Rows that are not what their place suggests: continuations, totals, headings, further tables. The samples are made up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { both, outcomeOf, plan } from "../../test-kit/tables.ts";

const heads = "Title No,Owner,Parcel,Lender,Site Address,Remarks";
const [first, last] = ["1,Al Ash,P1,,1 Elm St,", "9,Zoe Yew,P9,,9 Elm St,"];
const titles = (...rows: string[]) => outcomeOf([heads, first, ...rows, last].join("\n"), { hasHolders: true });
const births = (...rows: string[]) =>
  outcomeOf(
    ["No,Given names,Surname,Born,Place", "1,Al,Ash,1985-01-02,Deal", ...rows, "9,Zoe,Yew,1985-03-04,Rye"].join("\n"),
  );

test("a row without a number refuses the title above it", async () => {
  for (const rows of [
    [",Bo Ash,,,,wife"],
    [",,,Kent Bank,,deed 77"],
    [",,P2,,,"],
    [",Al Ash,P2,,2 Elm St,"],
    [",Count Basie,,,,"],
    ["-,Bo Ash,,,,"],
    ["", ",Bo Ash,,,,"],
    ["Carried forward,,,,,", heads, ",Bo Ash,,,,"],
  ]) {
    const { numbers, whys } = await titles(...rows);
    assert.equal(numbers, "9", rows.join());
    assert.match(whys, /may belong to 1 above it: fill in its number/);
  }
  assert.equal((await births(",Marie,,,")).numbers, "9");
  const split = "Title No,First name,Last name\n1,Al,Rao\n,Suma,Rao";
  assert.equal((await outcomeOf(split, { hasHolders: true })).numbers, "");
});

test("other land, another birth and a sum do not refuse the record above them", async () => {
  for (const rows of [[",Bo Elm,P2,,,", ",Cy Elm,,,,"], [",Bo Elm,,,2 Elm St,"], [",,,Total,,"], [",2 owners,,,,"]])
    assert.equal((await titles(...rows)).numbers, "1 9", rows.join());
  assert.equal((await births(",Bo,Elm,1985-01-03,Deal")).numbers, "1 9");
  const loans = "Ward,Title No,Owner,Lender,Amount\nN,1,Al Ash,Kent Bank,$500";
  for (const sum of [",,,,1100", "N,,,Total,1100"])
    assert.equal((await outcomeOf(`${loans}\n${sum}`.replace("$500", "500 EUR"), { hasHolders: true })).numbers, "1");
  const features = [1, null].map((number) => ({
    type: "Feature",
    properties: { number, holder: `Al ${number}`, share: 1 },
    geometry: null,
  }));
  const map = JSON.stringify({ type: "FeatureCollection", features });
  assert.equal((await outcomeOf(map, { hasHolders: true })).numbers, "1");
});

test("where rows are the numbers, a row with nothing in the mapped columns is no record", async () => {
  const book = "Book,Page,Child\nI,3,Al Ash\nI,4 is torn out,\nI,5,Bo Elm";
  const { numbers, whys } = await outcomeOf(book, { mapping: { number: { row: "B" }, fields: { name: "Child" } } });
  assert.equal(numbers, "B2 B4");
  assert.match(whys, /nothing in the mapped columns/);
});

test("a ditto mark is neither a number nor a value", async () => {
  const marks = ['""""', "''", "〃", "do.", "Ditto", "idem"];
  for (const mark of [...marks, "1 cont.", "1 (continued)", "cont'd"])
    assert.equal((await titles(`${mark},Bo Ash,,,,`)).numbers, "9", mark);
  for (const row of marks.flatMap((mark) => [`2,Bo,${mark},1985-01-03,Deal`, `2,Bo,Elm,1985-01-03,${mark}`])) {
    const { numbers, whys } = await births(row);
    assert.equal(numbers, "1 9", row);
    assert.match(whys, /refers to another row; write it out/);
  }
  assert.equal((await births("2,Kim,Do,1985-01-03,Deal")).numbers, "1 2 9");
});

test("totals, headings and notes are no records", async () => {
  for (const row of [
    "Sub-total,Al Ash,3,4,5,",
    "Carried forward,Page 2,3,,5,",
    "Ward 2,Riverside,,,,",
    "Note,Al died,,,,",
    "North,9 titles,4,,5,",
  ])
    assert.equal((await titles(row)).numbers, "1 9", row);
  for (const row of ["1986,,,,", "Total for 1985,8,,,"]) assert.equal((await births(row)).numbers, "1 9", row);
  assert.match((await titles("Ward 2,Riverside,,,,")).whys, /heading or a note.*if it is a record, fill in/);
});

test("a record with an unusual number or few cells stays one", async () => {
  const roll =
    "Title No,Owner,Address\n1,Al Ash,1 Elm St\n2A,Bo Elm,2 Elm St\n٢,Cy Oak,\nCOMMON,Town of Ash,\nGLEBE,Ash Church,";
  for (const file of both(roll))
    assert.equal((await outcomeOf(file, { hasHolders: true })).numbers, "1 2A ٢ COMMON GLEBE");
  assert.equal((await titles("LOT 2,Bo Elm,P2,,2 Elm St,", "LOT 3,Cy Oak,,,,")).numbers, "1 LOT 2 LOT 3 9");
});

test("rows under other heads, or under a heading of what has ended, are refused", async () => {
  const other = "5,Kent Bank,D5,,,";
  for (const start of [
    ["Title,Lender,Deed,,,"],
    ["", "Blatt,Bank,Urkunde,,Betrag,"],
    ["CANCELLED TITLES", heads],
    ["Mortgages"],
  ]) {
    const { numbers, whys } = await titles(...start, other);
    assert.equal(numbers, "1", start.join());
    assert.match(whys, /it is below .* in row \d/);
  }
  assert.equal((await titles("Title,Lender,Deed,,,", other, heads)).numbers, "1 9");
  assert.equal((await titles("Closed titles", other, "Current titles")).numbers, "1 9");
  assert.equal((await titles("", "South ward", heads.toUpperCase())).numbers, "1 9");
});

test("amounts under a head that counts in thousands are refused", async () => {
  const heads = ["Amount ($000)", "Loan in thousands", "Amount £m", "Amount (USD)"];
  const counts = heads.map(async (amount) => {
    const entry = { entry: { text: "mortgage" }, entryHolder: "Lender", amount, currency: { text: "USD" } };
    const mapping = { number: "Title", holder: "Owner", ...entry };
    return (await plan(`Title,Owner,Lender,${amount}\n1,Al Ash,Kent Bank,250`, { mapping, hasHolders: true })).records
      .length;
  });
  assert.deepEqual(await Promise.all(counts), [0, 0, 0, 1]);
});
