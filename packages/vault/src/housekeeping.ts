/** Maintenance of the vault: clean-up, and re-wrapping keys. */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { temporaryUploadMetadata, type WrappedDataKey } from "./catalogue/catalogue.ts";
import { wrapperIdOf } from "./keys/key-wrapper.ts";
import { discardCiphertext } from "./objects/object-store.ts";
import { paginate } from "./paginate.ts";
import type { SweepSummary, Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";
import { temporaryUploadTtlMs, type Uploads } from "./vault-uploads.ts";

export interface HousekeepingDeps extends VaultDeps {
  readonly abandon: Uploads["abandonUpload"];
}

const pageSize = 500;

export function createHousekeeping(deps: HousekeepingDeps): Pick<Vault, "sweep" | "sweepTemporaryUploads" | "rewrap"> {
  const { catalogue, objects, eventLogger, abandon, clock, uploadTtlMs } = deps;

  async function sweepUploads(metadata?: string): Promise<number> {
    let count = 0;
    for await (const upload of paginate((after) => catalogue.listUploads(after, pageSize, metadata))) {
      const ttlMs = upload.metadata === temporaryUploadMetadata ? temporaryUploadTtlMs : uploadTtlMs;
      const cutoffMs = clock() - deps.unconfirmedSeconds() * 1000 - ttlMs;
      if (await abandon(upload, cutoffMs).catch(ignoreInUse)) count += 1;
    }
    return count;
  }

  async function sweepObjects(): Promise<number> {
    let count = 0;
    const ids = paginate(async (after) => (await objects.list(after, pageSize)).map((id) => ({ id })));
    for await (const { id } of ids) {
      if (await catalogue.usesStorageId(id)) continue;
      if (await discardCiphertext(objects, id).catch(ignoreInUse)) count += 1;
    }
    return count;
  }

  return {
    async sweep(): Promise<SweepSummary> {
      await eventLogger.recover();
      return { uploads: await sweepUploads(), orphans: await sweepObjects() };
    },
    sweepTemporaryUploads: () => sweepUploads(temporaryUploadMetadata),
    rewrap: (onProgress, signal) => rewrap(deps, onProgress ?? (() => {}), signal),
  };
}

/** The upload is in use or was just completed, or the log says that the data is still needed. */
const ignoreInUse = fallbackIf(hasCode("CONFLICT_LOCKED", "NOT_FOUND", "UNAVAILABLE_MISMATCH"), false);

/**
 * Data keys that cannot be unwrapped are skipped and reported at the end, so that one does not prevent the others from
 * being re-wrapped.
 */
async function rewrap(
  { catalogue, keys, logger }: HousekeepingDeps,
  onProgress: (done: number, total: number) => void,
  signal: AbortSignal | undefined,
): Promise<number> {
  const targetWrapperId = keys.id;
  const total = await catalogue.countKeys(targetWrapperId);
  const damagedIds: string[] = [];
  let rewrappedCount = 0;
  onProgress(rewrappedCount, total);
  for await (const storedKey of paginate((after) => catalogue.listKeys(targetWrapperId, after, pageSize))) {
    if (signal?.aborted === true) break;
    const isChanged = await rewrapKey(storedKey).catch(fallbackIf(hasCode("FATAL_CORRUPT"), undefined));
    if (isChanged === undefined) damagedIds.push(storedKey.id);
    else if (isChanged) rewrappedCount += 1;
    onProgress(rewrappedCount, total);
  }
  logger.info({ keys: rewrappedCount, damaged: damagedIds.length, wrapper: targetWrapperId }, "data keys re-wrapped");
  if (damagedIds.length === 0) return rewrappedCount;
  const message = `${damagedIds.length} data keys cannot be unwrapped and were not changed; the others are re-wrapped. Run attestry audit.`;
  throw new AttestryError("FATAL_CORRUPT", message, { data: { ids: damagedIds.slice(0, 100) } });

  async function rewrapKey(storedKey: WrappedDataKey): Promise<boolean> {
    const dataKey = await keys.unwrap(storedKey.wrappedKey, storedKey.id);
    const wrappedKey = await keys.wrap(dataKey, storedKey.id);
    dataKey.fill(0);
    return catalogue.replaceKey(storedKey, wrappedKey, wrapperIdOf(wrappedKey));
  }
}
