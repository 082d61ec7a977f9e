// Tables that are laid out for people: titles, headers of several rows, merged cells, notes. The samples are made up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { both, plan, sheetOf } from "../../test-kit/tables.ts";
import { workbookOf } from "../../test-kit/workbook.ts";

const births = `Kent County Registry Office,,,,,,,,
Printed,2026-12-01,,,,,,,
,,,,,,,,
Entry No.,Child,,,Birth,,Mother,,Remarks
,Given names,Surname,Sex,Date,Place,Given names,Surname,
1985/001,Rosa,Núñez,F,1985-03-04,Dover,Elena,Núñez,
1985/002,Tom,Baker,M,1985-11-02,Deal,Jane,Baker,twin`;
const birthsMerged = "A1:H1 A4:A5 B4:D4 E4:F4 G4:H4 I4:I5";

test("a header of two rows is joined, and the proposal understands it", async () => {
  for (const file of both(births, birthsMerged)) {
    const { header, records, refused, leftOut } = await plan(file);
    assert.deepEqual([header, refused, leftOut, records.length], [{ rows: [4, 5], skipped: [1, 2] }, [], [], 2]);
    assert.deepEqual(records[0]?.fields, {
      name: "Rosa Núñez",
      sex: "F",
      "date-of-birth": "1985-03-04",
      "place-of-birth": "Dover",
      mother: "Elena Núñez",
    });
  }
});

test("the proposal finds names under heads of three rows", async () => {
  const births = "No,Name of child,,Parents,,,\n,First,Last,Mother,,Father,\n,,,First,Last,First,Last\n1,A,B,C,D,E,F";
  assert.deepEqual((await plan(births)).records[0]?.fields, { name: "A B", mother: "C D", father: "E F" });
  const titles = await plan("Title No,Owner,,\n,Name,,Share\n,First,Last,\n1,Al,Ash,1", { hasHolders: true });
  assert.deepEqual(titles.records, [{ number: "1", holders: [{ name: "Al Ash", share: [1, 1] }] }]);
});

test("a head over several columns is not taken for the first of them", async () => {
  for (const file of both(births, birthsMerged))
    await assert.rejects(plan(file, { mapping: { number: "Entry No.", fields: { name: "Child" } } }), {
      message: /no column "Child"\. It has Entry No\., Child Given names, Child Surname/,
    });
});

test("headers of other shapes are found", async () => {
  for (const [text, merged, columns] of [
    ["No,Parents,,,\n,Mother,,Father,\n,First,Last,First,Last\n1,A,B,C,D", "A1:A3 B1:E1 B2:C2 D2:E2", "No|Parents Mother First|Parents Mother Last|Parents Father First|Parents Father Last"],
    ["Title,,Owner,\nNo,Date,Name,Date\n1,2001-02-03,Al,2001-02-03", "A1:B1 C1:D1", "Title No|Title Date|Owner Name|Owner Date"],
    ["Kent County,,Register of births,,\nNo,Name,Born,Sex,Mother\n1,Al,2001-02-03,M,Jo", undefined, "No|Name|Born|Sex|Mother"],
    [",Register of births,,\nNo,Name,Born,Sex\n1,Al,2001-02-03,M", "B1:C1", "No|Name|Born|Sex"],
    ["No,Name,2019,2020\n1,Al,100,200", undefined, "No|Name|2019|2020"],
    ["No,Name,FY23,AV.2024\n1,Al,100,200", undefined, "No|Name|FY23|AV.2024"],
    ["P1,Al,Deal", undefined, "(column A)|(column B)|(column C)"],
    ["1,Al,1985", undefined, "(column A)|(column B)|(column C)"],
    ["No,Owner,,\n,Name,,Town\n,First,Last,\n1,Al,Ash,Deal", "A1:A3 B1:D1 B2:C2", "No|Owner Name First|Owner Name Last|Owner Town"],
    ["No,Born,Parents,,,\n,,Mother,,Father,\n,,First,Last,First,Last\n1,2001-02-03,A,B,C,D", undefined, "No|Born|Parents Mother First|Parents Mother Last|Parents Father First|Parents Father Last"],
    [",Births,,\n,No,Name,Born\n,1,Al,2001-02-03", "B1:D1", "|No|Name|Born"],
    ["No,Child,Child\n,First,Last\n1,Al,Ash", undefined, "No|Child First|Child Last"],
    ["Entry,Name of,Date of\nno.,child,birth\n1,Al,2001-02-03", undefined, "Entry no.|Name of child|Date of birth"],
    ["No,Name,Born\n1,2,3\n7,Al,2001-02-03", undefined, "No|Name|Born"],
    ["Births,,\n,Name,Born\nB1,Al,2001-02-03", "A1:C1", "(column A)|Name|Born"],
    [",Name,Place\nfirst,Al,Deal", undefined, "(column A)|Name|Place"],
    ["County:,Kent,Year:,1985\nNo,Name,Place,Born\n1,Al,Deal,2001-02-03", undefined, "No|Name|Place|Born"],
    ["Prepared by,Olga Reyes,,\nNo,Name,Place,Born\n1,Al,Deal,2001-02-03", undefined, "No|Name|Place|Born"],
    ["1,Al,2001-02-03", undefined, "(column A)|(column B)|(column C)"],
  ] as const) // biome-ignore format: a table
    for (const file of both(text, merged)) {
      const read = await plan(file, { mapping: { number: { row: "R" } } });
      assert.deepEqual([read.columns.join("|"), read.records.length, read.refused], [columns, 1, []], text);
      assert.equal(read.header?.mayBeData, undefined, text);
    }
});

test("a record is not taken for a part of the header", async () => {
  for (const text of [
    "No,Name,,Born\n1,Al,Ash,unknown\n2,Bo,Elm,2001-02-03",
    "No,Name,Born\nn/a,Al,unknown\n2,Bo,2001-02-03\n3,Cy,2001-02-04",
    "No,Name,Area,Deed\nLOT-1A,Al,pending,pending\nLOT-2,Bo,500,2001-02-03\nLOT-3,Cy,600,2001-02-04",
    "Name,Born,Died\nAl Ash,about Easter,in infancy\nBo,1801-01-02,1850-01-02\nCy,1802-01-02,1850-01-02",
    "No,Name,,Place\n,Al,x,Deal\n2,Bo,,Deal",
    "No,Name,,Note\nCOMMON,Town,x,\nR-2,Bo,,\nR-3,Cy,,",
    "Book,Page,Entry,Name\n1,2,3,\n1,2,4,Bo",
    "No,Name,,Place\nfirst,Al,Ash,Deal\nsecond,Bo,Elm,Deal",
  ])
    for (const file of both(text)) assert.deepEqual((await plan(file)).header, { rows: [1], skipped: [] }, text);
});

test("a first column without a head is not proposed as the number", async () => {
  for (const file of both(",Name,Born\n0,Al,2001-02-03\n1,Bo,2001-02-04"))
    assert.match((await plan(file)).refused[0]?.why ?? "", /no column is mapped to the number/);
});

test("a mapping may name a column by one of its heads", async () => {
  const lower = "Title,,Owner,\nNo,Date,Name,Address\n1,2001-02-03,Al Ash,Deal";
  const upper = "No,Name,Site,,Area\n,,Town,Street,m2\n1,Al Ash,Deal,Mill Lane,70";
  for (const file of [...both(lower, "A1:B1 C1:D1"), ...both(upper, "C1:D1")]) {
    const { records } = await plan(file, { mapping: { number: "No", holder: "Name" }, hasHolders: true });
    assert.deepEqual(records, [{ number: "1", holders: [{ name: "Al Ash", share: [1, 1] }] }]);
  }
  const { records } = await plan(upper, { mapping: { number: "No", fields: { size: "Area" } } });
  assert.deepEqual(records[0]?.fields, { size: "70" });
  const usual = await plan(",Child,,Office,\nnumber,name,sex,district,clerk\n1,Al,male,East,Bo");
  assert.deepEqual(usual.records[0]?.fields, { name: "Al", sex: "male", district: "East", clerk: "Bo" });
});

test("the user can name the header's rows", async () => {
  const text = "Births,,\nNo,Child,\n,First,Last\nfirst,Al,Ash";
  for (const file of both(text)) {
    const { columns, header } = await plan(file, { headerRows: "2-3" });
    assert.deepEqual([columns, header], [["No", "Child First", "Child Last"], { rows: [2, 3], skipped: [1] }]);
    for (const headerRows of ["x", "3-2", "0", "9"])
      await assert.rejects(plan(file, { headerRows }), { code: "USAGE" });
  }
});

test("the user can say that there is no header, and is told to if the header looks like data", async () => {
  const mapping = { number: { row: "R" }, fields: { name: "(column B)" } };
  for (const [text, skipped] of [
    ["COMMON,Al,Deal\nK2,Bo,Deal", []],
    ["KEN,Al,,unknown\nKEN,Bo,2,5 Mar 1789", []],
    ["+INFO,jo@example.org,SEQUENCED,BAPTISMS\n#,CREDIT\nKEN,Al,1,F\nKEN,Bo,2,M", [1, 2]],
  ] as const)
    for (const file of both(text)) {
      assert.equal((await plan(file)).header?.mayBeData, true, text);
      await assert.rejects(plan(file, { mapping }), /set --header-rows to none/);
      const { header, records } = await plan(file, { mapping, headerRows: "none" });
      assert.deepEqual(
        [header, records.map(({ fields }) => fields?.["name"]).join()],
        [{ rows: [], skipped }, "Al,Bo"],
      );
    }
  assert.deepEqual((await plan("#1,Al\n# 2,Bo", { mapping, headerRows: "none" })).records.length, 2);
  assert.deepEqual((await plan("#,Name\n1,Al\n#,Name\n2,Bo")).header, { rows: [1], skipped: [] });
});

test("a filled column without a head can be kept, ignored or mapped", async () => {
  for (const file of both("number,name,,,place\n1,Al,Ash,,Deal")) {
    assert.deepEqual((await plan(file)).records[0]?.fields?.["(column C)"], "Ash");
    const { records } = await plan(file, { mapping: { number: "number", fields: { name: ["name", "(column C)"] } } });
    assert.deepEqual(records[0]?.fields, { name: "Al Ash" });
  }
  assert.deepEqual(
    (
      await plan(workbookOf([sheetOf("number,name\n1,Al,twin")]), {
        mapping: { number: "number", fields: { name: "name" } },
      })
    ).leftOut,
    ["(column C)"],
  );
});

test("a repeated header, and notes under the table, are no records", async () => {
  const again = births.split("\n").slice(3, 5).join("\n");
  const text = `${births}\n${again}\n1985/003,Bo,Elm,M,1985-12-02,Deal,Jo,Elm,\n\nNotes:\nChecked,O. Reyes`;
  for (const file of both(text, birthsMerged)) {
    const { records, refused } = await plan(file);
    assert.deepEqual([records.length, refused.map(({ row }) => row)], [3, [8, 9, 12, 13]]);
  }
});

test("a cell that is merged over several rows counts for each", async () => {
  const sheet = sheetOf(
    "number,holder,share,place,parcel\n1,Al Ash,1/2,Deal,7\n,Bo Elm,1/2,,7\n2,Cy Oak,1,,8",
    "A2:A3 D2:D3",
  );
  const { records, refused, notes } = await plan(workbookOf([sheet]), { hasHolders: true });
  assert.deepEqual([records.map(({ holders }) => holders.length), refused], [[2, 1], []]);
  assert.deepEqual(
    [records[1]?.fields, notes],
    [undefined, ["Cells that are merged over several rows count for each of them: A2:A3, D2:D3."]],
  );
});

test("the sheet is found by joined heads, and what is hidden or not read is said", async () => {
  const roll = sheetOf(births, birthsMerged);
  const file = workbookOf([
    { name: "Cover", rows: [["Births"]] },
    { ...roll, name: "Old", isHidden: true },
    { ...roll, name: "A &amp; B", hiddenRows: [7] },
  ]);
  const mapping = { number: "Entry No.", fields: { name: "Child Surname" } };
  const { records, notes } = await plan(file, { mapping });
  assert.deepEqual(
    [records.length, notes],
    [2, ['Only the sheet "A & B" is read, and not: Cover, Old.', "Hidden rows are read too: 7."]],
  );
  assert.match((await plan(file, { mapping, sheet: "Old" })).notes.join(), /The sheet "Old" is hidden/);
  await assert.rejects(plan(file), { data: { choice: "sheet", names: ["Cover", "Old", "A & B"] } });
});

test("a title whose further owners have no number is refused whole, but not one above a total or other land", async () => {
  const rows = [
    "1,Al Ash,Deal",
    ",Bo Elm,",
    ",Cy Oak,Deal",
    "2,Di Fir,Hythe",
    ",The County,Rye",
    "3,Ed Yew,Lydd",
    ",Total,",
  ];
  const mapping = { number: "number", holder: "holder", fields: { place: "place" } };
  const { records, refused } = await plan(["number,holder,place", ...rows].join("\n"), { mapping, hasHolders: true });
  assert.deepEqual(
    records.map(({ number }) => number),
    ["2", "3"],
  );
  const why = new Map(refused.map((one) => [one.row, one.why]));
  assert.match(why.get(2) ?? "", /row 3 belongs to the same record/);
  assert.match(why.get(4) ?? "", /may belong to 1 above it/);
  assert.deepEqual([why.get(6), why.get(8)], ["it has no number", "it has no number"]);
});

test("a date of birth in three columns is one date", async () => {
  const book =
    "No.,Name,Date of birth,,\n,,Month,Day,Year\n1,Al Ash,3,4,1987\n2,Bo Elm,Nov,2,1987\n3,Cy Oak,2,30,1987\n4,Di Fir,,,";
  for (const file of both(book, "A1:A2 B1:B2 C1:E1")) {
    const born = { date: ["Day", "Month", "Year"].map((part) => `Date of birth ${part}`), order: "day-month-year" };
    const { records, refused } = await plan(file, { mapping: { number: "No.", fields: { "date-of-birth": born } } });
    assert.deepEqual(
      records.map(({ fields }) => fields?.["date-of-birth"]),
      ["1987-03-04", "1987-11-02", undefined],
    );
    assert.match(
      refused[0]?.why ?? "",
      /^its date \(.*Day "30", .*Month "2", .*Year "1987"\) is not a whole date; correct/,
    );
  }
  const mapping = { number: "n", fields: { born: { date: ["m", "d", "y"] } } };
  assert.equal((await plan("n,m,d,y\n1,3,4,1987", { mapping })).refused[0]?.question?.code, "order");
});

test("two merged groups are heads, and a sheet with the columns in one row goes before one with joined heads", async () => {
  const groups = sheetOf("Title,,Owner,\nNo,Date,Name,Town\n1,2001-02-03,Al,Deal", "A1:B1 C1:D1");
  assert.equal((await plan(workbookOf([groups]))).columns.join("|"), "Title No|Title Date|Owner Name|Owner Town");
  const sums = { ...sheetOf("Title,Area,\n,Owner,Tenant\n1,2,3\n4,5,6"), name: "Sums" };
  const file = workbookOf([sheetOf("Title,Owner\n1,Al Ash"), sums]);
  assert.equal((await plan(file, { mapping: { number: "Title", holder: "Owner" } })).records.length, 1);
});

test("under two rows of heads, the proposal finds the parcel", async () => {
  const roll = await plan("Title No,Owner,Land,\n,,Parcel,Acres\n1,Al Ash,P1,2", { hasHolders: true });
  assert.deepEqual(roll.records[0]?.parcels, [{ number: "P1", area: 8094, statedArea: "2 acres" }]);
});
