/**
 * Steps that were ready for the ledger when an official who approved them was removed. They are no longer sent. But the
 * ledger may have got one earlier, so it stays submitted until another official approves or the ledger has the new rules.
 */
import { decide } from "@attestry/core/register";
import { applyRemovals, listRemovals } from "../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext, WriteLock } from "../store/state/register-context.ts";
import { signersOf, toApprovalInput } from "./approvals.ts";
import { createEvaluator } from "./evaluator.ts";
import { withoutRemovedSigners } from "./removed-signers.ts";

/** Whether the application is submitted, and the rules allow its step only with a removed official's approval. */
export async function isHeld(context: ReadContext, application: RegisterApplication): Promise<boolean> {
  const { register, state, step, approvals } = application;
  if (state !== "submitted") return false;
  const removals = await listRemovals(context, register);
  const signers = signersOf(approvals);
  if (!removals.some(({ party }) => signers.includes(party))) return false;
  const evaluator = createEvaluator(context, context.ruleBook.current(register).rules);
  const input = await evaluator.buildDecisionInput(step, toApprovalInput(approvals), true);
  return decide({ ...input, rules: applyRemovals(input.rules, removals) }).decision !== "register";
}

/** The numbers of those applications that are held. */
export async function listHeld(context: ReadContext, register: string, numbers: readonly number[]): Promise<number[]> {
  if ((await listRemovals(context, register)).length === 0) return [];
  const applications = await Promise.all(numbers.map((number) => context.reader.readApplication(register, number)));
  const held: number[] = [];
  for (const application of applications)
    if (application !== undefined && (await isHeld(context, application))) held.push(application.number);
  return held;
}

/** Stores a held application that has got another approval, and sends its step if that was the last one missing. */
export async function resumeHeld(tx: WriteLock, signed: RegisterApplication): Promise<RegisterApplication> {
  // While they are needed, the old approvals stay: without them, a step that the ledger has taken could not be registered.
  const approvals = (await isHeld(tx, signed))
    ? signed.approvals
    : await withoutRemovedSigners(tx, signed.step, signed.approvals);
  const stored = await tx.putApplication({ ...signed, approvals }, signed);
  tx.ledgers.wake(signed.register, signed.number);
  return stored;
}
