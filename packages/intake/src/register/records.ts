/** Builds records from a table's rows: rows with the same number are the holders of one record. */
import { tidyText } from "@attestry/core";
import type { OldEntry, OldRecord } from "@attestry/core/client";
import { parseMoney } from "@attestry/core/register";
import type { Row } from "../table/csv.ts";
import { isSameName, surplusOf, type Table } from "../table/table.ts";
import { areaUnitOf, withOwnUnit } from "./column-units.ts";
import { holdersReader } from "./holder-columns.ts";
import { asDays, headOf, type Mapping, type Read, readerOf, type Source, type TextOf, Unreadable } from "./mapping.ts";
import { mergeRows, type ReadRow } from "./merge-rows.ts";
import { moneyProblems } from "./money.ts";
import { overlookedReader } from "./named-columns.ts";
import { withoutMarkers } from "./no-value.ts";
import { type DecimalMark, decimalMarkOf, parseArea } from "./numbers.ts";

/** A row that cannot be imported. */
export interface RefusedRow {
  readonly row: number;
  readonly number?: string;
  readonly why: string;
}

export interface GatheredRecord {
  readonly rows: readonly number[];
  readonly record: OldRecord;
}

export interface Gathered {
  readonly records: readonly GatheredRecord[];
  readonly refused: readonly RefusedRow[];
}

/** The notary's length limits, in characters. */
const longest = { number: 128, field: 65_536 };

export interface GatherOptions {
  /** Whether records of the register have holders. */
  readonly hasHolders?: boolean | undefined;
  /** The decimal mark. Default: inferred from the table. */
  readonly decimal?: DecimalMark | undefined;
}

/** @throws USAGE for a column that the table does not have */
export function gatherRecords(table: Table, mapping: Mapping, options: GatherOptions = {}): Gathered {
  const read = rowReader(table, mapping, options);
  const refused: RefusedRow[] = [];
  const byNumber = new Map<string, ReadRow[]>();
  const broken = new Map<string, number>(); // the first row of a record that cannot be imported
  for (const row of table.rows) {
    const result = read(row);
    const { number } = result;
    if ("why" in result) {
      refused.push(result);
      if (number !== undefined && !broken.has(number)) broken.set(number, row.row);
    } else {
      const rows = byNumber.get(result.number);
      if (rows === undefined) byNumber.set(result.number, [result]);
      else rows.push(result);
    }
  }
  const records: GatheredRecord[] = [];
  for (const [number, rows] of byNumber) {
    const other = broken.get(number);
    const why = other === undefined ? undefined : `row ${other} belongs to the same record and cannot be imported`;
    const record = why ?? mergeRows(rows, mapping.isOwn === true, options.hasHolders !== false);
    const checked = typeof record === "string" ? record : (findLarge(record) ?? record);
    if (typeof checked === "string") refused.push(...rows.map(({ row }) => ({ row, number, why: checked })));
    else records.push({ rows: rows.map(({ row }) => row), record: checked });
  }
  return { records, refused };
}

function findLarge({ fields = {} }: OldRecord): string | undefined {
  const [name] = Object.entries(fields).find(([, value]) => value.length > longest.field) ?? [];
  return name && `its ${name} is longer than ${longest.field} characters`;
}

const noNumber = 'no column is mapped to the number; map one: "number": "COLUMN"';

const namesOfPeople = new Set(["name", "mother", "father", "parent"]);

const total =
  /^((sub|grand) ?)?(totals?|sum|summe|zwischensumme|gesamt(summe)?|insgesamt|suma|totaux|(row |record )?count|anzahl)\b[^\d]*(:.*)?$/i;

/** What reports and database tools print between or below the rows: "Page 1 of 3", "(4 rows affected)", "Total 2020". */
const footer =
  /^(\(?\d+ (rows?|records?)(\(s\))?( affected| selected)?\)?\.?|(page|seite|página) \d+ (of|von|de) \d+|(sub|grand )?total \d{4}|(source|quelle|fuente): .*)$/i;

function rowReader(
  table: Table,
  mapping: Mapping,
  { hasHolders = true, decimal }: GatherOptions,
): (row: Row) => ReadRow | RefusedRow {
  const text = (source: Source | undefined): Read => {
    const read = readerOf(table, source);
    return read === undefined ? () => "" : (cells) => tidyText(withoutControls(read(cells)));
  };
  const number = text(mapping.number);
  const hasNumber = !Array.isArray(mapping.number) || mapping.number.length > 0;
  const state = text(mapping.state);
  const said = mapping.isOwn ? text : withoutMarkers(text);
  const holders = holdersReader(table, said, mapping, hasHolders);
  const parcel = parcelReader(table, text, mapping, decimal);
  const entry = entryReader(table, said, { ...mapping, ...(mapping.until && { until: asDays(table, mapping.until) }) });
  const fields = Object.entries(mapping.fields ?? {}).map(([name, source]): [string, Read] => [
    name,
    (namesOfPeople.has(name) ? said : text)(name === "date-of-birth" ? asDays(table, source, true) : source),
  ]);
  const surplus = surplusOf(table);
  const isHeading = (cells: readonly string[]): boolean =>
    table.columns.length > 1 && table.columns.every((column, at) => cells[at]?.trim() === column);
  return ({ row, cells }) => {
    const named = number(cells);
    if (named === "") return { row, why: hasNumber ? "it has no number" : noNumber };
    if (!/[\p{L}\p{N}]/u.test(named) && !mapping.isOwn) return { row, why: `"${named}" is not the number of a record` };
    if (total.test(named) && !mapping.isOwn) return { row, why: `it is a row of totals ("${named}"), not a record` };
    if (footer.test(named) && !mapping.isOwn) return { row, why: `it is a footer ("${named}"), not a record` };
    if (isHeading(cells)) return { row, why: "it repeats the heads of the columns" };
    if (/^\d([.,]\d+)?E\+\d+$/.test(named))
      return {
        row,
        why: `a spreadsheet has shortened its number to ${named}: format the column as text, then write it again`,
      };
    if (named.length > longest.number) return { row, why: `its number is longer than ${longest.number} characters` };
    try {
      const fault = surplus(cells) ?? table.faults?.get(row);
      if (fault !== undefined) throw new Unreadable(fault);
      const values = fields.map(([name, get]) => [name, get(cells)] as const);
      return {
        row,
        number: named,
        state: state(cells),
        holders: holders(cells),
        hasShare: mapping.share !== undefined,
        parcel: parcel(cells, named),
        entry: entry(cells),
        fields: Object.fromEntries(values.filter(([, value]) => value !== "")),
      };
    } catch (error) {
      if (error instanceof Unreadable) return { row, number: named, why: error.message };
      throw error;
    }
  };
}

/** Removes control characters and terminal color codes. Tabs and line feeds stay, for addresses. */
function withoutControls(text: string): string {
  if (!/[\u0000-\u001f\u007f]/.test(text)) return text;
  return text.replace(/\u001b\[[\d;]*m|[\u0000-\u0008\u000b-\u001f\u007f]/g, "");
}

function parcelReader(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  decimal: DecimalMark | undefined,
): (cells: readonly string[], record: string) => ReadRow["parcel"] {
  const [number, area] = [text(mapping.parcel), text(mapping.area)];
  const [column = ""] = Array.isArray(mapping.area) ? mapping.area : [];
  const hasPoint = mapping.area === undefined || table.numeric?.some((name) => isSameName(name, column));
  const mark = hasPoint ? "." : (decimal ?? decimalMarkOf(table.rows.map(({ cells }) => area(cells))));
  const unit = areaUnitOf(headOf(mapping.area));
  return (cells, record) => {
    const written = withOwnUnit(area(cells), unit);
    const size = written === "" ? 0 : parseArea(written, mark);
    if (typeof size === "object") throw new Unreadable(size.why);
    const land = number(cells) || (size > 0 && !mapping.isOwn ? record : "");
    return land === "" ? undefined : { number: land, ...(size > 0 && { area: size }) };
  };
}

function entryReader(table: Table, text: TextOf, mapping: Mapping): (cells: readonly string[]) => OldEntry | undefined {
  const [kind, name, key, amount, currency, until, words] = [
    mapping.entry,
    mapping.entryHolder,
    mapping.entryKey,
    mapping.amount,
    mapping.currency,
    mapping.until,
    mapping.text,
  ].map(text) as [Read, Read, Read, Read, Read, Read, Read];
  const findFurther = overlookedReader(table, text, mapping, mapping.entryHolder);
  return (cells) => {
    const column = findFurther(cells);
    if (column !== undefined)
      throw new Unreadable(`"${column}" names the holder of a further entry; give each entry a row`);
    const about = { name: name(cells), key: key(cells), until: until(cells), text: words(cells) };
    const [what, sum] = [kind(cells), amount(cells)];
    const isNone =
      (sum === "" || (!mapping.isOwn && /^0([.,]0+)?$/.test(sum))) && Object.values(about).every((one) => one === "");
    // If the mapping gives one fixed entry kind for all rows, a row without entry details still has no entry.
    if (what === "" && !isNone)
      throw new Unreadable('it has the particulars of an entry, but not its kind; map "entry"');
    if (what === "" || (isNone && mapping.entry !== undefined && "text" in mapping.entry)) return undefined;
    const said = Object.entries(about).filter(([, one]) => one !== "");
    return { kind: what, ...Object.fromEntries(said), ...(sum !== "" && readSum(sum, currency(cells), mapping)) };
  };
}

/**
 * Tables that Attestry wrote have amounts in minor units, such as cents; other tables have amounts as people write
 * them.
 */
function readSum(sum: string, currency: string, { isOwn }: Mapping): { amount: number; currency?: string } {
  if (/^\d{1,15}$/.test(sum) && (isOwn || currency === ""))
    return { amount: Number(sum), ...(currency !== "" && { currency }) };
  const money = parseMoney(sum, currency);
  if (typeof money === "object") return money;
  throw new Unreadable(`the amount "${sum}" ${moneyProblems[money]}`);
}
