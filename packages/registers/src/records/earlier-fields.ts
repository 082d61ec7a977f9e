/** A record's fields as they were before a later step replaced them. */

import { type RecordState, valuesIn } from "@attestry/core/register";
import type { HistoryStep } from "../model/history-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";

type Fields = RecordState["fields"];

/** The fields that these steps of a record set, each as the last of them left it. */
export function fieldsSetBy(steps: readonly HistoryStep[]): Fields {
  const fields = steps.flatMap(({ parsedStep }) => valuesIn(parsedStep.change)).filter(({ of }) => of === "field");
  return [...new Map(fields.map((field) => [field.name, field])).values()];
}

/** The value that these steps left in the field. Undefined if none of them set it, or if it was erased. */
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
