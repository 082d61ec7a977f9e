import assert from "node:assert/strict";
import { test } from "node:test";
import type { RegisterRecord } from "@attestry/core/client";
import { featuresOf, findOutline, readFeatures } from "./outlines.ts";

const ring = (at: number): number[][][] => [
  [
    [at, 0],
    [at + 1, 0],
    [at + 1, 1],
    [at, 0],
  ],
];
const polygon = (at: number): object => ({ type: "Polygon", coordinates: ring(at) });

test("parcels are found in a survey by their numbers, whatever the office calls them", () => {
  const feature = (properties: object, at: number): object => ({ type: "Feature", properties, geometry: polygon(at) });
  const file = { type: "FeatureCollection", features: [feature({ NR: 17 }, 0), feature({ NR: "18/2" }, 5)] };
  const features = readFeatures(JSON.stringify(file)) ?? [];
  assert.equal(findOutline(features, [{ number: "17" }]), JSON.stringify(polygon(0)));
  const both = findOutline(features, [{ number: "17" }, { number: "18/2" }]);
  assert.equal(both, JSON.stringify({ type: "MultiPolygon", coordinates: [ring(0), ring(5)] }));
  assert.equal(findOutline(features, [{ number: "17" }, { number: "19" }]), undefined);
  for (const text of ["", "{}", "[]", "null", '{"features":[]}', '{"type":"Point"}'])
    assert.equal(readFeatures(text), undefined, text);
});

test("all parcels of a record together get the record's outline, but a subset of them does not", () => {
  const record = { outline: polygon(3), parcels: [{ number: "1" }, { number: "2" }] } as unknown as RegisterRecord;
  assert.equal(findOutline(featuresOf(record), record.parcels), JSON.stringify(polygon(3)));
  assert.equal(findOutline(featuresOf(record), [{ number: "1" }]), undefined);
});
