import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { createFeedFacts } from "./feed-facts.ts";
import { type AlarmDetails, recordKeyOf, type StoredAlarm } from "./feed-store.ts";

const hashText = (text: string): string => hash("sha256", text);
const alarmOf = (number: string) => ({ state: "open", recordKey: recordKeyOf(hashText, "deeds", number) }) as const;

function createFacts(alarms: Partial<StoredAlarm>[], details?: Partial<AlarmDetails>) {
  const reads = { count: 0 };
  const facts = createFeedFacts({
    countAlarmChanges: async () => alarms.length,
    async listAlarms() {
      reads.count += 1;
      return alarms as StoredAlarm[];
    },
    readAlarmDetails: async () => details as AlarmDetails | undefined,
    readLines: async () => undefined,
    listNights: async () => [],
    readListPage: async <T>(_: string, page: number) => [[["1", "a"]], [["2", "b"]]][page] as T[] | undefined,
    loadHasher: async () => hashText,
    findDefinition: async () => undefined,
  });
  async function listReviewed(): Promise<string[]> {
    const numbers = ["1", "2", "3"];
    const answers = await Array.fromAsync(numbers, (number) => facts.hasOpenAlarm("deeds", number));
    return numbers.filter((_, index) => answers[index]);
  }
  return { facts, reads, listReviewed };
}

test("an open alarm counts, a group without a list does not, and the alarms are read once for each change", async () => {
  const alarms: Partial<StoredAlarm>[] = [
    alarmOf("1"),
    { ...alarmOf("2"), state: "rejected" },
    { state: "open", count: 300 },
  ];
  const { reads, listReviewed } = createFacts(alarms);
  assert.deepEqual(await listReviewed(), ["1"]);
  alarms.push(alarmOf("3"));
  assert.deepEqual(await listReviewed(), ["1", "3"]);
  assert.equal(reads.count, 2);
});

test("an alarm of version 0.5.0 counts by its details, and for every record if those are deleted", async () => {
  assert.deepEqual(await createFacts([{ state: "open" }], { number: "2" }).listReviewed(), ["2"]);
  assert.deepEqual(await createFacts([{ state: "open" }]).listReviewed(), ["1", "2", "3"]);
});

test("a group's members count if they are withdrawn, or once their loss is accepted", async () => {
  const listReviewed = (alarm: Partial<StoredAlarm>): Promise<string[]> =>
    createFacts([{ kind: "file", count: 2, hasMembers: true, ...alarm }]).listReviewed();
  assert.deepEqual(await listReviewed({ state: "open", isWithdrawal: true }), ["1", "2"]);
  assert.deepEqual(await listReviewed({ state: "open" }), []);
  assert.deepEqual(await listReviewed({ state: "accepted" }), ["1", "2"]);
  assert.deepEqual(await listReviewed({ state: "accepted", kind: "changed" }), []);
  assert.deepEqual(await listReviewed({ state: "accepted", kind: "changed", isWithdrawal: true }), ["1", "2"]);
  assert.deepEqual(await listReviewed({ state: "accepted", count: 3 }), ["1", "2", "3"], "a page is lost");
  assert.deepEqual(await listReviewed({ state: "rejected", isWithdrawal: true }), []);
});

test("a kind whose mapping is lost counts as guessed", async () => {
  assert.ok(await createFacts([]).facts.isKindGuessed({ written: "feed a", current: "feed b" }, { kind: "deed" }));
});
