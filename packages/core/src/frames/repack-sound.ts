/**
 * A transport stream packs several frames of MP2, MP3 or AC-3 together, and is signed by those packets; other
 * containers keep each frame apart. So a file's sound is split into frames and repacked as in the recording. No byte is
 * added or lost: a wrong guess only makes a run fail its comparison.
 */
import { concatBytes, equalBytes } from "../bytes.ts";
import type { Frame, Media, MediaTrack, SoundFormat } from "../media/media.ts";
import { parseSoundHeader, soundHeaderLength } from "../media/sound-frames.ts";
import { maxDriftMs, soundToleranceMs } from "./find-changes.ts";
import { fingerprintOfFrame, type HashedTrack, hashFrames } from "./frame-hashes.ts";
import type { SignedFrames, SignedRun } from "./frame-marks.ts";

/** The largest length in bytes that an audio packet can declare (ISO 13818-1 §2.4.3.7). */
const maxPacketBytes = 65_535;

export interface OriginalAndRepacked {
  readonly tracks: HashedTrack[];
  /** The same tracks with their sound packed as in the recording; undefined if there is no such sound. */
  readonly repackedTracks: HashedTrack[] | undefined;
}

/** Hashes a video's frames as they are and repacked, in one reading. */
export async function hashOriginalAndRepacked(video: Media, signedFrames: SignedFrames): Promise<OriginalAndRepacked> {
  const repackers: (Repacker | undefined)[] = [];
  const toCopyTrack = (frame: Frame): Frame => ({ ...frame, track: 2 * frame.track + 1 });
  // Each track is followed by its repacked copy, which is empty for other codecs.
  const allTracks = await hashFrames({
    flaws: video.flaws,
    get tracks() {
      return video.tracks.flatMap((track) => [track, track]);
    },
    async *frames() {
      for await (const batch of video.frames()) {
        yield batch.flatMap((frame) => {
          const { soundFormat, timescale } = video.tracks[frame.track] as MediaTrack;
          if (soundFormat !== undefined)
            repackers[frame.track] ??= createRepacker(soundFormat, timescale, signedFrames);
          return [{ ...frame, track: 2 * frame.track }, ...(repackers[frame.track]?.add(frame).map(toCopyTrack) ?? [])];
        });
      }
      yield repackers.flatMap((repacker) => repacker?.flush().map(toCopyTrack) ?? []);
    },
  });
  const tracks = allTracks.filter((_, trackIndex) => trackIndex % 2 === 0);
  const repacked = tracks.map((track, trackIndex) =>
    repackers[trackIndex] ? (allTracks[2 * trackIndex + 1] as HashedTrack) : track,
  );
  return { tracks, repackedTracks: repackers.length > 0 ? repacked : undefined };
}

interface Repacker {
  add(packet: Frame): Frame[];
  flush(): Frame[];
}

function createRepacker(format: SoundFormat, timescale: number, signedFrames: SignedFrames): Repacker {
  const queue: Frame[] = [];
  const ticksPerMs = timescale / 1000;
  let queuedBytes: number = 0;
  let partialFrame: Frame | undefined;
  let ac3Box: Uint8Array | undefined;
  let packNext: Packer | undefined;

  /** Queues the frames in a packet. The last may end in the next packet. */
  function split(packet: Frame): void {
    const carriedBytes = partialFrame?.units[0] ?? new Uint8Array();
    const bytes = concatBytes(carriedBytes, ...packet.units);
    let offset = 0;
    let time = partialFrame?.time ?? packet.time;
    let usesPacketTime = false;
    const isHidden = packet.isHidden || partialFrame?.isHidden === true;
    for (partialFrame = undefined; offset < bytes.length;) {
      if (offset >= carriedBytes.length && !usesPacketTime) {
        time = packet.time;
        usesPacketTime = true;
      }
      const header = parseSoundHeader(format, bytes.subarray(offset, offset + soundHeaderLength));
      const length = header?.frameLength ?? Math.max(soundHeaderLength, bytes.length - offset);
      const duration = (header?.durationSeconds ?? 0) * timescale;
      const frame = { ...packet, time, duration, isHidden, units: [bytes.subarray(offset, offset + length)] };
      if (offset + length > bytes.length) partialFrame = frame;
      else {
        ac3Box ??= header?.dac3Box;
        queue.push(frame);
        queuedBytes += length;
      }
      offset += length;
      time += duration;
    }
  }

  function emitPackets(reserveBytes: number): Frame[] {
    const packets: Frame[] = [];
    while (queue.length > 0 && queuedBytes >= reserveBytes) {
      packNext ??= createPacker(
        queue,
        candidateSettingsOf((queue[0] as Frame).settings, ac3Box),
        ticksPerMs,
        signedFrames,
      );
      const packet = packNext();
      packets.push(packet);
      queuedBytes -= packet.units[0]?.length ?? 0;
    }
    return packets;
  }

  return {
    add(packet) {
      split(packet);
      return emitPackets(maxPacketBytes);
    },
    flush() {
      if (partialFrame !== undefined) queue.push(partialFrame);
      return emitPackets(Number.NEGATIVE_INFINITY);
    },
  };
}

/**
 * The candidate decoder settings with which the recording may have signed this sound. Only an MP4 has `dac3`, which
 * repeats AC-3's header.
 */
function candidateSettingsOf(frameSettings: Frame["settings"], ac3Box: Uint8Array | undefined): Frame["settings"][] {
  return ac3Box !== undefined && frameSettings.every((setting) => equalBytes(setting, ac3Box))
    ? [[], [ac3Box]]
    : [frameSettings];
}

/** Removes the frames of the next packet from the queue, and returns that packet. */
type Packer = () => Frame;

/** A signed run, and the one after it. */
interface LinkedRun {
  readonly run: SignedRun;
  readonly next: LinkedRun | undefined;
}

/**
 * Groups frames into the recording's packets. The signed times give the number of frames in each packet of a run, and
 * the fingerprints show where a run begins.
 * @param queue single frames: at least one, and more than a packet holds unless the track ends
 * @param ticksPerMs the track's ticks per millisecond
 */
function createPacker(
  queue: Frame[],
  settingsCandidates: Frame["settings"][],
  ticksPerMs: number,
  signedFrames: SignedFrames,
): Packer {
  const channels = signedFrames.runs
    .filter((_, trackIndex) => signedFrames.tracks[trackIndex]?.kind !== "picture")
    .map(linkRuns);
  const runsByFingerprint = Map.groupBy(channels.flat(), ({ run }) => run.fingerprint);
  const [first, second] = queue as [Frame, Frame | undefined];
  const spans = channels.flat().map((linkedRun) => packetSpanMsOf(linkedRun, 0) * ticksPerMs);
  const counts = new Set([1, ...spans.map((span) => Math.round(span / first.duration)).filter(Number.isFinite)]);
  // The track's first frame may have been lengthened, so that all tracks begin together.
  if (second !== undefined && Math.abs(second.time - first.duration - first.time) <= maxDriftMs * ticksPerMs)
    queue[0] = { ...first, time: second.time - first.duration };
  let expectedRuns = channels.flatMap((runs) => runs[0] ?? []);
  let current: { readonly linkedRun: LinkedRun; readonly position: number } | undefined;
  let settings = settingsCandidates[0] ?? [];
  let shift = Number.NaN;
  /** How many more bytes may be hashed in the search for a run, so that an unrelated video fails quickly. */
  let hashBudget = 32 * 1024 * 1024;

  const timeAt = (index: number): number => (queue[index] as Frame).time / ticksPerMs;
  const bytesOf = (count: number): Uint8Array => concatBytes(...queue.slice(0, count).flatMap(({ units }) => units));

  /** How many frames follow one another without a pause, and fit in a packet of that many milliseconds. */
  function countWithin(span: number, maxCount = queue.length): number {
    let count = 0;
    let expectedTime = timeAt(0);
    let length = 0;
    for (const { duration, units } of queue) {
      length += units[0]?.length ?? 0;
      const fits = timeAt(count) - timeAt(0) < span - duration / ticksPerMs / 2 && length <= maxPacketBytes;
      if (count > 0 && !(fits && count < maxCount && Math.abs(timeAt(count) - expectedTime) <= soundToleranceMs)) break;
      expectedTime += duration / ticksPerMs;
      count += 1;
    }
    return count;
  }

  /** The runs whose first packet has these frames. */
  function findRunsStartingWith(count: number): LinkedRun[] {
    const units = [bytesOf(count)];
    for (const choice of settingsCandidates) {
      hashBudget -= units[0]?.length ?? 0;
      const runs = runsByFingerprint.get(fingerprintOfFrame({ settings: choice, units }));
      if (runs === undefined) continue;
      settings = choice;
      return runs;
    }
    return [];
  }

  function findRun(): { readonly linkedRun: LinkedRun; readonly count: number } | undefined {
    for (const linkedRun of expectedRuns) {
      const count = countWithin(packetSpanMsOf(linkedRun, 0));
      if (findRunsStartingWith(count).includes(linkedRun)) return { linkedRun, count };
    }
    for (const count of counts) {
      if (hashBudget <= 0) return undefined;
      hashBudget -= 1;
      if (countWithin(Number.POSITIVE_INFINITY, count) !== count) continue;
      // Many runs may begin with the same silence. Then only the run that was recorded at this time is accepted.
      const runs = findRunsStartingWith(count);
      const halfFrameMs = first.duration / ticksPerMs / 2;
      const linkedRun = runs.find(
        ({ run }) => runs.length === 1 || Math.abs(timeAt(0) + shift - run.from) < halfFrameMs,
      );
      hashBudget -= runs.length;
      if (linkedRun !== undefined) return { linkedRun, count };
    }
    return undefined;
  }

  function countNext(): number {
    const expectedTime = current?.linkedRun.run.times[current.position + 1];
    if (
      current !== undefined &&
      expectedTime !== undefined &&
      Math.abs(timeAt(0) + shift - expectedTime) <= 2 * soundToleranceMs
    ) {
      current = { linkedRun: current.linkedRun, position: current.position + 1 };
      return countWithin(packetSpanMsOf(current.linkedRun, current.position));
    }
    const found = findRun();
    current = found && { linkedRun: found.linkedRun, position: 0 };
    expectedRuns = found?.linkedRun.next ? [found.linkedRun.next] : [];
    if (found !== undefined) shift = (found.linkedRun.run.times[0] as number) - timeAt(0);
    return found?.count ?? 1;
  }

  return () => {
    const count = countNext();
    const bytes = bytesOf(count);
    const frames = queue.splice(0, count);
    hashBudget += 4 * bytes.length;
    const duration = frames.reduce((sum, frame) => sum + frame.duration, 0);
    const isHidden = frames.some((frame) => frame.isHidden);
    return { ...(frames[0] as Frame), duration, isHidden, settings, units: [bytes] };
  };
}

function linkRuns(runs: readonly SignedRun[]): LinkedRun[] {
  const links: LinkedRun[] = [];
  for (const run of runs.toReversed()) links.push({ run, next: links.at(-1) });
  return links.reverse();
}

/** Milliseconds from a packet of the run to the next packet; infinite for the track's last. */
function packetSpanMsOf({ run: { times }, next }: LinkedRun, position: number): number {
  return (times[position + 1] ?? next?.run.times[0] ?? Number.POSITIVE_INFINITY) - (times[position] as number);
}
