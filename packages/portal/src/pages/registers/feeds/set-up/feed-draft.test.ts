// What the set-up guesses from a sample night, and that it keeps a saved mapping whole.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type FeedMapping, listUnanswered, type Meaning, parseFeedMapping } from "@attestry/intake/feed";
import { toFeedDraft, toMapping, withSample } from "./feed-draft.ts";
import { addToSample, previewSample } from "./sample-night.ts";

const toChoices = (...values: string[]) => values.map((value) => [value, value] as const);
const meanings: Meaning[] = [
  { key: "field kind", label: "Kind", choices: toChoices("deed", "mortgage") },
  { key: "field recorded", label: "Received", isDate: true },
  { key: "party", label: "", choices: toChoices("grantor", "grantee") },
  ...["correction", "file", "field price", "field legal-description", "field name"].map((key) => ({ key, label: "" })),
];

async function guess(files: Readonly<Record<string, string | Buffer<ArrayBuffer>>>) {
  const chosen = Object.entries(files).map(([path, content]) => new File([content], path));
  const night = await addToSample({ tables: [], files: [] }, chosen);
  const draft = withSample({ tables: [] }, night, meanings);
  const mapping = parseFeedMapping(toMapping(draft));
  return { draft, mapping, ...(await previewSample(mapping, night)) };
}

for (const separator of ["|", "^", "\t", ";", "~"])
  test(`tables without a header, separated by ${JSON.stringify(separator)}, with one image for each page`, async () => {
    const table = (...lines: string[]) => Buffer.from(lines.join("\r\n").replaceAll("|", separator), "latin1");
    const { mapping, records, badRows } = await guess({
      "night/01-05-2026-a-names.txt": table("10|PEÑA,ANA|D", "10|OAK,BEN|R", "101|ELM,EVE|D"),
      "night/01-05-2026-docs.txt": table("10|01/02/1996|M|5.00|ELM LOT 1, BLK 2", "101|01/03/1996|D|0.00|"),
      "night/read-me.txt": "Ask the help desk.",
      ...Object.fromEntries(["10_1", "10_2", "10_10", "101_1"].map((page) => [`night/pages/${page}.tif`, ""])),
    });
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
