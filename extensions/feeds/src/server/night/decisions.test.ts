// The conditions under which a night changes a record without a person.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { StoredAlarm } from "../store/feed-store.ts";
import { alarmKindOf, type ComparedCandidate, type Different, mayPassAsCorrection, standsFor } from "./apply-export.ts";
import { hasManyNewRecords } from "./take-night.ts";

const item = { record: { number: "1", holders: [] }, files: [], isRemoved: false, fingerprint: "a" };
const field = { part: "field", name: "price" } as const;

function markedChange(comparison: Partial<Different> = {}): ComparedCandidate {
  const plain = { kind: "different", version: "1", differences: [field], isEarlierVersion: false } as const;
  return { item, fingerprint: "a", isCorrection: true, comparison: { ...plain, ...comparison } };
}

test("a mark excuses changed values, and nothing else", () => {
  assert.ok(mayPassAsCorrection(markedChange(), false));
  const others: Record<string, ComparedCandidate> = {
    "no mark": { ...markedChange(), isCorrection: false },
    "another file": markedChange({ differences: [field, { part: "file" }] }),
    "a deletion": { ...markedChange(), item: { ...item, isRemoved: true } },
    "a removed record that returns": markedChange({ differences: [{ part: "record" }] }),
    "a signed record": markedChange({ obstacle: "signed" }),
    "an earlier version": markedChange({ isEarlierVersion: true }),
    "what a search would miss": markedChange({ mayConceal: true }),
    "what shows more": markedChange({ mayDisclose: true }),
  };
  for (const [name, candidate] of Object.entries(others)) assert.ok(!mayPassAsCorrection(candidate, false), name);
  assert.ok(!mayPassAsCorrection(markedChange(), true), "an older export");
  assert.ok(!mayPassAsCorrection(markedChange(), false, { state: "open" } as StoredAlarm), "an alarm");
});

test("a rejection stands for its difference, unless the person has decided something else", () => {
  const rejected = { state: "rejected", recordKey: "a" } as StoredAlarm;
  const vanished = { ...markedChange(), item: { ...item, isRemoved: true } };
  assert.equal(standsFor({ ...rejected, isLoss: true }, vanished), true);
  assert.equal(standsFor({ ...rejected, isLoss: true }, { ...vanished, row: 7 }), false, "now marked as deleted");
  const shielded = markedChange({ obstacle: "erased" });
  assert.equal(standsFor({ ...rejected, isLoss: true, isLossGuessed: true }, { ...vanished, row: 7 }), true);
  assert.equal(standsFor(rejected, shielded), true);
  assert.equal(standsFor({ state: "rejected" } as StoredAlarm, shielded), false, "without a record's key");
});

test("a changed file names the alarm, whatever else has changed", () => {
  assert.equal(alarmKindOf(markedChange({ differences: [field, { part: "file" }] })), "file");
});

test("a large export is no backlog if only the cache lacks its records", async () => {
  const page = Array.from({ length: 20_000 }, () => ({ item }));
  function isBacklog(kind: string) {
    const target = { compare: async (items: unknown[]) => items.map(() => ({ kind })) };
    return hasManyNewRecords(
      { target, scratch: { readPages: () => [page] } } as never,
      { unknownCount: page.length } as never,
    );
  }
  assert.equal(await isBacklog("absent"), true);
  assert.equal(await isBacklog("same"), false);
});
