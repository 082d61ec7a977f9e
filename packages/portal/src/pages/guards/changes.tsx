/** A guard's changes over time: for each of its latest scans, and for each day once there are several. */
import type { GuardDay, GuardState } from "@attestry/core/client";
import type { VNode } from "preact";
import { Plot, type PlotProps } from "../../parts/plot.tsx";
import { useCount, useShell } from "../../shell.ts";
import type { GuardWords } from "./context.ts";

type Counts = Omit<GuardDay, "day">;

const kinds = ["added", "changed", "removed"] as const;
const dayLength = 86_400;
const mostDays = 90;

export function Changes({ words, guard: { scans, days } }: { words: GuardWords; guard: GuardState }): VNode {
  const { language } = useShell();
  const number = useCount();
  const said = words.changes;

  /** @param steps the counts for each point of the plot; undefined for a point without a scan */
  function plotOf(
    steps: readonly (Counts | undefined)[],
    time: string,
  ): Omit<PlotProps, "title" | "times" | "formatTime"> {
    const total = (kind: keyof Counts): number => steps.reduce((sum, step) => sum + (step?.[kind] ?? 0), 0);
    const hasChanges = kinds.some((kind) => total(kind) > 0);
    return {
      kind: "line",
      summary: said.summary(number(total("added")), number(total("changed")), number(total("removed"))),
      series: hasChanges
        ? kinds.map((kind) => ({ label: said.kinds[kind], values: steps.map((step) => step?.[kind] ?? null) }))
        : [],
      format: (value) => (Number.isInteger(value) ? number(value) : ""),
      words: { table: said.table, time, empty: said.empty },
    };
  }

  const byStart = new Map(days.map((one) => [Date.parse(one.day) / 1000, one]));
  const [first, last] = [Math.min(...byStart.keys()), Math.max(...byStart.keys())];
  const length = days.length > 1 ? Math.min(mostDays, (last - first) / dayLength + 1) : 0;
  const starts = Array.from({ length }, (_, at) => last - (length - 1 - at) * dayLength);
  const day = new Intl.DateTimeFormat(language, { month: "short", day: "numeric", timeZone: "UTC" });
  return (
    <div class="guard__plots">
      {scans.length > 0 && (
        <Plot
          {...plotOf(scans, said.scan)}
          title={said.byScan}
          times={scans.map((_, at) => at)}
          formatTime={(at) => words.scan(String(scans[at]?.number))}
        />
      )}
      {length > 0 && (
        <Plot
          {...plotOf(
            starts.map((start) => byStart.get(start)),
            said.day,
          )}
          title={said.byDay}
          times={starts}
          formatTime={(start) => day.format(start * 1000)}
        />
      )}
    </div>
  );
}
