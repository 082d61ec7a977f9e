/**
 * The file `witness-ID.mark` of a notary that is a witness: for each log, the newest version of its row that this notary
 * has seen. An older row has as valid a seal as the newest, so only this file reveals that a row was set back. It is up
 * to a second behind. Each set of the witness's keys has a file of its own, since new keys have promised nothing.
 */
import { join } from "node:path";
import type { Signer } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { v } from "@attestry/core/internal/schema";
import { createMarkerWriter, createSeal, readMarker } from "@attestry/platform/internal/keys";
import { parseStoredJson } from "@attestry/platform/internal/system";
import type { Logger } from "pino";

export interface MemoryWatermark {
  /** 0 for an unknown log. If the file is damaged, no version is new enough. */
  getVersion(id: string): number;
  raise(id: string, version: number): void;
  close(): Promise<void>;
}

const versionsSchema = v.array(v.tuple([v.string(), v.number()]));

/** @throws UNAVAILABLE_STORAGE */
export async function openMemoryWatermark(
  folder: string,
  keysId: string,
  signer: Signer,
  logger: Pick<Logger, "warn">,
): Promise<MemoryWatermark> {
  const location = { path: join(folder, `witness-${keysId}.mark`), keys: [signer.publicKey] };
  const text = await readMarker(location).catch(fallbackIf(hasCode("VERIFY_SIGNATURE"), null));
  if (text === null) return { getVersion: () => Number.POSITIVE_INFINITY, raise() {}, async close() {} };
  const versions = new Map(parseStoredJson(text ?? "[]", versionsSchema, location.path));
  const writeText = createMarkerWriter(location, (content) => createSeal(signer, content));
  const write = async (): Promise<unknown> => versions.size > 0 && writeText(JSON.stringify([...versions]));
  const writeJob = runEvery(`updating ${location.path}`, 60_000, write, { logger });
  const getVersion = (id: string): number => versions.get(id) ?? 0;
  return {
    getVersion,
    raise(id, version) {
      if (version <= getVersion(id)) return;
      versions.set(id, version);
      writeJob.wake(1000);
    },
    close: () => writeJob.run().then(writeJob.stop),
  };
}
