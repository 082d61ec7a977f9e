/**
 * The Range header (RFC 9110 §14.2) for one range of bytes; several ranges are answered with the whole content, as
 * §14.2 allows.
 */

export interface ByteRange {
  readonly start: number;
  /** The end of the range, exclusive. */
  readonly end: number;
}

/** Returns undefined if the whole content is to be sent, and "unsatisfiable" if the answer is 416 (§15.5.17). */
export function parseRange(header: string | undefined, size: number): ByteRange | "unsatisfiable" | undefined {
  const match = /^bytes=(?:(\d{1,15})-(\d{0,15})|-(\d{1,15}))$/.exec(header?.replaceAll(/[\t ]/g, "") ?? "");
  if (match === null) return undefined;
  const [, first, last, suffix] = match;
  if (first === undefined) {
    const length = Math.min(Number(suffix), size);
    return length === 0 ? "unsatisfiable" : { start: size - length, end: size };
  }
  const start = Number(first);
  const end = last === "" || last === undefined ? size : Math.min(Number(last) + 1, size);
  if (last !== "" && Number(last) < start) return undefined; // §14.1.1: an invalid header is ignored
  return start < size ? { start, end } : "unsatisfiable";
}
