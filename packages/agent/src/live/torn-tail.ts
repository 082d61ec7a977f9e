/** Finds the half fragment, packet or line that a power cut has left at the end of a live source's file. */
import type { Content } from "@attestry/core";
import {
  elementIds,
  ifReadable,
  packetAt,
  packetLength,
  parsePes,
  readElementHeader,
  readTopLevelBoxes,
  syncByte,
} from "@attestry/core/internal/media";
import { headerLength } from "../sources/fragments.ts";
import { isText } from "./split-live-stream.ts";

/** Only this many bytes at the end are searched for a line's or a packet's start. */
const maxTailBytes = 16 * 1024 * 1024;

/** The file's length without its torn tail. It is never less than `signedLength`. */
export async function findWholeLength(
  content: Content,
  contentType: string | undefined,
  signedLength: number,
): Promise<number> {
  if (content.size <= signedLength) return content.size;
  const read = (from: number, to: number): Promise<Uint8Array> =>
    content.read(Math.min(from, content.size), Math.min(to, content.size));
  return Math.max(signedLength, await findEnd({ size: content.size, read }, contentType, signedLength));
}

async function findEnd(content: Content, contentType: string | undefined, signedLength: number): Promise<number> {
  const { size, read } = content;
  const head = await read(0, 1024 * 1024);
  if (contentType === "video/mp4" && (headerLength(head) ?? 0) > 0) return findFragmentEnd(content);
  if (contentType === "video/matroska") return findClusterEnd(content);
  const start = Math.max(signedLength, size - maxTailBytes);
  const tail = await read(start, size);
  if (contentType === "video/mp2t") return findLastPesStart(tail, start) ?? size;
  if (contentType === "application/jsonl" || (contentType === undefined && isText(head)))
    return tail.includes(10) || start === signedLength ? start + tail.lastIndexOf(10) + 1 : size;
  return size;
}

async function findFragmentEnd({ size, read }: Content): Promise<number> {
  let wholeLength = 0;
  let isWholeBox = true;
  for await (const { type, end } of readTopLevelBoxes(read, 0)) {
    if (end === Number.POSITIVE_INFINITY) return size;
    isWholeBox = end <= size;
    if (isWholeBox && (type === "mdat" || type === "mfra")) wholeLength = end;
  }
  // Much that is not a box was recorded as plain bytes, and is kept.
  return isWholeBox && size - wholeLength > 1024 * 1024 ? size : wholeLength;
}

async function findClusterEnd({ size, read }: Content): Promise<number> {
  for (let offset = 0; ;) {
    const bytes = await read(offset, offset + 12);
    const element = ifReadable(() => readElementHeader(bytes, 0));
    if (element === undefined) return size - offset < 12 ? offset : size;
    if (element.id === elementIds.segment && !element.isUnknownSize) return size;
    const end = offset + element.headerLength + (element.isUnknownSize ? 0 : element.length);
    if (end > size) return offset;
    offset = end;
  }
}

/**
 * A picture's PES packet declares no length, so the last one may always be torn. Undefined if the tail has no packets.
 * @param start the tail's offset in the file
 */
function findLastPesStart(tail: Uint8Array, start: number): number | undefined {
  const first = (packetLength - (start % packetLength)) % packetLength;
  if (tail.length - first >= packetLength && tail[first] !== syncByte) return undefined;
  let lastStart = first;
  for (let offset = first; offset + packetLength <= tail.length; offset += packetLength) {
    const packet = packetAt(tail, offset);
    if (packet?.isUnitStart && parsePes(packet.payload)) lastStart = offset;
  }
  return start + Math.min(lastStart, tail.length);
}
