/**
 * For tests: a live camera whose every picture shows its own number, so that a test can tell which ones a file has. It serves
 * H.264 and AAC as FLV over HTTP (Adobe's "Video File Format Specification", version 10.1, annex E), and runs on while nobody
 * listens.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { noise } from "../../core/test-kit/recording.ts";

export interface CountingCamera {
  readonly url: string;
  /** The number of the picture that it takes now. */
  readPictureNumber(): number;
  /** Ends all connections. Each new one begins at the next key frame. */
  disconnect(): void;
  stop(): void;
}

interface Tag {
  readonly bytes: Uint8Array;
  readonly timeMs: number;
  readonly isKeyFrame: boolean;
  /** Whether a decoder needs it before any frame. */
  readonly isHeader: boolean;
}

export const picturesPerSecond = 10;
const keyFrameSeconds = 4;
const filmSeconds = 900;
/** A picture's upper half has a square for each bit of its number. The lower half is noise, which makes it take space. */
const bitCount = 16;
const squareSize = 8;
const width = bitCount * squareSize;
const halfLength = width * squareSize;
const maxBuffer = 2 ** 28;

function encodeFilm(): Buffer {
  const pictureCount = filmSeconds * picturesPerSecond;
  const pixels = Buffer.from(noise(pictureCount * 2 * halfLength));
  for (let picture = 0; picture < pictureCount; picture++)
    for (let pixel = 0; pixel < halfLength; pixel++)
      pixels[picture * 2 * halfLength + pixel] = 255 * ((picture >> Math.floor((pixel % width) / squareSize)) & 1);
  const inputs = `-f rawvideo -pix_fmt gray -s ${width}x${2 * squareSize} -r ${picturesPerSecond} -i - -f lavfi -i sine=r=8000`;
  const video = `-c:v libx264 -preset ultrafast -qp 24 -bf 2 -g ${keyFrameSeconds * picturesPerSecond} -pix_fmt yuv420p`;
  const args = `-v error ${inputs} ${video} -c:a aac -aac_coder fast -t ${filmSeconds} -f flv -flvflags no_duration_filesize -`;
  return execFileSync("ffmpeg", args.split(" "), { input: pixels, maxBuffer });
}

const fileHeaderLength = 13;
const tagTypes = { video: 9, script: 18 } as const;

function* splitTags(film: Buffer): Generator<Tag> {
  for (let offset = fileHeaderLength; offset < film.length;) {
    const bytes = film.subarray(offset, offset + 15 + film.readUIntBE(offset + 1, 3));
    const isHeader = bytes[0] === tagTypes.script || bytes[12] === 0;
    const isKeyFrame = bytes[0] === tagTypes.video && bytes.readUInt8(11) >> 4 === 1;
    yield { bytes, timeMs: bytes.readUIntBE(4, 3), isHeader, isKeyFrame };
    offset += bytes.length;
  }
}

export async function startCountingCamera(): Promise<CountingCamera> {
  const film = encodeFilm();
  const tags = [...splitTags(film)];
  const headerTags = tags.filter(({ isHeader }) => isHeader).map(({ bytes }) => bytes);
  const header = Buffer.concat([film.subarray(0, fileHeaderLength), ...headerTags]);
  const frames = tags.filter(({ isHeader }) => !isHeader);
  /** For each client, whether it has had a key frame. */
  const clients = new Map<ServerResponse, boolean>();
  const server = createServer((_request, response) => {
    response.writeHead(200, { "content-type": "video/x-flv" }).write(header);
    clients.set(response, false);
    response.on("close", () => clients.delete(response));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  const startedAt = performance.now();
  let next = 0;
  const timer = setInterval(() => {
    for (let tag = frames[next]; tag !== undefined && tag.timeMs <= performance.now() - startedAt; tag = frames[++next])
      for (const [client, hasKeyFrame] of clients) {
        if (!hasKeyFrame && !tag.isKeyFrame) continue;
        clients.set(client, true);
        client.write(tag.bytes);
      }
  }, 1000 / picturesPerSecond);
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/live.flv`,
    readPictureNumber: () => Math.floor(((performance.now() - startedAt) * picturesPerSecond) / 1000),
    disconnect: () => server.closeAllConnections(),
    stop() {
      clearInterval(timer);
      server.close().closeAllConnections();
    },
  };
}

/** Decodes all tracks of a file. Returns the numbers of its pictures, and whatever ffmpeg has to complain of. */
export function decodePictures(path: string): { readonly numbers: number[]; readonly errors: string } {
  const pictures = "-map 0:v -fps_mode passthrough -pix_fmt gray -f rawvideo -".split(" ");
  const sound = "-map 0:a -f null -".split(" ");
  const { stdout, stderr } = spawnSync("ffmpeg", ["-v", "error", "-i", path, ...pictures, ...sound], { maxBuffer });
  const middle = (squareSize / 2) * (width + 1);
  const numbers = Array.from({ length: stdout.length / (2 * halfLength) }, (_, picture) => {
    let number = 0;
    for (let bit = 0; bit < bitCount; bit++)
      if (stdout.readUInt8(picture * 2 * halfLength + middle + bit * squareSize) > 127) number += 2 ** bit;
    return number;
  });
  return { numbers, errors: String(stderr) };
}
