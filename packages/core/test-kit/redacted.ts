/**
 * For tests: a recording of two channels, three seconds long, and a redacted file in which the second channel was
 * changed.
 */
import {
  concatBytes,
  createFrontier,
  encodeMark,
  encodeUtf8,
  fingerprintOf,
  leafHash,
  type Mark,
  type Recording,
  type RecordingHead,
  selectMarks,
  sha256,
} from "../src/index.ts";
import { noise } from "./recording.ts";

/** A box of MP4, with 32-bit numbers or bytes in it. */
export function box(type: string, ...parts: readonly (number | Uint8Array)[]): Uint8Array {
  const body = concatBytes(...parts.map((part) => (typeof part === "number" ? numberBytes(part) : part)));
  return concatBytes(numberBytes(body.length + 8), encodeUtf8(type), body);
}

export function numberBytes(value: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, value);
  return bytes;
}

/** A track with `look` as the content of its sample description. */
export function track(id: number, look: number): Uint8Array {
  const media = box(
    "mdia",
    box("mdhd", 0, 0, 0, 1000, 0),
    box("minf", box("stbl", box("stsd", look), box("stsc", 0, 0))),
  );
  return box("trak", box("tkhd", 0, 0, 0, id), media);
}

export function header(...tracks: readonly Uint8Array[]): Uint8Array {
  return concatBytes(box("ftyp", 1), box("moov", box("mvhd", 0), ...tracks));
}

/** One second of a track, as a fragment with one sample. */
export function fragment(id: number, second: number, seed: number): Uint8Array {
  const run = box("trun", 0x100, 1, 1000);
  const own = box("traf", box("tfhd", 0, id), box("tfdt", 0, second * 1000), run);
  return concatBytes(box("moof", own), box("mdat", noise(5000, seed)));
}

const seconds = [0, 1, 2];
export const original: Uint8Array = header(track(1, 1), track(2, 1));
export const first: readonly Uint8Array[] = seconds.map((second) => fragment(1, second, 10 + second));
const second = seconds.map((at) => fragment(2, at, 20 + at));
export const blurred: readonly Uint8Array[] = seconds.map((at) => fragment(2, at, 30 + at));

const whole = ((): Recording => {
  const marks: Mark[] = [{ kind: "start", time: 1_790_000_100_000, unit: "seconds", evidence: "none" }];
  let offset = 0;
  const add = (bytes: Uint8Array, from: number, channel?: number): void => {
    const facts = { from: from * 1000, duration: channel === undefined ? 0 : 1000, offset, length: bytes.length };
    const fingerprint = fingerprintOf(bytes, bytes.length);
    marks.push({ kind: "segment", ...facts, fingerprint, digest: sha256(bytes), ...(channel && { channel }) });
    offset += bytes.length;
  };
  add(original, 0);
  for (const at of seconds) {
    add(first[at] as Uint8Array, at, 1);
    add(second[at] as Uint8Array, at, 2);
  }
  return { size: marks.length, marks: marks.map((mark, index) => ({ index, mark })), others: [] };
})();
/** The recording without the marks of its second channel. */
export const kept: Recording = selectMarks(whole, ({ mark }) => mark.kind === "segment" && mark.channel !== 2);

/** The redacted file: its own header, the original one, and interleaved fragments. */
export function redacted(own: Uint8Array, ...fragments: readonly Uint8Array[]): Uint8Array {
  return concatBytes(own, box("free", original), ...fragments);
}

export const changedHeader: Uint8Array = header(track(1, 1), track(2, 5));
export const interleaved: readonly Uint8Array[] = seconds.flatMap((at) => [
  first[at] as Uint8Array,
  blurred[at] as Uint8Array,
]);
export const good: Uint8Array = redacted(changedHeader, ...interleaved);

/** The size and root hash of the whole recording's marks, which the camera signs. */
export const head: RecordingHead = ((): RecordingHead => {
  const frontier = createFrontier();
  for (const { mark } of whole.marks) frontier.append(leafHash(encodeMark(mark)));
  return { size: frontier.size, rootHash: frontier.root() };
})();
