/** `attestry record`, put together: a device for each source, one line to the notary, and one queue of uploads. */
import { existsSync, renameSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Attester, type Device, type MqttLibrary, openDevice, systemClock } from "@attestry/agent";
import type { AttestryError } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import type { ExitCode } from "../command.ts";
import { asAttestryError } from "../errors.ts";
import { type Output, plain } from "../terminal/output.ts";
import { reportHealth } from "./fleet.ts";
import { lookAtHealth, type RecorderHealth } from "./health/health.ts";
import { type HealthServer, serveHealth } from "./health/serve.ts";
import type { RecorderConnection } from "./line.ts";
import { createReport, type Report, writeRecordingProof } from "./report.ts";
import type { Running } from "./running.ts";
import type { RecorderSettings, SourceSettings } from "./settings.ts";
import { comesOnce, loadTools, recordSource } from "./sources.ts";
import { openUploads, type Uploads, withinBandwidth } from "./uploads.ts";

export interface RecorderTarget {
  readonly server: string;
  readonly data: string;
  /** Lets it store content in the vault; undefined when no source asks for that. */
  readonly token: string | undefined;
  /** Its own token, where it was enrolled as a device: it tells the notary how it is. */
  readonly own: string | undefined;
  readonly attester: Attester;
}

/** Milliseconds that the end of a recording waits for the notary. What is not registered by then is at the next start. */
const patience = 10_000;
/** Milliseconds until a source that failed is tried again. */
const tryAgain = 10_000;
/** Milliseconds without a full disk after which it is told again. */
const tellAgain = 60_000;
/** Milliseconds from the start of one source to the next: else the segments of all would end, and wait for the disk, at the same moment. */
const apart = 40;
/** Seconds for which thumbprints may wait before uploads make way for them. */
const behind = 5;

export async function runRecorder(
  settings: RecorderSettings,
  target: RecorderTarget,
  line: RecorderConnection,
  stop: AbortSignal,
  output: Output,
): Promise<ExitCode> {
  const tools = await loadTools(settings.sources);
  const report = createReport(output);
  const running: Running[] = [];
  let uploads: Uploads | undefined;
  let page: HealthServer | undefined;
  let toldFull = Number.NEGATIVE_INFINITY;
  const makeRoom = async (): Promise<boolean> => {
    if (uploads?.drop()) return true;
    if (performance.now() - toldFull > tellAgain)
      output.note("The disk is full. What comes is not kept until there is room; the proof will say so.");
    toldFull = performance.now();
    return false;
  };
  try {
    for (const source of settings.sources) {
      const openIt = (): Device => open(source, settings.out, line, target.attester, report, makeRoom);
      running.push({
        ...source,
        trouble: undefined,
        device: settings.isService ? openAnyhow(openIt, output) : openIt(),
      });
    }
    const { token } = target;
    if (token !== undefined) uploads = openStore(settings, { ...target, token }, line, running, stop, output);
    const look = (): RecorderHealth => lookAtHealth({ folder: settings.out, running, uploads, ...line });
    if (settings.health !== undefined) page = await serveHealth(settings.health, look);
    if (page !== undefined) output.note(`How the recorder is: ${page.url}`);
    if (target.own !== undefined) void reportHealth({ url: target.server, token: target.own }, look, stop);
    const wake = setInterval(() => uploads?.wake(), 1000);
    try {
      await Promise.all(
        running.map(async (one, at) => {
          await sleep(at * apart, undefined, { signal: stop }).catch(() => {});
          await recordOne(one, settings, tools, stop, output);
        }),
      );
    } finally {
      clearInterval(wake);
    }
    return await finish(running, uploads, report, output);
  } finally {
    page?.close();
    await Promise.all(running.map(({ device }) => device.close()));
  }
}

function open(
  { name, store }: SourceSettings,
  folder: string,
  line: RecorderConnection,
  attester: Attester,
  report: Report,
  makeRoom: () => Promise<boolean>,
): Device {
  return openDevice({
    ...{ name, folder, line, identity: line.identity, attester, clock: systemClock, stores: store },
    ...{ newestCheckpoint: line.newestCheckpoint, writeProof: writeRecordingProof, makeRoom },
    ...{ onProof: report.onProof, onTrouble: report.onTrouble },
  });
}

/** Nobody stands by to see to a damaged spool: it is kept under another name, and recording goes on. */
function openAnyhow(openIt: () => Device, output: Output): Device {
  try {
    return openIt();
  } catch (error) {
    const { code, data, message } = asAttestryError(error);
    const path = data["path"];
    if (code !== "FATAL_CORRUPT" || typeof path !== "string") throw error;
    const kept = `${path}.damaged-${Date.now()}`;
    for (const part of ["", "-wal", "-shm"]) if (existsSync(path + part)) renameSync(path + part, kept + part);
    output.note(`${plain(message)} It is now ${plain(kept)}, and recording goes on.`);
    return openIt();
  }
}

/** A service goes on with a source that failed; a single one tells why it ends. */
async function recordOne(
  running: Running,
  { out, isService }: RecorderSettings,
  { mqtt }: { readonly mqtt?: MqttLibrary },
  stop: AbortSignal,
  output: Output,
): Promise<void> {
  const { device, source, name } = running;
  const note = (text: string): void => output.note(isService ? `${name}: ${text}` : text);
  const onTrouble = (why: string | undefined): void => {
    if (why !== undefined && why !== running.trouble)
      note(`Nothing can be recorded: ${plain(why)}. It is tried again.`);
    if (why === undefined && running.trouble !== undefined) note("It records again.");
    running.trouble = why;
  };
  const resumed = device.interrupted();
  const resuming = device.resume();
  resuming.catch(() => {}); // it is waited for below
  if (source === undefined || !comesOnce(source)) await resuming;
  while (source !== undefined && !stop.aborted) {
    try {
      await recordSource(source, { ...running, ...{ folder: out, resumed, stop, mqtt, note, onTrouble } });
      break;
    } catch (error) {
      if (!isService) throw error;
      onTrouble(asAttestryError(error).message.replace(/\.$/, ""));
      await sleep(tryAgain, undefined, { signal: stop }).catch(() => {});
    }
  }
  await resuming;
}

async function finish(
  running: readonly Running[],
  uploads: Uploads | undefined,
  report: Report,
  output: Output,
): Promise<ExitCode> {
  const ends = await Promise.all(running.map(({ device }) => device.settle(patience)));
  const trouble = ends.find((one): one is AttestryError => one !== undefined);
  if (trouble === undefined) {
    await uploads?.settle();
    return 0;
  }
  report.tellWaiting();
  output.note(
    `${plain(trouble.message)} Run the same command without a source when that is ${trouble.facts.retry ? "over" : "put right"}: it registers what is left.`,
  );
  return 3;
}

function openStore(
  { out, bandwidth, isService }: RecorderSettings,
  { server, data, token }: RecorderTarget & { readonly token: string },
  line: RecorderConnection,
  running: readonly Running[],
  stop: AbortSignal,
  output: Output,
): Uploads {
  const vault = withinBandwidth(createVaultClient({ url: server, token, timeout: 120_000 }), bandwidth);
  return openUploads({
    ...{ folder: out, data, server },
    sources: running.map(({ name, keep, device }) => ({
      ...{ name, keep, uploads: device.uploads, uploaded: device.uploaded },
      isBehind: () => device.status().waitedFor > behind,
    })),
    stop: isService ? stop : new AbortController().signal, // whoever records one thing waits until it is stored
    connect: async () => ({ notary: await line.connect(), identity: line.identity(), vault }),
    onStored: (path) => output.note(`${plain(path)} is in the vault.`),
    onDropped: (path) => output.note(`The disk is full: removed ${plain(path)}, which the vault has.`),
    onProblem: (path, { message }) =>
      output.note(
        `${plain(path)} is not in the vault yet: ${plain(message)} It is tried again, also at the next start.`,
      ),
  });
}
