/**
 * The segments of the search index, in the order of the log. New steps make a small segment, and small ones are merged
 * into larger ones, so their number grows only with the logarithm of the steps. The files are a cache: one that is
 * missing or damaged is made again.
 */
import type { KeyObject } from "node:crypto";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { entryLength, type Item, mergeItems, openSegment, type Segment, type Span, writeSegment } from "./segment.ts";

/** The keys from the first to the second, both included. */
export type Range = readonly [from: string, to: string];
/** An entry meets it if it has a key in any of the ranges. */
export type Condition = readonly Range[];

export interface Wanted {
  /** Only entries above this one. */
  readonly after?: number | undefined;
  readonly most?: number;
  /** Entries that meet this are left out. */
  readonly except?: Condition;
}

export interface Segments {
  /** That of the newest segment. */
  span(): Span | undefined;
  /** Adds the segment that follows the newest. @param items sorted by key */
  add(span: Span, items: readonly Item[]): Promise<void>;
  /** The entries that meet every condition, in ascending order. @throws if a segment is damaged */
  find(conditions: readonly Condition[], wanted?: Wanted): number[];
  /** For each key in the range, the number of its entries. @throws if a segment is damaged */
  count(range: Range): Map<string, number>;
  /** Resolves when no merge is running. */
  idle(): Promise<void>;
  /** Deletes the files. The segments can still be read, until `close`. */
  discard(): Promise<void>;
  close(): Promise<void>;
}

/** Smaller segments stay in memory: they are quickly made again, and their sizes would tell of single steps. */
export const leastStored = 256;
/** A segment is merged with the later ones once they have this many times its steps. */
const growth = 2;

export function listFiles(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}

/**
 * Opens the stored segments that follow each other from the log's beginning, and deletes all other files.
 * @param report gets the errors that cost only time: of a damaged file, a merge, or a full disk
 */
export function openSegments(folder: string, key: KeyObject, report: (error: unknown) => void): Segments {
  const all = loadChain(folder, key, report);
  let merging: Promise<void> | undefined;
  let isStopped = false;

  async function write(span: Span, items: () => Iterable<Item>): Promise<Segment> {
    if (span.steps < leastStored) return writeSegment(key, span, items());
    try {
      return await writeSegment(key, span, items(), join(folder, `${span.after + 1}-${span.last}`));
    } catch (error) {
      if (isStopped) throw error;
      report(error);
      return writeSegment(key, span, items());
    }
  }

  /** The position of the first segment that is due to be merged with all later ones; -1 if none is. */
  function findDue(): number {
    return all.findIndex(({ span, path }, at) => {
      const later = stepsIn(all.slice(at + 1));
      // A stored segment counts after a start only if all before it are stored too.
      return later >= growth * span.steps || (path === undefined && later > 0 && span.steps + later >= leastStored);
    });
  }

  function* untilStopped(items: Iterable<Item>): Generator<Item> {
    for (const item of items) {
      if (isStopped) throw new Error("The index is closed.");
      yield item;
    }
  }

  async function merge(): Promise<void> {
    for (let at = findDue(); at >= 0; at = findDue()) {
      const parts = all.slice(at);
      const span = {
        ...(parts.at(-1) as Segment).span,
        after: (parts[0] as Segment).span.after,
        steps: stepsIn(parts),
      };
      all.splice(at, parts.length, await write(span, () => untilStopped(mergeItems(parts))));
      for (const part of parts) remove(part);
    }
  }

  async function stop(): Promise<void> {
    isStopped = true;
    await merging;
  }

  return {
    span: () => all.at(-1)?.span,
    async add(span, items) {
      all.push(await write(span, () => items));
      merging ??= merge()
        .catch((error: unknown) => (isStopped ? undefined : report(error)))
        .finally(() => {
          merging = undefined;
        });
    },
    find(conditions, { after = -1, most = Number.POSITIVE_INFINITY, except = [] } = {}) {
      const excepted = new Set(all.flatMap((segment) => decode(listsOf(segment, except))));
      let found: number[] = [];
      for (const segment of all) {
        if (found.length >= most) break;
        if (segment.span.last <= after) continue;
        found = found.concat(findIn(segment, conditions).filter((entry) => entry > after && !excepted.has(entry)));
      }
      return found.slice(0, most);
    },
    count(range) {
      const counts = new Map<string, number>();
      for (const segment of all)
        for (const [name, { length }] of segment.read(...range))
          counts.set(name, (counts.get(name) ?? 0) + length / entryLength);
      return counts;
    },
    idle: async () => merging,
    async discard() {
      await stop();
      rmSync(folder, { recursive: true, force: true });
    },
    async close() {
      await stop();
      for (const segment of all) segment.close();
    },
  };
}

const stepsIn = (segments: readonly Segment[]): number => segments.reduce((sum, { span }) => sum + span.steps, 0);

function remove({ path, close }: Segment): void {
  close();
  if (path !== undefined) rmSync(path, { force: true });
}

/** A crash during a merge leaves the parts beside the whole, so the longest segment at each point is taken. */
function loadChain(folder: string, key: KeyObject, report: (error: unknown) => void): Segment[] {
  const opened = listFiles(folder).flatMap((path) => {
    try {
      return openSegment(key, path);
    } catch (error) {
      report(error);
      rmSync(path, { recursive: true, force: true });
      return [];
    }
  });
  const chain: Segment[] = [];
  for (const segment of opened.sort((a, b) => a.span.after - b.span.after || b.span.last - a.span.last)) {
    const { last = -1, erasure = segment.span.erasure } = chain.at(-1)?.span ?? {};
    if (segment.span.after === last && segment.span.erasure === erasure) chain.push(segment);
    else remove(segment);
  }
  return chain;
}

function listsOf(segment: Segment, condition: Condition): Buffer[] {
  return condition.flatMap((range) => Array.from(segment.read(...range), ([, entries]) => entries));
}

function decode(lists: readonly Buffer[]): number[] {
  const entries: number[] = [];
  for (const list of lists)
    for (let at = 0; at < list.length; at += entryLength) entries.push(list.readUIntBE(at, entryLength));
  return entries;
}

function has(list: Buffer, entry: number): boolean {
  for (let [low, high] = [0, list.length / entryLength]; low < high; ) {
    const middle = (low + high) >>> 1;
    const own = list.readUIntBE(middle * entryLength, entryLength);
    if (own === entry) return true;
    if (own < entry) low = middle + 1;
    else high = middle;
  }
  return false;
}

/** Those of the entries that are in one of the lists. A few are looked up, so that a common word costs little. */
function among(entries: readonly number[], lists: readonly Buffer[]): number[] {
  if (entries.length * lists.length * 100 < sizeOf(lists))
    return entries.filter((entry) => lists.some((list) => has(list, entry)));
  const wanted = new Set(entries);
  return decode(lists).filter((entry) => wanted.delete(entry));
}

const sizeOf = (lists: readonly Buffer[]): number => lists.reduce((sum, { length }) => sum + length, 0);

/** Begins with the rarest condition, so that only its entries are held. */
function findIn(segment: Segment, conditions: readonly Condition[]): number[] {
  const all: Buffer[][] = [];
  for (const condition of conditions) {
    const lists = listsOf(segment, condition);
    if (lists.length === 0) return [];
    all.push(lists);
  }
  const [rarest = [], ...others] = all.sort((a, b) => sizeOf(a) - sizeOf(b));
  const first = rarest.length === 1 ? decode(rarest) : [...new Set(decode(rarest))];
  return others.reduce(among, first).sort((a, b) => a - b);
}
