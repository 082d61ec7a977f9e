import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { contentOf, noise, testRecording } from "../../test-kit/recording.ts";
import { runs } from "../../test-kit/runs.ts";
import { compareRecording, type SegmentsReport, sha256 } from "../index.ts";

const length = 5000;
const whole = testRecording(noise(10 * length), length);
/** The content of seconds `from` to `to`. */
const seconds = (from: number, to: number): Uint8Array => whole.content.subarray(from * length, to * length);

type Places = "missing" | "altered" | "moved" | "repeated" | "added";

async function boxRangesIn(...parts: readonly Uint8Array[]): Promise<Partial<Pick<SegmentsReport, Places>>> {
  const report = await compareRecording(whole.recording, contentOf(...parts));
  assert.equal(report.total, 10);
  assert.equal(report.isIntact, parts.length === 1 && parts[0] === whole.content);
  const names = ["missing", "altered", "moved", "repeated", "added"] as const;
  return Object.fromEntries(names.flatMap((name) => (report[name].length === 0 ? [] : [[name, report[name]]])));
}

test("unchanged content is reported as intact", async () => {
  assert.deepEqual(await boxRangesIn(whole.content), {});
});

test("each kind of change to a recording is reported with its time range", async () => {
  const other = noise(length, 7);
  const cases: [string, readonly Uint8Array[], object][] = [
    ["a second removed", [seconds(0, 4), seconds(5, 10)], { missing: [{ from: 4, to: 5 }] }],
    ["a minute removed", [seconds(0, 2), seconds(8, 10)], { missing: [{ from: 2, to: 8 }] }],
    [
      "two places removed",
      [seconds(0, 2), seconds(3, 6), seconds(7, 10)],
      {
        missing: [
          { from: 2, to: 3 },
          { from: 6, to: 7 },
        ],
      },
    ],
    ["the beginning cut off", [seconds(3, 10)], { missing: [{ from: 0, to: 3 }] }],
    ["the end cut off", [seconds(0, 7)], { missing: [{ from: 7, to: 10 }] }],
    ["a second replaced", [seconds(0, 4), other, seconds(5, 10)], { altered: [{ from: 4, to: 5 }] }],
    ["the first replaced", [other, seconds(1, 10)], { altered: [{ from: 0, to: 1 }] }],
    ["the last replaced", [seconds(0, 9), other], { altered: [{ from: 9, to: 10 }] }],
    ["a second repeated", [seconds(0, 5), seconds(4, 10)], { repeated: [{ from: 4, to: 5 }] }],
    [
      "a second put elsewhere",
      [seconds(0, 2), seconds(3, 8), seconds(2, 3), seconds(8, 10)],
      { moved: [{ from: 2, to: 3 }] },
    ],
    ["something put in", [seconds(0, 6), other, seconds(6, 10)], { added: [{ from: 6, to: 6 }] }],
    ["something put before it", [other, whole.content], { added: [{ from: 0, to: 0 }] }],
    ["something put behind it", [whole.content, other], { added: [{ from: 10, to: 10 }] }],
    ["nothing left", [], { missing: [{ from: 0, to: 10 }] }],
    ["another recording", [noise(10 * length, 9)], { altered: [{ from: 0, to: 10 }] }],
  ];
  for (const [what, parts, expected] of cases) assert.deepEqual(await boxRangesIn(...parts), expected, what);
});

test("a cut through segments is reported from the first to the last affected segment", async () => {
  const { content } = whole;
  assert.deepEqual(await boxRangesIn(content.subarray(0, 2.5 * length), content.subarray(6.25 * length)), {
    missing: [{ from: 2, to: 7 }],
  });
});

test("segments of a few bytes are found again too", async () => {
  const lines = Array.from(
    { length: 40 },
    (_, at) => `${at},48.2${at * at},16.3${at}; speed ${at * 7} km/h; door closed; next stop ${at}\n`,
  );
  const text = Buffer.from(lines.map((line) => line.padEnd(100, " ")).join(""));
  const { recording } = testRecording(text, 100);
  const { missing } = await compareRecording(recording, contentOf(text.subarray(0, 1000), text.subarray(1500)));
  assert.deepEqual(missing, [{ from: 10, to: 15 }]);
});

test("for any changed or removed bytes, exactly the affected segments are reported", async () => {
  const place = fc.tuple(fc.nat(10 * length - 1), fc.nat(2 * length));
  await fc.assert(
    fc.property(place, fc.boolean(), async ([at, many], isCut) => {
      const end = Math.min(at + many + 1, whole.content.length);
      const changed = isCut ? new Uint8Array() : whole.content.subarray(at, end).map((byte) => byte ^ 1);
      const found = await boxRangesIn(whole.content.subarray(0, at), changed, whole.content.subarray(end));
      const span = { from: Math.floor(at / length), to: Math.ceil(end / length) };
      assert.deepEqual(found, isCut ? { missing: [span] } : { altered: [span] });
    }),
    { seed: 14, numRuns: runs(100) },
  );
});

for (const length of [100_000, 100]) {
  test(`a proof crafted to be slow is abandoned in time and proves nothing (segments of ${length} bytes)`, async () => {
    // Every position in the content matches every segment's fingerprint, but no segment is there.
    const zeros = new Uint8Array(4_000_000);
    const { recording } = testRecording(new Uint8Array(400 * length), length);
    const marks = recording.marks.map(({ index, mark }) => ({
      index,
      mark: mark.kind === "segment" ? { ...mark, digest: sha256(new Uint8Array([index])) } : mark,
    }));
    let [reads, bytes] = [0, 0];
    const counting = {
      size: zeros.length,
      read: async (from: number, to: number) => {
        reads += 1;
        bytes += to - from;
        return zeros.subarray(from, to);
      },
    };
    const report = await compareRecording({ ...recording, marks }, counting);
    assert.equal(report.isIntact, false);
    assert.ok(bytes < 200_000_000 && reads < 100_000, `${bytes} bytes were read in ${reads} pieces`);
  });
}
