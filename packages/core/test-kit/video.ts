/** Videos whose frames are noise, made without an encoder, and their proofs. */
import assert from "node:assert/strict";
import { concatBytes } from "../src/bytes.ts";
import { frameTreeOf, indexVideo } from "../src/frames/index.ts";
import {
  encodeProofFile,
  type ProofFile,
  parseProofFile,
  parseStatement,
  sha256,
  signStatement,
} from "../src/index.ts";
import { encodeUintsBE, type Frame } from "../src/media/media.ts";
import type { Mp4 } from "../src/media/mp4.ts";
import { boundedReaderOf } from "../src/media/open-video.ts";
import { unchangedShape } from "../src/media/picture-shape.ts";
import { createTransportTrack } from "../src/media/transport-stream.ts";
import type { VideoWriter } from "../src/media/video-writer.ts";
import { createMp4Writer } from "../src/media/write-mp4.ts";
import { createTransportWriter } from "../src/media/write-transport.ts";
import { encodeMark, type Mark } from "../src/recording/recording-mark.ts";
import { elementOf as element, segmentOf } from "./matroska.ts";
import { ed25519Signer } from "./note.ts";
import { contentOf, noise } from "./recording.ts";

const sequence = Uint8Array.of(0x67, 66, 0, 30, 1);
const picture = Uint8Array.of(0x68, 1);
const config = Uint8Array.of(0x11, 0x88);

/**
 * Ten video frames and twenty audio frames a second, with a key frame every two seconds. Times are in ticks of 1/90,000
 * second.
 */
export function framesOf(seconds: number, seed = 1): Frame[] {
  const pictureSettings = [sequence, picture];
  const soundSettings = [config];
  const bytes = (number: number): Uint8Array => noise(60, seed * 100_000 + number).map((byte) => byte | 4);
  return Array.from({ length: 10 * seconds }, (_, at): Frame[] => {
    const isKey = at % 20 === 0;
    const common = { isHidden: false, endOffset: 0 };
    const units = [concatBytes(Uint8Array.of(isKey ? 0x65 : 0x41), bytes(3 * at))];
    const sounds = [0, 1].map((half): Frame => {
      const timing = { time: 9000 * at + 4500 * half, duration: 4500 };
      return {
        ...common,
        ...timing,
        track: 1,
        entryPoint: "clean",
        settings: soundSettings,
        units: [bytes(3 * at + 1 + half)],
      };
    });
    const entryPoint = isKey ? "clean" : "none";
    return [
      { ...common, track: 0, time: 9000 * at, duration: 9000, entryPoint, settings: pictureSettings, units },
      ...sounds,
    ];
  }).flat();
}

/** H.264 and AAC in that container. In MP4, frames of a third track are subtitles. */
export function videoOf(frames: readonly Frame[], container: "mp4" | "transport" = "mp4"): Uint8Array {
  if (container === "transport") return streamOf(frames, [27, 15]);
  const source = { ...unread, container, brands: text("isom\0\0\0\0"), matrix, tracks: mp4Tracks };
  return written(frames, createMp4Writer(source, false));
}

/**
 * The pictures as H.265 in a transport stream. Each key frame but the first starts an open group of pictures (GOP): it
 * is stored before two pictures that are shown earlier.
 */
export function openGroupsOf(frames: readonly Frame[]): Uint8Array {
  const unitOf = (type: number, body: Uint8Array): Uint8Array => concatBytes(Uint8Array.of(type << 1, 1), body);
  const settings = [32, 33, 34].map((type) => unitOf(type, sequence));
  const pictures: Frame[] = [];
  for (const frame of frames.filter(({ track }) => track === 0)) {
    const isOpen = frame.entryPoint === "clean" && pictures.length > 0;
    const type = isOpen ? 21 : frame.entryPoint === "clean" ? 19 : 1;
    const units = frame.units.map((unit) => unitOf(type, unit));
    pictures.splice(isOpen ? -2 : pictures.length, 0, { ...frame, settings, units });
  }
  return streamOf(pictures, [36]);
}

/** The pictures in Matroska, with a projection that turns them by these degrees (RFC 9559 §15.2). */
export function matroskaOf(pictures: readonly Frame[], pose: { yaw?: number; roll?: number }): Uint8Array {
  const { yaw = 0, roll = 0 } = pose;
  const float = (id: string, value: number): Uint8Array =>
    element(id, new Uint8Array(Float32Array.of(value).buffer).reverse());
  const one = Uint8Array.of(1);
  const track = [
    ...[element("d7", one), element("83", one), element("86", text("V_MPEG4/ISO/AVC"))],
    element("63a2", configuration.subarray(8)),
    element("e0", element("7670", float("7673", yaw), float("7675", roll))),
  ];
  const blocks = pictures.map(({ time, units }) => {
    const body = units.flatMap((unit) => [encodeUintsBE(4, [unit.length]), unit]);
    return element("a3", Uint8Array.of(0x81), encodeUintsBE(2, [time / 90]), Uint8Array.of(0), ...body);
  });
  return segmentOf(track, blocks);
}

const unread = {
  flaws: { isDamaged: false, hasAttachment: false },
  frames: (): never => assert.fail("a writer reads no frames"),
};

/** A transport stream with a track of each of these types. */
export function streamOf(frames: readonly Frame[], streamTypes: readonly number[]): Uint8Array {
  const tracks = streamTypes.map((type) => createTransportTrack(type, type, new Uint8Array()));
  return written(frames, createTransportWriter({ ...unread, container: "transport", tracks }));
}

function written(frames: readonly Frame[], writer: VideoWriter): Uint8Array {
  for (const frame of frames) writer.planFrame(frame);
  return new Uint8Array(Buffer.concat([...writer.encodeHeader(), ...frames.flatMap((frame) => writer.write(frame))]));
}

const text = (letters: string): Uint8Array => Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
const box = (type: string, ...parts: Uint8Array[]): Uint8Array =>
  concatBytes(encodeUintsBE(4, [concatBytes(...parts).length + 8]), text(type), ...parts);
const matrix = encodeUintsBE(4, [65_536, 0, 0, 0, 65_536, 0, 0, 0, 2 ** 30]);
const configuration = box("avcC", Uint8Array.of(1, 66, 0, 30, 255, 225, 0, 5, ...sequence, 1, 0, 2, ...picture));
const stream = box(
  "esds",
  Uint8Array.of(0, 0, 0, 0, 3, 22, 0, 0, 0, 4, 17, 0x40, ...new Uint8Array(12), 5, 2, ...config),
);
const mp4Tracks: Mp4["tracks"] = [
  {
    kind: "picture",
    handler: "vide",
    lengthSize: 4,
    settings: [sequence, picture],
    entry: box("avc1", new Uint8Array(78), configuration),
  } as const,
  {
    kind: "sound",
    handler: "soun",
    lengthSize: 0,
    settings: [config],
    entry: box("mp4a", new Uint8Array(28), stream),
  } as const,
  { kind: "data", handler: "sbtl", lengthSize: 0, settings: [], entry: box("tx3g", new Uint8Array(8)) } as const,
].map(({ handler, entry, ...track }) => ({
  ...track,
  codec: "other" as const,
  id: 0,
  timescale: 90_000,
  view: new Uint8Array(),
  sampleTables: new Uint8Array(),
  playback: { rotation: 0, isOff: false, shape: unchangedShape },
  pcm: undefined,
  edit: { shift: 0, from: 0, to: 0 },
  declaredExtent: { ticks: 0, samples: 0, delay: 0, end: 0 },
  header: {
    flags: 3,
    layoutFields: concatBytes(encodeUintsBE(2, [0, 0, 256, 0]), matrix, new Uint8Array(8)),
    language: 0,
    mediaHeader: handler === "soun" ? [{ type: "smhd", body: new Uint8Array(8) }] : [],
    handler: concatBytes(new Uint8Array(8), text(handler), new Uint8Array(13)),
    description: concatBytes(encodeUintsBE(4, [0, 1]), entry),
  },
}));

/** The MP4 with bytes replaced in the body of a box: the first of its type, or the last. */
export function patched(
  mp4: Uint8Array,
  which: "first" | "last",
  type: string,
  at: number,
  ...bytes: number[]
): Uint8Array {
  const copy = Buffer.from(mp4);
  const header = copy.subarray(0, copy.indexOf("mdat"));
  copy.set(bytes, (which === "first" ? header.indexOf(type) : header.lastIndexOf(type)) + 4 + at);
  return new Uint8Array(copy);
}

/** The offsets of a video's bytes that are not in a frame: in MP4 all before them, in a transport stream its headers. */
export function offsetsOutsideFrames(video: Uint8Array): number[] {
  if (video[0] !== 0x47) return [...video.subarray(0, Buffer.from(video).indexOf("mdat") + 12).keys()];
  return Array.from({ length: video.length / 188 }, (_, packet) => 188 * packet).flatMap((start) => {
    const [, flags = 0, , control = 0, adaptation = 0] = video.subarray(start);
    const payload = 4 + (control & 0x20 ? 1 + adaptation : 0);
    const isTable = (flags & 31) !== 1;
    // Of the filling, only the first bytes are listed, or most changes would fall there.
    const own = Array.from({ length: Math.min(payload, 14) }, (_, at) => at);
    const length = !(flags & 0x40) ? 0 : isTable ? 32 : 9 + (video[start + payload + 8] as number);
    return [...own, ...Array.from({ length }, (_, at) => payload + at)].map((at) => start + at);
  });
}

/** The proof that a device makes of a video, without a receipt. @param unit `bytes` if it was signed while it grew */
export async function signVideo(bytes: Uint8Array, unit: "seconds" | "bytes" = "seconds"): Promise<ProofFile> {
  const video = await indexVideo(boundedReaderOf(contentOf(bytes)));
  assert.equal(video?.isDamaged, false, "the video can be read");
  const digest = sha256(bytes);
  const step = Math.max(512, Math.ceil(bytes.length / 64));
  const digests = Array.from({ length: bytes.length / step }, (_, at) => sha256(bytes.subarray(0, (at + 1) * step)));
  const frames = frameTreeOf(video.marks(3_000_000, { step, digests }));
  const marks: Mark[] = [
    { kind: "start", time: 0, unit, evidence: "none" },
    { kind: "segment", from: 0, duration: video.duration, offset: 0, length: bytes.length, fingerprint: 0, digest },
    { kind: "end", from: video.duration, offset: bytes.length, reason: "input" },
  ];
  const trees = { recording: frameTreeOf(marks.map(encodeMark)).head, frames: frames.head };
  const claims = { issuer: "urn:camera", subject: "camera/video", issuedAt: 1, digest, ...trees };
  const statement = parseStatement(await signStatement(claims, ed25519Signer(7)));
  const recording = { size: 3, marks: marks.map((mark, index) => ({ index, mark })), others: [] };
  return parseProofFile(encodeProofFile({ statement, evidence: {}, receipts: [], recording, frames: frames.tree }));
}
