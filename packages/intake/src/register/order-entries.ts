/** Puts a title's entries in their order of priority, since the register ranks them in the order in which it gets them. */
import type { OldEntry } from "@attestry/core/client";
import { isDay } from "@attestry/core/register";
import { isEmptyDate } from "../table/cells/parse-day.ts";
import { UnreadableRowError } from "./mapping-question.ts";

export interface RankedEntry extends OldEntry {
  /** A number, a day or a time, if the table has a column of priorities. It is empty if its cell is. */
  readonly rank?: string;
}

/** @throws UnreadableRowError unless the register would give each entry the priority that the table shows */
export function orderEntries(entries: readonly RankedEntry[]): OldEntry[] {
  const rankOf = ({ rank = "" }: RankedEntry): string => rank.padStart(10);
  const rankedEntries = entries
    .filter(({ rank }) => rank !== undefined)
    .sort((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1));

  const ranks = rankedEntries.map(({ rank }) => rank as string);
  const isClear = (rank: string, index: number): boolean => {
    if (rank === "") return ranks.length === 1;
    if (!isDay(rank.slice(0, 10))) return rank === String(index + 1);

    // Numbers, days and times cannot be compared with each other.
    return rank !== ranks[index - 1] && rank.length === ranks[0]?.length && !isEmptyDate(rank.slice(0, 10));
  };
  if (!ranks.every(isClear)) throw new UnreadableRowError(["unclear-ranks", ranks.map((one) => one || "?").join(", ")]);

  const otherEntries = entries.filter(({ rank }) => rank === undefined);
  return [...rankedEntries.map(({ rank: _, ...entry }) => entry), ...otherEntries];
}
