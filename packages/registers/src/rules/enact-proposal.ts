/** Puts a fully approved change of rules in force, and carries the other proposals over to the new version. */
import { AttestryError } from "@attestry/core";
import type { RulesChange } from "@attestry/core/client";
import { findExceededContractLimit } from "@attestry/core/internal/register";
import {
  describeAmendment,
  isSameAddress,
  newVersion,
  parseRules,
  type Rules,
  withApprovals,
  withNames,
} from "@attestry/core/register";
import { reevaluateInOrder, reevaluatePending } from "../applications/advance-application.ts";
import type { StoredProposal } from "../store/register-store.ts";
import { findAgreedProposal, listRemovals, listRemovalsBy } from "../store/state/agreed-rules.ts";
import type { RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { checkWorksOnLedger } from "./ledger-obstacles.ts";
import { describeChange, findCurrentRules, listPendingProposals, withLedgerWait } from "./list-proposals.ts";

/**
 * Runs `change` under the write lock. If the approved rules must first reach a ledger, waits briefly for that, so that
 * the caller learns the outcome.
 */
export async function transactChange(
  context: RegisterContext,
  register: string,
  change: (writeLock: WriteLock) => Promise<RulesChange>,
): Promise<RulesChange> {
  await catchUpWithVotes(context, register);
  const result = await context.transact(change);
  if (result.proposal?.missing.some(({ as }) => as === "ledger") !== true) return result;
  await context.renewRules(register);
  const outcome = describeChange(context, register, await findAgreedProposal(context, register));
  return outcome.proposal === undefined
    ? outcome
    : { ...outcome, proposal: await withLedgerWait(context, outcome.proposal) };
}

/** Nobody tells the notary of the members' votes, so the agreed version may be in force on the ledger already. */
async function catchUpWithVotes(context: RegisterContext, register: string): Promise<void> {
  if (findCurrentRules(context, register) === undefined) return;
  if ((await findAgreedProposal(context, register)) !== undefined) await context.renewRules(register);
}

/**
 * Enacts a fully approved proposal. On a ledger it takes effect there first (`renewRules`).
 * @throws CONFLICT_EXISTS while another version is being sent to the ledger; as `checkWorksOnLedger`
 */
export async function enactProposal(writeLock: WriteLock, proposal: StoredProposal): Promise<RulesChange> {
  const { register, id } = proposal;
  const currentRules = findCurrentRules(writeLock, register);
  checkWorksOnLedger(currentRules, parseRules(proposal.text));
  if (currentRules?.ledger === undefined) return putInForce(writeLock, proposal);
  await dropDeadEnd(writeLock, proposal);
  const agreedProposal = await findAgreedProposal(writeLock, register);
  if (agreedProposal !== undefined && agreedProposal.id !== id) {
    const { version } = parseRules(agreedProposal.text);
    const hasRemovals = proposal.approvals.length > 0 && listRemovalsBy(writeLock.ruleBook, proposal).length > 0;
    // The ledger gets the oldest of the agreed proposals.
    if (hasRemovals)
      await writeLock.putProposal({ ...proposal, time: Math.max(proposal.time, agreedProposal.time + 1) });
    const remedy = hasRemovals
      ? "This change's removals from office count from now on. Approve it again once that version is in force."
      : "Try again once it is in force.";
    const message = `Version ${version} of the rules of "${register}" is being sent to the register's ledger. ${remedy}`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  await writeLock.putProposal(proposal);
  return describeChange(writeLock, register, proposal);
}

/**
 * An agreed version never takes effect if its contract is being left, or has no room for it. It gives way to a proposal
 * that keeps every agreed removal from office.
 */
async function dropDeadEnd(writeLock: WriteLock, { register, id, text }: StoredProposal): Promise<void> {
  const agreedProposal = await findAgreedProposal(writeLock, register);
  if (agreedProposal === undefined || agreedProposal.id === id) return;
  const [agreedRules, nextRules] = [parseRules(agreedProposal.text), parseRules(text)];
  const { ledger } = writeLock.ruleBook.current(register).rules;
  if (!isSameAddress(agreedRules.ledger, ledger)) return;
  if (isSameAddress(nextRules.ledger, ledger) && findExceededContractLimit(agreedRules) === undefined) return;
  const removals = await listRemovals(writeLock, register);
  if (removals.every(({ office, party }) => !nextRules.officials[office]?.includes(party)))
    await writeLock.dropProposals(register, []);
}

/**
 * Puts the proposal in force. The other proposals were made for the previous version: appointments are proposed again,
 * other rule changes are not.
 * @param recalledNumbers applications that were on their way to the ledger. They keep their turn, so that no sale
 *   overtakes a freeze.
 */
export async function putInForce(
  writeLock: WriteLock,
  { register, id, text, approvals }: StoredProposal,
  recalledNumbers: readonly number[] = [],
): Promise<RulesChange> {
  const otherProposals = (await listPendingProposals(writeLock, register)).filter((candidate) => candidate.id !== id);
  const currentRules = otherProposals.length === 0 ? undefined : writeLock.ruleBook.current(register).rules;
  // An agreed removal that this version overtakes stays stored, so that the key remains refused.
  const { ledger, terms } = parseRules(text);
  const hasRemovals = (candidate: StoredProposal): boolean =>
    isSameAddress(parseRules(candidate.text).ledger, ledger) &&
    listRemovalsBy(writeLock.ruleBook, candidate).length > 0;
  const removingProposals = ledger ? (await writeLock.reader.listProposals(register)).filter(hasRemovals) : [];
  await writeLock.putRules(register, approvals.length === 0 ? text : withApprovals(text, approvals));
  const overtakenRemovals = removingProposals.filter(hasRemovals);
  await writeLock.dropProposals(register, overtakenRemovals);
  for (const candidate of otherProposals)
    if (currentRules?.terms === terms && parseRules(candidate.text).terms === terms)
      await proposeAgain(writeLock, candidate, currentRules);
  // The contract accepts these keys until a version removes them, so neither other terms nor a deadline drops the change.
  for (const removal of overtakenRemovals) {
    const { version } = parseRules(removal.text);
    const previous = writeLock.ruleBook.history(register).findLast(({ rules }) => rules.version < version);
    if (previous !== undefined) await proposeAgain(writeLock, { ...removal, time: writeLock.now() }, previous.rules);
  }
  await reevaluateInOrder(writeLock, register, recalledNumbers);
  await reevaluatePending(writeLock, register); // applications under other rules need their approvals again
  return describeChange(writeLock, register);
}

/** A pending appointment carries over, but the office holders must approve it again for the new version. */
async function proposeAgain(
  writeLock: WriteLock,
  { register, text: proposedText, time }: StoredProposal,
  currentRules: Rules,
): Promise<void> {
  const { ruleBook } = writeLock;
  const proposedRules = parseRules(proposedText);
  const { rules, text } = ruleBook.current(register);
  // Only who joins and who leaves carries over, so that the other change is not undone.
  const changedOffices = Object.entries(proposedRules.officials).flatMap(([office, parties]) => {
    const earlierHolders = currentRules.officials[office] ?? [];
    const presentHolders = rules.officials[office];
    if (office === "keeper" || presentHolders === undefined || parties.join() === earlierHolders.join()) return [];
    const remainingHolders = presentHolders.filter(
      (party) => parties.includes(party) || !earlierHolders.includes(party),
    );
    const joiningHolders = parties.filter((party) => !earlierHolders.includes(party));
    const nextHolders = [...new Set([...remainingHolders, ...joiningHolders])];
    return [[office, nextHolders] as const];
  });
  const changedNames = Object.entries(proposedRules.names).filter(
    ([party, name]) => name !== currentRules.names[party],
  );
  const appointedText = newVersion(text, rules.version, Object.fromEntries(changedOffices));
  const nextText = ruleBook.prepareNextVersion(register, withNames(appointedText, Object.fromEntries(changedNames)));
  // These officials were already appointed by the other change.
  if (describeAmendment(rules, parseRules(nextText)).length === 0) return;
  await writeLock.putProposal({ register, id: parseRules(nextText).draft, text: nextText, approvals: [], time });
}
