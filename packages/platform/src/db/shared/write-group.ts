/**
 * Group commit: concurrent writes to a database share one transaction and one sync. They run in the order of their
 * calls.
 */

import { batchCalls } from "../../system/batch-calls.ts";
import type { Sql, Tables } from "../sql/schema-types.ts";

/** Runs a change in a transaction: durable when this resolves. It may run more than once. @throws what the change throws */
export type GroupedWrite<DB> = <T>(change: (tables: Sql<DB>) => Promise<T>) => Promise<T>;

/** Maximum changes per transaction. */
const maxBatchSize = 64;

export interface WriteHooks<DB> {
  /** Runs first in each transaction. */
  begin(tables: Sql<DB>): Promise<void>;
  /** Called when the outcome of a transaction is unknown. */
  onUnknownOutcome(): void;
}

export function createWriteGroup<DB>({ transaction }: Tables<DB>, hooks?: WriteHooks<DB>): GroupedWrite<DB> {
  const run = batchCalls<(tables: Sql<DB>) => Promise<unknown>, unknown>(async (changes, attempt) => {
    try {
      return await transaction(async (tables) => {
        attempt.isCommitting = false; // the transaction may run more than once
        await hooks?.begin(tables);
        const results = await Array.fromAsync(changes, (change) => change(tables));
        attempt.isCommitting = true;
        return results;
      });
    } catch (error) {
      if (attempt.isCommitting) hooks?.onUnknownOutcome();
      throw error;
    }
  }, maxBatchSize);
  return run as GroupedWrite<DB>;
}
