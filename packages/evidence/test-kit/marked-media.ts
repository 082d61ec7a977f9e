/**
 * Tiny recordings in many containers and codecs. Each has a mark, the only thing in it that is bright, and a tone, the
 * only thing that is loud. A hum lasts as long as the sound.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { ffmpeg } from "../../agent/test-kit/videos.ts";

export interface MarkedFormat {
  /** Its extension chooses the container. */
  readonly name: string;
  /** ffmpeg's options for each, with spaces between them. Undefined: there is no such track. */
  readonly picture?: string;
  readonly sound?: string;
  readonly container?: string;
  /** Whether a track of each kind comes first that players do not choose. Its mark and tone are elsewhere. */
  readonly hasDecoys?: boolean;
  /** Filters that change the track's times. */
  readonly pictureTiming?: string;
  readonly soundTiming?: string;
  /** Default: 4. */
  readonly seconds?: number;
  /** Changes the finished file. */
  edit?(file: Buffer): Buffer;
  /** What of the release is encoded anew as a whole. Default: nothing. */
  readonly encodesAnew?: "file" | readonly number[];
}

const h264 = "-c:v libx264 -preset veryfast -g 10";
const aac = "-c:a aac";

function turnFirstTrack(file: Buffer): Buffer {
  const matrix = file.indexOf("tkhd", file.lastIndexOf("moov")) + 44;
  for (const [index, value] of [0, -1, 0, 1, 0].entries()) file.writeInt32BE(value * 65_536, matrix + 4 * index);
  return file;
}

/** The first two are those in which a browser and ffmpeg differ most. */
export const markedFormats: readonly MarkedFormat[] = [
  { name: "two-cameras.mp4", picture: h264, sound: aac, hasDecoys: true },
  { name: "variable-rate.mp3", sound: "-c:a libmp3lame -q:a 5 -compression_level 9", seconds: 150 },
  { name: "ac3.mp4", picture: h264, sound: "-c:a ac3 -b:a 448k -ar 48000", encodesAnew: [2] },
  { name: "lossless.m4a", sound: "-c:a alac -sample_fmt s16p", encodesAnew: [1] },
  { name: "dictation.wav", sound: "-c:a adpcm_ima_wav" },
  { name: "late-picture.mp4", picture: h264, sound: aac, pictureTiming: "trim=start=0.8", encodesAnew: "file" },
  { name: "late-sound.mp4", picture: h264, sound: aac, soundTiming: "atrim=start=0.8" },
  { name: "variable-frames.mp4", picture: h264, sound: aac, pictureTiming: "select='not(mod(n,3))+not(mod(n,7))'" },
  {
    name: "turned.mov",
    picture: "-c:v libx265 -x265-params log-level=none:pools=none",
    sound: "-c:a pcm_s16le",
    edit: turnFirstTrack,
  },
  { name: "dashcam.ts", picture: h264, sound: "-c:a mp2", container: "-output_ts_offset 5000" },
  { name: "recorder.vob", picture: h264, sound: "-c:a mp2", encodesAnew: "file" },
  { name: "cctv.avi", picture: "-c:v mjpeg -q:v 3", sound: "-c:a pcm_mulaw", encodesAnew: "file" },
  {
    name: "two-cameras.mkv",
    picture: h264,
    sound: "-c:a flac",
    hasDecoys: true,
    soundTiming: "atrim=start=0.5",
    encodesAnew: "file",
  },
  { name: "voice.wma", sound: "-c:a wmav2 -b:a 64k", encodesAnew: "file" },
];

export function randomFrom(seed: number): (least: number, most: number) => number {
  let state = seed;
  return (least, most) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.round((least + (state / 2 ** 32) * (most - least)) * 1000) / 1000;
  };
}

/** Writes the file. Returns the second at which the tone was put; a player's clock may differ from it. */
export function writeMarkedFile(format: MarkedFormat, path: string, seed: number): number {
  const { picture, sound, container, hasDecoys, pictureTiming = "null", soundTiming = "anull", seconds = 4 } = format;
  const random = randomFrom(seed);
  const markStart = random(1.1, 2);
  const mark = `drawbox=${Math.round(random(8, 72))}:${Math.round(random(8, 40))}:16:16:white:fill:enable='between(t,${markStart},${markStart + random(0.6, 1.2)})'`;
  const toneStart = random(0.6, 0.7) * seconds;
  const plain = `color=0x6e6e6e:s=96x64:r=10:d=${seconds}`;
  const hum = "0.04*sin(1500*t)";
  // Noise that comes and goes makes the rate vary.
  const noise = seconds > 10 ? "+if(lt(mod(t,47),19),0.1*(random(0)-0.5),0)" : "";
  const soundOf = (formula: string): string => `aevalsrc='${formula}':d=${seconds}:s=22050,${soundTiming}`;
  const graphs = [
    ...(picture
      ? [...(hasDecoys ? [`${plain},drawbox=80:48:16:16:white:fill`] : []), `${plain},${mark},${pictureTiming}`]
      : []),
    ...(sound && hasDecoys ? [soundOf(`if(between(t,0.6,0.8),0.7*sin(6000*t),${hum})`)] : []),
    ...(sound ? [soundOf(`if(between(t,${toneStart},${toneStart + 0.4}),0.7*sin(6000*t),${hum}${noise})`)] : []),
  ];
  const dispositions = hasDecoys && "-disposition:0 0 -disposition:1 default -disposition:2 0 -disposition:3 default";
  ffmpeg(
    "-copyts",
    ...graphs.flatMap((graph) => ["-f", "lavfi", "-i", graph]),
    ...graphs.flatMap((_, index) => ["-map", `${index}`]),
    ...[picture, sound, container, dispositions, "-fps_mode passthrough"].flatMap((text) =>
      text ? text.split(" ") : [],
    ),
    path,
  );
  if (format.edit !== undefined) writeFileSync(path, format.edit(readFileSync(path)));
  return toneStart;
}

/** Decodes all of the file's pictures and sound. `grey` is a share of the pixels, `hum` is in seconds. */
export function lookForMarks(
  path: string,
  { picture, sound }: MarkedFormat,
): Record<"marks" | "tone" | "grey" | "hum", number> {
  const decode = (isThere: unknown, options: string): Buffer =>
    isThere
      ? execFileSync("ffmpeg", ["-v", "error", "-xerror", "-i", path, ...options.split(" "), "-"], {
          maxBuffer: 2 ** 26,
        })
      : Buffer.alloc(0);
  const pixels = decode(picture, "-map 0:v -fps_mode passthrough -pix_fmt gray -f rawvideo");
  const samples = new Int16Array(new Uint8Array(decode(sound, "-map 0:a -ar 8000 -f s16le")).buffer);
  return {
    marks: pixels.filter((value) => value > 190).length,
    tone: samples.filter((value) => Math.abs(value) > 6000).length,
    grey: picture ? pixels.filter((value) => Math.abs(value - 110) < 20).length / pixels.length : 1,
    hum: samples.filter((value) => Math.abs(value) > 200).length / 8000 / 0.9,
  };
}
