/** Reads proof files that were saved in another form: as base64, or as `.tlog-proof`. */
import { decodeBase64 } from "../bytes.ts";
import { decodeLossyText } from "../text/saved-text.ts";
import { fromTlogProof } from "../tlog/convert-tlog-proof.ts";
import { parseTlogProof, tlogProofHeader } from "../tlog/tlog-proof.ts";

/** Decodes a proof file that a mail program saved as base64, or that was exported as `.tlog-proof`; returns other bytes unchanged. */
export function decodeSavedProof(bytes: Uint8Array): Uint8Array {
  if (bytes[0] === 0xd2) return bytes; // CBOR tag 18, the first byte of a proof file
  const text = decodeLossyText(bytes).trimStart();
  try {
    if (text.startsWith(tlogProofHeader)) return fromTlogProof(parseTlogProof(text));
    const body = withoutMimeHeaders(text);
    return body.startsWith("0o") ? decodeBase64(body.replace(/\s/g, "")) : bytes; // 0xd2 in base64
  } catch {
    return bytes; // harmless: probe
  }
}

/**
 * Extracts the body of an attachment that was copied from a mail's source. Such text has headers, an empty line, the
 * body and perhaps a boundary (RFC 2045, 2046).
 */
function withoutMimeHeaders(text: string): string {
  const blankLineIndex = text.search(/\n\r?\n/);
  if (blankLineIndex < 0 || !/^content-transfer-encoding: *base64/im.test(text.slice(0, blankLineIndex))) return text;
  return text.slice(blankLineIndex).split("\n--", 1).join().trimStart();
}
