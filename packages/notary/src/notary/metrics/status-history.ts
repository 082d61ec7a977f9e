/**
 * The notary's figures over time, in steps for plots. The log's growth is computed from the times of its heads, and the
 * anchoring delay from the stored anchors; only the latency of registrations is stored for this purpose.
 */
import type { StatusHistory as HistoryJson, HistorySpan } from "@attestry/core/client";
import { findSizeBefore } from "../../log/size-before.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import type { CoveringAnchor } from "../anchoring/covering-anchor.ts";
import type { LatencyHistory } from "./latency-history.ts";

/** Length of a step in seconds, and number of steps. */
const stepsBySpan: Readonly<Record<HistorySpan, { readonly step: number; readonly count: number }>> = {
  hour: { step: 60, count: 60 },
  day: { step: 900, count: 96 },
  month: { step: 21_600, count: 120 },
};

/** `from` is in whole seconds of Unix time. */
export type StatusHistory = Omit<HistoryJson, "from"> & { readonly from: number };

export interface HistoryDeps {
  readonly store: Pick<LogStore, "sizeAt" | "readHeadOf">;
  readonly latency: Pick<LatencyHistory, "summarizeBetween">;
  /** The first anchor on each ledger that covers the entry. */
  findCoveringAnchors(index: number): Promise<readonly CoveringAnchor[]>;
  /** Milliseconds of Unix time. */
  now(): number;
}

/** How long one result is reused, in milliseconds: it takes some hundred queries. */
const cacheTtlMs = 5000;

/** @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
export function createHistory(deps: HistoryDeps): (span: HistorySpan) => Promise<StatusHistory> {
  const cache = new Map<HistorySpan, { readonly cachedAt: number; readonly history: Promise<StatusHistory> }>();
  return (span) => {
    const cached = cache.get(span);
    if (cached !== undefined && Math.abs(deps.now() - cached.cachedAt) < cacheTtlMs) return cached.history;
    const history = computeHistory(deps, span);
    cache.set(span, { cachedAt: deps.now(), history });
    history.catch(() => cache.delete(span)); // harmless: awaited elsewhere; failures are not cached
    return history;
  };
}

async function computeHistory(
  { store, latency, findCoveringAnchors, now }: HistoryDeps,
  span: HistorySpan,
): Promise<StatusHistory> {
  const { step, count } = stepsBySpan[span];
  const end = (Math.floor(now() / 1000 / step) + 1) * step;
  const from = end - count * step;
  const stepStartTimes = Array.from({ length: count }, (_, index) => from + index * step);
  const sizes = await Promise.all([...stepStartTimes, end].map((time) => findSizeBefore(store, time)));
  const latencies = stepStartTimes.map((time) => latency.summarizeBetween(time, time + step));
  return {
    span,
    step,
    from,
    sizes,
    latency: {
      count: latencies.map((stats) => stats.count),
      median: latencies.map((stats) => stats.medianMs ?? null),
      slow: latencies.map((stats) => stats.p95Ms ?? null),
    },
    anchors: await computeAnchorDelays(sizes, store, findCoveringAnchors),
  };
}

async function computeAnchorDelays(
  sizes: readonly number[],
  store: HistoryDeps["store"],
  findCoveringAnchors: HistoryDeps["findCoveringAnchors"],
): Promise<StatusHistory["anchors"]> {
  const stepEndSizes = sizes.slice(1);
  const seriesByLedger = new Map<string, { place: string; kind: CoveringAnchor["kind"]; delay: (number | null)[] }>();
  for (const [index, size] of stepEndSizes.entries()) {
    if (size === sizes[index]) continue;
    const head = await store.readHeadOf(size - 1);
    for (const { ledger, kind, time } of await findCoveringAnchors(size - 1)) {
      const series = seriesByLedger.get(ledger) ?? { place: ledger, kind, delay: stepEndSizes.map(() => null) };
      seriesByLedger.set(ledger, series);
      if (head !== undefined) series.delay[index] = Math.max(0, time - head.time); // a ledger's clock may be behind
    }
  }
  return [...seriesByLedger.values()].sort((a, b) => (a.place < b.place ? -1 : 1));
}
