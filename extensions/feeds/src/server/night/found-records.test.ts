import assert from "node:assert/strict";
import { test } from "node:test";
import type { StoredNight } from "../store/feed-store.ts";
import { followFound } from "./found-records.ts";
import type { NightContext } from "./night-context.ts";
import { type NightScratch, openNightScratch } from "./night-scratch.ts";
import { addUnlistedVanished } from "./upgrade/unlisted-vanished.ts";

/** A register with that many imported records, whose feed has lost its lists. */
function contextOf(scratch: NightScratch, count: number): NightContext {
  return {
    scratch,
    definition: { mapping: { scope: "full" } },
    hashText: String,
    store: { readListPage: async () => undefined },
    target: { listImportedNumbers: () => Array.from({ length: count }, (_, index) => String(index)) },
  } as unknown as NightContext;
}

test("if a night's list is deleted, every imported record is followed", async () => {
  using scratch = openNightScratch();
  await followFound(contextOf(scratch, 2), [{ id: "night", foundPages: 1 } as StoredNight]);
  assert.deepEqual([...scratch.listUnseen()], ["0", "1"]);
});

const cases = [
  ["a night without lists", { digest: "other" }, 3, 2],
  ["a night without lists, which had the same export", { digest: "same" }, 3, 0],
  ["a night without lists, where the export lacks many", { digest: "other" }, 22, 0],
  ["a night with lists", { digest: "other", foundPages: 0 }, 3, 0],
] as const;

for (const [name, lastTaken, importedCount, expected] of cases)
  test(`after ${name}, ${expected} unlisted records have vanished`, async () => {
    using scratch = openNightScratch();
    scratch.markSeen("0");
    await addUnlistedVanished(contextOf(scratch, importedCount), { digest: "same" }, lastTaken as StoredNight);
    assert.equal(scratch.countOf("vanished"), expected);
  });
