/** Reads as little of a recording in the vault as a clip needs. */
import {
  type Content,
  concatBytes,
  type ProofFile,
  type SegmentMark,
  type Span,
  segmentsOf,
  selectMarks,
} from "@attestry/core";

/** Milliseconds before a range in which its key frame is looked for. */
const lookBack = 120_000;

/**
 * What a clip of the range is cut from. A video is cut by its frames, unless the recording has a gap before the range
 * ends: the video's clock may then differ from the strip. Otherwise it is the header and the segments near the range, as
 * a part with its own content, so that the rest is not read.
 */
export function around(whole: ProofFile, content: Content, range: Span): readonly [ProofFile, Content] {
  const { frames, ...proof } = whole;
  const hasGap = proof.recording?.marks.some(({ mark }) => mark.kind === "gap" && mark.from < range.to * 1000);
  if (proof.recording === undefined || (frames !== undefined && !hasGap)) return [whole, content];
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
export function inBlocks({ size, read }: Content): Content {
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
