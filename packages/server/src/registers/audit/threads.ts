/** Replays the records of a register on all cores: most of the work is checking signatures. */

import { availableParallelism } from "node:os";
import { createPool, type Pool } from "@attestry/files/internal/threads";
import type { Finding } from "../../log/audit/finding.ts";
import { skipRecords } from "../store/records.ts";
import type { RegisterStore } from "../store.ts";
import { type CheckedRange, createRangeCheck, type RecordRange, rangeLength } from "./records.ts";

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
  await using opened = new AsyncDisposableStack();
  const [module, checkHere] = [new URL("./worker.ts", import.meta.url), createRangeCheck(store)];
  let pool: Pool<RecordRange, CheckedRange> | undefined;
  const running: Promise<CheckedRange>[] = [];
  let records = 0;

  async function* collect(left: number): AsyncGenerator<Finding> {
    for (const answer of running.splice(0, running.length - left)) {
      const checked = await answer;
      records += checked.records;
      yield* checked.findings;
    }
  }

  for await (const range of rangesOf(store, registers)) {
    // Each thread gets its next range before it finishes the current one, so it never waits for this thread.
    if (range.to !== undefined)
      pool ??= opened.adopt(createPool(module, { size: threads, depth: 2, data: location }), ({ stop }) => stop()); // biome-ignore format: one line
    const answer = pool?.ask(range) ?? checkHere(range);
    answer.catch(() => {}); // harmless: awaited elsewhere; in its turn, unless the caller stops first
    running.push(answer);
    yield* collect(pool === undefined ? 0 : 8 * threads);
  }
  yield* collect(0);
  return records;
}

async function* rangesOf(store: RegisterStore, registers: Iterable<string>): AsyncGenerator<RecordRange> {
  for (const register of registers) {
    for (let after = ""; ; ) {
      const to = await skipRecords(store, register, after, rangeLength);
      yield { register, after, to };
      if (to === undefined) break;
      after = to;
    }
  }
}
