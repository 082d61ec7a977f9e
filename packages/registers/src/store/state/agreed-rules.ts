/**
 * Rules that the officers have agreed on, and that wait for the register's ledger. What they grant waits too, but a
 * removal from office counts at once. It follows from the stored proposal, so it holds after a restart and at every notary.
 */

import {
  missingForAmendment,
  parseRules,
  partyOf,
  type RegisterParty,
  type Rules,
  readApproval,
} from "@attestry/core/register";
import type { Removal } from "../../model/viewer.ts";
import type { StoredProposal } from "../register-store.ts";
import type { ReadContext } from "./register-context.ts";

type RulesContext = Pick<ReadContext, "reader" | "ruleBook">;

/**
 * The agreed next version of the rules, to take effect on the register's ledger and then here. It never expires,
 * because the ledger may already have it.
 */
export async function findAgreedProposal(
  { reader, ruleBook }: RulesContext,
  register: string,
): Promise<StoredProposal | undefined> {
  const { rules } = ruleBook.current(register);
  if (rules.ledger === undefined) return undefined;
  const proposals = await reader.listProposals(register);
  return proposals.find((proposal) => parseRules(proposal.text).version > rules.version && isAgreed(rules, proposal));
}

function isAgreed(previous: Rules, { text, approvals }: StoredProposal): boolean {
  const signers = approvals.map((approval) => partyOf(readApproval(approval).key));
  return missingForAmendment(previous, parseRules(text), signers).length === 0;
}

export async function listRemovals({ reader, ruleBook }: RulesContext, register: string): Promise<Removal[]> {
  if (ruleBook.current(register).rules.ledger === undefined) return [];
  return (await reader.listProposals(register)).flatMap((proposal) => listRemovalsBy(ruleBook, proposal));
}

/**
 * Whom the proposal removes, if it is agreed and the rules in force still list them. Another version may have overtaken it.
 * The notary's own key is no official's: it stays valid until the ledger has the new one.
 */
export function listRemovalsBy(ruleBook: RulesContext["ruleBook"], proposal: StoredProposal): Removal[] {
  const { register } = proposal;
  const next = parseRules(proposal.text);
  const previous = ruleBook.history(register).findLast(({ rules }) => rules.version < next.version)?.rules;
  if (previous === undefined || !isAgreed(previous, proposal)) return [];
  const { keeper: _, ...officials } = ruleBook.current(register).rules.officials;
  return Object.entries(officials).flatMap(([office, parties]) =>
    parties
      .filter((party) => previous.officials[office]?.includes(party) && !next.officials[office]?.includes(party))
      .map((party) => ({ register, office, party })),
  );
}

/** The holders of the office who may still act. */
export function listActingHolders(
  rules: Rules,
  office: string,
  removals: readonly Removal[] = [],
): readonly RegisterParty[] {
  const holders = rules.officials[office] ?? [];
  const ownRemovals = removals.filter((removal) => removal.register === rules.register && removal.office === office);
  if (ownRemovals.length === 0) return holders;
  return holders.filter((holder) => ownRemovals.every(({ party }) => party !== holder));
}

/**
 * The rules without the removed officials, for deciding who may act. They are not for the ledger, and not for counting the
 * approvals of a rule change, where a vacant office would leave the decision to the administrator.
 */
export async function withoutRemovedOfficials(context: RulesContext, rules: Rules): Promise<Rules> {
  return applyRemovals(rules, rules.ledger === undefined ? [] : await listRemovals(context, rules.register));
}

/** As `withoutRemovedOfficials`, for removals that are known. */
export function applyRemovals(rules: Rules, removals: readonly Removal[] = []): Rules {
  if (removals.length === 0) return rules;
  const offices = Object.keys(rules.officials).map((office) => [office, listActingHolders(rules, office, removals)]);
  return { ...rules, officials: Object.setPrototypeOf(Object.fromEntries(offices), null) };
}

/** The rules in force, without the removed officials. */
export function readActingRules(context: RulesContext, register: string): Promise<Rules> {
  return withoutRemovedOfficials(context, context.ruleBook.current(register).rules);
}
