import { parseRules, type Rules } from "@attestry/core/register";
import { names, party } from "../../../../core/test-kit/register-people.ts";
import type { RecordedAction } from "../../../../notary/src/access/action-event.ts";
import { stub, testCases } from "../../../../server/test-kit/cases.ts";
import {
  announced,
  approve,
  createContext,
  daySeconds,
  rulesOf,
  ruleTextOf,
  signed,
  signSheet,
} from "../../../test-kit/recovery-log.ts";
import { findRecoveryFault, type RecoveryRecorder, recoverOffices } from "./office-recovery.ts";

testCases(
  "when Ana's key is lost",
  ({ current = rulesOf("Ana", "Eva"), next, by = "Eva" }: { current?: Rules; next: Rules; by?: string }) =>
    findRecoveryFault(current, next, names(by).map(party), [party("Ana")]),
  {
    "one successor replaces her": [{ next: rulesOf("Ida", "Eva") }, undefined],
    "the successor gets a name": [{ next: rulesOf("Ida", "Eva", { names: { [party("Ida")]: "Ida" } }) }, undefined],
    "a holder gets a first name": [{ next: rulesOf("Ida", "Eva", { names: { [party("Eva")]: "Eva" } }) }, undefined],
    "a successor's earlier name may go": [
      { current: rulesOf("Ana", "Eva", { names: { [party("Ida")]: "Ida" } }), next: rulesOf("Ida", "Eva") },
      undefined,
    ],
    "no holder loses a name": [
      { current: rulesOf("Ana", "Eva", { names: { [party("Eva")]: "Eva" } }), next: rulesOf("Ida", "Eva") },
      "not-a-succession",
    ],
    "two successors are too many": [{ next: rulesOf("Ida, Joe", "Eva") }, "not-a-succession"],
    "her office is not left vacant": [{ next: rulesOf("", "Eva") }, "not-a-succession"],
    "nobody joins another office": [{ next: rulesOf("Ida", "Eva, Joe") }, "not-a-succession"],
    "nobody else is replaced": [{ next: rulesOf("Ida", "Joe") }, "not-a-succession"],
    "no rule changes": [{ next: rulesOf("Ida", "Eva", { amend: [] }) }, "not-a-succession"],
    "the other holder must approve": [{ next: rulesOf("Ida", "Eva"), by: "Ida" }, "approval-missing"],
    "also one who shares an office with her": [
      { current: rulesOf("Ana", "Ana, Eva"), next: rulesOf("Ida", "Ida, Eva"), by: "" },
      "approval-missing",
    ],
    "a fellow officer needs no recovery": [
      { current: rulesOf("Ana, Bo", "Eva"), next: rulesOf("Ida, Bo", "Eva") },
      "not-needed",
    ],
  },
);

/** By default, the passkeys of Ana and Eva ended at time 0, and Ida and Joe are proposed. */
interface Case {
  readonly time?: number;
  readonly officers?: string;
  readonly actions?: RecordedAction[];
  readonly ended?: string;
  readonly evaEndedAt?: number;
  readonly text?: string;
  readonly by?: string;
  readonly id?: string;
  readonly ledger?: Rules["ledger"];
  readonly isClosed?: boolean;
  readonly unconfirmedSeconds?: number;
}

const bothReplaced = ruleTextOf("Ida", "Joe", { version: 2 });

async function recover(given: Case): Promise<string> {
  const { time = 0, actions = [], ended = "Ana, Eva", text = bothReplaced, ledger } = given;
  const id = parseRules(text).draft;
  const approvals = await Promise.all(names(given.by).map((name) => approve(name, id)));
  const context = createContext({ ...rulesOf(given.officers ?? "Ana", "Eva"), ledger }, actions, {
    now: () => time,
    unconfirmedSeconds: () => given.unconfirmedSeconds ?? 0,
    reader: { listProposals: async () => [{ id, text, approvals, time }], listSubscriptions: async () => [] },
    putRules: () => Promise.reject(new Error("in force")), // what follows is the same for every change of rules
  });
  const effects: unknown[] = [];
  const recorder: RecoveryRecorder = {
    announce: async ({ unreached }) => void effects.push(`${unreached.length} unreached`),
    complete: async ({ ground }) => void effects.push(ground.kind),
  };
  const endTimes = new Map(names(ended).map((name) => [party(name), 0]));
  if (given.evaEndedAt) endTimes.set(party("Eva"), given.evaEndedAt);
  await recoverOffices(
    context,
    stub({ current: () => (given.isClosed ? {} : undefined) }),
    "land",
    given.id ?? id,
    endTimes,
    recorder,
  ).catch(({ data, code, message }) => effects.push(data?.fault ?? code ?? message));
  return effects.join(", ");
}

const withEva: Case = { ended: "Ana", text: ruleTextOf("Ida", "Eva", { version: 2 }), by: "Eva", time: 7 * daySeconds };
const afterNotice: Case = { actions: [announced], time: 30 * daySeconds };
const sheet = await signSheet();
const sheetApproval = await signed("sheet", "approval", parseRules(bothReplaced).draft);

testCases("a recovery", recover, {
  "with a holder takes a week": [withEva, "holder, in force"],
  "not a second less": [{ ...withEva, time: 7 * daySeconds - 1 }, "too-early"],
  "with a holder works on a closed copy": [{ ...withEva, isClosed: true }, "holder, in force"],
  "waits for that holder": [{ ...withEva, by: "" }, "approval-missing"],
  "also in the week after her passkey ended": [
    { ...withEva, by: "", evaEndedAt: 1, actions: sheet },
    "approval-missing",
  ],
  "takes no ended passkey's approval in place of a holder's": [
    { officers: "Ana, Bo", text: ruleTextOf("Ida, Bo", "Joe", { version: 2 }), by: "Ana", time: 7 * daySeconds },
    "approval-missing",
  ],
  "replaces no working passkey": [{ ...withEva, text: bothReplaced }, "not-a-succession"],
  "needs its proposal": [{ ...withEva, id: "other" }, "NOT_FOUND"],
  "cannot overrule a ledger": [{ ...withEva, ledger: stub<Rules["ledger"]>({}) }, "POLICY_LEDGER"],
  "with the key takes a week too": [{ actions: [...sheet, sheetApproval] }, "too-early"],
  "with the key": [{ actions: [...sheet, sheetApproval], time: 7 * daySeconds }, "key, in force"],
  "is not announced if there is a key": [{ actions: sheet, time: 7 * daySeconds }, "key-missing"],
  "without a second party is announced at once": [{}, "2 unreached, announced"],
  "reaches a holder who gave an address": [
    { actions: [await signed("Ana", "address", "ana@example.org")] },
    "1 unreached, announced",
  ],
  "is announced only once": [{ actions: [announced] }, "announced"],
  "follows after 30 days": [afterNotice, "announcement, in force"],
  "not by an unconfirmed clock": [{ ...afterNotice, unconfirmedSeconds: 1 }, "clock-unconfirmed"],
  "not on a closed copy": [{ ...afterNotice, isClosed: true }, "closed"],
});
