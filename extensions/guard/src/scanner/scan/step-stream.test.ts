import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createScanState, readOutcome, signScanHash } from "../../../test-kit/scan-outcome.ts";
import { createScriptedPostgres, encodeMessage } from "../../../test-kit/scripted-postgres.ts";
import { readLastScan } from "../state/stored-scans.ts";
import type { StreamPosition } from "../stream/replication-slot.ts";
import { runStep } from "./run-step.ts";

const relation = encodeMessage("R", 1, "public\0deeds\0d\0\x02", "\x01id\0", 23, 0, "\0owner\0", 25, 0);
const insert = encodeMessage("I", 1, "N\0\x02t", 1, "7", "t", 3, "Ana");

/** A guard that has scanned the empty tables `deeds` and `liens`, and follows their stream. */
async function follow(t: TestContext) {
  const state = createScanState(t);
  const server = createScriptedPostgres({
    relations: ["public.deeds#1", "public.liens#2"],
    published: ["1", "2"].map((id) => [id, "r1", "t"]),
    tables: ["1", "2"].map((id) => [id, "r", "d", "t", "t"]),
  });
  const tables = ["deeds", "liens"].map((name) => ({ name, rules: [] }));
  const source = "postgres://db.invalid/land";
  state.write("settings", { name: "county", secret: "ab".repeat(32), source, tables, publication: "deeds" });
  async function step(kind: "scan" | "stream") {
    await runStep({ state, drivers: server.drivers, lastScan: readLastScan(state), signScanHash }, { kind });
    return readOutcome(state);
  }
  await step("scan");
  /** Commits the transaction 100. */
  function commit(...messages: Buffer[]): void {
    const all = [encodeMessage("B", 0x180n, 0n, 100), ...messages, encodeMessage("C")];
    Object.assign(server.facts, { snapshot: "101:101:", position: "0/200", messages: all });
  }
  return { ...server, state, step, commit };
}

test("a quiet stream stores no scan, but moves the guard's place and the slot", async (t) => {
  const { step, commit, state, slotCalls, openConnections } = await follow(t);
  commit();
  assert.equal((await step("stream")).scan.number, 1);
  assert.deepEqual([state.read<StreamPosition>("place")?.done, slotCalls.at(-1)], ["0/200", "advance 0/200"]);
  assert.equal(openConnections(), 0);
});

test("a streamed change of any one table is stored, with the stream's position", async (t) => {
  const { step, commit } = await follow(t);
  commit(relation, insert);
  const { scan, changes, alarms } = await step("stream");
  assert.deepEqual([scan.number, scan.kind, changes, alarms], [2, "stream", ["added 7"], []]);
  assert.deepEqual(scan.stream, { position: "0/200", gap: null });
});

test("an alarm of the stream is stored, even if no row changed", async (t) => {
  const { step, commit, facts } = await follow(t);
  commit();
  facts.messages.unshift(encodeMessage("B", 0x170n, 0n, 99), encodeMessage("C"));
  const { scan, changes, alarms } = await step("stream");
  assert.deepEqual([scan.number, scan.kind, changes, alarms], [2, "stream", [], ["gap-late"]]);
});

test("while a lost slot cannot be made again, the stream waits and a scan reports the gap", async (t) => {
  const { step, facts } = await follow(t);
  facts.slot = () => undefined;
  facts.failure = { query: /pg_create_logical_replication_slot/, code: "55P03" };
  assert.equal((await step("stream")).scan.number, 1);
  assert.deepEqual((await step("scan")).alarms, ["gap-slot-lost"]);
});

test("the slot keeps the changes of a step that could not be stored", async (t) => {
  const { step, commit, state, drivers, slotCalls } = await follow(t);
  commit(relation, insert);
  const signScanHash = () => Promise.reject(new Error("The key is gone."));
  await assert.rejects(
    runStep({ state, drivers, lastScan: readLastScan(state), signScanHash }, { kind: "stream" }),
    /key is gone/,
  );
  assert.ok(!slotCalls.includes("advance 0/200"));
  assert.deepEqual((await step("stream")).changes, ["added 7"]);
});
