/** What an extract says of a pending application that takes a right. */

import { toIsoTime } from "@attestry/platform/internal/system";
import type { PendingTaking } from "../model/register-kind.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { requireApplication } from "./application-actions.ts";
import { toApprovalInput } from "./approvals.ts";
import { createEvaluator } from "./evaluator.ts";
import { findTaking } from "./takings/guard-taking.ts";

/** Undefined unless the application takes a right from a holder who has not signed. An outside signer ends the notice. */
export async function describeTaking(
  context: ReadContext,
  register: string,
  number: number,
): Promise<PendingTaking | undefined> {
  const application = await requireApplication(context, register, number);
  const evaluator = createEvaluator(context, context.ruleBook.current(register).rules);
  const input = await evaluator.buildDecisionInput(application.step, toApprovalInput(application));
  const taking = await findTaking(context, input);
  if (taking === undefined) return undefined;

  const { isConfirmed, noticeEnd = 0 } = taking;
  return { objectUntil: !isConfirmed && noticeEnd > context.now() ? toIsoTime(noticeEnd) : undefined };
}
