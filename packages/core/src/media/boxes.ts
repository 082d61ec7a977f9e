/** The boxes of MP4 files (ISO 14496-12 §4.2). */
import { concatBytes } from "../bytes.ts";
import { encodeUintsBE, maxFrames, type ReadRange, UnreadableError } from "./media.ts";

export interface Box {
  readonly type: string;
  /** Without the box's own header. */
  readonly body: Uint8Array;
}

/** The longest box header in bytes: enough to read any box's type and length. */
export const maxBoxHeaderLength = 16;

/**
 * Reads a box's type and length. A length of 0 means that the box runs to the end of the file. Undefined if there is no
 * valid header.
 */
export function readBoxHeader(
  bytes: Uint8Array,
): { readonly type: string; readonly length: number; readonly header: 8 | 16 } | undefined {
  if (bytes.length < 8) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const type = String.fromCharCode(...bytes.subarray(4, 8));
  const shortLength = view.getUint32(0);
  if (shortLength !== 1)
    return shortLength === 0 || shortLength >= 8 ? { type, length: shortLength, header: 8 } : undefined;
  if (bytes.length < maxBoxHeaderLength) return undefined;
  const length = Number(view.getBigUint64(8));
  return length >= maxBoxHeaderLength && Number.isSafeInteger(length) ? { type, length, header: 16 } : undefined;
}

/** The complete child boxes of a box. */
export function boxesIn(body: Uint8Array): Box[] {
  const boxes: Box[] = [];
  for (let offset = 0; offset < body.length;) {
    const boxHead = readBoxHeader(body.subarray(offset));
    if (boxHead === undefined || boxHead.length === 0 || offset + boxHead.length > body.length) break;
    boxes.push({ type: boxHead.type, body: body.subarray(offset + boxHead.header, offset + boxHead.length) });
    offset += boxHead.length;
  }
  return boxes;
}

/** The first box at that path below `body`: "trak/mdia/mdhd". */
export function boxAt(body: Uint8Array, path: string): Uint8Array | undefined {
  let current: Uint8Array | undefined = body;
  for (const type of path.split("/")) {
    if (current === undefined) return undefined;
    const children: Box[] = boxesIn(current);
    current = children.find((box) => box.type === type)?.body;
  }
  return current;
}

/**
 * The body of the only box of that type. Two such boxes are refused, since players differ in which one they use.
 * @throws UnreadableError
 */
export function requireSingleBox(body: Uint8Array, type: string): Uint8Array {
  const found = findSingleBox(body, type);
  if (found === undefined) throw new UnreadableError();
  return found;
}

export function findSingleBox(body: Uint8Array, type: string): Uint8Array | undefined {
  const [first, second] = boxesIn(body).filter((box) => box.type === type);
  if (second !== undefined) throw new UnreadableError();
  return first?.body;
}

/** A box by its offsets in the file. */
export interface BoxLocation {
  readonly type: string;
  readonly start: number;
  /** Where its body begins. */
  readonly bodyOffset: number;
  /** Infinite for a box that reaches to the end of the file. It may lie beyond the end of a file that was cut short. */
  readonly end: number;
}

/** The boxes at the top of the file. Some cameras append data that is not a box; it ends the list. */
export async function* readTopLevelBoxes(read: ReadRange, firstOffset: number): AsyncGenerator<BoxLocation> {
  for (let [start, count] = [firstOffset, 0]; Number.isFinite(start); count++) {
    const boxHead = readBoxHeader(await read(start, start + maxBoxHeaderLength));
    if (boxHead === undefined || !/^[\x20-\x7e]{4}$/.test(boxHead.type) || count > maxFrames) return;
    const end = boxHead.length === 0 ? Number.POSITIVE_INFINITY : start + boxHead.length;
    yield { type: boxHead.type, start, bodyOffset: start + boxHead.header, end };
    start = end;
  }
}

/** The size limit of a header or a frame, in bytes. */
export const maxBoxBytes: number = 128 * 1024 * 1024;

/** @throws UnreadableError */
export async function readBoxBody(read: ReadRange, { bodyOffset, end }: BoxLocation): Promise<Uint8Array> {
  const bytes = end - bodyOffset > maxBoxBytes ? undefined : await read(bodyOffset, end);
  if (bytes?.length !== end - bodyOffset) throw new UnreadableError();
  return bytes;
}

/** Writes a box with these parts as its body. */
export function encodeBox(type: string, ...parts: readonly Uint8Array[]): Uint8Array {
  const letters = Uint8Array.from(type, (letter) => letter.charCodeAt(0));
  return concatBytes(encodeUintsBE(4, [parts.reduce((sum, { length }) => sum + length, 8)]), letters, ...parts);
}
