/**
 * `witness.mark`: the size that the witness had cosigned for each log, signed with its Ed25519 key. An older row of
 * `witness.db` is as validly signed as the newest, so only this watermark reveals that a row was rolled back or deleted.
 * The watermark is up to a second behind.
 */

import { join } from "node:path";
import { AttestryError, type KeyHistory, keysFingerprint, type PublicKey, type Signer } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { v } from "@attestry/core/internal/schema";
import { createLock } from "@attestry/core/lock";
import { createMarkerWriter, createSeal, readMarker } from "@attestry/platform/internal/keys";
import { parseStoredJson } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { WitnessState } from "./witness-state.ts";

export interface LogWatermark {
  /** The size of the last checkpoint that was cosigned. */
  readonly size: number;
  /** The fingerprint (`fingerprintOf`) of the log's stored keys; during a key change, the old and the new one. */
  readonly keys: readonly string[];
}

export interface WitnessWatermark {
  /** Call it after the head is durable. */
  setCosignedSize(origin: string, size: number): void;
  /**
   * Stores a log's keys. The watermark lists the old and the new keys meanwhile, so that it matches the database after a
   * crash at any point.
   * @param isAllowed Called once earlier calls have ended.
   * @returns The result of `isAllowed`.
   * @throws UNAVAILABLE_STORAGE
   */
  putKeys(history: KeyHistory, isAllowed: () => boolean): Promise<boolean>;
  close(): Promise<void>;
}

export const watermarkFileName = "witness.mark";

/** The watermark of a log that the witness does not know. */
export const emptyWatermark: LogWatermark = { size: 0, keys: [""] };

export const fingerprintOf = (history: KeyHistory | undefined): string => (history ? keysFingerprint(history) : "");

const watermarksSchema = v.array(v.tuple([v.string(), v.object({ size: v.number(), keys: v.array(v.string()) })]));

/** The watermarks by log origin; undefined if there is no file. @throws FATAL_CORRUPT */
export async function readWitnessWatermark(
  folder: string,
  key: PublicKey,
): Promise<Map<string, LogWatermark> | undefined> {
  const path = join(folder, watermarkFileName);
  try {
    const text = await readMarker({ path, keys: [key] });
    return text === undefined ? undefined : new Map(parseStoredJson(text, watermarksSchema, path));
  } catch (cause) {
    const message = `${path} cannot be read, or is not signed by the witness. Delete it if witness.db is the newest.`;
    throw new AttestryError("FATAL_CORRUPT", message, { cause });
  }
}

export function describeRollback(origin: string, watermarkSize: number, storedSize: number): string {
  return `The witness had cosigned size ${watermarkSize} of ${origin}, and witness.db has ${storedSize === 0 ? "nothing of it" : `size ${storedSize}`}. Restore the newest copy, or start in another folder, with new keys.`;
}

/** @throws FATAL_CORRUPT if the database is older than the watermark, since the witness could then cosign a fork */
export async function openWitnessWatermark(
  folder: string,
  signer: Signer,
  state: WitnessState,
  logger: Pick<Logger, "warn">,
): Promise<WitnessWatermark> {
  const watermarkOf = (origin: string): [string, LogWatermark] => [
    origin,
    { size: state.getHead(origin)?.size ?? 0, keys: [fingerprintOf(state.readKeys(origin))] },
  ];
  const watermarks =
    (await readWitnessWatermark(folder, signer.publicKey)) ?? new Map(state.listOrigins().map(watermarkOf));
  for (const [origin, { size }] of watermarks) {
    const storedSize = state.getHead(origin)?.size ?? 0;
    if (storedSize < size) throw new AttestryError("FATAL_CORRUPT", describeRollback(origin, size, storedSize));
  }
  const updateWatermark = (origin: string, change: Partial<LogWatermark>): void =>
    void watermarks.set(origin, { ...emptyWatermark, ...watermarks.get(origin), ...change });

  const lock = createLock();
  const location = { path: join(folder, watermarkFileName), keys: [signer.publicKey] };
  const writeText = createMarkerWriter(location, (content) => createSeal(signer, content));
  const write = (): Promise<void> => writeText(JSON.stringify([...watermarks]));
  const writeJob = runEvery(`updating ${watermarkFileName}`, 1000, write, { logger });

  await writeJob.run();
  return {
    setCosignedSize: (origin, size) => updateWatermark(origin, { size }),
    putKeys: (history, isAllowed) =>
      lock.run(async () => {
        if (!isAllowed()) return false;
        const { origin } = history;
        const newFingerprint = fingerprintOf(history);
        const { keys } = watermarks.get(origin) ?? emptyWatermark;
        if (keys.length > 1 || keys[0] !== newFingerprint) {
          updateWatermark(origin, { keys: [...new Set([...keys, newFingerprint])] });
          await write();
        }
        await state.putKeys(history);
        updateWatermark(origin, { keys: [newFingerprint] });
        return true;
      }),
    close: () => lock.idle().then(writeJob.run).then(writeJob.stop),
  };
}
