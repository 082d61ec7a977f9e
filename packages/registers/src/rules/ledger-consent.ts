/**
 * A ledger shows the steps of hidden records too, for good. So a register that can withhold any gets its first ledger only
 * with its officers' approval. This is the notary's policy: an audit still accepts a first ledger without approvals.
 */

import { AttestryError } from "@attestry/core";
import { needsOfficers } from "@attestry/core/internal/proposal";
import { beginsLedgerExposure, canWithholdRecords } from "@attestry/core/internal/register";
import { type Missing, missingForAmendment, type RegisterParty, type Rules } from "@attestry/core/register";
import { checkWorksOnLedger, findObstacleWarning } from "./ledger-obstacles.ts";

/** Whether the register stays off a ledger until its officers approve. An empty one does too, since it will fill. */
export function awaitsLedgerConsent(rules: Rules): boolean {
  return rules.ledger === undefined && canWithholdRecords(rules);
}

/** As `missingForAmendment`, but such a ledger counts as a change of the office's own rules. */
export function missingWithLedgerConsent(current: Rules, next: Rules, signers: readonly RegisterParty[]): Missing[] {
  return missingForAmendment(current, beginsLedgerExposure(current, next) ? { ...next, ownRules: "" } : next, signers);
}

function describeExposure(rules: Rules): string {
  return `The register "${rules.register}" hides records from the public, or can. A ledger shows the number, the steps and the parties' keys of each record that is changed or certified, for good, even if it is sealed, removed or expunged. It shows no names.`;
}

export const listApprovingOffices = ({ amend }: Rules): string => [...new Set(amend.flat())].join(", ");

/**
 * @param current undefined for a new register, whose first rules nobody approves
 * @throws POLICY_LEDGER if the change would put hidden records on a ledger while no officer can be asked, and as
 *   `checkWorksOnLedger`
 */
export function checkLedgerApprovers(current: Rules | undefined, next: Rules): void {
  checkWorksOnLedger(current, next);
  if (!beginsLedgerExposure(current, next) || (current !== undefined && needsOfficers(current))) return;
  const remedy = current ? `appoint: ${listApprovingOffices(current)}` : 'create the register without "ledger"';
  const message = `${describeExposure(next)} Its officers must approve that, so first ${remedy}.`;
  throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "no-approvers" } });
}

/** For the operator of a register that is on a ledger, or is to go on one. Undefined if it works there, and can hide nothing. */
export function findExposureWarning(rules: Rules): string | undefined {
  const obstacleWarning = findObstacleWarning(rules);
  if (obstacleWarning !== undefined || !canWithholdRecords(rules)) return obstacleWarning;
  const exposure = describeExposure(rules);
  if (rules.ledger !== undefined) return `${exposure} This register has a ledger already.`;
  const condition = needsOfficers(rules)
    ? "its officers approve"
    : `you have filled its offices (${listApprovingOffices(rules)}), and they approve`;
  return `${exposure} The register stays off the ledger until ${condition}: attestry register rules ${rules.register}`;
}
