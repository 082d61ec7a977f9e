/** How well the storage's locks protect the last snapshot: a note in the data folder, for the check `backup`. */
import { join } from "node:path";
import { looseObject, type Schema, v } from "@attestry/core/internal/schema";
import { readStateFile, saveStateFile } from "./backup-state.ts";

export const backupLocksFileName = "backup.locks";

/**
 * `partial`: a location of the backup locks no new file. `behind`: the time for extending ran out, and some locks end
 * soon or are not known. `fixed`: the storage's locks cannot be extended.
 */
export type LockState =
  | { readonly state: "locked"; readonly untilMs: number }
  | { readonly state: "refused"; readonly problem: string }
  | { readonly state: "partial" | "behind" | "fixed" };

const noteSchema: Schema<LockState> = v.union([
  looseObject({ state: v.literal("locked"), untilMs: v.number() }),
  looseObject({ state: v.literal("refused"), problem: v.string() }),
  looseObject({ state: v.picklist(["partial", "behind", "fixed"]) }),
]);

/** Undefined if the backup's storage has no locks. A note that cannot be read counts as a refusal. */
export function readLockState(folder: string): LockState | undefined {
  const onDamaged = (_: string, problem: string): LockState => ({ state: "refused", problem });
  return readStateFile(join(folder, backupLocksFileName), noteSchema, onDamaged);
}

/** @throws UNAVAILABLE_STORAGE, USAGE_FILE */
export function saveLockState(folder: string, state: LockState | undefined): Promise<void> {
  return saveStateFile(join(folder, backupLocksFileName), state);
}
