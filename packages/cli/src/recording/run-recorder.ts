/** Runs `attestry record`: a device for each source, one connection to the notary, and one upload queue. */

import { existsSync, statfsSync } from "node:fs";
import { join } from "node:path";
import {
  type Attester,
  createFileNamer,
  createUploadQueue,
  type Device,
  type FolderHealth,
  type HealthReports,
  type HealthServer,
  type InputWatch,
  limitBandwidth,
  type MqttLibrary,
  openDevice,
  type RecorderConnection,
  type RecorderHealth,
  readHealth,
  reportHealth,
  serveHealth,
  systemClock,
  type UploadQueue,
  type UploadTarget,
} from "@attestry/agent";
import type { AttestryError } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { backOff, pause, retry } from "@attestry/core/retry";
import { renameFileSync } from "@attestry/files";
import type { ExitCode } from "../command.ts";
import { asAttestryError } from "../file-errors.ts";
import type { TokenOptions } from "../settings/administrator-token.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { reachPinnedLog } from "../trust/served-proof.ts";
import { isLiveSource, recordSource } from "./record-source.ts";
import { createRecorderReporter, type RecorderReporter, writeRecordingProof } from "./recorder-reporter.ts";
import type { RecorderSettings, SourceSettings } from "./recorder-settings.ts";
import { type RestoreWatch, watchForRestores } from "./restore-watch.ts";
import { pictureOutage, type SourceContext } from "./source-context.ts";
import { createUploadedCheck, createUploadTarget } from "./upload-target.ts";
import { watchInput } from "./watch-input.ts";

export interface RecorderTarget {
  readonly server: string;
  readonly data: string;
  /** The token for uploads to the vault; undefined when no source uploads. */
  readonly tokenOptions: TokenOptions | undefined;
  /** The enrolled device's token, for status reports to the notary. */
  readonly deviceToken: string | undefined;
  readonly attester: Attester;
  /** Set if a source is an MQTT topic. */
  readonly mqtt?: MqttLibrary;
}

/** A source with its device, and the error that currently stops it from recording. */
interface ActiveSource extends SourceSettings, Pick<SourceContext, "wasUploaded"> {
  readonly device: Device;
  trouble: string | undefined;
  errorPages?: number;
  files?: FolderHealth;
  input?: InputWatch | undefined;
  /** Why an interrupted recording has no proof. It fails the command only after the others are registered and stored. */
  resumeError?: unknown;
}

/** Milliseconds that the end of a recording waits for the notary. The rest is registered at the next start. */
const drainTimeoutMs = 10_000;
/** Milliseconds until a source that failed is tried again. */
const retryDelayMs = 10_000;
/** The most milliseconds between two attempts to end an interrupted recording. Each reads its whole file. */
const maxResumeDelayMs = 600_000;
/** A full disk is reported again only after this many milliseconds in which it was not full. */
const warningIntervalMs = 60_000;
/** Milliseconds between the starts of sources, so that their segments do not all end and wait for the disk at once. */
const staggerMs = 40;
/** Seconds that signed statements may be overdue before uploads pause for them. */
const maxBacklogSeconds = 5;
/** The vault's answers are not signed, so the notary must have shown its log within this many milliseconds. */
const maxVaultContactAgeMs = 1000;
/** The part of its disk that a service keeps free for the time offline. */
const minFreeFraction = 0.1;

export async function runRecorder(
  settings: RecorderSettings,
  target: RecorderTarget,
  connection: RecorderConnection,
  stop: AbortSignal,
  output: Output,
): Promise<ExitCode> {
  const reporter = createRecorderReporter(output);
  const activeSources: ActiveSource[] = [];
  let uploads: UploadQueue | undefined;
  let healthServer: HealthServer | undefined;
  let restoreWatch: RestoreWatch | undefined;
  let lastFullAt = Number.NEGATIVE_INFINITY;
  const isDiskFull = (): boolean => performance.now() - lastFullAt <= warningIntervalMs;
  const freeDiskSpace = async (): Promise<boolean> => {
    if (await uploads?.drop()) return true;
    if (!isDiskFull()) output.note(describeFullDisk(target.mqtt !== undefined));
    lastFullAt = performance.now();
    return false;
  };
  try {
    for (const source of settings.sources) {
      const tryOpen = (): Device => openSourceDevice(source, settings, connection, target, reporter, freeDiskSpace);
      activeSources.push({
        ...source,
        trouble: undefined,
        wasUploaded: source.shouldStore ? createUploadedCheck(target.data, target.server) : undefined,
        device: settings.isService ? openOrRecover(tryOpen, output) : tryOpen(),
      });
    }
    const vault = target.tokenOptions && openVault(settings, target, connection);
    if (vault !== undefined) uploads = startUploads(settings, vault, activeSources, reporter, stop, output);
    restoreWatch = watchForRestores(
      { settings, target, connection, vault, sources: activeSources, note: (text) => output.note(text) },
      { onRecovery: () => uploads?.retryNow(), onError: reporter.onError },
    );
    const getHealth = (): RecorderHealth =>
      readHealth({
        folder: settings.outFolder,
        running: activeSources,
        uploads,
        isDiskFull: isDiskFull(),
        ...connection,
      });
    if (settings.healthAddress !== undefined) healthServer = await serveHealth(settings.healthAddress, getHealth);
    if (healthServer !== undefined) output.note(`Device status: ${healthServer.url}`);
    const onRefused = (error: unknown): void =>
      output.note(
        `The server's list of devices does not get this device's status: ${sanitize(asAttestryError(error).message)}`,
      );
    const { server: url, deviceToken: token } = target;
    const reports =
      token === undefined
        ? undefined
        : reportHealth({ url, token, connect: connection.connect }, getHealth, stop, onRefused);
    const lookForUploads = (): void => {
      uploads?.wake();
      if (activeSources.every(({ device }) => device.uploads().length === 0)) reports?.reportUploadsDone();
    };
    const uploadTimer = runEvery("looking for uploads", 1000, lookForUploads, { ref: true });
    try {
      await Promise.all(
        activeSources.map(async (activeSource, index) => {
          await pause(index * staggerMs, { signal: stop });
          await runSource(activeSource, settings, { ...target, reports }, stop, output);
        }),
      );
    } finally {
      await uploadTimer.stop();
    }
    const exitCode = await drainAndReport(activeSources, uploads, restoreWatch, reporter, output);
    await reports?.reportStop();
    for (const { resumeError } of activeSources) if (resumeError !== undefined) throw resumeError;
    return exitCode;
  } finally {
    healthServer?.close();
    restoreWatch?.stop();
    await Promise.all(activeSources.map(({ device }) => device.close()));
  }
}

function describeFullDisk(hasMqtt: boolean): string {
  const text = "The disk is full. Nothing is recorded until there is space; the proof will show the gap.";
  return hasMqtt
    ? `${text} MQTT messages with QoS 1 or 2 wait at the broker, as far as they fit into its queue.`
    : text;
}

function openSourceDevice(
  { name, shouldStore, hasPublicNames, registerIntervalMs }: SourceSettings,
  { outFolder: folder, stateFolder }: RecorderSettings,
  connection: RecorderConnection,
  { attester, data }: RecorderTarget,
  reporter: RecorderReporter,
  freeDiskSpace: () => Promise<boolean>,
): Device {
  return openDevice({
    name,
    folder,
    stateFolder,
    connection,
    identity: connection.identity,
    signedNameOf: createFileNamer({ device: name, folder, data, arePublic: hasPublicNames }),
    attester,
    clock: systemClock,
    stores: shouldStore,
    registerIntervalMs,
    newestCheckpoint: connection.newestCheckpoint,
    writeProof: writeRecordingProof,
    makeRoom: freeDiskSpace,
    onProof: reporter.onProof,
    onWithdrawn: reporter.onWithdrawn,
    onTrouble: reporter.onError,
  });
}

/** Opens the device. A service runs unattended, so a damaged spool is renamed and recording continues. */
function openOrRecover(tryOpen: () => Device, output: Output): Device {
  try {
    return tryOpen();
  } catch (error) {
    const { code, data, message } = asAttestryError(error);
    const path = data["path"];
    if (code !== "FATAL_CORRUPT" || typeof path !== "string") throw error;
    const damagedPath = `${path}.damaged-${Date.now()}`;
    for (const suffix of ["", "-wal", "-shm"])
      if (existsSync(path + suffix)) renameFileSync(path + suffix, damagedPath + suffix);
    output.note(`${sanitize(message)} It is now ${sanitize(damagedPath)}, and recording continues.`);
    return tryOpen();
  }
}

/** A service retries a failed source; a run with a single source ends with that source's error. */
async function runSource(
  activeSource: ActiveSource,
  { outFolder, isService }: RecorderSettings,
  { mqtt, data, reports }: RecorderTarget & { readonly reports: HealthReports | undefined },
  stop: AbortSignal,
  output: Output,
): Promise<void> {
  const { device, source, name } = activeSource;
  const note = (text: string): void => output.note(isService ? `${name}: ${text}` : text);
  const onOutage = (reason: string | undefined): void => {
    if (reason !== undefined && reason !== activeSource.trouble)
      note(
        reason === pictureOutage
          ? "The picture has stopped. Sound and data are still recorded."
          : `Nothing can be recorded: ${sanitize(reason)}. Retrying.`,
      );
    if (reason === undefined && activeSource.trouble !== undefined) note("Recording resumed.");
    activeSource.trouble = reason;
  };
  const onFolderScan = (files: FolderHealth): void => {
    const earlierAlarms = new Set(activeSource.files?.alarms);
    activeSource.files = files;
    if (files.alarms.some((alarm) => !earlierAlarms.has(alarm))) reports?.reportAlarm();
  };
  const onErrorPage = (): void => {
    activeSource.errorPages = (activeSource.errorPages ?? 0) + 1;
  };
  const events = { note, onOutage, onErrorPage, onFolderScan };
  const resumedPaths = device.interrupted();
  const firstAttempt = device.resume();
  const resuming = isService ? retryResume(firstAttempt, device, stop) : firstAttempt;
  const attempted = firstAttempt.catch((error: unknown) => {
    const { message } = asAttestryError(error);
    note(`An interrupted recording has no proof yet: ${sanitize(message)}${isService ? " Retrying." : ""}`);
  });
  if (source === undefined || !isLiveSource(source)) await attempted;
  const retryDelayAfter = (error: unknown): number => {
    onOutage(asAttestryError(error).message.replace(/\.$/, ""));
    return retryDelayMs;
  };
  if (source !== undefined && !stop.aborted) {
    activeSource.input = watchInput(activeSource);
    const watched = { ...activeSource, device: activeSource.input?.watch(device) ?? device };
    const memoryPath = join(data, "recorder-sources", `${name}.json`);
    const record = () =>
      recordSource(source, {
        ...watched,
        ...events,
        folder: outFolder,
        memoryPath,
        resumedPaths,
        stop,
        isService,
        mqtt,
      });
    // harmless: reported; a service gives up only when it is stopped
    await (isService ? retry(record, retryDelayAfter, { signal: stop }).catch(() => {}) : record());
    if (!stop.aborted) activeSource.input?.end();
  }
  await resuming.catch((error: unknown) => {
    activeSource.resumeError = error;
  });
}

/** A service may not be started again for months, so it cannot leave an interrupted recording to its next start. */
async function retryResume(firstAttempt: Promise<unknown>, device: Device, stop: AbortSignal): Promise<void> {
  const retryDelayAfter = (_error: unknown, failures: number): number =>
    backOff(failures, retryDelayMs, maxResumeDelayMs);
  const started = [firstAttempt];
  const attempt = (): Promise<unknown> => started.pop() ?? device.resume();
  await retry(attempt, retryDelayAfter, { signal: stop }).catch(() => {}); // harmless: reported
}

async function drainAndReport(
  activeSources: readonly ActiveSource[],
  uploads: UploadQueue | undefined,
  restoreWatch: RestoreWatch,
  reporter: RecorderReporter,
  output: Output,
): Promise<ExitCode> {
  const drainErrors = await Promise.all(activeSources.map(({ device }) => device.settle(drainTimeoutMs)));
  const drainError = drainErrors.find((error): error is AttestryError => error !== undefined);
  if (drainError === undefined) await restoreWatch.settle(drainTimeoutMs);
  if (!drainError?.facts.retry) await uploads?.settle();

  const folderHealths = activeSources.flatMap((source) => source.files ?? []);
  const sumOver = (select: (folderHealth: FolderHealth) => number): number =>
    folderHealths.reduce((sum, folderHealth) => sum + select(folderHealth), 0);
  const refusedCount = sumOver(({ alarms }) => alarms.length);
  const unfinishedCounts = Object.entries({
    "edited, incomplete or unreadable": refusedCount,
    skipped: sumOver(({ passedOver }) => passedOver),
    "left for the next start": sumOver(({ waiting }) => waiting),
    "signed, but not uploaded by this device": sumOver(({ notUploaded = 0 }) => notUploaded),
    "not stored yet": uploads?.waiting().recordings ?? 0,
  });
  for (const [label, fileCount] of unfinishedCounts)
    if (fileCount > 0) output.note(`Files that are ${label}: ${fileCount}.`);
  for (const { name, errorPages } of activeSources)
    if (errorPages) output.note(`Answers of ${name} that were error pages, and are not recorded: ${errorPages}.`);
  if (drainError === undefined) return refusedCount + reporter.countWithdrawn() > 0 ? 1 : 0;
  reporter.printPending();
  output.note(
    `${sanitize(drainError.message)} Run the same command without a source when that is ${drainError.facts.retry ? "resolved" : "fixed"}: it registers what is left.`,
  );
  return 3;
}

function openVault(
  { outFolder, bytesPerSecond }: RecorderSettings,
  { server, data, tokenOptions }: RecorderTarget,
  connection: RecorderConnection,
): UploadTarget {
  const vault = limitBandwidth(createVaultClient({ url: server, ...tokenOptions, timeout: 120_000 }), bytesPerSecond);
  return createUploadTarget({ data, server, folder: outFolder }, async () => ({
    notary: await connection.connect(maxVaultContactAgeMs),
    identity: connection.identity(),
    vault,
    readLog: () => reachPinnedLog({ server, data }),
  }));
}

function hasLessFreeThan(fraction: number, folder: string): boolean {
  const { bavail, blocks } = statfsSync(folder);
  return bavail < fraction * blocks;
}

/** Uploads do not wait for statements that the notary refuses. Those of a revoked key are refused forever. */
function isBehind(device: Device): boolean {
  const { waitedFor, lastError } = device.status();
  return waitedFor > maxBacklogSeconds && lastError?.facts.retry !== false;
}

function startUploads(
  { outFolder, isService }: RecorderSettings,
  target: UploadTarget,
  activeSources: readonly ActiveSource[],
  reporter: RecorderReporter,
  stop: AbortSignal,
  output: Output,
): UploadQueue {
  return createUploadQueue({
    folder: outFolder,
    target,
    sources: activeSources.map(({ name, quotaBytes, device }) => ({
      name,
      quotaBytes,
      uploads: device.uploads,
      markAsUploaded: device.uploaded,
      uploadAgain: device.uploadAgain,
      isBehind: () => isBehind(device),
    })),
    stop: isService ? stop : new AbortController().signal, // a single recording waits until it is uploaded
    isLowOnSpace: isService ? () => hasLessFreeThan(minFreeFraction, outFolder) : undefined,
    onStored: (path) => output.note(`${sanitize(path)} is stored on the server.`),
    onDropped: (path, state) =>
      output.note(
        `The disk is full: removed ${sanitize(path)}, which ${state === "erased" ? "was erased from" : "is stored on"} the server.`,
      ),
    onKept: reporter.onKept,
    onProblem: (path, { message }) =>
      output.note(
        `${sanitize(path)} is not stored yet: ${sanitize(message)} The upload is retried, also at the next start.`,
      ),
  });
}
