/** Proposes that a register leaves its contract: for another contract, or for none. The officers decide. */

import { isSameAddress, parseRules } from "@attestry/core/register";
import { findAgreedProposal } from "../store/state/agreed-rules.ts";
import type { RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { enactProposal } from "./enact-proposal.ts";
import { findMissingApprovals, listPendingProposals } from "./list-proposals.ts";

/** Proposes the contract that `RuleBook.setLedger` has named. */
export function proposeMove(context: RegisterContext, register: string): Promise<void> {
  return proposeDeparture(context, register, (text) => text);
}

export function proposeNoLedger(context: RegisterContext, register: string): Promise<void> {
  return proposeDeparture(context, register, (text) => {
    const { ledger: _, ...file } = JSON.parse(text) as Record<string, unknown>;
    return `${JSON.stringify(file, undefined, 2)}\n`;
  });
}

async function proposeDeparture(
  context: RegisterContext,
  register: string,
  edit: (nextText: string) => string,
): Promise<void> {
  await context.transact(async (writeLock) => {
    const { rules, text } = writeLock.ruleBook.current(register);
    // An agreed version may wait for a contract that is gone, so its changes come along.
    const baseText = (await findAgreedProposal(writeLock, register))?.text ?? text;
    if (!isSameAddress(parseRules(baseText).ledger, rules.ledger)) return; // the officers have agreed to leave
    const nextText = edit(writeLock.ruleBook.prepareNextVersion(register, baseText));
    if (!isSameAddress(parseRules(nextText).ledger, rules.ledger)) await proposeOnce(writeLock, register, nextText);
  });
  await context.renewRules(register);
}

/** A pending proposal keeps its approvals, and an expired one starts again. */
async function proposeOnce(writeLock: WriteLock, register: string, text: string): Promise<void> {
  const id = parseRules(text).draft;
  if ((await listPendingProposals(writeLock, register)).some((candidate) => candidate.id === id)) return;
  const proposal = { register, id, text, approvals: [], time: writeLock.now() };
  const isAgreed = findMissingApprovals(writeLock.ruleBook.current(register).rules, proposal).length === 0;
  await (isAgreed ? enactProposal(writeLock, proposal) : writeLock.putProposal(proposal));
}
