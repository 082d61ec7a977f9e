/**
 * Latency of registrations over time: a histogram for each minute of the last day and for each hour of the last month.
 * Histograms can be added, so the quantiles of longer periods are just as precise. One small file stores them; a crash
 * loses a minute at most, and only plots need it.
 */

import { runEvery } from "@attestry/core/internal/every";
import { v, wholeNumber } from "@attestry/core/internal/schema";
import { writeAtomically } from "@attestry/files";
import { readSavedJson } from "@attestry/platform/internal/system";

export interface LatencyHistory {
  /** Records that a registration was answered after this many milliseconds. */
  observe(milliseconds: number): void;
  /** The registrations answered between `from` (included) and `to` (not included), in whole seconds of Unix time. */
  summarizeBetween(from: number, to: number): LatencySummary;
  close(): Promise<void>;
}

/** The quantiles are at most a fifth above the true value, and undefined without registrations. */
export interface LatencySummary {
  readonly count: number;
  readonly medianMs: number | undefined;
  /** The 95th percentile. */
  readonly p95Ms: number | undefined;
}

/** Count of each bucket; bucket b ends at 2^(b/4) ms. */
type Histogram = Map<number, number>;

interface Ring {
  /** Length of a slot in seconds. */
  readonly stepSeconds: number;
  readonly slotCount: number;
  /** By the slot's number: its start divided by `stepSeconds`. */
  readonly slots: Map<number, Histogram>;
}

const bucketsPerOctave = 4;
const lastBucket = 80; // a quarter of an hour

/**
 * @param path The history's file. If it is damaged or missing, the history starts empty.
 * @param now milliseconds of Unix time
 */
export function loadLatencyHistory(path: string, now: () => number): LatencyHistory {
  const rings = [createRing(60, 24 * 60), createRing(3600, 31 * 24)];
  loadRings(path, rings);
  let isDirty = false;
  const saveTask = runEvery("saving the history of latencies", 60_000, async () => {
    if (!isDirty) return;
    isDirty = false;
    await saveRings(path, rings).catch(() => {}); // harmless: optional; on a full disk only the plots lose data
  });
  return {
    observe(milliseconds: number): void {
      isDirty = true;
      const bucket = bucketOf(milliseconds);
      for (const ring of rings)
        addToBucket(getOrCreateSlot(ring, Math.floor(now() / 1000 / ring.stepSeconds)), bucket, 1);
    },
    summarizeBetween: (from, to) => summarize(sumHistograms(rings, from, to)),
    close: () => saveTask.run().then(saveTask.stop),
  };
}

function createRing(stepSeconds: number, slotCount: number): Ring {
  return { stepSeconds, slotCount, slots: new Map() };
}

function bucketOf(milliseconds: number): number {
  const bucket = Math.ceil(bucketsPerOctave * Math.log2(Math.max(milliseconds, 1)));
  return Math.min(bucket, lastBucket);
}

function addToBucket(histogram: Histogram, bucket: number, count: number): void {
  histogram.set(bucket, (histogram.get(bucket) ?? 0) + count);
}

/** Returns the slot with that number. Creating a slot drops those that have become too old. */
function getOrCreateSlot({ slots, slotCount }: Ring, slotNumber: number): Histogram {
  let slot = slots.get(slotNumber);
  if (slot === undefined) {
    slot = new Map();
    slots.set(slotNumber, slot);
    for (const existingSlotNumber of slots.keys())
      if (existingSlotNumber <= slotNumber - slotCount) slots.delete(existingSlotNumber);
  }
  return slot;
}

/**
 * Sums the histograms of a period. It uses the hourly ones if the period is made of whole hours, and otherwise those of
 * the minutes.
 */
function sumHistograms(rings: readonly Ring[], from: number, to: number): Histogram {
  const ring = rings.findLast(({ stepSeconds }) => from % stepSeconds === 0 && to % stepSeconds === 0);
  const sum: Histogram = new Map();
  if (ring === undefined) return sum;
  for (let slotNumber = from / ring.stepSeconds; slotNumber < to / ring.stepSeconds; slotNumber++)
    for (const [bucket, count] of ring.slots.get(slotNumber) ?? []) addToBucket(sum, bucket, count);
  return sum;
}

function summarize(histogram: Histogram): LatencySummary {
  const buckets = [...histogram].sort(([a], [b]) => a - b);
  const count = buckets.reduce((sum, [, bucketCount]) => sum + bucketCount, 0);
  const quantile = (share: number): number | undefined => {
    let remaining = share * count;
    for (const [bucket, bucketCount] of buckets) {
      remaining -= bucketCount;
      if (remaining <= 0) return 2 ** (bucket / bucketsPerOctave);
    }
    return undefined;
  };
  return { count, medianMs: quantile(0.5), p95Ms: quantile(0.95) };
}

/** One line of JSON: for each ring and slot, its number, then buckets and counts alternately. */
async function saveRings(path: string, rings: readonly Ring[]): Promise<void> {
  const rows = rings.map(({ slots }) => [...slots].map(([slotNumber, slot]) => [slotNumber, ...[...slot].flat()]));
  await writeAtomically(path, JSON.stringify(rows), { mode: 0o600, soleWriter: true });
}

const savedRingsSchema = v.array(v.array(v.array(wholeNumber(0))));

function loadRings(path: string, rings: readonly Ring[]): void {
  try {
    const rows = readSavedJson(path, savedRingsSchema) ?? [];
    for (const [index, ring] of rings.entries()) for (const row of rows[index] ?? []) readSlot(ring, row);
  } catch {
    // harmless: optional
  }
}

function readSlot(ring: Ring, [slotNumber = 0, ...pairs]: readonly number[]): void {
  const slot = getOrCreateSlot(ring, slotNumber);
  for (let index = 0; index + 1 < pairs.length; index += 2) addToBucket(slot, pairs[index] ?? 0, pairs[index + 1] ?? 0);
}
