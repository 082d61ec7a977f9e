/**
 * Compares our readers with ffmpeg's, for every encoder of the installed ffmpeg in every container that we read. Either
 * we find the same bytes in each track, or we do not sign the file's frames.
 */
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { describe, test } from "node:test";
import { promisify } from "node:util";
import { clipRecording, indexVideo } from "@attestry/core/frames";
import { boundedReaderOf, parseVideo, type Video } from "../../../core/src/media/open-video.ts";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { signVideo } from "../../../core/test-kit/video.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { probePackets } from "../../test-kit/packets.ts";
import { withoutFfmpeg } from "../../test-kit/videos.ts";

interface Encoder {
  readonly name: string;
  readonly kind: "picture" | "sound";
}

/** ffmpeg's options for each. A single channel matters in QuickTime, whose tables may then give 1 as the size. */
const containers: Readonly<Record<string, string>> = {
  "QuickTime, one channel": "-ac 1 -f mov",
  "QuickTime, two channels": "-ac 2 -f mov",
  "QuickTime, 96 kHz": "-ac 1 -ar 96000 -f mov",
  "fragmented QuickTime": "-movflags empty_moov+delay_moov -frag_duration 200000 -f mov",
  MP4: "-f mp4",
  "transport stream": "-f mpegts",
  Matroska: "-f matroska",
};
const containersOfSound = ["QuickTime, two channels", "QuickTime, 96 kHz"];
/** What cameras write. These run at any depth, and their frames must be signed in QuickTime. */
const commonEncoders = ["pcm_mulaw", "pcm_alaw", "aac", "libx264"];
/** Options without which an encoder refuses the sample. */
const encoderOptions: readonly (readonly [RegExp, string])[] = [
  [/^(libgsm|libopencore_amrnb|g723_1|real_144|adpcm_g726)/, "-ar 8000"],
  [/^(libvo_amrwbenc|adpcm_g722|g722)/, "-ar 16000"],
  [/^h26[13]/, "-s 176x144"],
  [/^dvvideo/, "-s 720x576 -pix_fmt yuv420p -frames:v 2"],
  [/^dnxhd/, "-s 256x120 -profile:v dnxhr_lb -pix_fmt yuv422p"],
  [/^libx265/, "-x265-params log-level=none:pools=none"],
];

/** In Matroska, ffprobe adds headers to these codecs' frames. We only compare such files, and never sign or cut them. */
const restoredInMatroska = /^(prores|wavpack)/;
/** In a transport stream, ffprobe removes headers from these codecs' frames, which we sign with them. */
const strippedInTransport = /opus$|^vc2$/;

function listEncoders(): Encoder[] {
  const list = execFileSync("ffmpeg", ["-v", "error", "-encoders"], { encoding: "utf8" });
  const needsHardware = /_(nvenc|vaapi|qsv|v4l2m2m|omx|amf|vulkan|videotoolbox|mf|d3d12va)$|^nvenc/;
  return [...list.matchAll(/^ ([VA])\S{5} (\w\S*)/gm)]
    .map(([, letter, name = ""]): Encoder => ({ name, kind: letter === "V" ? "picture" : "sound" }))
    .filter(({ name }) => !needsHardware.test(name))
    .sort((a, b) => b.kind.localeCompare(a.kind));
}

/** Writes a picture and a sound, interleaved, one of them with that encoder. False if ffmpeg cannot write it so. */
function writeSample({ name, kind }: Encoder, containerOptions: string, path: string): Promise<boolean> {
  const inputs = "-f lavfi -i testsrc2=s=64x64:r=25:d=0.4 -f lavfi -i anoisesrc=r=48000:d=0.4:seed=1";
  const codecs = kind === "picture" ? `-c:v ${name} -c:a aac` : `-c:v mpeg4 -c:a ${name}`;
  const [, options = "-threads 1"] = encoderOptions.find(([pattern]) => pattern.test(name)) ?? [];
  const args = `-v quiet -nostdin -y ${inputs} ${codecs} -strict experimental ${options} ${containerOptions}`.split(
    " ",
  );
  return promisify(execFile)("ffmpeg", [...args, path]).then(
    () => true,
    () => false,
  );
}

/** The packets of each of the file's two tracks, as ffprobe reads them. None if it cannot read what ffmpeg wrote. */
async function probeTracks(path: string, container: Video["container"]): Promise<Buffer[][]> {
  const packets = await probePackets(path, ...(container === "mp4" ? ["-ignore_editlist", "1"] : [])).catch(() => []);
  return [0, 1].map((track) => packets.filter((packet) => packet.track === track).map(({ bytes }) => bytes));
}

async function listDifferences(video: Video, packets: readonly Buffer[][], { name }: Encoder): Promise<string[]> {
  const frames: Buffer[][][] = [[], []];
  for await (const batch of video.frames())
    for (const { track, units } of batch) frames[track]?.push(units.map((unit) => Buffer.from(unit)));
  return packets.flatMap((theirs, track) => {
    const ours = frames[track] ?? [];
    const isStripped = video.container === "transport" && strippedInTransport.test(name);
    if (isStripped && theirs.every((packet) => Buffer.concat(ours.flat()).includes(packet))) return [];
    // Our frames of the named codecs lack the headers and lengths that depend on the container.
    const isSame =
      video.tracks[track]?.codec === "other"
        ? Buffer.concat(ours.flat()).equals(Buffer.concat(theirs))
        : ours.length === theirs.length && ours.every((units, at) => units.every((unit) => theirs[at]?.includes(unit)));
    const sizes = `${Buffer.concat(ours.flat()).length} bytes, and ffprobe ${Buffer.concat(theirs).length}`;
    return isSame ? [] : [`in track ${track + 1} we read ${sizes}`];
  });
}

const allEncoders = withoutFfmpeg ? [] : listEncoders();
const encoders = [
  ...allEncoders.filter(({ name }) => commonEncoders.includes(name)),
  ...sampleCases(
    allEncoders.filter(({ name }) => !commonEncoders.includes(name)),
    2,
  ),
];

test("ffmpeg has the encoders of cameras", { skip: withoutFfmpeg }, () => {
  assert.deepEqual(
    commonEncoders.filter((name) => !encoders.some((encoder) => encoder.name === name)),
    [],
  );
});

describe("our frames are ffprobe's packets, also in a clip, or they are not signed", { concurrency: 2 }, () => {
  for (const encoder of encoders)
    test(encoder.name, async (t) => {
      const folder = temporaryFolder(t);
      const [path, clipPath] = [join(folder, "sample"), join(folder, "clip")];
      const differences: string[] = [];
      const compared: string[] = [];
      const unsigned: string[] = [];
      for (const [name, options] of Object.entries(containers)) {
        if (encoder.kind === "picture" && containersOfSound.includes(name)) continue;
        if (name === "Matroska" && restoredInMatroska.test(encoder.name)) continue;
        if (!(await writeSample(encoder, options, path))) continue;
        const bytes = new Uint8Array(readFileSync(path));
        const read = boundedReaderOf(contentOf(bytes));
        const video = await parseVideo(read);
        if (video === undefined || (video.container !== "matroska" && (await indexVideo(read))?.isDamaged !== false)) {
          unsigned.push(name);
          continue;
        }
        const packets = await probeTracks(path, video.container);
        if (packets.some((track) => Buffer.concat(track).length === 0)) {
          t.diagnostic(`ffprobe cannot read what ffmpeg wrote: ${name}.`);
          continue;
        }
        compared.push(name);
        differences.push(...(await listDifferences(video, packets, encoder)).map((text) => `${name}: ${text}`));
        if (encoder.kind === "picture" || !name.startsWith("QuickTime")) continue;
        writeFileSync(
          clipPath,
          await buffer((await clipRecording(await signVideo(bytes), contentOf(bytes), {})).bytes()),
        );
        const [, clipSound = []] = await probeTracks(clipPath, "mp4");
        if (!Buffer.concat(clipSound).equals(Buffer.concat(packets[1] ?? [])))
          differences.push(`${name}: the clip has other sound`);
      }
      t.diagnostic(
        `compared: ${compared.join("; ") || "none"}. Not signed by frames: ${unsigned.join("; ") || "none"}.`,
      );
      assert.deepEqual(differences, []);
      if (commonEncoders.includes(encoder.name)) assert.ok(compared.includes("QuickTime, one channel"));
    });
});
