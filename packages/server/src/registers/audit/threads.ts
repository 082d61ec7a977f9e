/** Replays the records of a register on all cores: most of the work is checking signatures. */

import { availableParallelism } from "node:os";
import { createPool } from "@attestry/files/internal/threads";
import type { Finding } from "../../log/audit/finding.ts";
import { skipRecords } from "../store/records.ts";
import type { RegisterStore } from "../store.ts";
import { type CheckedRange, type CheckRange, createRangeCheck, type RecordRange, rangeLength } from "./records.ts";

/** The storage that a thread opens for itself: the data folder, and the database if there is one. */
export interface StorageLocation {
  readonly data: string;
  readonly database?: string | undefined;
}

export interface AuditedRecords {
  /** Where `store` is. */
  readonly location: StorageLocation;
  readonly store: RegisterStore;
}

/** Yields each inconsistency, and returns the number of records. Small registers are checked on the calling thread. */
export async function* checkRecords(
  { location, store }: AuditedRecords,
  registers: Iterable<string>,
  threads: number = availableParallelism(),
): AsyncGenerator<Finding, number> {
  const ranges = rangesOf(store, registers);
  // Threads start only once a register turns out to have more than one range. These are the ranges read until then.
  const first: RecordRange[] = [];
  while (first.at(-1)?.to === undefined) {
    const next = await ranges.next();
    if (next.done === true) return yield* collect([createRangeCheck(store)], joined(first, ranges));
    first.push(next.value);
  }
  const module = new URL("./worker.ts", import.meta.url);
  const pool = createPool<RecordRange, CheckedRange>(module, { size: threads, data: location });
  try {
    // Each thread gets its next range before it finishes the current one, so it never waits for this thread.
    const checks = Array.from({ length: 2 * threads }, (): CheckRange => (range) => pool.ask(range));
    return yield* collect(checks, joined(first, ranges));
  } finally {
    await pool.stop();
  }
}

async function* joined<T>(first: readonly T[], rest: AsyncIterable<T>): AsyncGenerator<T, undefined> {
  yield* first;
  yield* rest;
  return undefined;
}

async function* rangesOf(store: RegisterStore, registers: Iterable<string>): AsyncGenerator<RecordRange, undefined> {
  for (const register of registers) {
    for (let after = ""; ; ) {
      const to = await skipRecords(store, register, after, rangeLength);
      yield { register, after, to };
      if (to === undefined) break;
      after = to;
    }
  }
  return undefined;
}

/** Gives each thread its next range as soon as it has answered. */
async function* collect(
  checks: readonly CheckRange[],
  ranges: AsyncIterator<RecordRange>,
): AsyncGenerator<Finding, number> {
  type Answer = readonly [check: CheckRange, checked: CheckedRange | undefined];
  const running = new Map<CheckRange, Promise<Answer>>();
  const runNext = async (check: CheckRange): Promise<Answer> => {
    const next = await ranges.next();
    return [check, next.done === true ? undefined : await check(next.value)];
  };
  for (const check of checks) running.set(check, runNext(check));
  let records = 0;
  while (running.size > 0) {
    const [check, checked] = await Promise.race(running.values());
    running.delete(check);
    if (checked === undefined) continue;
    const next = runNext(check);
    next.catch(() => {}); // harmless: awaited elsewhere; with the others, unless the caller stops first
    running.set(check, next);
    records += checked.records;
    yield* checked.findings;
  }
  return records;
}
