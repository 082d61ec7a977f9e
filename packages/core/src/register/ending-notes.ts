/** What a step noted when it ended or suspended a record. Papers print that, so it must not outlast a reinstatement. */
import { legalForceOf } from "./record-validity.ts";
import { allows, type Rules, type StepRule } from "./register-rules.ts";

const noteFields: readonly string[] = ["note", "effect"];

/** A record, as far as the applicant may see it. */
interface ShownRecord {
  readonly fields: readonly { readonly name: string }[];
  readonly steps: readonly {
    readonly name: string;
    /** A value that the applicant may not see is missing here. */
    readonly changes?: readonly { readonly verb: string; readonly role: string }[];
  }[];
}

/**
 * The fields that a step which puts a record in force again should remove, unless the applicant sets them anew. A note
 * that another step has set stays. So does one that the applicant cannot see, except on an order, where only the forms
 * that end it ask for one.
 */
export function findEndingNotes(rules: Rules, rule: StepRule, record: ShownRecord | undefined): string[] {
  const { fields = [], steps = [] } = record ?? {};
  const isValid = (state = ""): boolean => legalForceOf(rules, state) === "full";
  const ending = steps.findLast(({ name }) => rules.steps[name]?.to !== undefined);
  const endingRule = rules.steps[ending?.name ?? ""];
  if (!isValid(rule.to) || !endingRule?.from.some(isValid) || isValid(endingRule.to)) return [];
  return noteFields.filter((field) => {
    if (!allows(rule, "set", field) || !allows(endingRule, "set", field)) return false;
    const setter = steps.findLast(({ changes }) => changes?.some(({ verb, role }) => verb === "set" && role === field));
    return setter === undefined
      ? rules.kind === "court" && fields.some(({ name }) => name === field)
      : setter === ending;
  });
}
