import assert from "node:assert/strict";
import { test } from "node:test";
import { fleetMessage } from "../../test-kit/telemetry.ts";
import { listVehicles } from "./list-vehicles.ts";

async function* chunksOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < bytes.length; offset += 65_521) yield bytes.subarray(offset, offset + 65_521);
}

const ids = Array.from({ length: 12_000 }, (_, index) => `${index}`.padStart(60, "v"));

test("no vehicle is lost where a long feed is read in pieces", async () => {
  const vehicles = ids.map((id) => ({ id, label: "x".repeat(60), latitude: 47, longitude: -122 }));
  const messages = Array.from({ length: 120 }, (_, at) => fleetMessage(0, vehicles.slice(at * 100, at * 100 + 100)));
  assert.deepEqual(await listVehicles(chunksOf(Buffer.concat(messages))), ids.toSpliced(1, 0, "x".repeat(60)));
  const lines = ids.map((topic) => JSON.stringify({ time: "2026-12-18T16:44:00Z", topic, text: '{"lat":1,"lon":2}' }));
  assert.deepEqual(await listVehicles(chunksOf(Buffer.from(lines.join("\n")))), ids);
});
