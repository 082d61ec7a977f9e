/** Takes an office holder's approval of a proposed change of rules. */
import { AttestryError } from "@attestry/core";
import type { RulesChange } from "@attestry/core/client";
import { needsOfficers } from "@attestry/core/internal/proposal";
import {
  checkApprovals,
  compareRules,
  locksItself,
  parseRules,
  type RegisterParty,
  type Rules,
  readApproval,
} from "@attestry/core/register";
import { signersOf } from "../applications/approvals.ts";
import { approversOf } from "../records/recovery/recovery-history.ts";
import type { StoredApproval, StoredProposal } from "../store/register-store.ts";
import { findAgreedProposal, listRemovals, withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { enactProposal, transactChange } from "./enact-proposal.ts";
import { listApprovingOffices } from "./ledger-consent.ts";
import { describeChange, findMissingApprovals, listPendingProposals } from "./list-proposals.ts";

/**
 * Adds an office holder's approval to a proposal; the last required one puts it in force.
 * @throws NOT_FOUND, VERIFY_SIGNATURE, POLICY_FORBIDDEN when the signer holds no approving office
 */
export function approveRules(
  context: RegisterContext,
  register: string,
  id: string,
  approval: StoredApproval,
): Promise<RulesChange> {
  return transactChange(context, register, async (writeLock) => {
    const { ruleBook } = writeLock;
    const currentRules = ruleBook.current(register).rules;
    const proposal = (await listPendingProposals(writeLock, register)).find((candidate) => candidate.id === id);
    if (proposal === undefined)
      throw new AttestryError(
        "NOT_FOUND",
        `No such rule change is pending for "${register}". Check the pending changes.`,
      );
    // No rule file can hold such an approval, so it would keep an agreed change from ever taking effect.
    if (approval.lifts !== undefined)
      throw new AttestryError(
        "MALFORMED_REQUEST",
        "An approval of rules lifts no entries. Sign the change's id alone.",
      );
    const [party] = await checkApprovals(id, [readApproval(approval)], currentRules.page);
    const approvers = approversOf(await findApprovingRules(writeLock, currentRules, proposal));
    if (party === undefined || !approvers.includes(party)) {
      const offices = listApprovingOffices(currentRules);
      throw new AttestryError("POLICY_FORBIDDEN", `Only holders of these positions can approve the rules: ${offices}.`);
    }
    if (!removesOnly(currentRules, parseRules(proposal.text), party)) await writeLock.checkKeyMayAct(party);
    // An approval that was given before its signer's removal no longer counts.
    const isComplete = findMissingApprovals(currentRules, proposal).length === 0;
    const earlierApprovals = proposal.approvals.filter(
      (earlier) => isComplete || signersOf([earlier]).every((signer) => approvers.includes(signer)),
    );
    const approvals = [...earlierApprovals.filter(({ key }) => key !== approval.key), approval];
    const signedProposal: StoredProposal = { ...proposal, approvals };
    if (findMissingApprovals(currentRules, signedProposal).length === 0)
      return enactProposal(writeLock, signedProposal);
    await writeLock.putProposal(signedProposal);
    return describeChange(writeLock, register, signedProposal);
  });
}

/**
 * The rules that say who may approve the proposal. Removed officials may only while it removes them too, and then only
 * to repeat a request, or if the others could never change the rules without them.
 */
async function findApprovingRules(context: ReadContext, rules: Rules, proposal: StoredProposal): Promise<Rules> {
  const actingRules = await withoutRemovedOfficials(context, rules);
  if (actingRules === rules) return rules;
  const agreedProposal = await findAgreedProposal(context, rules.register);
  if (agreedProposal !== undefined) return agreedProposal.id === proposal.id ? rules : actingRules;
  const { officials } = parseRules(proposal.text);
  const removals = await listRemovals(context, rules.register);
  const keepsRemovals = removals.every(({ office, party }) => !officials[office]?.includes(party));
  return keepsRemovals && (!needsOfficers(actingRules) || locksItself(actingRules)) ? rules : actingRules;
}

/** Whether the change only takes that key out of office, which even a passkey that has ended may approve. */
function removesOnly(currentRules: Rules, nextRules: Rules, party: RegisterParty): boolean {
  return compareRules(currentRules, nextRules).every(
    (change) => change.about === "office" && change.how === "leaves" && change.party === party,
  );
}
