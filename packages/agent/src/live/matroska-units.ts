/** The units of a Matroska or WebM stream (RFC 9559): its clusters. */
import { crc32 } from "node:zlib";
import {
  blockOf,
  childrenOf,
  decodeUint,
  elementIds,
  ifReadable,
  parseTrackEntries,
  readElementHeader,
} from "@attestry/core/internal/media";
import type { ByteReader } from "../sources/byte-reader.ts";
import { maxUnitBytes, type ParsedUnit, spanOfTimes } from "../timeline/stream-unit.ts";

const ids = {
  ebml: 0x1a45_dfa3,
  timestampScale: 0x2a_d7b1,
  trackType: 0x83,
  timestamp: 0xe7,
  checksum: 0xbf,
  reference: 0xfb,
};
/** Elements outside of clusters have identifiers of four bytes, and those inside have shorter ones. */
const minTopLevelId = 0x1000_0000;
const maxElementHeaderLength = 12;

interface Segment {
  readonly header: Uint8Array;
  readonly number: number;
  /** The header's offset in the stream. */
  readonly offset: number;
  readonly msPerTick: number;
  /** The number of the first picture track, or else of the first track. */
  readonly leadingTrack: number;
}

type ElementHeader = ReturnType<typeof readElementHeader>;

/**
 * Yields the units. A torn last cluster is dropped. A file that declares its length has an index and cannot be cut, so
 * it is yielded as plain bytes, as is all that follows damage.
 */
export async function* readMatroskaUnits(reader: ByteReader): AsyncGenerator<ParsedUnit | Uint8Array> {
  let segment: Segment | undefined;
  let headerCount = 0;
  let elements: Uint8Array[] = [];
  for (;;) {
    const element = await peekElement(reader, 0);
    if (element === undefined && headerCount > 0 && (await reader.peek(1)).length < maxElementHeaderLength) return;
    if (element === undefined || (element.id === elementIds.segment && !element.isUnknownSize)) break;
    if (element.id === ids.ebml) segment = undefined;
    const length = await findLength(reader, element);
    if (length > maxUnitBytes) break;
    if ((await reader.peek(length)).length < length) {
      if (headerCount > 0) return;
      break;
    }
    if (element.id === elementIds.cluster && segment === undefined) {
      const parsed = ifReadable(() => parseHeader(elements));
      if (parsed === undefined) break;
      const header = Buffer.concat(elements.splice(0));
      segment = { ...parsed, header, number: ++headerCount, offset: reader.offset - header.length };
    }
    const bytes = reader.take(length);
    if (segment === undefined) {
      elements.push(bytes);
      continue;
    }
    const [current, offset] = [segment, reader.offset - length - segment.offset];
    const unit = ifReadable(() => toUnit(current, bytes, element, offset));
    if (unit !== undefined) yield unit;
    else {
      elements = offset === current.header.length ? [current.header, bytes] : [bytes];
      break;
    }
  }
  if (elements.length > 0) yield Buffer.concat(elements);
  yield* reader.rest();
}

async function peekElement(reader: ByteReader, offset: number): Promise<ElementHeader | undefined> {
  const bytes = await reader.peek(offset + maxElementHeaderLength);
  return ifReadable(() => readElementHeader(bytes, offset));
}

/** The bytes to take: a segment is entered, and a cluster of unknown size ends with its last whole child. */
async function findLength(reader: ByteReader, element: ElementHeader): Promise<number> {
  if (!element.isUnknownSize) return element.headerLength + element.length;
  if (element.id === elementIds.segment) return element.headerLength;
  let length = element.headerLength;
  for (let child = await peekElement(reader, length); child && child.id < minTopLevelId;) {
    const end = length + child.headerLength + child.length;
    if (end > maxUnitBytes) return end;
    if ((await reader.peek(end)).length < end) break;
    length = end;
    child = await peekElement(reader, length);
  }
  return length;
}

function parseHeader(elements: readonly Uint8Array[]): Pick<Segment, "msPerTick" | "leadingTrack"> {
  const bodies = new Map(elements.flatMap(childrenOf));
  const scale = new Map(childrenOf(bodies.get(elementIds.info) ?? new Uint8Array())).get(ids.timestampScale);
  const tracks = parseTrackEntries(bodies.get(elementIds.tracks) ?? new Uint8Array());
  const leading = tracks.find((fields) => decodeUint(fields.get(ids.trackType)) === 1) ?? tracks[0];
  return { msPerTick: decodeUint(scale) / 1e6 || 1, leadingTrack: decodeUint(leading?.get(elementIds.trackNumber)) };
}

function toUnit(segment: Segment, bytes: Uint8Array, element: ElementHeader, streamOffset: number): ParsedUnit {
  const isCluster = element.id === elementIds.cluster;
  const children = isCluster ? childrenOf(bytes.subarray(element.headerLength)) : [];
  const clusterTicks = decodeUint(children.find(([id]) => id === ids.timestamp)?.[1]);
  const blocks = children.flatMap(([id, body]) => blockOf({ id, body, end: 0 }) ?? []);
  const frames = blocks.filter(({ track }) => track === segment.leadingTrack);
  const msOf = ({ time }: { readonly time: number }): number => (clusterTicks + time) * segment.msPerTick;
  const frameTimes = frames.map(msOf).sort((a, b) => a - b);
  const [first] = frames;
  const isKey = first && (first.group.size === 0 ? first.flags >= 0x80 : !first.group.has(ids.reference));
  const [earliest = 0, latest] = [frameTimes[0], frameTimes.at(-1)];
  const entry = first && msOf(first) > earliest ? "open" : "clean";
  const startTicks = clusterTicks + blocks.reduce((min, { time }) => Math.min(min, time), 0);
  return {
    headerNumber: segment.number,
    frameTimes,
    endMs:
      latest === undefined
        ? blocks.reduce((max, block) => Math.max(max, msOf(block)), 0)
        : latest + (frameTimes[1] ?? earliest) - earliest,
    others: spanOfTimes(blocks.filter(({ track }) => track !== segment.leadingTrack).map(msOf)),
    entry: isKey ? entry : "none",
    byteLength: bytes.length,
    beginFile: () => ({ header: segment.header, shifts: new Map(startTicks > 0 ? [[0, startTicks]] : []) }),
    partsAt({ shifts }, offset) {
      const shift = shifts.get(0) ?? 0;
      // Other elements, such as an index, are right only in a file that is the whole stream.
      if (!isCluster) return shift === 0 && offset === streamOffset ? [{ bytes }] : [];
      return [{ bytes: shift === 0 ? bytes : withTime(bytes, element, Math.max(0, clusterTicks - shift)) }];
    },
  };
}

/** A copy of the cluster with an earlier time, and a checksum (RFC 8794 §11.3.1) that matches. */
function withTime(cluster: Uint8Array, { headerLength }: ElementHeader, ticks: number): Uint8Array {
  const copy = Buffer.from(cluster);
  const children = childrenOf(copy.subarray(headerLength));
  const time = children.find(([id]) => id === ids.timestamp)?.[1] ?? new Uint8Array();
  time.set(time.map((_, index) => Math.floor(ticks / 256 ** (time.length - 1 - index)) % 256));
  const [firstId, checksum] = children[0] ?? [];
  if (firstId === ids.checksum && checksum?.length === 4) {
    const offset = checksum.byteOffset - copy.byteOffset;
    copy.writeUInt32LE(crc32(copy.subarray(offset + 4)), offset);
  }
  return copy;
}
