/** Times the command that signs, frame by frame, an hour of body camera video in an ordinary MP4 of 4 GB. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, fsyncSync, openSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { parseProofFile } from "@attestry/core";
import { hashFile } from "../packages/cli/src/files/hash-file.ts";
import { type Bench, measureSeconds, median } from "./figure.ts";
import { startNotary } from "./notary-process.ts";

const attestry = join(import.meta.dirname, "../node_modules/.bin/attestry");

export const benchVideo: Bench = async ({ folder }) => {
  const data = join(folder, "video-notary");
  await using stack = new AsyncDisposableStack();
  const notary = await startNotary(data, ["--no-ledger"]);
  stack.defer(notary.stop);
  const path = createHourOfVideo(folder);
  stack.defer(() => rmSync(path));
  const mebibytes = statSync(path).size / 2 ** 20;
  const hashTimes: number[] = [];
  const signTimes: number[] = [];
  const memory: number[] = [];
  for (let round = 0; round < 3; round++) {
    hashTimes.push(await measureSeconds(() => hashFile(path)));
    const out = join(folder, `video-proofs-${round}`);
    const command = ["record", path, "--name", "unit-12", "--out", out, "--server", notary.url, "--data", data];
    signTimes.push(await measureSeconds(async () => memory.push(await measurePeakMemory(command))));
  }
  const proof = readFileSync(join(folder, "video-proofs-0/hour.mp4.proof"));
  if (parseProofFile(proof).frames === undefined) throw new Error("the video was not signed by its frames");
  const name = `an hour of MP4, ${(statSync(path).size / 1e9).toFixed(1)} GB`;
  return [
    {
      name: `${name}: signed by frames, the whole command`,
      row: "sign an hour of MP4 video, frame by frame",
      value: mebibytes / median(signTimes),
      unit: "MiB/s",
      limit: { name: "SHA-256 alone", value: mebibytes / median(hashTimes) },
      target: { of: "ratio", atLeast: 0.6 },
    },
    {
      name: `${name}: memory, highest`,
      value: Math.max(...memory) / 1e6,
      unit: "MB",
      target: { of: "value", atMost: 200 },
    },
    { name: `${name}: its proof`, value: proof.length / 1000, unit: "kB", target: { of: "value", atMost: 1000 } },
  ];
};

/** Makes an hour of video by repeating ten seconds at 30 pictures a second and 9 Mbit/s, with B-frames and sound. */
function createHourOfVideo(folder: string): string {
  const clipPath = join(folder, "seconds.mp4");
  const hourPath = join(folder, "hour.mp4");
  const ffmpeg = (options: string, ...files: string[]): unknown =>
    execFileSync("ffmpeg", ["-loglevel", "error", "-nostdin", ...options.split(" "), ...files]);
  const sources = "-f lavfi -i testsrc2=s=320x240:r=30,noise=alls=60:allf=t -f lavfi -i anoisesrc=r=48000 -t 10";
  ffmpeg(
    `${sources} -c:v libx264 -preset ultrafast -bf 2 -g 30 -b:v 8950k -maxrate 8950k -bufsize 2M -c:a aac`,
    clipPath,
  );
  ffmpeg("-stream_loop 359 -i", clipPath, "-c", "copy", hourPath);
  // Flush the file now, so that the system does not write it to disk during the measurement.
  const file = openSync(hourPath, "r");
  fsyncSync(file);
  closeSync(file);
  return hourPath;
}

/** Runs the command, and returns its highest resident memory in bytes (proc(5): VmHWM). */
async function measurePeakMemory(args: readonly string[]): Promise<number> {
  const child = spawn(attestry, args, { stdio: ["ignore", "ignore", "inherit"] });
  let peak = 0;
  const timer = setInterval(() => {
    const kibibytes = readFileSync(`/proc/${child.pid}/status`, "utf8").match(/VmHWM:\s+(\d+)/)?.[1];
    peak = Math.max(peak, 1024 * Number(kibibytes ?? 0));
  }, 20);
  const [code] = await once(child, "exit");
  clearInterval(timer);
  if (code !== 0) throw new Error(`attestry record ended with ${code}`);
  return peak;
}
