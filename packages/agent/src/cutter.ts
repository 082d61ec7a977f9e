/** Cuts content into segments as it comes, and takes each one's thumbprint. */
import { createHash, type Hash } from "node:crypto";
import { fingerprintOf, type SegmentMark } from "@attestry/core";

/** How segments are cut: every so many milliseconds, or bytes. */
export interface SegmentSize {
  readonly unit: "seconds" | "bytes";
  /** Milliseconds or bytes. */
  readonly size: number;
  /** Ends a segment after so many pieces, if it did not end before: for messages, of which each is a piece. */
  readonly pieces?: number | undefined;
}

/** Content as a source gives it. */
export interface Piece {
  readonly bytes: Uint8Array;
  /** Milliseconds since the recording's start at which it begins, where the content itself tells; else it is when it came. */
  readonly at?: number | undefined;
  /** Of what is timed by when it came: milliseconds since the start that it reaches to by its own times, since it may come more quickly than it plays. */
  readonly notBefore?: number | undefined;
  /** Whether a segment must not end here, since a player could not begin with what follows. */
  readonly isPartial?: boolean | undefined;
  /** Whether a player needs it before anything else of the source: it is a segment of its own, which takes no time. */
  readonly isHeader?: boolean | undefined;
  /** Of a video whose tracks are signed apart, from 1 on: a segment holds one of them, and all have segments for the same time. */
  readonly channel?: number | undefined;
}

export interface Cutter {
  /** Bytes of all segments that have ended. */
  readonly offset: number;
  /** Milliseconds: where the next segment begins. */
  readonly from: number;
  add(piece: Piece, at: number): void;
  /** Ends the segment if its time is over. */
  tick(at: number): void;
  /** Ends the segment, if there is anything in it. */
  end(at: number): void;
  /** Goes on at a later time: nothing came before it. */
  skipTo(at: number): void;
}

/** A second's worth of the fastest cameras; with it a segment in which something changed still names a narrow span. */
const longest = 4 * 1024 * 1024;
const fingerprinted = 1024;

/**
 * @param onSegment is told each segment when the content up to its end is in `running`
 * @param scale how many times as long as usual the next segment may be
 */
export function createCutter(
  { unit, size, pieces = Number.POSITIVE_INFINITY }: SegmentSize,
  running: Hash,
  start: { readonly offset: number; readonly from: number },
  onSegment: (segment: SegmentMark) => void,
  scale: () => number,
): Cutter {
  let { offset, from } = start;
  let hash = createHash("sha256");
  let head = new Uint8Array();
  let length = 0;
  let count = 0;
  let isWithin = false;
  /** Of the time that a segment may lack: a player's units seldom take exactly as long as it does. */
  let slack = 0;
  let channel: number | undefined;
  /** Channels that have a segment which begins at that time. */
  const round = { from, channels: new Set<number>() };
  const mostBytes = (): number => scale() * (unit === "bytes" ? size : longest);

  function begin(next: number | undefined): void {
    channel = next;
    if (next === undefined) return;
    if (round.channels.has(next)) round.channels.clear();
    if (round.channels.size === 0) round.from = from;
    round.channels.add(next);
  }

  function take(bytes: Uint8Array): void {
    if (head.length < fingerprinted) head = Buffer.concat([head, bytes.subarray(0, fingerprinted - head.length)]);
    hash.update(bytes);
    running.update(bytes);
    length += bytes.length;
  }

  function end(at: number): void {
    if (length === 0) return;
    const start = channel === undefined ? from : round.from;
    const duration = Math.max(0, Math.round(at) - start);
    const digest = new Uint8Array(hash.digest());
    const segment: SegmentMark = {
      ...{ kind: "segment", from: start, duration, offset, length, digest, channel },
      fingerprint: fingerprintOf(head, length),
    };
    offset += length;
    from = Math.max(from, start + duration);
    hash = createHash("sha256");
    [head, length, count] = [new Uint8Array(), 0, 0];
    onSegment(segment);
  }

  function tick(at: number): void {
    if (!isWithin && unit === "seconds" && at - from >= scale() * size - slack) end(at);
  }

  return {
    get offset() {
      return offset;
    },
    get from() {
      return from;
    },
    add({ bytes, at: start, isPartial = false, isHeader = false, channel: next }, at) {
      if (start !== undefined) tick(at);
      if (bytes.length > 0 && next !== channel) end(at);
      for (let rest = bytes; rest.length > 0; ) {
        if (length === 0) begin(next);
        const limit = mostBytes();
        const taken = rest.subarray(0, Math.max(0, limit - length));
        take(taken);
        rest = rest.subarray(taken.length);
        if (length >= limit) end(at);
      }
      if (isPartial) slack = size / 4;
      if (bytes.length > 0) isWithin = isPartial;
      count += 1;
      if (isHeader) end(from);
      else if (next !== undefined && !isPartial) end(at);
      else if (count >= pieces) end(at);
      else if (start === undefined) tick(at);
    },
    tick,
    end,
    skipTo(at) {
      from = Math.max(from, Math.round(at));
      round.channels.clear();
    },
  };
}
