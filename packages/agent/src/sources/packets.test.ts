import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Piece } from "../cutter.ts";
import { packetFormatOf, splitPackets } from "./packets.ts";

const evidence = join(import.meta.dirname, "../../../../../shared/evidence");

/** Five packets of the sample with timestamps a second apart, and some junk bytes in the middle. */
const samples = [
  { file: "mavlink/battery_status.tlog", length: 56, timeAt: 0 },
  { file: "klv/st0601-dynamic.bin", length: 114, timeAt: 19 },
] as const;

for (const { file, length, timeAt } of samples) {
  let sample: Buffer | undefined;
  try {
    sample = readFileSync(join(evidence, file)).subarray(0, length);
  } catch {
    // the sample files are not in the repository, so they may be missing
  }
  test(`${file}: packets are not split, and their timestamps are read`, {
    skip: sample ? false : "no samples here",
  }, async () => {
    const packets = Array.from({ length: 5 }, (_, second) => {
      const packet = Buffer.from(sample as Buffer);
      packet.writeBigUInt64BE(packet.readBigUInt64BE(timeAt) + BigInt(second) * 1_000_000n, timeAt);
      return packet;
    });
    const content = Buffer.concat([...packets.slice(0, 3), Buffer.from("cut off"), ...packets.slice(3)]);
    const format = packetFormatOf(content, "flight.bin");
    assert.ok(format);
    async function* inParts(): AsyncGenerator<Piece> {
      for (let at = 0; at < content.length; at += 33) yield { bytes: content.subarray(at, at + 33) };
    }
    const given: Piece[] = [];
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
