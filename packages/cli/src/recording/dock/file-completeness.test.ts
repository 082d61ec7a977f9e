import assert from "node:assert/strict";
import { utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeBox } from "../../../../core/src/media/boxes.ts";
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

const header = [encodeBox("ftyp"), encodeBox("moov")];
const pictures = Buffer.alloc(100_000, 1);
const movie = [...header, encodeBox("mdat", pictures)];

for (const [title, parts, expected] of [
  [
    "a video that ends with uncompressed silence",
    [...header, encodeBox("mdat", pictures, Buffer.alloc(4096))],
    "whole",
  ],
  ["a video whose second half is blank", [...header, encodeBox("mdat", pictures, Buffer.alloc(100_000))], "cut"],
  ["a video with a camera's trailer", [...movie, Buffer.from("GPS: 41.8781 N, 87.6298 W")], "whole"],
  ["a video that ends inside a later box", [...movie, encodeBox("uuid", pictures).subarray(0, 100)], "cut"],
  ["sound that was written to a pipe", [Buffer.from("RIFF\xff\xff\xff\xffWAVE", "latin1"), pictures], "whole"],
] as const)
  test(`${title} is ${expected}`, async (t) => {
    const path = join(temporaryFolder(t), "copy");
    writeFileSync(path, Buffer.concat(parts));
    assert.equal(await readCompleteness(path), expected);
  });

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
