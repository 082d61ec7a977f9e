/** Completes the erasures of values that a failure or a crash has left half done. */
import { parseErasure } from "@attestry/core/register";
import { selectMax, selectRows } from "@attestry/platform/internal/sql";
import type { RecordName } from "@attestry/vault/internal/papers";
import type { RegisterStore } from "../store/register-store.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import type { RegisterLogWriter } from "../store/state/register-log-writer.ts";

export interface UnfinishedErasure extends RecordName {
  readonly error: unknown;
}

/** The function returns the erasures that still fail. */
export function createErasureFinisher(
  context: RegisterContext,
  store: RegisterStore,
  logWriter: RegisterLogWriter,
): () => Promise<UnfinishedErasure[]> {
  let purgedEntry = 0;
  async function flushPending(): Promise<void> {
    logWriter.invalidatePending(); // another notary may have left the erasure
    await logWriter.flushPending();
  }
  return async () => {
    const pending = await selectRows(store, "pending", { kind: "erasure" });
    try {
      if (pending.length > 0) await context.transact(flushPending);
    } catch (error) {
      return pending
        .map(({ body }) => parseErasure(body))
        .map(({ register, record }) => ({ register, number: record, error }));
    }
    // An erasure that was completed later has left its values in the write-ahead file.
    const newestEntry = await selectMax(store, "erasures", "entry");
    if (newestEntry !== purgedEntry) await store.purge();
    purgedEntry = newestEntry;
    return [];
  };
}
