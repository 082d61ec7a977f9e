/**
 * Decides whether a running copy can go on under its log's name (docs/operate/restore.md).
 *
 * Nothing proves that a restored copy is whole. A witness, a partner or a ledger can prove a loss, and nothing else:
 * the notary acknowledges an entry even if no witness has cosigned it in time, and anchors it later still.
 */
import type { RestoreDecision } from "@attestry/core/client";
import { isUndecided, type Notary, type NotaryOptions } from "@attestry/notary/internal/notary";
import { readRetirementReason, restoredRetirementPrefix } from "@attestry/platform/internal/folder";
import { mayResignHeads } from "./resign-heads.ts";

export interface Succession {
  /** As `assessCopy`. */
  assess(): Promise<RestoreDecision | undefined>;
  /**
   * Saves the decision for a successor and begins the switch, unless the log can keep its name.
   * @returns the origin under which the log goes on
   * @throws CONFLICT_LOCKED if something stands in the way; UNAVAILABLE_STORAGE
   */
  decide(): Promise<string>;
}

type CopySettings = Pick<NotaryOptions, "data" | "database" | "serveOnly">;

/** Undefined if there is nothing to decide. */
export async function assessCopy(notary: Notary, settings: CopySettings): Promise<RestoreDecision | undefined> {
  const restrictedMode = await notary.restrictedMode.check();
  const restores = notary.restrictedMode.restores.list();
  const isInDoubt = (): boolean =>
    notary.missingHead !== undefined || notary.status.blockingError?.code === "UNAVAILABLE_LOG";
  const isFresh = notary.pause.needsNewName() || restores.some(isUndecided);
  if (!isFresh && notary.missingHead === undefined && !(restrictedMode?.reason === "behind" && isInDoubt()))
    return undefined;
  const sightings = await notary.askOthers();
  const { missingHead } = notary;
  const treeSize = notary.status.head.size;
  const obstacle = await findObstacle(notary, settings);
  return {
    finding: missingHead === undefined ? "unknown" : "missing",
    // Once the copy has registered again, its size no longer tells where the loss began.
    ...(missingHead !== undefined && missingHead.size > treeSize && { missingEntries: missingHead.size - treeSize }),
    sightings,
    treeSize,
    ...(obstacle !== undefined && { obstacle }),
  };
}

async function findObstacle(
  { peers }: Notary,
  { data, database, serveOnly }: CopySettings,
): Promise<RestoreDecision["obstacle"]> {
  if (serveOnly === true) return "serve-only";
  if (readRetirementReason(data)?.startsWith(restoredRetirementPrefix) === false) return "moved";
  if ((peers?.status().running ?? 1) > 1) return "other-notaries";
  return database === undefined || (await mayResignHeads(data, database)) ? undefined : "database-rights";
}
