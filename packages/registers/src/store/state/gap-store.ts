/** The numbers that each register skips after a restore. An administrative action carries each version of a row. */
import type { CountRange, NumberSeries } from "@attestry/core/internal/register";
import { type Schema, v } from "@attestry/core/internal/schema";
import { type AccessRow, accessSchema, type Principal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import {
  createDerivedStore,
  type DerivedCollection,
  defineDerivedCollection,
} from "@attestry/notary/internal/collections";
import { parseStoredJson } from "@attestry/platform/internal/system";

export const gapRows: DerivedCollection<AccessRow<"number_gaps">> = defineDerivedCollection({
  schema: accessSchema,
  table: "number_gaps",
  key: ["register"],
  findingKind: "storage",
  describeRow: ({ register }) => `the lost numbers of the register ${JSON.stringify(register)}`,
});

export interface SkippedRange extends CountRange {
  /** An administrator has given the last number. Otherwise it is an estimate, and most of the range was never used. */
  readonly isExact: boolean;
}

/** The year is absent if the register's numbers have none. */
export type YearSeries = NumberSeries & { readonly year?: string | undefined };

/** What a register skips because of one restore, or of several that were confirmed together. */
export interface NumberGap {
  /** The ids of those restores. */
  readonly restores: readonly string[];
  /** What was done between these times is lost; in seconds of Unix time. */
  readonly since: number;
  readonly until: number;
  readonly applications: SkippedRange;
  /** For each year of that time, how the records that those applications opened were numbered. Empty at a counter. */
  readonly recordSeries: readonly YearSeries[];
  /** For each year of that time, a counter's own numbers. Empty without a counter. */
  readonly instruments: readonly (YearSeries & SkippedRange)[];
}

const rangeEntries = { from: v.number(), to: v.number(), isExact: v.boolean() };
const seriesEntries = { pattern: v.string(), digits: v.number(), year: v.optional(v.string()) };
const gapsSchema: Schema<NumberGap[]> = v.array(
  v.object({
    restores: v.array(v.string()),
    since: v.number(),
    until: v.number(),
    applications: v.object(rangeEntries),
    recordSeries: v.array(v.object(seriesEntries)),
    instruments: v.array(v.object({ ...seriesEntries, ...rangeEntries })),
  }),
);

/** Reading throws UNAVAILABLE_MISMATCH for a row that is not the log's. */
export interface GapStore {
  /** Oldest first. */
  list(register: string): Promise<readonly NumberGap[]>;
  /** Replaces the register's gaps. Call it under the write lock. */
  put(principal: Principal, register: string, gaps: readonly NumberGap[]): Promise<void>;
}

/** @param access without it, no gap can be stored */
export function createGapStore(access: Pick<AccessControl, "sources" | "actions"> | undefined): GapStore {
  const rows = access && createDerivedStore(gapRows, access.sources);
  return {
    async list(register) {
      // Listing costs no query in an office that was never restored.
      const row = (await rows?.list())?.find((candidate) => candidate.register === register);
      return row === undefined ? [] : parseStoredJson(row.content, gapsSchema, "The list of lost numbers");
    },
    async put(principal, register, gaps) {
      if (access === undefined || rows === undefined) throw new TypeError("Gaps need the record of actions.");
      const change = await rows.preparePut({ register, content: JSON.stringify(gaps) });
      await access.actions.perform(principal, { action: "numbers-skipped", facts: { register }, ...change });
    },
  };
}

/** The highest application number that a gap has; 0 for none. */
export const lastSkippedApplicationOf = (gaps: readonly NumberGap[]): number =>
  Math.max(0, ...gaps.map(({ applications }) => applications.to));

/**
 * The highest count that a gap has among a year's instruments, whatever their pattern: a change of the pattern may be
 * among what was lost.
 * @param year undefined for numbers that have none
 */
export function lastSkippedInstrumentOf(gaps: readonly NumberGap[], year: string | undefined): number {
  const ranges = gaps.flatMap(({ instruments }) => instruments);
  return Math.max(0, ...ranges.filter((range) => range.year === year).map(({ to }) => to));
}
