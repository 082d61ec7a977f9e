import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { indexVideo } from "@attestry/core/frames";
import { framesOf, videoOf } from "../../../core/test-kit/video.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { readVideoFile } from "./file.ts";
import { tapFrames } from "./tap.ts";

const marksOf = async (bytes: Uint8Array) =>
  (await indexVideo(async (from, to) => bytes.subarray(from, to)))?.marks(1e6);

test("a large file, which two threads read, has the same hash and frames as in memory", async (t) => {
  // One frame is larger than the memory that the threads share.
  const padded = framesOf(4).map((frame, at) =>
    frame.track > 0
      ? frame
      : { ...frame, units: [...frame.units, new Uint8Array(at === 60 ? 7e6 : 270_001).fill(at + 1)] },
  );
  const [path, bytes] = [join(temporaryFolder(t), "large.mp4"), videoOf(padded)];
  writeFileSync(path, bytes);
  const { segment, video } = (await readVideoFile(path)) ?? assert.fail();
  assert.deepEqual([segment.digest, segment.length, segment.duration], [sha256(bytes), bytes.length, 4000]);
  assert.deepEqual(video.marks(1e6).slice(0, -1), await marksOf(bytes));
  await assert.rejects(readVideoFile(path, AbortSignal.abort()), { name: "AbortError" });
});

test("a stream has the same frames however it arrives, and other content has none", async () => {
  const bytes = videoOf(framesOf(30), "transport");
  const [video, text] = [tapFrames(), tapFrames()];
  for (let at = 0; at < bytes.length; at += 1001) {
    await video.add(bytes.subarray(at, at + 1001));
    await text.add(new Uint8Array(1001).fill(65));
  }
  assert.deepEqual((await video.end())?.marks(1e6), (await marksOf(bytes)) ?? assert.fail());
  assert.equal(await text.end(), undefined);
});
