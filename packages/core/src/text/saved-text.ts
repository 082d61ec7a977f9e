/**
 * Decodes text files in the encodings that editors save: UTF-8 with or without a byte order mark, and UTF-16, which
 * Notepad and PowerShell write (The Unicode Standard, §23.8). Nothing in a file identifies a code page, so the caller
 * must name it.
 */
import { AttestryError } from "../errors.ts";

/**
 * Decodes the bytes of a text file, and drops its byte order mark.
 * @param codePage such as "windows-1252". It is never applied to Unicode, which it would garble.
 * @throws MALFORMED_REQUEST with the number of the first invalid line, which is also `data.line`
 */
export function decodeSavedText(bytes: Uint8Array, codePage?: string): string {
  const encoding = codePage !== undefined && isInCodePage(bytes) ? codePage : unicodeEncodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    const [validStart = ""] = decodeLossyText(bytes).split("\ufffd", 1);
    const line = validStart.split(/\r\n?|\n/).length;
    const message = `Line ${line} has a character that is not in UTF-8. Save the file again, with the encoding UTF-8.`;
    throw new AttestryError("MALFORMED_REQUEST", message, { cause, data: { line } });
  }
}

/** For text of which only ASCII matters, such as PEM. Bytes that are not Unicode become U+FFFD. */
export function decodeLossyText(bytes: Uint8Array): string {
  return new TextDecoder(unicodeEncodingOf(bytes)).decode(bytes);
}

/** The encoding that a byte order mark names. */
export function findMarkedEncoding([first, second, third]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return first === 0xef && second === 0xbb && third === 0xbf ? "utf-8" : undefined;
}

/** Whether the text is not Unicode. Text with a byte order mark counts as Unicode, even if it is damaged. */
export function isInCodePage(bytes: Uint8Array): boolean {
  if (findMarkedEncoding(bytes) !== undefined || unicodeEncodingOf(bytes) !== "utf-8") return false;
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return false;
  } catch {
    return true; // harmless: probe
  }
}

/** UTF-16 needs no mark (docs/format/verification.md), since each of its ASCII characters has a zero byte. */
function unicodeEncodingOf(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first && second === 0) return "utf-16le";
  if (first === 0 && second) return "utf-16be";
  return findMarkedEncoding(bytes) ?? "utf-8";
}
