import assert from "node:assert/strict";
import { test } from "node:test";
import { mavlinkFormat } from "@attestry/core/internal/media";
import { findSamples } from "../../../core/test-kit/samples.ts";
import type { SourceChunk } from "../segmenter.ts";
import { packetFormatOf, splitPackets } from "./packets.ts";

const evidence = findSamples("evidence");

/** Five packets of the sample with timestamps a second apart, and some junk bytes in the middle. */
const samples = [
  { file: "mavlink/battery_status.tlog", length: 56, timeAt: 0 },
  { file: "klv/st0601-dynamic.bin", length: 114, timeAt: 19 },
] as const;

for (const { file, length, timeAt } of samples) {
  test(`${file}: packets are not split, and their timestamps are read`, { skip: evidence.skip }, async () => {
    const sample = evidence.read(file).subarray(0, length);
    const packets = Array.from({ length: 5 }, (_, second) => {
      const packet = Buffer.from(sample);
      packet.writeBigUInt64BE(packet.readBigUInt64BE(timeAt) + BigInt(second) * 1_000_000n, timeAt);
      return packet;
    });
    const content = Buffer.concat([...packets.slice(0, 3), Buffer.from("cut off"), ...packets.slice(3)]);
    const format = packetFormatOf(content, "flight.bin");
    assert.ok(format);
    async function* inParts(): AsyncGenerator<SourceChunk> {
      for (let at = 0; at < content.length; at += 33) yield { bytes: content.subarray(at, at + 33) };
    }
    const given: SourceChunk[] = [];
    for await (const piece of splitPackets(inParts(), format)) given.push(piece);
    assert.ok(Buffer.concat(given.map(({ bytes }) => bytes)).equals(content));
    const times = given.map(({ at }) => at);
    assert.deepEqual([...new Set(times)], [0, 1000, 2000, 3000, 4000]);
  });
}

test("data that only begins like a packet is not detected as a log", () => {
  const text = Buffer.from("12345678\xfd0000000000000000000000000000000000000000000000000000000000000000000", "latin1");
  assert.equal(packetFormatOf(text, "notes.txt"), undefined);
});

/**
 * Builds a flight log with these time stamps and returns its measured duration, all in seconds. The log is fed in
 * chunks that end in the middle of packets.
 */
async function durationOf(stamps: readonly number[]): Promise<number> {
  const content = Buffer.alloc(16 * stamps.length);
  for (const [at, stamp] of stamps.entries()) {
    content.writeBigUInt64BE(BigInt(stamp * 1e6), 16 * at);
    content[16 * at + 8] = 0xfe;
  }
  async function* inParts(): AsyncGenerator<SourceChunk> {
    for (let at = 0; at < content.length; at += 50) yield { bytes: content.subarray(at, at + 50) };
  }
  const given = await Array.fromAsync(splitPackets(inParts(), mavlinkFormat));
  assert.ok(Buffer.concat(given.map(({ bytes }) => bytes)).equals(content));
  return (given.at(-1)?.at ?? 0) / 1000;
}

const takeOff = 1_790_000_000;
const flight = (from: number, step = 1): number[] => Array.from({ length: 21 }, (_, at) => from + at * step);

test("a wrong time stamp does not lengthen a flight, wherever it is and however wrong", async () => {
  const stamps = flight(takeOff);
  for (const [at, stamp] of stamps.entries())
    for (const wrong of [0, stamp - 7200, stamp + 7200, stamp + 86_400, 2 * stamp]) {
      const expected = at === 0 || at === stamps.length - 1 ? 19 : 20;
      assert.equal(await durationOf(stamps.with(at, wrong)), expected, `packet ${at} says ${wrong}`);
    }
  assert.equal(await durationOf(stamps.with(9, takeOff + 12)), 20, "a few seconds ahead");
  assert.equal(await durationOf(stamps.toSpliced(9, 3, ...flight(takeOff + 7200).slice(0, 3))), 20, "three in a row");
});

test("a pause adds to a log's duration, but a change of the logger's clock does not", async () => {
  assert.equal(await durationOf([...flight(takeOff), ...flight(takeOff + 600)]), 620);
  assert.equal(await durationOf(flight(takeOff, 300)), 6000, "a packet every five minutes");
  assert.equal(await durationOf([...flight(0), ...flight(takeOff)]), 40);
  assert.equal(await durationOf([...flight(takeOff), ...flight(takeOff - 3600)]), 40);
});
