/** The boxes of MP4 files (ISO 14496-12 §4.2). */

export interface Box {
  readonly type: string;
  /** Without the box's own header. */
  readonly body: Uint8Array;
}

/** The longest box header in bytes: enough to read any box's type and length. */
export const boxHeader = 16;

/**
 * Reads a box's type and length. A length of 0 means that the box runs to the end of the file. Undefined if there is no
 * valid header.
 */
export function readHeader(
  bytes: Uint8Array,
): { readonly type: string; readonly length: number; readonly header: 8 | 16 } | undefined {
  if (bytes.length < 8) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const type = String.fromCharCode(...bytes.subarray(4, 8));
  const short = view.getUint32(0);
  if (short !== 1) return short === 0 || short >= 8 ? { type, length: short, header: 8 } : undefined;
  if (bytes.length < boxHeader) return undefined;
  const length = Number(view.getBigUint64(8));
  return length >= boxHeader && Number.isSafeInteger(length) ? { type, length, header: 16 } : undefined;
}

/** The complete child boxes of a box. */
export function boxesIn(body: Uint8Array): Box[] {
  const boxes: Box[] = [];
  for (let at = 0; at < body.length; ) {
    const found = readHeader(body.subarray(at));
    if (found === undefined || found.length === 0 || at + found.length > body.length) break;
    boxes.push({ type: found.type, body: body.subarray(at + found.header, at + found.length) });
    at += found.length;
  }
  return boxes;
}

/** The first box at that path below `body`: "trak/mdia/mdhd". */
export function boxAt(body: Uint8Array, path: string): Uint8Array | undefined {
  return path
    .split("/")
    .reduce<Uint8Array | undefined>(
      (within, type) => within && boxesIn(within).find((box) => box.type === type)?.body,
      body,
    );
}
