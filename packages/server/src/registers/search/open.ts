/**
 * The search index of all registers: from words, days, links and documents to the log entries of steps. It is derived
 * from the steps and stored encrypted in the data folder, so a start need not build it. It only suggests: whoever asks it
 * must read the records that it names, and check them.
 */

import { hash, type KeyObject } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { AttestryError } from "@attestry/core";
import { every } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { Logger } from "pino";
import { highestOf } from "../../db/sql/select.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import { leastStored, listFiles, openSegments, type Segments } from "../index/segments.ts";
import type { Secrets } from "../secrets/secrets.ts";
import { orNone } from "../state/follower.ts";
import { type HistoryStep, parseHistoryStep } from "../state/history.ts";
import type { SearchIndex } from "../state/search-index.ts";
import { newestStep, readStepsAt, scanSteps } from "../store/steps.ts";
import type { RegisterStore, StoredStep } from "../store.ts";
import { createLoggedFilter } from "./logged.ts";
import { itemsOf } from "./step-keys.ts";

export interface SearchIndexParts {
  readonly folder: string;
  readonly store: RegisterStore;
  readonly state: OwnState;
  readonly secrets: () => Promise<Secrets>;
  readonly logger: Pick<Logger, "warn">;
}

/** The steps of a new segment, and how many such pages `catchUp` waits for. */
const [pageLength, awaitedPages] = [500, 4];
/** Milliseconds between looks for new steps. If more entries than `busy` came in that time, an import is running. */
const [interval, busy] = [10_000, 5000];

export async function openSearchIndex(parts: SearchIndexParts): Promise<SearchIndex & { close(): Promise<void> }> {
  const { folder, store, state, logger } = parts;
  const report = (err: unknown): void => logger.warn({ err }, "a file of the search index is made again");
  const [lock, keepLogged] = [createLock(), createLoggedFilter(state)];
  let current: Segments | undefined;
  /** What answers while the index is built again after an erasure. Its files are deleted already. */
  let former: Segments | undefined;
  let building: Promise<void> | undefined;
  let [isDamaged, isClosed, lastSeen] = [false, false, -1];

  /** A restore may have put the registers back, beside an index that has later steps. */
  async function open(key: KeyObject): Promise<Segments> {
    const stored = openSegments(folder, key, report);
    const span = stored.span();
    const [last] = span === undefined ? [] : await readStepsAt(store, [span.last]);
    if (span === undefined || (last !== undefined && hashOf(last) === span.lastHash)) return stored;
    await stored.discard().finally(stored.close);
    return openSegments(folder, key, report);
  }

  /** Adds one page of steps, and returns whether there may be more. */
  async function advance(): Promise<boolean> {
    if (current === undefined && (await newestStep(store)) === undefined) return false;
    const [secrets, erasure] = [await parts.secrets(), await highestOf(store, "erasures", "entry")];
    current ??= await open(secrets.indexKey);
    // An erased name may be in any number of records, so no file outlasts an erasure.
    if (isDamaged || (current.span()?.erasure ?? erasure) !== erasure) {
      await current.discard();
      if (isDamaged || former !== undefined) await current.close();
      else former = current;
      if (isDamaged) await dropFormer();
      [current, isDamaged] = [openSegments(folder, secrets.indexKey, report), false];
    }
    const after = current.span()?.last ?? -1;
    const rows = await scanSteps(store, after, pageLength);
    const last = rows.at(-1);
    if (last !== undefined) {
      const span = { after, last: Number(last.entry), steps: rows.length, lastHash: hashOf(last), erasure };
      await current.add(span, await itemsOf(store, secrets, parse(await keepLogged(rows))));
    }
    if (rows.length < pageLength) await dropFormer();
    return rows.length === pageLength;
  }

  async function dropFormer(): Promise<void> {
    const dropped = former;
    former = undefined;
    await dropped?.close();
  }

  /** Adds up to `most` pages. Returns whether none is left. */
  async function update(most: number): Promise<boolean> {
    for (let pages = 0; pages < most && !isClosed; pages++) {
      if (!(await advance())) return true;
      await nextTurn();
    }
    return false;
  }

  const catchUp = (): Promise<boolean> =>
    lock.run(async () => {
      if (building !== undefined) return false;
      if (await update(awaitedPages)) return true;
      const done = (): void => {
        building = undefined; // after an error, the next call retries and reports the error
      };
      building = update(Number.POSITIVE_INFINITY).then(done, done); // harmless: tried again
      return false;
    });

  function ask<T>(question: (segments: Segments) => T, none: T): T {
    const served = former ?? current;
    try {
      return served === undefined ? none : question(served);
    } catch (cause) {
      isDamaged = true;
      const message = "The search index was damaged, and is being built again. Try again in a moment.";
      throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
    }
  }

  /** A few steps are left to the next search, so that the registers' key is opened only if somebody needs it. */
  async function follow(): Promise<void> {
    const [before, newest] = [lastSeen, Number((await newestStep(store))?.entry ?? -1)];
    lastSeen = newest;
    if (before >= 0 && newest - before > busy) return;
    const isDue = listFiles(folder).length > 0 || (await scanSteps(store, -1, leastStored)).length === leastStored;
    if (isDue) await catchUp();
  }

  const schedule = every("indexing the registers", interval, follow, { logger });
  if (listFiles(folder).length > 0) await schedule.run();
  return {
    catchUp,
    async complete() {
      while (!isClosed && !(await catchUp())) await building;
    },
    async forgetErased() {
      lastSeen = -1;
      await schedule.run();
    },
    find: (conditions, wanted) => ask((segments) => segments.find(conditions, wanted), []),
    count: (range) => ask((segments) => segments.count(range), new Map()),
    stepsAt: async (entries) => parse(await readStepsAt(store, entries)),
    async close() {
      isClosed = true;
      await schedule.stop();
      await lock.run(async () => building);
      await Promise.all([current?.close(), dropFormer()]);
    },
  };
}

const hashOf = ({ step }: StoredStep): string => hash("sha256", step instanceof Uint8Array ? step : String(step));
const parse = (rows: readonly StoredStep[]): HistoryStep[] => rows.flatMap((row) => orNone(() => [parseHistoryStep(row)])); // biome-ignore format: one line
