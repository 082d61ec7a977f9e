/**
 * Appends to a log in a database. A batch is one transaction, which changes the size in the single row of `log` by
 * compare-and-swap under that row's lock; every other row depends on that.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { Database } from "@attestry/platform/internal/db";
import { toInteger } from "../log-rows.ts";
import type { Batch } from "../log-store.ts";
import { checkNoLoss, describeLoss } from "./log-loss.ts";
import type { LogSql } from "./log-sql-dialect.ts";

export interface Appender {
  append(batch: Batch): Promise<void>;
  /** Ensures that no interrupted append of this process can still be carried out. */
  fencePendingAppends(): Promise<void>;
}

/**
 * An append whose connection broke may reach the server late. To stop it, the row of `log` has a counter, the fence,
 * and an append succeeds only with the fence's current value. Incrementing the fence waits for a running append and
 * invalidates one that arrives later.
 */
export function createAppender(database: Database, sql: LogSql): Appender {
  let fence: number | undefined;
  let isFenced = true;

  async function fencePendingAppends(): Promise<void> {
    if (isFenced) return;
    const [row] = await database.query(sql.incrementFence);
    fence = toInteger(row?.[0]);
    isFenced = true;
  }

  async function tryPutBatch(batch: Batch, expectedFence: number): Promise<boolean> {
    const { text, values } = sql.putBatch(batch, expectedFence);
    try {
      const [row] = await database.query(text, values);
      return row?.[0] === 1;
    } catch (error) {
      isFenced = !(isAttestryError(error) && sql.isUncertain(error));
      throw error;
    }
  }

  return {
    fencePendingAppends,
    async append(batch: Batch): Promise<void> {
      await fencePendingAppends();
      if (fence !== undefined && (await tryPutBatch(batch, fence))) return;
      // Nothing was written, because the log has grown or another process incremented the fence. In the second case the
      // batch is still valid, and is tried again with the new fence.
      const state = await readLogRowState(database, sql);
      fence = state.fence;
      const isStale = state.size !== batch.expectedSize || (state.hasHead && state.size === batch.head.size);
      if (!isStale && (await tryPutBatch(batch, fence))) return;
      checkNoLoss(state.size);
      if (state.size !== state.headSize)
        throw new AttestryError("FATAL_CORRUPT", describeSizeMismatch(state.size, state.headSize));
      throw new AttestryError("CONFLICT_SIZE", undefined, {
        data: { expected: batch.expectedSize, found: state.size },
      });
    },
  };
}

interface LogRowState {
  readonly fence: number;
  readonly size: number;
  readonly headSize: number;
  readonly hasHead: boolean;
}

export async function readLogRowState(database: Database, sql: LogSql): Promise<LogRowState> {
  const [row] = await database.read(sql.readState);
  if (row === undefined) throw new AttestryError("FATAL_CORRUPT", "The single row of the table log is missing.");
  const [fence, size, headSize] = row;
  return {
    fence: toInteger(fence),
    size: toInteger(size ?? 0),
    headSize: toInteger(headSize ?? 0),
    hasHead: size !== null,
  };
}

function describeSizeMismatch(size: number, headSize: number): string {
  return `The table log says that there are ${size} entries, and the newest head says ${headSize}.`;
}

/** Returns a message if a loss was reported, or if the size in `log` differs from the newest head's; otherwise none. */
export async function checkSize(database: Database, sql: LogSql): Promise<string[]> {
  const { size, headSize } = await readLogRowState(database, sql);
  if (size < 0) return [describeLoss(size)];
  return size === headSize ? [] : [describeSizeMismatch(size, headSize)];
}
