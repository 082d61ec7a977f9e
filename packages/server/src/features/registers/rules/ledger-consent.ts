/**
 * A ledger shows the steps of hidden records too, for good. So a register that hides any gets its first ledger only with
 * its officers' approval. This is the notary's policy: an audit still accepts a first ledger without approvals.
 */

import { AttestryError } from "@attestry/core";
import { needsOfficers } from "@attestry/core/internal/proposal";
import {
  isPublicRegister,
  type Missing,
  missingForAmendment,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";

/** Whether the register is on no ledger, and one would show what its rules hide. */
const needsLedgerConsent = (rules: Rules): boolean => rules.ledger === undefined && !isPublicRegister(rules);

/** As `missingForAmendment`, but such a ledger counts as a change of the office's own rules. */
export function missingWithLedgerConsent(current: Rules, next: Rules, signers: readonly RegisterParty[]): Missing[] {
  const isExposing = needsLedgerConsent(current) && next.ledger !== undefined;
  return missingForAmendment(current, isExposing ? { ...next, ownRules: "" } : next, signers);
}

/** Whether the register stays off a ledger until its officers approve. Only one without officers and records does not. */
export async function awaitsLedgerConsent({ reader }: ReadContext, rules: Rules): Promise<boolean> {
  return needsLedgerConsent(rules) && (needsOfficers(rules) || (await reader.countRecords(rules.register)) > 0);
}

const describeExposure = ({ register }: Rules): string =>
  `The register "${register}" hides records from the public. A ledger shows the number, the steps and the parties' keys of each record that is changed or certified, for good, even if it is sealed or expunged. It shows no names.`;

const listApprovingOffices = ({ amend }: Rules): string => [...new Set(amend.flat())].join(", ");

/** @throws POLICY_LEDGER if the change would put hidden records on a ledger while no officer can be asked */
export async function checkLedgerApprovers(context: ReadContext, current: Rules, next: Rules): Promise<void> {
  if (next.ledger === undefined || needsOfficers(current) || !(await awaitsLedgerConsent(context, current))) return;
  const message = `${describeExposure(current)} Its officers must approve that, so first appoint: ${listApprovingOffices(current)}.`;
  throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "no-approvers" } });
}

/** For the operator of a register that is on a ledger, or is to go on one. Undefined if it hides nothing. */
export function findExposureWarning(rules: Rules): string | undefined {
  if (isPublicRegister(rules)) return undefined;
  const exposure = describeExposure(rules);
  if (rules.ledger !== undefined) return `${exposure} This register has a ledger already.`;
  const command = `attestry register rules ${rules.register}`;
  return needsOfficers(rules)
    ? `${exposure} The register stays off the ledger until its officers approve: ${command}`
    : `${exposure} If the register is empty, it goes onto the ledger now. Otherwise it stays off until you have filled its offices (${listApprovingOffices(rules)}), and they approve: ${command}`;
}
