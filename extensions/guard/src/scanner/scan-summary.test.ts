import assert from "node:assert/strict";
import { test } from "node:test";
import { createState, storeInventedScan } from "../../test-kit/sample-state.ts";
import { createFinding } from "./catalogue/catalogue-differences.ts";
import { summarizeScans } from "./scan-summary.ts";

const counts = (name: string, count: number) => ({
  name,
  rows: 9,
  added: count,
  changed: 2 * count,
  removed: 3 * count,
});

test("a summary has the changes, alarms and notices of exactly the scans that it spans", async (t) => {
  const state = createState(t);
  for (const number of [1, 2, 3, 4])
    await storeInventedScan(state, {
      described: [{ rows: number }, { name: "liens", rows: 10 }],
      tables: [counts("titles", number), counts("liens", 10)],
      changes: [{ key: `allowed ${number}` }, { key: `forged ${number}`, reasons: ["fixed"] }],
      alarms: [createFinding(`alarm-${number}`, null)],
      notices: [createFinding(`notice-${number}`, null)],
    });
  const { scan, rows, added, changed, removed, alarmCount, alarms, notices, changes } = summarizeScans(state, 2, 3);
  assert.deepEqual([scan, rows, added, changed, removed, alarmCount], [3, 13, 25, 50, 75, 4]);
  assert.deepEqual(
    alarms.map(({ scan, key, reasons }) => `${scan}: ${key ?? reasons}`),
    ["2: alarm-2", "3: alarm-3", "2: forged 2", "3: forged 3"],
  );
  assert.deepEqual(
    summarizeScans(state, 2, 3).groups.map(({ reasons, rows }) => [rows, ...reasons]),
    [[2, "fixed"], [2]],
  );
  assert.deepEqual(notices, [createFinding("notice-2", null), createFinding("notice-3", null)]);
  assert.deepEqual(
    changes.map(({ table, key }) => `${table}: ${key}`),
    ["titles: allowed 2", "titles: forged 2", "titles: allowed 3", "titles: forged 3"],
  );
});

test("an alarm about a row is counted once, by its row", async (t) => {
  const state = createState(t);
  const reasons = ["append-only", "fixed", "closed", "unvouched", "unstreamed", "key-repeated"];
  await storeInventedScan(state, {
    changes: [{ reasons }],
    alarms: reasons.map((reason) => createFinding(reason, "deeds")),
  });
  const { alarmCount, alarms } = summarizeScans(state, 1, 1);
  assert.deepEqual([alarmCount, alarms.map(({ key }) => key)], [1, ["1"]]);
});

test("why a table cannot be read is told only with that alarm, and only of the newest scan", async (t) => {
  const state = createState(t);
  const alarms = [
    ...["table-missing", "table-unreadable", "table-renamed"].map((reason) => createFinding(reason, "deeds")),
    createFinding("table-missing", "liens"),
  ];
  for (const _ of [1, 2]) await storeInventedScan(state, { alarms });
  state.write("faults", [["deeds", "locked"]]);
  const messagesAt = (scan: number) =>
    summarizeScans(state, scan, scan).alarms.map((alarm) => ("message" in alarm ? alarm.message : "none"));
  assert.deepEqual(messagesAt(2), ["locked", "locked", "none", "none"]);
  assert.deepEqual(messagesAt(1), ["none", "none", "none", "none"]);
});

test("no summary is made of a list of changes that was edited", async (t) => {
  const state = createState(t);
  await storeInventedScan(state, { changes: [{ reasons: ["fixed"] }] });
  state.db.exec("UPDATE changes SET reasons = '[]'");
  assert.throws(() => summarizeScans(state, 1, 1), { code: "VERIFY_AUDIT" });
});

for (const [usual, first] of [
  [999, "0"],
  [1000, "odd"],
  [1005, "odd"],
] as const)
  test(`one odd change after ${usual} like ones is among the thousand that are listed`, async (t) => {
    const state = createState(t);
    const reasons = ["append-only"];
    const flood = Array.from({ length: usual }, (_, key) => ({ key: String(key), reasons }));
    await storeInventedScan(state, { changes: [...flood, { key: "odd", columns: ["price"], reasons }] });
    const { alarmCount, alarms, changes } = summarizeScans(state, 1, 1);
    assert.equal(alarmCount, usual + 1);
    for (const listed of [alarms, changes]) {
      const keys = listed.map(({ key }) => key);
      assert.deepEqual([keys.length, new Set(keys).size, keys[0], keys.includes("odd")], [1000, 1000, first, true]);
    }
  });

test("a thousand allowed changes, each unlike the others, do not hide a group with an alarm", async (t) => {
  const state = createState(t);
  const allowed = Array.from({ length: 1001 }, (_, key) => ({ columns: [`column ${key}`] }));
  await storeInventedScan(state, { changes: [...allowed, ...Array(20).fill({ reasons: ["fixed"] })] });
  const { groups, alarms } = summarizeScans(state, 1, 1);
  assert.deepEqual([groups.length, groups[0]?.reasons, groups[1]?.reasons, alarms.length], [1000, ["fixed"], [], 20]);
});
