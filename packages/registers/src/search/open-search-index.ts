/**
 * The search index of all registers: from words, days, links and documents to the log entries of steps. It is derived
 * from the log and its steps, and stored encrypted in the data folder, so a start need not build it. It only suggests:
 * whoever queries it must read the records that it names, and check them.
 */

import type { KeyObject } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import type { NotaryState, StoredItem } from "@attestry/notary/internal/map";
import { selectMax } from "@attestry/platform/internal/sql";
import { definePageSize, inChunks, yieldToRequests } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { type HistoryStep, parseHistoryStep, type StoredStep } from "../model/history-step.ts";
import { exactRange, lostRowKey, valueKey } from "../store/index/index-keys.ts";
import type { IndexItem } from "../store/index/segment.ts";
import {
  entriesPerStep,
  listSegmentFiles,
  minStoredSteps,
  openSegments,
  type SegmentList,
} from "../store/index/segment-list.ts";
import type { RegisterStore } from "../store/register-store.ts";
import type { Secrets } from "../store/secrets/secrets.ts";
import { emptyIfThrows } from "../store/state/index-updater.ts";
import type { SearchIndex } from "../store/state/search-index.ts";
import { readNewestStep, readStepsAt, scanSteps } from "../store/tables/step-queries.ts";
import { digestsOf, withoutErased } from "./erased-values.ts";
import { createIndexingPriority } from "./indexing-priority.ts";
import {
  createLogPager,
  type EventRows,
  entryHashAt,
  type LoggedEvent,
  maxPageEvents,
  readEventRows,
  readEventsAt,
} from "./logged-events.ts";
import { addStepKeys, createKeyCollector } from "./step-keys.ts";

export interface SearchIndexDeps {
  readonly folder: string;
  readonly store: RegisterStore;
  readonly notaryState: NotaryState;
  readonly loadSecrets: () => Promise<Secrets>;
  /** Whether any register has a record, according to the log. */
  readonly hasRecords: () => Promise<boolean>;
  /** Resolves when everything that is in the log by now has its rows. */
  readonly waitForWrites: () => Promise<void>;
  readonly logger: Pick<Logger, "warn">;
}

/** How many pages of the log `catchUp` waits for, and how many steps during an import. */
const maxAwaitedPages = 4;
const maxAwaitedStepsInImport = 100;
/** From this many steps on, the index is built before anybody searches. */
const dueSteps = definePageSize(minStoredSteps);
/** The time between polls for new steps. */
const pollIntervalMs = 10_000;
/** Seconds by which the time of an entry may be before that of an earlier one. */
const maxTimeSkewSeconds = 3600;

export async function openSearchIndex(deps: SearchIndexDeps): Promise<SearchIndex & { close(): Promise<void> }> {
  const { folder, store, notaryState, logger } = deps;
  const { mismatches } = notaryState.log;
  const report = (err: unknown): void =>
    logger.warn({ err }, "a file of the search index is from an earlier version or damaged, and is made again");
  const lock = createLock();
  const priority = createIndexingPriority();
  const { isAwaited, forRequest } = priority;
  const readPage = createLogPager(notaryState, isAwaited);
  let currentSegments: SegmentList | undefined;
  let building: Promise<void> | undefined;
  /** Steps whose rows were lost after they were indexed. */
  const lostAfterIndexing = new Set<number>();
  /** The newest erasure without a row because of which the index was rebuilt. */
  let rebuiltForEntry = -1;
  let isDamaged = false;
  let isRebuilding = false;
  let isClosed = false;
  /** The error that last said that a logged step is still without its row, as on a full disk. */
  let pendingWriteError: unknown;
  let newestErasureEntry = 0;

  const hasSteps = async (): Promise<boolean> => (await readNewestStep(store)) !== undefined || deps.hasRecords();

  /** A restore may have put the log back, beside an index that has later entries. */
  async function openMatchingSegments(key: KeyObject): Promise<SegmentList> {
    const storedSegments = openSegments(folder, key, report, isAwaited);
    const span = storedSegments.newestSpan();
    try {
      if (span === undefined || (span.lastHash !== "" && (await entryHashAt(notaryState, span.last)) === span.lastHash))
        return storedSegments;
    } catch (error) {
      await storedSegments.close();
      throw error;
    }
    await storedSegments.discard();
    return openSegments(folder, key, report, isAwaited);
  }

  async function discard(): Promise<void> {
    const discarded = currentSegments;
    [currentSegments, isDamaged, isRebuilding] = [undefined, false, true];
    await discarded?.discard();
  }

  /** Reports the rows that stay lost once the running writes have finished. */
  async function readRows(events: readonly LoggedEvent[]): Promise<EventRows> {
    let rows = await readEventRows(store, events);
    if (rows.lostEvents.length === 0) return rows;
    await deps.waitForWrites().catch((error: unknown) => {
      pendingWriteError = error;
      throw error;
    });
    rows = await readEventRows(store, events);
    for (const { entryIndex } of rows.lostEvents) mismatches.report(rowItemAt(entryIndex));
    return rows;
  }

  async function buildIndexItems(
    secrets: Secrets,
    pages: Iterable<EventRows> | AsyncIterable<EventRows>,
  ): Promise<IndexItem[]> {
    const { add, toSortedItems } = createKeyCollector();
    for await (const { steps, lostEvents } of pages) {
      await yieldToRequests(isAwaited);
      await addStepKeys(store, secrets, parseSteps(steps), { add, isAwaited });
      for (const { kind, entryIndex } of lostEvents) add(lostRowKey(kind), entryIndex);
    }
    return toSortedItems();
  }

  /** Indexes again the steps whose keys were made with what these erasures have deleted, and some more entries. */
  async function reindex(
    segments: SegmentList,
    secrets: Secrets,
    erasures: readonly Uint8Array[],
    extraEntries: readonly number[] = [],
  ): Promise<void> {
    const erasedRanges = digestsOf(erasures).map((hash) => exactRange(valueKey(hash)));
    const entries = [...new Set([...find([erasedRanges]), ...extraEntries])].sort((a, b) => a - b);
    async function* pages(): AsyncGenerator<EventRows> {
      for await (const chunk of inChunks(entries, maxPageEvents, isAwaited))
        yield await readRows(await readEventsAt(notaryState, chunk));
    }
    if (entries.length > 0)
      await segments.replace(new Set(entries), await buildIndexItems(withoutErased(secrets, erasures), pages()));
  }

  /** Indexes the rows that were lost and have been restored. */
  async function indexRestoredRows(segments: SegmentList, secrets: Secrets): Promise<void> {
    const lostEntries = find([[exactRange(lostRowKey("step")), exactRange(lostRowKey("erasure"))]], {
      maxCount: maxPageEvents,
    });
    const entries = [...new Set([...lostEntries, ...lostAfterIndexing])].slice(0, maxPageEvents);
    if (entries.length === 0) return;
    const rows = await readEventRows(store, await readEventsAt(notaryState, entries));
    const restoredEntries = new Set(entries).difference(new Set(rows.lostEvents.map(({ entryIndex }) => entryIndex)));
    for (const { entryIndex } of rows.lostEvents) mismatches.report(rowItemAt(entryIndex));
    for (const entry of restoredEntries) {
      lostAfterIndexing.delete(entry);
      mismatches.clear(rowItemAt(entry));
    }
    await reindex(
      segments,
      secrets,
      rows.erasures,
      lostEntries.filter((entry) => restoredEntries.has(entry)),
    );
  }

  /** Undefined while there is nothing to index. */
  async function openCurrentSegments(): Promise<SegmentList | undefined> {
    if (isDamaged || currentSegments?.isDamaged()) await discard();
    if (currentSegments === undefined && (await hasSteps()))
      currentSegments = await openMatchingSegments((await deps.loadSecrets()).indexKey);
    return currentSegments;
  }

  async function isBehindBy(stepCount: number): Promise<boolean> {
    const after = (await openCurrentSegments())?.newestSpan()?.last ?? -1;
    return (await scanSteps(store, after, stepCount)).length === stepCount;
  }

  /** Adds one page of the log, and returns whether there may be more. */
  async function indexNextPage(): Promise<boolean> {
    const segments = await openCurrentSegments();
    if (segments === undefined) return false;
    const secrets = await deps.loadSecrets();
    const after = segments.newestSpan()?.last ?? -1;
    const page = await readPage(after);
    if (page !== undefined) {
      // An erasure's row is written when its values are deleted, so the values are read after the rows.
      const rows = await readRows(page.events);
      const lostErasureEntry = rows.lostEvents.findLast(({ kind }) => kind === "erasure")?.entryIndex ?? -1;
      if (lostErasureEntry > rebuiltForEntry && after >= 0) {
        rebuiltForEntry = lostErasureEntry; // it is unknown what it has erased, so any file may still contain that
        await discard();
        return true;
      }
      await reindex(segments, secrets, rows.erasures);
      const span = { after, last: page.lastIndex, steps: page.events.length, lastHash: page.lastHash, revision: 0 };
      await segments.add(span, await buildIndexItems(withoutErased(secrets, rows.erasures), [rows]));
      if (page.isFull) return true;
    }
    await indexRestoredRows(segments, secrets);
    isRebuilding = false;
    return false;
  }

  async function indexInBackground(): Promise<void> {
    do await priority.waitForImports();
    while (!isClosed && (await indexNextPage()));
  }

  const catchUp = ({ mayPostpone = false } = {}): Promise<boolean> =>
    lock.run(async () => {
      if (building !== undefined || isClosed) return false;
      if (mayPostpone && priority.isImporting() && (await isBehindBy(maxAwaitedStepsInImport))) return false;
      // A caller that would get an incomplete answer anyway gets it at once.
      const pageCount = (await isBehindBy(maxAwaitedPages * maxPageEvents)) ? 0 : maxAwaitedPages;
      for (let page = 0; page < pageCount && !isClosed; page++) if (!(await indexNextPage())) return true;
      const onFinished = (): void => {
        building = undefined; // after an error, the next call retries and reports the error
      };
      building = indexInBackground().then(onFinished, onFinished); // harmless: tried again
      return false;
    });

  function queryIndex<T>(query: (segments: SegmentList) => T, emptyResult: T): T {
    try {
      return currentSegments === undefined ? emptyResult : query(currentSegments);
    } catch (cause) {
      isDamaged = true;
      const message = "The search index was damaged, and is being built again. Try again in a moment.";
      throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
    }
  }

  const find: SearchIndex["find"] = (conditions, options) =>
    queryIndex((segments) => segments.find(conditions, options), []);

  async function readLoggedStepsAt(entries: readonly number[]): Promise<HistoryStep[]> {
    const { steps, lostEvents } = await readRows(await readEventsAt(notaryState, entries));
    for (const { entryIndex } of lostEvents) lostAfterIndexing.add(entryIndex);
    return parseSteps(steps);
  }

  /** A few steps are left to the next search, so that the registers' key is opened only if somebody needs it. */
  async function isIndexingDue(): Promise<boolean> {
    if (listSegmentFiles(folder).length > 0 || (await scanSteps(store, -1, dueSteps())).length === dueSteps())
      return true;
    return (await entryHashAt(notaryState, minStoredSteps * entriesPerStep)) !== "";
  }

  async function indexIfDue(): Promise<void> {
    const erasureEntry = await selectMax(store, "erasures", "entry");
    const mayWait = priority.isPostponed() && erasureEntry === newestErasureEntry;
    newestErasureEntry = erasureEntry;
    if (!mayWait && (await isIndexingDue())) await catchUp();
  }

  const schedule = runEvery("indexing the registers", pollIntervalMs, indexIfDue, { logger });
  if (listSegmentFiles(folder).length > 0) await schedule.run();
  return {
    catchUp: () =>
      forRequest(catchUp({ mayPostpone: true })).catch(fallbackIf((error) => error === pendingWriteError, false)),
    async catchUpFully() {
      while (!isClosed && !(await forRequest(catchUp()))) await forRequest(Promise.resolve(building));
    },
    purgeErased: () => forRequest(schedule.run()),
    postponeIndexing: priority.postpone,
    find,
    count: (range) => queryIndex((segments) => segments.count(range), new Map()),
    listKeys: (...query) => queryIndex((segments) => segments.listKeys(...query), []),
    async readStepsAt(entries) {
      const steps = parseSteps(await readStepsAt(store, entries));
      return steps.length === entries.length ? steps : readLoggedStepsAt(entries);
    },
    readLoggedStepsAt,
    async checkComplete(since = Number.NEGATIVE_INFINITY) {
      if (isRebuilding) return false;
      const lostEntries = [...find([[exactRange(lostRowKey("step"))]]), ...lostAfterIndexing];
      const newestLostEntry = lostEntries.reduce((a, b) => Math.max(a, b), -1);
      const [event] = newestLostEntry < 0 ? [] : await readEventsAt(notaryState, [newestLostEntry]);
      // A step is logged after it is registered.
      if (event === undefined || (event.statement?.issuedAt ?? since) + maxTimeSkewSeconds < since) return true;
      throw mismatches.report(rowItemAt(newestLostEntry));
    },
    async close() {
      isClosed = true;
      await schedule.stop();
      await forRequest(lock.run(async () => building));
      await (isDamaged ? discard() : currentSegments?.close());
    },
  };
}

const rowItemAt = (entry: number): StoredItem => ({ part: "registers", kind: "rows", id: String(entry) });
const parseSteps = (rows: readonly StoredStep[]): HistoryStep[] =>
  rows.flatMap((row) => emptyIfThrows(() => [parseHistoryStep(row)]));
