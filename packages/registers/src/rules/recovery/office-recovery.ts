/**
 * The way back for a register whose offices cannot change, because a passkey that must approve has ended
 * (docs/operate/keys.md#recover-a-position). The notary and the audit judge it by the same functions.
 */
import { AttestryError } from "@attestry/core";
import type { RulesChange } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import { compareRules, missingForAmendment, parseRules, type RegisterParty, type Rules } from "@attestry/core/register";
import { confirmClockHint } from "@attestry/notary/internal/log";
import type { RestrictedModeWatch } from "@attestry/notary/internal/notary";
import { toIsoTime } from "@attestry/platform/internal/system";
import { signersOf } from "../../applications/approvals.ts";
import {
  describeKeyReplacement,
  findOpenAnnouncement,
  findRecoveryGround,
  noticeSeconds,
  type RecoveryGround,
} from "../../records/recovery/judge-recovery.ts";
import { loadRecoveryHistory } from "../../records/recovery/read-recoveries.ts";
import { approversOf, findKeyInForce, holderNameOf, holdersOf } from "../../records/recovery/recovery-history.ts";
import type { RegisterContext } from "../../store/state/register-context.ts";
import { putInForce } from "../enact-proposal.ts";
import { listPendingProposals } from "../list-proposals.ts";
import { findHolderAddresses } from "./holder-addresses.ts";

/**
 * - `not-a-succession`: the change does more than replace lost keys, each by one successor.
 * - `not-needed`: the other holders can approve it.
 * - `approval-missing`: one of the other holders who could approve it has not.
 */
type RecoveryFault = "not-a-succession" | "not-needed" | "approval-missing";

const faultMessages: Readonly<Record<RecoveryFault, string>> = {
  "not-a-succession": "Only passkeys that have ended can be replaced this way, each by one successor.",
  "not-needed": "The other position holders can approve this change. It is proposed to them.",
  "approval-missing": "The change is proposed. The other position holders must approve it first; then try again.",
};

/** Time for an officer whose passkey was ended behind their back to notice it, before a second party is asked. */
const recoveryDelaySeconds = 7 * secondsPerDay;

interface RecoveryNews {
  /** The names under which the new passkeys come into office. */
  readonly successors: readonly string[];
  /** The holders' mail addresses. */
  readonly addresses: readonly string[];
}

/** Each method is called last before the change that it records. */
export interface RecoveryRecorder {
  announce(
    news: RecoveryNews & {
      readonly changes: string;
      readonly unreached: readonly string[];
      readonly takesEffectAt: number;
    },
  ): Promise<void>;
  complete(
    news: RecoveryNews & {
      readonly proposal: string;
      readonly lostKeys: readonly RegisterParty[];
      readonly ground: RecoveryGround;
    },
  ): Promise<void>;
}

const refusal = (fault: string, message: string): AttestryError =>
  new AttestryError("POLICY_FORBIDDEN", message, { data: { fault } });

/**
 * Puts a pending proposal in force without the approval of ended passkeys, if a second party has approved it. Where
 * there can be none, the first call announces it, and a call after 30 days puts it in force.
 * @param endTimes when each former passkey ended, in whole seconds of Unix time
 * @throws NOT_FOUND, POLICY_LEDGER; POLICY_FORBIDDEN with a `fault`, also while the announcement runs
 */
export function recoverOffices(
  context: RegisterContext,
  restrictedMode: Pick<RestrictedModeWatch, "current">,
  register: string,
  id: string,
  endTimes: ReadonlyMap<RegisterParty, number>,
  recorder: RecoveryRecorder,
): Promise<RulesChange> {
  return context.transact(async (writeLock) => {
    const { rules: current } = writeLock.ruleBook.current(register);
    if (current.ledger !== undefined)
      throw new AttestryError(
        "POLICY_LEDGER",
        "The register's ledger accepts no change without its officers' approval.",
      );
    const proposal = (await listPendingProposals(writeLock, register)).find((candidate) => candidate.id === id);
    if (proposal === undefined) throw new AttestryError("NOT_FOUND", "The rules have just changed. Try again.");
    const [next, signers, now] = [parseRules(proposal.text), signersOf(proposal.approvals), writeLock.now()];
    const history = await loadRecoveryHistory(writeLock, register);
    const endedKeys = [...new Set(holdersOf(current))].filter((party) => endTimes.has(party));
    const isAlone =
      approversOf(current).every((party) => endTimes.has(party)) && findKeyInForce(history, current) === undefined;
    // A closed copy shows no announcement, takes no objection, and may have lost one.
    if (isAlone && restrictedMode.current() !== undefined)
      throw refusal(
        "closed",
        "This recovery needs public notice, and the registers are closed to the public. Open them first: attestry reopen.",
      );
    // An announced recovery needs no delay of its own: the announcement's 30 days include the week of
    // `recoveryDelaySeconds`.
    const lostAt = (party: RegisterParty): number => Number(endTimes.get(party)) + (isAlone ? 0 : recoveryDelaySeconds);
    const isLeaving = (party: RegisterParty): boolean =>
      compareRules(current, next).some((change) => change.about === "office" && change.party === party);
    const earliestTime = Math.max(...endedKeys.filter(isLeaving).map(lostAt));
    if (now < earliestTime) {
      const message = `A passkey can be replaced without its approval only a week after it ended. Try again after ${toIsoTime(earliestTime)}.`;
      throw refusal("too-early", message);
    }
    const lostKeys = endedKeys.filter((party) => now >= lostAt(party));
    const fault = findRecoveryFault(current, next, signers, lostKeys);
    if (fault !== undefined) throw refusal(fault, faultMessages[fault]);

    const replacement = { current, next, signers, lostKeys, time: now, entryIndex: Number.POSITIVE_INFINITY };
    const ground = findRecoveryGround(history, replacement);
    const addressesByHolder = await findHolderAddresses(writeLock, history, current);
    const joiningKeys = compareRules(current, next).flatMap((change) =>
      change.about === "office" && change.how === "joins" ? [change.party] : [],
    );
    const news = {
      successors: [...new Set(joiningKeys)].map((party) => holderNameOf(next, party)),
      addresses: [...addressesByHolder.values()].flat(),
    };
    if (
      ground?.kind === "announcement" &&
      now - writeLock.unconfirmedSeconds() < ground.announcement.time + noticeSeconds
    )
      throw refusal("clock-unconfirmed", `Nothing confirms that the 30 days are over. ${confirmClockHint}`);
    if (ground !== undefined) {
      await recorder.complete({ ...news, proposal: id, lostKeys, ground });
      return putInForce(writeLock, proposal);
    }
    if (approversOf(current).some((party) => !lostKeys.includes(party)))
      throw refusal("approval-missing", faultMessages["approval-missing"]);
    if (!isAlone)
      throw refusal(
        "key-missing",
        "The change is proposed. The person who keeps the register's recovery key must approve it at /staff/approvals; then try again.",
      );
    const announcement = findOpenAnnouncement(history, replacement);
    const takesEffectAt = (announcement?.time ?? now) + noticeSeconds;
    if (announcement === undefined) {
      const unreached = [...addressesByHolder].flatMap(([party, addresses]) =>
        addresses.length === 0 ? [holderNameOf(current, party)] : [],
      );
      await recorder.announce({ ...news, changes: describeKeyReplacement(current, next), unreached, takesEffectAt });
    }
    throw refusal(
      "announced",
      `No holder and no recovery key can approve this change, so it is announced in public, and to the former holders. Unless one of them objects, repeat this in the 30 days after ${toIsoTime(takesEffectAt)}.`,
    );
  });
}

/** Why `next` may not follow `current` without the approval of the lost keys; undefined if it may. */
export function findRecoveryFault(
  current: Rules,
  next: Rules,
  signers: readonly RegisterParty[],
  lostKeys: readonly RegisterParty[],
): RecoveryFault | undefined {
  if (!isKeyReplacement(current, next, lostKeys)) return "not-a-succession";
  const countMissing = (parties: readonly RegisterParty[]): number =>
    missingForAmendment(current, next, parties).length;
  const otherHolders = Object.values(current.officials)
    .flat()
    .filter((party) => !lostKeys.includes(party));
  if (countMissing(otherHolders) === 0) return "not-needed";
  const hasOtherApprovals =
    countMissing(signers) <= countMissing(otherHolders) && countMissing([...signers, ...lostKeys]) === 0;
  return hasOtherApprovals ? undefined : "approval-missing";
}

/** A replacement of keys must leave no office vacant, since the administrator would then decide everything alone. */
function isKeyReplacement(current: Rules, next: Rules, lostKeys: readonly RegisterParty[]): boolean {
  const changes = compareRules(current, next);
  const countChanges = (office: string, direction: string): number =>
    changes.filter(({ about, name, how }) => about === "office" && name === office && how === direction).length;
  const currentHolders = Object.values(current.officials).flat();
  return (
    current.terms === next.terms &&
    changes.every((change) => {
      if (change.about === "name") return !currentHolders.includes(change.party) || !(change.party in current.names);
      if (change.about !== "office") return false;
      if (change.how === "leaves") return lostKeys.includes(change.party) && countChanges(change.name, "joins") > 0;
      return countChanges(change.name, "joins") <= countChanges(change.name, "leaves");
    })
  );
}
