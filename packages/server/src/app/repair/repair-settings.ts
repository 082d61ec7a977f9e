/** Repairs the declared collections of a stopped notary. */

import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import { type NotaryIssuer, readNotaryMarker } from "@attestry/notary/internal/access";
import { withHistory } from "@attestry/notary/internal/access-store";
import { openRepairTables, type RepairDeps, repairCollections } from "@attestry/notary/internal/collections";
import type { RepairOutcome } from "@attestry/platform/internal/db";
import { auditedCollections } from "../audited-collections.ts";
import { copyAccess } from "../upgrade/access-upgrade.ts";

export interface SettingsRepairDeps extends RepairDeps {
  readonly issuer: NotaryIssuer;
  /** The log's origin. */
  readonly origin: string;
}

/** Safe to repeat. @throws as `openTables` and `LogState.read` */
export async function repairSettings(deps: SettingsRepairDeps): Promise<RepairOutcome> {
  const { storage, issuer, origin } = deps;
  const { notaryState, isSealed: hasValidSeal, seal } = issuer;
  await using resources = new AsyncDisposableStack();
  await copyAccess(storage, notaryState);
  const location = { path: storage.folder.mark, keys: notaryState.keys };
  // A mark that is not valid proves nothing, and the audit after the repair names it.
  const marker = await readNotaryMarker(location).catch(fallbackIf(isRefusal, undefined));
  const sources = withHistory({
    notaryState,
    hasValidSeal,
    seal,
    ...openRepairTables(resources, deps),
    storage,
    origin,
    marker,
  });
  return await repairCollections(auditedCollections, sources, deps.saveEvidence);
}
