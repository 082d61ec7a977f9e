import type { FeedState } from "@attestry/core/client";
import { type Stub, stub, testCases } from "../../../../packages/server/test-kit/cases.ts";
import { describeFeed } from "./describe-feed.ts";
import { listConditions } from "./model/feed-conditions.ts";
import type { FeedStore, StoredAlarm, StoredNight } from "./store/feed-store.ts";

testCases(
  "a feed's condition",
  (changes: Stub<FeedState>) =>
    listConditions(
      stub({ settings: { repeatsFiles: true }, lastNight: { counts: {} }, openAlarms: 0, ...changes }),
    ).map(({ condition }) => condition),
  {
    "after a quiet night": [{}, ["working"]],
    "before the first": [{ lastNight: undefined }, ["untried"]],
    "before its approval": [{ settings: undefined, proposed: {} }, ["unapproved"]],
    "stopping it hides no alarm": [{ settings: undefined, openAlarms: 1 }, ["alarm"]],
    "with accepted records that wait": [{ awaitedRecords: 1 }, ["awaited"]],
    "with a refused row": [{ openRefusals: 1 }, ["refused"]],
    "with an archive that no night has listed": [{ unread: [{ isListed: true }, { isListed: false }] }, ["unread"]],
    "with one that was listed and dismissed": [{ unread: [{ isListed: true }] }, ["working"]],
    "after a failure": [{ waiting: { code: "failed" } }, ["failed"]],
    "without a recent export": [{ overdueSince: "2026-01-01" }, ["overdue"]],
    "after an unreadable one": [{ lastNight: { state: "unreadable", counts: {} } }, ["unreadable"]],
    "while a rejected difference lasts": [{ rejectedRecords: 1 }, ["differs"]],
  },
);

const [proposedAt, exportedAt] = ["2026-01-01T00:00:00Z", "2026-06-01T00:00:00Z"];
testCases(
  "a feed is overdue",
  async ({ state, hours }: { state: StoredNight["state"]; hours: number }) => {
    const { overdueSince } = await describeFeed(
      stub({ proposedAt, definitions: [{ overdueHours: 10 }] }),
      stub({ readApproval: async () => ({ isApproved: true }) }),
      stub({
        listNights: async () => [{ state, completeAt: exportedAt, counts: {} }],
        listAlarms: async () => [],
        async checkNight() {},
      }),
      Date.parse(exportedAt) / 1000 + hours * 3600,
    );
    return overdueSince;
  },
  {
    "after its hours": [{ state: "taken", hours: 11 }, exportedAt],
    "not before": [{ state: "taken", hours: 9 }, undefined],
    "not after a repeated export": [{ state: "older", hours: 9 }, undefined],
    "in spite of an unreadable one": [{ state: "unreadable", hours: 9 }, proposedAt],
  },
);

testCases(
  "a feed counts as open",
  async (state: StoredAlarm["state"]) => {
    const store = stub<FeedStore>({ listNights: async () => [], listAlarms: async () => [{ state }] });
    return (await describeFeed(stub({ proposedAt, definitions: [] }), stub({}), store, 0)).openAlarms;
  },
  { "an undecided alarm": ["open", 1], "no rejected one": ["rejected", 0] },
);
