/** The pending applications that an extract lists. Extracts are passed on to third parties. */

import type { ApplicationSummary, RegisterRecord } from "@attestry/core/client";
import { isHidingStep } from "@attestry/core/internal/register";
import { hidesLink, isPublicRegister, type Rules } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { ReadContext } from "../../store/state/register-context.ts";
import { hiddenStepName } from "../audience/sealed-original.ts";

type ListedApplication = Pick<ApplicationSummary, "application" | "name" | "lodgedAt">;

/**
 * In a register that is not public, an extract says that a change is pending, but not which one. It leaves out requests to
 * seal or to adopt, so it never says that nothing is pending: the result is then undefined instead of empty.
 * @param isOwnExtract whether a party gets it, who must not learn of applications that their own page does not show
 */
export async function listPendingForExtract(
  { reader, ruleBook }: ReadContext,
  record: RegisterRecord,
  isOwnExtract: boolean,
): Promise<ListedApplication[] | undefined> {
  const { rules } = ruleBook.current(record.register);
  const waiting = await reader.listWaiting(record.register, [record.number]);
  const pending = waiting.map(({ number, step, time }) => ({
    application: number,
    name: step.name,
    lodgedAt: toIsoTime(time),
  }));
  if (isPublicRegister(rules)) return pending;

  const listed = (isOwnExtract ? record.applications : pending)
    .filter(({ name }) => !isSecretStep(rules, name))
    .map(({ application, lodgedAt }) => ({ application, name: hiddenStepName, lodgedAt }));
  return listed.length === 0 ? undefined : listed;
}

function isSecretStep(rules: Rules, name: string): boolean {
  const rule = rules.steps[name];
  return rule === undefined || hidesLink(rule) || isHidingStep(rules, name, rule);
}
