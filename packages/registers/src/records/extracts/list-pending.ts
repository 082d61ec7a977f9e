/** The pending applications that an extract lists. Extracts are passed on to third parties. */

import type { ApplicationSummary, RegisterRecord } from "@attestry/core/client";
import { isHidingStep } from "@attestry/core/internal/register";
import { hidesLink, isPublicRegister, type Rules } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { PendingTaking } from "../../model/register-kind.ts";
import type { RegisterApplication } from "../../store/state/application-state.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { hiddenStepName } from "../audience/sealed-original.ts";

interface ListedApplication extends Pick<ApplicationSummary, "application" | "name" | "lodgedAt"> {
  readonly taking?: PendingTaking | undefined;
}

/**
 * In a register that is not public, an extract says that a change is pending, but not which one. It leaves out requests to
 * seal or to adopt, so it never says that nothing is pending: the result is then undefined instead of empty.
 * @param isOwnExtract whether a party gets it, who must not learn of applications that their own page does not show
 */
export async function listPendingForExtract(
  context: ReadContext,
  record: RegisterRecord,
  isOwnExtract: boolean,
): Promise<ListedApplication[] | undefined> {
  const { rules } = context.ruleBook.current(record.register);
  const waiting = await context.reader.listWaiting(record.register, [record.number]);
  if (isPublicRegister(rules))
    return Array.fromAsync(waiting, async (application) => ({
      ...summarize(application),
      taking: await context.kindOf(record.register).describeTaking?.(context, record.register, application.number),
    }));

  const listed = (isOwnExtract ? record.applications : waiting.map(summarize))
    .filter(({ name }) => !isSecretStep(rules, name))
    .map(({ application, lodgedAt }) => ({ application, name: hiddenStepName, lodgedAt }));
  return listed.length === 0 ? undefined : listed;
}

function summarize({ number, step, time }: RegisterApplication): ListedApplication {
  return { application: number, name: step.name, lodgedAt: toIsoTime(time) };
}

function isSecretStep(rules: Rules, name: string): boolean {
  const rule = rules.steps[name];
  return rule === undefined || hidesLink(rule) || isHidingStep(rules, name, rule);
}
