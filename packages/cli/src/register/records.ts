/** Builds records from a table's rows: rows with the same number are the holders of one record. */
import { tidyText } from "@attestry/core";
import type { OldEntry, OldHolder, OldRecord } from "@attestry/core/client";
import { parseMoney } from "@attestry/core/register";
import type { Row } from "../table/csv.ts";
import type { Table } from "../table/table.ts";
import { areaUnitOf, isPercentHead, withOwnUnit } from "./column-units.ts";
import { asDays, type Mapping, readerOf, type Source, Unreadable } from "./mapping.ts";
import { moneyProblems } from "./money.ts";
import { type DecimalMark, decimalMarkOf, parseArea } from "./numbers.ts";
import { parseShare } from "./share.ts";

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
const longest = { number: 128, holder: 512, field: 65_536 };

interface ReadRow {
  readonly row: number;
  readonly number: string;
  readonly state: string;
  /** Undefined if the row has none. */
  readonly holder: OldHolder | undefined;
  /** Whether the table says what the holder's share is. */
  readonly hasShare: boolean;
  readonly parcel: { readonly number: string; readonly area?: number } | undefined;
  readonly entry: OldEntry | undefined;
  readonly fields: Readonly<Record<string, string>>;
}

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
    const record = why ?? toRecord(number, rows, mapping.isOwn === true, options.hasHolders !== false);
    if (typeof record === "string") refused.push(...rows.map(({ row }) => ({ row, number, why: record })));
    else records.push({ rows: rows.map(({ row }) => row), record });
  }
  return { records, refused };
}

const noNumber = 'no column is mapped to the number; map one: "number": "COLUMN"';

type Read = (cells: readonly string[]) => string;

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
  const holder = holderReader(table, text, mapping, hasHolders);
  const parcel = parcelReader(table, text, mapping, decimal);
  const entry = entryReader(text, { ...mapping, ...(mapping.until && { until: asDays(table, mapping.until) }) });
  const fields = Object.entries(mapping.fields ?? {}).map(([name, source]) => [name, text(source)] as const);
  return ({ row, cells }) => {
    const named = number(cells);
    if (named === "") return { row, why: hasNumber ? "it has no number" : noNumber };
    if (/^\d([.,]\d+)?E\+\d+$/.test(named))
      return {
        row,
        why: `a spreadsheet has shortened its number to ${named}: format the column as text, then write it again`,
      };
    if (named.length > longest.number) return { row, why: `its number is longer than ${longest.number} characters` };
    try {
      const values = fields.map(([name, get]) => [name, get(cells)] as const);
      const large = values.find(([, value]) => value.length > longest.field);
      if (large !== undefined) throw new Unreadable(`its ${large[0]} is longer than ${longest.field} characters`);
      return {
        row,
        number: named,
        state: state(cells),
        holder: holder(cells),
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

type TextOf = (source: Source | undefined) => Read;

/** The name of the source's column; empty if it has several, or none. */
function headOf(source: Source | undefined): string {
  return Array.isArray(source) && source.length === 1 ? source[0] : "";
}

function holderReader(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  hasHolders: boolean,
): (cells: readonly string[]) => OldHolder | undefined {
  const [name, share, joint, key] = [mapping.holder, mapping.share, mapping.joint, mapping.key].map(text) as [
    Read,
    Read,
    Read,
    Read,
  ];
  // In a "%" column, spreadsheets may also store a half as 0.5.
  const isAboveOne = ({ cells }: Row): boolean => Number(share(cells).replace(",", ".")) > 1;
  const unit = isPercentHead(headOf(mapping.share)) && table.rows.some(isAboveOne) ? "%" : undefined;
  const groups = new Map<string, number>();
  return (cells) => {
    const [person, thumbprint] = [name(cells).replace(/\s+/g, " "), key(cells)];
    if (person === "" && thumbprint === "") {
      if (mapping.isOwn || !hasHolders) return undefined;
      throw new Unreadable(
        mapping.holder === undefined
          ? 'no column is mapped to the holder; map one, or set "holder": {"text": "…"} for all rows'
          : "it has no holder",
      );
    }
    if (person.length > longest.holder) throw new Unreadable(`its holder is longer than ${longest.holder} characters`);
    if (thumbprint !== "" && !/^[0-9a-f]{64}$/.test(thumbprint))
      throw new Unreadable(`"${thumbprint}" is not a key thumbprint: 64 hexadecimal digits`);
    const part = mapping.share === undefined ? ([1, 1] as const) : parseShare(withOwnUnit(share(cells), unit));
    if (typeof part === "string") throw new Unreadable(part);
    const group = joint(cells);
    if (group !== "" && !groups.has(group))
      groups.set(group, /^\d{1,9}$/.test(group) ? Number(group) : groups.size + 1);
    return {
      ...(person !== "" && { name: person }),
      ...(thumbprint !== "" && { key: thumbprint }),
      share: part,
      ...(group !== "" && { joint: groups.get(group) as number }),
    };
  };
}

function parcelReader(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  decimal: DecimalMark | undefined,
): (cells: readonly string[], record: string) => ReadRow["parcel"] {
  const [number, area] = [text(mapping.parcel), text(mapping.area)];
  const mark =
    decimal ?? (mapping.area === undefined ? "." : decimalMarkOf(table.rows.map(({ cells }) => area(cells))));
  const unit = areaUnitOf(headOf(mapping.area));
  return (cells, record) => {
    const written = withOwnUnit(area(cells), unit);
    const size = written === "" ? 0 : parseArea(written, mark);
    if (typeof size === "object") throw new Unreadable(size.why);
    const land = number(cells) || (size > 0 && !mapping.isOwn ? record : "");
    return land === "" ? undefined : { number: land, ...(size > 0 && { area: size }) };
  };
}

function entryReader(text: TextOf, mapping: Mapping): (cells: readonly string[]) => OldEntry | undefined {
  const [kind, name, key, amount, currency, until, words] = [
    mapping.entry,
    mapping.entryHolder,
    mapping.entryKey,
    mapping.amount,
    mapping.currency,
    mapping.until,
    mapping.text,
  ].map(text) as [Read, Read, Read, Read, Read, Read, Read];
  return (cells) => {
    const about = { name: name(cells), key: key(cells), until: until(cells), text: words(cells) };
    const [what, sum] = [kind(cells), amount(cells)];
    const isNone = sum === "" && Object.values(about).every((one) => one === "");
    // A constant kind does not apply to rows without such an entry.
    if (what === "" || (isNone && mapping.entry !== undefined && "text" in mapping.entry)) return undefined;
    const said = Object.entries(about).filter(([, one]) => one !== "");
    return { kind: what, ...Object.fromEntries(said), ...(sum !== "" && readSum(sum, currency(cells), mapping)) };
  };
}

/** Our own tables have amounts in minor units; others have ordinary amounts. */
function readSum(sum: string, currency: string, { isOwn }: Mapping): { amount: number; currency?: string } {
  if (/^\d{1,15}$/.test(sum) && (isOwn || currency === ""))
    return { amount: Number(sum), ...(currency !== "" && { currency }) };
  const money = parseMoney(sum, currency);
  if (typeof money === "object") return money;
  throw new Unreadable(`the amount "${sum}" ${moneyProblems[money]}`);
}

/** One record, or why its rows do not make one. */
function toRecord(number: string, all: readonly ReadRow[], isOwn: boolean, hasHolders: boolean): OldRecord | string {
  const held = all.filter(({ holder }) => holder !== undefined);
  const rows = isOwn ? held : holdersOf(held);
  if (rows.length === 0 && hasHolders) return "it has no holder";
  if (rows.length > 1 && rows.some(({ hasShare }) => !hasShare))
    return `${rows.length} rows have the number ${number}, and no column is mapped to their shares`;
  const parcels = new Map(
    all.flatMap(({ parcel }) => (parcel === undefined ? [] : [[parcel.number, parcel] as const])),
  );
  const entries = all.flatMap(({ entry }) => entry ?? []);
  const fields = Object.assign({}, ...all.map((row) => row.fields).toReversed()) as Record<string, string>;
  if (!hasHolders && !isOwn && all.length > 1) return `${all.length} rows have the number ${number}`;
  const state = all.find((row) => row.state !== "")?.state;
  return {
    number,
    ...(state !== undefined && { state }),
    holders: rows.flatMap(({ holder }) => holder ?? []),
    ...(parcels.size > 0 && { parcels: [...parcels.values()] }),
    ...(entries.length > 0 && { entries }),
    ...(Object.keys(fields).length > 0 && { fields }),
  };
}

/** A title with several parcels often has a row per parcel and holder. The rows of one parcel then give the holders. */
function holdersOf(rows: readonly ReadRow[]): readonly ReadRow[] {
  const byParcel = [...Map.groupBy(rows, ({ parcel }) => parcel?.number).values()];
  const [first, ...others] = byParcel.map((group) =>
    group
      .map(({ holder }) => `${holder?.share} ${holder?.name}`)
      .sort()
      .join("\n"),
  );
  return others.length > 0 && others.every((other) => other === first) ? (byParcel[0] ?? rows) : rows;
}
