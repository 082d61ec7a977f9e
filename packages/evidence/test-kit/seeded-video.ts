/**
 * A video and a seeded recipe for it. The video has a bright mark and a loud tone exactly where the recipe hides
 * something, and a person's name in its tags and as its tracks' names.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import type { Recipe, RecordingSpan } from "@attestry/core";
import { type Packet, probePackets } from "../../agent/test-kit/packets.ts";
import { ffmpeg } from "../../agent/test-kit/videos.ts";
import { randomFrom } from "./marked-media.ts";

const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? 51);
export const soundRate = 48_000;
export const privateName = "Interview_of_victim_Jane_Roe";
const [width, height, side, seconds] = [96, 64, 12, 9];

export interface SeededCamera {
  /** Pictures a second. */
  readonly rate: number;
  readonly rotation: 0 | 90 | 180 | 270;
  /** Seconds between key frames. */
  readonly keys: number;
  readonly container: "mp4" | "mov" | "ts";
  readonly codec: string;
  readonly sound: string;
}

/** The first is what surveillance cameras write. */
export const seededCameras: readonly SeededCamera[] = [
  { rate: 10, rotation: 0, keys: 1, container: "mov", codec: "libx264", sound: "pcm_mulaw" },
  { rate: 1, rotation: 0, keys: 4, container: "mp4", codec: "libx264", sound: "aac" },
  { rate: 29.97, rotation: 90, keys: 1, container: "mp4", codec: "libx264", sound: "aac" },
  { rate: 12.5, rotation: 180, keys: 9, container: "mov", codec: "libx264", sound: "pcm_s16le" },
  { rate: 5, rotation: 270, keys: 2.5, container: "mp4", codec: "libx265", sound: "aac" },
  { rate: 25, rotation: 0, keys: 0.5, container: "ts", codec: "libx264", sound: "mp2" },
];

export function describeCamera({ rate, rotation, keys, container, codec, sound }: SeededCamera): string {
  return `${rate} pictures a second, turned by ${rotation}°, key frames every ${keys} s, ${codec} and ${sound} in ${container} (seed ${seed})`;
}

export type Leak = "covered frames" | "muted sound" | "name";

export interface SeededVideo {
  readonly recipe: Recipe;
  /** What of the original these bytes have anywhere, although the recipe hides it. */
  findLeaks(bytes: Uint8Array | string): Leak[];
}

const isIn = (spans: readonly RecordingSpan[], time: number): boolean =>
  spans.some(({ from, to }) => time >= from && time < to);

/** @param path ends with the camera's container. Files beside it are written too. */
export async function writeSeededVideo(camera: SeededCamera, path: string): Promise<SeededVideo> {
  const { rate, rotation, keys, container, codec, sound } = camera;
  const random = randomFrom(seed * 7919 + seededCameras.indexOf(camera) * 104_729);
  const [shownWidth, shownHeight] = rotation % 180 === 0 ? [width, height] : [height, width];
  const moments = [random(1, 2), random(3, 4), random(5, 7)].map((time) => ({
    at: time,
    x: random(0, 0.7),
    y: random(0, 0.7),
    width: (side + 2) / shownWidth,
    height: (side + 2) / shownHeight,
  }));
  const box = { reason: "a minor", from: random(1, 3), to: random(5, 8), moments };
  const mute = { reason: "a name", from: random(2, 3), to: random(3.2, 4) };
  const cut = { from: random(4.5, 5), to: random(5.2, 5.5) };
  const recipe = { boxes: [box], mutes: [mute], from: random(0.3, 1), to: random(7.5, 8.5), without: [cut] };
  const withheld = [{ from: 0, to: recipe.from }, cut, { from: recipe.to, to: seconds + 1 }];

  const count = Math.ceil(seconds * rate);
  const pixels = new Uint8Array(count * width * height).fill(110);
  for (let frame = 0; frame < count; frame++) {
    const time = frame / rate;
    const before = moments.findLast((one) => one.at <= time) ?? moments[0];
    const later = moments.find((one) => one.at > time) ?? moments[2];
    assert.ok(before && later);
    const share = later.at > before.at ? (time - before.at) / (later.at - before.at) : 0;
    const left = Math.ceil((before.x + share * (later.x - before.x)) * shownWidth);
    const top = Math.ceil((before.y + share * (later.y - before.y)) * shownHeight);
    const marked = (x: number, y: number): boolean =>
      isIn(withheld, time + 0.003) ||
      (isIn([box], time + 0.003) && x >= left && x < left + side && y >= top && y < top + side);
    for (let pixel = 0; pixel < width * height; pixel++) {
      const [x, y] = [pixel % shownWidth, Math.floor(pixel / shownWidth)];
      if (marked(x, y)) pixels[frame * width * height + pixel] = ((x >> 1) + (y >> 1)) % 2 === 0 ? 235 : 20;
    }
  }
  // MPEG's sound is decoded 10 milliseconds late.
  const loud = [mute, ...withheld].map(({ from, to }) => ({
    from: from + 0.004,
    to: to - (sound === "mp2" ? 0.015 : 0.004),
  }));
  const samples = Int16Array.from({ length: seconds * soundRate }, (_, sample) =>
    isIn(loud, sample / soundRate) ? 20_000 * Math.sin(sample / 5) : 1500 * Math.sin(sample / 30),
  );
  writeFileSync(`${path}.pixels`, pixels);
  writeFileSync(`${path}.samples`, samples);
  const turn = { 0: "null", 90: "transpose=clock", 180: "hflip,vflip", 270: "transpose=cclock" }[rotation];
  ffmpeg(
    ...`-f rawvideo -pix_fmt gray -s ${shownWidth}x${shownHeight} -r ${rate} -i`.split(" "),
    `${path}.pixels`,
    ...["-f", "s16le", "-ar", `${soundRate}`, "-i", `${path}.samples`],
    ...["-vf", turn, "-pix_fmt", "yuv420p", "-c:v", codec],
    ...["-preset", "veryfast", "-crf", "12", "-g", `${Math.round(keys * rate)}`, "-sc_threshold", "0"],
    ...(codec === "libx265" ? ["-x265-params", "log-level=none:pools=none:scenecut=0"] : []),
    ...["-metadata", `${container === "ts" ? "service_name" : "title"}=${privateName}`],
    ...["-metadata:s", `handler_name=${privateName}`],
    ...["-c:a", sound, "-b:a", "192k", path],
  );
  if (rotation !== 0) turnTrack(path, rotation);

  const packets = await probePackets(path);
  const origin = Math.min(...packets.filter(({ track }) => track === 0).map(({ time }) => time));
  const isCovered = ({ track, time }: Packet): boolean =>
    track === 0 && isIn([box, ...withheld], time - origin + 0.003);
  const isMuted = ({ track, time, duration }: Packet): boolean =>
    track === 1 && loud.some(({ from, to }) => time - origin >= from && time - origin + duration <= to);
  const releasable = Buffer.concat(packets.filter((one) => !isCovered(one) && !isMuted(one)).map(({ bytes }) => bytes));
  const coveredPieces = piecesOf(packets.filter(isCovered).map(pictureDataOf), releasable);
  const mutedPieces = piecesOf(
    packets.filter(isMuted).map(({ bytes }) => bytes),
    releasable,
  );
  function findLeaks(given: Uint8Array | string): Leak[] {
    const text = Buffer.from(given).toString("latin1");
    const leaks = new Set<Leak>(/Jane.?Roe/i.test(text.replaceAll("\0", "")) ? ["name"] : []);
    for (let offset = 0; offset + pieceBytes <= text.length; offset++) {
      const piece = text.slice(offset, offset + pieceBytes);
      if (coveredPieces.has(piece)) leaks.add("covered frames");
      if (mutedPieces.has(piece)) leaks.add("muted sound");
    }
    return [...leaks].sort();
  }
  assert.deepEqual(findLeaks(readFileSync(path)), ["covered frames", "muted sound", "name"], "the search finds them");
  return { recipe, findLeaks };
}

const pieceBytes = 16;

/** Without the encoder's note and a key frame's settings, which newly encoded frames rightly have too. */
function pictureDataOf({ bytes, isKey }: Packet): Buffer {
  const note = [...bytes.toString("latin1").matchAll(/[ -~]{40,}/g)].at(-1);
  return bytes.subarray((note ? note.index + note[0].length : 0) + (isKey ? 64 : 0));
}

/** Pieces of the packets that are too varied to occur by chance, and that no releasable packet has. */
function piecesOf(packets: readonly Buffer[], releasable: Buffer): Set<string> {
  const pieces = new Set<string>();
  for (const packet of packets)
    for (let offset = 0; offset + pieceBytes <= packet.length; offset += pieceBytes) {
      const piece = packet.subarray(offset, offset + pieceBytes);
      if (new Set(piece).size > pieceBytes / 2) pieces.add(piece.toString("latin1"));
    }
  const text = releasable.toString("latin1");
  for (let offset = 0; offset + pieceBytes <= text.length; offset++)
    pieces.delete(text.slice(offset, offset + pieceBytes));
  return pieces;
}

/** Writes the rotation, counter-clockwise, into the first track's matrix. ffmpeg's option for it depends on its version. */
function turnTrack(path: string, degrees: number): void {
  const file = readFileSync(path);
  const radians = (degrees * Math.PI) / 180;
  const cos = Math.round(Math.cos(radians)) * 65_536;
  const sin = Math.round(Math.sin(radians)) * 65_536;
  const matrix = file.indexOf("tkhd", file.lastIndexOf("moov")) + 44;
  for (const [index, value] of [cos, -sin, 0, sin, cos].entries()) file.writeInt32BE(value, matrix + 4 * index);
  writeFileSync(path, file);
}
