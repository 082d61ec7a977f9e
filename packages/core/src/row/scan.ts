/**
 * What a guard registers (docs/format/guard.md): the document of a scan, which has the hashes of each table's
 * description and of the report. Scan, description and report are JSON texts, and each is hashed as its exact bytes.
 * None of them contains a row's values.
 */
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { asCount, asHash, asList, asMembers, asString, malformed, orNull, parseDocument } from "./shape.ts";

/** The content type of a scan's statement. */
export const scanContentType = "application/vnd.attestry.guard-scan+json";

/** The subject of a guard's statements. */
export function guardSubject(name: string): string {
  return `guard:${name}`;
}

/** The SHA-256 of a document's text, in hexadecimal. */
export function hashDocument(text: string): string {
  return encodeHex(sha256(encodeUtf8(text)));
}

export interface Scan {
  readonly guard: string;
  /** The scan's number, starting at 1. */
  readonly number: number;
  /** `scan`: every row was read. `stream`: the changes of logical replication were applied to the previous state. */
  readonly kind: "scan" | "stream";
  /** The hash of the guard's previous scan in the log. */
  readonly previous: string | null;
  /** When the source was read, by the guard's clock: ISO 8601. */
  readonly time: string;
  /** The hash of the guard's settings, which include its rules and its secret. */
  readonly settings: string;
  /** The hash of each table's description. */
  readonly tables: readonly string[];
  /** The stream's position, and why changes since the previous scan may be missing; null without a stream. */
  readonly stream: { readonly position: string; readonly gap: string | null } | null;
  /** The hash of the report. */
  readonly report: string;
}

const scanFormat = "attestry-guard-scan/1";

export function encodeScan(scan: Scan): string {
  return JSON.stringify({ format: scanFormat, ...scan });
}

/** @throws MALFORMED_PROOF_FILE */
export function parseScan(text: string): Scan {
  const { guard, number, kind, previous, time, settings, tables, stream, report } = parseDocument(text, scanFormat);
  if (kind !== "scan" && kind !== "stream") throw malformed("The scan is of an unknown kind.");
  return {
    guard: asString(guard, "the guard"),
    number: asCount(number, "the scan's number"),
    kind,
    previous: orNull(previous, "the previous scan", asHash),
    time: asString(time, "the scan's time"),
    settings: asHash(settings, "the settings"),
    tables: asList(tables, "the tables", asHash),
    stream: orNull(stream, "the stream", (value, what) => {
      const { position, gap } = asMembers(value, what);
      return { position: asString(position, "the position"), gap: orNull(gap, "the gap", asString) };
    }),
    report: asHash(report, "the report"),
  };
}

export interface Column {
  readonly name: string;
  /** The column's type, as the source names it. */
  readonly type: string;
}

/** A table as of one scan. */
export interface TableDescription {
  readonly name: string;
  /** The names of the columns that identify a row. */
  readonly key: readonly string[];
  readonly columns: readonly Column[];
  readonly rows: number;
  /** The root of the map of its rows. */
  readonly root: string;
}

const tableFormat = "attestry-guard-table/1";

export function encodeTableDescription({ name, key, columns, rows, root }: TableDescription): string {
  const listed = columns.map((column) => ({ name: column.name, type: column.type }));
  return JSON.stringify({ format: tableFormat, name, key, columns: listed, rows, root });
}

/** @throws MALFORMED_PROOF_FILE */
export function parseTableDescription(text: string): TableDescription {
  const { name, key, columns, rows, root } = parseDocument(text, tableFormat);
  const table = {
    name: asString(name, "the table's name"),
    key: asList(key, "the key", asString),
    columns: asList(columns, "the columns", (value, what) => {
      const column = asMembers(value, what);
      return { name: asString(column["name"], "a column's name"), type: asString(column["type"], "a column's type") };
    }),
    rows: asCount(rows, "the rows"),
    root: asHash(root, "the root"),
  };
  const names = new Set(table.columns.map((column) => column.name));
  if (names.size !== table.columns.length) throw malformed("The table has two columns of one name.");
  if (table.key.length === 0 || !table.key.every((column) => names.has(column)))
    throw malformed("The table's key is not among its columns.");
  return table;
}
