import assert from "node:assert/strict";
import { test } from "node:test";
import type { Rules } from "@attestry/core/register";
import { names, party } from "../../../../core/test-kit/register-people.ts";
import type { RecordedAction } from "../../../../notary/src/access/action-event.ts";
import { stub, testCases } from "../../../../server/test-kit/cases.ts";
import {
  actionOf,
  announced,
  announcementId,
  completed,
  createContext,
  daySeconds,
  rulesOf,
  signed,
} from "../../../test-kit/recovery-log.ts";
import { describeRecovery, findRecoveryRemarks, loadRecoveryHistory } from "./read-recoveries.ts";

const first = rulesOf("Ana", "Eva");
const recovered = rulesOf("Ida", "Joe");
const acknowledged = await signed("Ana", "acknowledgment", announcementId);

interface Case {
  readonly actions: RecordedAction[];
  /** They come into force at the entries 25, 50, and so on. */
  readonly later?: Rules[];
  readonly day?: number;
}

/** Its record has steps at the entries 5, 27, 40 and 60. */
function contextOf({ actions, later = [], day = 0 }: Case) {
  const files = [first, ...later].map((rules, index) => ({ rules, entryIndex: 25 * index }));
  return createContext(first, actions, {
    ruleBook: { history: () => files, current: () => ({ rules: later.at(-1) ?? first }) },
    reader: { readSteps: async () => [5, 27, 40, 60].map((entry) => ({ entry })) },
    now: () => day * daySeconds,
  });
}

testCases(
  "the public sees",
  async (given: Case) => (await describeRecovery(contextOf(given), "land")).announcements[0]?.state,
  {
    "an announcement": [{ actions: [announced] }, "announced"],
    "an objection": [{ actions: [announced, await signed("Ana", "objection", announcementId)] }, "objected"],
    "no lapsed announcement": [{ actions: [announced], day: 60 }, undefined],
    "a recovery, however old": [{ actions: [announced, completed], later: [recovered], day: 999 }, "unacknowledged"],
    "its acknowledgment": [{ actions: [announced, completed, acknowledged], later: [recovered] }, "acknowledged"],
    "no recovery whose rules never came into force": [{ actions: [announced, completed] }, "announced"],
  },
);

test("a later announcement is not taken for an earlier recovery", async () => {
  const actions = [announced, completed, { ...announced, event: Uint8Array.of(2) }];
  const { announcements } = await describeRecovery(contextOf({ actions, later: [recovered] }), "land");
  assert.equal(announcements[1]?.state, "announced");
});

testCases(
  "a register needs a recovery key",
  async ({ rules = first, staff = "Ana, Eva" }: { rules?: Rules; staff?: string }) => {
    const actions = names(staff).map((name) => actionOf("staff-joined", { passkey: party(name) }));
    return (await describeRecovery(createContext(rules, actions), "land")).needsKey;
  },
  {
    "if all approvers have passkeys": [{}, true],
    "not if one has a key file": [{ staff: "Ana" }, false],
    "not while an office is vacant": [{ rules: rulesOf("Ana", "") }, false],
    "not on a ledger": [{ rules: { ...first, ledger: stub<Rules["ledger"]>({}) } }, false],
  },
);

const completedWithEva = actionOf("office-recovered", { ...completed.facts, proposal: rulesOf("Ida", "Eva").draft });
const withSecondParty = actionOf("office-recovered", { proposal: recovered.draft });
testCases(
  "a record's remark counts its steps",
  async (given: Case) =>
    (await findRecoveryRemarks(contextOf(given), { register: "land", number: "T-1" })).map(
      ({ stepCount }) => stepCount,
    ),
  {
    "from the recovery on": [{ actions: [announced, completed], later: [recovered] }, [3]],
    "while a successor is in office": [
      { actions: [announced, completed, acknowledged], later: [recovered, rulesOf("Ida", "Cy")] },
      [3],
    ],
    "while nobody has acknowledged it": [{ actions: [announced, completed], later: [recovered, first] }, [3]],
    "until both are settled": [{ actions: [announced, completed, acknowledged], later: [recovered, first] }, [2]],
    "whoever else stays in office": [
      { actions: [announced, completedWithEva, acknowledged], later: [rulesOf("Ida", "Eva"), first] },
      [2],
    ],
    "not if all came before": [{ actions: [announced, completed], later: [first, first, recovered] }, []],
    "not after a recovery with a second party": [{ actions: [announced, withSecondParty], later: [recovered] }, []],
  },
);

const incomplete = createContext(first, [], { listActions: async () => ({ knownItems: [] }) });

test("a missing action may be an objection, so nothing is judged without it", () =>
  assert.rejects(loadRecoveryHistory(incomplete, "land"), { code: "UNAVAILABLE_MISMATCH" }));

test("a missing action stops no extract of a register that was never recovered", async () =>
  assert.deepEqual(await findRecoveryRemarks(incomplete, { register: "land", number: "T-1" }), []));
