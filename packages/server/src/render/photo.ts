/** Redacts a JPEG or PNG photo. The release is made from bare pixels, upright: it has no Exif and no thumbnail. */
import { AttestryError } from "@attestry/core";
import { damaged, probeTracks } from "./ffmpeg.ts";
import { type Job, type Rendering, unfit, withheld } from "./job.ts";
import { type Canvas, canvasOf, paint } from "./paint.ts";
import { canvasFor, decodePictures, encodePictures } from "./pictures.ts";
import { bytesOf } from "./scratch.ts";

const mostBytes = 200_000_000;
/** ffmpeg's filters for Exif's orientations from 2 on (CIPA DC-008 §4.6.5). From 5 on, width and height change places. */
const uprights = ["hflip", "hflip,vflip", "vflip", "transpose=0", "transpose=1", "transpose=3", "transpose=2"];

/** @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function renderPhoto(
  { content, recipe, scratch, signal }: Job,
  format: "jpeg" | "png",
): Promise<Rendering> {
  const isTimed = recipe.boxes.some(({ from, to, moments }) => (from ?? to) !== undefined || moments.length > 1);
  if (isTimed || recipe.mutes.length + withheld(recipe).length > 0)
    throw unfit("A photo has no times and no sound. It takes only boxes that stand still, such as --box 40,10,20,25");
  if (content.size > mostBytes)
    throw new AttestryError("USAGE_FILE", `A photo of more than ${mostBytes / 1e6} MB cannot be redacted.`, {
      data: { problem: "too_large" },
    });
  const whole = await content.read(0, content.size);
  const file = Buffer.from(whole.buffer, whole.byteOffset, whole.length);
  const input = { format: `${format}_pipe`, bytes: () => [file] };
  const stored = canvasFor((await probeTracks(input, signal))[0], "gbrap");
  const orientation = orientationIn(format === "jpeg" ? exifOfJpeg(file) : exifOfPng(file));
  const canvas = orientation < 5 ? stored : canvasOf("gbrap", stored.height, stored.width);
  const filters = ["format=gbrap", uprights[orientation - 2] ?? "null"];
  for await (const { pixels } of decodePictures({ input, filters, before: ["-noautorotate"], signal }, canvas)) {
    clearUnseen(pixels, canvas);
    paint(pixels, canvas, recipe.boxes, 0, 1);
    const codec = format === "png" ? ["png", "-pix_fmt", "rgba"] : ["mjpeg", "-pix_fmt", "yuvj444p", "-q:v", "2"];
    const after = ["-c:v", ...codec, "-flags", "+bitexact", "-f", "image2pipe"];
    const photo = await scratch.keep(encodePictures([pixels], canvas, { rate: 1, after, signal }));
    const extension = format === "png" ? ".png" : ".jpg";
    return { recipe, extension, contentType: `image/${format}`, bytes: () => bytesOf(photo) };
  }
  throw damaged("no picture was found in it.");
}

/** A transparent pixel has a colour, which the redactor never saw. */
function clearUnseen(pixels: Uint8Array, { width, height }: Canvas): void {
  const area = width * height;
  for (let at = pixels.indexOf(0, 3 * area); at >= 0; at = pixels.indexOf(0, at + 1))
    for (let plane = 1; plane <= 3; plane++) pixels[at - plane * area] = 0;
}

function exifOfJpeg(file: Buffer): Buffer | undefined {
  const startOfScan = 0xda;
  for (let at = 2; at + 4 <= file.length && file[at + 1] !== startOfScan; ) {
    if (file[at] !== 0xff || file[at + 1] === 0xff || file[at + 1] === 0) {
      at += 1; // fill bytes, or others that decoders skip
      continue;
    }
    const end = at + 2 + file.readUInt16BE(at + 2);
    if (file[at + 1] === 0xe1 && file.toString("latin1", at + 4, at + 9) === "Exif\0")
      return file.subarray(at + 10, end);
    at = end;
  }
  return undefined;
}

/** Browsers heed the chunk only before the picture's data. */
function exifOfPng(file: Buffer): Buffer | undefined {
  for (let at = 8; at + 8 <= file.length; at += 12 + file.readUInt32BE(at)) {
    const type = file.toString("latin1", at + 4, at + 8);
    if (type === "eXIf") return file.subarray(at + 8, at + 8 + file.readUInt32BE(at));
    if (type === "IDAT") break;
  }
  return undefined;
}

/** From 1 to 8; 1 if the Exif data has none. */
function orientationIn(tiff: Buffer | undefined): number {
  if (tiff === undefined || tiff.length < 8) return 1;
  const number = (at: number, length: number): number =>
    tiff[0] === 0x49 ? tiff.readUIntLE(at, length) : tiff.readUIntBE(at, length);
  const directory = number(4, 4);
  const end = directory + 2 > tiff.length ? 0 : Math.min(tiff.length, directory + 2 + 12 * number(directory, 2));
  for (let at = directory + 2; at + 12 <= end; at += 12) {
    const isOneShort = number(at + 2, 2) === 3 && number(at + 4, 4) === 1;
    if (number(at, 2) === 0x112 && isOneShort && number(at + 8, 2) <= 8) return number(at + 8, 2) || 1;
  }
  return 1;
}
