/**
 * A video's tracks and frames in a form that does not depend on its container (docs/format/recording.md, "Frames").
 * The readers are strict: what they cannot read exactly is reported as damage, never guessed.
 */

/**
 * The bytes from `from` up to `to`; fewer only at the end of the content. With `isTransient`, the caller promises to use
 * them only until its next read, and needs nothing before `from` again unless the file's frames are out of order.
 */
export type ReadRange = (from: number, to: number, isTransient?: boolean) => Promise<Uint8Array>;

/** @param read takes only ranges within the content */
export function boundedReaderOf({ size, read }: { readonly size: number; readonly read: ReadRange }): ReadRange {
  return async (from, to) => (from >= size || from >= to ? new Uint8Array() : read(from, Math.min(to, size)));
}

export type TrackKind = "picture" | "sound" | "data";

export interface MediaTrack {
  readonly kind: TrackKind;
  /**
   * Only codecs whose frames are stored differently in each container have a name here. The frames of "other" codecs
   * are used unchanged.
   */
  readonly codec: "h264" | "h265" | "aac" | "other";
  /** Ticks a second. */
  readonly timescale: number;
  /** All that the container tells a player about the track, such as its size and rotation. */
  readonly view: Uint8Array;
  readonly playback: Playback;
  /** Whether it is a track of subtitles or other text, which players may draw over the picture. */
  readonly isText?: boolean | undefined;
  /** The shortest length that the container declares for the track or the whole file, in milliseconds. */
  readonly declaredDurationMs?: number | undefined;
  /** Set for uncompressed sound, whose samples are too small to be frames themselves. */
  readonly pcm?: Pcm | undefined;
  /** Set for sound whose frames a transport stream packs together. */
  readonly soundFormat?: SoundFormat | undefined;
}

/** `mpeg`: MP2 or MP3. */
export type SoundFormat = "mpeg" | "ac3";

export interface Pcm {
  /** Samples a second. */
  readonly rate: number;
  /** Bytes of one sample of all channels together. */
  readonly bytesPerSample: number;
  readonly samplesPerFrame: number;
}

/** Uncompressed sound is grouped into frames of 10 milliseconds. */
export function pcmOf(rate: number, bytesPerSample: number): Pcm {
  return { rate, bytesPerSample, samplesPerFrame: Math.ceil(rate / 100) };
}

/** The part of a track's view that can be compared between containers. */
export interface Playback {
  /** Whole degrees by which a picture is rotated counter-clockwise, from 0 to 359; 360 more if it is mirrored first. */
  readonly rotation: number;
  /** Whether the track is disabled, or its volume is 0. */
  readonly isOff: boolean;
  readonly shape: PictureShape;
}

/** How a container changes a picture's own shape, in thousandths. Both are 1000 if it does not. */
export interface PictureShape {
  /** The factor by which the width is stretched against the height. */
  readonly stretch: number;
  /** The share of the picture that is not cropped away. */
  readonly area: number;
}

export function rotationOf(degrees: number, isMirrored: boolean): number {
  return (((Math.round(degrees) % 360) + 360) % 360) + (isMirrored ? 360 : 0);
}

/**
 * Whether a decoder can begin at a frame. `clean`: it always can. `open`: it can at the beginning of a file, and then
 * skips the following frames that refer to earlier ones. `none`: it cannot.
 */
export type EntryPointKind = "none" | "clean" | "open";

export interface Frame {
  /** Position in `Media.tracks`. */
  readonly track: number;
  /** When the frame is shown, in the track's ticks. */
  readonly time: number;
  /** Ticks; 0 if the container does not say. */
  readonly duration: number;
  readonly entryPoint: EntryPointKind;
  /** Whether the container tells players to skip the frame. */
  readonly isHidden: boolean;
  /** The decoder's settings in force. The same array until they change. */
  readonly settings: readonly Uint8Array[];
  /** The NAL units of H.264 and H.265; the whole frame of any other codec. */
  readonly units: readonly Uint8Array[];
  /** The offset in the file after its last byte. */
  readonly endOffset: number;
}

export type FramePayload = Pick<Frame, "entryPoint" | "settings" | "units">;

/** The flaws that a reader has found so far. The list is complete once all frames were read. */
export interface MediaFlaws {
  /** Some frames could not be read, or the file ends early. */
  isDamaged: boolean;
  /** The file has content beside its tracks: a cover picture, an attached file, or a stream that no table lists. */
  hasAttachment: boolean;
  /** A byte is in two samples, or in a sample and a table; or a player may take another size for a sample. */
  isInconsistent?: boolean;
  /** A transport stream's decoding times step back, so that some times occur twice. */
  stepsBack?: boolean;
}

export interface Media<T extends MediaTrack = MediaTrack> {
  /** A transport stream adds its tracks as it is read. */
  readonly tracks: readonly T[];
  readonly flaws: MediaFlaws;
  /**
   * The frames in batches, those of each track in decoding order. A batch's bytes are valid until the next is asked for.
   * @param range a hint, in the file's milliseconds: frames outside it may be left out
   */
  frames(range?: Interval): AsyncIterable<readonly Frame[]>;
}

export interface Interval {
  readonly from: number;
  readonly to: number;
}

/**
 * The limit on the number of frames: more than a day of picture and sound. It keeps a crafted index from exhausting
 * memory.
 */
export const maxFrames = 8_000_000;
export const maxTracks = 64;

/** Thrown inside a reader where the file breaks its format. Whoever uses the reader turns it into a finding. */
export class UnreadableError extends Error {}

/** A big-endian number. @throws UnreadableError */
export function readUintBE(bytes: Uint8Array, offset: number, length: number): number {
  if (offset + length > bytes.length) throw new UnreadableError();
  let value = 0;
  for (let i = offset; i < offset + length; i++) value = value * 256 + (bytes[i] as number);
  return value;
}

/** Big-endian numbers of `length` bytes each. */
export function encodeUintsBE(length: number, values: ArrayLike<number>): Uint8Array {
  const bytes = new Uint8Array(length * values.length);
  for (let index = 0; index < values.length; index++) {
    let rest = values[index] as number;
    for (let offset = (index + 1) * length - 1; offset >= index * length; offset--, rest = Math.floor(rest / 256))
      bytes[offset] = rest;
  }
  return bytes;
}

/** Yields frames until the file becomes unreadable, and then records the damage instead of throwing. */
export async function* readUntilDamage(
  batches: AsyncIterable<readonly Frame[]>,
  flaws: MediaFlaws,
): AsyncGenerator<readonly Frame[]> {
  let count = 0;
  try {
    for await (const batch of batches) {
      count += batch.length;
      if (count > maxFrames) throw new UnreadableError();
      yield batch;
    }
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    flaws.isDamaged = true;
  }
}

/** Undefined if `parse` finds the bytes unreadable. */
export function ifReadable<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof UnreadableError) return undefined;
    throw error;
  }
}

/** Undefined if `read` finds the file unreadable. */
export async function ifReadableAsync<T>(read: () => Promise<T>): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof UnreadableError) return undefined;
    throw error;
  }
}
