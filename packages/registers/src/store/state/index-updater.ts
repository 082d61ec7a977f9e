/**
 * Keeps an index in memory up to date with a register's records. Its first use scans them, and each later use adds those
 * of the new steps. It passes on unchecked rows.
 */

import { createLock, type Lock } from "@attestry/core/lock";
import { type RecordState, recordsOf } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { parseHistoryStep } from "../../model/history-step.ts";
import type { RegisterStore } from "../register-store.ts";
import { readItems } from "../tables/item-kinds.ts";
import { scanRecords } from "../tables/record-queries.ts";
import { readNewestStep, scanSteps } from "../tables/step-queries.ts";

export interface IndexUpdater<Index> {
  /**
   * Indexes the steps registered since the last call. Returns false if there are too many to wait for; indexing then
   * continues in the background.
   */
  catchUp(register: string): Promise<boolean>;
  /** What is indexed so far. */
  currentIndexOf(register: string): Index;
  close(): Promise<void>;
}

interface IndexProgress<Index> {
  readonly index: Index;
  readonly lock: Lock;
  /** The log entry of the last step that is included. */
  lastEntryIndex: number | undefined;
  /** The last record that the initial scan has read; undefined once that scan is complete. */
  scanCursor: string | undefined;
  /** The update that is running in the background. */
  backgroundUpdate?: Promise<void> | undefined;
}

/** How many records are indexed together, while requests wait. */
const pageSize = 50;
/** How many such pages `catchUp` waits for. */
const maxAwaitedPages = 40;

/** @param addRecords gets a record again whenever it changes */
export function createIndexUpdater<Index>(
  store: RegisterStore,
  createIndex: () => Index,
  addRecords: (index: Index, records: readonly RecordState[], register: string) => Promise<void>,
): IndexUpdater<Index> {
  const progressByRegister = new Map<string, IndexProgress<Index>>();
  let isClosed = false;

  function progressOf(register: string): IndexProgress<Index> {
    const progress = progressByRegister.get(register) ?? {
      index: createIndex(),
      lock: createLock(),
      lastEntryIndex: undefined,
      scanCursor: "",
    };
    progressByRegister.set(register, progress);
    return progress;
  }

  /** Adds one page, and returns whether there may be more. */
  async function indexNextPage(register: string, progress: IndexProgress<Index>): Promise<boolean> {
    progress.lastEntryIndex ??= (await readNewestStep(store))?.entry ?? -1;
    if (progress.scanCursor !== undefined) {
      const rows = await scanRecords(store, register, progress.scanCursor, pageSize);
      const records = rows.flatMap(({ record, state }) =>
        emptyIfThrows(() => [{ ...JSON.parse(state), number: record }]),
      );
      if (records.length > 0) await addRecords(progress.index, records, register);
      progress.scanCursor = rows.length < pageSize ? undefined : rows.at(-1)?.record;
      return true;
    }
    const steps = await scanSteps(store, progress.lastEntryIndex, pageSize);
    const touchedNumbers = steps.flatMap((step) =>
      step.register === register ? emptyIfThrows(() => recordsOf(parseHistoryStep(step).parsedStep)) : [],
    );
    const changedRecords = await readItems(store, "record", register, [...new Set(touchedNumbers)]);
    if (changedRecords.size > 0) await addRecords(progress.index, [...changedRecords.values()], register);
    progress.lastEntryIndex = steps.at(-1)?.entry ?? progress.lastEntryIndex;
    return steps.length === pageSize;
  }

  /** Adds up to `maxPages` pages. Returns whether none is left. */
  async function update(register: string, progress: IndexProgress<Index>, maxPages: number): Promise<boolean> {
    for (let pages = 0; pages < maxPages && !isClosed; pages++) {
      if (!(await indexNextPage(register, progress))) return true;
      await yieldToRequests(() => progress.backgroundUpdate === undefined);
    }
    return false;
  }

  function catchUp(register: string): Promise<boolean> {
    const progress = progressOf(register);
    return progress.lock.run(async () => {
      if (progress.backgroundUpdate !== undefined) return false;
      if (await update(register, progress, maxAwaitedPages)) return true;
      const onFinished = (): void => {
        progress.backgroundUpdate = undefined; // after an error, the next call retries and reports the error
      };
      progress.backgroundUpdate = update(register, progress, Number.POSITIVE_INFINITY).then(onFinished, onFinished); // harmless: tried again
      return false;
    });
  }

  return {
    catchUp,
    currentIndexOf: (register) => progressOf(register).index,
    async close() {
      isClosed = true;
      for (const progress of progressByRegister.values())
        await progress.lock.run(async () => progress.backgroundUpdate);
    },
  };
}

/**
 * Returns nothing if a damaged row makes `read` throw. `RegisterReader` reports the damage when somebody asks for the
 * record.
 */
export function emptyIfThrows<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    return []; // harmless: reported
  }
}
