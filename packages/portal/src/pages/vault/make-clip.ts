/** Cuts a clip out of a recording in the vault. It is made and checked in the browser, from ranges of the content. */
import {
  type Content,
  concatBytes,
  type ProofFile,
  parseProofFile,
  type SegmentMark,
  type Span,
  segmentsOf,
  selectMarks,
} from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { hashFile } from "../../hash/hash-file.ts";
import { timeText } from "../../parts/recording/positions.ts";
import { readRange } from "../../verify/recording.ts";
import { addressOf, fileName, receive } from "./receive.ts";

export interface ClipWish {
  /** The proof file of the whole recording. */
  readonly proof: Uint8Array;
  /** Seconds. */
  readonly range: Span;
}

export interface MadeClip {
  readonly name: string;
  readonly content: Blob;
  /** SHA-256, hexadecimal. */
  readonly hash: string;
  readonly proof: Uint8Array;
  /** The seconds from its first frame to its last. */
  readonly span: Span;
  readonly isWidened: boolean;
}

interface Clipping {
  readonly vault: VaultClient;
  readonly object: VaultObject;
  readonly purpose: string;
  readonly signal: AbortSignal;
}

/**
 * Resolves once the export is in the custody record, with the clip's seconds and hash after the purpose.
 * @throws USAGE when nothing was recorded in the range; VERIFY_DIGEST; UNAVAILABLE_SERVER
 */
export async function exportClip({ vault, object, purpose, signal }: Clipping, wish: ClipWish): Promise<MadeClip> {
  const { clipRecording } = await import("@attestry/core/frames");
  const address = addressOf(object, purpose);
  const whole = inBlocks({ size: object.size, read: (from, to) => readRange(address, from, to, signal) });
  const clip = await clipRecording(...around(parseProofFile(wish.proof), whole, wish.range), wish.range);
  const content = await receive(clip.bytes(), signal, () => {});
  const hash = await hashFile(content, { signal, onBytes: () => {} });
  const span = {
    from: Math.min(...clip.parts.map(({ from }) => from)),
    to: Math.max(...clip.parts.map(({ to }) => to)),
  };
  const note = ` [clip ${timeText(span.from, "en")}-${timeText(span.to, "en")}, SHA-256 ${hash}]`;
  // The event is in the log before the first byte comes. The rest is not needed.
  for await (const _ of await vault.export(object.id, shortened(purpose, maxPurpose - note.length) + note)) break;
  const seconds = `-${Math.floor(span.from)}s-${Math.ceil(span.to)}s`;
  const name = fileName(object).replace(/\.\w+$/, (extension) => seconds + (clip.extension ?? extension));
  return { name, content, hash, proof: clip.proof, span, isWidened: clip.isWidened };
}

const maxPurpose = 512;

function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1).toWellFormed()}…`;
}

/** Milliseconds before a range in which its key frame is looked for. */
const lookBack = 120_000;

/** The header and the segments near the range, as a part with its own content, so that the rest is not read. */
function around(proof: ProofFile, content: Content, range: Span): readonly [ProofFile, Content] {
  if (proof.recording === undefined || proof.frames !== undefined) return [proof, content];
  const isNear = ({ offset, from, duration }: SegmentMark): boolean =>
    offset === 0 || (from <= range.to * 1000 && from + duration >= range.from * 1000 - lookBack);
  const chosen = segmentsOf(proof.recording).filter(isNear);
  const [first, second] = chosen;
  const last = chosen.at(-1);
  if (first === undefined || second === undefined || last === undefined) return [proof, content];
  const skipped = second.offset - first.length;
  const isKept = (offset: number): boolean => offset === 0 || (offset >= second.offset && offset <= last.offset);
  const recording = selectMarks(proof.recording, ({ mark }) => mark.kind === "segment" && isKept(mark.offset));
  const size = last.offset + last.length - skipped;
  const read: Content["read"] = async (from, to) => {
    const [split, end] = [Math.max(from, Math.min(to, first.length)), Math.min(to, size)];
    return concatBytes(await content.read(from, split), await content.read(split + skipped, end + skipped));
  };
  return [
    { ...proof, recording },
    { size, read },
  ];
}

const blockLength = 2 * 1024 * 1024;
const keptBlocks = 8;

/** A video is read in many small parts. They are served from a few large requests. */
function inBlocks({ size, read }: Content): Content {
  const blocks = new Map<number, Promise<Uint8Array>>();
  function blockAt(start: number): Promise<Uint8Array> {
    const block = blocks.get(start) ?? read(start, Math.min(size, start + blockLength));
    blocks.set(start, block);
    if (blocks.size > keptBlocks) blocks.delete(blocks.keys().next().value as number);
    return block;
  }
  return {
    size,
    async read(from, to) {
      const parts: Uint8Array[] = [];
      for (let at = from; at < Math.min(to, size); at += parts.at(-1)?.length ?? 0) {
        const start = at - (at % blockLength);
        parts.push((await blockAt(start)).subarray(at - start, to - start));
      }
      return concatBytes(...parts);
    },
  };
}
