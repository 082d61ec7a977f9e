/** Maintenance of the vault: clean-up, and re-wrapping keys. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { Logger } from "pino";
import type { WrappedKey } from "./catalogue/catalogue.ts";
import { wrapperIdOf } from "./keys/key-wrapper.ts";
import { discard } from "./objects/object-store.ts";
import { pages } from "./pages.ts";
import type { Recorder } from "./recording.ts";
import type { CatalogueWriter } from "./state/reader.ts";
import type { Uploads } from "./uploads.ts";
import type { SweepSummary, Vault, VaultOptions } from "./vault.ts";

export interface HousekeepingParts extends Pick<VaultOptions, "objects" | "keys"> {
  readonly catalogue: CatalogueWriter;
  readonly recorder: Recorder;
  readonly abandon: Uploads["abandon"];
  readonly clock: () => number;
  readonly unconfirmedSeconds: () => number;
  /** Milliseconds without activity after which an upload is removed. */
  readonly uploadLife: number;
  readonly logger: Logger;
}

const pageSize = 500;

export function createHousekeeping(parts: HousekeepingParts): Pick<Vault, "sweep" | "rewrap"> {
  const { catalogue, objects, recorder, abandon, clock, uploadLife } = parts;

  async function sweepUploads(): Promise<number> {
    let count = 0;
    for await (const upload of pages((after) => catalogue.listUploads(after, pageSize))) {
      const before = clock() - parts.unconfirmedSeconds() * 1000 - uploadLife;
      if (await abandon(upload, before).catch(unlessInUse)) count += 1;
    }
    return count;
  }

  async function sweepObjects(): Promise<number> {
    let count = 0;
    const ids = pages(async (after) => (await objects.list(after, pageSize)).map((id) => ({ id })));
    for await (const { id } of ids) {
      if (await catalogue.usesStorageId(id)) continue;
      if (await discard(objects, id).catch(unlessInUse)) count += 1;
    }
    return count;
  }

  return {
    async sweep(): Promise<SweepSummary> {
      await recorder.recover();
      return { uploads: await sweepUploads(), orphans: await sweepObjects() };
    },
    rewrap: (onProgress, signal) => rewrap(parts, onProgress ?? (() => {}), signal),
  };
}

/**
 * Ignores the errors that mean: the upload is in use or was just completed, or the log says that the data is still
 * needed.
 */
function unlessInUse(error: unknown): false {
  if (isAttestryError(error) && ["CONFLICT_LOCKED", "NOT_FOUND", "UNAVAILABLE_MISMATCH"].includes(error.code))
    return false;
  throw error;
}

/**
 * Data keys that cannot be unwrapped are skipped and reported at the end, so that one does not prevent the others from
 * being re-wrapped.
 */
async function rewrap(
  { catalogue, keys, logger }: HousekeepingParts,
  onProgress: (done: number, total: number) => void,
  signal: AbortSignal | undefined,
): Promise<number> {
  const target = keys.id;
  const total = await catalogue.countKeys(target);
  const damaged: string[] = [];
  let done = 0;
  onProgress(done, total);
  for await (const before of pages((after) => catalogue.listKeys(target, after, pageSize))) {
    if (signal?.aborted === true) break;
    try {
      if (await rewrapOne(before)) done += 1;
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") throw error;
      damaged.push(before.id);
    }
    onProgress(done, total);
  }
  logger.info({ keys: done, damaged: damaged.length, wrapper: target }, "data keys re-wrapped");
  if (damaged.length === 0) return done;
  const message = `${damaged.length} data keys cannot be unwrapped and were not changed; the others are re-wrapped. Run attestry audit.`;
  throw new AttestryError("FATAL_CORRUPT", message, { data: { ids: damaged.slice(0, 100) } });

  async function rewrapOne(before: WrappedKey): Promise<boolean> {
    const dataKey = await keys.unwrap(before.wrappedKey, before.id);
    const wrapped = await keys.wrap(dataKey, before.id);
    dataKey.fill(0);
    return catalogue.replaceKey(before, wrapped, wrapperIdOf(wrapped));
  }
}
