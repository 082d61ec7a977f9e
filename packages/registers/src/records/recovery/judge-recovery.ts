/** Decides on what ground a version of the rules may follow another without the approval of lost keys. */

import { secondsPerDay } from "@attestry/core/internal/units";
import {
  describeAmendment,
  type Hash,
  missingForAmendment,
  partyOf,
  type RegisterParty,
  type Rules,
  readApproval,
} from "@attestry/core/register";
import {
  type Announcement,
  approversOf,
  findKeyInForce,
  holdersOf,
  type LoggedRules,
  type RecoveryHistory,
} from "./recovery-history.ts";

/** How long an announcement is public before it can be carried out. */
export const noticeSeconds: number = 30 * secondsPerDay;
/** How long it can be carried out after that. */
const graceSeconds = 30 * secondsPerDay;

export type RecoveryGround =
  { readonly kind: "holder" | "key" } | { readonly kind: "announcement"; readonly announcement: Announcement };

export interface KeyReplacement {
  readonly current: Rules;
  readonly next: Rules;
  /** Those who have approved `next`. */
  readonly signers: readonly RegisterParty[];
  readonly lostKeys: readonly RegisterParty[];
  /** Whole seconds of Unix time. */
  readonly time: number;
  /** Of the recovery's action; infinite for one that is yet to be logged. */
  readonly entryIndex: number;
}

/** Names a replacement of keys whatever its version's number, which the notary's own settings may raise meanwhile. */
export const describeKeyReplacement = (current: Rules, next: Rules): string =>
  describeAmendment(current, next).sort().join("; ");

/** Undefined if there is no second party, and no announcement whose time has come. */
export function findRecoveryGround(history: RecoveryHistory, replacement: KeyReplacement): RecoveryGround | undefined {
  const { current, next, signers, lostKeys, time, entryIndex } = replacement;
  const remainingApprovers = approversOf(current).filter((party) => !lostKeys.includes(party));
  if (remainingApprovers.length > 0)
    return remainingApprovers.some((party) => signers.includes(party)) ? { kind: "holder" } : undefined;
  const key = findKeyInForce(history, current, entryIndex);
  if (key !== undefined)
    return history.keyApprovals.some(({ proposal, party }) => proposal === next.draft && party === key.party)
      ? { kind: "key" }
      : undefined;
  const announcement = findOpenAnnouncement(history, replacement);
  return announcement !== undefined && time >= announcement.time + noticeSeconds
    ? { kind: "announcement", announcement }
    : undefined;
}

/** The announcement of exactly this replacement of keys, unless somebody has objected, or it has lapsed. */
export function findOpenAnnouncement(
  { announcements }: RecoveryHistory,
  { current, next, time, entryIndex }: Pick<KeyReplacement, "current" | "next" | "time" | "entryIndex">,
): Announcement | undefined {
  const changes = describeKeyReplacement(current, next);
  return announcements.find(
    (announcement) =>
      announcement.changes === changes &&
      announcement.entryIndex < entryIndex &&
      (announcement.objection?.entryIndex ?? Number.POSITIVE_INFINITY) >= entryIndex &&
      !hasLapsed(announcement, current, time, entryIndex),
  );
}

/**
 * Whether the announcement has lapsed: its time is over, the notary was restored since, or the holders that it would
 * replace have changed.
 */
export function hasLapsed(
  announcement: Announcement,
  current: Rules,
  time: number,
  entryIndex: number = Number.POSITIVE_INFINITY,
): boolean {
  return (
    (announcement.reopenedEntry ?? Number.POSITIVE_INFINITY) < entryIndex ||
    time >= announcement.time + noticeSeconds + graceSeconds ||
    approversOf(announcement.rules).join() !== approversOf(current).join()
  );
}

/** A recovery that was carried out with nothing but an announcement. */
export interface LoneRecovery {
  readonly announcement: Announcement;
  readonly time: number;
  /** The rules that it put in force. */
  readonly file: LoggedRules;
  /**
   * The log entry from which the recovery is acknowledged and nobody whom it appointed is in office. It may be
   * infinite.
   */
  readonly endEntry: number;
}

/** Oldest first. An action whose rules never came into force, because the notary stopped in between, is left out. */
export function listLoneRecoveries({ files, completions, announcements }: RecoveryHistory): LoneRecovery[] {
  return files.flatMap((file, index): LoneRecovery[] => {
    const completion = findCompletion({ completions }, file.rules.draft, file.entryIndex);
    const announcement = announcements.find(({ id }) => id === completion?.facts["announcement"]);
    if (completion === undefined || announcement === undefined) return [];
    const successors = holdersOf(file.rules).filter((party) => !holdersOf(announcement.rules).includes(party));
    const fileWithout = files
      .slice(index)
      .find(({ rules }) => !holdersOf(rules).some((party) => successors.includes(party)));
    const endEntry = Math.max(
      fileWithout?.entryIndex ?? Number.POSITIVE_INFINITY,
      announcement.acknowledgment?.entryIndex ?? Number.POSITIVE_INFINITY,
    );
    return [{ announcement, time: completion.time, file, endEntry }];
  });
}

export function findCompletion(
  { completions }: Pick<RecoveryHistory, "completions">,
  draft: Hash,
  beforeEntry: number,
): RecoveryHistory["completions"][number] | undefined {
  return completions.findLast(({ facts, entryIndex }) => facts["proposal"] === draft && entryIndex < beforeEntry);
}

/** Whether some version lacks an approval. Only then can there have been a recovery. */
export function hasUnapprovedKeyReplacement(files: readonly Pick<LoggedRules, "rules">[]): boolean {
  return files.some(
    ({ rules }, index) =>
      missingForAmendment(
        files[index - 1]?.rules,
        rules,
        rules.approvals.map((approval) => partyOf(readApproval(approval).key)),
      ).length > 0,
  );
}
