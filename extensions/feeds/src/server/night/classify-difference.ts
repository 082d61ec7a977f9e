/** Tells what a damaged export would explain from what only the office, or a forger, can have done. */
import type { Comparison, FeedItem } from "../model/feed-target.ts";
import type { Candidate } from "./night-context.ts";

/** A row that has vanished is not compared before its alarm is raised. */
export interface DifferingRow extends Candidate {
  readonly comparison?: Extract<Comparison, { kind: "different" }>;
}

/** A full disk leaves empty files. */
const lacksImage = ({ isImageWithheld = false, files }: FeedItem): boolean =>
  isImageWithheld || files.some(({ size }) => size === 0);

/** Whether the export merely lacks the row, its image or some of its values, as a truncated one does. */
export function isLoss({ item, row, comparison }: DifferingRow): boolean {
  if (item.isRemoved) return row === undefined;
  return (comparison?.differences ?? []).every(({ part, before, after }) =>
    part === "file" ? lacksImage(item) : before !== undefined && after === undefined,
  );
}

/** Whether the office may have deleted, blacked out, hidden or ended something. */
export function isWithdrawal({ item, row, comparison }: DifferingRow): boolean {
  if (item.isRemoved) return row !== undefined;
  const hasOtherFile = !lacksImage(item) && comparison?.differences.some(({ part }) => part === "file");
  return hasOtherFile === true || comparison?.mayWithdraw === true;
}

/**
 * Whether there are too many differences of one kind. So many point to a damaged export, and their alarms would hide
 * the one that matters.
 */
export function isTooMany(count: number, followedCount: number): boolean {
  return count > 200 || (count > 20 && count > followedCount / 10);
}

/** Whether so much of a small register is missing that its export must be truncated, although that is not `isTooMany`. */
export function isTruncated(lossCount: number, followedCount: number): boolean {
  return lossCount > 5 && lossCount > followedCount / 4;
}
