/** For tests: records a scripted camera through a real ffmpeg, and reads what a player would show. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import type { TestContext } from "node:test";
import { connectCamera, retimeFrames } from "../src/camera/open-camera.ts";
import { type Frame, readFrames, readHeader } from "../src/camera/read-frames.ts";
import { createFragmentWriter } from "../src/camera/write-fragments.ts";
import { readHeaderTracks } from "../src/live/retime-mp4.ts";
import { splitLiveStream } from "../src/live/split-live-stream.ts";
import type { SourceChunk } from "../src/segmenter.ts";
import { createByteReader } from "../src/sources/byte-reader.ts";
import { detectContentKind } from "../src/sources/peek-stream.ts";
import { type LiveFile, stageLive } from "./live.ts";
import { running, segment } from "./live-video.ts";
import { type Script, shotsOf, startScriptedCamera } from "./scripted-camera.ts";

/**
 * The camera sends everything at once. The recorder then gets each frame at the time at which the script and ffmpeg
 * would let it arrive. ffmpeg 5.1 holds three pictures back, or one of MJPEG, and six packets of sound.
 */
export async function recordCamera(t: TestContext, script: Script): Promise<LiveFile[]> {
  using camera = await startScriptedCamera(script);
  const layout = { fragmentMs: segment.size, separateTracks: false };
  const stream = await connectCamera(camera.url, layout, running, () => 0);
  const reader = createByteReader(stream.pieces);
  const header = await readHeader(reader);
  const tracks = readHeaderTracks(header);
  const frames = await Array.fromAsync(readFrames(reader, tracks, () => 0));
  assert.equal(await stream.ended, undefined);

  const timedFrames = tracks.flatMap((track) => {
    const isPicture = track.handler === "vide";
    const shots = shotsOf(script).filter((shot) => shot.isPicture === isPicture);
    // A packet of AAC has 1024 samples, and a shot has 800.
    const shotOf = (index: number) =>
      shots[isPicture ? index + (script.format === "MJPEG" ? 1 : 3) : Math.floor(1.28 * (index + 6))];
    const ownFrames = frames.filter((frame) => frame.track === track);
    return ownFrames.map((frame, index) => ({ ...frame, arrivedMs: shotOf(index)?.arrivesMs ?? script.durationMs }));
  });

  const { device, world, finish } = await stageLive(t);
  async function* arrive(): AsyncGenerator<Frame> {
    for (const frame of timedFrames.toSorted((a, b) => a.arrivedMs - b.arrivedMs)) {
      world.elapsedMs = frame.arrivedMs;
      yield frame;
    }
  }
  async function* retime(): AsyncGenerator<SourceChunk> {
    assert.ok(stream.timeOf !== undefined, "the camera's times are checked");
    yield { bytes: header };
    yield* retimeFrames(arrive(), stream.timeOf, createFragmentWriter(tracks, layout), () => world.elapsedMs);
  }
  const chunks = splitLiveStream(retime(), { hasCheckedTimes: true });
  const source = { chunks, segment, hasCheckedTimes: true, ...detectContentKind(header) };
  await device.record(source, running);
  return finish();
}

/** When each picture is shown, in milliseconds, in the order of decoding. */
export function readPictureTimes(path: string): number[] {
  const args = "-v error -select_streams v -show_entries packet=pts_time -of json".split(" ");
  const { packets } = JSON.parse(execFileSync("ffprobe", [...args, path], { encoding: "utf8" }));
  return packets.map(({ pts_time }: { pts_time: string }) => 1000 * Number(pts_time));
}

/** When the sound first gets loud, in milliseconds. */
export function readBeepTime(path: string): number {
  const args = ["-copyts", "-i", path, "-vn", "-af", "silencedetect=n=-30dB:d=0.2", "-f", "null", "-"];
  return 1000 * Number(/silence_end: ([\d.]+)/.exec(spawnSync("ffmpeg", args, { encoding: "utf8" }).stderr)?.[1]);
}
