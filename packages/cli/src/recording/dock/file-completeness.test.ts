import assert from "node:assert/strict";
import { utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { framesOf, videoOf } from "../../../../core/test-kit/video.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { isFinished, readCompleteness } from "./file-completeness.ts";

const stream = videoOf(framesOf(2), "transport");
const packets = Array.from({ length: stream.length / 188 }, (_, at) => stream.subarray(188 * at, 188 * (at + 1)));
const formats = [
  ["MPEG-TS", stream, 188],
  ["AVCHD", Buffer.concat(packets.flatMap((packet) => [new Uint8Array(4), packet])), 192],
] as const;

for (const [name, bytes, stride] of formats) {
  test(`the recorder waits two minutes for a stalled copy of ${name}, wherever the copy stopped`, async (t) => {
    const path = join(temporaryFolder(t), "copy");
    const seen = async () => [
      await readCompleteness(path),
      ...(await Promise.all([4000, 6000, 119_000, 120_000].map((idle) => isFinished(path, idle, false)))),
    ];
    writeFileSync(path, bytes.subarray(0, 20 * stride));
    assert.deepEqual(await seen(), ["unknown", false, false, false, true]);
    // Some programs give the copy its full length first.
    for (const part of [bytes.subarray(0, 20 * stride + 100), Buffer.from(bytes).fill(0, 20 * stride)]) {
      writeFileSync(path, part);
      utimesSync(path, 1e9, 1e9);
      assert.deepEqual(await seen(), ["cut", false, false, false, true]);
    }
    writeFileSync(path, bytes);
    utimesSync(path, 1e9, 1e9);
    assert.deepEqual(await seen(), ["whole", false, true, true, true]);
  });
}

test("a GPS log is not taken for a transport stream that is cut short", async (t) => {
  const path = join(temporaryFolder(t), "route.nmea");
  writeFileSync(path, `${"$GPGGA".padEnd(191, ",")}\n${"$GPGGA,123519,4807.038,N\n".repeat(50)}`);
  assert.equal(await readCompleteness(path), "whole");
});

test("a stream that was last written long before it is found counts as finished without a further wait", async (t) => {
  const path = join(temporaryFolder(t), "old.ts");
  writeFileSync(path, stream);
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() + 130_000 });
  assert.deepEqual([await isFinished(path, 6000, false), await isFinished(path, 6000, true)], [true, false]);
});
