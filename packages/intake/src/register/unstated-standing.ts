/**
 * A safety net for mappings and scripts that do not say where a record's state or end date is. It only holds a row back
 * with a question, and never decides that a record is in force.
 */
import { isEmptyPlaceholder, isNegativeAnswer } from "../table/cells/no-value.ts";
import { parseDay, stripTimeOfDay } from "../table/cells/parse-day.ts";
import type { Table } from "../table/read-table.ts";
import type { Reason } from "../words/reason.ts";
import { headerWordsOf } from "./column-units.ts";
import type { Mapping } from "./mapping.ts";
import { positionsOf } from "./row-cells.ts";
import { endedWords } from "./section-check.ts";
import { findForeignColumns, type StandingTerms } from "./standing.ts";

type CellTest = (cell: string) => boolean;

/** These count under any header. Words like "Paid" or "Historic" do not, since they are usually about something else. */
const endedCellPattern = /^(dismissed|vacated|suspended|stayed|revoked|expired|annulled|void(ed)?)$/i;
const endedStartPattern = new RegExp(`^(${endedWords})(?!\\p{L})`, "iu");
const endedHeaderPattern = new RegExp(
  `^(is |date |date of )?(${endedWords}|retire|discharge|release|satisfaction|cancellation|deactivated?)( on| date| dt| flag| am| year)?$`,
);

/** Flags, codes and dates mean something only under their header. */
const testsByHeader: readonly (readonly [header: RegExp, hasEnded: CellTest])[] = [
  [endedHeaderPattern, (cell) => !isNegativeAnswer(cell) && !/^9999/.test(cell)],
  [/^(valid (to|until|thru)|(end|expiration|expiry) date|date ended|expires( on)?|gultig bis)$/, isPast],
  [/^(is )?(active|current|aktiv)( flag)?$/, isNegativeAnswer],
  [
    /^((parcel|record|title|rec|owner) ?)?status( code)?$/,
    (cell) => endedStartPattern.test(cell) || /^[IRDHX]$/.test(cell),
  ],
  [/\b(state|stat|zustand|estado|statut|etat)\b|status/, (cell) => endedStartPattern.test(cell)],
];

function isPast(cell: string): boolean {
  const day = parseDay(stripTimeOfDay(cell), "day-month-year") ?? parseDay(stripTimeOfDay(cell), "month-day-year");
  return day !== undefined && Date.parse(day) < Date.now();
}

/** The columns that may hold the state or the end date, if the mapping is silent about either. */
function findUncheckedColumns(table: Table, mapping: Mapping, terms: StandingTerms): string[] {
  const isSilent = mapping.state === undefined || (terms.endField && mapping.fields?.[terms.endField] === undefined);
  return isSilent && !mapping.isOwn ? findForeignColumns(table, mapping, terms) : [];
}

export function findStandingNotes(table: Table, mapping: Mapping, terms: StandingTerms): Reason[] {
  const columns = findUncheckedColumns(table, mapping, terms);
  return columns.length === 0 ? [] : [["standing-not-read", columns.join(", ")]];
}

/** Returns a function that finds the position of a row's cell which says that its record has ended. */
export function createEndedStateFinder(
  table: Table,
  mapping: Mapping,
  terms: StandingTerms | undefined,
): (cells: readonly string[]) => number | undefined {
  const ignoredPositions = positionsOf(table, mapping.ignore);
  const checks = positionsOf(table, terms && findUncheckedColumns(table, mapping, terms))
    .filter((position) => !ignoredPositions.includes(position))
    .map((position) => {
      const header = headerWordsOf(table.columns[position] ?? "");
      return { position, hasEnded: testsByHeader.find(([pattern]) => pattern.test(header))?.[1] };
    });

  return (cells) =>
    checks.find(({ position, hasEnded }) => {
      const cell = cells[position]?.trim() ?? "";
      return cell !== "" && !isEmptyPlaceholder(cell) && (endedCellPattern.test(cell) || hasEnded?.(cell));
    })?.position;
}
