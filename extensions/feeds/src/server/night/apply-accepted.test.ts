import { stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import type { Comparison, Insight, StoreResult } from "../model/feed-target.ts";
import type { StoredAlarm } from "../store/feed-store.ts";
import { applyAccepted } from "./apply-accepted.ts";
import { createRemoval, type NightContext } from "./night-context.ts";
import { openNightScratch } from "./night-scratch.ts";
import { createNightTally } from "./night-tally.ts";

interface Case {
  readonly pattern?: string;
  /** That of whoever has accepted the group. */
  readonly insight?: Insight;
  readonly comparison?: Partial<Comparison>;
  readonly refusesChange?: boolean;
  /** After so many changes, somebody rejects the group. */
  readonly rejectedAfter?: number;
}

const noneCovered = { changed: 0, uncovered: 5 };

testCases(
  "the acceptance of five removals",
  async ({ pattern = "removed", insight = "values", comparison, refusesChange, rejectedAfter = 5 }: Case) => {
    using scratch = openNightScratch();
    const group = stub<StoredAlarm>({ id: "a", state: "accepted", pattern, acceptedBy: { roles: [] } });
    let changed = 0;
    const context = stub<NightContext>({
      definition: { name: "land" },
      scratch,
      tally: createNightTally(),
      hashText: (text) => text,
      signal: { throwIfAborted() {} },
      store: {
        countAlarmChanges: async () => Number(changed >= rejectedAfter),
        listAlarms: async () => [
          { ...group, id: "other" },
          { ...group, state: changed >= rejectedAfter ? "rejected" : "accepted" },
        ],
      },
      target: {
        readInsights: async (_principal, numbers) => numbers.map(() => insight),
        compare: async (items) =>
          items.map(() => ({ kind: "different", differences: [{ part: "record" }], ...comparison })),
        change: async () => (refusesChange ? { code: "rules" } : void changed++),
      },
    });
    for (const number of "12345") scratch.push("accepted a", createRemoval(context, number));
    await applyAccepted(context, group, "vanished");
    return { changed, uncovered: [...scratch.readPages("uncovered vanished")].flat().length };
  },
  {
    "removes them all": [{}, { changed: 5, uncovered: 0 }],
    "stops at the next record once it is rejected": [{ rejectedAfter: 2 }, { changed: 2, uncovered: 0 }],
    "covers no record whose values are hidden from the officer": [{ insight: "number" }, noneCovered],
    "covers no other kind of difference": [{ pattern: "file" }, noneCovered],
    "covers no record with an obstacle": [{ comparison: { obstacle: "signed" } }, noneCovered],
    "covers none that no longer differs": [{ comparison: { kind: "same" } }, noneCovered],
    "leaves a refused change to an alarm of its own": [{ refusesChange: true }, noneCovered],
  },
);

testCases(
  "a file that was accepted unseen",
  async (result: StoreResult) => {
    using scratch = openNightScratch();
    const group = stub<StoredAlarm>({ id: "a", state: "accepted", pattern: "file", acceptedBy: { roles: [] } });
    const changes: object[] = [];
    const context = stub<NightContext>({
      definition: { name: "land" },
      scratch,
      tally: createNightTally(),
      hashText: (text) => text,
      signal: { throwIfAborted() {} },
      store: { countAlarmChanges: async () => 0, listAlarms: async () => [group] },
      target: {
        readInsights: async () => ["values"],
        compare: async () => [{ kind: "different", differences: [{ part: "file" }] }],
        storeFiles: async () => result,
        change: async ({ keepsEarlierFiles }) => void changes.push({ keepsEarlierFiles }),
      },
    });
    const row = createRemoval(context, "1");
    scratch.push("accepted a", { ...row, item: { ...row.item, isRemoved: false, files: [{ size: 1 }] } });
    await applyAccepted(context, group, "file");
    return changes;
  },
  {
    "leaves the earlier one valid": [{ storedFiles: "scan" }, [{ keepsEarlierFiles: true }]],
    "changes nothing if it cannot be stored": [{ refusal: { code: "file_unreadable" } }, []],
  },
);
