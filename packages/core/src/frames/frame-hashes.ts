/** The hash and time of each frame of a video. Signing, comparing and clipping all begin with them. */
import { concatBytes } from "../bytes.ts";
import { createSha256, type Hasher, sha256 } from "../crypto/index.ts";
import {
  type EntryPointKind,
  type Frame,
  type Interval,
  type Media,
  type MediaTrack,
  readUintBE,
} from "../media/media.ts";
import { removeCutFlag } from "../media/nal.ts";

/** A track's frames in decoding order. Times are the file's own, in milliseconds. */
export interface HashedTrack {
  readonly track: MediaTrack;
  readonly times: readonly number[];
  readonly durations: readonly number[];
  /** The offset in the file after each frame. */
  readonly endOffsets: readonly number[];
  entryPointAt(position: number): EntryPointKind;
  isHiddenAt(position: number): boolean;
  fingerprintAt(position: number): number;
  /** SHA-256 of the hashes of `count` frames, starting at `position`. */
  digestOf(position: number, count: number): Uint8Array;
}

/** How many frames' hashes are stored in one buffer (a page). */
const pageSize = 1024;
const entryKinds: readonly EntryPointKind[] = ["none", "clean", "open"];

/**
 * Hashes the frames of each of the video's tracks.
 * @param range in the file's milliseconds; frames outside it may be left out
 * @param isWanted the other tracks are returned without frames
 */
export async function hashFrames(
  media: Media,
  range?: Interval,
  isWanted = (_trackIndex: number): boolean => true,
): Promise<HashedTrack[]> {
  const tracks: ReturnType<typeof createHashedTrack>[] = [];
  const trackAt = (position: number): (typeof tracks)[number] => {
    tracks[position] ??= createHashedTrack(media.tracks[position] as MediaTrack);
    return tracks[position];
  };
  for await (const batch of media.frames(range))
    for (const frame of batch) if (isWanted(frame.track)) trackAt(frame.track).add(frame);
  return media.tracks.map((_, position) => trackAt(position));
}

function createHashedTrack(track: MediaTrack): HashedTrack & { add(frame: Frame): void } {
  const times: number[] = [];
  const durations: number[] = [];
  const endOffsets: number[] = [];
  /** Each page holds the hashes of its frames, followed by one byte of flags for each frame. */
  const pages: Uint8Array[] = [];
  const pageOf = (position: number): Uint8Array => pages[Math.floor(position / pageSize)] as Uint8Array;
  const flagsAt = (position: number): number => pageOf(position)[32 * pageSize + (position % pageSize)] as number;
  const scale = 1000 / track.timescale;
  let settings: Frame["settings"] | undefined;
  let settingsHash: Uint8Array = new Uint8Array();
  return {
    track,
    times,
    durations,
    endOffsets,
    add(frame) {
      if (frame.settings !== settings) {
        settingsHash = hashUnits([], frame.settings);
        settings = frame.settings;
      }
      const units = track.codec === "h265" && frame.entryPoint === "clean" ? removeCutFlag(frame.units) : frame.units;
      const position = times.length;
      if (position % pageSize === 0) pages.push(new Uint8Array(33 * pageSize));
      const page = pageOf(position);
      page.set(hashUnits(settingsHash, units), 32 * (position % pageSize));
      page[32 * pageSize + (position % pageSize)] = entryKinds.indexOf(frame.entryPoint) + (frame.isHidden ? 4 : 0);
      times.push(frame.time * scale);
      durations.push(frame.duration * scale);
      endOffsets.push(frame.endOffset);
    },
    entryPointAt: (position) => entryKinds[flagsAt(position) & 3] as EntryPointKind,
    isHiddenAt: (position) => flagsAt(position) > 3,
    fingerprintAt: (position) => new DataView(pageOf(position).buffer).getUint32(32 * (position % pageSize)),
    digestOf(position, count) {
      const parts: Uint8Array[] = [];
      for (let frameIndex = position; frameIndex < position + count; frameIndex += pageSize - (frameIndex % pageSize))
        parts.push(
          pageOf(frameIndex).subarray(
            32 * (frameIndex % pageSize),
            32 * Math.min(pageSize, (frameIndex % pageSize) + position + count - frameIndex),
          ),
        );
      return sha256(concatBytes(...parts));
    },
  };
}

/** The fingerprint of one audio frame, equal to what `HashedTrack.fingerprintAt` returns for it. */
export function fingerprintOfFrame({ settings, units }: Pick<Frame, "settings" | "units">): number {
  return readUintBE(hashUnits(hashUnits([], settings), units), 0, 4);
}

/** A buffer that collects short inputs, since each call of the hash function costs as much as hashing two kilobytes. */
const scratch = new Uint8Array(2048);
const scratchView = new DataView(scratch.buffer);

/** SHA-256 of the prefix followed by the units, each preceded by its length in four bytes. */
function hashUnits(prefix: ArrayLike<number>, units: readonly Uint8Array[]): Uint8Array {
  let hash: Hasher | undefined;
  let offset = prefix.length;
  scratch.set(prefix);
  for (const unit of units) {
    scratchView.setUint32(offset, unit.length);
    offset += 4;
    if (offset + unit.length + 4 <= scratch.length) {
      scratch.set(unit, offset);
      offset += unit.length;
      continue;
    }
    hash ??= createSha256();
    hash.update(scratch.subarray(0, offset));
    hash.update(unit);
    offset = 0;
  }
  if (hash === undefined) return sha256(scratch.subarray(0, offset));
  if (offset > 0) hash.update(scratch.subarray(0, offset));
  return hash.digest();
}
