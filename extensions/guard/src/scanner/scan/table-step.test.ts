// Which changes of rows break which rules, on a real SQLite file.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { addVouchers, parseRules } from "../../../test-kit/scan-outcome.ts";
import { createSqliteScanner, type SqliteScanner } from "../../../test-kit/sqlite-scanner.ts";
import type { GuardSettings } from "../guard-settings.ts";

async function scanDeeds(
  t: TestContext,
  rules: string[],
  settings: Partial<GuardSettings> = {},
): Promise<SqliteScanner> {
  const scanner = createSqliteScanner(t, { tables: [{ name: "deeds", rules: parseRules(...rules) }], ...settings });
  const { changes, alarms } = await scanner.scan(`
    CREATE TABLE deeds (id INTEGER PRIMARY KEY, owner TEXT, price INTEGER, status TEXT COLLATE NOCASE);
    INSERT INTO deeds VALUES (1, 'Ann', 10, 'open'), (2, 'Bob', 20, 'DONE'), (3, 'Cy', 30, NULL), (4, 'Di', 40, 'done'),
      (5, 'Ed', 50, 'done'), (6, 'Flo', 60, NULL)`);
  assert.deepEqual([changes, alarms], [[], []], "a first scan accuses nothing");
  return scanner;
}

const edits = `INSERT INTO deeds VALUES (7, 'Gus', 70, 'done');
  UPDATE deeds SET owner = 'Eve', price = 1 WHERE id = 1; UPDATE deeds SET status = 'open' WHERE id = 2;
  UPDATE deeds SET status = 'done' WHERE id = 3; DELETE FROM deeds WHERE id IN (4, 6)`;
const edited = [
  "added 7",
  "changed 1 (owner, price)",
  "changed 2 (status)",
  "changed 3 (status)",
  "removed 4",
  "removed 6",
];

for (const [behavior, rules, reasons] of [
  ["without rules, every change is listed and none raises an alarm", [], ["", "", "", "", "", ""]],
  [
    "append-only allows new rows, and no other change",
    ["append-only"],
    ["", "append-only", "append-only", "append-only", "append-only", "append-only"],
  ],
  ["a fixed column may not change, even beside another", ["fixed:price"], ["", "fixed", "", "", "", ""]],
  [
    "a row may be closed, but not reopened or removed, however the source spells the value",
    ["closed:status=done"],
    ["", "", "closed", "", "closed", ""],
  ],
  [
    "a rule without a value closes each row that has one",
    ["closed:status"],
    ["", "closed", "closed", "", "closed", ""],
  ],
  [
    "a change is reported with every rule that it breaks",
    ["fixed:status", "append-only", "closed:status=done"],
    ["", "append-only", "append-only, fixed, closed", "append-only, fixed", "append-only, closed", "append-only"],
  ],
] as const)
  test(behavior, async (t) => {
    const { changes } = await (await scanDeeds(t, [...rules])).scan(edits);
    assert.deepEqual(
      changes,
      edited.map((change, index) => (reasons[index] ? `${change}: ${reasons[index]}` : change)),
    );
  });

test("a removed row may come back only with the values of all its fixed columns", async (t) => {
  const { scan } = await scanDeeds(t, ["fixed:owner", "fixed:price"]);
  await scan("DELETE FROM deeds WHERE id <= 4");
  const { changes } = await scan(
    "INSERT INTO deeds VALUES (1, 'Ann', 10, 'other'), (2, 'Eve', 20, 'DONE'), (3, 'Cy', 31, NULL), (4, 'Di', NULL, 'done')",
  );
  assert.deepEqual(changes, ["added 1", "added 2: fixed", "added 3: fixed", "added 4: fixed"]);
});

test("renaming a fixed column while a row is away does not free its value", async (t) => {
  const { scan } = await scanDeeds(t, ["fixed:price"]);
  await scan("DELETE FROM deeds WHERE id <= 2; ALTER TABLE deeds RENAME price TO amount");
  const { changes } = await scan("INSERT INTO deeds VALUES (1, 'Ann', 10, NULL), (2, 'Bob', 21, NULL)");
  assert.deepEqual(changes, ["added 1", "added 2: fixed"]);
});

test("a row that comes back may have any value in a fixed column that it never had", async (t) => {
  const { scan, configure } = await scanDeeds(t, []);
  configure({ tables: [{ name: "deeds", rules: parseRules("fixed:tax") }] });
  await scan("DELETE FROM deeds WHERE id = 1; ALTER TABLE deeds ADD tax");
  assert.deepEqual((await scan("INSERT INTO deeds VALUES (1, 'Ann', 10, NULL, 5)")).changes, ["added 1"]);
});

test("a new column changes no row, and is guarded from then on", async (t) => {
  const { scan } = await scanDeeds(t, ["append-only"]);
  const added = await scan("ALTER TABLE deeds ADD tax DEFAULT 5; UPDATE deeds SET price = 0 WHERE id = 2");
  assert.deepEqual([added.changes, added.notices], [["changed 2 (price): append-only"], ["column-added deeds (tax)"]]);
  assert.deepEqual((await scan("UPDATE deeds SET tax = 0 WHERE id = 1")).changes, ["changed 1 (tax): append-only"]);
});

const vouched = { vouchToken: "00" };

test("a changed row needs a voucher for each of its new values", async (t) => {
  const { scan, state } = await scanDeeds(t, [], vouched);
  addVouchers(
    state,
    { key: "1", values: { owner: "Eve", price: 1 } },
    { key: "2", values: { owner: "Eve" } },
    { key: "3", values: { owner: "Eve", price: 2 } },
    { key: "5", values: { owner: "Eve" } },
  );
  const { changes } = await scan(`UPDATE deeds SET owner = 'Eve', price = 1 WHERE id <= 4;
    UPDATE deeds SET owner = 'Eve', price = NULL WHERE id = 5`);
  assert.deepEqual(changes, [
    "changed 1 (owner, price)",
    ...[2, 3, 4, 5].map((id) => `changed ${id} (owner, price): unvouched`),
  ]);
});

test("a new row needs a voucher for each value but its key and nulls, and an empty one needs one too", async (t) => {
  const { scan, state } = await scanDeeds(t, [], vouched);
  addVouchers(
    state,
    { key: "11", values: { owner: "Eve", price: 1 } },
    { key: "12", values: { owner: "Eve" } },
    { key: "13", values: { id: 13 } },
  );
  const { changes } = await scan(
    "INSERT INTO deeds (id, owner, price) VALUES (11, 'Eve', 1), (12, 'Eve', 1), (13, NULL, NULL), (14, NULL, NULL)",
  );
  assert.deepEqual(changes, ["added 11", "added 12: unvouched", "added 13", "added 14: unvouched"]);
});

test("a removed row needs a voucher for its removal", async (t) => {
  const { scan, state } = await scanDeeds(t, [], vouched);
  addVouchers(state, { key: "1", removed: true }, { key: "2", columns: ["id", "owner", "price", "status"] });
  const { changes } = await scan("DELETE FROM deeds WHERE id <= 3");
  assert.deepEqual(changes, ["removed 1", "removed 2: unvouched", "removed 3: unvouched"]);
});

test("a voucher excuses no broken rule", async (t) => {
  const { scan, state } = await scanDeeds(t, ["fixed:price"], vouched);
  addVouchers(state, { key: "1", values: { price: 1 } });
  assert.deepEqual((await scan("UPDATE deeds SET price = 1 WHERE id = 1")).changes, ["changed 1 (price): fixed"]);
});

test("vouchers for writes that a scan did not see allow no later change", async (t) => {
  const { scan, state } = await scanDeeds(t, [], vouched);
  addVouchers(
    state,
    { key: "1", values: { price: 1 } },
    { key: "1", values: { price: 2 } },
    { key: "2", values: { price: 1 } },
    { key: "2", removed: true },
  );
  await scan("UPDATE deeds SET price = 2 WHERE id = 1; DELETE FROM deeds WHERE id = 2");
  const { changes } = await scan(
    "UPDATE deeds SET price = 1 WHERE id = 1; INSERT INTO deeds (id, price) VALUES (2, 1)",
  );
  assert.deepEqual(changes, ["added 2: unvouched", "changed 1 (price): unvouched"]);
});

test("a table without a key needs no vouchers, and a notice says so only if vouchers are required", async (t) => {
  const { scan, configure } = createSqliteScanner(t);
  assert.deepEqual((await scan("CREATE TABLE deeds (owner)")).notices, []);
  configure(vouched);
  const { changes, notices } = await scan("INSERT INTO deeds VALUES ('Ann')");
  assert.match(changes.join(), /^added [0-9a-f]{16}-1$/);
  assert.deepEqual(notices, ["table-keyless deeds"]);
});
