/** For tests: records a scripted camera through a real ffmpeg, and reads what a player would show. */
import { execFileSync, spawnSync } from "node:child_process";
import type { TestContext } from "node:test";
import { boxAt, parseTrackFragments, readBoxHeader } from "@attestry/core/internal/media";
import { chooseClock, retimeFrames } from "../src/camera/open-camera.ts";
import { openFrames } from "../src/camera/read-frames.ts";
import { splitLiveStream } from "../src/live/split-live-stream.ts";
import type { SourceChunk } from "../src/segmenter.ts";
import { createByteReader } from "../src/sources/byte-reader.ts";
import { detectContentKind, peekStream } from "../src/sources/peek-stream.ts";
import { type LiveFile, stageLive } from "./live.ts";
import { running, segment } from "./live-video.ts";
import { type Script, shotsOf, startScriptedCamera } from "./scripted-camera.ts";

/**
 * The camera sends everything at once. So the recorder gets a clock that shows, for each fragment from ffmpeg, when
 * the script lets the packet arrive that completes the fragment.
 */
export async function recordCamera(t: TestContext, script: Script): Promise<LiveFile[]> {
  using camera = await startScriptedCamera(script);
  const { device, world, finish } = await stageLive(t);
  const stream = await openFrames(camera.url, running);
  const { head, pieces } = await peekStream(stream.output, running);

  const shots = shotsOf(script);
  const [pictures, sounds] = [shots.filter((shot) => shot.isPicture), shots.filter((shot) => !shot.isPicture)];
  const counts = new Map<number, number>();
  async function* onTime(): AsyncGenerator<SourceChunk> {
    const reader = createByteReader(pieces);
    for (let box = readBoxHeader(await reader.peek(8)); box !== undefined; box = readBoxHeader(await reader.peek(8))) {
      await reader.peek(box.length);
      const bytes = reader.take(box.length);
      for (const { id, runs } of parseTrackFragments(boxAt(bytes, "moof") ?? new Uint8Array(), []) ?? [])
        counts.set(id, (counts.get(id) ?? 0) + runs.flat().length);
      // A packet of AAC has 1024 samples, and a shot has 800.
      const written = [pictures[(counts.get(1) ?? 0) - 1], sounds[Math.floor(1.28 * ((counts.get(2) ?? 0) - 1))]];
      const next = shots[1 + Math.max(...written.map((shot) => (shot ? shots.indexOf(shot) : -1)))];
      world.elapsedMs = Math.max(world.elapsedMs, next?.arrivesMs ?? script.durationMs);
      yield { bytes };
    }
  }

  const [clock, layout] = [await chooseClock(camera.url, stream, 0), { fragmentMs: 2000, separateTracks: false }];
  const chunks = splitLiveStream(retimeFrames(onTime(), clock, layout, () => world.elapsedMs));
  await device.record({ chunks, segment, hasCheckedTimes: true, ...detectContentKind(head) }, running);
  await stream.ended;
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
