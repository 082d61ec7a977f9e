/**
 * Which binary columns hold files. A type does not tell, since a BLOB may also hold a token that changes with every
 * update. So a column counts once a scan has found a file in it.
 */
import type { KnownColumn } from "./known-catalogue.ts";

/** SQL Server writes `varbinary(max)` with the length -1. Geometries and row versions are bytes too, but no files. */
const largeBinaryTypePattern = /^((medium|long)?blob\b|bytea$|image\b|ole$|varbinary\((-1|max|\d{4}))/i;

/** The first bytes of PDF, TIFF in both byte orders, JPEG, JPEG 2000, PNG, GIF, ZIP, and old Office files. */
const signaturePattern =
  /^(\\|0)x(25504446|49492a00|4d4d002a|ffd8ffe|0000000c6a50|89504e47|47494638|504b0304|d0cf11e0)/i;
const bytesPattern = /^(\\|0)x/;

/** Among millions of random keys or hashes, one may begin like a file. */
const maxTokenBytes = 64;
/** In a large binary column, a value of this size counts as a file, whatever its format. */
const minUnknownFileBytes = 4096;

/** The texts of a binary value without bytes. */
export const emptyBinaryTexts = ["", "\\x", "0x"];

/** @param text a value of the column, as the source gives it */
export function isFile({ type }: KnownColumn, text: string): boolean {
  if (text.length <= 2 + 2 * maxTokenBytes || !bytesPattern.test(text)) return false;
  const isLarge = text.length >= 2 + 2 * minUnknownFileBytes;
  return (isLarge && largeBinaryTypePattern.test(type)) || signaturePattern.test(text);
}

/** Whether `fixed-files` covers one of the columns, or will once it has a file. */
export function mayHaveFiles(columns: readonly KnownColumn[]): boolean {
  return columns.some(
    ({ contentOf, holdsFiles, type }) => contentOf || holdsFiles || largeBinaryTypePattern.test(type),
  );
}
