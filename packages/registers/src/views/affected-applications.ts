/** The other pending applications that would need their approvals again once an application is registered. */

import type { ApplicationState } from "@attestry/core/client";
import { coversDecisions, type DecisionInput, decide, preview, recordsOf } from "@attestry/core/register";
import { createEvaluator } from "../applications/evaluator.ts";
import { isDecided } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { findRelation, type ViewerRelation } from "./application-view.ts";

type Affected = Pick<ApplicationState, "affects">;

/**
 * Lists only the applications that the viewer may see. A step on damaged data cannot be registered, so it affects
 * nothing, and an error here would reveal a record that the viewer may not see.
 */
export function listAffectedApplications(context: ReadContext, relation: ViewerRelation): Promise<Affected> {
  return findAffected(context, relation).catch(skipMismatch({}));
}

async function findAffected(
  context: ReadContext,
  { rules, application, viewer, grants, isWithheld }: ViewerRelation,
): Promise<Affected> {
  const { register, number, step } = application;
  if (isDecided(application) || isWithheld === true || !coversDecisions(grants)) return {};

  const pending = (await context.reader.listWaiting(register, recordsOf(step))).filter(
    (other) => other.number !== number && other.code !== "IMPOSSIBLE",
  );
  if (pending.length === 0) return {};

  // A step such as a freeze leaves the record's `base` as it is, so earlier approvals stay valid.
  const input = await createEvaluator(context, rules).buildDecisionInput(step, []);
  const result = preview(input);
  if (result.decision !== "possible" || result.record.base < result.record.version) return {};

  const others = pending.filter((other) => !waitsFor(input, other.number));
  const relations = await Promise.all(others.map((other) => findRelation(context, rules, viewer, other)));
  const affects = others.flatMap((other, index) =>
    relations[index] === undefined ? [] : { application: other.number, name: other.step.name },
  );
  return affects.length === 0 ? {} : { affects };
}

/** Whether that application is decided first, even if all officials approve the step. */
function waitsFor(input: DecisionInput, number: number): boolean {
  const approvals = [input.step.applicant, ...Object.values(input.rules.officials).flat()];
  const decision = decide({
    ...input,
    approvals,
    earlier: input.earlier?.filter(({ at }) => at.number === number) ?? [],
  });
  return decision.decision === "wait" && decision.reason === "EARLIER";
}
