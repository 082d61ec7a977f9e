/** A recorder's health, for its status page, its metrics and its report to the notary. */

import { statfsSync } from "node:fs";
import { readFileState } from "@attestry/files/internal/state";
import type { Device } from "../device.ts";
import type { UploadQueue } from "../upload/upload-queue.ts";

/** The files of a watched folder that have no proof. */
export interface FolderHealth {
  /** The number of files that are not complete yet, or have not been compared with their proofs yet. */
  readonly waiting: number;
  /** The number of files that are skipped: hidden, empty and temporary files, and links. */
  readonly passedOver: number;
  /** Files that were edited or cannot be signed, one message each. */
  readonly alarms: readonly string[];
}

export interface SourceHealth {
  readonly name: string;
  /** Why nothing can be recorded; undefined while it can. */
  readonly trouble?: string | undefined;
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
  /** Pending uploads to the vault. */
  readonly uploads: { readonly recordings: number; readonly bytes: number };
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
  readonly errorPages?: number | undefined;
  readonly files?: FolderHealth | undefined;
}

export interface HealthDeps {
  readonly folder: string;
  readonly running: readonly RunningSource[];
  readonly uploads: UploadQueue | undefined;
  /** Whether input was lately discarded for lack of space. */
  readonly isDiskFull: boolean;
  clockError(): number;
}

/**
 * Seconds that a segment may wait for registration before that is reported as a problem. A whole day, since a bus may
 * be offline in a garage for hours.
 */
const maxWaitSeconds = 24 * 3600;
const minFreeFraction = 0.05;

export function readHealth({ folder, running, uploads, isDiskFull, clockError }: HealthDeps): RecorderHealth {
  const disk = measureDisk(folder);
  const sources = running.map(healthOf);
  const clockAhead = clockError();
  const longestWaitSeconds = Math.max(0, ...sources.map((source) => source.waitedFor));
  const registrationError = running.map(({ device }) => device.status().lastError).find((error) => error !== undefined);
  const problems = [
    ...sources.flatMap(({ name, trouble }) => (trouble === undefined ? [] : [`${name} is not recording: ${trouble}.`])),
    ...sources.flatMap(({ name, files }) => files?.alarms.map((alarm) => `${name}: ${alarm}`) ?? []),
    ...(longestWaitSeconds > maxWaitSeconds || registrationError?.facts.retry === false // a refusal does not go away by itself
      ? [`Nothing was registered for ${formatDuration(longestWaitSeconds)}. ${registrationError?.message ?? ""}`.trim()]
      : []),
    ...(isDiskFull ? ["The disk is full."] : []),
    ...(!isDiskFull && disk && disk.free < minFreeFraction * disk.size ? ["The disk is almost full."] : []),
    ...(clockAhead === 0
      ? []
      : [`The clock is ${clockAhead > 0 ? "ahead" : "behind"} by ${formatDuration(Math.abs(clockAhead))}.`]),
  ];
  return { problems, sources, uploads: uploads?.waiting() ?? { recordings: 0, bytes: 0 }, disk, clockAhead };
}

function measureDisk(folder: string): RecorderHealth["disk"] {
  // Gramine, whose files have no times, also says that every disk is half full (libos/src/sys/libos_stat.c).
  if (readFileState(folder).times === undefined) return undefined;
  const { bavail, blocks, bsize } = statfsSync(folder);
  return { free: bavail * bsize, size: blocks * bsize };
}

function healthOf({ name, trouble, errorPages, files, device }: RunningSource): SourceHealth {
  const { segments, bytes, gaps, lastSegment, waiting, waitedFor, receiptLatencies } = device.status();
  const sorted = receiptLatencies.toSorted((a, b) => a - b);
  return {
    name,
    trouble,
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

/** Formats a duration for people: "40 s", "12 min", "7 h", "365 days". */
export function formatDuration(seconds: number): string {
  const units = [
    ["s", 1, 120],
    ["min", 60, 7200],
    ["h", 3600, 172_800],
    ["days", 86_400, Number.POSITIVE_INFINITY],
  ] as const;
  const [unit, unitSeconds] = units.find(([, , maxSeconds]) => seconds < maxSeconds) ?? units[3];
  return `${Math.floor(seconds / unitSeconds)} ${unit}`;
}
