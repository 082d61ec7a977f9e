/** Replays the records of a register on all cores: most of the work is checking signatures. */

import { availableParallelism } from "node:os";
import { createThreadPool } from "@attestry/files/internal/threads";
import type { AuditBookmarks, AuditFinding } from "@attestry/notary/internal/audit";
import type { RegisterStore } from "../store/register-store.ts";
import { findNthRecordAfter } from "../store/tables/record-queries.ts";
import { type CheckedRange, createRangeCheck, type RecordRange, recordsPerRange } from "./check-record-range.ts";

/** The storage that a thread opens for itself: the data folder, and the database if there is one. */
export interface StorageLocation {
  readonly data: string;
  readonly database?: string | undefined;
}

export interface CheckRecordsOptions {
  /** Where the store is, so that worker threads can open it. */
  readonly location: StorageLocation;
  readonly store: RegisterStore;
  readonly bookmarks?: AuditBookmarks | undefined;
  /** Called now and then with the number of records replayed. */
  readonly onProgress?: ((replayedCount: number) => void) | undefined;
}

/** For each register, the last range that was replayed; and the number of records up to there. */
type ReplayProgress = { readonly last: ReadonlyMap<string, RecordRange>; readonly records: number };
const progressBookmark = "replayed";

/** Yields each inconsistency, and returns the number of records. Small registers are checked on the calling thread. */
export async function* checkRecords(
  { location, store, bookmarks, onProgress }: CheckRecordsOptions,
  registers: Iterable<string>,
  threads: number = availableParallelism(),
): AsyncGenerator<AuditFinding, number> {
  const savedProgress = bookmarks?.get(progressBookmark) as ReplayProgress | undefined;
  const lastRanges = new Map(savedProgress?.last);
  let recordCount = savedProgress?.records ?? 0;
  const module = new URL("./worker.ts", import.meta.url);
  const pool = createThreadPool<RecordRange, CheckedRange>(module, {
    maxThreads: threads,
    maxTasksPerThread: 2,
    workerData: location,
  });
  const checkOnCallingThread = createRangeCheck(store);
  const pendingRanges: (readonly [RecordRange, Promise<CheckedRange>])[] = [];

  async function* collectOldest(): AsyncGenerator<AuditFinding> {
    const [range, pendingResult] = pendingRanges.shift() as (typeof pendingRanges)[number];
    const result = await pendingResult;
    yield* result.findings;
    recordCount += result.recordCount;
    bookmarks?.set(progressBookmark, {
      last: new Map(lastRanges.set(range.register, range)),
      records: recordCount,
    } satisfies ReplayProgress);
    onProgress?.(recordCount);
  }

  try {
    for await (const range of iterateRanges(store, registers, savedProgress?.last)) {
      const pendingResult =
        range.after === "" && range.to === undefined ? checkOnCallingThread(range) : pool.run(range);
      pendingResult.catch(() => {}); // harmless: awaited elsewhere; in its turn, unless the caller stops first
      // Each thread has its next ranges before it finishes one, so it never waits for this thread.
      if (pendingRanges.push([range, pendingResult]) >= 8 * threads) yield* collectOldest();
    }
    while (pendingRanges.length > 0) yield* collectOldest();
    return recordCount;
  } finally {
    await pool.stop();
  }
}

async function* iterateRanges(
  store: RegisterStore,
  registers: Iterable<string>,
  finishedRanges: ReplayProgress["last"] | undefined,
): AsyncGenerator<RecordRange> {
  for (const register of registers) {
    const finishedRange = finishedRanges?.get(register);
    let after: string | undefined = finishedRange === undefined ? "" : finishedRange.to;
    while (after !== undefined) {
      const to: string | undefined = await findNthRecordAfter(store, register, after, recordsPerRange);
      yield { register, after, to };
      after = to;
    }
  }
}
