/**
 * What a rule file can say about records of births (docs/format/register.md): a sealed original, and the marks on a
 * certificate. As in `sealing.ts`, it uses only members that every verifier knows.
 */

import type { ChangeDraft } from "./change-draft.ts";
import { correctionReasonField } from "./correction-steps.ts";
import { isNameField } from "./party-names.ts";
import type { RecordState } from "./record-state.ts";
import { refuseStep } from "./refusal-reasons.ts";
import { allows, type Rules, type StepRule } from "./register-rules.ts";
import type { Change } from "./register-step.ts";

/** The value that takes a field out of a record. A step cannot delete a field, and verifiers know no verb for that. */
export const removedValue = "—";

/** A field's stored value as its reader must take it: undefined if the field was taken out. */
export const unlessRemoved = (value: string | undefined): string | undefined =>
  value === removedValue ? undefined : value;

export const deceasedKind = "deceased";
export const lateKind = "late";

/** Whether a certificate prints entries of this kind as a mark, and not as a list of names. */
export const isMarkKind = (kind: string): boolean => kind === deceasedKind || kind === lateKind;

export function printsMark({ certificates }: Pick<Rules, "certificates">, kind: string): boolean {
  return Object.values(certificates).some(({ parties }) => parties.includes(kind));
}

/** Whether the step puts new facts in place of a record's, and seals all that came before, as an adoption does. */
export const sealsOriginal = (rule: StepRule | undefined): boolean => rule?.ground === "sealing of the original";

/** Whether the step lets the court that signs it read a sealed original. */
export const opensOriginal = (rule: StepRule | undefined): boolean => rule?.ground === "opening of the original";

/**
 * The facts of the birth itself, and a correction's reason, which shows only in the history that gets sealed. Any other
 * field may name the family, so it does not outlast a sealing.
 */
const lastingFields: readonly string[] = [
  "date-of-birth",
  "place-of-birth",
  "sex",
  "date-of-registration",
  correctionReasonField,
];

interface RecordContents {
  readonly fields: readonly { readonly name: string }[];
  readonly entries: readonly { readonly id: string; readonly kind: string }[];
}

/** The fields that a sealing step has yet to set, and the entries that it has yet to end. */
function findLeftovers(rule: StepRule, { fields, entries }: RecordContents, change: readonly Change[]) {
  const isSet = (name: string): boolean => change.some((item) => item.verb === "set" && item.field === name);
  const isEnded = (id: string): boolean => change.some((item) => item.verb === "end" && item.entry === id);
  return {
    fieldNames: fields
      .map(({ name }) => name)
      .filter(
        (name) => !lastingFields.includes(name) && !isNameField(name) && allows(rule, "set", name) && !isSet(name),
      ),
    entryIds: entries.flatMap(({ id, kind }) => (allows(rule, "end", kind) && !isEnded(id) ? id : [])),
  };
}

/**
 * For a step that seals the original: the changes that remove whatever `change` leaves of the original. The field
 * `name` is never removed here, so `change` must set it.
 */
export function clearOriginal(
  rule: StepRule,
  record: RecordContents | undefined,
  change: readonly Change[],
  { setField }: Pick<ChangeDraft, "setField">,
): Change[] {
  if (record === undefined || !sealsOriginal(rule)) return [];
  const { fieldNames, entryIds } = findLeftovers(rule, record, change);
  return [
    ...entryIds.map((entry): Change => ({ verb: "end", entry })),
    ...fieldNames.filter((name) => name !== "name").map((name) => setField(name, removedValue)),
  ];
}

/** Refuses a sealing step that would leave a former parent on the record by omission. @throws Refused */
export function checkOriginalCleared(rule: StepRule, record: RecordState | undefined, change: readonly Change[]): void {
  if (record === undefined || !sealsOriginal(rule)) return;
  const { fieldNames, entryIds } = findLeftovers(rule, record, change);
  if (fieldNames.length > 0)
    refuseStep(
      "CHANGE",
      `This step seals the original. Set these anew, or to "${removedValue}": ${fieldNames.join(", ")}.`,
    );
  if (entryIds.length > 0)
    refuseStep("ENTRY", `This step seals the original, so it must end these entries: ${entryIds.join(", ")}.`);
}
