/** Redacts a photo. The copy is made from bare pixels, upright: it has no Exif and no thumbnail. */
import { AttestryError } from "@attestry/core";
import type { HeifPicture } from "@attestry/core/internal/media";
import { withheldSpansOf } from "@attestry/core/internal/released-time";
import { createDamagedMediaError } from "./ffmpeg.ts";
import type { MediaFile } from "./media-file.ts";
import { type Canvas, createCanvas, paintBoxes } from "./paint.ts";
import { createTrackCanvas, decodePictures, encodePictures } from "./picture-codec.ts";
import { createRecipeMismatchError, type Rendering, type RenderJob } from "./render-job.ts";
import { bytesOf } from "./scratch-file.ts";

const maxPhotoBytes = 200_000_000;
/** ffmpeg's filters for Exif's orientations from 2 on (CIPA DC-008 §4.6.5). From 5 on, width and height change places. */
const orientationFilters = [
  "hflip",
  "hflip,vflip",
  "vflip",
  "transpose=0",
  "transpose=1",
  "transpose=3",
  "transpose=2",
];

/** @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function renderPhoto(
  { content, recipe, scratch, signal }: RenderJob,
  file: MediaFile,
): Promise<Rendering> {
  const isTimed = recipe.boxes.some(({ from, to, moments }) => (from ?? to) !== undefined || moments.length > 1);
  if (isTimed || recipe.mutes.length + withheldSpansOf(recipe).length > 0)
    throw createRecipeMismatchError(
      "A photo has no times and no sound. It takes only boxes that stand still, such as --box 40,10,20,25",
    );
  if (content.size > maxPhotoBytes)
    throw new AttestryError("USAGE_FILE", `A photo of more than ${maxPhotoBytes / 1e6} MB cannot be redacted.`, {
      data: { problem: "too_large" },
    });
  const { input, heif } = file;
  const format = input.format === "jpeg_pipe" || heif !== undefined ? "jpeg" : "png";
  const { canvas, filters } = heif ? layOutTiles(heif, file) : turnUpright(await content.read(0, content.size), file);
  for await (const { pixels } of decodePictures({ input, filters, inputArgs: ["-noautorotate"], signal }, canvas)) {
    clearTransparentPixels(pixels, canvas);
    paintBoxes(pixels, canvas, recipe.boxes, 0, 1);
    const codec = format === "png" ? ["png", "-pix_fmt", "rgba"] : ["mjpeg", "-pix_fmt", "yuvj444p", "-q:v", "2"];
    const outputArgs = ["-c:v", ...codec, "-flags", "+bitexact", "-f", "image2pipe"];
    const photo = await scratch.store(encodePictures([pixels], canvas, { frameRate: 1, outputArgs, signal }));
    const extension = format === "png" ? ".png" : ".jpg";
    return { recipe, extension, contentType: `image/${format}`, bytes: () => bytesOf(photo) };
  }
  throw createDamagedMediaError("no picture was found in it.");
}

interface PhotoLayout {
  readonly canvas: Canvas;
  readonly filters: readonly string[];
}

function turnUpright(bytes: Uint8Array, { input, tracks }: MediaFile): PhotoLayout {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const storedCanvas = createTrackCanvas(tracks[0]?.probed, "gbrap");
  const exifReaders: Record<string, typeof exifOfPng> = { jpeg_pipe: exifOfJpeg, png_pipe: exifOfPng };
  const orientation = readOrientation(exifReaders[input.format ?? ""]?.(file));
  const canvas = orientation < 5 ? storedCanvas : createCanvas("gbrap", storedCanvas.height, storedCanvas.width);
  return { canvas, filters: ["format=gbrap", orientationFilters[orientation - 2] ?? "null"] };
}

function layOutTiles({ columns, rows, width, height, transforms }: HeifPicture, { tracks }: MediaFile): PhotoLayout {
  const { width: tileWidth = 0, height: tileHeight = 0 } = tracks[0]?.probed ?? {};
  createTrackCanvas({ width: columns * tileWidth, height: rows * tileHeight }, "gbrap");
  const isTurned = transforms.filter((transform) => transform === "turn").length % 2 === 1;
  const transformFilters = { turn: "transpose=cclock", "flip-vertically": "vflip", "flip-horizontally": "hflip" };
  return {
    canvas: createTrackCanvas(isTurned ? { width: height, height: width } : { width, height }, "gbrap"),
    filters: [
      `tile=${columns}x${rows},format=gbrap,crop=${width}:${height}:0:0`,
      ...transforms.map((transform) => transformFilters[transform]),
    ],
  };
}

/** A transparent pixel has a colour, which the redactor never saw. */
function clearTransparentPixels(pixels: Uint8Array, { width, height }: Canvas): void {
  const area = width * height;
  for (let offset = pixels.indexOf(0, 3 * area); offset >= 0; offset = pixels.indexOf(0, offset + 1))
    for (let plane = 1; plane <= 3; plane++) pixels[offset - plane * area] = 0;
}

function exifOfJpeg(file: Buffer): Buffer | undefined {
  const startOfScan = 0xda;
  for (let offset = 2; offset + 4 <= file.length && file[offset + 1] !== startOfScan;) {
    if (file[offset] !== 0xff || file[offset + 1] === 0xff || file[offset + 1] === 0) {
      offset += 1; // fill bytes, or others that decoders skip
      continue;
    }
    const end = offset + 2 + file.readUInt16BE(offset + 2);
    if (file[offset + 1] === 0xe1 && file.toString("latin1", offset + 4, offset + 9) === "Exif\0")
      return file.subarray(offset + 10, end);
    offset = end;
  }
  return undefined;
}

/** Browsers heed the chunk only before the picture's data. */
function exifOfPng(file: Buffer): Buffer | undefined {
  for (let offset = 8; offset + 8 <= file.length; offset += 12 + file.readUInt32BE(offset)) {
    const type = file.toString("latin1", offset + 4, offset + 8);
    if (type === "eXIf") return file.subarray(offset + 8, offset + 8 + file.readUInt32BE(offset));
    if (type === "IDAT") break;
  }
  return undefined;
}

/** From 1 to 8; 1 if the Exif data has none. */
function readOrientation(tiff: Buffer | undefined): number {
  if (tiff === undefined || tiff.length < 8) return 1;
  const readUint = (offset: number, length: number): number =>
    tiff[0] === 0x49 ? tiff.readUIntLE(offset, length) : tiff.readUIntBE(offset, length);
  const directory = readUint(4, 4);
  const end = directory + 2 > tiff.length ? 0 : Math.min(tiff.length, directory + 2 + 12 * readUint(directory, 2));
  for (let offset = directory + 2; offset + 12 <= end; offset += 12) {
    const isOneShort = readUint(offset + 2, 2) === 3 && readUint(offset + 4, 4) === 1;
    if (readUint(offset, 2) === 0x112 && isOneShort && readUint(offset + 8, 2) <= 8)
      return readUint(offset + 8, 2) || 1;
  }
  return 1;
}
