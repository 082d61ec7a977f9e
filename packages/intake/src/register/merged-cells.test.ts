import assert from "node:assert/strict";
import { test } from "node:test";
import { outcomeOf, sheetOf } from "../../test-kit/tables.ts";
import { workbookOf } from "../../test-kit/workbook.ts";

const heads = "Title No,Owner,Share,Parcel,Area m2,Lender,Amount";
const titles = (rows: string, merged: string) =>
  outcomeOf(workbookOf([sheetOf(`${heads}\n${rows}\n9,Zoe Yew,1,P9,100,,`, merged)]), { hasHolders: true });

test("a merged area, amount or share is not multiplied", async () => {
  for (const [rows, merged] of [
    ["1,Al Ash,1,P1,900,,\n1,Al Ash,1,P2,,,", "E2:E3"],
    ["1,Al Ash,1,P1,900,,\n2,Bo Elm,1,P1,,,", "E2:E3"],
    ["1,Al Ash,1,P1,900,Kent Bank,500 EUR\n1,Al Ash,1,P1,900,Deal Bank,", "G2:G3"],
    ["1,Al Ash,1/2,P1,900,,\n1,Bo Elm,,P1,900,,", "C2:C3"],
  ] as const) {
    const { numbers, whys } = await titles(rows, merged);
    assert.equal(numbers, "9", rows);
    assert.match(whys, new RegExp(`is merged over several .* \\(${merged}\\); split`));
  }
});

test("a title's parcel and mortgage may be merged over its owners", async () => {
  const rows = "1,Al Ash,1/2,P1,900,Kent Bank,500 EUR\n,Bo Elm,1/2,,,,";
  assert.deepEqual(await titles(rows, "A2:A3 D2:D3 E2:E3 F2:F3 G2:G3"), { numbers: "1 9", whys: "" });
});

test("where rows are the numbers, a merged child is refused, but twins may share a surname", async () => {
  const mapping = { number: { row: "B" }, fields: { name: ["Given", "Surname"], parent: "Parent" } };
  const book = "Given,Surname,Parent\nAl,Ash,Jo Ash\n,,Ed Ash\nBo,Elm,Di Elm\nCy,,Di Elm";
  assert.equal((await outcomeOf(workbookOf([sheetOf(book, "A2:A3 B2:B3 B4:B5")]), { mapping })).numbers, "B4 B5");
});
