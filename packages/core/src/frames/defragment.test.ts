import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { contentOf } from "../../test-kit/recording.ts";
import { framesOf, videoOf } from "../../test-kit/video.ts";
import { defragment } from "./defragment.ts";

test("the file begins at its first picture, and is the same each time that it is asked for", async () => {
  const late = framesOf(3).map((frame) => ({ ...frame, time: frame.time + 9000 }));
  const bytes = (await defragment(contentOf(videoOf(late)))) ?? assert.fail();
  const expected = Buffer.from(videoOf(framesOf(3)));
  assert.deepEqual([await buffer(bytes()), await buffer(bytes())], [expected, expected]);
});

test("a file that is cut short or empty gives nothing", async () => {
  for (const bytes of [videoOf(framesOf(3)).subarray(0, -1), new Uint8Array()])
    assert.equal(await defragment(contentOf(bytes)), undefined);
});
