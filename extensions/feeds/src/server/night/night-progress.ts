/**
 * How far the running nights are. It is kept in memory only, and the other notaries of a database get it with the
 * heartbeats. So it ends with its notary, and never tells of a night that nobody takes.
 */
import type { FeedProgress } from "@attestry/core/client";
import type { Peers } from "@attestry/notary/internal/peers";

export interface ProgressReporter {
  read(rowCount: number): void;
  startTaking(total: number): void;
  /** Counts new records, once their files are stored. */
  addStored(count: number): void;
  /** Counts records that needed no storing. */
  addCompared(count: number): void;
  startFinishing(): void;
}

export interface NightProgress {
  track<T>(feed: string, work: (reporter: ProgressReporter) => Promise<T>): Promise<T>;
  /** Undefined unless a notary works on an export of the feed. */
  read(feed: string): FeedProgress | undefined;
}

interface Sample {
  readonly timeMs: number;
  readonly storedCount: number;
}

const topic = "feed progress";
/** The rate is that of the last minutes, since it changes with the office's day. */
const windowMs = 5 * 60_000;
const sampleIntervalMs = 10_000;
/** A shorter time says little about the rate. */
const minMeasuredMs = 5000;

function createTracker(clock: () => number): ProgressReporter & { describe(): FeedProgress | undefined } {
  let state: FeedProgress | undefined;
  let storedCount = 0;
  let samples: Sample[] = [];

  function advance(count: number): void {
    if (state !== undefined) state = { ...state, done: state.done + count };
  }

  /** It assumes that all the remaining records are new. It is unknown while none is being stored. */
  function estimateSeconds(remainingCount: number): number | undefined {
    const start = samples.find(({ timeMs }) => clock() - timeMs <= windowMs);
    if (start === undefined || start.storedCount === storedCount || remainingCount === 0) return undefined;
    const measuredMs = clock() - start.timeMs;
    if (measuredMs < minMeasuredMs) return undefined;
    return Math.ceil((remainingCount * measuredMs) / (storedCount - start.storedCount) / 1000);
  }

  return {
    read(rowCount) {
      state = { phase: "reading", done: rowCount };
    },
    startTaking(total) {
      state = { phase: "taking", done: 0, total };
      samples = [];
    },
    addStored(count) {
      advance(count);
      storedCount += count;
      const timeMs = clock();
      if (timeMs - (samples.at(-1)?.timeMs ?? Number.NEGATIVE_INFINITY) >= sampleIntervalMs)
        samples = [...samples.filter((sample) => timeMs - sample.timeMs <= windowMs), { timeMs, storedCount }];
    },
    addCompared: advance,
    startFinishing() {
      state = { phase: "finishing", done: state?.done ?? 0 };
    },
    describe() {
      if (state?.total === undefined) return state;
      const secondsLeft = estimateSeconds(state.total - state.done);
      return { ...state, ...(secondsLeft !== undefined && { secondsLeft }) };
    },
  };
}

/** @param clock milliseconds that never go back */
export function createNightProgress(
  peers: Pick<Peers, "publish" | "readPublished"> | undefined,
  clock: () => number = () => performance.now(),
): NightProgress {
  type Published = readonly (readonly [feed: string, progress: FeedProgress])[];
  const trackers = new Map<string, ReturnType<typeof createTracker>>();
  const listOwn = (): Published =>
    [...trackers].flatMap(([feed, tracker]) => {
      const progress = tracker.describe();
      return progress === undefined ? [] : [[feed, progress] as const];
    });
  peers?.publish(topic, listOwn);
  return {
    async track(feed, work) {
      const tracker = createTracker(clock);
      trackers.set(feed, tracker);
      try {
        return await work(tracker);
      } finally {
        trackers.delete(feed);
      }
    },
    read: (feed) =>
      [listOwn(), ...(peers?.readPublished<Published>(topic) ?? [])].flat().find(([name]) => name === feed)?.[1],
  };
}
