/** Asks for a register's last number after a restore, and fits its gap to the answer. */
import { AttestryError } from "@attestry/core";
import type { LastNumber, LastNumberQuestion } from "@attestry/core/client";
import { formatSeriesNumber } from "@attestry/core/internal/register";
import type { UnconfirmedRestore } from "@attestry/platform/internal/folder";
import { findHighestCount, maxInstrumentCount } from "../counter/instrument-numbers.ts";
import type { NumberGap, SkippedRange, YearSeries } from "../store/state/gap-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { highestProvedCount } from "./plan-gap.ts";

/** An audit reads every application number up to the highest, so a mistyped one must not be far off. */
const maxSkippedApplications = 1_000_000;
const applicationSeries: YearSeries = { pattern: "{application}", digits: 1 };

/** A range of a gap, with what is known of its end. */
export interface AskedRange extends YearSeries, SkippedRange {
  readonly kind: LastNumberQuestion["kind"];
  /** The highest count that the register or a proof has. */
  readonly known: number;
}

/** A counter is asked for each year's last instrument, and any other register for its last application. */
export async function listAskedRanges(
  context: ReadContext,
  register: string,
  gap: NumberGap,
  restores: readonly UnconfirmedRestore[],
): Promise<AskedRange[]> {
  if (gap.instruments.length === 0) {
    const proved = gap.recordSeries.map((series) => highestProvedCount(restores, register, series));
    const logged = await context.reader.lastApplicationNumber(register);
    const known = Math.max(logged, ...proved.filter((count) => count <= gap.applications.to));
    return [{ kind: "application", ...applicationSeries, ...gap.applications, known }];
  }
  return Array.fromAsync(gap.instruments, async (range) => {
    const highest = await findHighestCount(context, register, range);
    const known = Math.max(highest, highestProvedCount(restores, register, range));
    return { kind: "instrument", ...range, known } as const;
  });
}

/** Once a number after the gap is in use, the gap stays as it is. */
export const isChangeable = ({ known, to }: AskedRange): boolean => known <= to;

export function describeQuestion(register: string, range: AskedRange): LastNumberQuestion {
  const { kind, year, known, to, isExact } = range;
  return {
    register,
    kind,
    ...(year !== undefined && { year }),
    ...(known > 0 && { known: formatSeriesNumber(range, known) }),
    next: formatSeriesNumber(range, to + 1),
    isAnswered: isExact,
  };
}

const compact = (text: string): string => text.toLowerCase().replace(/[^a-z0-9]/g, "");

/** Without a label such as "No." or "#", and with ordinary digits. */
const withoutLabel = (text: string): string =>
  text
    .normalize("NFKC")
    .trim()
    .replace(/^(?:(?:instrument|document|application|number|no|nr)\b\.?\s*)*#?\s*/i, "");

/** A count by itself, such as "57", "000057" or "1,204". */
function parseBareCount(text: string): number | undefined {
  const digits = withoutLabel(text);
  return /^(?:\d{1,7}|\d{1,3}(?:,\d{3}){1,2})$/.test(digits) ? Number(digits.replaceAll(",", "")) : undefined;
}

/** The count in a whole number of the series. Case, separators and leading zeros do not matter. */
function parseWholeNumber({ pattern }: YearSeries, text: string): number | undefined {
  const source = pattern.split("{application}").map(compact).join("(\\d{1,9})");
  const digits = new RegExp(`^${source}$`).exec(compact(withoutLabel(text)))?.[1];
  return digits === undefined ? undefined : Number(digits);
}

function refuse(message: string, fault: string): never {
  throw new AttestryError("MALFORMED_REQUEST", message, { data: { fault } });
}

function findAnsweredRange(ranges: readonly AskedRange[], { year, lastNumber }: LastNumber): [AskedRange, number] {
  const candidates = ranges.filter((range) => year === undefined || range.year === year);
  const [first] = candidates;
  if (first === undefined) return refuse(`No numbers of the year ${year} were lost.`, "form");
  const example = formatSeriesNumber(first, Math.max(1, first.known));
  const bareCount = parseBareCount(lastNumber);
  if (bareCount !== undefined && candidates.length === 1) return [first, bareCount];
  if (bareCount !== undefined)
    return refuse(`A new year began after the backup. Give each year's whole number, like ${example}.`, "form");
  for (const range of candidates) {
    const count = range.kind === "instrument" ? parseWholeNumber(range, lastNumber) : undefined;
    if (count !== undefined) return [range, count];
  }
  return refuse(`Write the last ${first.kind}'s number like ${example}.`, "form");
}

/** @throws MALFORMED_REQUEST; CONFLICT_EXISTS if a number after the gap is in use */
export function withAnswer(gap: NumberGap, ranges: readonly AskedRange[], answer: LastNumber): NumberGap {
  const [range, count] = findAnsweredRange(ranges, answer);
  const { kind, year, known, from } = range;
  const to = Math.max(count, from - 1);
  if (range.isExact && to === range.to && count >= Math.min(known, to)) return gap; // a repeated request
  const knownNumber = formatSeriesNumber(range, known);
  if (!isChangeable(range))
    throw new AttestryError("CONFLICT_EXISTS", `The register has gone on to ${knownNumber}, so its gap stays.`, {
      data: { fault: "gone_on" },
    });
  if (count < known) refuse(`The backup or a proof shows ${knownNumber}, so the last number is not lower.`, "too_low");
  if (count >= (kind === "instrument" ? maxInstrumentCount : from + maxSkippedApplications))
    refuse(`${formatSeriesNumber(range, count)} is too high to be the last number. Check it.`, "too_high");
  const end = { to, isExact: true };
  return kind === "application"
    ? { ...gap, applications: { from, ...end } }
    : { ...gap, instruments: gap.instruments.map((other) => (other.year === year ? { ...other, ...end } : other)) };
}
