/** Finds and reads the ASCII keywords of a PDF among its bytes. */
import { encodeUtf8 } from "../bytes.ts";

/** Decodes bytes as text with one character for each byte, so that positions in the text are positions in the file. */
export function latin1TextAt(bytes: Uint8Array, start: number, end: number): string {
  return new TextDecoder("latin1").decode(bytes.subarray(Math.max(0, start), end));
}

/** Yields each position at which the keyword starts, from the end of the file to its beginning. */
export function* findBackwards(bytes: Uint8Array, keyword: string): Generator<number> {
  const keywordBytes = encodeUtf8(keyword);
  for (let position = bytes.length; position > 0;) {
    position = bytes.lastIndexOf(keywordBytes[0] ?? 0, position - 1);
    if (
      position >= 0 &&
      bytes[position + 1] === keywordBytes[1] &&
      keywordBytes.every((byte, offset) => bytes[position + offset] === byte)
    )
      yield position;
  }
}

/** How many bytes of a file readers search for the header. */
export const headerSearchBytes = 1024;

/** Where the header is: some producers write other bytes before it (ISO 32000-2 §7.5.2). Never in a ZIP archive. */
export function findPdfHeader(bytes: Uint8Array): number | undefined {
  const start = latin1TextAt(bytes, 0, headerSearchBytes);
  const offset = start.indexOf("%PDF-");
  return offset < 0 || start.startsWith("PK\x03\x04") ? undefined : offset;
}

/** Whether the bytes begin as a PDF does. Give it the first `headerSearchBytes` bytes; for most PDFs, five are enough. */
export function beginsLikePdf(bytes: Uint8Array): boolean {
  return findPdfHeader(bytes) !== undefined;
}
