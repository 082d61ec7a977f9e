import assert from "node:assert/strict";
import { test } from "node:test";
import { createLocalPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { stub, testCases } from "../../../../packages/server/test-kit/cases.ts";
import { type Decision, decideAlarm, reviewAlarm, showAlarm } from "./feed-alarms.ts";
import type { Comparison, Insight, ItemToWrite } from "./model/feed-target.ts";
import type { FeedPast } from "./store/feed-past.ts";
import { type AlarmDetails, listSampleIds, type StoredAlarm } from "./store/feed-store.ts";

/** By default, an officer who sees everything looks at an open alarm about a record's changed year. */
interface Case {
  readonly alarm?: Partial<StoredAlarm>;
  readonly details?: Partial<AlarmDetails>;
  readonly comparison?: Partial<Comparison>;
  readonly past?: Partial<FeedPast>;
  readonly insight?: Insight;
  readonly mayDecide?: boolean;
  readonly isApproved?: boolean;
  readonly refusesChange?: boolean;
  readonly decision?: Partial<Decision>;
}

const officer = createLocalPrincipal("Ana");
const parts = [{ part: "field", name: "year" }] as const;
const values = [{ part: "field", name: "year", before: "2020", after: "2002" }] as const;
const scan = { id: "scan", pages: 1 };
const group = { count: 1, hasMembers: true, pattern: "year" };
const rejection = { state: "rejected" } as const;
const adoption = { isAdoption: true };

function setUp(given: Case) {
  const alarm = stub<StoredAlarm>({ id: "a", kind: "changed", state: "open", raisedSize: 10, ...given.alarm });
  const [detailsId = alarm.id] = listSampleIds(alarm);
  const item = stub<ItemToWrite>({});
  const details = { number: "B-1", differences: parts, lastSeenAt: "", version: "1", item, ...given.details };
  const detailsById = new Map<string, AlarmDetails>([[detailsId, details]]);
  const effects: string[] = [];
  const context = stub<Parameters<typeof decideAlarm>[0]>({
    past: { nights: [], goneIds: new Set(), ...given.past },
    isApproved: given.isApproved ?? true,
    now: () => 0,
    target: {
      compare: async () => [{ kind: "different", version: "1", differences: values, ...given.comparison }],
      readInsights: async () => [given.insight ?? "values"],
      mayDecide: () => given.mayDecide ?? true,
      findScan: () => scan,
      change: async () => (given.refusesChange ? { code: "rules" } : void effects.push("changed")),
      eraseIfExpunged: async (number, files) => void effects.push(`erased ${files} of ${number}`),
    },
    store: {
      checkAlarm: async () => {},
      listAlarms: async () => [],
      putAlarm: async (_feed, { state }) => void effects.push(state),
      readAlarmDetails: async (id) => detailsById.get(id),
      putAlarmDetails: async (id, next) => void detailsById.set(id, next),
      loadHasher: async () => (text) => text,
      readLogSize: () => 20,
    },
  });
  return {
    alarm,
    context,
    effects,
    detailsById,
    keepsItem: () => detailsById.get(detailsId)?.item !== undefined,
    show: () => showAlarm(context, officer, alarm, context.past),
    decide: () => decideAlarm(context, officer, alarm, { state: "accepted", reason: "checked", ...given.decision }),
  };
}

testCases(
  "what an alarm shows",
  async (given: Case) => {
    const { number, differences } = await setUp(given).show();
    return { number, differences };
  },
  {
    "the values, to whoever may see them": [{}, { number: "B-1", differences: values }],
    "no values, to whoever may see only the number": [{ insight: "number" }, { number: "B-1", differences: parts }],
    "nothing of a hidden record": [{ insight: "none" }, { number: undefined, differences: [] }],
    "nothing without a number": [{ details: { number: undefined } }, { number: undefined, differences: [] }],
    "no values of an erased record": [{ comparison: { obstacle: "erased" } }, { number: "B-1", differences: parts }],
    "no values once it is accepted": [{ alarm: { state: "accepted" } }, { number: "B-1", differences: parts }],
  },
);

testCases("a group's sample", async (given: Case) => (await setUp({ ...given, alarm: group }).show()).sample, {
  "has the values": [{}, [{ number: "B-1", differences: values }]],
  "hides them as an alarm does": [{ insight: "number" }, [{ number: "B-1", differences: parts }]],
  "leaves out a hidden record": [{ insight: "none" }, []],
  "leaves out a record that no longer differs": [{ comparison: { kind: "same" } }, []],
});

const swap = { differences: [...values, { part: "file" }] } as const;
testCases("the new scan", async (given: Case) => (await setUp(given).show()).newScan, {
  "is shown to whoever decides": [{ comparison: swap }, scan],
  "is hidden from other staff": [{ comparison: swap, mayDecide: false }, undefined],
  "is hidden with the values": [{ comparison: swap, insight: "number" }, undefined],
  "is left out if no file differs": [{}, undefined],
});

testCases("an adoption", async (given: Case) => (await setUp(given).show()).adoption, {
  "is offered for a changed parent": [{ comparison: { adoption: "possible" } }, "possible"],
  "is not offered past an obstacle": [{ comparison: { adoption: "possible", obstacle: "pending" } }, undefined],
  "is hidden with the values": [{ comparison: { adoption: "possible" }, insight: "number" }, undefined],
});

const kept = (obstacle?: string) => ({ obstacle, keepsItem: true });
const deleted = (obstacle: string) => ({ obstacle, keepsItem: false });
testCases(
  "an alarm's obstacle, and its copy of the row",
  async (given: Case) => {
    const { show, keepsItem } = setUp(given);
    return { obstacle: (await show()).obstacle?.code, keepsItem: keepsItem() };
  },
  {
    "the record still differs": [{}, kept()],
    "it no longer differs": [{ comparison: { kind: "same" } }, kept()],
    "it was erased entirely": [{ comparison: { kind: "same", isErased: true } }, deleted("erased")],
    "a value was erased": [{ comparison: { obstacle: "erased" } }, deleted("erased")],
    "somebody has signed a change": [{ comparison: { obstacle: "signed" } }, deleted("signed")],
    "it was sealed just after the alarm": [{ comparison: { sealEntry: 10 } }, deleted("erased")],
    "it was sealed just before the alarm": [{ comparison: { sealEntry: 9 } }, kept()],
    "an application is pending": [{ comparison: { obstacle: "pending" } }, kept("pending")],
    "the feed has changed it since": [{ comparison: { version: "2" } }, kept("outdated")],
    "the target lacks it": [{ comparison: { kind: "absent" } }, kept("outdated")],
    "the values break the rules": [{ comparison: { refusal: { code: "rules" } } }, kept("rules")],
    "the copy is lost": [{ details: { item: undefined } }, deleted("lost")],
    "the copy was deleted earlier": [{ details: { item: undefined, obstacle: { code: "signed" } } }, deleted("signed")],
  },
);

test("an alarm's files are erased with their record, even after its copy of the row is gone", async () => {
  const { context, alarm, effects } = setUp({ details: { item: undefined, storedFiles: "papers" } });
  await reviewAlarm(context, alarm);
  assert.deepEqual(effects, ["erased papers of B-1"]);
});

test("an alarm whose row was edited is not shown", async (t) => {
  const { context, show } = setUp({});
  t.mock.method(context.store, "checkAlarm", () => Promise.reject(new Error("edited")));
  await assert.rejects(show(), /edited/);
});

const restored: Case = { alarm: { kind: "vanished", isLoss: true }, past: { goneIds: new Set(["a"]) } };
const acceptedGroup = { ...group, state: "accepted" } as const;
const carriedOut = stub<FeedPast>({ nights: [{ memberCounts: { a: 0 } }] });
testCases(
  "a decision",
  async (given: Case) => {
    const { decide, effects } = setUp(given);
    await decide().catch(({ code }) => effects.push(code));
    return effects.join(", ");
  },
  {
    "accepting changes the record first": [{}, "changed, accepted"],
    "rejecting changes nothing": [{ decision: rejection }, "rejected"],
    "it needs a reason": [{ decision: { reason: "" } }, "MALFORMED_REQUEST"],
    "only an officer accepts": [{ mayDecide: false }, "POLICY_FORBIDDEN"],
    "only an officer rejects": [{ mayDecide: false, decision: rejection }, "POLICY_FORBIDDEN"],
    "whoever sees only the number cannot accept": [{ insight: "number" }, "POLICY_FORBIDDEN"],
    "whoever sees nothing cannot accept": [{ insight: "none" }, "POLICY_FORBIDDEN"],
    "whoever sees nothing can reject": [{ insight: "none", decision: rejection }, "rejected"],
    "a stopped feed changes nothing": [{ isApproved: false }, "POLICY_FORBIDDEN"],
    "a refused change leaves the alarm open": [{ refusesChange: true }, "CONFLICT_EXISTS"],
    "an obstacle stops an acceptance": [{ comparison: { obstacle: "pending" } }, "CONFLICT_EXISTS"],
    "one that was cut off changes nothing twice": [{ comparison: { kind: "same" } }, "accepted"],
    "a rejection is not repeated": [{ alarm: rejection, decision: rejection }, "CONFLICT_EXISTS"],
    "a rejection can be taken back": [{ alarm: rejection }, "changed, accepted"],
    "an acceptance is final": [{ alarm: { state: "accepted" }, decision: rejection }, "CONFLICT_EXISTS"],
    "a group's records change later": [{ alarm: group, insight: "none" }, "accepted"],
    "a group can be stopped": [{ alarm: acceptedGroup, decision: rejection }, "rejected"],
    "so can one without a list": [{ alarm: { ...acceptedGroup, hasMembers: false }, decision: rejection }, "rejected"],
    "a finished group is final": [{ alarm: acceptedGroup, past: carriedOut, decision: rejection }, "CONFLICT_EXISTS"],
    "a record that came back is not removed": [restored, "CONFLICT_EXISTS"],
    "nor is a group that came back": [{ alarm: { ...group, isLoss: true }, past: carriedOut }, "CONFLICT_EXISTS"],
    "its alarm can be rejected": [{ ...restored, decision: rejection }, "rejected"],
    "a change that went away can be accepted": [{ ...restored, alarm: {} }, "changed, accepted"],
    "a changed parent can be an adoption": [
      { comparison: { adoption: "possible" }, decision: adoption },
      "changed, accepted",
    ],
    "another change cannot": [{ decision: adoption }, "MALFORMED_REQUEST"],
    "an adoption needs approved rules": [
      { comparison: { adoption: "unapproved" }, decision: adoption },
      "POLICY_FORBIDDEN",
    ],
    "a rejection is no adoption": [
      { comparison: { adoption: "possible" }, decision: { ...adoption, ...rejection } },
      "MALFORMED_REQUEST",
    ],
    "an adoption that was cut off is finished": [
      { comparison: { kind: "same", isJustSealed: true }, decision: adoption },
      "accepted",
    ],
    "not by a rejection": [
      { comparison: { kind: "same", isJustSealed: true }, decision: { ...adoption, ...rejection } },
      "MALFORMED_REQUEST",
    ],
    "a correction that was cut off is no adoption": [
      { comparison: { kind: "same" }, decision: adoption },
      "MALFORMED_REQUEST",
    ],
  },
);

for (const [kind, obstacle, message] of [
  ["vanished", "rules", /do not remove a record in this state/],
  ["vanished", "pending", /is pending/],
  ["changed", "rules", /cannot take this change/],
] as const)
  test(`the refusal for a ${kind} record names the remedy: ${obstacle}`, () =>
    assert.rejects(setUp({ alarm: { kind }, comparison: { obstacle } }).decide(), message));

testCases(
  "a rejection withholds the image",
  async (given: Case) => (await setUp({ ...given, decision: rejection }).decide()).withholdsImage === true,
  {
    "not if the officer could have accepted": [{}, false],
    "if the rules left no choice": [{ alarm: { kind: "vanished" }, comparison: { obstacle: "rules" } }, true],
    "not for a pending application": [{ comparison: { obstacle: "pending" } }, false],
    "not for an outdated value": [{ comparison: { version: "2" } }, false],
    "for an outdated file": [{ alarm: { kind: "file" }, comparison: { version: "2" } }, true],
  },
);

testCases(
  "the copy of the row outlasts",
  async (given: Case) => {
    const { decide, keepsItem } = setUp(given);
    await decide();
    return keepsItem();
  },
  {
    "a rejection": [{ decision: rejection }, true],
    "no acceptance": [{}, false],
    "no acceptance of its group": [{ alarm: group }, false],
  },
);

testCases("nights act for the officer", async (given: Case) => (await setUp(given).decide()).acceptedBy?.name, {
  "who accepts a uniform group": [{ alarm: group }, "Ana"],
  "not for a mixed group": [{ alarm: { ...group, pattern: undefined } }, undefined],
  "not after a rejection": [{ alarm: group, decision: rejection }, undefined],
});

test("an adoption deletes the former parents from the record's other alarms", async (t) => {
  const { context, alarm, detailsById, decide } = setUp({
    comparison: { adoption: "possible", sealEntry: 5 },
    decision: adoption,
  });
  detailsById.set("older", detailsById.get(alarm.id) ?? assert.fail());
  t.mock.method(context.store, "listAlarms", async () => [{ ...alarm, ...rejection, id: "older", raisedSize: 1 }]);
  await decide();
  assert.equal(detailsById.get("older")?.item, undefined);
});
