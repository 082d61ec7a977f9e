import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { running } from "../../test-kit/live-video.ts";
import { hasFfmpeg } from "../sources/ffmpeg.ts";
import { openCamera } from "./open-camera.ts";

const skip = (await hasFfmpeg()) ? false : "ffmpeg is not installed";

/** Records the content from an HTTP address. Returns when each picture is shown, in seconds and in ascending order. */
async function recordPictureTimes(content: Uint8Array): Promise<number[]> {
  await using server = createServer((_request, response) => response.end(content));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/video`;

  const camera = await openCamera(address, { fragmentMs: 2000, separateTracks: false }, running);
  const input = Buffer.concat(await Array.fromAsync(camera.pieces, ({ bytes }) => bytes));
  assert.equal(await camera.ended, undefined);

  const args = "-v error -show_entries packet=pts_time -of json -".split(" ");
  const { packets } = JSON.parse(execFileSync("ffprobe", args, { input, encoding: "utf8" }));
  return packets.map(({ pts_time }: { pts_time: string }) => Number(pts_time)).sort((a: number, b: number) => a - b);
}

for (const [name, seconds, rate, output] of [
  ["two minutes of FLV", 120, 5, "-c:v libx264 -f flv"],
  ["AVI with B-frames", 8, 5, "-c:v mpeg4 -bf 2 -f avi"],
  ["raw H.264 with B-frames", 8, 25, "-c:v libx264 -f h264"],
] as const)
  test(`a recording of ${name} keeps every picture and its length`, { skip }, async () => {
    const args = `-v error -f lavfi -i testsrc2=s=32x32:r=${rate}:d=${seconds} ${output} pipe:1`;
    const times = await recordPictureTimes(execFileSync("ffmpeg", args.split(" ")));

    assert.equal(times.length, rate * seconds);
    const playedSeconds = (times.at(-1) as number) - (times[0] as number);
    assert.ok(Math.abs(playedSeconds - seconds) < 0.5, `it plays for ${playedSeconds} s`);
  });
