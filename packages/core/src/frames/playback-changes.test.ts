/** What is verified is what a player shows: containers that play the signed frames differently. */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import * as fc from "fast-check";
import { byteChanges, withChanges } from "../../test-kit/byte-changes.ts";
import { contentOf } from "../../test-kit/recording.ts";
import { runs } from "../../test-kit/runs.ts";
import { framesOf, offsetsOutsideFrames, patched, signVideo, streamOf, videoOf } from "../../test-kit/video.ts";
import { compareContent, encodeHex, type ProofFile, parseProofFile, type SegmentsReport, sha256 } from "../index.ts";
import { encodeUintsBE, type Frame } from "../media/media.ts";
import { compareRedactedCopy } from "./compare-video.ts";
import { type ClipChoice, clipRecording, type RedactionOptions } from "./index.ts";

const frames = framesOf(10);
const second = 90_000;
const cue: Frame = { ...(frames[1] as Frame), track: 2, time: 3 * second, duration: second, settings: [] };

async function compare(proof: ProofFile, bytes: Uint8Array): Promise<SegmentsReport> {
  return (await compareContent(proof, sha256(bytes), contentOf(bytes))) ?? assert.fail();
}

async function clipOf(bytes: Uint8Array, choice: ClipChoice, redacting?: RedactionOptions) {
  const clip = await clipRecording(await signVideo(bytes), contentOf(bytes), choice, redacting);
  const content = new Uint8Array(Buffer.concat(await Array.fromAsync(clip.bytes())));
  return { proof: parseProofFile(clip.proof), content };
}

/** The frames of a clip from 2 s to 6 s, at its times. */
const kept = (all: readonly Frame[]): Frame[] =>
  all
    .map((frame) => ({ ...frame, time: frame.time - 2 * second }))
    .filter(({ time }) => time >= 0 && time < 4 * second);

const withLastPicture = (all: readonly Frame[], seconds: number): Frame[] =>
  all.map((frame) =>
    frame === all.findLast(({ track }) => track === 0) ? { ...frame, duration: seconds * second } : frame,
  );

const changesOf = ({ playback = [] }: SegmentsReport): string =>
  playback.map(({ change, channel }) => `${change} ${channel}`).join();

describe("a clip", () => {
  test("has the bytes that released versions wrote, since their clips are compared with them", async () => {
    const choice = { from: 2, to: 9, without: [{ from: 4, to: 6 }] };
    const clips = [await clipOf(videoOf(frames), choice), await clipOf(videoOf(frames, "transport"), choice)];
    assert.deepEqual(
      clips.map(({ content }) => encodeHex(sha256(content).subarray(0, 8))),
      ["2744b759f96a9e5f", "ea1addcdbd5917e0"],
    );
    for (const { proof, content } of clips) assert.equal((await compare(proof, content)).isIntact, true);
  });

  for (const container of ["mp4", "transport"] as const) {
    test(`in ${container} is intact after a change outside its frames only where the format allows one`, async () => {
      const { proof, content } = await clipOf(videoOf(frames, container), { from: 2, to: 3 });
      const text = Buffer.from(content).toString("latin1");
      const inside = (pattern: RegExp, from: number, to: number): number[] =>
        [...text.matchAll(pattern)].flatMap(({ index }) =>
          Array.from({ length: to - from }, (_, at) => index + from + at),
        );
      // The brands, the language, the handler apart from its type, and the lowest bits of a timescale or a time stamp.
      const free = new Set(
        container === "mp4"
          ? [
              ...inside(/ftyp/g, 4, 12),
              ...inside(/mdhd/g, 27, 28),
              ...inside(/mdhd/g, 36, 38),
              ...inside(/hdlr/g, 4, 12),
              ...inside(/hdlr/g, 16, 29),
            ]
          : inside(/\0\0.\xbd..\x84/gs, 12, 14),
      );
      const property = fc.property(byteChanges(offsetsOutsideFrames(content)), async (changes) => {
        const { isIntact } = await compare(proof, withChanges(content, changes));
        assert.ok(!isIntact || changes.every(([at]) => free.has(at)));
      });
      await fc.assert(property, { numRuns: runs(2000) });
    });
  }

  test("is not intact if its tables agree with one another, but not with the recording", async () => {
    const subtitled = [...frames, cue];
    const { proof, content } = await clipOf(videoOf(subtitled), { from: 2, to: 6 });
    assert.equal((await compare(proof, videoOf(kept(subtitled)))).isIntact, true);
    const others = {
      "its sound refers to no description": Buffer.from(content).fill(2, ...afterSecond(content, "stsc", 19)),
      "its last picture is held": videoOf(withLastPicture(kept(subtitled), 0.5)),
      "its subtitle is hidden": videoOf(kept([...frames, { ...cue, duration: 1 }])),
      "its sound is late": videoOf(kept(subtitled).map((one) => ({ ...one, time: one.time + (one.track % 2) * 1800 }))),
      "it claims to be shorter": patched(content, "first", "mvhd", 28, ...encodeUintsBE(4, [second])),
      "it claims to be a photograph": patched(content, "first", "ftyp", 0, ...Buffer.from("avif")),
      "it has bytes after its frames": Buffer.concat([content, Uint8Array.of(0)]),
    };
    const passed: string[] = [];
    for (const [name, bytes] of Object.entries(others)) if ((await compare(proof, bytes)).isIntact) passed.push(name);
    assert.deepEqual(passed, []);
  });

  test("is not intact if it begins with a pause, although its proof's layout was changed to fit", async () => {
    const { proof } = await clipOf(videoOf(frames), { from: 2, to: 6 });
    for (const piece of [
      { file: 1000, source: 2000 },
      { file: 0, source: 1000 },
    ]) {
      const forged = {
        ...proof,
        frames: { ...(proof.frames ?? assert.fail()), layout: { channels: [1, 2], pieces: [piece] } },
      };
      const late = videoOf(kept(frames).map((frame) => ({ ...frame, time: frame.time + second })));
      assert.equal((await compare(forged, late)).isIntact, false);
    }
  });

  test("in a transport stream is not intact if players skip its sound, or reach it too late", async () => {
    const long = framesOf(14);
    const { proof, content } = await clipOf(videoOf(long, "transport"), {});
    assert.equal((await compare(proof, videoOf(long, "transport"))).isIntact, true);
    const padding = Buffer.from(content)
      .toString("latin1")
      .replace(/(\0\0.)\xbd(..\x84)/gs, "$1\xbe$2");
    const soundLast = videoOf(
      long.toSorted((a, b) => a.track - b.track),
      "transport",
    );
    for (const bytes of [Buffer.from(padding, "latin1"), soundLast])
      assert.equal((await compare(proof, bytes)).isIntact, false);
  });

  test("of some tracks of a transport stream is intact, also with two pictures of different rates", async () => {
    const slow = frames
      .filter(({ track, time }) => track === 0 && time % second === 0)
      .map((one) => ({ ...one, track: 2 }));
    const stream = streamOf(
      [...slow, ...frames].sort((a, b) => a.time - b.time),
      [27, 15, 27],
    );
    for (const channels of [[1, 2, 3], [2, 3], [2]]) {
      const { proof, content } = await clipOf(stream, { from: 2, channels });
      assert.equal((await compare(proof, content)).isIntact, true, `channels ${channels}`);
    }
  });
});

/** The range of the byte that lies `distance` after the name of the second box of that type. */
function afterSecond(mp4: Uint8Array, type: string, distance: number): [number, number] {
  const at = Buffer.from(mp4).indexOf(type, Buffer.from(mp4).indexOf(type) + 1) + 4 + distance;
  return [at, at + 1];
}

test("nothing in a redacted file is original if players skip some of it", async () => {
  const replacement = async () => contentOf(videoOf(framesOf(10, 9).filter(({ track }) => track === 0)));
  const { proof, content } = await clipOf(
    videoOf(frames),
    {},
    { spans: [{ from: 3, to: 4, channel: 1 }], replacement },
  );
  const source = { ...proof, recording: proof.recording ?? assert.fail() };
  const partsIn = async (bytes: Uint8Array) =>
    (await compareRedactedCopy(source, contentOf(bytes), true))?.parts?.length;
  assert.equal(await partsIn(content), 3);
  assert.equal(await partsIn(patched(content, "last", "mdhd", 28, ...encodeUintsBE(4, [second]))), 0);
});

describe("a copy with the signed frames", () => {
  test("is no remux if its container adds to them or plays them differently, and the change is named", async () => {
    const original = videoOf(frames);
    const [proof, subtitled] = [await signVideo(original), await signVideo(videoOf([...frames, cue]))];
    const stretched = patched(original, "first", "tkhd", 52, 0, 3);
    const titled = (bytes: Uint8Array): Uint8Array => Buffer.concat([bytes, Buffer.from("\0\0\0\x08udta")]);
    const cases = [
      [proof, videoOf([...frames, cue]), "subtitles 3"],
      [proof, patched(videoOf([...frames, cue]), "last", "hdlr", 8, ...Buffer.from("meta")), "added 3"],
      [subtitled, videoOf([...frames, { ...cue, units: [Uint8Array.of(1)] }]), "subtitles 4"],
      [subtitled, original, "remux"],
      [proof, stretched, "stretched 1"],
      [await signVideo(stretched), original, "stretched 1"],
      [await signVideo(stretched), patched(stretched, "first", "tkhd", 45, 1), "remux"],
      [proof, videoOf(withLastPicture(frames, 20)), "length 1"],
      [proof, patched(original, "last", "mdhd", 28, ...encodeUintsBE(4, [3 * second])), "length 2"],
      [proof, titled(original), "remux"],
    ] as const;
    for (const [at, [own, bytes, expected]] of cases.entries()) {
      const report = await compare(own, bytes);
      assert.equal(report.isRemux ? "remux" : changesOf(report), expected, `case ${at}`);
    }
    const { missing, isRemux } = await compare(proof, patched(original, "last", "stsc", 19, 2));
    assert.deepEqual([missing, isRemux], [[{ from: 0, to: 10, channel: 2 }], false]);
  });

  test("at another speed is altered over its whole length, wherever its index is", async () => {
    const withIndexLast = (mp4: Uint8Array, padding: number): Uint8Array => {
      const mdat = Buffer.from(mp4).indexOf("mdat") - 4;
      const free = Buffer.concat([mp4.subarray(16, 20), Buffer.from("free"), new Uint8Array(mdat - 24)]);
      return Buffer.concat([
        mp4.subarray(0, 16),
        free,
        mp4.subarray(mdat),
        mp4.subarray(16, mdat),
        new Uint8Array(padding),
      ]);
    };
    const proof = await signVideo(withIndexLast(videoOf(frames), 0));
    for (const factor of [2, 0.8, 1.03]) {
      const copy = videoOf(frames.map((one) => ({ ...one, time: one.time * factor, duration: one.duration * factor })));
      for (const bytes of [copy, withIndexLast(copy, 3)]) {
        const report = await compare(proof, bytes);
        const whole = [1, 2].map((channel) => ({ from: 0, to: 10, channel }));
        assert.deepEqual([report.altered, changesOf(report)], [whole, "speed 1,speed 2"], `factor ${factor}`);
      }
    }
  });
});
