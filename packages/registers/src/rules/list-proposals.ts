/** Reads a register's pending changes of rules, and describes them for clients. */
import type { RulesChange, RulesProposal } from "@attestry/core/client";
import { deadline, describeAmendment, type Missing, parseRules, type Rules } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { signersOf } from "../applications/approvals.ts";
import type { StoredProposal } from "../store/register-store.ts";
import { findAgreedProposal } from "../store/state/agreed-rules.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { missingWithLedgerConsent } from "./ledger-consent.ts";

/** Proposals that await approval, oldest first. @throws NOT_FOUND */
export async function listProposals(context: ReadContext, register: string): Promise<RulesProposal[]> {
  const pendingProposals = await listPendingProposals(context, register);
  // The ledger's members must see the agreed version, however long they take.
  const agreedProposal = findCurrentRules(context, register) && (await findAgreedProposal(context, register));
  const isOpen = (proposal: StoredProposal): boolean =>
    findMissingApprovals(context.ruleBook.current(register).rules, proposal).length > 0;
  const proposals = agreedProposal ? [agreedProposal, ...pendingProposals.filter(isOpen)] : pendingProposals;
  return Promise.all(proposals.map((candidate) => withLedgerWait(context, describeProposal(context, candidate))));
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

export async function withLedgerWait({ ledgers }: ReadContext, proposal: RulesProposal): Promise<RulesProposal> {
  if (!proposal.missing.some(({ as }) => as === "ledger")) return proposal;
  const ledgerWait = await ledgers.readWait(parseRules(proposal.text));
  return { ...proposal, ...(ledgerWait && { ledgerWait }) };
}

export function describeChange(context: ReadContext, register: string, proposal?: StoredProposal): RulesChange {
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

export function findMissingApprovals(currentRules: Rules, { text, approvals }: StoredProposal): Missing[] {
  return missingWithLedgerConsent(currentRules, parseRules(text), signersOf(approvals));
}

/** Undefined if the register does not exist yet. */
export function findCurrentRules({ ruleBook }: ReadContext, register: string): Rules | undefined {
  const exists = ruleBook.history(register).length > 0 || ruleBook.registers.includes(register);
  return exists ? ruleBook.current(register).rules : undefined;
}
