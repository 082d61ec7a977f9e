/** Audits and repairs the stored anchors (`anchoring/collection.ts`), in the data folder's file while that still exists. */
import { hasCode } from "@attestry/core/internal/fallback";
import { anchorRows } from "../../anchoring/collection.ts";
import { anchorsSchema } from "../../anchoring/schema.ts";
import { createAnchorSealCheck } from "../../anchoring/seals.ts";
import type { Repaired } from "../../db/mending.ts";
import type { Storage } from "../../db/storage.ts";
import { createSealCheck } from "../../keys/seal.ts";
import type { Finding } from "../../log/audit/finding.ts";
import { openOwnEvents } from "../../log/audit/own-events.ts";
import { reasonOf } from "../../log/audit/scan.ts";
import { openLogKeys, readLogPublicKeys } from "../../log/heads.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import { auditCollections } from "../../log/state/audit.ts";
import { openCopies, type RepairParts, repairCollections } from "../../log/state/repair.ts";
import { tablesIn } from "../../log/state/rows.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { needSeals } from "../upgrade/anchors.ts";
import { currentStorage, hasFile } from "../upgrade/left-files.ts";

/** The number of final anchors or time stamps for each ledger or authority; undefined when they cannot be read. */
export type AnchorCounts = ReadonlyMap<string, number> | undefined;

async function sourcesOf(opened: AsyncDisposableStack, storage: Storage, log: LogStore, readOnly: boolean) {
  const { es256, changes } = await readLogPublicKeys(storage.folder.keys);
  const tables = tablesIn(opened, () => currentStorage(storage, anchorsSchema), { readOnly });
  return {
    log,
    tables,
    needSeals,
    isSealed: createSealCheck([]),
    isAnchorSealed: createAnchorSealCheck(es256, changes),
  };
}

/** Yields each inconsistency, and returns the summary. Changes nothing, and may run beside the notary. */
export async function* auditAnchors(
  storage: Storage,
  log: LogStore,
  own: OwnState,
): AsyncGenerator<Finding, AnchorCounts> {
  await using opened = new AsyncDisposableStack();
  const sources = { ...(await sourcesOf(opened, storage, log, true)), own };
  const { isShared } = currentStorage(storage, anchorsSchema);
  try {
    yield* auditCollections([anchorRows], sources);
    const all = (await sources.tables(anchorsSchema))?.db.selectFrom("anchor").where("origin", "=", log.origin);
    const counted = all?.where("state", "=", "final").select(({ fn }) => ["ledger", fn.countAll().as("count")]);
    return new Map((await counted?.groupBy("ledger").execute())?.map(({ ledger, count }) => [ledger, Number(count)]));
  } catch (error) {
    if (isShared && hasCode("UNAVAILABLE_STORAGE")(error)) throw error;
    const cure = isShared ? "Run attestry repair --from BACKUP." : "Restore anchors.db from a backup.";
    const message = `The anchors cannot be read: ${reasonOf(error)} ${cure}`;
    yield { record: "anchor", problem: "unreadable", at: {}, message };
    return undefined;
  }
}

export type AnchorRepairParts = RepairParts & { readonly log: LogStore; readonly passphrase?: string | undefined };

/** Removes invalid anchors, and takes missing valid ones from a backup's copy. @throws as `openTables` */
export async function repairAnchors(parts: AnchorRepairParts): Promise<Repaired> {
  const { storage, older, log, passphrase } = parts;
  if (![storage, older].some((one) => one && (one.isShared || hasFile(one, anchorsSchema))))
    return { mended: [], needsBackup: [] };
  await using opened = new AsyncDisposableStack();
  const { es256: signer } = await openLogKeys(storage.folder.keys, { passphrase, create: false });
  const own = opened.use(await openOwnEvents(log, [], []));
  const { older: copy } = openCopies(opened, parts);
  const sources = { ...(await sourcesOf(opened, storage, log, false)), own, older: copy, signer };
  return await repairCollections([anchorRows], sources, parts.saveEvidence);
}
