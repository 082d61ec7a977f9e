/**
 * Changes to a register's rules or office holders. Somebody proposes the next version of the rule file, and it takes
 * effect once the approvers named by the current version have signed it.
 */
import { AttestryError } from "@attestry/core";
import type { RulesChange, RulesProposal } from "@attestry/core/client";
import {
  checkApprovals,
  checkContinuity,
  deadline,
  describeAmendment,
  type Missing,
  missingForAmendment,
  newVersion,
  type Party,
  parseRules,
  type Rules,
  readApproval,
  shippedRules,
  withApprovals,
} from "@attestry/core/register";
import { isoTime } from "../../system/iso-time.ts";
import { reconsider } from "../applications/advance.ts";
import { partiesOf } from "../applications/approvals.ts";
import type { RegisterContext } from "../state/context.ts";
import type { RuleFile } from "../state/rule-book.ts";
import type { KeptApproval, Proposal } from "../store.ts";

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
  return changeInTurn(context, register, async () => {
    const { rules: book } = context;
    const next = parseRules(text);
    if (next.register !== register)
      throw new AttestryError("MALFORMED_RULES", `The rule file is for the register "${next.register}".`);
    if (next.amend.length === 0) {
      const why = `it does not say whose approval its next version needs; list offices, such as "amend": ["officer"]`;
      throw new AttestryError("MALFORMED_RULES", `The rule file cannot be used: amend: ${why}.`);
    }
    const before = isThere(context, register) ? book.current(register).rules : undefined;
    if (before !== undefined) checkContinuity(before, next);
    const prepared = book.prepare(register, text);
    if (before?.ledger !== undefined) checkOrder(book.all(register), parseRules(prepared));
    return propose(context, register, prepared, announce);
  });
}

/**
 * A ledger identifies steps and offices by position. A signature made for some rules is valid whenever they are in
 * force, so the same rules must always have the same order.
 * @throws MALFORMED_RULES
 */
function checkOrder(files: readonly RuleFile[], next: Rules): void {
  for (const part of ["steps", "officials"] as const) {
    const order = Object.keys(next[part]).join();
    const same = files.find(({ rules }) => rules.terms === next.terms && Object.keys(rules[part]).join() !== order);
    if (same === undefined) continue;
    const message = `The rule file cannot be used: ${part}: version ${same.rules.version} has the same items in another order, and the ledger identifies them by position. Keep that order.`;
    throw new AttestryError("MALFORMED_RULES", message, { data: { place: part } });
  }
}

/** Replaces the holders of these offices. @throws MALFORMED_RULES for an unknown office */
export function proposeOfficials(
  context: RegisterContext,
  register: string,
  officials: Readonly<Record<string, readonly Party[]>>,
  announce: () => Promise<void>,
): Promise<RulesChange> {
  return changeInTurn(context, register, async () => {
    const { text, rules } = context.rules.current(register);
    const offices = Object.keys(rules.officials).filter((name) => name !== "keeper");
    const unknown = Object.keys(officials).find((office) => !offices.includes(office));
    if (unknown !== undefined)
      throw new AttestryError(
        "MALFORMED_RULES",
        `The register has no office "${unknown}". It has ${offices.join(", ")}.`,
      );
    return propose(
      context,
      register,
      context.rules.prepare(register, newVersion(text, rules.version, officials)),
      announce,
    );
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
  given: KeptApproval,
): Promise<RulesChange> {
  return changeInTurn(context, register, async () => {
    const { store, rules: book } = context;
    const before = book.current(register).rules;
    const proposal = (await listOpen(context, register)).find((one) => one.id === id);
    if (proposal === undefined)
      throw new AttestryError(
        "NOT_FOUND",
        `No such rule change is pending for "${register}". Check the pending changes.`,
      );
    const [party] = await checkApprovals(id, [readApproval(given)], before.page);
    if (!before.amend.flat().some((office) => party !== undefined && before.officials[office]?.includes(party))) {
      const offices = [...new Set(before.amend.flat())].join(", ");
      throw new AttestryError("POLICY_FORBIDDEN", `Only holders of these offices can approve the rules: ${offices}.`);
    }
    const approvals = [...proposal.approvals.filter(({ key }) => key !== given.key), given];
    const signed: Proposal = { ...proposal, approvals };
    if (missingFor(before, signed).length === 0) return agree(context, signed);
    await store.putProposal(signed);
    return describeChange(context, register, signed);
  });
}

/** On a ledger, a fully approved change takes a moment; wait, so that the caller learns the outcome. */
async function changeInTurn(
  context: RegisterContext,
  register: string,
  change: () => Promise<RulesChange>,
): Promise<RulesChange> {
  const changed = await context.inTurn(change);
  if (changed.proposal?.missing.some(({ as }) => as === "ledger") !== true) return changed;
  await context.renewRules(register);
  return describeChange(context, register, await findAgreed(context, register));
}

/** Proposals that await approval, oldest first. @throws NOT_FOUND */
export async function listProposals(context: RegisterContext, register: string): Promise<RulesProposal[]> {
  return (await listOpen(context, register)).map((one) => describeProposal(context, one));
}

async function propose(
  context: RegisterContext,
  register: string,
  text: string,
  announce: () => Promise<void>,
): Promise<RulesChange> {
  const { draft } = parseRules(text);
  const known = await listOpen(context, register);
  const proposal = known.find(({ id }) => id === draft) ?? {
    register,
    id: draft,
    text,
    approvals: [],
    time: context.now(),
  };
  if (known.length >= maxProposals)
    throw new AttestryError(
      "POLICY_TOO_LARGE",
      `${maxProposals} changes of these rules are already pending. Decide them first.`,
    );
  await announce();
  const before = isThere(context, register) ? context.rules.current(register).rules : undefined;
  if (before === undefined || missingFor(before, proposal).length === 0) return agree(context, proposal);
  await context.store.putProposal(proposal);
  return describeChange(context, register, proposal);
}

/**
 * Enacts a fully approved proposal. On a ledger it takes effect there first (`renewRules`).
 * @throws CONFLICT_EXISTS while another version is being sent to the ledger
 */
async function agree(context: RegisterContext, proposal: Proposal): Promise<RulesChange> {
  const { register, id } = proposal;
  if (!isOnLedger(context, register)) return enforce(context, proposal);
  const agreed = await findAgreed(context, register);
  if (agreed !== undefined && agreed.id !== id) {
    const { version } = parseRules(agreed.text);
    const message = `Version ${version} of the rules of "${register}" is being sent to the register's ledger. Try again once it is in force.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  await context.store.putProposal(proposal);
  return describeChange(context, register, proposal);
}

/**
 * Stores the notary's own change to the rules of a register on a ledger, so that it is the same after a crash. Only
 * within `RegisterContext.inTurn`.
 */
export async function proposeRenewal(
  context: RegisterContext,
  register: string,
  text: string | undefined = context.rules.renewal(register),
): Promise<void> {
  if (text === undefined) return;
  const id = parseRules(text).draft;
  if ((await context.store.listProposals(register)).some((one) => one.id === id)) return;
  await context.store.putProposal({ register, id, text, approvals: [], time: context.now() });
}

function isOnLedger({ rules }: RegisterContext, register: string): boolean {
  return isThere({ rules }, register) && rules.current(register).rules.ledger !== undefined;
}

/**
 * The agreed next version of the rules, to take effect on the register's ledger and then here. It never expires,
 * because the ledger may already have it.
 */
export async function findAgreed(context: RegisterContext, register: string): Promise<Proposal | undefined> {
  if (!isOnLedger(context, register)) return undefined;
  const { rules } = context.rules.current(register);
  const isAgreed = (one: Proposal): boolean =>
    parseRules(one.text).version > rules.version && missingFor(rules, one).length === 0;
  return (await context.store.listProposals(register)).find(isAgreed);
}

/**
 * Other proposals were made for the previous version: appointments are proposed again, other rule changes are not. Only
 * within `RegisterContext.inTurn`.
 */
export async function enforce(
  context: RegisterContext,
  { register, id, text, approvals }: Proposal,
): Promise<RulesChange> {
  const others = (await listOpen(context, register)).filter((one) => one.id !== id);
  const before = others.length === 0 ? undefined : context.rules.current(register).rules;
  await context.rules.put(register, approvals.length === 0 ? text : withApprovals(text, approvals));
  await context.store.dropProposals(register);
  for (const one of others) if (before !== undefined) await proposeAgain(context, one, before);
  await reconsider(context, register); // what was made for other rules is told so
  return describeChange(context, register);
}

/** A pending appointment carries over, but the office holders must approve it again for the new version. */
async function proposeAgain(
  { rules: book, store }: RegisterContext,
  { register, text: old, time }: Proposal,
  before: Rules,
): Promise<void> {
  const [wanted, { rules, text }] = [parseRules(old), book.current(register)];
  if (wanted.terms !== before.terms || rules.terms !== before.terms) return;
  const changed = Object.entries(wanted.officials).filter(
    ([office, parties]) => office !== "keeper" && parties.join() !== before.officials[office]?.join(),
  );
  const next = book.prepare(register, newVersion(text, rules.version, Object.fromEntries(changed)));
  if (describeAmendment(rules, parseRules(next)).length === 0) return; // they came into office with the other change
  await store.putProposal({ register, id: parseRules(next).draft, text: next, approvals: [], time });
}

function isThere({ rules }: Pick<RegisterContext, "rules">, register: string): boolean {
  return shippedRules.has(register) || rules.all(register).length > 0;
}

function missingFor(before: Rules, { text, approvals }: Proposal): Missing[] {
  return missingForAmendment(before, parseRules(text), partiesOf(approvals));
}

/** Excludes expired proposals and those made for an earlier version. */
async function listOpen({ store, rules: book, now }: RegisterContext, register: string): Promise<Proposal[]> {
  const proposals = await store.listProposals(register);
  if (proposals.length === 0) return [];
  const { version, days, holidays } = book.current(register).rules;
  return proposals.filter(
    ({ text, time }) => parseRules(text).version === version + 1 && deadline(time, days, holidays) > now(),
  );
}

function describeChange(context: RegisterContext, register: string, proposal?: Proposal): RulesChange {
  const { rules, text } = context.rules.current(register);
  const inForce = { register, version: rules.version, hash: rules.hash, text };
  return { inForce, ...(proposal !== undefined && { proposal: describeProposal(context, proposal) }) };
}

function describeProposal({ rules: book }: RegisterContext, proposal: Proposal): RulesProposal {
  const { register, id, text, approvals, time } = proposal;
  const before = book.current(register).rules;
  const missing = missingFor(before, proposal);
  return {
    id,
    version: before.version + 1,
    text,
    changes: describeAmendment(before, parseRules(text)),
    approvedBy: partiesOf(approvals),
    missing: missing.length === 0 ? [{ as: "ledger" }] : missing,
    proposedAt: isoTime(time),
    until: isoTime(deadline(time, before.days, before.holidays)),
  };
}
