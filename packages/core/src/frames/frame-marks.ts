/**
 * The leaves of the tree of a video's frames (docs/format/recording.md, "Frames"): its head, its runs, its
 * milestones, and where its tracks are trimmed. Times are whole milliseconds since the video's first picture.
 */
import { asArray, asBytes, asInteger, type CborValue, decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { AttestryError } from "../errors.ts";
import { type EntryPointKind, type MediaTrack, maxFrames, maxTracks } from "../media/media.ts";
import { unchangedShape } from "../media/picture-shape.ts";
import type { ClipLayout, FrameTree } from "../recording/frame-tree.ts";

export interface FramesHead {
  /** The time in the signed file that corresponds to time 0 of the marks. */
  readonly origin: number;
  /** The time at which the last frame that is shown ends. */
  readonly duration: number;
  /** The track of channel n is `tracks[n - 1]`. `view` is the SHA-256 of `Track.view`. */
  readonly tracks: readonly Pick<MediaTrack, "kind" | "codec" | "view" | "playback">[];
}

/** Consecutive frames of a track, about a second long. Decoding a run never needs frames of a later run. */
export interface FrameRun {
  readonly channel: number;
  /** The run's position among its channel's runs, from 0. */
  readonly number: number;
  readonly from: number;
  readonly duration: number;
  /** Whether a decoder can begin at the run's first frame. */
  readonly entryPoint: EntryPointKind;
  /** The first four bytes of its first frame's hash. */
  readonly fingerprint: number;
  /** SHA-256 of its frames' hashes. */
  readonly digest: Uint8Array;
  /** When each frame is shown, in decoding order. */
  readonly times: readonly number[];
}

/** The hash of a prefix of the signed file. Milestones locate the damage in a file whose index of frames is lost. */
export interface Milestone {
  /** The prefix's length in bytes. */
  readonly length: number;
  /** All frames before this time are within the prefix. */
  readonly time: number;
  /** The first 16 bytes of the prefix's SHA-256. */
  readonly digest: Uint8Array;
}

export interface SignedRun extends FrameRun {
  /** The run's leaf index in the tree. */
  readonly index: number;
  /** Whether the recording hides the run, because its track's edit list ends before it. */
  readonly isTrimmed: boolean;
}

export interface SignedFrames extends FramesHead {
  /** The runs that the proof has, for each channel in order. */
  readonly runs: readonly (readonly SignedRun[])[];
  readonly milestones: readonly Milestone[];
  /** Maps the file's tracks and times to the original recording's. The file may be a clip of it. */
  readonly layout: ClipLayout;
}

const errorCode = "MALFORMED_PROOF_FILE";
const trackKinds = ["picture", "sound", "data"] as const;
const codecs = ["other", "h264", "h265", "aac"] as const;
const entryKinds = ["none", "clean", "open"] as const;

export function runEndOf({ from, duration }: FrameRun): number {
  return from + duration;
}

export function encodeFramesHead({ origin, duration, tracks }: FramesHead): Uint8Array {
  const encodedTracks = tracks.map(({ kind, codec, view, playback: { rotation, isOff, shape } }) => [
    ...[trackKinds.indexOf(kind), codecs.indexOf(codec), view],
    ...[rotation, Number(isOff)],
    ...(shape.stretch === unchangedShape.stretch && shape.area === unchangedShape.area
      ? []
      : [shape.stretch, shape.area]),
  ]);
  return encodeCbor([0, origin, duration, encodedTracks]);
}

export function encodeRun(run: FrameRun): Uint8Array {
  const { channel, number, from, duration, entryPoint, fingerprint, digest, times } = run;
  const evenlySpaced = evenlySpacedTimes(from, duration, times.length);
  const isEven = times.every((time, index) => Math.abs(time - (evenlySpaced[index] as number)) <= 1);
  const deltas = isEven ? [] : times.flatMap((time, index) => encodeTimeDelta(time - (times[index - 1] ?? from)));
  const fields = [channel, number, from, duration, times.length, entryKinds.indexOf(entryPoint), fingerprint, digest];
  return encodeCbor([1, ...fields, Uint8Array.from(deltas)]);
}

export function encodeMilestones(milestones: readonly Milestone[]): Uint8Array {
  return encodeCbor([2, milestones.map(({ length, time, digest }) => [length, time, digest])]);
}

/** @param firstRuns the first trimmed run of each channel that has one */
export function encodeTrimmed(firstRuns: readonly FrameRun[]): Uint8Array {
  return encodeCbor([3, firstRuns.map(({ channel, number }) => [channel, number])]);
}

function evenlySpacedTimes(from: number, duration: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => from + (index * duration) / count);
}

/**
 * Encodes a signed difference of times as a zigzag varint (0, -1, 1, … become 0, 1, 2, …), in groups of seven bits with
 * the lowest first.
 */
function encodeTimeDelta(delta: number): number[] {
  const bytes: number[] = [];
  let rest = delta < 0 ? -2 * delta - 1 : 2 * delta;
  for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128));
  return [...bytes, rest];
}

function parseTimes(deltas: Uint8Array, from: number): number[] {
  const times: number[] = [];
  let value = 0;
  let weight = 1;
  for (const byte of deltas) {
    value += (byte & 127) * weight;
    weight *= 128;
    if (byte > 127) continue;
    times.push((times.at(-1) ?? from) + (value % 2 === 1 ? -(value + 1) / 2 : value / 2));
    value = 0;
    weight = 1;
  }
  return weight === 1 && times.every(Number.isSafeInteger) ? times : throwMalformed();
}

/**
 * Parses the tree's leaves. Marks of a kind that this version does not know are skipped. @throws MALFORMED_PROOF_FILE
 */
export function parseSignedFrames({ leaves, layout }: FrameTree): SignedFrames {
  const marks = leaves.map(({ index, bytes }) => ({
    index,
    fields: asMarkList(decodeCbor(bytes, { code: errorCode })),
  }));
  const [kind, origin, duration, encodedTracks] = marks[0]?.fields ?? [];
  const tracks = asMarkList(encodedTracks).map((track) => {
    const [trackKind, codec, view, rotation, isOff, stretch = unchangedShape.stretch, area = unchangedShape.area] =
      asMarkList(track);
    const shape = { stretch: asMarkNumber(stretch), area: asMarkNumber(area) };
    return {
      kind: oneOf(trackKinds, trackKind),
      codec: oneOf(codecs, codec),
      view: asBytes(view, "A track's view", errorCode, 32),
      playback: { rotation: asMarkNumber(rotation), isOff: oneOf([false, true], isOff), shape },
    };
  });
  if (kind !== 0 || tracks.length > maxTracks || layout?.channels.some((channel) => channel > tracks.length))
    throwMalformed();
  const runs = tracks.map((): SignedRun[] => []);
  const budget = { frames: maxFrames };
  const listOfKind = (markKind: number): CborValue[][] =>
    asMarkList(marks.find(({ fields }) => fields[0] === markKind)?.fields[1] ?? []).map(asMarkList);
  const firstTrimmedByChannel = new Map(
    listOfKind(3).map(([channel, number]) => [asMarkNumber(channel), asMarkNumber(number)]),
  );
  for (const { index, fields } of marks) {
    if (fields[0] !== 1) continue;
    const run = parseRun(fields, budget);
    const channelRuns = runs[run.channel - 1];
    if (channelRuns === undefined || run.number <= (channelRuns.at(-1)?.number ?? -1)) throwMalformed();
    const isAfterEnd = run.number > 0 && run.from >= asMarkNumber(duration) && tracks[run.channel - 1]?.kind !== "data";
    const firstTrimmed = firstTrimmedByChannel.get(run.channel);
    const isTrimmed = firstTrimmed === undefined ? isAfterEnd : run.number >= firstTrimmed;
    channelRuns.push(Object.assign(run, { index, isTrimmed })); // a spread would take much more memory for each run
  }
  const milestones = listOfKind(2).map(([length, time, digest]) => {
    return {
      length: asMarkNumber(length),
      time: asMarkNumber(time),
      digest: asBytes(digest, "A milestone's hash", errorCode, 16),
    };
  });
  const defaultLayout = {
    channels: tracks.map((_, index) => index + 1),
    pieces: [{ file: asMarkNumber(origin), source: 0 }],
  };
  return {
    origin: asMarkNumber(origin),
    duration: asMarkNumber(duration),
    tracks,
    runs,
    milestones,
    layout: layout ?? defaultLayout,
  };
}

function parseRun(fields: readonly CborValue[], budget: { frames: number }): FrameRun {
  const [, channel, number, start, length, rawCount, entry, fingerprint, digest, rawDeltas] = fields;
  const from = asMarkNumber(start, Number.MIN_SAFE_INTEGER);
  const duration = asMarkNumber(length);
  const count = asMarkNumber(rawCount, 1);
  const deltas = asBytes(rawDeltas, "A run's times", errorCode);
  budget.frames -= count;
  if (budget.frames < 0) throwMalformed();
  const times = deltas.length === 0 ? evenlySpacedTimes(from, duration, count) : parseTimes(deltas, from);
  if (fields.length !== 10 || times.length !== count) throwMalformed();
  return {
    channel: asMarkNumber(channel, 1),
    number: asMarkNumber(number),
    from,
    duration,
    times,
    entryPoint: oneOf(entryKinds, entry),
    fingerprint: asMarkNumber(fingerprint),
    digest: asBytes(digest, "A run's hash", errorCode, 32),
  };
}

const asMarkList = (value: CborValue | undefined): CborValue[] => asArray(value, "A mark of frames", errorCode);
const asMarkNumber = (value: CborValue | undefined, min = 0): number =>
  asInteger(value, "A mark's number", errorCode, min);

function oneOf<T>(values: readonly T[], value: CborValue | undefined): T {
  return values[asMarkNumber(value)] ?? throwMalformed();
}

function throwMalformed(): never {
  throw new AttestryError(errorCode, "The marks of the frames contradict their format.");
}

export interface SignedTrack {
  /** The track's number in the recording, starting at 1. */
  readonly channel: number;
  readonly kind: MediaTrack["kind"];
}

/** How long the recording plays, in seconds. @throws MALFORMED_PROOF_FILE */
export function durationOf(frames: FrameTree): number {
  return parseSignedFrames({ ...frames, leaves: frames.leaves.slice(0, 1) }).duration / 1000;
}

/** The tracks of the file that the proof is for, in its order. @throws MALFORMED_PROOF_FILE */
export function tracksOf(frames: FrameTree): SignedTrack[] {
  const { tracks, layout } = parseSignedFrames({ ...frames, leaves: frames.leaves.slice(0, 1) });
  return layout.channels.map((channel) => ({ channel, kind: (tracks[channel - 1] as MediaTrack).kind }));
}
