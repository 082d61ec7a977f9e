/** Audits and repairs the stored anchors (`notary/anchoring/anchor-collection.ts`), in the data folder's file while that still exists. */
import { hasCode } from "@attestry/core/internal/fallback";
import { anchorCollection, anchorsSchema, createAnchorSealCheck } from "@attestry/notary/internal/anchoring";
import { type AuditFinding, loadNotaryEvents, reasonOf } from "@attestry/notary/internal/audit";
import {
  auditCollections,
  createTablesOpener,
  openRepairTables,
  type RepairDeps,
  repairCollections,
} from "@attestry/notary/internal/collections";
import { type LogStore, openLogKeys, readLogPublicKeys } from "@attestry/notary/internal/log";
import type { NotaryState } from "@attestry/notary/internal/map";
import { currentStorage, hasSchemaFile, type RepairOutcome, type Storage } from "@attestry/platform/internal/db";
import { createSealCheck } from "@attestry/platform/internal/keys";

/** The number of final anchors or time stamps for each ledger or authority; undefined when they cannot be read. */
export type AnchorCounts = ReadonlyMap<string, number> | undefined;

async function createSources(resources: AsyncDisposableStack, storage: Storage, log: LogStore, readOnly: boolean) {
  const { es256, keyChanges } = await readLogPublicKeys(storage.folder.keys);
  const tablesOf = createTablesOpener(resources, () => currentStorage(storage, anchorsSchema), { readOnly });
  return {
    log,
    tablesOf,
    hasValidSeal: createSealCheck([]),
    isAnchorSealed: createAnchorSealCheck(es256, keyChanges),
  };
}

/** Yields each inconsistency, and returns the summary. Changes nothing, and may run beside the notary. */
export async function* auditAnchors(
  storage: Storage,
  log: LogStore,
  notaryState: NotaryState,
): AsyncGenerator<AuditFinding, AnchorCounts> {
  await using resources = new AsyncDisposableStack();
  const sources = { ...(await createSources(resources, storage, log, true)), notaryState };
  const { isShared } = currentStorage(storage, anchorsSchema);
  try {
    yield* auditCollections([anchorCollection], sources);
    const logAnchors = (await sources.tablesOf(anchorsSchema))?.db
      .selectFrom("anchor")
      .where("origin", "=", log.origin);
    const countQuery = logAnchors
      ?.where("state", "=", "final")
      .select(({ fn }) => ["ledger", fn.countAll().as("count")]);
    return new Map(
      (await countQuery?.groupBy("ledger").execute())?.map(({ ledger, count }) => [ledger, Number(count)]),
    );
  } catch (error) {
    if (isShared && hasCode("UNAVAILABLE_STORAGE")(error)) throw error;
    const hint = isShared ? "Run attestry repair --from BACKUP." : "Restore anchors.db from a backup.";
    const message = `The anchors cannot be read: ${reasonOf(error)} ${hint}`;
    yield { code: "anchors-unreadable", record: "anchor", problem: "unreadable", at: {}, message };
    return undefined;
  }
}

export type AnchorRepairDeps = RepairDeps & { readonly log: LogStore; readonly passphrase?: string | undefined };

/** Removes invalid anchors, and takes missing valid ones from a backup's copy. @throws as `openTables` */
export async function repairAnchors(deps: AnchorRepairDeps): Promise<RepairOutcome> {
  const { storage, backup, log, passphrase } = deps;
  if (
    ![storage, backup].some((candidate) => candidate && (candidate.isShared || hasSchemaFile(candidate, anchorsSchema)))
  )
    return { mended: [], needsBackup: [] };
  await using resources = new AsyncDisposableStack();
  const { es256: signer } = await openLogKeys(storage.folder.keys, { passphrase, create: false });
  const notaryState = resources.use(await loadNotaryEvents(log, [], []));
  const { backupTablesOf: backupTables } = openRepairTables(resources, deps);
  const sources = {
    ...(await createSources(resources, storage, log, false)),
    notaryState,
    backupTablesOf: backupTables,
    signer,
  };
  return await repairCollections([anchorCollection], sources, deps.saveEvidence);
}
