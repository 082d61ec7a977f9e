/**
 * Proposes changes to a register's rules or office holders. The next version of the rule file takes effect once the
 * approvers named by the current version have signed it.
 */
import { AttestryError } from "@attestry/core";
import type { RulesChange } from "@attestry/core/client";
import {
  checkContinuity,
  newVersion,
  parseRules,
  type RegisterParty,
  type Rules,
  withNames,
} from "@attestry/core/register";
import type { RegisterContext, WriteLock } from "../store/state/register-context.ts";
import type { RuleFile } from "../store/state/rule-book.ts";
import { enactProposal, transactChange } from "./enact-proposal.ts";
import { checkLedgerApprovers } from "./ledger-consent.ts";
import { describeChange, findCurrentRules, findMissingApprovals, listPendingProposals } from "./list-proposals.ts";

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
      const reason = `it does not say whose approval its next version needs; list positions, such as "amend": ["officer"]`;
      throw new AttestryError("MALFORMED_RULES", `The rule file cannot be used: amend: ${reason}.`);
    }
    const currentRules = findCurrentRules(writeLock, register);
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
        `The register has no position "${unknownOffice}". It has ${offices.join(", ")}.`,
      );
    const nextText = withNames(newVersion(text, rules.version, officials), names);
    return propose(writeLock, register, writeLock.ruleBook.prepareNextVersion(register, nextText), announce);
  });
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
  const currentRules = findCurrentRules(writeLock, register);
  if (currentRules === undefined || findMissingApprovals(currentRules, proposal).length === 0)
    return enactProposal(writeLock, proposal);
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
