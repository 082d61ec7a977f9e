/** Reads the values of a record's fields, as they are now or as earlier steps left them. */

import { counterDataFields, removedValue } from "@attestry/core/internal/register";
import { type RecordState, valuesIn } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";

type Fields = RecordState["fields"];

/** The fields that these steps of a record set, each as the last of them left it. */
export function fieldsSetBy(steps: readonly HistoryStep[]): Fields {
  const fields = steps.flatMap(({ parsedStep }) => valuesIn(parsedStep.change)).filter(({ of }) => of === "field");
  return [...new Map(fields.map((field) => [field.name, field])).values()];
}

export function setsField(step: HistoryStep, field: string): boolean {
  return fieldsSetBy([step]).some(({ name }) => name === field);
}

/**
 * By the fields' names. An erased value is undefined. Data of the counter that a cancellation has taken out is left out.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readFieldValues(
  context: ReadContext,
  record: RecordState,
  fields: Fields = record.fields,
): Promise<Record<string, string | undefined>> {
  const digests = fields.map(({ digest }) => digest);
  const findOpening = await (await context.loadSecrets()).decryptAll(digests, undefined, [record]);
  const values = fields.map(({ name, digest }) => [name, findOpening(digest)?.value] as const);
  return Object.fromEntries(
    values.filter(([name, value]) => value !== removedValue || !counterDataFields.includes(name)),
  );
}

/** As `readFieldValues`, for those of the named fields that the record has. */
export async function readNamedValues(
  context: ReadContext,
  record: RecordState,
  names: readonly (string | undefined)[],
): Promise<Record<string, string | undefined>> {
  const fields = record.fields.filter(({ name }) => names.includes(name));
  return fields.length === 0 ? {} : readFieldValues(context, record, fields);
}

/**
 * The value that these steps left in the field. Undefined if none of them set it, if it was erased, or if it was stored
 * for another field.
 */
export async function readValueSetBy(
  context: ReadContext,
  record: RecordState,
  steps: readonly HistoryStep[],
  field: string,
): Promise<string | undefined> {
  const digest = fieldsSetBy(steps).find(({ name }) => name === field)?.digest;
  const opening = digest && (await (await context.loadSecrets()).decryptAll([digest], undefined, [record]))(digest);
  return opening && opening.field === field ? opening.value : undefined;
}
