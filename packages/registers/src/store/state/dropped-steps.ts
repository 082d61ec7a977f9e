/** New rules may drop a step that records have in their history. Such a step keeps its meaning. */
import type { Rules, Step, StepRule } from "@attestry/core/register";
import type { RuleBook } from "./rule-book.ts";

/** The rule of a registered step: the one in `rules`, or else the last one that its register had. */
export function findStepRule(ruleBook: RuleBook, rules: Rules, { register, name }: Step): StepRule | undefined {
  return rules.steps[name] ?? ruleBook.history(register).findLast((file) => file.rules.steps[name])?.rules.steps[name];
}

/** The rules under which a registered step is applied again, to work out an earlier version of its record. */
export function findReplayRules(ruleBook: RuleBook, step: Step): Rules {
  const rules = ruleBook.rulesOf(step.register, step.rules);
  const rule = findStepRule(ruleBook, rules, step);
  if (rule === undefined || rule === rules.steps[step.name]) return rules;
  return { ...rules, steps: { ...rules.steps, [step.name]: rule } };
}
