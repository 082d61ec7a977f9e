/** The log's figures over the last hour, day or month: four plots on the same time axis. */

import type { HistorySpan, StatusHistory } from "@attestry/core/client";
import { formatUnit, localeOf } from "@attestry/core/internal/format";
import type { VNode } from "preact";
import { notary } from "../../notary-api.ts";
import { formatLedgerName } from "../../parts/ledger-name.ts";
import { Plot, type PlotProps } from "../../parts/plot.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { formatTime } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { StatusWords } from "./status-words.ts";

const spans: readonly HistorySpan[] = ["hour", "day", "month"];

export interface StatusHistoryPlotsProps {
  readonly words: StatusWords;
  /** The time span from the page's URL: "hour", "day" or "month". */
  readonly span: string | null;
  /** Milliseconds between updates; undefined while they are paused. */
  readonly intervalMs: number | undefined;
}

export function StatusHistoryPlots({ words, span: requestedSpan, intervalMs }: StatusHistoryPlotsProps): VNode {
  const span = spans.find((candidate) => candidate === requestedSpan) ?? "hour";
  const { value, problem, fetchedAt } = useRemote(() => notary.history(span), span, intervalMs);
  const { history: labels } = words;
  return (
    <section aria-labelledby="history">
      <h2 id="history">{labels.heading}</h2>
      <nav class="choice" aria-label={labels.period}>
        {spans.map((option) => (
          <a
            key={option}
            class="choice__item"
            href={`/status?span=${option}`}
            aria-current={option === span ? "true" : undefined}
          >
            {labels.spans[option]}
          </a>
        ))}
      </nav>
      {problem && <ProblemAlert error={problem} lastFetchedAt={fetchedAt} />}
      <div class="plots">{value && <Plots history={value} words={words} />}</div>
    </section>
  );
}

function Plots({ history, words }: { readonly history: StatusHistory; readonly words: StatusWords }): VNode {
  const { history: labels } = words;
  const { language } = useShell();
  const { span, step, sizes, latency, anchors } = history;
  const startSeconds = Date.parse(history.from) / 1000;
  const times = latency.count.map((_, index) => startSeconds + index * step);
  const formatCount = (value: number): string =>
    new Intl.NumberFormat(localeOf(language), {
      maximumFractionDigits: 1,
      notation: value >= 1e5 ? "compact" : "standard",
    }).format(value);
  const formatSeconds = (value: number): string => formatDuration(value, language);
  const formatMilliseconds = (value: number): string => formatSeconds(value / 1000);
  const commonProps = {
    times,
    formatTime: (time: number) => formatAxisTime(time, span, language),
    words: { table: labels.table, time: labels.time, empty: labels.empty },
  } satisfies Partial<PlotProps>;
  const [initialSize = 0, ...laterSizes] = sizes;
  const newEntries = laterSizes.map((size, index) => size - (sizes[index] ?? 0));
  const newEntryTotal = newEntries.reduce((total, added) => total + added, 0);
  const latestOf = (values: readonly (number | null)[]): number => values.findLast((value) => value !== null) ?? 0;
  const delays = anchors
    .map(({ place, delay }) => `${formatLedgerName(place)} ${formatSeconds(latestOf(delay))}`)
    .join(", ");
  return (
    <>
      <Plot
        {...commonProps}
        title={labels.growth}
        summary={labels.growthSummary(formatCount(initialSize), formatCount(laterSizes.at(-1) ?? initialSize))}
        kind="line"
        series={[{ label: labels.growth, values: laterSizes.at(-1) === 0 ? laterSizes.map(() => null) : laterSizes }]}
        axisMin={initialSize}
        formatValue={formatCount}
      />
      <Plot
        {...commonProps}
        title={labels.rate}
        summary={labels.rateSummary(
          formatCount(newEntryTotal),
          formatCount(Math.max(...newEntries)),
          labels.rateSteps[span],
        )}
        kind="bars"
        series={[{ label: labels.rate, values: newEntryTotal === 0 ? newEntries.map(() => null) : newEntries }]}
        formatValue={formatCount}
      />
      <Plot
        {...commonProps}
        title={labels.latency}
        summary={labels.latencySummary(
          formatMilliseconds(latestOf(latency.median)),
          formatMilliseconds(latestOf(latency.slow)),
        )}
        kind="line"
        series={[
          { label: labels.latencyLines.median, values: latency.median },
          { label: labels.latencyLines.slow, values: latency.slow },
        ]}
        formatValue={formatMilliseconds}
      />
      <Plot
        {...commonProps}
        title={labels.delay}
        summary={labels.delaySummary(delays)}
        kind="line"
        series={anchors.map(({ place, delay }) => ({ label: formatLedgerName(place), values: delay }))}
        formatValue={formatSeconds}
      />
    </>
  );
}

function toDisplayUnit(seconds: number): readonly [amount: number, unit: string] {
  if (seconds === 0) return [0, "second"];
  if (seconds < 1) return [seconds * 1000, "millisecond"];
  if (seconds < 120) return [seconds, "second"];
  if (seconds < 7200) return [seconds / 60, "minute"];
  return [seconds / 3600, "hour"];
}

function formatDuration(seconds: number, language: string): string {
  const [amount, unit] = toDisplayUnit(seconds);
  const maximumFractionDigits = amount < 10 && unit !== "millisecond" ? 1 : 0;
  return formatUnit(amount, unit, language, { unitDisplay: "short", maximumFractionDigits });
}

function formatAxisTime(time: number, span: HistorySpan, language: string): string {
  const options: Intl.DateTimeFormatOptions =
    span === "month" ? { month: "short", day: "numeric" } : { hour: "numeric", minute: "2-digit" };
  return formatTime(new Date(time * 1000), language, options);
}
