import assert from "node:assert/strict";
import { test } from "node:test";
import { drawTrack } from "./draw-track.ts";

test("a map has a scale in US units and one in metric units, each as long as it says", () => {
  // The track is 700 pixels long, or else 50 metres are.
  for (const [metres, expected] of [
    [0, ["213.4 50 ft", "140.0 10 m"]],
    [7000, ["160.9 1 mi", "200.0 2 km"]],
  ] as const) {
    const positions = [0, metres / 111_195].map((latitude) => ({ latitude, longitude: 0, offset: 0 }));
    const bars = drawTrack(positions, "", []).matchAll(/v8h([\d.]+)v-8.*?y="794">([^<]*)/gs);
    assert.deepEqual(
      [...bars].map(([, pixels, label]) => `${pixels} ${label}`),
      expected,
    );
  }
});
