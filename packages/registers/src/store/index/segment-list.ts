/**
 * The segments of the search index, in the order of the log. New steps make a small segment, and small ones are merged
 * into larger ones, so their number grows only with the logarithm of the steps. The files are a cache: one that is
 * missing or damaged is made again.
 *
 * While a file has keys that `replace` has taken away, no later segment is stored. So after a crash the stored segments
 * end before the entry that called for the replacement, and whoever adds that entry again replaces them again.
 */
import type { KeyObject } from "node:crypto";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { alwaysAwaited, type IsAwaited } from "@attestry/platform/internal/system";
import {
  bytesPerEntry,
  decodeEntries,
  type IndexItem,
  type KeyOrder,
  mergeItems,
  openSegment,
  reviseSegment,
  type Segment,
  type SegmentSpan,
  writeSegment,
} from "./segment.ts";

/** The keys from the first to the second, both included. */
export type KeyRange = readonly [from: string, to: string];
/** An entry meets it if it has a key in any of the ranges. */
export type KeyCondition = readonly KeyRange[];

export interface SegmentFindOptions {
  /** Only entries above this one. */
  readonly after?: number | undefined;
  readonly maxCount?: number;
  /** Entries that meet this are left out. */
  readonly exclude?: KeyCondition;
}

export interface SegmentList {
  /** The span of the newest segment. */
  newestSpan(): SegmentSpan | undefined;
  /** Adds the segment that follows the newest. @param items sorted by key */
  add(span: SegmentSpan, items: readonly IndexItem[]): Promise<void>;
  /**
   * Gives entries that were added before these keys, and no others. Answers change at once, and the files that have the
   * entries are written again in the background. It must not overlap with `add`.
   * @param items sorted by key
   */
  replace(entries: ReadonlySet<number>, items: readonly IndexItem[]): Promise<void>;
  /** The entries that meet every condition, in ascending order. @throws if a segment is damaged */
  find(conditions: readonly KeyCondition[], options?: SegmentFindOptions): number[];
  /** For each key in the range, the number of its entries. @throws if a segment is damaged */
  count(range: KeyRange): Map<string, number>;
  /** The first `count` keys of the range in that order. Some may have no entries. @throws if a segment is damaged */
  listKeys(range: KeyRange, count: number, order: KeyOrder): string[];
  /** Whether a segment could not be read when it was to be written again. Only `discard` helps then. */
  isDamaged(): boolean;
  /** Resolves when nothing is being merged or written again. */
  waitUntilIdle(): Promise<void>;
  /** Closes, and deletes the files. */
  discard(): Promise<void>;
  /** Abandons a merge, but leaves no file with a key that `replace` has taken away. */
  close(): Promise<void>;
}

/** Segments with fewer steps stay in memory, since they are quickly made again. */
export const minStoredSteps = 256;
/** So many other entries of the log count as one step. */
export const entriesPerStep = 256;
/** A segment is merged with the later ones once they have this many times its steps. */
const growthFactor = 2;

export function listSegmentFiles(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}

/**
 * Opens the stored segments that follow each other from the log's beginning, and deletes all other files.
 * @param report gets the errors that cost only time: of a damaged file, a merge, or a full disk
 * @param isAwaited whether a request waits for segments to be written
 */
export function openSegments(
  folder: string,
  key: KeyObject,
  report: (error: unknown) => void,
  isAwaited: IsAwaited = alwaysAwaited,
): SegmentList {
  const segments = loadChain(folder, key, report);
  let runningMerge: Promise<void> | undefined;
  /** The replacements since the segment that is being written was begun. */
  let lateReplacements: ((segment: Segment) => Segment)[] = [];
  let isClosing = false;
  let isDiscarded = false;
  let isDamaged = false;

  const writeToMemory = (span: SegmentSpan, items: Iterable<IndexItem>): Promise<Segment> =>
    writeSegment(key, span, items, { isAwaited });

  async function write(span: SegmentSpan, items: () => Iterable<IndexItem>): Promise<Segment> {
    if (weightOf(span) < minStoredSteps) return writeToMemory(span, items());
    try {
      const path = join(folder, `${span.after + 1}-${span.last}.${span.revision}`);
      return await writeSegment(key, span, items(), { path, isAwaited });
    } catch (error) {
      if (error !== abandonedError) report(error);
      return writeToMemory(span, items());
    }
  }

  /** What is due to be written as one: the oldest revised segment, or else one that is small beside all later ones. */
  function findSegmentsToMerge(): Segment[] {
    const revisedSegment = segments.find(({ isRevised }) => isRevised);
    if (isDiscarded || isDamaged) return [];
    if (revisedSegment !== undefined) return [revisedSegment];
    const firstIndex = segments.findIndex(({ span, path }, index) => {
      const weight = weightOf(span);
      const laterWeight = segments.slice(index + 1).reduce((sum, segment) => sum + weightOf(segment.span), 0);
      // A stored segment counts after a start only if all before it are stored too.
      return (
        laterWeight >= growthFactor * weight ||
        (path === undefined && laterWeight > 0 && weight + laterWeight >= minStoredSteps)
      );
    });
    return firstIndex < 0 || isClosing ? [] : segments.slice(firstIndex);
  }

  function* mergeUntilAbandoned(sources: readonly Segment[]): Generator<IndexItem> {
    for (const item of mergeItems(sources)) {
      if (isDiscarded || (isClosing && sources.length > 1)) throw abandonedError;
      yield item;
    }
  }

  async function mergeSegments(sources: readonly Segment[]): Promise<void> {
    const first = sources[0] as Segment;
    const last = sources.at(-1) as Segment;
    const index = segments.indexOf(first);
    const steps = sources.reduce((sum, { span }) => sum + span.steps, 0);
    const revision = sources.length === 1 ? first.span.revision + 1 : 0;
    lateReplacements = [];
    const merged = await write({ ...last.span, after: first.span.after, steps, revision }, () =>
      mergeUntilAbandoned(sources),
    );
    segments.splice(
      index,
      sources.length,
      lateReplacements.splice(0).reduce((segment, change) => change(segment), merged),
    );
    for (const source of sources) removeSegment(source);
  }

  async function runMerges(): Promise<void> {
    for (let sources = findSegmentsToMerge(); sources.length > 0; sources = findSegmentsToMerge())
      await mergeSegments(sources).catch((error: unknown) => {
        if (error === abandonedError) return;
        isDamaged = true;
        report(error);
      });
    runningMerge = undefined;
  }

  function startMerging(): void {
    if (findSegmentsToMerge().length > 0) runningMerge ??= runMerges();
  }

  async function close(): Promise<void> {
    isClosing = true;
    await runningMerge;
    for (const segment of segments) segment.close();
    if (isDiscarded || isDamaged) rmSync(folder, { recursive: true, force: true });
  }

  return {
    newestSpan: () => segments.at(-1)?.span,
    async add(span, items) {
      const mustWait = segments.some(({ isRevised }) => isRevised);
      segments.push(await (mustWait ? writeToMemory(span, items) : write(span, () => items)));
      startMerging();
    },
    async replace(entries, items) {
      const replacement = await writeToMemory({ after: -1, last: -1, steps: 0, lastHash: "", revision: 0 }, items);
      const applyReplacement = (segment: Segment): Segment => reviseSegment(segment, entries, replacement);
      for (const [index, segment] of segments.entries()) segments[index] = applyReplacement(segment);
      lateReplacements.push(applyReplacement);
      startMerging();
    },
    find(conditions, { after = -1, maxCount = Number.POSITIVE_INFINITY, exclude = [] } = {}) {
      const excludedEntries = new Set(segments.flatMap((segment) => decodeEntries(readEntryLists(segment, exclude))));
      let matches: number[] = [];
      for (const segment of segments) {
        if (matches.length >= maxCount) break;
        if (segment.span.last <= after) continue;
        matches = matches.concat(
          findInSegment(segment, conditions).filter((entry) => entry > after && !excludedEntries.has(entry)),
        );
      }
      return matches.slice(0, maxCount);
    },
    count(range) {
      const counts = new Map<string, number>();
      for (const segment of segments)
        for (const [indexKey, { length }] of segment.read(...range))
          counts.set(indexKey, (counts.get(indexKey) ?? 0) + length / bytesPerEntry);
      return counts;
    },
    listKeys(range, count, order) {
      const keys = [...new Set(segments.flatMap((segment) => segment.listKeys(...range, count, order)))].sort();
      return (order === "ascending" ? keys : keys.reverse()).slice(0, count);
    },
    isDamaged: () => isDamaged,
    waitUntilIdle: async () => runningMerge,
    discard() {
      isDiscarded = true;
      return close();
    },
    close,
  };
}

const abandonedError = new Error("The index is closed.");

const weightOf = ({ after, last, steps }: SegmentSpan): number => Math.max(steps, (last - after) / entriesPerStep);

function removeSegment({ path, close }: Segment): void {
  close();
  if (path !== undefined) rmSync(path, { force: true });
}

/** A crash leaves old files beside the new one, so at each point the longest segment is taken, in its last revision. */
function loadChain(folder: string, key: KeyObject, report: (error: unknown) => void): Segment[] {
  const segments = listSegmentFiles(folder).flatMap((path) => {
    try {
      return openSegment(key, path);
    } catch (error) {
      report(error);
      rmSync(path, { recursive: true, force: true });
      return [];
    }
  });
  const chain: Segment[] = [];
  segments.sort(({ span: a }, { span: b }) => a.after - b.after || b.last - a.last || b.revision - a.revision);
  for (const segment of segments) {
    if (segment.span.after === (chain.at(-1)?.span.last ?? -1)) chain.push(segment);
    else removeSegment(segment);
  }
  return chain;
}

function readEntryLists(segment: Segment, condition: KeyCondition): Buffer[] {
  return condition.flatMap((range) => Array.from(segment.read(...range), ([, entries]) => entries));
}

function listContains(list: Buffer, entry: number): boolean {
  for (let [low, high] = [0, list.length / bytesPerEntry]; low < high;) {
    const middle = (low + high) >>> 1;
    const middleEntry = list.readUIntBE(middle * bytesPerEntry, bytesPerEntry);
    if (middleEntry === entry) return true;
    if (middleEntry < entry) low = middle + 1;
    else high = middle;
  }
  return false;
}

/** Those of the entries that are in one of the lists. A few are looked up, so that a common word costs little. */
function intersectWithLists(entries: readonly number[], lists: readonly Buffer[]): number[] {
  if (entries.length * lists.length * 100 < sizeOf(lists))
    return entries.filter((entry) => lists.some((list) => listContains(list, entry)));
  const candidates = new Set(entries);
  return decodeEntries(lists).filter((entry) => candidates.delete(entry));
}

const sizeOf = (lists: readonly Buffer[]): number => lists.reduce((sum, { length }) => sum + length, 0);

/** Begins with the rarest condition, so that only its entries are held. */
function findInSegment(segment: Segment, conditions: readonly KeyCondition[]): number[] {
  const listsByCondition: Buffer[][] = [];
  for (const condition of conditions) {
    const lists = readEntryLists(segment, condition);
    if (lists.length === 0) return [];
    listsByCondition.push(lists);
  }
  const [rarest = [], ...otherLists] = listsByCondition.sort((a, b) => sizeOf(a) - sizeOf(b));
  const candidates = rarest.length === 1 ? decodeEntries(rarest) : [...new Set(decodeEntries(rarest))];
  return otherLists.reduce(intersectWithLists, candidates).sort((a, b) => a - b);
}
