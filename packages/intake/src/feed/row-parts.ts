/** What one row of an export says of a record, and how the rows of a record are joined. */
import type { OldEntry, OldHolder, OldRecord } from "@attestry/core/client";
import { parseShare, type Share } from "../register/share.ts";
import { isOneHolder } from "../table/cells/holder-names.ts";
import { isOwnNameField } from "../table/cells/no-value.ts";
import { isEmptyDate } from "../table/cells/parse-day.ts";
import type { SplitRow } from "../table/split-rows.ts";
import { isReason } from "../words/reason.ts";
import type { FeedTable } from "./feed-mapping.ts";
import {
  BadCellError,
  createValueReader,
  type FeedValue,
  listValueColumns,
  notSealed,
  type TableColumns,
  type ValueReader,
} from "./feed-value.ts";

export const badRowCodes = [
  "width",
  "quote",
  "encoding",
  "date",
  "code",
  "damaged",
  "share",
  "no_number",
  "no_document",
  "twice",
  "not_record",
  "holder",
] as const;

/** A row that keeps its record from being taken. Only `number`, `content` and `filePatterns` hold cells' texts. */
export interface BadRow {
  readonly code: (typeof badRowCodes)[number];
  /** The table's position in the mapping. */
  readonly table: number;
  readonly row: number;
  readonly column?: string | undefined;
  /** The record's number, if that can be read. */
  readonly number?: string | undefined;
  /** Changes whenever a row of its record does, wherever the rows stand. It is only ever hashed. */
  readonly content?: string;
  /** The names of its record's files, as far as they can be read. */
  readonly filePatterns?: readonly string[];
}

export interface ExportedRecord {
  readonly record: OldRecord;
  /** Its first row in the first table. */
  readonly row: number;
  readonly isCorrection: boolean;
  readonly isDeleted: boolean;
  /** The names of its files, which may have a `*`. */
  readonly filePatterns: readonly string[];
  /** How many further files of the first table have it, if any do. */
  readonly repeatCount?: number;
  /** Why it must not become a new record. A record that exists already is still compared with it. */
  readonly doubt?: BadRow;
  /** The record as read with `dropsAllPlaceholders`, if that drops a text which is otherwise kept. */
  readonly formerRecord?: OldRecord;
  /** Whether `some` or `all` of those texts fill so much of their columns that they are hardly names. */
  readonly keepsCommonText?: "some" | "all" | undefined;
}

/** It is plain JSON. */
export interface RowPart {
  table: number;
  row: number;
  /** Which of the first table's files has it, unless that is the first. */
  fileIndex?: number;
  fault?: Pick<BadRow, "code" | "column">;
  doubt?: "not_record" | "holder";
  /** The row as read with `dropsAllPlaceholders`, if that differs. */
  former?: RowPart;
  /** The placeholders that it keeps without the mapping's word, each with its table and column. */
  keptTexts?: string[];
  /** Only for a row with a fault. */
  cells?: readonly string[];
  number?: string;
  state?: string;
  isCorrection?: true;
  isDeleted?: true;
  fields?: Record<string, string>;
  entries?: OldEntry[];
  holders?: { name: string; share?: Share }[];
  parcels?: string[];
  refers?: string[];
  files?: string[];
}

/** SQL Server writes 1900-01-01 for an empty date, which must not end an order or a license. */
function withoutEmptyEnd(field: string, read: ValueReader): ValueReader {
  if (field !== "last-day" && field !== "valid-until") return read;
  return (cells) => (isEmptyDate(read(cells)) ? "" : read(cells));
}

/** Returns a function that reads a row. Its id is empty if it cannot be read. @throws as `createValueReader` */
export function createPartReader(
  mapping: FeedTable,
  table: number,
  columns: TableColumns & { readonly width: number; readonly checksHolders: boolean },
): (row: SplitRow) => { readonly id: string; readonly part: RowPart } {
  const text = (value: FeedValue | undefined) => createValueReader(value, columns, "text");
  const code = (value: FeedValue | undefined) => createValueReader(value, columns, "code");
  const key = (value: FeedValue | undefined) => createValueReader(value, columns, "key");
  const readId = key(mapping.id ?? mapping.number);
  const readNumber = key(mapping.number);
  const readState = createValueReader(mapping.state, columns, "status");
  const readCorrection = code(mapping.correction);
  const readDeleted = code(mapping.deleted);
  const fields = Object.entries(mapping.fields ?? {}).map(([name, value]) => ({
    name,
    read: withoutEmptyEnd(name, createValueReader(value, columns, isOwnNameField(name) ? "name" : "text")),
  }));
  const entries = mapping.entries?.map(({ kind, name }) => ({
    readKind: code(kind),
    readName: createValueReader(name, columns, kind === "seal" ? "seal" : kind === "parcel" ? "code" : "text"),
    noEntry: kind === "seal" ? notSealed : "",
  }));
  const holders = mapping.holders?.map(({ name, share }) => ({
    readName: text(name),
    readShare: code(share),
    isChecked: columns.checksHolders && listValueColumns(name).length > 0,
  }));
  const lists = (["parcels", "refers", "files"] as const).flatMap((list) =>
    mapping[list] === undefined ? [] : { list, readers: mapping[list].map(key) },
  );

  function readValues(cells: readonly string[], part: RowPart): void {
    if (readDeleted(cells) !== "") {
      part.isDeleted = true;
      return;
    }
    if (readCorrection(cells) !== "") part.isCorrection = true;
    if (mapping.state !== undefined) part.state = readState(cells);
    if (fields.length > 0) part.fields = Object.fromEntries(fields.map(({ name, read }) => [name, read(cells)]));
    for (const { list, readers } of lists) part[list] = readers.flatMap((read) => read(cells) || []);
    if (entries !== undefined)
      part.entries = entries.flatMap(({ readKind, readName, noEntry }) => {
        const name = readName(cells);
        return name === "" || name === noEntry ? [] : { kind: readKind(cells), name };
      });
    if (holders !== undefined)
      part.holders = holders.flatMap(({ readName, readShare, isChecked }) => {
        const name = readName(cells);
        if (name === "") return [];
        if (isChecked && !isOneHolder(name)) part.doubt = "holder";
        if (readShare(cells) === "") return { name };
        const share = parseShare(readShare(cells));
        if (!isReason(share)) return { name, share };
        part.fault = { code: "share" };
        return [];
      });
  }

  function readFilesOfBadRow(cells: readonly string[]): string[] {
    try {
      return lists.find(({ list }) => list === "files")?.readers.flatMap((read) => read(cells) || []) ?? [];
    } catch (error) {
      if (!(error instanceof BadCellError)) throw error;
      return [];
    }
  }

  return ({ row, cells, fault }) => {
    const part: RowPart = { table, row };
    if (fault !== undefined || cells.length !== columns.width) part.fault = { code: fault ?? "width" };
    let id = "";
    try {
      id = readId(cells);
      if (table === 0) part.number = readNumber(cells);
      if (id === "" || part.number === "") part.fault ??= { code: "no_number" };
      if (part.fault === undefined) readValues(cells, part);
    } catch (error) {
      if (!(error instanceof BadCellError)) throw error;
      part.fault ??= { code: error.fault, column: error.column };
    }
    if (part.fault !== undefined) {
      part.cells = cells;
      part.files = readFilesOfBadRow(cells);
    }
    return { id, part };
  };
}

function withoutRepeats<T>(items: T[], keyOf: (item: T) => string): T[] {
  return items.length < 2 ? items : [...new Map(items.map((item) => [keyOf(item), item])).values()];
}

/** Further tables may have several rows with a value for one field, such as the lines of a legal description. */
function joinFields(parts: readonly RowPart[]): Record<string, string> {
  const fields: Record<string, string> = {};
  for (const part of parts)
    for (const [name, value] of Object.entries(part.fields ?? {})) {
      const earlier = Object.hasOwn(fields, name) ? (fields[name] as string) : "";
      if (value !== "" && earlier !== value) fields[name] = earlier === "" ? value : `${earlier}; ${value}`;
    }
  return fields;
}

const summarize = ({ number, state, isDeleted, fields }: RowPart): string =>
  JSON.stringify([number, state, isDeleted, fields]);

/**
 * One bad row refuses the whole record, since a record without one of its names would look complete.
 * @param parts the rows that share an id, in the order of the tables and their rows
 */
export function joinParts(parts: readonly RowPart[]): ExportedRecord | BadRow {
  const first = parts[0] as RowPart;
  const number = first.number || undefined;
  const listOf = (list: "parcels" | "refers" | "files"): string[] =>
    withoutRepeats(
      parts.flatMap((part) => part[list] ?? []),
      String,
    );
  const filePatterns = listOf("files");
  const toBadRow = ({ table, row }: RowPart, fault: NonNullable<RowPart["fault"]>): BadRow => ({
    ...fault,
    table,
    row,
    number,
    content: JSON.stringify(parts.map((part) => ({ ...part, row: undefined, fileIndex: undefined }))),
    ...(filePatterns.length > 0 && { filePatterns }),
  });
  const doubtfulPart = parts.find(({ doubt }) => doubt !== undefined);
  const doubt = doubtfulPart?.doubt && toBadRow(doubtfulPart, { code: doubtfulPart.doubt });
  const badPart = parts.find(({ fault }) => fault !== undefined);
  if (badPart?.fault !== undefined) return toBadRow(badPart, badPart.fault);
  if (number === undefined) return doubt?.code === "not_record" ? doubt : toBadRow(first, { code: "no_document" });
  const twin = parts.find((part) => part !== first && part.table === 0 && summarize(part) !== summarize(first));
  if (twin !== undefined) return toBadRow(twin, { code: "twice" });
  const repeatCount = new Set(parts.filter(({ table }) => table === 0).map(({ fileIndex }) => fileIndex)).size - 1;
  const holders = withoutRepeats(
    parts.flatMap((part) => part.holders ?? []),
    ({ name }) => name,
  );
  const entries = withoutRepeats(
    parts.flatMap((part) => part.entries ?? []),
    ({ kind, name }) => `${kind}\n${name}`,
  );
  return {
    record: {
      number,
      ...(first.state && { state: first.state }),
      holders: holders.map(({ name, share }): OldHolder => ({ name, share: share ?? [1, holders.length] })),
      parcels: listOf("parcels").map((parcel) => ({ number: parcel })),
      entries,
      fields: joinFields(parts),
      refers: listOf("refers"),
    },
    row: first.row,
    // The files may be several nights, and one night's mark must not pass another's change.
    isCorrection: repeatCount === 0 && parts.some(({ isCorrection }) => isCorrection),
    isDeleted: parts.some(({ table, isDeleted }) => isDeleted && table === 0),
    filePatterns,
    ...(repeatCount > 0 && { repeatCount }),
    ...(doubt && { doubt }),
  };
}
