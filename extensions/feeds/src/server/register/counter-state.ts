/** Decides whether a followed register's counter may give out numbers: never those of the office's own system. */

import type { FeedState } from "@attestry/core/client";
import { formatSeriesNumber, type NumberSeries, parseSeriesNumber } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { findHighestCount, seriesOf, yearOf } from "@attestry/registers/internal/counter";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import type { FeedStore, StoredFeed } from "../store/feed-store.ts";
import { approvesFeed } from "./feed-rules.ts";

/** Whether the counter would write that number, in any year. */
function hasCounterForm(rules: Rules, number: string): boolean {
  const years = Array.from(number.matchAll(/(?=(\d{4}))/g), ([, year]) => Number(year));
  return years.some((year) => parseSeriesNumber(seriesOf(rules, year), number) !== undefined);
}

/** Numbers from the last night that added records, and from the last that refused some. Empty while none is known. */
async function listExportedNumbers(store: FeedStore, feed: string): Promise<string[]> {
  const nights = (await store.listNights(feed)).filter(({ state }) => state === "taken");
  const adding = nights.findLast(({ counts }) => counts.added > 0);
  const lines = adding && (await store.readLines(adding.id));
  if (lines === undefined) return [];
  const refusing = nights.findLast(({ counts }) => counts.refused > 0);
  const refusedLines = (refusing && (await store.readLines(refusing.id))) ?? [];
  return [...lines, ...refusedLines].flatMap(({ number }) => number ?? []);
}

/** The step that opened the record with the series' highest number; undefined if the series has none. */
async function findLastOpening(
  context: ReadContext,
  register: string,
  series: NumberSeries,
): Promise<HistoryStep | undefined> {
  const count = await findHighestCount(context, register, series);
  if (count === 0) return undefined;
  return (await context.reader.readSteps(register, formatSeriesNumber(series, count)))[0];
}

/** @throws UNAVAILABLE_MISMATCH */
export async function readCounterState(
  context: ReadContext,
  store: FeedStore,
  { name, definitions }: StoredFeed,
): Promise<NonNullable<FeedState["counter"]>> {
  if (definitions.length === 0) return "open";
  const { rules } = context.ruleBook.current(name);
  const isApproved = definitions.some((definition) => approvesFeed(rules, definition));
  if (isApproved) {
    const numbers = await listExportedNumbers(store, name);
    if (numbers.length === 0 || numbers.some((number) => hasCounterForm(rules, number))) return "closed";
  }
  const year = yearOf(context, context.now());
  const lastYears = await findLastOpening(context, name, seriesOf(rules, year - 1));
  const opening = (await findLastOpening(context, name, seriesOf(rules, year))) ?? lastYears;
  // Even a mere proposal keeps the counter from continuing the other system's numbers.
  if (opening?.isImported) return "closed";
  if (!isApproved) return "open";
  if (lastYears?.origin === "feed") return "closed";
  return opening === undefined ? "unused" : "open";
}
