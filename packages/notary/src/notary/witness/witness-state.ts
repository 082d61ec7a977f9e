/** The witness's state: the latest checkpoint that it cosigned of each log. One SQLite file, every write synced. */

import type { KeyHistory } from "@attestry/core";
import { equalBytes } from "@attestry/core";
import { type Schema, v } from "@attestry/core/internal/schema";
import { createLock } from "@attestry/core/lock";
import { putRows } from "@attestry/platform/internal/db";
import { openSqliteTables } from "@attestry/platform/internal/sql";
import { parseStoredJson } from "@attestry/platform/internal/system";
import { witnessSchema } from "./witness-schema.ts";

export interface WitnessedHead {
  readonly size: number;
  readonly rootHash: Uint8Array;
  /** The checkpoint with the log's signatures and this witness's own. */
  readonly note: string;
}

export interface WitnessState {
  /** The origins of the logs for which it has a head or keys. */
  listOrigins(): string[];
  getHead(origin: string): WitnessedHead | undefined;
  /**
   * Replaces the log's head atomically if the stored size is `oldSize` (0: none yet). True: the new head is durable.
   * False: the stored size differs, and nothing was changed.
   */
  advanceHead(origin: string, oldSize: number, head: WitnessedHead): Promise<boolean>;
  /** The log's keys according to the last key changes that the witness accepted. */
  readKeys(origin: string): KeyHistory | undefined;
  /** Durable when it resolves. */
  putKeys(history: KeyHistory): Promise<void>;
  close(): Promise<void>;
}

const keyGenerationSchema = v.object({
  verifierKeys: v.array(v.string()),
  receiptKey: v.string(),
  lastSize: v.optional(v.number()),
  stolenSince: v.optional(v.string()),
});
const keyHistorySchema: Schema<KeyHistory> = v.object({
  ...keyGenerationSchema.entries,
  origin: v.string(),
  earlierKeys: v.optional(v.array(keyGenerationSchema)),
});

/** @throws FATAL_CORRUPT */
export function parseKeyHistory(json: string, origin: string): KeyHistory {
  return parseStoredJson(json, keyHistorySchema, `The key history of ${origin}`);
}

/**
 * Opens the file, or creates it.
 * @throws CONFLICT_LOCKED when another process has it open, FATAL_CORRUPT, UNAVAILABLE_STORAGE
 */
export async function openWitnessState(path: string): Promise<WitnessState> {
  await using cleanup = new AsyncDisposableStack();
  const tables = cleanup.adopt(await openSqliteTables(path, witnessSchema), (sqlTables) => sqlTables.close());
  // Nobody else can write the file, so reads come from memory.
  const headRows = await tables.db.selectFrom("heads").select(["origin", "size", "root_hash", "note"]).execute();
  const heads = new Map(
    headRows.map(({ origin, size, root_hash: rootHash, note }) => [origin, { size, rootHash, note }]),
  );
  const keyRows = await tables.db.selectFrom("log_keys").select(["origin", "history"]).execute();
  const historyJsonByOrigin = new Map(keyRows.map(({ origin, history }) => [origin, history]));
  const lock = createLock();
  cleanup.move();
  return {
    listOrigins: () => [...new Set([...heads.keys(), ...historyJsonByOrigin.keys()])],
    getHead: (origin) => heads.get(origin),

    advanceHead: (origin, oldSize, head) =>
      lock.run(async () => {
        const storedHead = heads.get(origin);
        const { size, rootHash, note } = head;
        if ((storedHead?.size ?? 0) !== oldSize) return false;
        if (storedHead?.size === size && !equalBytes(storedHead.rootHash, rootHash)) return false;
        await putRows(tables, "heads", ["origin"], [{ origin, size, root_hash: rootHash, note }]);
        heads.set(origin, head);
        return true;
      }),

    readKeys(origin) {
      const history = historyJsonByOrigin.get(origin);
      return history === undefined ? undefined : parseKeyHistory(history, origin);
    },

    async putKeys(newHistory) {
      const { origin } = newHistory;
      const history = JSON.stringify(newHistory);
      await putRows(tables, "log_keys", ["origin"], [{ origin, history }]);
      historyJsonByOrigin.set(origin, history);
    },

    close: tables.close,
  };
}
