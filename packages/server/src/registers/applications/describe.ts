/**
 * An application's status, for people and programs: what it requests, what it is waiting for, and what an officer
 * should check.
 */
import { encodeBase64Url } from "@attestry/core";
import type { ApplicationState, ApplicationSummary } from "@attestry/core/client";
import { type Decision, type Missing, type Party, parseStep, type Rules } from "@attestry/core/register";
import { isoTime } from "../../system/iso-time.ts";
import type { RegisterContext } from "../state/context.ts";
import type { Application } from "../store.ts";
import { signedBy } from "./approvals.ts";
import { createEvaluator } from "./evaluator.ts";
import { findWarnings } from "./warnings.ts";

/** The fields that do not depend on the current time. */
export function stateOf({ number, record, time, state, reason, step }: Application): ApplicationState {
  return {
    application: number,
    record,
    name: parseStep(step).name,
    state,
    message: reason,
    lodgedAt: isoTime(time),
    step: encodeBase64Url(step),
  };
}

/** The rules' decision: a stable code, a message for people, the missing approvals, and the deadline. */
export function outlookOf(
  decision: Decision,
): Partial<Pick<ApplicationSummary, "reason" | "message" | "missing" | "until">> {
  if (decision.decision === "register") return {};
  const { reason, message } = decision;
  if (decision.decision === "refuse") return { reason, message };
  const { missing, until } = decision;
  return { reason, message, missing, ...(until === undefined ? {} : { until: isoTime(until) }) };
}

/** @param withWarnings true for the officers who decide */
export type Describe = (application: Application, withWarnings?: boolean) => Promise<ApplicationState>;

/** Describes applications as the rules evaluate them now. */
export function createDescriber(context: RegisterContext, rules: Rules): Describe {
  const evaluator = createEvaluator(context, rules);
  return async (application, withWarnings = false) => {
    const state = stateOf(application);
    if (isDecided(application)) return state;
    const step = parseStep(application.step);
    const decision = await evaluator.ask(step, signedBy(application.approvals));
    const problem = context.ledgers.problemOf(rules.register, application.number);
    const outlook = problem === undefined ? outlookOf(decision) : { ...outlookOf(decision), message: problem };
    const described = { ...state, ...outlook, ...(await objectionsTo(context, application)) };
    if (!withWarnings) return described;
    return {
      ...described,
      warnings: await findWarnings({
        application: application.number,
        rules,
        step,
        decision,
        now: context.now(),
        read: evaluator.read,
        store: context.store,
      }),
    };
  };
}

export function isDecided({ state }: Pick<Application, "state">): boolean {
  return state === "registered" || state === "refused";
}

/** Whether an approval is missing that this party can give. */
export function canApprove(party: Party, missing: readonly Missing[], { officials }: Rules): boolean {
  return missing.some(({ as, party: one }) =>
    one === undefined ? officials[as === "order" ? "court" : as]?.includes(party) === true : one === party,
  );
}

async function objectionsTo(
  { store }: RegisterContext,
  { register, number }: Application,
): Promise<Pick<ApplicationSummary, "objections">> {
  const open = (await store.listObjections(register, number)).filter(({ settled }) => settled === undefined);
  if (open.length === 0) return {};
  return { objections: open.map(({ party, reason, time }) => ({ party, reason, lodgedAt: isoTime(time) })) };
}
