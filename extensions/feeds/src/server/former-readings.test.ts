// What version 0.5.0 made of an export raises no alarm when the same export is read again.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { FeedMapping, FeedTable } from "@attestry/intake/feed";
import { countsOf, startFeedOffice } from "../../test-kit/server/feeds.ts";
import type { Comparison } from "./model/feed-target.ts";
import type { Candidate } from "./night/night-context.ts";
import { compareRows, findFormerReadings } from "./night/upgrade/former-readings.ts";

const mappingOf = (table: Partial<FeedTable>): FeedMapping => ({
  scope: "full",
  tables: [{ file: "t.csv", number: "{no}", ...table }],
});

test("earlier readings", async (t) => {
  const office = await startFeedOffice(t, { registers: ["births", "land"] });
  const { staff, registrar, deliver } = office;
  const readField = async (number: string, field: string) =>
    (await staff.record("births", number)).fields.find(({ name }) => name === field)?.value;

  await t.test("a surname comes back as a correction, and a placeholder does not", async () => {
    const fields = { name: "{first} {middle} {last}", mother: "{m1} {m2}", father: "{father}" };
    await office.setUp("births", mappingOf({ fields }));
    const rows = [
      "1,MIN,JI,NA,Su,Kim,N/A",
      "2,Chris,N/A,Ash,Eve,Null,NA",
      "3,Al,NULL,Ash,NA,NA,None",
      "4,Bo,,Null,Eve,Elm,-",
      "5,Cy,,Null,Eve,Elm,",
      ...[6, 7, 8, 9, 10].map((number) => `${number},Di,None,Oak,Eve,Oak,`),
    ];
    const toExport = (lines: readonly string[]) => ({
      "t.csv": ["no,first,middle,last,m1,m2,father", ...lines].join("\n"),
    });
    // These nights leave the records and the alarm that version 0.5.0 made of the rows.
    const asFormerlyRead = (lines: readonly string[]) =>
      toExport(lines.map((line) => line.replace(/\b(NA|Null|None)\b/g, "")));
    await deliver("births", asFormerlyRead(rows));
    const withAlarm = rows.with(4, "5,Cyrus,,Null,Eve,Elm,");
    assert.equal(countsOf(await deliver("births", asFormerlyRead(withAlarm))).alarming, 1);
    const listAlarmIds = async () => (await registrar.listAlarms("births", {})).map(({ id }) => id);
    const alarmIds = await listAlarmIds();

    // New settings count as an upgrade does.
    await office.setUp("births", { ...mappingOf({ fields }), encoding: "utf-8" });
    assert.deepEqual(countsOf(await deliver("births", toExport(withAlarm))), {
      corrected: 3,
      unchanged: 6,
      alarming: 1,
    });
    assert.deepEqual(await listAlarmIds(), alarmIds);
    assert.equal(await readField("1", "name"), "MIN JI NA");
    assert.equal(await readField("1", "father"), undefined);
    assert.equal(await readField("2", "name"), "Chris Ash");
    assert.equal(await readField("2", "mother"), "Eve Null");
    assert.equal(await readField("3", "mother"), undefined);
    assert.equal(await readField("6", "name"), "Di Oak");
    assert.deepEqual(countsOf(await deliver("births", toExport(withAlarm))), { unchanged: 9, alarming: 1 });

    await deliver("births", toExport(withAlarm.with(5, "6,Forged,None,Oak,Eve,Oak,").with(3, "4,Bo,,,Eve,Elm,-")));
    const numbers = (await registrar.listAlarms("births", { state: "open" })).map(({ number }) => number);
    assert.deepEqual(numbers.sort(), ["4", "5", "6"]);

    await deliver("births", toExport(withAlarm.with(2, "3,Al,Null,Ash,NA,NA,None")));
    assert.equal(await readField("3", "name"), "Al Ash");
    assert.ok((await registrar.listAlarms("births", { state: "open" })).some(({ number }) => number === "3"));
  });

  await t.test("a couple that was taken stays and is watched, and a new one is refused", async () => {
    const table = { holders: [{ name: "{owner}" }], parcels: ["{parcel}"], correction: "{fix}" };
    const toExport = (...lines: string[]) => ({ "t.csv": ["no,owner,parcel,fix", ...lines].join("\n") });
    const taken = ["1,ASH AL & BO,P1,", "2,ELM EVE,P2,"];
    await office.setUp("land", { ...mappingOf(table), doubtfulNames: "one holder" });
    assert.deepEqual(countsOf(await deliver("land", toExport(...taken))), { added: 2 });
    await office.setUp("land", mappingOf(table));
    assert.deepEqual(countsOf(await deliver("land", toExport(...taken))), { unchanged: 2 });

    const night = await deliver(
      "land",
      toExport("1,OAK CY & DI,P1,", "2,ELM EVE &,P2,C", "3,COLE AL ET AL,P3,", "TOTAL,3,,"),
    );
    assert.deepEqual(countsOf(night), { alarming: 2, refused: 2 });
    assert.deepEqual(
      night.lines?.flatMap(({ refusal }) => refusal?.code ?? []),
      ["holder", "not_record"],
    );
  });
});

test("words come back until a night of this version has read by the same settings", () => {
  const released = { definition: "a", state: "taken", startSize: 5 } as const;
  const present = { ...released, startSize: 9, tablesDigest: "d" };
  const cases = [
    ["full", [released], Number.POSITIVE_INFINITY, true],
    ["full", [released, { ...present, state: "unreadable" }], Number.POSITIVE_INFINITY, true],
    ["full", [released, present], 0, true],
    ["changes", [released, present, { ...present, startSize: 12 }], 9, true],
    ["changes", [present], 9, false],
    ["full", [{ ...present, definition: "b" }], Number.POSITIVE_INFINITY, false],
  ] as const;
  for (const [scope, nights, restoresBefore, hasReleasedSettings] of cases)
    assert.deepEqual(findFormerReadings({ hash: "a", mapping: { scope } }, nights), {
      restoresBefore,
      hasReleasedSettings,
    });
});

test("only released settings leave a column of placeholders out of a new record, and never a rare word", async () => {
  const toReading = (name: string): Candidate => ({
    item: { record: { number: "1", holders: [], fields: { name } }, files: [], isRemoved: false, fingerprint: name },
    fingerprint: name,
  });
  const target = { compare: async (): Promise<Comparison[]> => [{ kind: "absent" }] };
  const cases = [
    [true, "all", "Di Oak"],
    [true, "some", "Di None Oak"],
    [true, undefined, "Di None Oak"],
    [false, "all", "Di None Oak"],
  ] as const;
  for (const [hasReleasedSettings, keepsCommonText, name] of cases) {
    const candidate = { ...toReading("Di None Oak"), former: { ...toReading("Di Oak"), keepsCommonText } };
    const run = { isOlder: false, restoresBefore: 0, hasReleasedSettings };
    const [row] = await compareRows(target, [candidate], run, () => false);
    assert.equal(row?.candidate.item.record.fields?.["name"], name);
  }
});
