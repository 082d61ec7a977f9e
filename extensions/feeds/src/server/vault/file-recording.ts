/** Gives an exhibit a row's values, by the vault's own actions. It erases nothing, lifts no hold, and shortens no retention. */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Actor, Vault } from "@attestry/vault/internal/vault";
import { findRecordClass, listChangedFields, type RecordingValues } from "./recording-values.ts";

export interface ValueChange {
  /** What the feed has written to this exhibit before. */
  readonly before: RecordingValues;
  readonly after: RecordingValues;
}

/** Moves the exhibit into that class, unless its own keeps it longer. */
async function lengthenRetention(vault: Vault, id: string, recordClass: string, actor: Actor): Promise<void> {
  await vault.reclassify(id, recordClass, actor).catch(fallbackIf(hasCode("POLICY_RETAINED"), undefined));
}

/** Safe to repeat. A text that staff have changed stays as they wrote it. */
export async function fileRecording(
  vault: Vault,
  id: string,
  { before, after }: ValueChange,
  actor: Actor,
): Promise<void> {
  const changedFields = listChangedFields(before, after);
  const { notes = {} } = await vault.readLabel(id);
  const changedNotes = changedFields.flatMap((field) =>
    field !== "case" && notes[field] === before[field] ? [[field, after[field] ?? ""]] : [],
  );
  if (changedNotes.length > 0) await vault.setNotes(id, Object.fromEntries(changedNotes));
  const recordClass = changedFields.includes("category") ? findRecordClass(vault.recordClasses(), after) : undefined;
  if (recordClass !== undefined) await lengthenRetention(vault, id, recordClass, actor);
  if (!changedFields.includes("case")) return;
  // In this order, a case keeps the exhibit at every moment.
  if (after.case !== undefined) await vault.addCase(id, after.case, actor);
  if (before.case !== undefined) await vault.removeCase(id, before.case, actor);
}

/** Files a recording that takes another's place where that one is now, which may not be where the row says. */
export async function fileBeside(vault: Vault, id: string, earlierId: string, actor: Actor): Promise<void> {
  const { object, cases } = await vault.readExhibit(earlierId);
  if (vault.recordClasses().has(object.recordClass)) await lengthenRetention(vault, id, object.recordClass, actor);
  for (const { number } of cases) await vault.addCase(id, number, actor);
}
