/**
 * `witness.mark`: the size that the witness had cosigned for each log, signed with its Ed25519 key. An older row of
 * `witness.db` is as validly signed as the newest, so only the mark reveals that a row was rolled back or deleted. The
 * mark is up to a second behind.
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  AttestryError,
  decodeBase64,
  encodeBase64,
  encodeUtf8,
  type KeyHistory,
  keysFingerprint,
  type PublicKey,
  type Signer,
  verifySignature,
} from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { writeAtomicallySync } from "@attestry/files";
import type { Logger } from "pino";
import type { WitnessState } from "./state.ts";

export interface LogMark {
  /** The size of the last checkpoint that was cosigned. */
  readonly size: number;
  /** The fingerprint (`fingerprintOf`) of the log's stored keys; during a key change, the old and the new one. */
  readonly keys: readonly string[];
}

export interface WitnessMark {
  /** Call it after the head is durable. */
  cosigned(origin: string, size: number): void;
  /**
   * Stores a log's keys. The mark lists the old and the new keys meanwhile, so that it matches the database after a
   * crash at any point.
   * @param isAllowed Called once earlier calls have ended.
   * @returns The result of `isAllowed`.
   * @throws UNAVAILABLE_STORAGE
   */
  putKeys(history: KeyHistory, isAllowed: () => boolean): Promise<boolean>;
  close(): Promise<void>;
}

export const markName = "witness.mark";

/** The mark of a log that the witness has not heard of. */
export const unmarked: LogMark = { size: 0, keys: [""] };

export const fingerprintOf = (history: KeyHistory | undefined): string => (history ? keysFingerprint(history) : "");

/** The prefix is a domain separator: no cosignature's message starts with it. */
const toBeSigned = (text: string): Uint8Array => encodeUtf8(`attestry witness mark\n${text}`);

/**
 * The marks by log origin. Undefined if there is no mark file, which earlier versions did not write.
 * @throws FATAL_CORRUPT
 */
export async function readWitnessMark(folder: string, key: PublicKey): Promise<Map<string, LogMark> | undefined> {
  const path = join(folder, markName);
  if (!existsSync(path)) return undefined;
  try {
    const [text = "", signature = ""] = readFileSync(path, "utf8").split("\n");
    if (await verifySignature(key, toBeSigned(text), decodeBase64(signature, "FATAL_CORRUPT")))
      return new Map(JSON.parse(text));
    throw new Error("The signature is not valid.");
  } catch (cause) {
    const message = `${path} cannot be read, or is not signed by the witness. Delete it if witness.db is the newest.`;
    throw new AttestryError("FATAL_CORRUPT", message, { cause });
  }
}

export function forgotten(origin: string, marked: number, stored: number): string {
  return `The witness had cosigned size ${marked} of ${origin}, and witness.db has ${stored === 0 ? "nothing of it" : `size ${stored}`}. Restore the newest copy, or start in another folder, with new keys.`;
}

/** @throws FATAL_CORRUPT if the database is older than the mark, since the witness could then cosign a fork */
export async function openWitnessMark(
  folder: string,
  signer: Signer,
  state: WitnessState,
  logger: Pick<Logger, "error">,
): Promise<WitnessMark> {
  const markOf = (origin: string): [string, LogMark] => [
    origin,
    { size: state.read(origin)?.size ?? 0, keys: [fingerprintOf(state.readKeys(origin))] },
  ];
  const logs = (await readWitnessMark(folder, signer.publicKey)) ?? new Map(state.origins().map(markOf));
  for (const [origin, { size }] of logs) {
    const stored = state.read(origin)?.size ?? 0;
    if (stored < size) throw new AttestryError("FATAL_CORRUPT", forgotten(origin, size, stored));
  }
  const set = (origin: string, change: Partial<LogMark>): void =>
    void logs.set(origin, { ...unmarked, ...logs.get(origin), ...change });

  let timer: NodeJS.Timeout | undefined;
  const lock = createLock();
  async function write(): Promise<void> {
    const [path, text] = [join(folder, markName), JSON.stringify([...logs])];
    const signature = encodeBase64(await signer.sign(toBeSigned(text)));
    try {
      writeAtomicallySync(path, `${text}\n${signature}\n`, { mode: 0o600, sync: "content", soleWriter: true });
    } catch (cause) {
      throw new AttestryError("UNAVAILABLE_STORAGE", `${markName} cannot be written.`, { cause });
    }
  }
  function flush(): Promise<void> {
    clearTimeout(timer);
    timer = undefined;
    return lock.run(write).catch((err: unknown) => logger.error({ err }, "the witness's mark cannot be written"));
  }
  const writeSoon = (): void => {
    timer ??= setTimeout(flush, 1000).unref();
  };

  await flush();
  return {
    cosigned(origin, size) {
      set(origin, { size });
      writeSoon();
    },
    putKeys: (history, isAllowed) =>
      lock.run(async () => {
        if (!isAllowed()) return false;
        const [{ origin }, next] = [history, fingerprintOf(history)];
        const { keys } = logs.get(origin) ?? unmarked;
        if (keys.length > 1 || keys[0] !== next) {
          set(origin, { keys: [...new Set([...keys, next])] });
          await write();
        }
        await state.putKeys(history);
        set(origin, { keys: [next] });
        writeSoon();
        return true;
      }),
    close: async () => void (await lock.idle().then(() => timer && flush())),
  };
}
