/**
 * What this office has cosigned, in one row for each log, which all notaries of a database share. A row is changed only
 * by compare-and-swap, and is used only if it is sealed, and is not older than this notary has seen it.
 */
import { AttestryError, type KeyHistory, parseCheckpoint, parseNote } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { type AccessRow, accessSchema } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { createSealedStore } from "@attestry/notary/internal/collections";
import {
  hashText,
  type MemoryWatermark,
  openMemoryWatermark,
  parseKeyHistory,
  type WitnessedHead,
} from "@attestry/notary/internal/witness";
import { updateRows } from "@attestry/platform/internal/sql";
import type { Logger } from "pino";
import { witnessedLogRows } from "./pairing-collections.ts";
import type { WitnessKeys } from "./pairing-store.ts";

export interface CosignedLog {
  readonly head: WitnessedHead | undefined;
  readonly keyHistory: KeyHistory | undefined;
  /** When the head was cosigned, or else when the row was made. Whole seconds of Unix time. */
  readonly cosignedAt: number;
}

/** One log's row at the time of reading. */
export interface LogMemory extends CosignedLog {
  /** Both resolve to false, and change nothing, if the row has changed since it was read. */
  replaceHead(head: WitnessedHead): Promise<boolean>;
  replaceKeyHistory(history: KeyHistory): Promise<boolean>;
}

export interface WitnessMemory {
  /** Undefined if the row is missing, edited or older than it was. */
  read(origin: string, keys: WitnessKeys): Promise<LogMemory | undefined>;
  /** Also accepts a row that a replaced key of the notary has sealed. Nothing shows that it is the newest. */
  readEarlier(origin: string): Promise<CosignedLog | undefined>;
  /**
   * Makes sure that the log has a row that is not behind `head`, so that pairing again never makes the witness forget.
   * @param isKnown whether these keys may have cosigned the log before
   * @throws UNAVAILABLE_LOG if they may have, and the row is lost
   */
  prepare(origin: string, keys: WitnessKeys, isKnown: boolean, head?: WitnessedHead): Promise<void>;
  close(): Promise<void>;
}

export interface WitnessMemoryDeps extends Pick<AccessControl, "sources" | "now"> {
  readonly folder: string;
  readonly logger: Pick<Logger, "warn">;
}

type Row = AccessRow<"witnessed_logs">;

export const createOutdatedMemoryError = (): AttestryError =>
  new AttestryError(
    "UNAVAILABLE_LOG",
    "This server may have lost its record of what it cosigned, so it cosigns no more with these keys. Its administrator must pair it again (docs/reference/witnesses.md#partner-findings).",
  );

export const parseHead = (note: string): WitnessedHead => ({ ...parseCheckpoint(parseNote(note).text), note });

function parseRow({ note, key_history: history, cosigned_at: cosignedAt }: Row, origin: string): CosignedLog {
  return {
    head: note === null ? undefined : parseHead(note),
    keyHistory: history === null ? undefined : parseKeyHistory(history, origin),
    cosignedAt,
  };
}

export function createWitnessMemory({ sources, now, folder, logger }: WitnessMemoryDeps): WitnessMemory {
  const rows = createSealedStore(witnessedLogRows, sources);
  const watermarkByKeysId = new Map<string, MemoryWatermark>();
  const lock = createLock();

  function openWatermark({ id, keys }: WitnessKeys): Promise<MemoryWatermark> {
    return lock.run(async () => {
      const watermark = watermarkByKeysId.get(id) ?? (await openMemoryWatermark(folder, id, keys.ed25519, logger));
      watermarkByKeysId.set(id, watermark);
      return watermark;
    });
  }

  async function swap(row: Row, change: Partial<Row>, watermark: MemoryWatermark): Promise<boolean> {
    const next = { ...row, ...change, version: row.version + 1 };
    const values = { ...next, seal: await sources.seal(witnessedLogRows.content(next)) };
    const tables = await sources.tablesOf(accessSchema);
    if (tables === undefined) throw new AttestryError("UNAVAILABLE_STORAGE");
    const { id, version } = row;
    // The database's word is not enough: it could let two requests of this notary replace the same version.
    return lock.run(async () => {
      if (watermark.getVersion(id) > version) return false;
      if ((await tables.durably(() => updateRows(tables, "witnessed_logs", { id, version }, values))) === 0)
        return false;
      watermark.raise(id, next.version);
      return true;
    });
  }

  async function read(origin: string, keys: WitnessKeys): Promise<LogMemory | undefined> {
    const id = hashText(origin);
    const watermark = await openWatermark(keys);
    const leastVersion = watermark.getVersion(id); // taken first, since a request may change the row meanwhile
    const [row] = await rows.find({ id });
    if (row === undefined || row.version < leastVersion) return undefined;
    watermark.raise(id, row.version);
    return {
      ...parseRow(row, origin),
      replaceHead: (head) => swap(row, { note: head.note, cosigned_at: now() }, watermark),
      replaceKeyHistory: (next) => swap(row, { key_history: JSON.stringify(next) }, watermark),
    };
  }

  return {
    read,
    async readEarlier(origin) {
      const withAllKeys = { ...sources, hasCurrentSeal: sources.hasValidSeal };
      const [row] = await createSealedStore(witnessedLogRows, withAllKeys).find({ id: hashText(origin) });
      return row && parseRow(row, origin);
    },
    async prepare(origin, keys, isKnown, head) {
      const log = await read(origin, keys);
      if (log !== undefined) {
        const isBehind = head !== undefined && head.size > (log.head?.size ?? 0);
        if (isBehind && !(await log.replaceHead(head))) throw createOutdatedMemoryError();
        return;
      }
      const id = hashText(origin);
      if (isKnown || (await openWatermark(keys)).getVersion(id) > 0) throw createOutdatedMemoryError();
      // An earlier key history is dropped: the new offer names the log's keys, and a replaced key's thief must not.
      const row = { id, version: 1, note: head?.note ?? null, key_history: null, cosigned_at: now() };
      await rows.update(row); // in one step, since an earlier row may have the only copy of the head
      if ((await read(origin, keys)) === undefined) await rows.add(row);
    },
    close: () =>
      lock.run(async () => void (await Promise.all([...watermarkByKeysId.values()].map(({ close }) => close())))),
  };
}
