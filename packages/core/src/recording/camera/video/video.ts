/** A video as its encoder's units (NAL units), whatever its container. */

export interface Video {
  readonly codec: "H.264" | "H.265";
  /** The NAL units in order, without lengths or start codes. */
  readonly units: AsyncIterable<Uint8Array>;
}

/** The size limit of a table or a frame in bytes. No camera writes a larger one. */
export const mostBytes: number = 64 * 1024 * 1024;

/** The size in bytes of each unit's length prefix, from the decoder's configuration (ISO 14496-15 §5.3.3, §8.3.3). */
export function lengthSizeOf(codec: Video["codec"], configuration: Uint8Array | undefined): number {
  return ((configuration?.[codec === "H.264" ? 4 : 21] ?? 3) & 3) + 1;
}

/** The units of a frame in MP4 or Matroska. */
export function* unitsIn(frame: Uint8Array, lengthSize: number): Generator<Uint8Array> {
  for (let at = 0; at + lengthSize <= frame.length; ) {
    let length = 0;
    for (let i = 0; i < lengthSize; i++) length = length * 256 + (frame[at + i] ?? 0);
    at += lengthSize;
    if (length > 0) yield frame.subarray(at, at + length);
    at += length;
  }
}
