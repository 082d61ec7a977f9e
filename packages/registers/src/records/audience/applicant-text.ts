/**
 * Detects text that an applicant chose. A step's values are hashed, but new field names, new record numbers and links
 * are plain text.
 */

import type { RegisterParty } from "@attestry/core/register";
import { isNameField, partiesOf, type RecordState, type Rules, type Step } from "@attestry/core/register";
import { newNumbersOf } from "../../fields/field-faults.ts";

/** The officials, and the parties with a right in these records. Everybody else is a stranger to the records. */
export function knownPartiesOf({ officials }: Rules, records: readonly RecordState[]): Set<RegisterParty> {
  return new Set([...Object.values(officials).flat(), ...records.flatMap((record) => [...partiesOf(record)])]);
}

/**
 * Members of a change that hold a hash or a fixed word. Text in any other member counts as the applicant's own, unless
 * the rules or the records already have it.
 */
const nonTextMembers: ReadonlySet<string> = new Set(["verb", "party", "digest", "currency"]);

/** Whether the step has any text that its applicant chose. @param records the records that the step touches */
export function hasApplicantText(rules: Rules, step: Step, records: readonly RecordState[]): boolean {
  if (newNumbersOf(step).length > 0) return true;
  const knownTexts = new Set([
    ...Object.keys(rules.entries),
    ...records.flatMap(({ number, fields, entries }) => [
      number,
      ...fields.map(({ name }) => name),
      ...entries.map(({ id }) => id),
    ]),
  ]);
  return textsIn(step.change).some((text) => !knownTexts.has(text) && !isNameField(text));
}

function textsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([member, memberValue]) =>
    nonTextMembers.has(member) ? [] : textsIn(memberValue),
  );
}
