import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { readHeaderTracks } from "../live/retime-mp4.ts";
import { splitLiveStream } from "../live/split-live-stream.ts";
import type { SourceChunk } from "../segmenter.ts";
import { hasFfmpeg } from "../sources/ffmpeg.ts";
import { headerLength } from "../sources/fragments.ts";
import { createFragmentWriter } from "./write-fragments.ts";

const skip = (await hasFfmpeg()) ? false : "ffmpeg is not installed";

test("a slow camera's pictures keep their times, although they arrive long after their sound", { skip }, async () => {
  const args = "-v error -f lavfi -i testsrc2=s=32x32 -f lavfi -i sine -t 0.1 -f mp4 -movflags empty_moov pipe:1";
  const video = execFileSync("ffmpeg", args.split(" "));
  const header = video.subarray(0, headerLength(video));
  const [picture, sound] = readHeaderTracks(header);
  assert.ok(picture !== undefined && sound !== undefined);

  const writer = createFragmentWriter([picture, sound], { fragmentMs: 2000, separateTracks: false });
  const frame = { arrivedMs: 0, stepMs: 0, isKey: true, bytes: Buffer.of(0) };
  const fragments: Uint8Array[] = [];
  for (let timeMs = 0; timeMs <= 16_000; timeMs += 100) {
    fragments.push(...writer.add({ ...frame, track: sound, timeMs }));
    if (timeMs > 0 && timeMs % 4000 === 0)
      fragments.push(...writer.add({ ...frame, track: picture, timeMs: timeMs - 4000 }));
  }
  async function* chunks(): AsyncGenerator<SourceChunk> {
    for (const bytes of [header, ...fragments, ...writer.end()]) yield { bytes };
  }

  const units = await Array.fromAsync(splitLiveStream(chunks(), { hasCheckedTimes: true }), ({ unit }) => unit);
  assert.deepEqual(
    units.flatMap((unit) => unit?.frameTimes ?? []),
    [0, 4000, 8000, 12_000],
  );
});
