import { names, party } from "../../../../core/test-kit/register-people.ts";
import type { RecordedAction } from "../../../../notary/src/access/action-event.ts";
import { testCases } from "../../../../server/test-kit/cases.ts";
import {
  actionOf,
  announced,
  announcementId,
  daySeconds,
  inLog,
  rulesOf,
  signed,
  signSheet,
} from "../../../test-kit/recovery-log.ts";
import { findRecoveryGround, type KeyReplacement } from "./judge-recovery.ts";
import { readRecoveryHistory } from "./recovery-history.ts";

const current = rulesOf("Ana", "Eva");
const next = rulesOf("Ida", "Joe");
const toParties = (list: string): string[] => names(list).map(party);

/** By default, Ana and Eva have both lost their keys, and it is day 30. */
async function findGround({ actions = [], ...changes }: Partial<KeyReplacement> & { actions?: RecordedAction[] }) {
  const history = await readRecoveryHistory("land", [{ rules: current, entryIndex: 0 }], inLog(actions));
  const lostKeys = toParties("Ana, Eva");
  return findRecoveryGround(history, {
    current,
    next,
    signers: [],
    lostKeys,
    time: 30 * daySeconds,
    entryIndex: 100,
    ...changes,
  })?.kind;
}

const sheet = await signSheet();
const approval = await signed("sheet", "approval", next.draft);
const otherApproval = await signed("sheet", "approval", rulesOf("Mal", "Joe").draft);
const newSheet = await Promise.all(["Ana", "Eva"].map((name) => signed(name, "key", party("new"), party("sheet"))));
const objection = await signed("Ana", "objection", announcementId);
const reopened = actionOf("restore-confirmed");
const onlyAna = { lostKeys: toParties("Ana") };
const laterHolders = { current: rulesOf("Bo", "Cy"), lostKeys: toParties("Bo, Cy") };

testCases("a remaining holder", findGround, {
  "is the second party": [{ ...onlyAna, signers: toParties("Eva") }, "holder"],
  "needs no other": [{ ...onlyAna, current: rulesOf("Ana", "Eva, Bo"), signers: toParties("Bo") }, "holder"],
  "is not replaced by the lost key or a successor": [{ ...onlyAna, signers: toParties("Ana, Ida") }, undefined],
  "is not replaced by the recovery key": [{ ...onlyAna, actions: [...sheet, approval] }, undefined],
  "is not replaced by an announcement": [{ ...onlyAna, actions: [announced] }, undefined],
});

testCases("the recovery key", findGround, {
  "approves this proposal": [{ actions: [...sheet, otherApproval, approval] }, "key"],
  "has approved only another proposal": [{ actions: [...sheet, otherApproval] }, undefined],
  "was replaced after it approved": [{ actions: [...sheet, approval, ...newSheet] }, undefined],
  "was replaced only after the recovery": [{ actions: [...sheet, approval, ...newSheet], entryIndex: 35 }, "key"],
  "lapses when all its signers have left": [{ ...laterHolders, actions: [...sheet, approval] }, undefined],
  "counts while one of them is in office": [
    { current: rulesOf("Ana", "Cy"), lostKeys: toParties("Ana, Cy"), actions: [...sheet, approval] },
    "key",
  ],
  "is not replaced by an announcement": [{ actions: [...sheet, announced] }, undefined],
});

testCases("an announcement", findGround, {
  "is needed": [{}, undefined],
  "counts after 30 days": [{ actions: [announced] }, "announcement"],
  "not a second earlier": [{ actions: [announced], time: 30 * daySeconds - 1 }, undefined],
  "counts for 30 more days": [{ actions: [announced], time: 60 * daySeconds - 1 }, "announcement"],
  "not a second longer": [{ actions: [announced], time: 60 * daySeconds }, undefined],
  "counts for no other successor": [{ actions: [announced], next: rulesOf("Mal", "Joe") }, undefined],
  "must precede the recovery in the log": [{ actions: [announced], entryIndex: 5 }, undefined],
  "ends with an objection": [{ actions: [announced, objection] }, undefined],
  "not with one after the recovery": [{ actions: [announced, objection], entryIndex: 15 }, "announcement"],
  "ends with a restore": [{ actions: [announced, reopened] }, undefined],
  "not with an earlier restore": [{ actions: [reopened, announced] }, "announcement"],
  "not with a restore after the recovery": [{ actions: [announced, reopened], entryIndex: 15 }, "announcement"],
  "ends when the holders change": [
    {
      actions: [announced],
      current: rulesOf("Ana, Bo", "Eva"),
      next: rulesOf("Ida, Bo", "Joe"),
      lostKeys: toParties("Ana, Bo, Eva"),
    },
    undefined,
  ],
});
