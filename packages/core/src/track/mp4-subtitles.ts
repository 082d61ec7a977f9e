/** Reads positions from the text track (3GPP TS 26.245) that a drone embeds in its MP4 or QuickTime file. */
import { boxAt, readBoxBody, readTopLevelBoxes } from "../media/boxes.ts";
import { boundedReaderOf, ifReadable, ifReadableAsync, maxFrames, readUintBE } from "../media/media.ts";
import { openMp4 } from "../media/mp4.ts";
import { readTableSamples, type Sample } from "../media/mp4-samples.ts";
import type { Mp4Track } from "../media/mp4-track.ts";
import { containerOf } from "../media/open-video.ts";
import type { Content } from "../recording/random-access-content.ts";
import { readCue } from "./cues.ts";
import type { TrackPoint } from "./track-types.ts";

/** The samples lie between the pictures, so each costs a request. A longer flight is sampled evenly. */
const maxSamples = 600;
const samplesPerBatch = 6;
const maxSampleBytes = 4096;
/** A sample begins with the length of its text. One without text only ends the previous cue. */
const lengthBytes = 2;

/**
 * One point for each cue that was read; it is not on the earth if the cue has no position. Empty if no text track has a
 * position in a few cues from all over it.
 */
export async function readMp4Subtitles(content: Content): Promise<TrackPoint[]> {
  const read = boundedReaderOf(content);
  const video = await ifReadableAsync(() => openMp4(read));
  for (const track of video?.tracks.filter(({ isText }) => isText) ?? []) {
    const readSample = async ({ offset, size, time }: Sample): Promise<TrackPoint> => {
      const [point] = readCue(await read(offset, offset + Math.min(size, maxSampleBytes)));
      const shownAtMs = Math.round(((time + track.edit.shift) * 1000) / track.timescale);
      return { ...(point as TrackPoint), offset, shownAtMs };
    };
    const samples = ifReadable(() => chooseSamples(track)) ?? [];
    // A drone may have no fix at first.
    const probeStep = Math.ceil(samples.length / samplesPerBatch);
    const probes = await Promise.all(samples.filter((_, index) => index % probeStep === 0).map(readSample));
    if (probes.every(({ latitude }) => Number.isNaN(latitude))) continue;
    const points: TrackPoint[] = [];
    for (let start = 0; start < samples.length; start += samplesPerBatch)
      points.push(...(await Promise.all(samples.slice(start, start + samplesPerBatch).map(readSample))));
    return points;
  }
  return [];
}

function chooseSamples(track: Mp4Track): Sample[] {
  const step = Math.ceil(Math.min(track.declaredExtent.samples, maxFrames) / maxSamples);
  return readTableSamples(track, 0)
    .take(maxFrames)
    .filter(({ size }) => size > lengthBytes)
    .filter((_, index) => index % step === 0)
    .toArray();
}

/** Seconds from 1904, where the times of an MP4 file begin, to 1970. */
const unixEpochSeconds = 2_082_844_800;

/** When the camera made an MP4 file (ISO 14496-12 §8.2.2), in milliseconds of Unix time by its own clock. */
export async function readCreationTime(content: Content): Promise<number | undefined> {
  const read = boundedReaderOf(content);
  if (containerOf(await read(0, 1024)) !== "mp4") return undefined;
  return ifReadableAsync(async () => {
    for await (const box of readTopLevelBoxes(read, 0)) {
      const header = box.type === "moov" ? boxAt(await readBoxBody(read, box), "mvhd") : undefined;
      if (header !== undefined) return (readUintBE(header, 4, header[0] === 1 ? 8 : 4) - unixEpochSeconds) * 1000;
    }
    return undefined;
  });
}
