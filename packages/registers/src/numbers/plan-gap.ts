/** Works out the gap that a register must leave after a restore, if nobody gives its last number. */
import { parseSeriesNumber } from "@attestry/core/internal/register";
import { recordSubject } from "@attestry/core/register";
import type { UnconfirmedRestore } from "@attestry/platform/internal/folder";
import { findHighestCount, maxInstrumentCount, seriesOf, yearOf } from "../counter/instrument-numbers.ts";
import {
  lastSkippedApplicationOf,
  lastSkippedInstrumentOf,
  type NumberGap,
  type YearSeries,
} from "../store/state/gap-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { estimateGapSize, findBusiestHour } from "./gap-size.ts";

/** The highest count that a known proof of a lost entry names; 0 for none. */
export function highestProvedCount(
  restores: readonly UnconfirmedRestore[],
  register: string,
  series: YearSeries,
): number {
  const prefix = recordSubject(register, "");
  return restores
    .flatMap(({ lostSubjects = [] }) => lostSubjects)
    .filter((subject) => subject.startsWith(prefix))
    .reduce((highest, subject) => Math.max(highest, parseSeriesNumber(series, subject.slice(prefix.length)) ?? 0), 0);
}

/** @param restores those that the earlier gaps do not cover; at least one */
export async function planGap(
  context: ReadContext,
  register: string,
  earlierGaps: readonly NumberGap[],
  restores: readonly UnconfirmedRestore[],
): Promise<NumberGap> {
  const { rules } = context.ruleBook.current(register);
  const until = context.now();
  const since = Math.min(until, ...restores.map(({ backupTime }) => Math.floor(Date.parse(backupTime) / 1000)));
  const size = estimateGapSize(until - since, await findBusiestHour(context, register, earlierGaps));
  const [firstYear, lastYear] = [yearOf(context, since), yearOf(context, until)];
  const years = Array.from({ length: lastYear - firstYear + 1 }, (_, offset) => firstYear + offset);
  const { numbersOnRecording } = context.kindOf(register);
  const allSeries = (rules.numbers.includes("{year}") ? years : [lastYear]).map((year) => seriesOf(rules, year));

  async function planInstruments(series: YearSeries): Promise<NumberGap["instruments"][number]> {
    const skipped = lastSkippedInstrumentOf(earlierGaps, series.year);
    const last = await findHighestCount(context, register, series, skipped);
    const proved = Math.max(last, highestProvedCount(restores, register, series));
    // The gap takes at most half of the numbers that the year has left, so that the counter can go on.
    const to = proved + Math.min(size, Math.floor((maxInstrumentCount - proved) / 2));
    return { ...series, from: last + 1, to, isExact: false };
  }

  const recordSeries = numbersOnRecording ? [] : allSeries.map((series) => ({ ...series, digits: 1 }));
  const last = Math.max(await context.reader.lastApplicationNumber(register), lastSkippedApplicationOf(earlierGaps));
  const proved = Math.max(last, ...recordSeries.map((series) => highestProvedCount(restores, register, series)));
  return {
    restores: restores.map(({ id }) => id),
    since,
    until,
    // A record's number may have been typed, and so be far from any application's.
    applications: { from: last + 1, to: Math.min(proved, last + size) + size, isExact: false },
    recordSeries,
    instruments: numbersOnRecording ? await Promise.all(allSeries.map(planInstruments)) : [],
  };
}
