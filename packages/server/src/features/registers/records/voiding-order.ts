/** Finds the court's order that has struck an instrument. */
import { findVoidingOrder, voidLinkKind } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import type { HistoryStep } from "../store/state/prove-history.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** The number under which the order is recorded; undefined if the instrument is not void. @throws UNAVAILABLE_MISMATCH */
export async function readVoidingOrder(context: ReadContext, record: RecordState): Promise<string | undefined> {
  if (!record.links.some(({ kind }) => kind === voidLinkKind)) return undefined;
  const digest = record.fields.find(({ name }) => name === "counter-wrong")?.digest;
  const wrongValue =
    digest && (await (await context.loadSecrets()).decryptAll([digest], undefined, [record]))(digest)?.value;
  return findVoidingOrder(record.links, wrongValue);
}

/** The step that has linked the order; undefined if the instrument is not void. @throws UNAVAILABLE_MISMATCH */
export async function findVoidingStep(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
): Promise<HistoryStep | undefined> {
  const order = await readVoidingOrder(context, record);
  if (order === undefined) return undefined;
  return history.find(({ parsedStep }) =>
    parsedStep.change.some(
      (change) => change.verb === "link" && change.kind === voidLinkKind && change.record === order,
    ),
  );
}
