/** The nights of version 0.5.0 kept no lists of the imported records that their exports covered. */
import type { StoredNight } from "../../store/feed-store.ts";
import { isTooMany } from "../classify-difference.ts";
import { createRemoval, type NightContext } from "../night-context.ts";

/**
 * The first night after them asks once about the imported records that it lacks, unless the export is the same as before,
 * or they are so many that the exports cannot have covered them.
 */
export async function addUnlistedVanished(
  context: NightContext,
  night: Pick<StoredNight, "digest">,
  lastTaken: StoredNight | undefined,
): Promise<void> {
  const { definition, target, scratch } = context;
  if (lastTaken === undefined || lastTaken.foundPages !== undefined) return;
  if (definition.mapping.scope !== "full" || lastTaken.digest === night.digest) return;
  const missing: string[] = [];
  for await (const number of target.listImportedNumbers?.() ?? []) {
    if (scratch.readFingerprint(number) === undefined && !scratch.isSeen(number)) missing.push(number);
    if (isTooMany(missing.length, 0)) return;
  }
  for (const number of missing) scratch.push("vanished", createRemoval(context, number));
}
