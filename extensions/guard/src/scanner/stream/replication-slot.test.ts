import assert from "node:assert/strict";
import { test } from "node:test";
import { createScriptedPostgres, encodeMessage, type PostgresFacts } from "../../../test-kit/scripted-postgres.ts";
import type { CoverageRecord, StreamCoverage } from "./coverage.ts";
import { checkReplicationServer, dropSlot, openReplicationStream, type StreamPosition } from "./replication-slot.ts";

type Facts = Partial<PostgresFacts>;

const source = "postgres://db.invalid/land";
const settings = { name: "county", secret: "00", source, tables: [], publication: "deeds" };
/** The last step saw the transactions up to 99, but for 98. */
const last: StreamPosition = { snapshot: "98:100:98", version: "p1", isWhole: true, read: "0/180", done: "0/100" };
const noSlot = { slot: () => undefined };

async function open(facts: Facts, place: StreamPosition | undefined) {
  const server = createScriptedPostgres({ snapshot: "102:104:102", position: "0/300", ...facts });
  return { ...server, stream: await openReplicationStream(settings, server.drivers, place) };
}

/** Returns the result, and the kind and transaction of each message that was passed on. */
async function read(
  facts: Facts,
  place: StreamPosition | undefined,
  now: Partial<CoverageRecord> = {},
  isRepublished = false,
) {
  const { stream, mark, isInTransaction } = await open(facts, place);
  const covering = { snapshot: mark().xidSnapshot, version: "p1", isWhole: true, ...now };
  const coverage: StreamCoverage = {
    position: mark(),
    record: covering,
    isRepublished,
    fault: undefined,
    tables: new Map(),
  };
  const taken: string[] = [];
  const result = await stream.read(coverage, ({ kind }, xid) => taken.push(`${kind} ${xid}`));
  assert.ok(!isInTransaction(), "an open transaction would hold back the server's VACUUM");
  return { ...result, taken };
}

function transaction(xid: number, commit: bigint): Buffer[] {
  return [encodeMessage("B", commit, 0n, xid), encodeMessage("I", 1, "N\0\x01n"), encodeMessage("C")];
}

for (const [what, facts, message] of [
  ["a standby", { isStandby: "t" }, /is a standby/],
  ["a server without logical replication", { walLevel: "replica" }, /wal_level = logical/],
  ["a server whose disk a slot could fill", { walBound: "-1" }, /max_slot_wal_keep_size/],
  ["a login that may not replicate", { mayReplicate: false }, /says: scripted.* may replicate.*rds_replication/],
] as const)
  test(`no slot is made, or made again, on ${what}`, async () => {
    const { drivers, slotCalls, openConnections } = createScriptedPostgres({ ...facts, ...noSlot });
    await assert.rejects(checkReplicationServer(settings, drivers), { code: "USAGE", message });
    for (const place of [undefined, last])
      await assert.rejects(openReplicationStream(settings, drivers, place), { code: "USAGE", message });
    assert.deepEqual([slotCalls, openConnections()], [[], 0]);
  });

test("no first slot is made without a publication, but a lost one is replaced", async () => {
  const { drivers, slotCalls } = createScriptedPostgres({ publication: undefined, ...noSlot });
  await assert.rejects(openReplicationStream(settings, drivers, undefined), {
    code: "USAGE",
    message: /no publication deeds/,
  });
  assert.deepEqual(slotCalls, []);
  assert.equal((await openReplicationStream(settings, drivers, last)).gap, "slot-lost");
});

test("a slot that works is followed on, even after its bound was lifted", async () => {
  assert.equal((await open({}, last)).stream.isWalRetentionBounded, true);
  assert.equal((await open({ walBound: "-1" }, last)).stream.isWalRetentionBounded, false);
});

for (const [what, facts, gap] of [
  ["is where the last step left it", {}, undefined],
  ["is behind the last step", { slot: () => ["f", "reserved", "0/FF"] }, undefined],
  ["has seen no transaction since", { snapshot: last.snapshot }, undefined],
  ["was dropped", noSlot, "slot-lost"],
  ["has no position", { slot: () => ["f", "reserved", null] }, "slot-lost"],
  ["has lost its log", { slot: () => ["f", "lost", "0/100"] }, "slot-lost"],
  ["was advanced by somebody else", { slot: () => ["f", "reserved", "0/101"] }, "slot-moved"],
  ["is on a server that was restored", { snapshot: "99:99:" }, "slot-moved"],
] satisfies [string, Facts, string | undefined][])
  test(`a slot that ${what} ${gap ? `is made anew, with the gap ${gap}` : "is kept"}`, async () => {
    const { stream, slotCalls } = await open(facts, last);
    assert.deepEqual([stream.gap, stream.isNewSlot, stream.isSlotPending], [gap, gap !== undefined, false]);
    assert.deepEqual(slotCalls, gap ? ["drop", "create"] : []);
    const result = await read(facts, last);
    assert.deepEqual([result.gap, result.isComplete], [gap, gap === undefined]);
  });

test("the first step makes a slot, and has neither a gap nor all changes", async () => {
  const { stream, slotCalls } = await open(noSlot, undefined);
  assert.deepEqual([stream.gap, stream.isNewSlot, slotCalls], [undefined, true, ["drop", "create"]]);
  const { gap, isComplete, taken } = await read({ messages: transaction(101, 0x200n) }, undefined);
  assert.deepEqual([gap, isComplete, taken], [undefined, false, []]);
});

test("a new slot waits for an open transaction, and any other failure is an error", async () => {
  const failing = (code: string) => open({ failure: { query: /pg_create_logical/, code } }, undefined);
  assert.equal((await failing("55P03")).stream.isSlotPending, true);
  await assert.rejects(failing("53400"), { code: "UNAVAILABLE_STORAGE" });
});

test("a slot that a killed guard still holds is judged when it is free, or after half a minute", async (t) => {
  const answers = [
    ["t", "reserved", "0/100"],
    ["f", "reserved", "0/101"],
  ];
  assert.equal((await open({ slot: () => answers.shift() }, last)).stream.gap, "slot-moved");
  let now = 0;
  t.mock.method(performance, "now", () => now);
  function slot(): string[] {
    now += 30_001;
    return ["t", "reserved", "0/100"];
  }
  await open({ slot }, last);
  assert.equal(now, 30_001);
});

test("a step takes the transactions that ended since the last one, and keeps later ones in the slot", async () => {
  const relation = encodeMessage("R", 1, "public\0deeds\0d\0\0");
  const messages = [
    ...[...transaction(99, 0x17fn), relation], // taken by the last step
    ...transaction(98, 0x180n), // was running then
    ...transaction(101, 0x200n),
    ...transaction(102, 0x210n), // is running now
    ...transaction(103, 0x220n),
    ...transaction(104, 0x230n), // began after the snapshot
  ];
  const { taken, position, gap } = await read({ messages }, last);
  assert.deepEqual(taken, ["relation 99", "row 98", "row 101", "row 103"]);
  assert.deepEqual([position.done, position.read, gap], ["0/210", "0/300", undefined]);
  assert.equal((await read({ messages: transaction(101, 0x200n) }, last)).position.done, "0/300");
});

test("a commit that the last step saw in its snapshot but not in the stream is the gap late", async () => {
  assert.equal((await read({ messages: transaction(99, 0x180n) }, last)).gap, "late");
});

test("a changed publication is a gap, unless the slot has one already", async () => {
  assert.equal((await read({ messages: transaction(99, 0x180n) }, last, {}, true)).gap, "publication");
  assert.equal((await read(noSlot, last, {}, true)).gap, "slot-lost");
});

test("the changes are incomplete if the publication lacked a kind of them, then or now", async () => {
  assert.equal((await read({}, { ...last, isWhole: false })).isComplete, false);
  assert.equal((await read({}, last, { isWhole: false })).isComplete, false);
});

test("without a publication nothing is read", async () => {
  const { taken, isComplete } = await read({ messages: transaction(101, 0x200n) }, last, { version: "" });
  assert.deepEqual([taken, isComplete], [[], false]);
});

test("a stream that cannot be read is skipped only if the publication was missing and that is known", async () => {
  const failing = (code: string): Facts => ({ failure: { query: /FETCH/, code } });
  const { gap, isComplete, position } = await read(failing("42704"), last, {}, true);
  assert.deepEqual([gap, isComplete, position.done], ["publication", false, "0/300"]);
  assert.equal((await read(failing("42704"), undefined)).isComplete, false);
  await assert.rejects(read(failing("42704"), last), { code: "UNAVAILABLE_STORAGE" });
  await assert.rejects(read(failing("XX000"), last, {}, true), { code: "UNAVAILABLE_STORAGE" });
});

for (const [what, snapshot, answers] of [
  ["until the snapshot's commits are flushed", "104:104:", ["0/2FF 0/2FF", "0/300 0/400"]],
  ["not at all if no transaction has ended", last.snapshot, ["0/200 0/400"]],
  ["only so long on an idle server", "104:104:", ["0/200 0/200", "0/210 0/210", "0/220 0/220"]],
  ["longer on a busy one", "104:104:", ["0/200 0/400", "0/210 0/400", "0/220 0/400", "0/300 0/400"]],
] as const)
  test(`reading waits ${what}`, async (t) => {
    let asked = 0;
    t.mock.method(performance, "now", () => asked * 1300);
    const flush = () => [...(answers[asked++] ?? "0/999 0/999").split(" "), "200"];
    assert.equal((await read({ snapshot, flush }, last)).position.read, answers.at(-1)?.split(" ")[0]);
  });

test("the slot is advanced to what is done, not to what was read", async () => {
  const { stream, slotCalls } = await open({}, last);
  await stream.advance(last);
  assert.deepEqual(slotCalls, ["advance 0/100"]);
});

test("a guard drops only its own slot, whose name does not give its secret away", async (t) => {
  const { drivers, mark } = createScriptedPostgres();
  const query = t.mock.fn(mark().query);
  const close = t.mock.fn(async () => {});
  for (const secret of ["a".repeat(64), "b".repeat(64)])
    await dropSlot({ ...settings, name: "land-2", secret }, { ...drivers, postgres: async () => ({ query, close }) });
  const names = query.mock.calls.flatMap((call) => call.arguments[1] ?? []);
  assert.deepEqual(names, ["attestry_land_2_ffe054fe", "attestry_land_2_a0fab137"]);
  assert.equal(close.mock.callCount(), 2);
});
