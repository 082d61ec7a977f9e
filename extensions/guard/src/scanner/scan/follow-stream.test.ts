// How the writes of a replication stream change the stored rows, and which of them raise an alarm.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import {
  createMemoryScanner,
  type MemoryTable,
  memoryTable,
  type StepInput,
} from "../../../test-kit/memory-scanner.ts";
import { addVouchers, parseRules } from "../../../test-kit/scan-outcome.ts";
import type { GuardSettings } from "../guard-settings.ts";
import { createContentColumn, type Row } from "../sources/snapshot.ts";
import type { Tuple } from "../stream/pgoutput.ts";
import type { ChangeMessage } from "../stream/replication-slot.ts";

const write = (after: Tuple, before?: Tuple): ChangeMessage => ({
  kind: "row",
  relationId: 1,
  after,
  ...(before && { before }),
});
const remove = (...before: Tuple): ChangeMessage => ({ kind: "row", relationId: 1, before });
const relation = (...columns: string[]): ChangeMessage => ({ kind: "relation", relationId: 1, columns });

const [ann, bob]: [Row, Row] = [
  ["1", "Ann", "10"],
  ["2", "Bob", "20"],
];
const deeds = (...rows: Row[]): MemoryTable => memoryTable(["id", "owner", "price"], rows);

/** Scans the table once. `stream` then applies writes, and `scan` compares a table after applying writes. */
async function follow(t: TestContext, table: MemoryTable, rules: string[] = [], settings: Partial<GuardSettings> = {}) {
  const { step, state } = createMemoryScanner(t, {
    tables: [{ name: "deeds", rules: parseRules(...rules) }],
    ...settings,
  });
  await step(table, { stream: { isNewSlot: true } });
  return {
    state,
    stream: (...messages: ChangeMessage[]) => step(table, { kind: "stream", stream: { messages } }),
    scan: (now: MemoryTable, messages: ChangeMessage[] = [], input: StepInput = {}) =>
      step(now, { stream: { messages }, ...input }),
    keptValues: () =>
      state.db
        .prepare("SELECT kept FROM rows ORDER BY text")
        .all()
        .map(({ kept }) => kept),
  };
}

const cases: [behavior: string, messages: ChangeMessage[], changes: string[], rows: Row[]][] = [
  ["an insert adds a row", [write(["3", "Cy", null])], ["added 3"], [ann, bob, ["3", "Cy", null]]],
  [
    "an update names its columns",
    [write(["1", "Ann", null])],
    ["changed 1 (price): append-only"],
    [["1", "Ann", null], bob],
  ],
  ["an update that changes nothing is not listed", [write(ann)], [], [ann, bob]],
  ["a delete removes a row", [remove("1", null, null)], ["removed 1: append-only"], [bob]],
  [
    "a change that is undone before the next step is still reported",
    [write(["1", "Eve", "10"]), write(ann)],
    ["changed 1 (owner): append-only", "changed 1 (owner): append-only"],
    [ann, bob],
  ],
  [
    "a large value that was not sent has not changed",
    [write(["1", undefined, "11"])],
    ["changed 1 (price): append-only"],
    [["1", "Ann", "11"], bob],
  ],
  [
    "a new key removes the old row, whose unsent values move along",
    [write(["3", undefined, "10"], ["1", null, null])],
    ["added 3", "removed 1: append-only"],
    [bob, ["3", "Ann", "10"]],
  ],
  [
    "a row that the guard lacked is added under its new key",
    [write(["3", "Cy", "30"], ["9", null, null])],
    ["added 3"],
    [ann, bob, ["3", "Cy", "30"]],
  ],
  [
    "a large key that was not sent again still names its row",
    [write([undefined, "Eve", "10"], ["1", null, null])],
    ["changed 1 (owner): append-only"],
    [["1", "Eve", "10"], bob],
  ],
  [
    "a row that takes another's key changes that row",
    [write(["2", "Ann", "20"], ["1", null, null])],
    ["changed 2 (owner): append-only", "removed 1: append-only"],
    [["2", "Ann", "20"]],
  ],
  [
    "TRUNCATE removes every row, whichever tables it names first",
    [{ kind: "truncate", relationIds: [9, 1] }],
    ["removed 1: append-only", "removed 2: append-only"],
    [],
  ],
  [
    "writes to other tables are not reported",
    [
      { kind: "truncate", relationIds: [9] },
      { kind: "row", relationId: 9, after: ["1", "Eve", "0"] },
    ],
    [],
    [ann, bob],
  ],
  [
    "values are matched by their columns' names",
    [relation("price", "extra", "id", "owner"), write(["11", "x", "1", "Ann"])],
    ["changed 1 (price): append-only"],
    [["1", "Ann", "11"], bob],
  ],
];
for (const [behavior, messages, changes, rows] of cases)
  test(behavior, async (t) => {
    const guard = await follow(t, deeds(ann, bob), ["append-only"], { keep: true });
    const streamed = await guard.stream(...messages);
    assert.deepEqual([streamed.kind, streamed.changes, streamed.alarms], ["stream", changes, []]);
    assert.deepEqual(
      guard.keptValues(),
      rows.map((row) => JSON.stringify(row)),
    );
    assert.deepEqual((await guard.scan(deeds(...rows))).changes, [], "the stored rows are the source's");
  });

test("a write names its row by all columns of the key, and is a gap if it lacks one", async (t) => {
  const guard = await follow(t, { ...deeds(ann), key: ["price", "id"] });
  const { changes, alarms } = await guard.stream(write(["1", "Eve", "10"]), write([undefined, "Eve", "10"]));
  assert.deepEqual([changes, alarms], [['changed ["10","1"] (owner)'], ["gap-table deeds"]]);
});

test("streamed values are not stored unless they are to be kept", async (t) => {
  const guard = await follow(t, deeds(ann));
  await guard.stream(write(["1", "Eve", "10"]), write(bob));
  assert.deepEqual(guard.keptValues(), [null, null]);
});

test("a change has the id of its transaction only if the stream showed it", async (t) => {
  const guard = await follow(t, deeds(ann, bob));
  await guard.scan(deeds(["1", "Eve", "10"], ["3", "Cy", "30"]), [write(["1", "Eve", "10"]), remove("2")]);
  const rows = guard.state.db.prepare("SELECT xid FROM changes ORDER BY key").all();
  assert.deepEqual(
    rows.map(({ xid }) => xid),
    [700, 701, null],
  );
});

test("a change that bypassed a complete stream raises an alarm", async (t) => {
  const guard = await follow(t, deeds(ann, bob));
  const { changes, alarms } = await guard.scan(deeds(["1", "Eve", "10"], ["3", "Cy", "30"]));
  assert.deepEqual(changes, ["added 3: unstreamed", "changed 1 (owner): unstreamed", "removed 2: unstreamed"]);
  assert.deepEqual(alarms, []);
});

for (const [what, messages] of [
  ["the delete of a row that the guard lacks", [remove("9")]],
  ["a delete without its key", [remove(null, "Ann")]],
  ["an insert without its key", [write([null, "Eve", "0"])]],
  ["an update without its old key", [write(["9", "Eve", "0"], [null, null, null])]],
  ["an update without its new key", [write([null, "Eve", "0"], [undefined, null, null])]],
  ["a write that lacks a column", [relation("id", "holder", "price"), write(["1", "Eve", "10"])]],
] as const)
  test(`${what} is a gap in the table, and changes no row`, async (t) => {
    const { changes, alarms } = await (await follow(t, deeds(ann))).stream(...messages);
    assert.deepEqual([changes, alarms], [[], ["gap-table deeds"]]);
  });

test("writes from before and after a column's renaming are both applied", async (t) => {
  const named = (name: string) => memoryTable(["id", { name, type: "text", id: "2" }, "price"], [ann]);
  const guard = await follow(t, named("owner"));
  const { changes, alarms } = await guard.scan(named("holder"), [
    ...[relation("owner", "id", "price"), write(["Eve", "1", "10"])],
    ...[relation("id", "holder", "price"), write(ann)],
  ]);
  assert.deepEqual(changes, ["changed 1 (holder)", "changed 1 (holder)"]);
  assert.deepEqual(alarms, ["column-renamed deeds (holder) owner → holder"]);
});

test("a write after a column was dropped is no gap", async (t) => {
  const guard = await follow(t, deeds(ann));
  const { changes, alarms } = await guard.scan(memoryTable(["id", "owner"], [["1", "Eve"]]), [write(["1", "Eve"])]);
  assert.deepEqual([changes, alarms], [["changed 1 (owner)"], ["column-removed deeds (price)"]]);
});

test("a key and a value that only a new type has respelled are not accused", async (t) => {
  const typed = (type: string, ...rows: Row[]) => memoryTable([`id:${type}`, "owner", `price:${type}`], rows);
  const guard = await follow(t, typed("integer", ann), ["append-only"]);
  const row = ["1.00", "Eve", "10.00"];
  assert.deepEqual((await guard.scan(typed("numeric(9,2)", row), [write(row)])).changes, [
    "changed 1 (owner): append-only",
  ]);
});

test("deleting a row and inserting it again does not free a fixed column", async (t) => {
  const guard = await follow(t, deeds(ann, bob), ["fixed:price"]);
  const { changes } = await guard.stream(remove("1"), write(["1", "Ann", "0"]), remove("2"), write(["2", "Eve", "20"]));
  assert.deepEqual(changes, ["added 1: fixed", "added 2", "removed 1", "removed 2"]);
});

test("a row that came and went just before a column was dropped may come back only with its fixed value", async (t) => {
  const guard = await follow(t, deeds(), ["fixed:price"]);
  const narrow = (...rows: Row[]) => memoryTable(["id", "price"], rows);
  await guard.scan(narrow(), [relation("id", "owner", "price"), write(ann), write(bob), remove("1"), remove("2")]);
  const rows = [
    ["1", "10"],
    ["2", "Bob"],
  ];
  const { changes } = await guard.scan(
    narrow(...rows),
    rows.map((row) => write(row)),
  );
  assert.deepEqual(changes, ["added 1", "added 2: fixed"]);
});

const taxed = (...rows: Row[]) => memoryTable(["id", "price", { name: "tax", type: "text", isGenerated: true }], rows);

test("a generated column, which the stream does not send, is neither a gap nor a missed change", async (t) => {
  const guard = await follow(t, taxed(["1", "10", "1"], ["2", "20", "2"]));
  const { changes, alarms } = await guard.scan(taxed(["1", "30", "3"], ["2", "20", "9"]), [write(["1", "30"])]);
  assert.deepEqual([changes, alarms], [["changed 1 (price)", "changed 2 (tax)"], []]);
});

test("a streamed write does not free a fixed generated column, whose old value is no longer kept", async (t) => {
  const guard = await follow(t, taxed(["1", "10", "1"]), ["fixed:tax"], { keep: true });
  await guard.stream(write(["1", "30"]), write(["2", "20"]));
  assert.deepEqual(guard.keptValues(), ['["1","30",null]', '["2","20",null]']);
  assert.deepEqual((await guard.scan(taxed(["1", "30", "3"], ["2", "20", "2"]))).changes, ["changed 1 (tax): fixed"]);
});

test("a row that comes back without its fixed generated value raises an alarm, if that value was known", async (t) => {
  const guard = await follow(t, taxed(["1", "10", "1"]), ["fixed:tax"]);
  const { changes } = await guard.stream(
    remove("1"),
    write(["1", "10"]),
    write(["2", "20"]),
    remove("2"),
    write(["2", "20"]),
  );
  assert.deepEqual(changes, ["added 1: fixed", "added 2", "added 2", "removed 1", "removed 2"]);
});

test("a write leaves its row's content guarded, unless it points to other content", async (t) => {
  const scans = (...rows: Row[]) => memoryTable(["id", "owner", "scan", createContentColumn("scan")], rows);
  const guard = await follow(t, scans(["1", "Ann", "a", "aa"], ["2", "Bob", "b", "bb"]));
  const { changes, alarms } = await guard.scan(scans(["1", "Eve", "a", "ff"], ["2", "Bob", "c", "cc"]), [
    write(["1", "Eve", "a"]),
    write(["2", "Bob", "c"]),
  ]);
  assert.deepEqual([changes, alarms], [["changed 1 (owner)", "changed 1 (scan (content))", "changed 2 (scan)"], []]);
});

test("a value that the guard never had is no change when it is first sent", async (t) => {
  const guard = await follow(t, deeds());
  const { changes } = await guard.stream(write(["1", undefined, "10"]), write(["1", "Ann", "11"]));
  assert.deepEqual(changes, ["added 1", "changed 1 (price)"]);
});

test("each streamed write uses only its own voucher, in whatever order they came", async (t) => {
  const guard = await follow(t, deeds(ann, bob), [], { vouchToken: "00" });
  addVouchers(
    guard.state,
    { key: "1", values: { price: 12 } },
    { key: "1", values: { price: 11 } },
    { key: "2", values: { owner: "Eve" } },
    { key: "2", removed: true },
  );
  const prices = ["11", "12", "11"].map((price) => write(["1", "Ann", price]));
  const { changes } = await guard.stream(...prices, remove("2"), write(["2", "Eve", null]));
  assert.deepEqual(changes, [
    "added 2",
    "changed 1 (price)",
    "changed 1 (price)",
    "changed 1 (price): unvouched",
    "removed 2",
  ]);
});

test("a table without a key is not followed by its writes", async (t) => {
  const notes = (...rows: Row[]) => memoryTable(["line"], rows, { key: [] });
  const guard = await follow(t, notes(["a"]));
  const { changes } = await guard.scan(notes(["a"], ["b"]), [write(["b"])]);
  assert.match(changes.join(), /^added [0-9a-f]{16}-1$/);
});
