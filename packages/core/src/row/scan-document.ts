/**
 * What a guard registers (docs/format/guard.md): the document of a scan, which has the hashes of each table's
 * description and of the report. Scan, description and report are JSON texts, and each is hashed as its exact bytes.
 * None of them contains a row's values.
 */
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { looseObject, parseJson, type Schema, v } from "../json/json-schema.ts";
import {
  countSchema,
  createDocumentParser,
  documentErrorFactory,
  hashSchema,
  stringSchema,
} from "./document-schemas.ts";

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
  /** The hash of what the guard knew of the source's catalogue. A scan may lack it. */
  readonly catalogue?: string;
  /** The hash of the description of each table that was read. */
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
export const parseScan: (text: string) => Scan = createDocumentParser(
  scanFormat,
  looseObject({
    guard: stringSchema,
    number: countSchema,
    kind: v.picklist(["scan", "stream"]),
    previous: v.nullable(hashSchema),
    time: stringSchema,
    settings: hashSchema,
    catalogue: v.exactOptional(hashSchema),
    tables: v.array(hashSchema),
    stream: v.nullable(looseObject({ position: stringSchema, gap: v.nullable(stringSchema) })),
    report: hashSchema,
  }),
);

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
  /** Set if the table has no key. `key` then has all of its columns, and rows may be equal. */
  readonly keyless?: true;
  readonly columns: readonly Column[];
  readonly rows: number;
  /** The root of the map of its rows. */
  readonly root: string;
}

const tableFormat = "attestry-guard-table/1";

export function encodeTableDescription({ name, key, keyless, columns, rows, root }: TableDescription): string {
  const plainColumns = columns.map((column) => ({ name: column.name, type: column.type }));
  return JSON.stringify({ format: tableFormat, name, key, keyless, columns: plainColumns, rows, root });
}

const tableSchema: Schema<TableDescription> = v.pipe(
  looseObject({
    name: stringSchema,
    key: v.array(stringSchema),
    keyless: v.exactOptional(v.literal(true)),
    columns: v.array(looseObject({ name: stringSchema, type: stringSchema })),
    rows: countSchema,
    root: hashSchema,
  }),
  v.check(
    ({ columns }) => new Set(columns.map(({ name }) => name)).size === columns.length,
    "two columns have one name",
  ),
  v.check(
    ({ key, columns }) => key.length > 0 && key.every((column) => columns.some(({ name }) => name === column)),
    "the table's key is not among its columns",
  ),
);

/** @throws MALFORMED_PROOF_FILE */
export const parseTableDescription: (text: string) => TableDescription = createDocumentParser(tableFormat, tableSchema);

/** The members that link a row to a table's description of any version. @throws MALFORMED_PROOF_FILE */
export function parseTableLinks(text: string): TableDescription {
  return parseJson(text, tableSchema, documentErrorFactory(tableFormat));
}

const scanLinksSchema = looseObject({
  guard: stringSchema,
  number: countSchema,
  time: stringSchema,
  tables: v.array(hashSchema),
});

/** The members that link a table to a scan of any version. @throws MALFORMED_PROOF_FILE */
export function parseScanLinks(text: string): Pick<Scan, "guard" | "number" | "time" | "tables"> {
  return parseJson(text, scanLinksSchema, documentErrorFactory(scanFormat));
}
