/** Counts what becomes of an export's records, and lists the first of each outcome. */
import type { FeedCounts, FeedLine } from "@attestry/core/client";

const maxLinesPerOutcome = 1000;

export interface NightTally {
  readonly counts: { -readonly [Outcome in keyof FeedCounts]: number };
  readonly lines: readonly FeedLine[];
  add(line: FeedLine): void;
}

export function createNightTally(): NightTally {
  const counts = { added: 0, corrected: 0, unchanged: 0, refused: 0, alarming: 0, rejected: 0, outdated: 0 };
  const lines: FeedLine[] = [];
  return {
    counts,
    lines,
    add(line) {
      counts[line.outcome] += 1;
      if (counts[line.outcome] <= maxLinesPerOutcome) lines.push(line);
    },
  };
}
