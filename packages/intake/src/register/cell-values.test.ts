// Cells whose stored value says more than they show, or that stand for no value.
import assert from "node:assert/strict";
import { test } from "node:test";
import { strToU8 } from "fflate";
import { gatherRecords } from "../../test-kit/whole.ts";
import { type SampleSheet, workbookOf } from "../../test-kit/workbook.ts";
import { readTableFile } from "../table/read-table-file.ts";
import type { Mapping } from "./mapping.ts";
import { parseMapping } from "./mapping-file.ts";
import { applyAnswer, type MappingJson } from "./mapping-question.ts";
import type { StandingTerms } from "./standing.ts";

type Cell = SampleSheet["rows"][number][number];

const sheet = (...cells: Cell[]): Uint8Array =>
  workbookOf([{ rows: [["number", "name", "cell"], ...cells.map((cell, at) => [`N${at}`, "Ann Ash", cell])] }]);

function map(values: readonly unknown[], members: object = {}): Uint8Array {
  const features = values.map((cell, at) => ({ properties: { number: `N${at}`, name: "Ann Ash", cell } }));
  return strToU8(JSON.stringify({ type: "FeatureCollection", features, ...members }));
}

const standing: StandingTerms = {
  states: [],
  meanings: [],
  endField: "last-day",
  confidentialField: undefined,
  rankedKinds: [],
  fields: [],
};

async function gather(bytes: Uint8Array, json: MappingJson): Promise<ReturnType<typeof gatherRecords>> {
  const mapping: Mapping = parseMapping(JSON.stringify({ number: "number", ...json }), "mapping");
  const table = await readTableFile(bytes, { wanted: ["number", "cell"], openDatabase: () => assert.fail() });
  return gatherRecords(table, mapping, { hasHolders: "holder" in json, standing });
}

/** For each row, its field or its entry's end, or else why it is refused. */
async function read(bytes: Uint8Array, json: MappingJson): Promise<string[]> {
  const { records, refused } = await gather(bytes, json);
  const values = records.map(({ record: { number, fields = {}, entries } }) => ({
    number,
    text: entries?.[0]?.until ?? Object.values(fields).join(),
  }));
  return [...values, ...refused.map(({ number = "", why }) => ({ number, text: why }))]
    .sort((a, b) => a.number.localeCompare(b.number))
    .map(({ text }) => text);
}

const born = { fields: { "date-of-birth": "cell" } };
const lastDay = { fields: { "last-day": "cell" } };

test("a month, a year and a year in a date column are asked about", async () => {
  const bytes = sheet(
    { format: 14, value: 1948 },
    { format: 17, value: 18688 },
    { format: "yyyy", value: 18994 },
    { format: 14, value: 19559 },
  );
  const { records, refused } = await gather(bytes, born);
  assert.deepEqual(
    records.map(({ record }) => record.fields),
    [{ "date-of-birth": "1953-07-19" }],
  );
  assert.deepEqual(
    refused.map(({ question }) => question?.answers.map(({ code }) => code)),
    [["days", "date"], ["date"], ["date"]],
  );

  const confirmed = applyAnswer(born, refused[0]?.question?.answers[0] ?? assert.fail());
  assert.equal((await read(bytes, { fields: confirmed["fields"] }))[0], "1905-05-01");
});

test("a database's empty date ends neither a record nor an entry", async () => {
  const empty = ["1900-01-01", "1/1/1900 12:00:00 AM", "1899-12-30", "0001-01-01T00:00:00", { format: 14, value: 1 }];
  const bytes = sheet(...empty, "1999-05-04", "1970-01-01", "1601-01-01");
  for (const mapping of [lastDay, { entry: { text: "lease" }, entryHolder: "name", until: "cell" }]) {
    const texts = await read(bytes, mapping);
    assert.deepEqual(texts.slice(0, -2), ["", "", "", "", "", "1999-05-04"]);
    for (const text of texts.slice(-2)) assert.match(text, /may have written for an empty date/);
  }
});

test("a map's milliseconds are days, and need a time zone unless all are at midnight in UTC", async () => {
  const days = ["2027-04-01", "1951-03-01", "1970-01-02"];
  const timesAt = (hour: number): number[] => days.map((day) => Date.parse(day) + hour * 3_600_000);
  assert.deepEqual(await read(map([...timesAt(0), null]), lastDay), [...days, ""]);

  for (const [timeZone, hour] of [
    ["America/Phoenix", 7],
    ["Asia/Tokyo", -9],
  ] as const) {
    const bytes = map([...timesAt(hour), Date.parse("1899-12-30")]);
    assert.match((await read(bytes, lastDay))[0] ?? "", /depends on your time zone/);
    assert.deepEqual(await read(bytes, { fields: { "last-day": { date: "cell", timeZone } } }), [...days, ""]);
  }

  assert.deepEqual(await read(map([20081110]), born), ["2008-11-10"]);
  assert.match((await read(map([1806537600]), born))[0] ?? "", /is not a date/);
});

test("a map from which the service left records out is refused", async () => {
  for (const members of [{ exceededTransferLimit: true }, { properties: { exceededTransferLimit: true } }])
    await assert.rejects(gather(map(["a"], members), {}), /left records out/);
  assert.equal((await gather(map(["a"], { exceededTransferLimit: false, properties: null }), {})).records.length, 1);
});

test("a share that is shown rounded is refused, even if the shown shares add up", async () => {
  async function readShares(format: string | number, ...values: number[]): Promise<unknown> {
    const rows = values.map((value, at) => ["1", ["Ann Ash", "Bo Elm"][at] ?? "", { format, value }]);
    const bytes = workbookOf([{ rows: [["number", "name", "cell"], ...rows] }]);
    const { records, refused } = await gather(bytes, { holder: "name", share: "cell" });
    return refused[0]?.why ?? records[0]?.record.holders?.map(({ share }) => share?.join("/")).join();
  }
  for (const format of [9, 2]) assert.match(String(await readShares(format, 1 / 3, 2 / 3)), /is rounded from 0.33/);
  assert.match(String(await readShares(12, 5 / 16, 11 / 16)), /1\/3 is rounded/);
  assert.equal(await readShares(12, 1 / 3, 2 / 3), "1/3,2/3");
  assert.equal(await readShares(10, 0.125, 0.875), "1/8,7/8");
  assert.equal(await readShares('0"%"', 25, 75), "1/4,3/4");
});

test("a name with a line break is not taken as it is", async () => {
  const bytes = sheet("Ann\nAsh", "Al Ash\nBirch Ltd");
  const { refused } = await gather(bytes, { holder: "cell" });
  assert.deepEqual(
    refused.map(({ question }) => question?.code),
    ["names", "names"],
  );
  assert.match((await read(bytes, { fields: { mother: "cell" } }))[0] ?? "", /has a line break/);
});
