import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { readTracks } from "@attestry/core/internal/track";
import { testRecording } from "../../../../../core/test-kit/recording.ts";
import { droneCue } from "../../../../../core/test-kit/telemetry.ts";
import { planPositions, tracksInClip } from "./plan-positions.ts";

const cueBytes = droneCue(0).length;
const content = encodeUtf8([0, 1, 2, 3, 4, 5].map(droneCue).join(""));
const tracks = readTracks(content);
const { recording } = testRecording(content, 2 * cueBytes);
const file = {
  object: { size: content.length },
  tracks,
  segmentList: { proof: content, recording, matchesContent: true },
};

test("a clip takes only the segments with its positions, and says when they hold more", () => {
  const plan = { bytes: { from: 2 * cueBytes, to: 4 * cueBytes }, seconds: { from: 2, to: 3 } };
  assert.deepEqual(planPositions(file, { from: 2, to: 4 }), { ...plan, isWider: false });
  assert.deepEqual(planPositions(file, { from: 3, to: 4 }), { ...plan, isWider: true });
  assert.equal(planPositions(file, { from: 7, to: 9 }), undefined);
});

test("a table goes from its first line on, without which its rows cannot be read", () => {
  const tableTracks = tracks.map((track) => ({ ...track, needsHeader: true }) as const);
  const plan = planPositions({ ...file, tracks: tableTracks }, { from: 2, to: 4 });
  assert.deepEqual(plan, { bytes: { from: 0, to: 4 * cueBytes }, seconds: { from: 0, to: 3 }, isWider: true });
});

test("a file that was not signed in segments goes as a whole, and says so", () => {
  assert.deepEqual(planPositions({ ...file, segmentList: undefined }, { from: 2, to: 4 }), {
    bytes: { from: 0, to: content.length },
    seconds: { from: 0, to: 5 },
    isWider: true,
  });
});

test("a feed's clip has the positions of each segment that it touches", () => {
  const segmentLocations = [0, 2, 4].map((from) => ({
    from,
    to: from + 2,
    fileOffset: from * cueBytes,
    length: 2 * cueBytes,
  }));
  const secondsIn = (from: number, to: number) =>
    tracksInClip(tracks, { segmentLocations }, { from, to }).flatMap(({ positions }) =>
      positions.map((one) => one.shownAtMs),
    );
  assert.deepEqual(secondsIn(3, 4), [2000, 3000]);
  assert.deepEqual(secondsIn(6, 9), []);
});
