/** The record as a cancellation leaves it. */

import type { ChangeDraft } from "@attestry/core/internal/draft";
import { canceledState, isHidingStep, isSealed, sealKind, sealsOriginal } from "@attestry/core/internal/register";
import { frozenBy, type RecordEntry, type RecordState, withoutExpiredEntries } from "@attestry/core/register";
import type { MistakenStep } from "../model/corrected-history.ts";
import { findSuccessor } from "../records/rival-titles.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { correctionError } from "./correction-error.ts";
import { checkNobodyRelied, replayWithout } from "./undo-step.ts";

/** If the step opened the record, the state is `canceledState`. @param draft gets new values @throws MALFORMED_REQUEST */
export async function cancelStep(
  context: ReadContext,
  mistaken: MistakenStep,
  draft: ChangeDraft,
): Promise<RecordState> {
  const { record } = mistaken;
  const restored = (await restoreRecord(context, mistaken)) ?? { ...record, state: canceledState };

  const hashField = (name: string, value: string) => ({ name, digest: draft.hashValue(name, value) });
  const { completeCancellation } = context.kindOf(record.register);
  const fields = [
    ...restored.fields,
    ...((await completeCancellation?.(context, mistaken, restored, hashField)) ?? []),
  ];
  return { ...restored, fields: [...new Map(fields.map((field) => [field.name, field])).values()] };
}

/** Undefined if the step opened the record. */
async function restoreRecord(context: ReadContext, mistaken: MistakenStep): Promise<RecordState | undefined> {
  const { rules, record, history, step } = mistaken;
  const takesRights = step.parsedStep.change.some(({ verb }) => verb === "move" || verb === "end");
  if (step === history[0] || takesRights) checkNobodyRelied(mistaken);
  await checkSuccessorsCanceled(context, mistaken);

  const restored = step === history[0] ? undefined : await replayWithout(context, mistaken);
  checkFreezesStay(mistaken, restored);
  if (restored === undefined) return undefined;

  checkRevealsNothing(mistaken, restored);
  // The agency cannot add an entry in its applicant's own name, such as a request. A reservation would start anew.
  const isRestorable = ({ kind }: RecordEntry): boolean =>
    rules.entries[kind]?.own !== true && rules.entries[kind]?.reserves === undefined;
  const entries = withoutExpiredEntries(restored, context.now()).entries.filter(
    (entry) => isRestorable(entry) || record.entries.some(({ id }) => id === entry.id),
  );
  return { ...restored, entries, fields: withCurrentSecrecy(mistaken, restored.fields) };
}

/** The land of a divided or merged title is in its successors, until those are canceled. */
async function checkSuccessorsCanceled({ reader }: ReadContext, { record, step }: MistakenStep): Promise<void> {
  const number = await findSuccessor(reader, record, [step]);
  if (number === undefined) return;
  const message = `This entry opened ${number}. Cancel the first entry of that record first.`;
  throw correctionError("successor", message, { number });
}

/** Only the court's own steps freeze and release a title, so no cancellation may change whether the order does that. */
function checkFreezesStay({ record, step }: MistakenStep, restored: RecordState | undefined): void {
  if (frozenBy(record.links).length === 0 || (restored === undefined && record.state === "ended")) return;
  const addsFreeze = step.parsedStep.change.some((item) => item.verb === "link" && frozenBy([item]).length > 0);
  if (restored?.state === record.state && !addsFreeze) return;

  const message =
    "This order freezes a record of another register. A judge must vacate or reinstate the order instead.";
  throw correctionError("freeze", message);
}

function checkRevealsNothing({ rules, record, step }: MistakenStep, restored: RecordState): void {
  const { name } = step.parsedStep;
  const rule = rules.steps[name];
  const isShielding = rules.kind === "recorder" && rule !== undefined && isHidingStep(rules, name, rule);
  const unseals = record.entries.some(({ kind }) => kind === sealKind) && !isSealed(rules, restored);
  if (!isShielding && !unseals && !sealsOriginal(rule)) return;

  throw correctionError(
    "sealed",
    "Canceling this entry would reveal what it hides. Use the step that lifts the protection.",
  );
}

/** Whether a record is confidential stays as it is. */
function withCurrentSecrecy({ rules, record }: MistakenStep, fields: RecordState["fields"]): RecordState["fields"] {
  const isSecrecy = ({ name }: { readonly name: string }): boolean => name === rules.visibility.confidentialBy;
  return [...fields.filter((field) => !isSecrecy(field)), ...record.fields.filter(isSecrecy)];
}
