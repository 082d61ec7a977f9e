import assert from "node:assert/strict";
import { test } from "node:test";
import { fitScaleBar, readOutline } from "./outline.ts";

test("an outline in degrees and one in metres are drawn in metres, north up, with a round scale", () => {
  const north = 60;
  const square = [
    [10, north],
    [10.001, north],
    [10.001, north + 0.0005],
    [10, north + 0.0005],
    [10, north],
  ];
  const inDegrees = readOutline({ type: "Polygon", coordinates: [square] });
  assert.ok(inDegrees);
  assert.ok(Math.abs(inDegrees.width - 55.66) < 0.1, "a degree of longitude is half as long at 60° north");
  assert.ok(Math.abs(inDegrees.height - 55.66) < 0.1);
  assert.equal(inDegrees.scaleBarMetres, 10);
  assert.match(inDegrees.path, /^M0 55\.66L/, "the first corner is in the south-west");
  const grid = square.map(([x = 0, y = 0]) => [2_600_000 + x * 1000, 1_200_000 + y * 1000, 412]);
  const inMetres = readOutline({ type: "MultiPolygon", coordinates: [[grid]] });
  assert.equal(inMetres?.width.toFixed(3), "1.000");
});

test("a geometry that is not an area is not drawn", () => {
  const line = [
    [1, 1],
    [1, 2],
    [1, 3],
  ];
  for (const geometry of [
    undefined,
    null,
    "POLYGON((0 0))",
    { type: "Point", coordinates: [1, 2] },
    { type: "Polygon", coordinates: [[[1, 2]]] },
    { type: "Polygon", coordinates: [line] },
    { type: "Polygon", coordinates: [[["a", 2], [NaN, 3], null]] },
  ])
    assert.equal(readOutline(geometry), undefined);
});

test("a scale bar is a round number of feet, or of miles where one fits", () => {
  assert.deepEqual(fitScaleBar(20), { length: 50, unit: "ft", metres: 15.24 });
  assert.deepEqual(
    [1609, 1610, 10_000].map(fitScaleBar).map(({ length, unit }) => `${length} ${unit}`),
    ["5000 ft", "1 mi", "5 mi"],
  );
});
