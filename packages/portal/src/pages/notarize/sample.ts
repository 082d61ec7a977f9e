/** Recognizes a file that is dropped again without reading all of it. */
import { encodeHex } from "@attestry/core";

const sliceLength = 16 * 1024;

/**
 * SHA-256 over its beginning, middle and end, where scans of the same size differ. Empty for a file that cannot be
 * read, which is reported later.
 */
export async function sampleOf(file: Blob): Promise<string> {
  const middle = Math.floor(file.size / 2);
  const starts = [0, middle, file.size - sliceLength];
  const slices =
    file.size <= starts.length * sliceLength ? [file] : starts.map((at) => file.slice(at, at + sliceLength));
  try {
    const bytes = await new Blob(slices).arrayBuffer();
    return encodeHex(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)));
  } catch {
    return "";
  }
}
