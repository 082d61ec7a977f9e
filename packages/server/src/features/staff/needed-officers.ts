/** Whether a register's offices can change without a passkey, and what it takes to replace one that is needed. */
import type { StaffOffice } from "@attestry/core/client";
import { missingForAmendment, type RegisterParty, type Rules } from "@attestry/core/register";
import { approversOf } from "@attestry/registers/internal/records";

export interface OfficeSituation {
  readonly rules: Rules;
  /** These approve no successor, although they may still be in office. */
  readonly endedPasskeys: readonly RegisterParty[];
  /** Undefined if that cannot be known now. */
  readonly hasRecoveryKey: boolean | undefined;
}

/** Follows the rules of `recoverOffices` (docs/operate/keys.md#recover-a-position). */
export function judgeNeed(
  { rules, endedPasskeys, hasRecoveryKey }: OfficeSituation,
  party: RegisterParty,
): Pick<StaffOffice, "isNeeded" | "recovery"> {
  const others = approversOf(rules).filter((approver) => approver !== party && !endedPasskeys.includes(approver));
  const countMissing = (signers: readonly RegisterParty[]): number =>
    missingForAmendment(rules, { ...rules, ownRules: "" }, signers).length;
  if (countMissing(others) <= countMissing([...others, party])) return { isNeeded: false };
  if (rules.ledger !== undefined) return { isNeeded: true, recovery: "impossible" };
  if (others.length > 0) return { isNeeded: true, recovery: "holder" };
  if (hasRecoveryKey === undefined) return { isNeeded: true };
  return { isNeeded: true, recovery: hasRecoveryKey ? "key" : "announcement" };
}
