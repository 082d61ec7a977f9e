// What a step reports about the guard itself, and that it is stored whole or not at all.
import assert from "node:assert/strict";
import { readdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { hashDocument } from "@attestry/core/row";
import { addVouchers, parseRules } from "../../../test-kit/scan-outcome.ts";
import { createSqliteScanner } from "../../../test-kit/sqlite-scanner.ts";
import { createFinding } from "../catalogue/catalogue-differences.ts";
import type { Drivers } from "../sources/open-snapshot.ts";
import { readLastScan, readLastScanNumber } from "../state/stored-scans.ts";
import { openVoucherInbox } from "../vouch/voucher-inbox.ts";
import { runStep } from "./run-step.ts";

const createDeeds =
  "CREATE TABLE deeds (id PRIMARY KEY, owner); INSERT INTO deeds VALUES ('R-101', 'Ann'), ('R-102', 'Bob')";

test("a scan that finds nothing is stored too, and names the one before", async (t) => {
  const { scan } = createSqliteScanner(t);
  const [first, second] = [await scan(createDeeds), await scan("", { kind: "stream", every: 60 })];
  assert.deepEqual([first.scan.previous, first.scan.report.every, first.alarms], [null, null, []]);
  const { number, kind, previous, report } = second.scan;
  assert.deepEqual([number, kind, previous, report.every, report.age], [2, "scan", first.scan.hash, 60, undefined]);
  assert.deepEqual(second.alarms, []);
  assert.notEqual(report.salt, first.scan.report.salt, "an unchanged report cannot be recognized by its hash");
});

test("after its first scan, a guard's state can be read while it is written", async (t) => {
  const { scan, state } = createSqliteScanner(t);
  await scan(createDeeds);
  assert.equal(state.db.prepare("PRAGMA journal_mode").get()?.["journal_mode"], "wal");
});

test("a guard that begins anew raises one alarm, and names the earlier guard's last scan", async (t) => {
  const follows = hashDocument("the last scan");
  const { scan } = createSqliteScanner(t, { follows });
  const [first, second] = [await scan(createDeeds), await scan()];
  assert.deepEqual([first.alarms, first.scan.previous], [["restarted"], follows]);
  assert.deepEqual([second.alarms, second.scan.previous], [[], first.scan.hash]);
});

test("changed settings, and each accepted proposal, raise one alarm", async (t) => {
  const { scan, configure } = createSqliteScanner(t);
  await scan(createDeeds);
  configure({
    accepted: { after: 1, findings: [createFinding("accepted", "deeds"), createFinding("accepted", "liens")] },
  });
  assert.deepEqual((await scan()).alarms, ["settings-changed", "accepted deeds", "accepted liens"]);
  assert.deepEqual((await scan()).alarms, []);
});

for (const [age, every, isStale] of [
  [60, 60, false],
  [61, 60, true],
  [61, undefined, false],
] as const)
  test(`an export of ${age} s ago, with ${every ?? "no"} s between scans, is ${isStale ? "" : "not "}stale`, async (t) => {
    const written = new Date("2020-01-01T00:00:00Z");
    t.mock.timers.enable({ apis: ["Date"], now: written.getTime() + age * 1000 });
    const { scan, configure, state } = createSqliteScanner(
      t,
      {},
      { readExport: async () => ({ columns: ["id"], rows: [] }) },
    );
    const path = join(state.folder, "deeds.csv");
    writeFileSync(path, "id\n");
    utimesSync(path, written, written);
    configure({ source: `csv:${path}` });
    const outcome = await scan("", { every });
    assert.deepEqual(outcome.alarms, isStale ? [`source-stale ${written.toISOString()}`] : []);
    assert.deepEqual([outcome.scan.report.age, outcome.scan.time], [age, written.toISOString()]);
  });

test("a report counts the changes of each table, and has no key or value of a row", async (t) => {
  const { scan, state } = createSqliteScanner(t, {
    all: true,
    tables: [{ name: "deeds", rules: parseRules("append-only") }],
  });
  await scan(createDeeds);
  const outcome =
    await scan(`UPDATE deeds SET owner = 'Mallory' WHERE id = 'R-101'; DELETE FROM deeds WHERE id = 'R-102';
    INSERT INTO deeds VALUES ('R-103', 'Mallory'), ('R-104', NULL); CREATE TABLE liens AS SELECT * FROM deeds`);
  const { report, texts } = outcome.scan;
  assert.deepEqual(report.tables, [
    { name: "deeds", rows: 3, added: 2, changed: 1, removed: 1 },
    { name: "liens", rows: 3, added: 3, changed: 0, removed: 0 },
  ]);
  assert.deepEqual(
    report.alarms.toSorted((a, b) => b.columns.length - a.columns.length),
    [
      { reason: "append-only", table: "deeds", kind: "changed", columns: ["owner"], rows: 1 },
      { reason: "append-only", table: "deeds", kind: "removed", columns: [], rows: 1 },
    ],
  );
  assert.doesNotMatch(JSON.stringify(texts), /R-10|Mallory/);
  assert.deepEqual(state.db.prepare("SELECT * FROM rows WHERE kept NOT NULL").all(), []);
  assert.deepEqual(readdirSync(state.scratch), [], "the copy of the source is removed");
});

test("values are stored if the settings ask for that", async (t) => {
  const { scan, state } = createSqliteScanner(t, { keep: true });
  await scan(createDeeds);
  assert.equal(state.db.prepare("SELECT min(kept) AS kept FROM rows").get()?.["kept"], '["R-101","Ann"]');
});

test("a report calls a renamed table by its present name", async (t) => {
  const { scan } = createSqliteScanner(t, {
    all: true,
    tables: [{ name: "deeds", rules: parseRules("append-only", "fixed:tax") }],
  });
  await scan(createDeeds);
  const { report } = (await scan("ALTER TABLE deeds RENAME TO titles; DELETE FROM titles")).scan;
  assert.deepEqual(
    [...report.alarms, ...report.notices].map(({ reason, table }) => `${reason} ${table}`),
    ["table-renamed titles", "rule-idle titles", "append-only titles"],
  );
  assert.equal(report.tables[0]?.name, "titles");
});

test("why a table could not be read stays with the guard, until it can be read", async (t) => {
  const { scan, state } = createSqliteScanner(t);
  const outcome = await scan("CREATE VIEW deeds AS SELECT json_extract('{}', 'Mallory') AS id");
  assert.deepEqual(outcome.alarms, ["table-unreadable deeds"]);
  assert.match(new Map(state.read<[string, string][]>("faults")).get("deeds") ?? "", /Mallory/);
  assert.doesNotMatch(JSON.stringify(outcome.scan.texts), /Mallory/);
  await scan(`DROP VIEW deeds; ${createDeeds}`);
  assert.equal(new Map(state.read<[string, string][]>("faults")).size, 0);
});

test("a scan that cannot be signed stores nothing and uses no voucher, so the next one finds the same", async (t) => {
  const { scan, state } = createSqliteScanner(t, { vouchToken: "00" });
  await scan(createDeeds);
  addVouchers(state, { key: "R-101", values: { owner: "Eve" } });
  await assert.rejects(scan("UPDATE deeds SET owner = 'Eve'", { signal: AbortSignal.abort() }), { name: "AbortError" });
  const context = {
    state,
    drivers: {} as Drivers,
    lastScan: readLastScan(state),
    signScanHash: () => Promise.reject(new Error("no key")),
  };
  await assert.rejects(runStep(context, { kind: "scan" }), /no key/);
  assert.deepEqual([readLastScanNumber(state), state.db.isTransaction, readdirSync(state.scratch)], [1, false, []]);
  assert.deepEqual((await scan()).changes, ["changed R-101 (owner)", "changed R-102 (owner): unvouched"]);
});

test("a scan erases the vouchers that it used, and keeps the others", async (t) => {
  const { scan, state } = createSqliteScanner(t, { vouchToken: "00" });
  await scan(createDeeds);
  addVouchers(state, { key: "R-101", removed: true }, { key: "R-102", removed: true });
  await scan("DELETE FROM deeds WHERE id = 'R-101'");
  const inbox = openVoucherInbox(state.folder);
  t.after(inbox.close);
  assert.deepEqual(
    ["R-101", "R-102"].map((key) => inbox.findForRow("deeds", key).length),
    [0, 1],
  );
});
