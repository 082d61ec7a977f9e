/** A guard's changes over time: for each of its latest scans, and for each day once there are several. */
import type { GuardDay } from "@attestry/core/client";
import { localeOf } from "@attestry/core/internal/format";
import { secondsPerDay } from "@attestry/core/internal/units";
import { useNumberFormat, useShell } from "@attestry/portal/internal/app";
import { Plot, type PlotProps } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import type { GuardProps } from "./guard-words.ts";

type Counts = Omit<GuardDay, "day">;

const kinds = ["added", "changed", "removed"] as const;
const maxDays = 90;

export function ChangePlots({ words, guard: { scans, days } }: GuardProps): VNode {
  const { language } = useShell();
  const formatCount = useNumberFormat();
  const labels = words.changes;

  /** @param points the counts for each point of the plot; undefined for a point without a scan */
  function buildPlotProps(
    points: readonly (Counts | undefined)[],
    timeLabel: string,
  ): Omit<PlotProps, "title" | "times" | "formatTime"> {
    const total = (kind: keyof Counts): number => points.reduce((sum, point) => sum + (point?.[kind] ?? 0), 0);
    const hasChanges = kinds.some((kind) => total(kind) > 0);
    return {
      kind: "line",
      summary: labels.summary(
        formatCount(total("added")),
        formatCount(total("changed")),
        formatCount(total("removed")),
      ),
      series: hasChanges
        ? kinds.map((kind) => ({ label: labels.kinds[kind], values: points.map((point) => point?.[kind] ?? null) }))
        : [],
      formatValue: (value) => (Number.isInteger(value) ? formatCount(value) : ""),
      words: { table: labels.table, time: timeLabel, empty: labels.empty },
    };
  }

  const countsByDayStart = new Map(days.map((dayCounts) => [Date.parse(dayCounts.day) / 1000, dayCounts]));
  const firstDayStart = Math.min(...countsByDayStart.keys());
  const lastDayStart = Math.max(...countsByDayStart.keys());
  const dayCount = days.length > 1 ? Math.min(maxDays, (lastDayStart - firstDayStart) / secondsPerDay + 1) : 0;
  const dayStarts = Array.from(
    { length: dayCount },
    (_, index) => lastDayStart - (dayCount - 1 - index) * secondsPerDay,
  );
  const dayFormat = new Intl.DateTimeFormat(localeOf(language), { month: "short", day: "numeric", timeZone: "UTC" });
  return (
    <div class="guard__plots">
      {scans.length > 0 && (
        <Plot
          {...buildPlotProps(scans, labels.scan)}
          title={labels.byScan}
          times={scans.map((_, index) => index)}
          formatTime={(index) => words.scan(String(scans[index]?.number))}
        />
      )}
      {dayCount > 0 && (
        <Plot
          {...buildPlotProps(
            dayStarts.map((start) => countsByDayStart.get(start)),
            labels.day,
          )}
          title={labels.byDay}
          times={dayStarts}
          formatTime={(start) => dayFormat.format(start * 1000)}
        />
      )}
    </div>
  );
}
