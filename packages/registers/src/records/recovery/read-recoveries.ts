/** What the running notary knows of its registers' recoveries, and what it shows the public. */
import { AttestryError } from "@attestry/core";
import type { RegisterRecovery } from "@attestry/core/client";
import { requireComplete } from "@attestry/notary/internal/map";
import type { RecoveryRemark } from "@attestry/notary/internal/pdf";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { ReadContext } from "../../store/state/register-context.ts";
import { hasLapsed, hasUnapprovedKeyReplacement, listLoneRecoveries, noticeSeconds } from "./judge-recovery.ts";
import {
  type Announcement,
  approversOf,
  findKeyInForce,
  holderNameOf,
  isGoverned,
  type RecoveryHistory,
  type RecoveryKey,
  readRecoveryHistory,
} from "./recovery-history.ts";

/** @throws UNAVAILABLE_MISMATCH while an action is missing, since it may be a key, an announcement or an objection */
export async function loadRecoveryHistory(context: ReadContext, register: string): Promise<RecoveryHistory> {
  const actions = requireComplete(await context.listActions(), () => {
    const message =
      "An administrative action is missing, which may concern a recovery of offices. Run attestry repair.";
    return new AttestryError("UNAVAILABLE_MISMATCH", message);
  });
  const files = context.ruleBook
    .history(register)
    .map(({ rules, entryIndex }) => ({ rules, entryIndex: Number(entryIndex) }));
  return readRecoveryHistory(register, files, actions);
}

/** @throws NOT_FOUND, and as `loadRecoveryHistory` */
export async function describeRecovery(context: ReadContext, register: string): Promise<RegisterRecovery> {
  const { rules } = context.ruleBook.current(register);
  const history = await loadRecoveryHistory(context, register);
  const loneRecoveries = listLoneRecoveries(history);
  const describeKey = ({ party, signers, time }: RecoveryKey) => ({
    party,
    signedBy: signers.map((signer) => holderNameOf(rules, signer)),
    signedAt: toIsoTime(time),
  });
  function describeAnnouncement(announcement: Announcement): RegisterRecovery["announcements"] {
    const { id, time, successors, unreached, objection, acknowledgment } = announcement;
    const recovery = loneRecoveries.find((candidate) => candidate.announcement === announcement);
    if (recovery === undefined && hasLapsed(announcement, rules, context.now())) return [];
    const openState = objection === undefined ? "announced" : "objected";
    const completedState = acknowledgment === undefined ? "unacknowledged" : "acknowledged";
    const answer = recovery === undefined ? objection : acknowledgment;
    return [
      {
        id,
        successors,
        unreached,
        announcedAt: toIsoTime(time),
        state: recovery === undefined ? openState : completedState,
        takesEffectAt: toIsoTime(recovery?.time ?? time + noticeSeconds),
        ...(answer !== undefined && { answeredAt: toIsoTime(answer.time) }),
      },
    ];
  }
  const key = findKeyInForce(history, rules);
  const newestKey = history.keys.at(-1)?.party;
  return {
    register,
    needsKey:
      isGoverned(rules) &&
      rules.ledger === undefined &&
      approversOf(rules).every((party) => history.staffPasskeys.has(party)),
    ...(key !== undefined && { key: describeKey(key) }),
    ...(newestKey !== undefined && { newestKey }),
    proposedKeys: [...history.proposedKeys.values()].map(describeKey),
    announcements: history.announcements.flatMap(describeAnnouncement),
  };
}

/**
 * The recoveries without a second party that came before some of the record's steps.
 * @throws as `loadRecoveryHistory`, but only for a register whose offices were once recovered
 */
export async function findRecoveryRemarks(
  context: ReadContext,
  { register, number }: { readonly register: string; readonly number: string },
): Promise<RecoveryRemark[]> {
  if (!hasUnapprovedKeyReplacement(context.ruleBook.history(register))) return [];
  const recoveries = listLoneRecoveries(await loadRecoveryHistory(context, register));
  const entries = (await context.reader.readSteps(register, number)).map(({ entry }) => entry);
  return recoveries
    .map(({ announcement: { acknowledgment }, time, file, endEntry }) => ({
      recoveredAt: toIsoTime(time),
      acknowledgedAt: acknowledgment && toIsoTime(acknowledgment.time),
      stepCount: entries.filter((entry) => entry > file.entryIndex && entry < endEntry).length,
    }))
    .filter(({ stepCount }) => stepCount > 0);
}
