/**
 * The attributes of a shapefile: a dBASE III table. The usual libraries round long parcel numbers, return deleted rows,
 * and move dates by the time zone; here every cell stays text.
 */

import { badFileError, type Reason } from "../../words/reason.ts";
import { createDecoder, type Table } from "../read-table.ts";
import { damagedFileError } from "./file-kind.ts";

interface DbaseField {
  readonly name: Uint8Array;
  readonly type: string;
  readonly startOffset: number;
  readonly endOffset: number;
}

export interface CodePage {
  /** The encoding that the user chose. */
  readonly encoding?: string | undefined;
  /** The text of the .cpg file. */
  readonly declaredCodePage?: string | undefined;
}

/**
 * Reads the table. Deleted rows are skipped, but still count in the row numbers and in `recordCount`.
 * @throws USAGE, USAGE_FILE
 */
export function readDbase(bytes: Uint8Array, codePage: CodePage): Table & { readonly recordCount: number } {
  if (bytes.length < 33) throw damagedFileError(".dbf file");
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const recordCount = view.getUint32(4, true);
  const headerBytes = view.getUint16(8, true);
  const recordBytes = view.getUint16(10, true);
  const allFields = readFields(bytes.subarray(0, headerBytes));
  if (headerBytes + recordCount * recordBytes > bytes.length || (allFields.at(-1)?.endOffset ?? 1) > recordBytes)
    throw damagedFileError(".dbf file");
  const fields = allFields.filter(({ type }) => "CNFDL".includes(type));
  const records = Array.from({ length: recordCount }, (_, index) =>
    bytes.subarray(headerBytes + index * recordBytes, headerBytes + (index + 1) * recordBytes),
  );
  const { encoding, notes } = chooseEncoding(records, fields, view.getUint8(29), codePage);
  const decoder = createDecoder(encoding);
  const decodeField = (part: Uint8Array): string => decoder.decode(part).replace(/\0.*/s, "").trim();
  const rows = records.flatMap((record, index) =>
    record[0] === 0x2a // deleted
      ? []
      : {
          row: index + 1,
          cells: fields.map(({ type, startOffset, endOffset }) =>
            formatCell(type, decodeField(record.subarray(startOffset, endOffset))),
          ),
        },
  );
  const undecodableRow = rows.find(({ cells }) => cells.some((cell) => cell.includes("\ufffd")));
  if (undecodableRow) notes.push(["cut-character", undecodableRow.row, encoding]);
  const skippedNames = allFields.filter((field) => !fields.includes(field)).map(({ name }) => decodeField(name));
  if (skippedNames.length > 0) notes.push(["memos", skippedNames.join(", ")]);
  const columns = fields.map(({ name }) => decodeField(name));
  const numericColumns = columns.filter((_, index) => "NF".includes(fields[index]?.type ?? "C"));
  return {
    columns,
    rows,
    numeric: numericColumns,
    notes,
    encoding,
    recordCount,
    format: `a dBASE table (${encoding})`,
  };
}

function readFields(header: Uint8Array): DbaseField[] {
  const fields: DbaseField[] = [];
  for (let offset = 32; offset + 32 <= header.length && header[offset] !== 0x0d; offset += 32) {
    const startOffset = fields.at(-1)?.endOffset ?? 1;
    const type = String.fromCharCode(header[offset + 11] ?? 0);
    fields.push({
      name: header.subarray(offset, offset + 11),
      type,
      startOffset,
      endOffset: startOffset + (header[offset + 16] ?? 0),
    });
  }
  return fields;
}

function formatCell(type: string, text: string): string {
  if (type === "C") return text;
  if (/^(\*+|\?)$/.test(text) || (type === "D" && Number(text) === 0)) return ""; // no value
  if (type === "D") return text.replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3");
  if (/^-?\d+(\.0*)?$/.test(text)) return text.replace(/\.0*$/, "");
  return text === "" || Number.isNaN(Number(text)) ? text : String(Number(Number(text).toPrecision(15)));
}

/** Code pages by the "language driver" byte of the dBASE header. */
const codePageByDriver: Readonly<Record<number, string>> = { 3: "1252", 19: "932", 87: "1252", 88: "1252", 89: "1252", 200: "1250", 201: "1251" }; // biome-ignore format: a table
const asianCodePages: Readonly<Record<string, string>> = { 932: "shift_jis", 936: "gbk", 949: "euc-kr", 950: "big5" };

function chooseEncoding(
  records: readonly Uint8Array[],
  fields: readonly DbaseField[],
  languageDriver: number,
  { encoding, declaredCodePage }: CodePage,
): { encoding: string; notes: Reason[] } {
  const declaredEncoding = declaredCodePage === undefined ? undefined : encodingLabelOf(declaredCodePage);
  if (encoding === undefined && declaredEncoding !== undefined) return { encoding: declaredEncoding, notes: [] };
  const nonUtf8Line = [...fields.map(({ name }) => name), ...records].find((line) => !isUtf8(line));
  if (nonUtf8Line === undefined) return { encoding: "utf-8", notes: [] };
  if (encoding !== undefined) return { encoding, notes: [] };
  const driverEncoding = encodingLabelOf(codePageByDriver[languageDriver] ?? "");
  const sample = createDecoder(driverEncoding ?? "windows-1252")
    .decode(nonUtf8Line)
    .match(/[^\s\0]*[^\0-\x7f][^\s\0]*/)?.[0];
  if (driverEncoding !== undefined)
    return { encoding: driverEncoding, notes: [["dbf-encoding", driverEncoding, sample]] };
  throw badFileError(["dbf-not-unicode", sample]);
}

/** The `TextDecoder` encoding for a code page's name or number; undefined if it is unknown here. */
function encodingLabelOf(codePageName: string): string | undefined {
  const name = codePageName.trim().replace(/^(ANSI|CP|windows)[ -]?/i, "");
  const label = name
    .replace(/^(ISO.?)?8859.?/i, "iso-8859-")
    .replace(/^(125\d|874)$/, "windows-$1")
    .replace("65001", "utf-8");
  try {
    return new TextDecoder(asianCodePages[name] ?? label).encoding;
  } catch {
    return undefined; // harmless: probe
  }
}

const strictUtf8Decoder = new TextDecoder("utf-8", { fatal: true });

function isUtf8(bytes: Uint8Array): boolean {
  try {
    strictUtf8Decoder.decode(bytes);
    return true;
  } catch {
    return false; // harmless: probe
  }
}
