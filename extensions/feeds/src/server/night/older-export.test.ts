import assert from "node:assert/strict";
import { test } from "node:test";
import type { StoredNight } from "../store/feed-store.ts";
import { isOlderExport } from "./older-export.ts";

const nightOf = (day: number, digest: string, more: Partial<StoredNight> = {}) => {
  const exportedAt = `2026-01-0${day}T02:00:00Z`;
  const night = { state: "taken", name: digest, digest, exportedAt, startedAt: exportedAt, writtenAtMs: day };
  return { ...night, ...more } as StoredNight;
};
const nights = [nightOf(5, "monday"), nightOf(6, "tuesday")];
const full = { isFull: true, hasOwnFolder: false };
const changes = { isFull: false, hasOwnFolder: false };

test("an export is older by its time, or because it is a copy of one before the last", () => {
  assert.equal(isOlderExport(nightOf(7, "wednesday"), nights, full), false);
  assert.equal(isOlderExport(nightOf(7, "tuesday"), nights, full), false);
  assert.equal(isOlderExport(nightOf(4, "sunday"), nights, full), true);
  assert.equal(isOlderExport(nightOf(7, "monday"), nights, changes), true);
  assert.equal(isOlderExport(nightOf(7, "monday"), nights, { ...full, hasOwnFolder: true }), true);
  assert.equal(isOlderExport(nightOf(6, "monday", { writtenAtMs: 5 }), nights, full), true);
});

test("a full export that was written anew is not older for being like an earlier one", () => {
  assert.equal(isOlderExport(nightOf(7, "monday"), nights, full), false);
  assert.equal(
    isOlderExport(nightOf(7, "monday", { name: "wednesday" }), nights, { ...full, hasOwnFolder: true }),
    false,
  );
});

test("a dated set is older by its date, and a mistyped year makes no later set older", () => {
  const dated = [nightOf(5, "a", { set: "2026-01-05" }), nightOf(6, "b", { set: "2062-01-06" })];
  assert.equal(isOlderExport(nightOf(7, "c", { set: "2026-01-04" }), dated, changes), true);
  assert.equal(isOlderExport(nightOf(1, "c", { set: "2026-01-07" }), dated, changes), false);
});
