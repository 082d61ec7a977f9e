// Tests which notary has a duty, with a fake clock and with heartbeats that the test can delay.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createPeers, leaderDuty, type Peers } from "./peers.ts";
import type { SealedNotes } from "./sealed-notes.ts";

function setScene(t: TestContext) {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: 1e12 });
  t.mock.method(performance, "now", () => Date.now());
  const table = new Map<string, string>();
  const rows: SealedNotes = {
    read: async () => undefined,
    list: async () => new Map([...table].map(([name, content]) => [name, JSON.parse(content)])),
    write: async (name, value) => void table.set(name, JSON.stringify(value)),
    remove: async (name) => void table.delete(name),
  };
  const cutOff = new Set<Peers>();
  const all: Peers[] = [];
  const database = { isLocked: false };
  async function start(...duties: string[]): Promise<Peers> {
    const list: SealedNotes["list"] = () => (cutOff.has(peers) ? Promise.reject(new Error("cut off")) : rows.list());
    const write: SealedNotes["write"] = (...row) =>
      database.isLocked ? Promise.reject(new Error("locked")) : rows.write(...row);
    const logger = { warn() {} };
    const peers = createPeers({
      heartbeatRows: { ...rows, list, write },
      notes: rows,
      canTakeDuties: () => true,
      logger,
    });
    for (const duty of duties) peers.offerDuty(duty);
    await peers.sendHeartbeat();
    all.push(peers);
    return peers;
  }
  /** Lets seconds pass, and returns which notaries had the duty after each. */
  async function pass(seconds: number, duty = leaderDuty, each = (): void => {}): Promise<string> {
    const holders: string[] = [];
    for (let left = seconds; left > 0; left--) {
      each();
      t.mock.timers.tick(1000);
      await new Promise(setImmediate);
      holders.push(all.flatMap((one, at) => (one.hasDuty(duty) ? "ABC"[at] : [])).join("") || "-");
    }
    return holders.join(" ");
  }
  return { table, cutOff, database, start, pass };
}

test("a duty moves within seconds when its notary is cut off, never overlaps, and does not move back", async (t) => {
  const { cutOff, start, pass } = setScene(t);
  const [first] = [await start(leaderDuty), await start(leaderDuty), await start(leaderDuty, "anchor")];
  assert.equal(await pass(3), "A A A");
  assert.equal(await pass(1, "anchor"), "C");
  cutOff.add(first);
  assert.equal(await pass(8), "A A A A - - B B");
  cutOff.clear();
  assert.equal(await pass(3), "B B B");
  assert.equal(first.status().running, 3);
});

test("a notary that is the last resort has a duty only while no other notary offers it", async (t) => {
  const { cutOff, start, pass } = setScene(t);
  const first = await start(leaderDuty);
  const second = await start(leaderDuty, "backups");
  let isLastResort = true;
  first.offerDuty("backups", { isLastResort: () => isLastResort });
  assert.equal(await pass(3, "backups"), "B B B");
  assert.equal(await pass(1), "A", "its other duties stay");
  isLastResort = false;
  assert.match(await pass(2, "backups"), / A$/);
  isLastResort = true;
  assert.match(await pass(2, "backups"), / B$/); // the other notary learns of a change with its next beat
  cutOff.add(second);
  assert.match(await pass(8, "backups"), /^B .* A$/);
});

test("after an outage of the database one notary leads again", async (t) => {
  const { cutOff, start, pass } = setScene(t);
  for (const one of [await start(leaderDuty), await start(leaderDuty)]) cutOff.add(one);
  assert.match(await pass(20), /- -$/);
  cutOff.clear();
  assert.match(await pass(4), /(A A A|B B B)$/);
});

test("a notary that stops hands over its duties and its unfinished work at once", async (t) => {
  const { table, start, pass } = setScene(t);
  const [first, second] = [await start(leaderDuty), await start(leaderDuty)];
  const taken: unknown[] = [];
  first.publish("outbox", () => "a notice");
  second.onPeerEnded("outbox", (value) => taken.push(value));
  await first.leave();
  const rows = new Map(table);
  assert.equal(await pass(1), "B");
  assert.equal(table.size, 1);
  for (const [name, content] of rows) table.set(name, content);
  await pass(2);
  assert.deepEqual(taken, ["a notice"]);
});

test("replayed heartbeats do not keep a dead notary in the lead", async (t) => {
  const { table, cutOff, start, pass } = setScene(t);
  const first = await start(leaderDuty);
  const [name = ""] = table.keys();
  await start(leaderDuty);
  const beats: string[] = [];
  await pass(10, leaderDuty, () => beats.push(table.get(name) as string));
  cutOff.add(first);
  assert.match(await pass(8, leaderDuty, () => table.set(name, beats.shift() as string)), /- B B B$/);
});

test("when no notary can lead for a minute, each says so and does its duties, until one leads again", async (t) => {
  const { database, start, pass } = setScene(t);
  const [first, second] = [await start(leaderDuty), await start(leaderDuty, "anchor")];
  let tasks = 0;
  second.onHeartbeat(async () => void tasks++);
  database.isLocked = true;
  assert.match(await pass(40), /- -$/);
  assert.equal(tasks, 40);
  assert.match(await pass(30), /( AB){5}$/);
  assert.equal(await pass(1, "anchor"), "B");
  assert.deepEqual([first.isLeaderless(), second.isLeaderless(), first.status().leader], [true, true, undefined]);
  database.isLocked = false;
  assert.match(await pass(5), /( A A A| B B B)$/);
  await pass(60);
  assert.deepEqual([first.isLeaderless(), second.isLeaderless()], [false, false]);
});

test("a leader that appears only briefly does not hide that there is no stable leader", async (t) => {
  const { database, start, pass } = setScene(t);
  const only = await start(leaderDuty);
  let second = 0;
  await pass(120, leaderDuty, () => {
    database.isLocked = second++ % 40 > 0;
  });
  assert.equal(only.isLeaderless(), true);
});

test("restored rows are not inherited again, by the leader, its successor or a later notary", async (t) => {
  const { table, cutOff, start, pass } = setScene(t);
  const taken: string[] = [];
  const startHeir = async (name: string): Promise<Peers> => {
    const heir = await start(leaderDuty);
    heir.onPeerEnded("outbox", (value) => value && taken.push(name));
    return heir;
  };
  const ended = await start(leaderDuty);
  const [name = ""] = table.keys();
  ended.publish("outbox", () => "a notice");
  const [leader, successor] = [await startHeir("leader"), await startHeir("successor")];
  await pass(1);
  // Its last heartbeats are withheld, and replayed one by one after it has stopped.
  const [shown, held] = [table.get(name) as string, [] as string[]];
  for (let left = 3; left > 0; left--) {
    await ended.sendHeartbeat();
    held.push(table.get(name) as string);
    table.set(name, shown);
    cutOff.add(ended);
    await pass(1);
    if (left > 1) cutOff.delete(ended);
  }
  await pass(10);
  const putBack = (row = shown): Promise<string> => {
    table.set(name, row);
    return pass(10);
  };
  for (const row of held) await putBack(row);
  await leader.leave();
  await putBack();
  await pass(120);
  await putBack();
  await startHeir("later");
  await successor.leave();
  await putBack();
  assert.deepEqual(taken, ["leader"]);
  assert.equal(table.has(name), false);
});

test("a stopped notary's values are inherited even if its row is deleted, or after a long outage", async (t) => {
  const { table, cutOff, start, pass } = setScene(t);
  const taken: unknown[] = [];
  const [first, second] = [await start(leaderDuty), await start(leaderDuty)];
  first.publish("outbox", () => "first");
  second.publish("outbox", () => "second");
  second.onPeerEnded("outbox", (value) => taken.push(value));
  await pass(2);
  cutOff.add(first);
  table.clear();
  await pass(10);
  cutOff.add(second);
  await pass(200);
  (await start(leaderDuty)).onPeerEnded("outbox", (value) => taken.push(value));
  await pass(2);
  assert.deepEqual(taken, ["first", "second"]);
});

test("a lease lasts while the heartbeats go on, lapses before the others take over, and never revives", async (t) => {
  const { cutOff, start, pass } = setScene(t);
  const first = await start(leaderDuty);
  await start(leaderDuty);
  const lease = first.currentLease();
  await pass(60);
  lease.check();

  cutOff.add(first);
  assert.equal(await pass(5), "A A A A -");
  assert.equal(lease.signal.aborted, true);
  assert.throws(first.currentLease().check, { code: "UNAVAILABLE_STORAGE" });

  cutOff.clear();
  await pass(1);
  first.currentLease().check();
  assert.throws(lease.check, /another may have taken over/);
});

test("a notary that wakes finds its lease lapsed before any timer has fired", async (t) => {
  const lease = (await setScene(t).start()).currentLease();
  t.mock.method(performance, "now", () => Date.now() + 6000);
  assert.throws(lease.check, /another may have taken over/);
});
