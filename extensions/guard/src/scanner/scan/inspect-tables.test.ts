// When the stream is enough, which gaps raise an alarm, and what happens to a table that cannot be read.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import {
  createMemoryScanner,
  type MemoryScanner,
  type MemoryTable,
  memoryTable,
  type StepInput,
  type StreamInput,
} from "../../../test-kit/memory-scanner.ts";
import { parseRules } from "../../../test-kit/scan-outcome.ts";
import type { GuardSettings } from "../guard-settings.ts";
import { createTableFault, unreadableSourceError } from "../sources/snapshot.ts";
import type { PartitionChange } from "../stream/table-stamps.ts";

const deeds = (owner = "Ann", overrides: Partial<MemoryTable> = {}): MemoryTable =>
  memoryTable(["id", "owner"], [["1", owner]], overrides);
const liens = memoryTable(["id"], [["1"]], { name: "liens", id: "2" });
const denied = { fault: createTableFault("The login may not read it.") };
const locked = { fault: createTableFault("It is locked.", { code: "55P03" }) };
const partition = (change: PartitionChange["change"], name = "p1"): PartitionChange => ({ name, change });

/** Guards `liens` and then `deeds`, so that a check of only the first table would miss `deeds`. */
async function scanOnce(t: TestContext, settings: Partial<GuardSettings> = {}): Promise<MemoryScanner["step"]> {
  const tables = ["liens", "deeds"].map((name) => ({ name, rules: [] }));
  const { step } = createMemoryScanner(t, { tables, ...settings });
  const first = await step([liens, deeds()], { stream: { isNewSlot: true, covered: { isAltered: true } } });
  assert.deepEqual(first.alarms, [], "a first scan has no gap");
  return (others, input) => step([liens, others].flat(), input);
}

const view = { kind: "view", name: "shown", text: "" } as const;
const trigger = { kind: "trigger", name: "audit", text: "" } as const;
const needingScans: [why: string, table: MemoryTable[], input: StepInput][] = [
  ["a scan is asked for", [deeds("Eve")], { kind: "scan" }],
  ["the slot is not made yet", [deeds("Eve")], { stream: { isSlotPending: true } }],
  ["the slot is new", [deeds("Eve")], { stream: { isNewSlot: true } }],
  ["the settings changed", [deeds("Eve")], { settings: {} }],
  ["the last scan pinned no catalogue", [deeds("Eve")], { isUpgraded: true }],
  ["the publication changed", [deeds("Eve")], { stream: { coverage: { isRepublished: true } } }],
  ["the table left the publication", [deeds("Eve")], { stream: { covered: { isFollowed: false } } }],
  ["the table joined the publication", [deeds("Eve")], { stream: { covered: { wasFollowed: false } } }],
  ["the table was altered", [deeds("Eve")], { stream: { covered: { isAltered: true } } }],
  ["a partition was made", [deeds("Eve")], { stream: { covered: { partitions: [partition("made")] } } }],
  ["the table's definition raises an alarm", [deeds("Eve", { definitions: [trigger] })], {}],
  ["the table has a new column", [memoryTable(["id", "owner", "tax"], [["1", "Eve", "1"]])], {}],
  ["there is a new view", [deeds("Eve")], { snapshot: { definitions: [view] } }],
];
for (const [why, tables, input] of needingScans)
  test(`the rows are scanned, and not only the stream read, if ${why}`, async (t) => {
    const { kind, changes } = await (await scanOnce(t))(tables, { kind: "stream", stream: {}, ...input });
    assert.equal(kind, "scan");
    assert.match(changes.join(), /^changed 1 \(owner\)/);
  });

test("a step that needs only the stream reads no table", async (t) => {
  const step = await scanOnce(t);
  const { kind, alarms, notices, finishedTables } = await step(deeds("Eve", { readError: new Error("read") }), {
    kind: "stream",
    stream: {},
  });
  assert.deepEqual([kind, alarms, notices, finishedTables.length], ["stream", [], [], 2]);
});

test("a key that has become the primary key of a table is scanned at once", async (t) => {
  const { step } = createMemoryScanner(t);
  await step(deeds("Ann", { key: [] }));
  assert.equal((await step(deeds(), { kind: "stream", stream: {} })).kind, "scan");
});

// The row was changed without a streamed write. That is `unstreamed` only if the stream should have shown it.
const gaps: [behavior: string, stream: StreamInput, alarms: string[], isUnstreamed: boolean][] = [
  ["a complete stream has no gap", {}, [], true],
  [
    "a lost slot is a gap",
    { gap: "slot-lost", isNewSlot: true, result: { isComplete: false } },
    ["gap-slot-lost"],
    false,
  ],
  ["a late commit is a gap", { result: { gap: "late", isComplete: false } }, ["gap-late"], false],
  ["an incomplete publication is a gap", { coverage: { fault: "no deletes" } }, ["gap-publication"], true],
  ["a slot that was made late is a gap", { isNewSlot: true }, ["gap-slot-waiting"], true],
  ["an altered table is a gap", { covered: { isAltered: true } }, ["gap-table deeds"], true],
  ["a table that was made anew is a gap", { covered: { isContinuous: false } }, ["gap-table deeds"], false],
  [
    "a table that was not followed before has no gap",
    { covered: { wasFollowed: false, isContinuous: false } },
    [],
    false,
  ],
  [
    "a gap of the stream is not repeated for its tables",
    { gap: "slot-moved", covered: { isAltered: true } },
    ["gap-slot-moved"],
    true,
  ],
  [
    "each partition that was moved or rewritten is a gap",
    { covered: { partitions: [partition("moved"), partition("made", "p2"), partition("rewritten", "p3")] } },
    ["gap-partition deeds p1", "gap-partition deeds p3"],
    true,
  ],
  [
    "an altered table explains a rewritten partition, but not a moved one",
    { covered: { isAltered: true, partitions: [partition("rewritten"), partition("moved", "p2")] } },
    ["gap-table deeds", "gap-partition deeds p2"],
    true,
  ],
  [
    "a partition's gap explains writes that could not be applied",
    { covered: { partitions: [partition("moved")] }, messages: [{ kind: "row", relationId: 1, before: ["9"] }] },
    ["gap-partition deeds p1"],
    false,
  ],
];
for (const [behavior, stream, expected, isUnstreamed] of gaps)
  test(behavior, async (t) => {
    const { alarms, changes, streamRead } = await (await scanOnce(t))(deeds("Eve"), { stream });
    assert.deepEqual([alarms, changes], [expected, [`changed 1 (owner)${isUnstreamed ? ": unstreamed" : ""}`]]);
    assert.equal(streamRead?.gap, expected[0]?.split(" ")[0]?.slice("gap-".length) ?? null);
  });

for (const [what, rows, change] of [
  [
    "came",
    [
      ["1", "Ann"],
      ["2", "Bob"],
    ],
    "added 2",
  ],
  ["went", [], "removed 1"],
] as const)
  test(`a new partition is an alarm, and no longer a notice, if a row ${what} unseen`, async (t) => {
    const { step } = createMemoryScanner(t);
    await step(deeds("Ann", { partitions: [] }));
    const partitions = ["p0", "p1"].map((name) => ({ id: name, name }));
    const stream = { covered: { partitions: [partition("made")] } };
    const { changes, alarms, notices } = await step(deeds("Ann", { rows, partitions }), { stream });
    const aboutPartitions = notices.filter((notice) => notice.startsWith("partition-"));
    assert.deepEqual(
      [changes, alarms, aboutPartitions],
      [[change], ["gap-partition deeds p1"], ["partition-added deeds p0"]],
    );
  });

for (const names of [
  ["deeds", "liens"],
  ["liens", "deeds"],
])
  test(`a partition's gap replaces only its own table's notice, among ${names.join(" and ")}`, async (t) => {
    const { step } = createMemoryScanner(t, { tables: names.map((name) => ({ name, rules: [] })) });
    const tables = (partitions: MemoryTable["partitions"]) => [deeds("Ann", { partitions }), { ...liens, partitions }];
    await step(tables([]));
    const stream = { covered: { partitions: [partition("moved")] } };
    assert.deepEqual((await step(tables([{ id: "3", name: "p1" }]), { stream })).notices, ["partition-added liens p1"]);
  });

test("a partition's gap removes no other notice", async (t) => {
  const stream = { isWalRetentionBounded: false, covered: { partitions: [partition("moved")] } };
  assert.deepEqual((await (await scanOnce(t))(deeds(), { stream })).notices, ["slot-unbounded"]);
});

test("an incomplete publication is reported by scans, and not by every read of the stream", async (t) => {
  const step = await scanOnce(t);
  assert.deepEqual((await step(deeds(), { kind: "stream", stream: { coverage: { fault: "no deletes" } } })).alarms, []);
});

test("a slot that waits for a transaction is only noted", async (t) => {
  const { alarms, notices, streamRead } = await (await scanOnce(t))(deeds(), { stream: { isSlotPending: true } });
  assert.deepEqual([alarms, notices, streamRead], [[], ["gap-slot-waiting"], undefined]);
});

test("a table outside the publication is noted, left out by a read of the stream, and compared by the next scan", async (t) => {
  const step = await scanOnce(t);
  const stream = { covered: { isFollowed: false, wasFollowed: false, isContinuous: false } };
  const { kind, alarms, notices, scan } = await step(deeds("Eve"), { kind: "stream", stream });
  assert.deepEqual([kind, alarms, notices], ["stream", [], ["table-unfollowed deeds"]]);
  assert.deepEqual(
    scan.tables.map(({ name }) => name),
    ["liens"],
  );
  assert.deepEqual((await step(deeds("Eve"), { stream })).changes, ["changed 1 (owner)"]);
});

test("changes outside the tables reach the report", async (t) => {
  const definitions = [view, trigger];
  const { alarms, notices } = await (await scanOnce(t))(deeds(), { snapshot: { definitions } });
  assert.deepEqual([alarms, notices], [["definition-added trigger audit"], ["definition-added view shown"]]);
});

const failures: [what: string, tables: MemoryTable[], reason: string, message: RegExp][] = [
  ["is gone", [], "table-missing", /who dropped/],
  ["may not be read", [deeds("Ann", denied)], "table-unreadable", /may not read/],
  [
    "fails while it is read",
    [deeds("Ann", { readError: createTableFault("A page is bad.") })],
    "table-unreadable",
    /page/,
  ],
];
for (const [what, tables, reason, message] of failures)
  test(`a table that ${what} raises an alarm at each scan, and is compared when it is back`, async (t) => {
    const step = await scanOnce(t);
    for (const _ of ["first", "second"]) {
      const { alarms, changes, faults, scan } = await step(tables);
      assert.deepEqual([alarms, changes, scan.tables.length], [[`${reason} deeds`], [], 1]);
      assert.match(faults.get("deeds") ?? "", message);
    }
    assert.deepEqual((await step(deeds("Eve"))).changes, ["changed 1 (owner)"]);
  });

test("a lost connection ends the scan, instead of being reported as one table's fault", async (t) => {
  const step = await scanOnce(t);
  await assert.rejects(step(deeds("Ann", { readError: unreadableSourceError("the connection was lost.") })), {
    code: "UNAVAILABLE_STORAGE",
  });
});

test("a read of the stream reports a table that has just become unreadable, and then leaves it to scans", async (t) => {
  const step = await scanOnce(t);
  const outcomes = [];
  for (const table of [deeds("Ann", denied), deeds("Ann", locked), deeds("Eve"), deeds("Eve")]) {
    const { kind, alarms, scan } = await step(table, { kind: "stream", stream: {} });
    outcomes.push([kind, alarms, scan.tables.length]);
  }
  assert.deepEqual(outcomes, [["scan", ["table-unreadable deeds"], 1], ...Array(3).fill(["stream", [], 1])]);
});

test("a missing table that is back is scanned at once, without the writes that it had meanwhile", async (t) => {
  const step = await scanOnce(t);
  await step([]);
  const messages = [{ kind: "row", relationId: 1, after: ["2", "Bob"] }] as const;
  const { kind, changes, alarms } = await step(deeds("Eve"), { kind: "stream", stream: { messages } });
  assert.deepEqual([kind, changes, alarms], ["scan", ["changed 1 (owner)"], ["gap-table deeds"]]);
});

test("a locked table makes a read of the stream try again, and a scan raise an alarm", async (t) => {
  const step = await scanOnce(t);
  await assert.rejects(step(deeds("Ann", locked), { kind: "stream", stream: {} }), {
    code: "UNAVAILABLE_STORAGE",
    message: /deeds is locked/,
  });
  assert.deepEqual((await step(deeds("Ann", locked), { stream: {} })).alarms, ["table-unreadable deeds"]);
});

test("a table that was never readable is a notice only if it was known as such when the guard was added", async (t) => {
  const tables = [
    { name: "deeds", rules: [], isWithheld: true },
    { name: "liens", rules: [] },
  ];
  const { step } = createMemoryScanner(t, { tables });
  const first = await step([deeds("Ann", denied), { ...liens, ...denied }]);
  assert.deepEqual([first.alarms, first.notices], [["table-unreadable liens"], ["table-unreadable deeds"]]);
  await step([deeds(), liens]);
  assert.deepEqual((await step([deeds("Ann", denied), liens])).alarms, ["table-unreadable deeds"]);
});

const pinnedNames = ({ catalogue }: Awaited<ReturnType<MemoryScanner["step"]>>) =>
  catalogue.tables.map(({ name }) => name);

test("of a whole database, a dropped table raises one alarm, and is noted until new settings omit it", async (t) => {
  const step = await scanOnce(t, { all: true, tables: [] });
  const outcomes = [];
  const changes: StepInput["settings"][] = [{}, undefined, { tables: [{ name: "deeds", rules: [] }] }, { tables: [] }];
  for (const settings of changes) {
    const outcome = await step([], settings && { settings });
    outcomes.push([outcome.alarms, outcome.notices, pinnedNames(outcome).includes("deeds")]);
  }
  assert.deepEqual(outcomes, [
    [["table-missing deeds"], [], true],
    [[], ["table-missing deeds"], true],
    [[], ["table-missing deeds"], true],
    [[], [], false],
  ]);
});

const stillAlarming: [what: string, rules: string[], first: MemoryTable[], second: MemoryTable[], reason: string][] = [
  ["a dropped table that has a rule", ["append-only"], [], [], "table-missing"],
  ["an unreadable table", [], [deeds("Ann", denied)], [deeds("Ann", denied)], "table-unreadable"],
  ["an unreadable table that is then dropped", [], [deeds("Ann", denied)], [], "table-missing"],
];
for (const [what, rules, first, second, reason] of stillAlarming)
  test(`of a whole database, ${what} raises a second alarm`, async (t) => {
    const step = await scanOnce(t, { all: true, tables: [{ name: "deeds", rules: parseRules(...rules) }] });
    await step(first);
    assert.deepEqual((await step(second)).alarms, [`${reason} deeds`]);
  });

for (const [source, id, alarms] of [
  ["the same database", undefined, ["table-replaced deeds"]],
  ["a restored database", "restored", []],
] as const)
  test(`a missing table that returns with another id in ${source} raises ${alarms.length} alarms`, async (t) => {
    const step = await scanOnce(t);
    await step([], { snapshot: { id } });
    assert.deepEqual((await step(deeds("Ann", { id: "7" }), { snapshot: { id } })).alarms, alarms);
  });
