/** Reads one row of a table by a mapping, or says why it cannot be imported. */

import { tidyText } from "@attestry/core";
import { formatParcelArea } from "@attestry/core/internal/area";
import { parseMoney } from "@attestry/core/register";
import { stripControlCharacters } from "../table/cells/control-characters.ts";
import { findNonNameReason, isPlaceholder } from "../table/cells/holder-names.ts";
import { type CellUse, isNegativeAnswer } from "../table/cells/no-value.ts";
import { createExtraCellsCheck, type Table } from "../table/read-table.ts";
import type { Row } from "../table/split-rows.ts";
import type { Reason } from "../words/reason.ts";
import { createCellReader } from "./cell-reader.ts";
import { createRankReader, createSealDecoder, createStateReader } from "./coded-cells.ts";
import { toDaySource, toEndSource } from "./day-reader.ts";
import { createDittoCheck } from "./ditto.ts";
import { ignorePlaceholders } from "./empty-cells.ts";
import { createEndedCheck } from "./ended-rows.ts";
import { createFieldsReader } from "./field-columns.ts";
import { createFormatCheck } from "./format-check.ts";
import { createHoldersReader } from "./holder-columns.ts";
import {
  type CellReader,
  createColumnQuestion,
  type Mapping,
  type ReaderFactory,
  sealedMeaning,
  sourceColumnsOf,
  unansweredPlaceholder,
} from "./mapping.ts";
import { createAnswer, type MappingQuestion, UnreadableRowError } from "./mapping-question.ts";
import type { ParsedRow } from "./merge-rows.ts";
import { createMergedCellCheck } from "./merged-cells.ts";
import { findMisplacedRows, type MisplacedRow } from "./misplaced-rows.ts";
import type { RankedEntry } from "./order-entries.ts";
import { createParcelReader } from "./parcel-reader.ts";
import type { DecimalMark } from "./parse-number.ts";
import type { StandingTerms } from "./standing.ts";

/** A row that cannot be imported. */
export interface RefusedRow {
  readonly row: number;
  readonly number?: string;
  readonly why: Reason;
  /** Set if an answer in the mapping can settle it. */
  readonly question?: MappingQuestion;
}

/** The notary's length limits, in characters. */
export const maxLengths: Readonly<Record<"number" | "field", number>> = { number: 128, field: 65_536 };

export interface GatherOptions {
  /** Whether records of the register have holders. */
  readonly hasHolders?: boolean | undefined;
  /** The decimal mark. Default: inferred from the table. */
  readonly decimal?: DecimalMark | undefined;
  readonly standing?: StandingTerms | undefined;
}

interface RowReader {
  /** Reads one row. Call it for the rows in order, since groups of joint holders are numbered as they are read. */
  read(row: Row, index: number): ParsedRow | RefusedRow;
  /** For each row of the table, the number of the record that it belongs to. */
  readonly recordNumbers: readonly string[];
  readonly notes: readonly Reason[];
}

function createTextReader(table: Table, ...source: Parameters<ReaderFactory>): CellReader {
  const read = createCellReader(table, ...source);
  return read === undefined ? () => "" : (cells) => tidyText(stripControlCharacters(read(cells)));
}

/** Reads the number of a row's record; it is empty if the row has none. */
export function createNumberReader(table: Table, { number, rowPrefix }: Mapping): (row: Row) => string {
  const read = createTextReader(table, number);
  return ({ row, cells }) => (rowPrefix === undefined ? read(cells) : `${rowPrefix}${row}`);
}

/** @throws USAGE for a column that the table does not have */
export function createRowReader(
  table: Table,
  mapping: Mapping,
  { hasHolders = true, decimal, standing }: GatherOptions,
): RowReader {
  const createPlainReader: ReaderFactory = (source, toPatch) => createTextReader(table, source, toPatch);
  const numberOf = createNumberReader(table, mapping);
  const hasNumber = !Array.isArray(mapping.number) || mapping.number.length > 0;
  const readState = createStateReader(createPlainReader(mapping.state), mapping, standing);
  const createReader = (use: CellUse): ReaderFactory =>
    mapping.isOwn ? createPlainReader : ignorePlaceholders(createPlainReader, mapping, use);
  const readHolders = createHoldersReader(table, createReader, mapping, hasHolders);
  const parcelReader = createParcelReader(table, createPlainReader, mapping, decimal);
  const readEntry = createEntryReader(createReader, standing?.rankedKinds ?? [], {
    ...mapping,
    ...(mapping.until && { until: toEndSource(mapping.until, "entry") }),
    ...(mapping.rank && { rank: toDaySource(table, mapping.rank) }),
  });
  const sealField = mapping.isOwn ? undefined : standing?.confidentialField;
  const decodeSeal = createSealDecoder(mapping, sealField ?? "");
  const readFields = createFieldsReader(table, createPlainReader, createReader, mapping, standing?.endField);
  const findSurplus = createExtraCellsCheck(table);
  const rawNumbers = table.rows.map(numberOf);
  const misplacedRows = mapping.isOwn
    ? new Map<number, MisplacedRow>()
    : findMisplacedRows(table, mapping, hasHolders, rawNumbers);
  const checks = mapping.isOwn
    ? []
    : [
        createFormatCheck(table, mapping),
        createDittoCheck(table, mapping),
        createMergedCellCheck(table, mapping, numberOf),
      ];
  const checkEnded = mapping.isOwn ? undefined : createEndedCheck(table, mapping);
  const noNumberRefusal: Omit<RefusedRow, "row"> = hasNumber
    ? { why: ["no-number"] }
    : { why: ["no-number-column"], question: createColumnQuestion(table, "number") };
  const addPrefix = (number: string): string => number && (mapping.numberPrefix ?? "") + number;

  function checkRow(tableRow: Row, cells: readonly string[]): void {
    const fault = findSurplus(cells) ?? table.faults?.get(tableRow.row);
    if (fault !== undefined) throw new UnreadableRowError(fault);

    for (const check of checks) {
      const reason = check(tableRow);
      if (reason !== undefined) throw new UnreadableRowError(reason);
    }

    const endedError = checkEnded?.(tableRow);
    if (endedError !== undefined) throw endedError;
  }

  function readFieldValues(cells: readonly string[]): (readonly [name: string, value: string])[] {
    const values = readFields(cells).map(
      ([name, text]) => [name, name === sealField ? decodeSeal(text) : text] as const,
    );
    const totalsField = values.find(([name, value]) => name === "name" && /^(sub|grand )?totals?:?$/i.test(value));
    if (totalsField !== undefined && !mapping.isOwn) throw new UnreadableRowError(["totals", totalsField[1]]);
    return values;
  }

  function readContents(cells: readonly string[]): Omit<ParsedRow, "row" | "number"> {
    const values = readFieldValues(cells);
    const { careOf, ...holderInfo } = readHolders(cells);

    const state = readState(cells);
    const isSealed = state === sealedMeaning && sealField !== undefined;
    if (isSealed) values.push([sealField, "existence"]);

    // An area belongs to a parcel. Without a parcel's number, which is never made up, the area is kept as text.
    const parcel = parcelReader.read(cells);
    const looseArea = parcel?.number === "" ? formatParcelArea(parcel, "en") : undefined;

    return {
      state: isSealed ? "" : state,
      ...holderInfo,
      hasShare: mapping.share !== undefined,
      parcel: parcel?.number ? parcel : undefined,
      entry: readEntry(cells),
      fields: Object.fromEntries([["care of", careOf], ["area", looseArea], ...values].filter(([, value]) => value)),
    };
  }

  const read = (tableRow: Row, index: number): ParsedRow | RefusedRow => {
    const misplacedRow = misplacedRows.get(tableRow.row);
    if (misplacedRow !== undefined)
      return {
        row: tableRow.row,
        ...misplacedRow,
        ...(misplacedRow.number && { number: addPrefix(misplacedRow.number) }),
      };
    const row = tableRow.row;
    const cells = table.converted?.(tableRow) ?? tableRow.cells;
    const recordNumber = addPrefix(rawNumbers[index] ?? "");
    if (recordNumber === "") return { row, ...noNumberRefusal };
    if (table.repeatedHeads?.has(row)) return { row, why: ["repeats-heads"] };
    if (/^\d([.,]\d+)?E\+\d+$/.test(rawNumbers[index] ?? "")) return { row, why: ["shortened-number", recordNumber] };
    if (recordNumber.length > maxLengths.number) return { row, why: ["long-number", maxLengths.number] };
    try {
      checkRow(tableRow, cells);
      return { row, number: recordNumber, ...readContents(cells) };
    } catch (error) {
      if (!(error instanceof UnreadableRowError)) throw error;
      return { row, number: recordNumber, why: error.reason, ...(error.question && { question: error.question }) };
    }
  };
  const recordNumbers = table.rows.map(({ row }, index) =>
    addPrefix(misplacedRows.get(row)?.number ?? rawNumbers[index] ?? ""),
  );
  return { read, recordNumbers, notes: parcelReader.notes };
}

function createEntryReader(
  createReader: (use: CellUse) => ReaderFactory,
  rankedKinds: readonly string[],
  mapping: Mapping,
): (cells: readonly string[]) => RankedEntry | undefined {
  const createPartReader = (
    part: "entry" | "entryHolder" | "entryKey" | "amount" | "currency" | "until" | "text" | "rank",
  ): CellReader =>
    createReader(part === "entryHolder" ? "text" : "code")(mapping[part], (source) => ({ [part]: source }));
  const readKind = createPartReader("entry");
  const readName = createPartReader("entryHolder");
  const readKey = createPartReader("entryKey");
  const readAmount = createPartReader("amount");
  const readCurrency = createPartReader("currency");
  const readUntil = createPartReader("until");
  const readText = createPartReader("text");
  const readRank = createRankReader(createPartReader("rank"), mapping);
  const scaledColumn = sourceColumnsOf(mapping.amount).find((column) => scaledHeaderPattern.test(column));
  return (cells) => {
    const holder = mapping.isOwn || !isNegativeAnswer(readName(cells)) ? readName(cells) : "";
    const reason = holder === "" || mapping.isOwn ? undefined : findEntryHolderProblem(holder);
    if (reason !== undefined) throw new UnreadableRowError(["entry-holder", holder, reason]);
    const details = { name: holder, key: readKey(cells), until: readUntil(cells), text: readText(cells) };
    const entryKind = readKind(cells);
    const amountText = readAmount(cells);
    const isEmpty =
      (amountText === "" || (!mapping.isOwn && /^0([.,]0+)?$/.test(amountText))) &&
      Object.values(details).every((value) => value === "");
    // If the mapping gives one fixed entry kind for all rows, a row without entry details still has no entry.
    if (entryKind === "" && !isEmpty) throw new UnreadableRowError(["no-kind"]);
    if (entryKind === "" || (isEmpty && mapping.entry !== undefined && "text" in mapping.entry)) return undefined;
    if (amountText !== "" && scaledColumn !== undefined) throw new UnreadableRowError(["scaled", scaledColumn]);
    const filledDetails = Object.entries(details).filter(([, value]) => value !== "");
    const rank = rankedKinds.includes(entryKind) ? readRank?.(cells) : undefined;
    return {
      kind: entryKind,
      ...(rank !== undefined && { rank }),
      ...Object.fromEntries(filledDetails),
      ...(amountText !== "" && parseAmount(amountText, readCurrency(cells), mapping)),
    };
  };
}

/** "Amount ($000)", "Loan in thousands", "Betrag (Tsd. EUR)", "Amount £m". */
const scaledHeaderPattern = /(?<![\d.,])000s?\b|\b(thousands?|millions?|tsd|mio|t(eur|chf))\b|[$£€(] ?[km]\b/i;

function findEntryHolderProblem(name: string): Reason | undefined {
  if (/[;|\n]/.test(name)) return ["is-several"];
  return isPlaceholder(name) || /^[yx]$/i.test(name) ? ["is-nobody"] : findNonNameReason(name);
}

/**
 * Tables that Attestry wrote have amounts in minor units, such as cents; other tables have amounts as people write
 * them. A mapping without a currency also means minor units; only a person can write such a mapping.
 */
function parseAmount(amountText: string, currency: string, mapping: Mapping): { amount: number; currency?: string } {
  if (/^\d{1,15}$/.test(amountText) && (mapping.isOwn || mapping.currency === undefined))
    return { amount: Number(amountText), ...(currency !== "" && { currency }) };
  const money = parseMoney(amountText, currency === unansweredPlaceholder ? "" : currency);
  if (typeof money === "object") return money;
  const answers = ["USD", "EUR", "GBP"].map((text) => createAnswer("currency", { currency: { text } }, text));
  const question: MappingQuestion = { code: "currency", about: sourceColumnsOf(mapping.amount).join(", "), answers };
  throw new UnreadableRowError(
    ["amount", amountText, [`amount-${money}`]],
    money === "currency" ? question : undefined,
  );
}
