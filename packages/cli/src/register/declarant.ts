/** Gives a parent who declares a birth the right to see it and to order certificates, as the portal's form does. */
import { type Change, isDeclared, type Party, type Rules, type StepRule } from "@attestry/core/register";

/** Returns the change unchanged if it already entitles somebody, or if the applicant is an official. */
export function withDeclarantEntitled(
  change: readonly Change[],
  { register, officials }: Rules,
  rule: StepRule,
  applicant: Party,
): readonly Change[] {
  const mayEntitle = isDeclared({ register, state: rule.to ?? "" }) && rule.change.includes("add entitled");
  const isOfficial = Object.values(officials).some((parties) => parties.includes(applicant));
  const isAsked = change.some((one) => one.verb === "add" && one.kind === "entitled");
  return mayEntitle && !isOfficial && !isAsked
    ? [...change, { verb: "add", kind: "entitled", party: applicant }]
    : change;
}
