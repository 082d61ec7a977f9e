/** For tests: a recording of given content, cut into segments of `length` bytes that last one second each. */
import {
  type Content,
  createFrontier,
  encodeMark,
  fingerprintOf,
  leafHash,
  type Mark,
  type Recording,
  type RecordingHead,
  type StartMark,
  sha256,
} from "../src/index.ts";

export interface TestRecording {
  readonly content: Uint8Array;
  readonly recording: Recording;
  readonly head: RecordingHead;
}

export function testRecording(
  content: Uint8Array,
  length: number,
  unit: "seconds" | "bytes" = "seconds",
  start: Partial<StartMark> = {},
): TestRecording {
  const marks: Mark[] = [
    { kind: "start", time: 1_790_000_000_000, unit, evidence: "none", previous: undefined, after: undefined, ...start },
  ];
  let from = 0;
  for (let offset = 0; offset < content.length; offset += length) {
    const bytes = content.subarray(offset, offset + length);
    const facts = { from, duration: 1000, offset, length: bytes.length };
    marks.push({ kind: "segment", ...facts, fingerprint: fingerprintOf(bytes, bytes.length), digest: sha256(bytes) });
    from += 1000;
  }
  marks.push({ kind: "end", from, offset: content.length, reason: "input" });
  const frontier = createFrontier();
  for (const mark of marks) frontier.append(leafHash(encodeMark(mark)));
  const recording = { size: marks.length, marks: marks.map((mark, index) => ({ index, mark })), others: [] };
  return { content, recording, head: { size: frontier.size, rootHash: frontier.root() } };
}

export function contentOf(...parts: readonly Uint8Array[]): Content & { readonly bytes: Uint8Array } {
  const bytes = new Uint8Array(Buffer.concat(parts));
  return { size: bytes.length, read: async (from, to) => bytes.subarray(from, to), bytes };
}

/** Pseudo-random bytes, the same for the same seed, in which no stretch repeats. */
export function noise(length: number, seed = 1): Uint8Array {
  const bytes = new Uint8Array(length);
  let state = seed;
  for (let at = 0; at < length; at++) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    bytes[at] = state >>> 24;
  }
  return bytes;
}
