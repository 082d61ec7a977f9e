/**
 * A process that makes a working copy and a release of each of some videos. It prints JSON: for each kind of job, a
 * `MediaMemory` for each video. Run it with --expose-gc, a folder for scratch files, and the videos.
 */
import { readFileSync } from "node:fs";
import { getHeapSpaceStatistics } from "node:v8";
import { signVideo } from "../../core/test-kit/video.ts";
import { render } from "../src/media/render.ts";
import { openScratchFile } from "../src/media/scratch-file.ts";
import { makeWorkingCopy } from "../src/media/working-copy.ts";

export type MediaJobKind = "working copy" | "release";

/** Bytes that are reachable. */
interface Held {
  readonly inBuffers: number;
  readonly inAll: number;
}

/** The most that a job added: near the end of decoding, after encoding, or at a piece of its result. */
export interface MediaMemory extends Held {
  readonly resultBytes: number;
}

/** Without compiled code, which comes and goes by itself. */
function countHeld(): Held {
  // The second collection waits until the first one's buffers are freed.
  for (const _ of [1, 2]) (globalThis.gc as () => void)();
  const inBuffers = process.memoryUsage().arrayBuffers;
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => !/code|trusted/.test(space_name));
  return { inBuffers, inAll: spaces.reduce((sum, { space_used_size }) => sum + space_used_size, inBuffers) };
}

async function measure(kind: MediaJobKind, folder: string, video: Uint8Array): Promise<MediaMemory> {
  const proof = kind === "release" ? await signVideo(video) : undefined;
  await using scratch = await openScratchFile(folder);
  const before = countHeld();
  const samples: Held[] = [];
  const job = {
    // A copy, as from the vault: a view of the video could be kept for nothing.
    content: { size: video.length, read: async (from: number, to: number) => new Uint8Array(video.subarray(from, to)) },
    scratch,
    onProgress(share: number) {
      if (share >= 0.98 && samples.length === 0) samples.push(countHeld());
    },
  };
  const box = { reason: "a face", moments: [{ at: 0, x: 0, y: 0, width: 0.2, height: 0.2 }] };
  const result = await (proof === undefined
    ? makeWorkingCopy({ ...job, choice: { picture: 1, sound: 2, dropsEarlySound: false } })
    : render({ ...job, proof, recipe: { boxes: [box], mutes: [] } }));
  samples.push(countHeld());
  let resultBytes = 0;
  for await (const piece of result.bytes()) {
    resultBytes += piece.length;
    samples.push(countHeld());
  }
  const mostOf = (key: keyof Held): number => Math.max(...samples.map((sample) => sample[key])) - before[key];
  return { inBuffers: mostOf("inBuffers"), inAll: mostOf("inAll"), resultBytes };
}

const [folder = "", ...paths] = process.argv.slice(2);
const videos = paths.map((path) => readFileSync(path));
const measurements: Partial<Record<MediaJobKind, MediaMemory[]>> = {};
for (const kind of ["working copy", "release"] as const)
  measurements[kind] = await Array.fromAsync(videos, (video) => measure(kind, folder, video));
console.log(JSON.stringify(measurements));
