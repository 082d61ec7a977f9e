/**
 * A recorder's processor and memory use: a camera at 4 Mbit/s through ffmpeg, and 50 telemetry feeds over a real MQTT
 * broker, in one process, with a notary on the same machine. A minute by default; `--minutes=60` for the long run,
 * which shows whether memory stays flat.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseProofFile } from "@attestry/core";
import { collectEntries, createNotaryClient } from "@attestry/core/client";
import { findAddOn, loadAddOn } from "@attestry/platform/internal/add-ons";
import { hasBroker, startBroker } from "../packages/agent/test-kit/broker.ts";
import { findPort } from "../packages/network/src/free-ports.ts";
import type { Bench, Figure } from "./figure.ts";
import { residentMiB, startNotary } from "./notary-process.ts";

const feedCount = 50;
const command = join(import.meta.dirname, "../node_modules/.bin/attestry");

export const benchRecordings: Bench = async ({ folder, quick }) => {
  if (!hasBroker() || findAddOn("mqtt", "mqtt") === undefined)
    throw new Error("the recordings need ffmpeg, mosquitto and `attestry install mqtt` (.ci/tools gets them)");
  const minutes = Number(process.argv.find((arg) => arg.startsWith("--minutes="))?.slice(10) ?? (quick ? 0.5 : 1));
  const data = join(folder, "recordings-notary");
  await using stack = new AsyncDisposableStack();
  const notary = await startNotary(data, ["--no-ledger"]);
  stack.defer(notary.stop);
  const broker = await startBroker();
  stack.defer(broker.stop);
  const camera = await startCamera(folder);
  stack.defer(() => void camera.process.kill("SIGKILL"));
  stack.defer(await startPublishing(broker.url));
  const sources = Array.from({ length: feedCount }, (_, bus) => ({
    name: `bus-${bus}`,
    source: `${broker.url}/bus/${bus}/#`,
    segment: "10s",
    registerEvery: "segment",
  }));
  const out = join(folder, "recordings");
  const config = join(folder, "recorder.json");
  const settings = { server: notary.url, data, out, health: String(await findPort()) };
  writeFileSync(
    config,
    JSON.stringify({
      ...settings,
      sources: [{ name: "cam", source: camera.url, registerEvery: "segment" }, ...sources],
    }),
  );
  const recorder = spawn(command, ["record", "--config", config], { stdio: ["ignore", "ignore", "inherit"] });
  stack.defer(() => void recorder.kill("SIGKILL"));
  const usage = await measureUsage(recorder.pid ?? 0, minutes * 60);
  const health = (await (await fetch(`http://127.0.0.1:${settings.health}/health`)).json()) as {
    readonly sources: readonly { readonly segments: number; readonly receiptAfter?: number }[];
  };
  const ended = new Promise((resolve) => recorder.once("exit", resolve));
  recorder.kill("SIGINT");
  await ended;
  const silentCount = health.sources.filter(({ segments }) => segments === 0).length;
  if (silentCount > 0) throw new Error(`${silentCount} of ${health.sources.length} sources recorded nothing`);
  return toFigures(minutes, usage, health.sources, await measureStatementShare(out, notary.url));
};

interface ResourceUsage {
  /** The processor seconds per elapsed second that the recorder uses. */
  readonly recorderCpuShare: number;
  /** The same for the recorder's ffmpeg process. */
  readonly ffmpegCpuShare: number;
  /** The recorder's resident memory in MiB, sampled every second. */
  readonly memorySamplesMiB: readonly number[];
}

function toFigures(
  minutes: number,
  { recorderCpuShare, ffmpegCpuShare, memorySamplesMiB }: ResourceUsage,
  sources: readonly { readonly receiptAfter?: number }[],
  statementShare: number,
): Figure[] {
  const prefix = `recording for ${minutes} min`;
  const tenth = Math.ceil(memorySamplesMiB.length / 10);
  const highest = (values: readonly number[]): number => Math.max(...values);
  const receiptDelays = sources.map(({ receiptAfter = Number.POSITIVE_INFINITY }) => receiptAfter);
  const target = (atMost: number): Pick<Figure, "target"> => ({ target: { of: "value", atMost } });
  return [
    {
      name: `${prefix}: share of a core`,
      row: `record a 4 Mbit/s camera and ${feedCount} MQTT topics, processor use`,
      value: 100 * recorderCpuShare,
      unit: "%",
      limit: { name: "one core", value: 100 },
      ...target(15),
    },
    { name: `${prefix}: share of a core, its ffmpeg`, value: 100 * ffmpegCpuShare, unit: "%" },
    {
      name: `${prefix}: memory, highest`,
      row: `memory of \`attestry record\`, with a camera and ${feedCount} MQTT topics`,
      value: highest(memorySamplesMiB),
      unit: "MiB",
      ...target(150),
    },
    {
      name: `${prefix}: memory, last tenth against the second`,
      value: highest(memorySamplesMiB.slice(-tenth)) / highest(memorySamplesMiB.slice(tenth, 2 * tenth)),
      unit: "×",
      ...target(1.1),
    },
    { name: `${prefix}: camera, segment to receipt, p99`, value: receiptDelays[0] ?? 0, unit: "s", ...target(1) },
    {
      name: `${prefix}: slowest of ${feedCount} feeds, p99`,
      value: highest(receiptDelays.slice(1)),
      unit: "s",
      ...target(1),
    },
    { name: `${prefix}: statements, of the video's bytes`, value: 100 * statementShare, unit: "%", ...target(0.1) },
  ];
}

/** Starts measuring after a warm-up of ten seconds. */
async function measureUsage(pid: number, seconds: number): Promise<ResourceUsage> {
  await sleep(10_000);
  const ffmpegPid = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ")[0]);
  const start = performance.now();
  const recorderStartSeconds = processorSecondsOf(pid);
  const ffmpegStartSeconds = processorSecondsOf(ffmpegPid);
  const memorySamplesMiB: number[] = [];
  while (performance.now() - start < seconds * 1000) {
    memorySamplesMiB.push(residentMiB(pid));
    await sleep(1000);
  }
  const elapsed = (performance.now() - start) / 1000;
  return {
    recorderCpuShare: (processorSecondsOf(pid) - recorderStartSeconds) / elapsed,
    ffmpegCpuShare: (processorSecondsOf(ffmpegPid) - ffmpegStartSeconds) / elapsed,
    memorySamplesMiB,
  };
}

/** A process's processor time in seconds (proc(5): the 14th and 15th field, in hundredths). */
function processorSecondsOf(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

/** Encodes a few seconds of video once, and then streams them in a loop in real time. */
async function startCamera(folder: string): Promise<{ readonly url: string; readonly process: ChildProcess }> {
  const clip = join(folder, "camera.mp4");
  const rate = ["-b:v", "4M", "-minrate", "4M", "-maxrate", "4M", "-bufsize", "4M", "-x264-params", "nal-hrd=cbr"];
  const picture = ["-f", "lavfi", "-i", "testsrc2=size=640x360:rate=25", "-t", "20"];
  const encoder = ["-c:v", "libx264", "-preset", "ultrafast", "-g", "25", ...rate];
  execFileSync("ffmpeg", ["-loglevel", "error", "-nostdin", ...picture, ...encoder, clip]);
  const url = `tcp://127.0.0.1:${await findPort()}`;
  const loop = ["-re", "-stream_loop", "-1", "-i", clip, "-c", "copy", "-f", "mpegts", `${url}?listen=1`];
  return { url, process: spawn("ffmpeg", ["-loglevel", "error", "-nostdin", ...loop], { stdio: "ignore" }) };
}

interface MqttClient {
  publishAsync(topic: string, payload: string, options: { readonly qos: 1 }): Promise<unknown>;
  endAsync(force: boolean): Promise<unknown>;
}

/** Publishes a position of each bus every second. Returns a function that stops it. */
async function startPublishing(brokerUrl: string): Promise<() => Promise<void>> {
  const library = loadAddOn<{ connectAsync(url: string): Promise<MqttClient> }>("mqtt", "mqtt");
  const client = await library.connectAsync(brokerUrl);
  const timer = setInterval(() => {
    const position = {
      time: Date.now(),
      latitude: 40.71,
      longitude: -74.01,
      speed: 11.2,
      bearing: 84,
      trip: "M15-0412",
    };
    for (let bus = 0; bus < feedCount; bus++)
      client.publishAsync(`bus/${bus}/position`, JSON.stringify(position), { qos: 1 }).catch(() => {});
  }, 1000);
  return async () => {
    clearInterval(timer);
    await client.endAsync(true);
  };
}

/** The bytes of all statements registered for the camera's recording, divided by the recording's bytes. */
async function measureStatementShare(out: string, url: string): Promise<number> {
  const name = readdirSync(out).find((fileName) => /^cam-.*\.mp4$/.test(fileName)) ?? "";
  const { statement } = parseProofFile(readFileSync(join(out, `${name}.proof`)));
  const notary = createNotaryClient({ url });
  const { entries } = await collectEntries(notary, { subject: name }, 100_000);
  return (entries.length * statement.entry.length) / statSync(join(out, name)).size;
}
