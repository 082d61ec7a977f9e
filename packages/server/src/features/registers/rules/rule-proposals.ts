/**
 * Changes to a register's rules or office holders. Somebody proposes the next version of the rule file, and it takes
 * effect once the approvers named by the current version have signed it.
 */

import { AttestryError } from "@attestry/core";
import type { RulesChange, RulesProposal } from "@attestry/core/client";
import { needsOfficers } from "@attestry/core/internal/proposal";
import {
  checkApprovals,
  checkContinuity,
  compareRules,
  deadline,
  describeAmendment,
  isSameAddress,
  locksItself,
  type Missing,
  newVersion,
  parseRules,
  type RegisterParty,
  type Rules,
  readApproval,
  withApprovals,
  withNames,
} from "@attestry/core/register";
import { toIsoTime } from "../../../platform/system/iso-time.ts";
import { reevaluatePending } from "../applications/advance-application.ts";
import { signersOf } from "../applications/approvals.ts";
import type { StoredApproval, StoredProposal } from "../store/register-store.ts";
import {
  findAgreedProposal,
  listRemovals,
  listRemovalsBy,
  withoutRemovedOfficials,
} from "../store/state/agreed-rules.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
import type { RuleFile } from "../store/state/rule-book.ts";
import { checkLedgerApprovers, missingWithLedgerConsent } from "./ledger-consent.ts";

/** Maximum pending proposals per register. */
const maxProposals = 16;

/**
 * Proposes a new rule file. If the register does not exist yet, this creates it.
 * @param announce called first; the proposal is stored only after it resolves
 * @throws MALFORMED_RULES, POLICY_TOO_LARGE
 */
export function proposeRules(
  context: RegisterContext,
  register: string,
  text: string,
  announce: () => Promise<void>,
): Promise<RulesChange> {
  return transactChange(context, register, async (writeLock) => {
    const { ruleBook } = writeLock;
    const nextRules = parseRules(text);
    if (nextRules.register !== register)
      throw new AttestryError("MALFORMED_RULES", `The rule file is for the register "${nextRules.register}".`);
    if (nextRules.amend.length === 0) {
      const reason = `it does not say whose approval its next version needs; list offices, such as "amend": ["officer"]`;
      throw new AttestryError("MALFORMED_RULES", `The rule file cannot be used: amend: ${reason}.`);
    }
    const currentRules = registerExists(writeLock, register) ? ruleBook.current(register).rules : undefined;
    // An unused register has no entries. So it takes a file that was written for an earlier version of its template.
    const isUnused = ruleBook.history(register).length === 0 && currentRules?.ledger === undefined;
    if (currentRules !== undefined) checkContinuity({ ...currentRules, ...(isUnused && { entries: {} }) }, nextRules);
    const preparedText = ruleBook.prepareNextVersion(register, text);
    if (currentRules?.ledger !== undefined) checkSameOrder(ruleBook.history(register), parseRules(preparedText));
    checkLedgerApprovers(currentRules, parseRules(preparedText));
    return propose(writeLock, register, preparedText, announce);
  });
}

/**
 * Checks that rule files with the same terms (`Rules.terms`) list their steps and offices in the same order. A
 * signature stays valid under all files with those terms, and a ledger identifies steps and offices by position.
 * @throws MALFORMED_RULES
 */
function checkSameOrder(files: readonly RuleFile[], nextRules: Rules): void {
  for (const section of ["steps", "officials"] as const) {
    const order = Object.keys(nextRules[section]).join();
    const conflictingFile = files.find(
      ({ rules }) => rules.terms === nextRules.terms && Object.keys(rules[section]).join() !== order,
    );
    if (conflictingFile === undefined) continue;
    const message = `The rule file cannot be used: ${section}: version ${conflictingFile.rules.version} has the same items in another order, and the ledger identifies them by position. Keep that order.`;
    throw new AttestryError("MALFORMED_RULES", message, { data: { place: section } });
  }
}

/** Proposes to replace the holders of these offices. @throws MALFORMED_RULES for an unknown office */
export function proposeOfficials(
  context: RegisterContext,
  register: string,
  officials: Readonly<Record<string, readonly RegisterParty[]>>,
  announce: () => Promise<void>,
  names?: Rules["names"],
): Promise<RulesChange> {
  return transactChange(context, register, async (writeLock) => {
    const { text, rules } = writeLock.ruleBook.current(register);
    const offices = Object.keys(rules.officials).filter((name) => name !== "keeper");
    const unknownOffice = Object.keys(officials).find((office) => !offices.includes(office));
    if (unknownOffice !== undefined)
      throw new AttestryError(
        "MALFORMED_RULES",
        `The register has no office "${unknownOffice}". It has ${offices.join(", ")}.`,
      );
    const nextText = withNames(newVersion(text, rules.version, officials), names);
    return propose(writeLock, register, writeLock.ruleBook.prepareNextVersion(register, nextText), announce);
  });
}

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
    const { officials } = await findApprovingRules(writeLock, currentRules, proposal);
    if (!currentRules.amend.flat().some((office) => party !== undefined && officials[office]?.includes(party))) {
      const offices = [...new Set(currentRules.amend.flat())].join(", ");
      throw new AttestryError("POLICY_FORBIDDEN", `Only holders of these offices can approve the rules: ${offices}.`);
    }
    if (party !== undefined && !removesOnly(currentRules, parseRules(proposal.text), party))
      await writeLock.checkKeyMayAct(party);
    // An approval that was given before its signer's removal no longer counts.
    const approvers = currentRules.amend.flat().flatMap((office) => officials[office] ?? []);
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

/**
 * Runs `change` under the write lock. If the approved rules must first reach a ledger, waits briefly for that, so that
 * the caller learns the outcome.
 */
async function transactChange(
  context: RegisterContext,
  register: string,
  change: (writeLock: WriteLock) => Promise<RulesChange>,
): Promise<RulesChange> {
  const result = await context.transact(change);
  if (result.proposal?.missing.some(({ as }) => as === "ledger") !== true) return result;
  await context.renewRules(register);
  const outcome = describeChange(context, register, await findAgreedProposal(context, register));
  return outcome.proposal === undefined
    ? outcome
    : { ...outcome, proposal: await withLedgerWait(context, outcome.proposal) };
}

/** Proposals that await approval, oldest first. @throws NOT_FOUND */
export async function listProposals(context: ReadContext, register: string): Promise<RulesProposal[]> {
  const pendingProposals = await listPendingProposals(context, register);
  // The ledger's members must see the agreed version, however long they take.
  const agreedProposal = registerExists(context, register) ? await findAgreedProposal(context, register) : undefined;
  const isOpen = (proposal: StoredProposal): boolean =>
    findMissingApprovals(context.ruleBook.current(register).rules, proposal).length > 0;
  const proposals = agreedProposal ? [agreedProposal, ...pendingProposals.filter(isOpen)] : pendingProposals;
  return Promise.all(proposals.map((candidate) => withLedgerWait(context, describeProposal(context, candidate))));
}

async function withLedgerWait({ ledgers }: ReadContext, proposal: RulesProposal): Promise<RulesProposal> {
  if (!proposal.missing.some(({ as }) => as === "ledger")) return proposal;
  const ledgerWait = await ledgers.readWait(parseRules(proposal.text));
  return { ...proposal, ...(ledgerWait && { ledgerWait }) };
}

async function propose(
  writeLock: WriteLock,
  register: string,
  text: string,
  announce: () => Promise<void>,
): Promise<RulesChange> {
  const { draft: draftHash } = parseRules(text);
  const pendingProposals = await listPendingProposals(writeLock, register);
  const proposal = pendingProposals.find(({ id }) => id === draftHash) ?? {
    register,
    id: draftHash,
    text,
    approvals: [],
    time: writeLock.now(),
  };
  if (!pendingProposals.includes(proposal) && pendingProposals.length >= maxProposals)
    throw new AttestryError(
      "POLICY_TOO_LARGE",
      `${maxProposals} changes of these rules are already pending. Decide them first.`,
    );
  await announce();
  const currentRules = registerExists(writeLock, register) ? writeLock.ruleBook.current(register).rules : undefined;
  if (currentRules === undefined || findMissingApprovals(currentRules, proposal).length === 0)
    return enactProposal(writeLock, proposal);
  await writeLock.putProposal(proposal);
  return describeChange(writeLock, register, proposal);
}

/**
 * Enacts a fully approved proposal. On a ledger it takes effect there first (`renewRules`).
 * @throws CONFLICT_EXISTS while another version is being sent to the ledger
 */
async function enactProposal(writeLock: WriteLock, proposal: StoredProposal): Promise<RulesChange> {
  const { register, id } = proposal;
  if (!isOnLedger(writeLock, register)) return putInForce(writeLock, proposal);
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
 * For a register on a ledger, stores the notary's own rule change as a proposal, so that the same text is used after a
 * crash.
 */
export async function proposeRenewal(
  writeLock: WriteLock,
  register: string,
  text: string | undefined = writeLock.ruleBook.buildRenewalText(register),
): Promise<void> {
  if (text === undefined) return;
  const id = parseRules(text).draft;
  if ((await writeLock.reader.listProposals(register)).some((candidate) => candidate.id === id)) return;
  await writeLock.putProposal({ register, id, text, approvals: [], time: writeLock.now() });
}

function isOnLedger({ ruleBook }: ReadContext, register: string): boolean {
  return registerExists({ ruleBook }, register) && ruleBook.current(register).rules.ledger !== undefined;
}

/**
 * Puts the proposal in force. The other proposals were made for the previous version: appointments are proposed again,
 * other rule changes are not.
 */
export async function putInForce(
  writeLock: WriteLock,
  { register, id, text, approvals }: StoredProposal,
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
  await reevaluatePending(writeLock, register); // refuses the applications that were made under other rules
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

function registerExists({ ruleBook }: Pick<ReadContext, "ruleBook">, register: string): boolean {
  return ruleBook.history(register).length > 0 || ruleBook.registers.includes(register);
}

function findMissingApprovals(currentRules: Rules, { text, approvals }: StoredProposal): Missing[] {
  return missingWithLedgerConsent(currentRules, parseRules(text), signersOf(approvals));
}

/** Excludes expired proposals and those made for an earlier version. */
export async function listPendingProposals(
  { reader, ruleBook, now }: ReadContext,
  register: string,
): Promise<StoredProposal[]> {
  const proposals = await reader.listProposals(register);
  if (proposals.length === 0) return [];
  const { version, days, holidays } = ruleBook.current(register).rules;
  return proposals.filter(
    ({ text, time }) => parseRules(text).version === version + 1 && deadline(time, days, holidays) > now(),
  );
}

function describeChange(context: ReadContext, register: string, proposal?: StoredProposal): RulesChange {
  const { rules, text } = context.ruleBook.current(register);
  const inForce = { register, version: rules.version, hash: rules.hash, text };
  return { inForce, ...(proposal !== undefined && { proposal: describeProposal(context, proposal) }) };
}

function describeProposal({ ruleBook }: ReadContext, proposal: StoredProposal): RulesProposal {
  const { register, id, text, approvals, time } = proposal;
  const currentRules = ruleBook.current(register).rules;
  const missing = findMissingApprovals(currentRules, proposal);
  return {
    id,
    version: parseRules(text).version,
    text,
    changes: describeAmendment(currentRules, parseRules(text)),
    approvedBy: signersOf(approvals),
    ...(missing.length === 0 && {
      approvals: approvals.map(({ key, signature, authenticator, client }) => ({
        key,
        signature,
        ...(authenticator && client && { authenticator, client }),
      })),
    }),
    missing: missing.length === 0 ? [{ as: "ledger" }] : missing,
    proposedAt: toIsoTime(time),
    until: toIsoTime(deadline(time, currentRules.days, currentRules.holidays)),
  };
}
