/**
 * The SQL of the log's store that differs by kind of database. A comment of the form "a, b → c" lists a statement's
 * parameters and then its result columns, in order.
 *
 * Each database has its own SQL, because nearly every line differs, and a common layer would hide the locks. Writing a
 * batch takes one round trip, so a hung client cannot hold a lock. For SQL Server we avoid MERGE, which has race
 * conditions.
 */
import type { AttestryError } from "@attestry/core";
import type { SqlStatement } from "@attestry/platform/internal/db";
import type { KeyValue, ScannedTable } from "../log-rows.ts";
import type { AdmittedEntry, Batch } from "../log-store.ts";

export interface LogSql {
  /** Returns the origin, or no row if there is no log. */
  readonly readOrigin: string;
  /** Creates the log with the given origin. Does nothing if there is a log. */
  readonly createLog: string;

  /**
   * Writes a whole batch in one transaction, if the log has the batch's size and the given fence: returns one row, with
   * 1 if the batch was written.
   */
  putBatch(batch: Batch, fence: number): SqlStatement;
  /** Increments the fence, and returns it. Waits for a batch that is being written. */
  readonly incrementFence: string;
  /** Returns the fence, the log's size (null before the first head) and the newest head's size, from one snapshot. */
  readonly readState: string;
  /** Whether a failed statement may nevertheless have been executed, or may still be running. */
  isUncertain(error: AttestryError): boolean;

  /** Writes the log's row without changing it. */
  readonly tryWrite: string;
  /** The log's size; negative when entries were lost. */
  readonly readSize: string;
  /** Stores the lost size, negated, as the log's size, unless a greater loss was reported before. */
  readonly reportLoss: string;
  /** The server's clock, whole seconds of Unix time. */
  readonly readTime: string;

  /** `headColumns` of the newest head, its note, and the log's size: a consistent snapshot. */
  readonly readHead: string;
  /**
   * As `readHead`, in one transaction with a write. A visible commit may be missing on the standby, if a restart or an
   * administrator interrupted its wait for replication. Once a later write is confirmed, everything before it is too.
   */
  readonly readDurableHead: string;
  /** For each of these statements that is in the log: its position in the list (from 1), and its entry's index. */
  findSeen(statements: readonly Pick<AdmittedEntry, "issuedAt" | "leafHash">[]): SqlStatement;
  /** from, to → index, entry; in order. */
  readonly readEntries: string;
  /** level, index → hashes. */
  readonly readTile: string;
  /** index → `headColumns` and previous_size of the first head that covers that entry. */
  readonly readHeadOf: string;
  /** time → size of the last head before it. */
  readonly readSizeAt: string;
  /** Stores a cosigned checkpoint. Its parameters are size and note. */
  readonly putCosigned: string;
  /** index → size and note of the first cosigned checkpoint that covers that entry. */
  readonly readCosigned: string;
  readonly readLatestCosigned: string;
  /** first run, last run, key, from, to, limit → indexes, in order. */
  readonly lookUp: { readonly ascending: string; readonly descending: string };
  /** Rows after a key, in order. */
  scan(
    table: Pick<ScannedTable<unknown>, "selectSql" | "keyColumns">,
    key: readonly KeyValue[],
    limit: number,
  ): SqlStatement;

  /** The size of the newest head. */
  readonly readNewestSize: string;
  /** size → `headColumns` of the first head with that size or more. */
  readonly readHeadFrom: string;
}
