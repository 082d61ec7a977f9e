/** Finds and reads the ASCII keywords of a PDF among its bytes. */
import { encodeUtf8 } from "../bytes.ts";

/** Decodes bytes as text with one character for each byte, so that positions in the text are positions in the file. */
export function textAt(bytes: Uint8Array, start: number, end: number): string {
  return new TextDecoder("latin1").decode(bytes.subarray(Math.max(0, start), end));
}

/** Yields each position at which the keyword starts, from the end of the file to its beginning. */
export function* findBackwards(bytes: Uint8Array, keyword: string): Generator<number> {
  const sought = encodeUtf8(keyword);
  for (let at = bytes.length; at > 0; ) {
    at = bytes.lastIndexOf(sought[0] ?? 0, at - 1);
    if (at >= 0 && bytes[at + 1] === sought[1] && sought.every((byte, offset) => bytes[at + offset] === byte)) yield at;
  }
}

/** How many bytes of a file readers search for the header. */
export const headerRoom = 1024;

/** Where the header is: some producers write other bytes before it (ISO 32000-2 §7.5.2). Never in a ZIP archive. */
export function findHeader(bytes: Uint8Array): number | undefined {
  const start = textAt(bytes, 0, headerRoom);
  const at = start.indexOf("%PDF-");
  return at < 0 || start.startsWith("PK\x03\x04") ? undefined : at;
}

/** Whether the bytes begin as a PDF does. Give it the first `headerRoom` bytes; for most PDFs, five are enough. */
export function beginsLikePdf(bytes: Uint8Array): boolean {
  return findHeader(bytes) !== undefined;
}
