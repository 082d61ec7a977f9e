/** What a working copy or a release holds in memory: the frames' indexes, and neither objects for them nor their bytes. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import type { MediaJobKind, MediaMemory } from "../../test-kit/measure-media-memory.ts";

const script = join(import.meta.dirname, "../../test-kit/measure-media-memory.ts");
const manyFrames = 2000;
/** They include what a job holds whatever its length. A small object for each frame would add 90. */
const maxBytesPerFrame: Record<MediaJobKind, number> = { "working copy": 220, release: 170 };
/** Frames are read and written about a mebibyte at a time. */
const maxBufferBytes = 4_500_000;

test("memory grows only by a video's indexes", { skip: withoutFfmpeg }, async (t) => {
  const folder = temporaryFolder(t);
  function film(frames: number, picture: string): string {
    const path = join(folder, `${frames}.mp4`);
    const inputs = `-f lavfi -i color=gray:r=100:${picture} -f lavfi -i anullsrc=r=8000:cl=mono`;
    ffmpeg(...`${inputs} -t ${frames / 100} -c:v libx264 -preset ultrafast -g 100 -c:a aac`.split(" "), path);
    return path;
  }
  // The heavy one comes first: only its buffers count, so it does not matter what a first job loads.
  const videos = [film(60, "s=480x480,noise=alls=100:allf=t"), film(manyFrames, "s=16x16")];
  const args = ["--expose-gc", "--no-flush-bytecode", script, folder, ...videos];
  const measurements: Record<MediaJobKind, [MediaMemory, MediaMemory]> = JSON.parse(
    execFileSync(process.execPath, args, { encoding: "utf8" }),
  );
  for (const kind of ["working copy", "release"] as const) {
    const [heavy, long] = measurements[kind];
    await t.test(`a ${kind} keeps no object for each frame`, () => {
      const bytesPerFrame = Math.round(long.inAll / manyFrames);
      assert.ok(bytesPerFrame > 0 && bytesPerFrame < maxBytesPerFrame[kind], `${bytesPerFrame} bytes a frame`);
    });
    await t.test(`a ${kind} keeps the bytes of neither the video nor its result`, () => {
      assert.ok(heavy.resultBytes > 3_000_000, "the result is large enough to be noticed");
      assert.ok(heavy.inBuffers < maxBufferBytes, `${heavy.inBuffers} bytes in buffers`);
    });
  }
});
