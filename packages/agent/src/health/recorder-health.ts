/** A recorder's health, for its status page, its metrics and its report to the notary. */

import { statfsSync } from "node:fs";
import type { AttestryError } from "@attestry/core";
import { formatDuration, secondsPerDay } from "@attestry/core/internal/units";
import { readFileState } from "@attestry/files/internal/state";
import type { Device } from "../device.ts";
import type { UploadQueue } from "../upload/upload-queue.ts";
import type { InputProgress, InputWatch } from "./input-watch.ts";

/** The files of a watched folder that have no proof, or no upload. */
export interface FolderHealth {
  /** The number of files that are not complete yet, or have not been compared with their proofs yet. */
  readonly waiting: number;
  /** The number of files that are skipped: hidden, empty and temporary files, and links. */
  readonly passedOver: number;
  /** Files that were edited, are incomplete or cannot be signed, one message each. */
  readonly alarms: readonly string[];
  /** The number of files that were signed while the folder was not stored. Absent if there are none. */
  readonly notUploaded?: number | undefined;
}

export interface SourceHealth {
  readonly name: string;
  /** Why nothing is recorded: an error, or a silence that has lasted too long. */
  readonly trouble?: string | undefined;
  /** Only for a live source: a folder without new files is not dead. */
  readonly input?: InputProgress | undefined;
  /** The number of segments. Like the other counts here, it starts at 0 when the recorder starts. */
  readonly segments: number;
  readonly bytes: number;
  readonly gaps: number;
  /** RFC 3339, by the device's clock. */
  readonly lastSegment?: string | undefined;
  /** Segments that are signed but not registered yet, and the age of the oldest in seconds. */
  readonly waiting: number;
  readonly waitedFor: number;
  /** Seconds from a segment's end to its receipt: the 99th percentile of the last 1,800 receipts. */
  readonly receiptAfter?: number | undefined;
  /** How many of a feed's responses were error pages, which are not recorded. Absent if there were none. */
  readonly errorPages?: number | undefined;
  /** Only for a watched folder. */
  readonly files?: FolderHealth | undefined;
}

export interface RecorderHealth {
  /** Problems that need attention, one sentence each. */
  readonly problems: readonly string[];
  readonly sources: readonly SourceHealth[];
  /** Pending uploads to the vault, and the age of the oldest in seconds, if that is known. */
  readonly uploads: { readonly recordings: number; readonly bytes: number; readonly waitedFor?: number | undefined };
  /** In bytes; undefined in an enclave. */
  readonly disk: { readonly free: number; readonly size: number } | undefined;
  /** Seconds by which the device's clock is ahead of the log's; negative if behind; 0 if about right or unknown. */
  readonly clockAhead: number;
}

/** A source with its device, and the error that currently stops it from recording. */
export interface RunningSource {
  readonly name: string;
  readonly device: Pick<Device, "status">;
  readonly trouble: string | undefined;
  readonly input?: Pick<InputWatch, "read"> | undefined;
  readonly errorPages?: number | undefined;
  readonly files?: FolderHealth | undefined;
}

export interface HealthDeps {
  readonly folder: string;
  readonly running: readonly RunningSource[];
  readonly uploads: Pick<UploadQueue, "waiting"> | undefined;
  /** Whether input was lately discarded for lack of space. */
  readonly isDiskFull: boolean;
  clockError(): number;
}

/**
 * Seconds that a segment may wait for registration before that is reported as a problem. A whole day, since a bus may
 * be offline in a garage for hours.
 */
const maxWaitSeconds = secondsPerDay;
/** Seconds that an upload may wait after it was refused, and after it failed although segments get registered. */
const maxRefusedUploadSeconds = 120;
const maxFailingUploadSeconds = 900;
/** Segments are registered about once a minute, so a shorter wait is no backlog. */
export const usualWaitSeconds = 120;
const minFreeFraction = 0.05;

export function readHealth({ folder, running, uploads, isDiskFull, clockError }: HealthDeps): RecorderHealth {
  const disk = measureDisk(folder);
  const sources = running.map(healthOf);
  const clockAhead = clockError();
  const longestWaitSeconds = Math.max(0, ...sources.map((source) => source.waitedFor));
  const registrationError = running.map(({ device }) => device.status().lastError).find((error) => error !== undefined);
  const { recordings = 0, bytes = 0, oldestSinceMs, lastError } = uploads?.waiting() ?? {};
  const waitedFor =
    oldestSinceMs === undefined ? undefined : Math.max(0, Math.round((Date.now() - oldestSinceMs) / 1000));
  const problems = [
    ...sources.flatMap(({ name, trouble }) => (trouble === undefined ? [] : [`${name} is not recording: ${trouble}.`])),
    ...sources.flatMap(({ name, files }) => files?.alarms.map((alarm) => `${name}: ${alarm}`) ?? []),
    ...running.flatMap(describeNotUploaded),
    ...running.flatMap(describeResumeProblem),
    ...(longestWaitSeconds > maxWaitSeconds || registrationError?.facts.retry === false // a refusal does not go away by itself
      ? [`Nothing was registered for ${formatDuration(longestWaitSeconds)}. ${registrationError?.message ?? ""}`.trim()]
      : []),
    ...describeUploadProblem(waitedFor, lastError, registrationError === undefined),
    ...(isDiskFull ? ["The disk is full."] : []),
    ...(!isDiskFull && disk && disk.free < minFreeFraction * disk.size ? ["The disk is almost full."] : []),
    ...(clockAhead === 0
      ? []
      : [`The clock is ${clockAhead > 0 ? "ahead" : "behind"} by ${formatDuration(Math.abs(clockAhead))}.`]),
  ];
  return { problems, sources, uploads: { recordings, bytes, waitedFor }, disk, clockAhead };
}

function describeNotUploaded({ name, files }: RunningSource): string[] {
  if (!files?.notUploaded) return [];
  return [
    `${name}: Signed files that this recorder has not uploaded: ${files.notUploaded}. They may date from before --store. To upload them, rename them or their folder. Remove those that are already stored, or were erased.`,
  ];
}

function describeResumeProblem({ name, device }: RunningSource): string[] {
  const { resumeProblem } = device.status();
  return resumeProblem === undefined ? [] : [`${name}: an interrupted recording has no proof yet. ${resumeProblem}`];
}

/** @param waitedFor undefined if no upload waits, or if files have no times, as in an enclave */
function describeUploadProblem(
  waitedFor: number | undefined,
  error: AttestryError | undefined,
  isOnline: boolean,
): string[] {
  const isRefused = error?.facts.retry === false;
  if (waitedFor === undefined) return isRefused ? [`An upload was refused. ${error.message}`] : [];
  const isFailing = error !== undefined && isOnline;
  const limit = isRefused ? maxRefusedUploadSeconds : isFailing ? maxFailingUploadSeconds : maxWaitSeconds;
  if (waitedFor <= limit) return [];
  return [`A recording has waited ${formatDuration(waitedFor)} for its upload. ${error?.message ?? ""}`.trim()];
}

const silenceHints = {
  repeat: 'The feed repeats its earlier answers. If that is normal, as for a steady sensor, set "allowRepeats"',
  error: "The feed answers with an error. Read that error at the end of the newest recording",
  retained: `Only the broker's retained message came. Check the sender, or allow a longer pause with "maxSilence"`,
} as const;

function describeSilence({
  kind,
  hasArrived,
  silentFor,
  cause,
  maxSilence,
  ending,
}: InputProgress): string | undefined {
  if (ending !== undefined) return ending === "failed" ? "its input has ended" : undefined;
  if (silentFor <= maxSilence) return undefined;
  if (cause === "unsigned")
    return `input arrives, but no segment was signed for ${formatDuration(silentFor)}. If "segment" is in bytes, make it smaller, or give it in seconds`;
  if (cause !== undefined) return `no new data has arrived for ${formatDuration(silentFor)}. ${silenceHints[cause]}`;

  const silence = `no ${kind} has arrived ${hasArrived ? "for" : "in its first"} ${formatDuration(silentFor)}`;
  return kind === "picture" ? silence : `${silence}. Check its address, or allow a longer pause with "maxSilence"`;
}

function measureDisk(folder: string): RecorderHealth["disk"] {
  // Gramine, whose files have no times, also says that every disk is half full (libos/src/sys/libos_stat.c).
  if (readFileState(folder).times === undefined) return undefined;
  const { bavail, blocks, bsize } = statfsSync(folder);
  return { free: bavail * bsize, size: blocks * bsize };
}

function healthOf({ name, trouble, errorPages, files, device, input: inputWatch }: RunningSource): SourceHealth {
  const status = device.status();
  const { segments, bytes, gaps, lastSegment, waiting, waitedFor, receiptLatencies } = status;
  const input = inputWatch?.read(status);
  const sorted = receiptLatencies.toSorted((a, b) => a - b);
  return {
    name,
    trouble: trouble ?? (input && describeSilence(input)),
    input,
    errorPages,
    files,
    segments,
    bytes,
    gaps,
    waiting,
    waitedFor: Math.round(waitedFor),
    lastSegment: lastSegment === undefined ? undefined : new Date(lastSegment).toISOString(),
    receiptAfter: sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * 0.99))],
  };
}
