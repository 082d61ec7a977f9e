// What the set-up guesses from a sample night, and that it keeps a saved mapping whole.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  countFilePlaceholders,
  createFileMatcher,
  type FeedMapping,
  guessTablePattern,
  listDateQuestions,
  listUnanswered,
  type Meaning,
  parseFeedMapping,
  withProposedEmpty,
} from "@attestry/intake/feed";
import type { ExportFiles } from "../../../test-kit/server/feeds.ts";
import { judici, officeLayouts } from "../../../test-kit/server/office-layouts.ts";
import { listSampleDays, toFeedDraft, toMapping, withSample } from "./feed-draft.ts";
import { addToSample, previewSample, readChunks } from "./sample-night.ts";

const toChoices = (...values: string[]) => values.map((value) => [value, value] as const);
const meanings: Meaning[] = [
  { key: "field kind", label: "Kind", choices: toChoices("deed", "mortgage") },
  { key: "field recorded", label: "Received", isDate: true },
  { key: "entry seal", label: "", choices: toChoices("yes", "not sealed") },
  { key: "party", label: "", choices: toChoices("grantor", "grantee") },
  ...["correction", "file", "field price", "field legal-description", "field name"].map((key) => ({
    key,
    label: "",
  })),
];

async function openSample(files: ExportFiles) {
  const chosen = Object.entries(files).map(([path, content]) => new File([Buffer.from(content)], path));
  const night = await addToSample({ tables: [], files: [] }, chosen);
  return { night, draft: withSample({ tables: [] }, night, meanings) };
}

/** @param answer the column that a person chooses wherever the draft asks for a number or an id */
async function guess(files: ExportFiles, answer = "") {
  const { night, draft: guessed } = await openSample(files);
  const tables = guessed.tables.map(({ layout, assignments }) => ({
    layout,
    assignments: assignments.map((each) => (each.value === "" ? { ...each, value: answer } : each)),
  }));
  const draft = { ...guessed, tables };
  const mapping = parseFeedMapping(toMapping(draft));
  return { draft, mapping, ...(await previewSample(mapping, night)) };
}

for (const separator of ["|", "^", "\t", ";", "~"])
  test(`tables without a header, separated by ${JSON.stringify(separator)}, with one image for each page`, async () => {
    const table = (...lines: string[]) => Buffer.from(lines.join("\r\n").replaceAll("|", separator), "latin1");
    const { mapping, records, badRows } = await guess(
      {
        "night/01-05-2026-a-names.txt": table("10|PEÑA,ANA|D", "10|OAK,BEN|R", "101|ELM,EVE|D"),
        "night/01-05-2026-docs.txt": table("10|01/02/1996|M|5.00|ELM LOT 1, BLK 2", "101|01/03/1996|D|0.00|"),
        "night/read-me.txt": "Ask the help desk.",
        ...Object.fromEntries(["10_1", "10_2", "10_10", "101_1"].map((page) => [`night/pages/${page}.tif`, ""])),
      },
      "{1}",
    );
    assert.deepEqual(
      mapping.tables.map(({ file }) => file),
      ["*-docs.txt", "*-a-names.txt"],
    );
    assert.deepEqual(badRows, []);
    assert.deepEqual(records[0]?.record.fields, {
      kind: "mortgage",
      recorded: "1996-01-02",
      price: "5.00",
      "legal-description": "ELM LOT 1, BLK 2",
    });
    assert.deepEqual(records[0]?.record.entries, [
      { kind: "grantor", name: "PEÑA,ANA" },
      { kind: "grantee", name: "OAK,BEN" },
    ]);
    assert.deepEqual(records[0]?.files, ["pages/10_1.tif", "pages/10_2.tif", "pages/10_10.tif"]);
  });

for (const [heading, number] of Object.entries({
  InstrumentNumber: "{InstrumentNumber}",
  INSTRUMENT_NO: "{INSTRUMENT_NO}",
  docnum: "{docnum}",
  Reference: "",
}))
  test(`beside a column of prices, the heading ${heading} ${number ? "is the number" : "leaves a question"}`, async () => {
    const { draft } = await openSample({ "t.csv": `Consideration,${heading}\n150000.00,2026100\n151375.00,2026101` });
    const keys = draft.tables[0]?.assignments.filter(({ meaning }) => meaning === "number" || meaning === "id");
    assert.deepEqual(keys, [{ meaning: "number", value: number }]);
    assert.deepEqual(listUnanswered(draft.tables, meanings), number ? [] : [{ table: 0, meaning: "number" }]);
  });

test("a column of years comes before the number, and no text marks a correction until a person says so", async () => {
  const { draft, records } = await guess({
    "births.csv": "Year,No,First,Last,Amended\n2025,1,Al,Ash,N\n2026,1,Bo,Elm,Y",
  });
  assert.deepEqual(
    records.map(({ record }) => `${record.number} ${record.fields?.["name"]}`),
    ["2025-1 Al Ash", "2026-1 Bo Elm"],
  );
  assert.equal(
    records.some(({ isCorrection }) => isCorrection),
    false,
  );
  assert.deepEqual(listUnanswered(draft.tables, meanings), [{ table: 0, meaning: "correction" }]);
});

test("a saved mapping returns from the form as it was", () => {
  const mapping: FeedMapping = {
    scope: "full",
    encoding: "windows-1252",
    doneFile: "done",
    tables: [
      {
        file: "a*.txt",
        separator: "^",
        hasHeader: false,
        width: 9,
        skipLines: 1,
        empty: { 6: ["N/A"] },
        id: "{1}",
        number: { from: "{2|year}-{3|pad6}", or: "{1}" },
        state: { from: "{4}", codes: { A: "open" } },
        correction: "{5}",
        deleted: { from: "{5}", codes: { X: "yes" }, otherwise: "" },
        fields: { court: "Heron County", unheard: "{6}" },
        files: ["p/{1}_*.tif"],
      },
      {
        file: "b.csv",
        isOptional: true,
        id: "{ID}",
        entries: [
          { kind: "parcel", name: "{A}-{B}" },
          { kind: "{ROLE}", name: "{NAME}" },
        ],
        holders: [{ name: "{O}" }, { name: "{P}", share: "{S}" }],
        parcels: ["{A}"],
        refers: ["{R|nonzero}"],
      },
    ],
  };
  assert.deepEqual(toMapping(toFeedDraft({ target: "register", mapping })), mapping);
});

const nightsOf = (name: string): readonly ExportFiles[] =>
  officeLayouts.find((layout) => layout.name.includes(name))?.nights ?? assert.fail(name);

for (const { name, mapping, nights } of officeLayouts)
  test(`${name}: the sample shows its tables, and their proposed names match a later night`, async () => {
    const { night, draft } = await openSample(nights[0] ?? {});
    const later = await openSample(nights[1] ?? {});
    assert.equal(draft.tables.length, mapping.tables.length);
    for (const { layout } of draft.tables)
      assert.equal(
        later.night.tables.filter(({ path }) => createFileMatcher(layout.file)(path)).length,
        1,
        layout.file,
      );
    const { records, badRows } = await previewSample(mapping, night);
    assert.equal(records.length, 2);
    assert.deepEqual(badRows, []);
  });

test("the dated tables of several nights are taken for the same tables", async () => {
  const { mapping, badRows } = await guess(Object.assign({}, ...nightsOf("Hillsborough")), "{3}");
  assert.deepEqual(
    mapping.tables.map(({ file }) => file),
    ["D*id.29", "P*id.29"],
  );
  assert.deepEqual(badRows, []);
});

test("digits that tell two tables apart stay in their names", () => {
  const paths = ["part1_20261201.txt", "part2_20261201.txt", "roll_01DEC2026.csv"];
  assert.deepEqual(
    paths.map((path) => guessTablePattern(path, paths)),
    ["part1_*.txt", "part2_*.txt", "roll_*.csv"],
  );
});

test("a count above a table without a header is skipped", async () => {
  const { draft } = await openSample(nightsOf("ZIP")[0] ?? {});
  const layout = { file: "dly_records_*.exp", separator: "^", hasHeader: false, skipLines: 1, width: 42 };
  assert.deepEqual(draft.tables[0]?.layout, layout);
});

test("a date is asked about unless the sample proves how it is written", async () => {
  const cases = {
    "01/02/2026": ["dates"],
    "12/12/2026": ["dates"],
    "01/13/2026": [],
    "2026-01-02": [],
    "12012026": ["datePattern"],
    "12162026": [],
    "12/16/24": ["firstYear"],
  };
  for (const [day, questions] of Object.entries(cases)) {
    const { night, draft } = await openSample({ "t.csv": `No,Recorded\n1,${day}` });
    assert.deepEqual(listDateQuestions(draft, listSampleDays(draft, night)), questions, day);
  }
});

test("what is empty is proposed from the whole column, beyond the sample", async () => {
  const rows = Array.from({ length: 20_000 }, (_, index) => `${index},Al,${index < 18_000 ? "Bo" : "NA"},Ashworth`);
  const { night, draft } = await openSample({
    "t.csv": ["No,First name,Middle name,Last name", ...rows, "x1,JO,JI,NULL"].join("\n"),
  });
  const [file = assert.fail()] = night.tables;
  const [table = assert.fail()] = draft.tables;
  assert.ok(file.isCut);
  const { layout } = withProposedEmpty(table, await countFilePlaceholders(readChunks(file.whole), table, undefined));
  assert.deepEqual(layout.empty, { "Middle name": ["NA", "NULL", "\\N"], "Last name": ["\\N"] });
});

test("a later surname NULL is kept if the sample never writes NULL for no value", async () => {
  for (const surname of ["NA", "KIM"]) {
    const { night, draft } = await openSample({ "t.csv": `No,First name,Middle name,Last name\n1,MIN,JI,${surname}` });
    const [file = assert.fail()] = night.tables;
    const [table = assert.fail()] = draft.tables;
    const tally = await countFilePlaceholders(readChunks(file.whole), table, undefined);
    const proposed = withProposedEmpty(table, tally);
    assert.equal(proposed.layout.empty?.["Last name"]?.includes("NULL"), false, surname);
    assert.partialDeepStrictEqual(proposed.layout.empty?.["Middle name"], ["\\N", "<null>", "N/A"]);
    assert.equal(withProposedEmpty(proposed, tally), proposed);
  }
});

test("XML is named as XML", async () => {
  const { night } = await openSample(judici.nights[0] ?? {});
  assert.deepEqual(night.faults, [{ path: "cases.xml", fault: "xml" }]);
});

test("a birth's columns are guessed by the names that an import knows", async () => {
  const fields = ["name", "mother", "father", "place-of-birth"].map((name) => ({ key: `field ${name}`, label: "" }));
  const table = `CERT_NO,CHILD_LAST,CHILD_FIRST,MOTHER_NAME,Father's first name,Father's surname,BIRTH_PLACE
2026-101,Reed,Ana,Eva Reed,Bo,Lund,County Hospital`;
  const night = await addToSample({ tables: [], files: [] }, [new File([table], "births.csv")]);
  assert.deepEqual(withSample({ tables: [] }, night, fields).tables[0]?.assignments.slice(1), [
    { meaning: "field name", value: "{CHILD_FIRST} {CHILD_LAST}" },
    { meaning: "field mother", value: "{MOTHER_NAME}" },
    { meaning: "field father", value: "{Father's first name} {Father's surname}" },
    { meaning: "field place-of-birth", value: "{BIRTH_PLACE}" },
  ]);
});

test("KIND is a child's name only if no other column is", async () => {
  const fields = ["name", "mother"].map((name) => ({ key: `field ${name}`, label: "" }));
  for (const [header, value] of [
    ["KIND,CHILD_NAME", "{CHILD_NAME}"],
    ["KIND,MUTTER", "{KIND}"],
  ]) {
    const night = await addToSample({ tables: [], files: [] }, [new File([`CERT_NO,${header}\n1,a,b`], "births.csv")]);
    const [table] = withSample({ tables: [] }, night, fields).tables;
    assert.deepEqual(table?.assignments[1], { meaning: "field name", value });
  }
});

test("a heading may propose the seal's column, but no text of it is proposed as public", async () => {
  const { draft } = await openSample({ "orders.csv": "Order No,Confidential,SEALED\n1,N,Y\n2,N,No" });
  const seal = draft.tables[0]?.assignments.find(({ meaning }) => meaning === "entry seal");
  assert.deepEqual(seal?.value, { from: "{SEALED}", codes: {} });
});
