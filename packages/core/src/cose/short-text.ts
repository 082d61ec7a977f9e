/**
 * A cache of short ASCII texts, such as map keys, which recur often. A look-up is much faster than decoding and hashing
 * the text again.
 */

const longest = 16;
const recent: string[] = new Array<string>(1024).fill("");

/** The text in `bytes` from `start` to `end`. Undefined when it is long, not ASCII, or reaches past the last byte. */
export function readShortText(bytes: Uint8Array, start: number, end: number): string | undefined {
  if (end - start > longest || end > bytes.length) return undefined;
  let slot = 0;
  for (let at = start; at < end; at++) {
    const byte = bytes[at] as number;
    if (byte > 0x7f) return undefined;
    slot = (slot * 31 + byte) & 1023;
  }
  const known = recent[slot] as string;
  let isSame = known.length === end - start;
  for (let at = start; isSame && at < end; at++) isSame = known.charCodeAt(at - start) === bytes[at];
  if (isSame) return known;
  const text = String.fromCharCode(...bytes.subarray(start, end));
  recent[slot] = text;
  return text;
}
