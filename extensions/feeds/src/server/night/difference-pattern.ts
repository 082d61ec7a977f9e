/** Tells which differences are so much alike that one decision, made on a sample, can cover them all. */
import type { FeedDifference } from "@attestry/core/client";
import type { DifferingRow } from "./classify-difference.ts";

/** Punctuation between digits is kept, since it may be a decimal point. So is a sign or a point that starts a number. */
const toLetters = (text: string): string =>
  text
    .toLowerCase()
    .match(/(?:(?<![\p{L}\p{N}])[-.]+)?\p{N}+(?:[^\p{L}\p{N}]+\p{N}+)*|[\p{L}\p{M}]+/gu)
    ?.join(" ") ?? text;

function describeValueChange({ part, name, before, after }: FeedDifference): unknown[] | undefined {
  if (part !== "field" && part !== "entry" && part !== "holder") return undefined;
  if (before !== undefined && after !== undefined && toLetters(before) === toLetters(after))
    return [part, name, "reformatted"];
  if (part !== "field" || after === undefined) return undefined;
  return before === undefined ? [part, name, "added"] : [part, name, "replaced", before, after];
}

/**
 * Rows with the same pattern differ from their records in the same way, and in nothing else. A row without a pattern needs a
 * decision of its own. The pattern may contain values, so store only a keyed hash of it.
 */
export function findPattern({ item, comparison }: DifferingRow): string | undefined {
  if (comparison === undefined) return item.isRemoved ? "removed" : undefined;
  const { differences, obstacle, refusal, adoption, mayDisclose, mayWithdraw, isFirstFile } = comparison;
  if (obstacle || refusal || adoption || mayDisclose || mayWithdraw || isFirstFile) return undefined;
  if (item.isRemoved) return "removed";
  if (item.files.some(({ size }) => size === 0)) return undefined;
  const [first] = differences;
  if (differences.length === 1 && (first?.part === "file" || first?.part === "record"))
    return [first.part, first.name ?? []].flat().join(" ");
  const changes = differences.map(describeValueChange);
  if (changes.includes(undefined)) return undefined;
  return [...new Set(changes.map((change) => JSON.stringify(change)))].sort().join();
}

export const isDeletion = (pattern: string): boolean => pattern === "removed" || pattern === "file withheld";

/** Fewer rows than this are quickly decided one by one. */
const minGroupSize = 6;
const maxGroups = 5;
/** Nearly every row may have a pattern of its own, and a common one shows early. */
const maxCountedPatterns = 1000;

/** The patterns that get a group each, the most common first. */
export function listCommonPatterns(rows: Iterable<DifferingRow>): string[] {
  const counts = new Map<string, number>();
  for (const row of rows) {
    const pattern = findPattern(row);
    if (pattern !== undefined && (counts.has(pattern) || counts.size < maxCountedPatterns))
      counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
  }
  return [...counts]
    .filter(([, count]) => count >= minGroupSize)
    .sort(([, a], [, b]) => b - a)
    .slice(0, maxGroups)
    .map(([pattern]) => pattern);
}
