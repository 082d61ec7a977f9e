/** Reads one row of a table by a mapping, or says why it cannot be imported. */

import { tidyText } from "@attestry/core";
import type { OldEntry } from "@attestry/core/client";
import { parseMoney } from "@attestry/core/register";
import type { Row } from "../table/csv.ts";
import { surplusOf, type Table } from "../table/table.ts";
import type { Reason } from "../words/reason.ts";
import { parcelReader } from "./areas.ts";
import { dittoFinder } from "./ditto.ts";
import { endedFinder } from "./ended.ts";
import { fieldsReader } from "./field-columns.ts";
import { holdersReader } from "./holder-columns.ts";
import { isPlaceholder, whyNoName } from "./holder-names.ts";
import {
  asDays,
  columnsIn,
  type Mapping,
  type Read,
  readerOf,
  type TextOf,
  unanswered,
  whichColumn,
} from "./mapping.ts";
import type { ReadRow } from "./merge-rows.ts";
import { mergeFinder } from "./merged-cells.ts";
import { isNo, withoutMarkers } from "./no-value.ts";
import type { DecimalMark } from "./numbers.ts";
import { findOpenColumns } from "./open-columns.ts";
import { answer, type Question, Unreadable } from "./question.ts";
import { type Misfit, surveyRows } from "./survey.ts";

/** A row that cannot be imported. */
export interface RefusedRow {
  readonly row: number;
  readonly number?: string;
  readonly why: Reason;
  /** Set if an answer in the mapping can settle it. */
  readonly question?: Question;
}

/** The notary's length limits, in characters. */
export const longest: Readonly<Record<"number" | "field", number>> = { number: 128, field: 65_536 };

export interface GatherOptions {
  /** Whether records of the register have holders. */
  readonly hasHolders?: boolean | undefined;
  /** The decimal mark. Default: inferred from the table. */
  readonly decimal?: DecimalMark | undefined;
}

interface RowReader {
  /** Reads one row. Call it for the rows in order, since groups of joint holders are numbered as they are read. */
  read(row: Row, at: number): ReadRow | RefusedRow;
  /** For each row of the table, the number of the record that it belongs to. */
  readonly numbers: readonly string[];
  readonly notes: readonly Reason[];
}

function textReader(table: Table, ...source: Parameters<TextOf>): Read {
  const read = readerOf(table, ...source);
  return read === undefined ? () => "" : (cells) => tidyText(withoutControls(read(cells)));
}

/** Reads the number of a row's record; it is empty if the row has none. */
export function numberReader(table: Table, { number, rowPrefix }: Mapping): (row: Row) => string {
  const read = textReader(table, number);
  return ({ row, cells }) => (rowPrefix === undefined ? read(cells) : `${rowPrefix}${row}`);
}

/** @throws USAGE for a column that the table does not have */
export function rowReader(table: Table, mapping: Mapping, { hasHolders = true, decimal }: GatherOptions): RowReader {
  const text: TextOf = (source, place) => textReader(table, source, place);
  const numberOf = numberReader(table, mapping);
  const hasNumber = !Array.isArray(mapping.number) || mapping.number.length > 0;
  const state = stateReader(text, mapping);
  const said = mapping.isOwn ? text : withoutMarkers(text);
  const holders = holdersReader(table, said, mapping, hasHolders);
  const parcel = parcelReader(table, text, mapping, decimal);
  const open = findOpenColumns(table, mapping, hasHolders);
  const entry = entryReader(said, { ...mapping, ...(mapping.until && { until: asDays(table, mapping.until) }) });
  const fields = fieldsReader(table, text, said, mapping);
  const surplus = surplusOf(table);
  const written = table.rows.map(numberOf);
  const misfits = mapping.isOwn ? new Map<number, Misfit>() : surveyRows(table, mapping, hasHolders, written);
  const checks = mapping.isOwn ? [] : [dittoFinder(table, mapping), mergeFinder(table, mapping, numberOf)];
  const ended = mapping.isOwn ? undefined : endedFinder(table, mapping);
  const noNumber: Omit<RefusedRow, "row"> = hasNumber
    ? { why: ["no-number"] }
    : { why: ["no-number-column"], question: whichColumn(table, "number") };
  const prefixed = (number: string): string => number && (mapping.numberPrefix ?? "") + number;
  const read = (given: Row, at: number): ReadRow | RefusedRow => {
    const misfit = misfits.get(given.row);
    if (misfit !== undefined)
      return { row: given.row, ...misfit, ...(misfit.number && { number: prefixed(misfit.number) }) };
    const [row, cells] = [given.row, table.converted?.(given) ?? given.cells];
    const named = prefixed(written[at] ?? "");
    if (named === "") return { row, ...noNumber };
    if (table.repeatedHeads?.has(row)) return { row, why: ["repeats-heads"] };
    if (/^\d([.,]\d+)?E\+\d+$/.test(written[at] ?? "")) return { row, why: ["shortened-number", named] };
    if (named.length > longest.number) return { row, why: ["long-number", longest.number] };
    try {
      const fault = surplus(cells) ?? table.faults?.get(row);
      if (fault !== undefined) throw new Unreadable(fault);
      for (const check of checks) {
        const why = check(given);
        if (why !== undefined) throw new Unreadable(why);
      }
      const doubt = ended?.(given) ?? open.map(({ ask }) => ask(cells)).find((one) => one !== undefined);
      if (doubt !== undefined) throw new Unreadable(...doubt);
      const values = fields(cells);
      const sum = values.find(([name, value]) => name === "name" && /^(sub|grand )?totals?:?$/i.test(value));
      if (sum !== undefined && !mapping.isOwn) throw new Unreadable(["totals", sum[1]]);
      const { careOf, ...held } = holders(cells);
      return {
        row,
        number: named,
        state: state(cells),
        ...held,
        hasShare: mapping.share !== undefined,
        parcel: parcel.read(cells, named),
        entry: entry(cells),
        fields: Object.fromEntries([["care of", careOf], ...values].filter(([, value]) => value !== "")),
      };
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      return { row, number: named, why: error.why, ...(error.question && { question: error.question }) };
    }
  };
  const numbers = table.rows.map(({ row }, at) => prefixed(misfits.get(row)?.number ?? written[at] ?? ""));
  return { read, numbers, notes: parcel.notes };
}

/** Reads a row's state. If the mapping has `inForce`, the state is checked here and not sent to the notary. */
function stateReader(text: TextOf, { state, inForce }: Mapping): Read {
  const read = text(state);
  if (inForce === undefined) return read;
  return (cells) => {
    if (inForce.some((one) => one.toLowerCase() === read(cells).toLowerCase())) return "";
    throw new Unreadable(["not-in-force", read(cells), inForce.join(", ")]);
  };
}

/** Removes control characters and terminal color codes. Tabs and line feeds stay, for addresses. */
function withoutControls(text: string): string {
  if (!/[\u0000-\u001f\u007f]/.test(text)) return text;
  return text.replace(/\u001b\[[\d;]*m|[\u0000-\u0008\u000b-\u001f\u007f]/g, "");
}

function entryReader(text: TextOf, mapping: Mapping): (cells: readonly string[]) => OldEntry | undefined {
  const [kind, name, key, amount, currency, until, words] = (
    ["entry", "entryHolder", "entryKey", "amount", "currency", "until", "text"] as const
  ).map((part) => text(mapping[part], (source) => ({ [part]: source }))) as [Read, Read, Read, Read, Read, Read, Read];
  const scaled = columnsIn(mapping.amount).find((column) => scaledHead.test(column));
  return (cells) => {
    const holder = mapping.isOwn || !isNo(name(cells)) ? name(cells) : "";
    const why = holder === "" || mapping.isOwn ? undefined : whyNoEntryHolder(holder);
    if (why !== undefined) throw new Unreadable(["entry-holder", holder, why]);
    const about = { name: holder, key: key(cells), until: until(cells), text: words(cells) };
    const [what, sum] = [kind(cells), amount(cells)];
    const isNone =
      (sum === "" || (!mapping.isOwn && /^0([.,]0+)?$/.test(sum))) && Object.values(about).every((one) => one === "");
    // If the mapping gives one fixed entry kind for all rows, a row without entry details still has no entry.
    if (what === "" && !isNone) throw new Unreadable(["no-kind"]);
    if (what === "" || (isNone && mapping.entry !== undefined && "text" in mapping.entry)) return undefined;
    if (sum !== "" && scaled !== undefined) throw new Unreadable(["scaled", scaled]);
    const said = Object.entries(about).filter(([, one]) => one !== "");
    return { kind: what, ...Object.fromEntries(said), ...(sum !== "" && readSum(sum, currency(cells), mapping)) };
  };
}

/** "Amount ($000)", "Loan in thousands", "Betrag (Tsd. EUR)", "Amount £m". */
const scaledHead = /(?<![\d.,])000s?\b|\b(thousands?|millions?|tsd|mio|t(eur|chf))\b|[$£€(] ?[km]\b/i;

function whyNoEntryHolder(name: string): Reason | undefined {
  if (/[;|]/.test(name)) return ["is-several"];
  return isPlaceholder(name) || /^[yx]$/i.test(name) ? ["is-nobody"] : whyNoName(name);
}

/**
 * Tables that Attestry wrote have amounts in minor units, such as cents; other tables have amounts as people write
 * them. A mapping without a currency also means minor units; only a person can write such a mapping.
 */
function readSum(sum: string, currency: string, mapping: Mapping): { amount: number; currency?: string } {
  if (/^\d{1,15}$/.test(sum) && (mapping.isOwn || mapping.currency === undefined))
    return { amount: Number(sum), ...(currency !== "" && { currency }) };
  const money = parseMoney(sum, currency === unanswered ? "" : currency);
  if (typeof money === "object") return money;
  const answers = ["USD", "EUR", "GBP"].map((text) => answer("currency", { currency: { text } }, text));
  const question: Question = { code: "currency", about: columnsIn(mapping.amount).join(", "), answers };
  throw new Unreadable(["amount", sum, [`amount-${money}`]], money === "currency" ? question : undefined);
}
