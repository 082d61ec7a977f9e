/** Reads positions from a drone camera's metadata: consecutive key-length-value (KLV) sets, as in MISB ST 0601. */
import type { Sighting } from "./position.ts";

const key = [0x06, 0x0e, 0x2b, 0x34, 0x02, 0x0b, 0x01, 0x01, 0x0e, 0x01, 0x03, 0x01, 0x01, 0x00, 0x00, 0x00] as const;
const [timeTag, latitudeTag, longitudeTag] = [2, 13, 14];

export function* readKlv(content: Uint8Array): Generator<Sighting> {
  const view = new DataView(content.buffer, content.byteOffset, content.byteLength);
  for (let at = 0; at + key.length < content.length; ) {
    if (!key.every((byte, index) => content[at + index] === byte)) {
      at += 1;
      continue;
    }
    try {
      const set = lengthAt(view, at + key.length);
      const values = valuesOf(view, set.end, set.end + set.length);
      const [time, latitude, longitude] = [timeTag, latitudeTag, longitudeTag].map((tag) => values.get(tag));
      if (latitude?.byteLength === 4 && longitude?.byteLength === 4) {
        yield {
          name: "",
          latitude: (latitude.getInt32(0) / (2 ** 31 - 1)) * 90,
          longitude: (longitude.getInt32(0) / (2 ** 31 - 1)) * 180,
          offset: at,
          time: time?.byteLength === 8 ? Number(time.getBigUint64(0) / 1000n) : undefined,
        };
      }
      at = set.end + set.length;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      at += 1; // the set is truncated
    }
  }
}

/**
 * Returns a set's values by tag. Tags and lengths are encoded in BER (ISO 8825-1 §8.1.3).
 * @throws RangeError when a value ends after its set
 */
function valuesOf(view: DataView, from: number, to: number): Map<number, DataView> {
  const values = new Map<number, DataView>();
  for (let at = from; at < to; ) {
    let tag = 0;
    for (let more = true; more; at++) {
      const byte = view.getUint8(at);
      tag = tag * 128 + (byte & 127);
      more = byte > 127;
    }
    const { length, end } = lengthAt(view, at);
    values.set(tag, new DataView(view.buffer, view.byteOffset + end, length));
    at = end + length;
    if (at > to) throw new RangeError("A value ends after its set.");
  }
  return values;
}

function lengthAt(view: DataView, at: number): { readonly length: number; readonly end: number } {
  const first = view.getUint8(at);
  if (first < 128) return { length: first, end: at + 1 };
  let length = 0;
  for (let byte = 1; byte <= (first & 127); byte++) length = length * 256 + view.getUint8(at + byte);
  return { length, end: at + 1 + (first & 127) };
}
