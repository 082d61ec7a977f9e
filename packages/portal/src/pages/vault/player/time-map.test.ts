import assert from "node:assert/strict";
import { test } from "node:test";
import type { SegmentMark } from "@attestry/core";
import { findAnchors, mapTime } from "./time-map.ts";

/** A packet of a transport stream in which a picture begins. */
function pictureAt(second: number): Buffer {
  const ticks = second * 90_000;
  const packet = Buffer.alloc(188);
  packet.set([0x47, 0x41, 0, 0x10, 0, 0, 1, 0xe0, 0, 0, 0x80, 0x80, 5, 0x21]);
  packet.writeUInt16BE(2 * (ticks >> 15) + 1, 14);
  packet.writeUInt16BE(2 * (ticks & 0x7fff) + 1, 16);
  return packet;
}

test("times map correctly if a stream began with a burst and its clock stopped during a gap", async () => {
  // Each segment's start: in seconds of the recording, and on the stream's own clock.
  const starts = [
    [0, 100],
    [2, 107],
    [4, 109],
    [6, 111],
    [8, 113],
    [60, 115],
    [62, 117],
  ] as const;
  const content = Buffer.concat(starts.map(([, clock]) => pictureAt(clock)));
  const segments = starts.map(([second], at) => ({
    from: second * 1000,
    duration: 2000,
    offset: at * 188,
    length: 188,
  }));
  const anchors = await findAnchors(segments as SegmentMark[], async (from, to) => content.subarray(from, to));
  assert.deepEqual(
    [3, 9, 30, 61].map((second) => mapTime(anchors, "recording", second)),
    [8, 14, 15, 16],
  );
  assert.deepEqual(
    [8, 14, 16].map((second) => mapTime(anchors, "player", second)),
    [3, 9, 61],
  );
});
