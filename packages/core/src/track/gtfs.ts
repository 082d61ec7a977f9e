/**
 * GTFS-realtime (gtfs.org/documentation/realtime): positions of vehicles. A recording has one feed message after the
 * other, and each begins with its header. Protocol buffers are read according to
 * protobuf.dev/programming-guides/encoding.
 */
import type { TrackPoint } from "./track-types.ts";

interface ProtobufField {
  readonly number: number;
  /** The field's offset. */
  readonly offset: number;
  /** The content of a length-delimited field. */
  readonly bytes: DataView | undefined;
  readonly value: number;
}

const headerField = 1;
const entityField = 2; // field numbers in a feed message

/** How a message begins: its header, whose first field is the version. */
const messageStart = /\x0a.\x0a\x03[12]\.0/s;

/** Messages are found by their first bytes, so that none is lost after an HTML error page or a cut in the recording. */
export function* readGtfs(content: Uint8Array): Generator<TrackPoint> {
  const starts = findMessageStarts(content);
  // Some feeds have no version or a different one, which the pattern misses. So always read from the start too.
  if (starts[0] !== 0) starts.unshift(0);
  for (const [index, start] of starts.entries())
    yield* readFeedMessage(content.subarray(start, starts[index + 1]), start);
}

export function findMessageStarts(content: Uint8Array): number[] {
  const text = new TextDecoder("latin1").decode(content);
  return Array.from(text.matchAll(new RegExp(messageStart, "gs")), ({ index }) => index);
}

function* readFeedMessage(content: Uint8Array, start: number): Generator<TrackPoint> {
  let offset: number = start;
  let publishedAt: number | undefined;
  for (const field of fieldsOf(new DataView(content.buffer, content.byteOffset, content.byteLength))) {
    if (field.number === headerField && field.bytes !== undefined) {
      offset = start + field.offset;
      publishedAt = numberIn(field.bytes, 3);
    }
    if (field.number !== entityField || field.bytes === undefined) continue;
    const vehicle = messageIn(field.bytes, 4);
    const position = vehicle && messageIn(vehicle, 2);
    if (vehicle === undefined || position === undefined) continue;
    const descriptor = messageIn(vehicle, 8);
    const label = descriptor && textIn(descriptor, 2);
    const name = (descriptor && textIn(descriptor, 1)) ?? label ?? textIn(field.bytes, 1) ?? "";
    const time = numberIn(vehicle, 5) ?? publishedAt;
    const latitude = numberIn(position, 1) ?? Number.NaN;
    const longitude = numberIn(position, 2) ?? Number.NaN;
    yield {
      name,
      latitude,
      longitude,
      offset,
      time: time && time * 1000,
      ...(label !== undefined && label !== name && { label }),
    };
  }
}

/** Yields a message's fields, and stops at the first one that cannot be read. */
function* fieldsOf(view: DataView): Generator<ProtobufField> {
  let position = 0;
  const readVarint = (): number => {
    let value = 0;
    let scale = 1;
    for (;;) {
      const byte = view.getUint8(position++);
      value += (byte & 127) * scale;
      if (byte < 128) return value;
      scale *= 128;
    }
  };
  try {
    while (position < view.byteLength) {
      const start = position;
      const tag = readVarint();
      const number = Math.floor(tag / 8);
      const wireType = tag % 8;
      let value: number = Number.NaN;
      let bytes: DataView | undefined;
      if (wireType === 0) value = readVarint();
      else if (wireType === 1) position += 8;
      else if (wireType === 5) {
        value = view.getFloat32(position, true);
        position += 4;
      } else if (wireType === 2) {
        const length = readVarint();
        bytes = new DataView(view.buffer, view.byteOffset + position, length);
        if (position + length > view.byteLength) return;
        position += length;
      } else return;
      yield { number, offset: start, bytes, value };
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
}

function fieldIn(view: DataView, number: number): ProtobufField | undefined {
  for (const field of fieldsOf(view)) if (field.number === number) return field;
  return undefined;
}

const messageIn = (view: DataView, number: number): DataView | undefined => fieldIn(view, number)?.bytes;
const numberIn = (view: DataView, number: number): number | undefined => fieldIn(view, number)?.value;

function textIn(view: DataView, number: number): string | undefined {
  const bytes = messageIn(view, number);
  return bytes && (new TextDecoder().decode(bytes).slice(0, 64) || undefined);
}
