/** A progress line on standard error: only on a terminal, and only when the work takes more than half a second. */

import { stat } from "node:fs/promises";
import { runEvery } from "@attestry/core/internal/every";
import { formatDuration, formatSize } from "@attestry/core/internal/units";
import type { Output } from "./output.ts";
import { isPrompting } from "./prompt-passphrase.ts";

export interface Progress {
  /** Sets the total amount of work. Until this is called, the line shows no percentage and no remaining time. */
  setTotal(files: number, bytes: number): void;
  addFiles(count: number): void;
  addBytes(count: number): void;
  /** Removes the line, so that something else can be printed; it returns with the next update. */
  clear(): void;
  /** Removes the line permanently. */
  finish(): void;
}

const silentProgress: Progress = { setTotal() {}, addFiles() {}, addBytes() {}, clear() {}, finish() {} };

// To estimate the remaining time: opening, signing and registering a file takes as long as hashing this many bytes.
const bytesPerFile = 150_000;

let isDrawn = false;

/** Removes the progress line, if there is one. It returns with the next update. */
export function clearProgressLine(): void {
  if (isDrawn) process.stderr.write("\r\x1b[2K");
  isDrawn = false;
}

export function createProgress(verb: string, isVisible: boolean, unit = "files"): Progress {
  if (!isVisible || !process.stderr.isTTY) return silentProgress;
  const startTime = performance.now();
  let fileCount = 0;
  let byteCount = 0;
  let totalFiles = 0;
  let totalBytes = 0;
  const draw = (): void => {
    const elapsedSeconds = (performance.now() - startTime) / 1000;
    if (elapsedSeconds < 0.5 || isPrompting()) return;
    const fractionDone =
      totalFiles === 0 ? undefined : (byteCount + fileCount * bytesPerFile) / (totalBytes + totalFiles * bytesPerFile);
    const line = formatProgressLine(verb, { fileCount, byteCount, totalFiles, elapsedSeconds, fractionDone }, unit);
    process.stderr.write(`\r\x1b[2K${line.slice(0, process.stderr.columns - 1)}`);
    isDrawn = true;
  };
  const redrawTimer = runEvery("showing the progress", 100, draw);
  return {
    setTotal(filesFound, bytesFound) {
      totalFiles = filesFound;
      totalBytes = bytesFound;
    },
    addFiles(count) {
      fileCount += count;
    },
    addBytes(count) {
      byteCount += count;
    },
    clear: clearProgressLine,
    finish() {
      void redrawTimer.stop();
      clearProgressLine();
    },
  };
}

/** Yields each file, and shows a progress line until the caller's loop ends. JSON and captured runs show none. */
export function* trackProgress<File>(verb: string, files: readonly File[], output: Output): Generator<File> {
  const progress = createProgress(verb, !output.capturesValues);
  progress.setTotal(files.length, 0);

  try {
    for (const file of files) {
      yield file;
      progress.addFiles(1);
    }
  } finally {
    progress.finish();
  }
}

export interface ProgressState {
  readonly fileCount: number;
  readonly byteCount: number;
  readonly totalFiles: number;
  readonly elapsedSeconds: number;
  /** The fraction of the work that is done, from 0 to 1, if known. */
  readonly fractionDone: number | undefined;
}

/** @param unit empty for work in which nothing is counted */
export function formatProgressLine(verb: string, state: ProgressState, unit = "files"): string {
  const { fileCount, byteCount, totalFiles, elapsedSeconds, fractionDone } = state;
  if (unit === "") return `${verb}: ${formatDuration(elapsedSeconds)}`;
  const totalSuffix = totalFiles > 0 ? ` of ${formatNumber(totalFiles)}` : "";
  const counts = `${formatNumber(fileCount)}${totalSuffix} ${unit}${byteCount > 0 ? `, ${formatSize(byteCount)}` : ""}`;
  const rate = `${formatNumber(Math.round(fileCount / elapsedSeconds))} ${unit}/s${byteCount > 0 ? `, ${formatSize(byteCount / elapsedSeconds)}/s` : ""}`;
  if (fractionDone === undefined) return `${verb}: ${counts} (${rate})`;
  const clampedFraction = Math.min(fractionDone, 1);
  const filledCells = Math.round(clampedFraction * 20);
  const bar = "█".repeat(filledCells) + "░".repeat(20 - filledCells);
  const remainingText =
    clampedFraction > 0 ? `, ${formatDuration((elapsedSeconds * (1 - clampedFraction)) / clampedFraction)} left` : "";
  return `${verb} ${bar} ${Math.floor(clampedFraction * 100)}%  ${counts} (${rate})${remainingText}`;
}

/** Formats a number with thousands separators: "12,345". */
export function formatNumber(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ","); // Intl takes a tenth of a second to load
}

/** "1 entry", "1,200 entries". */
export function formatCount(value: number, singular: string, plural = `${singular}s`): string {
  return `${formatNumber(value)} ${value === 1 ? singular : plural}`;
}

/** Counts `files` and their bytes in the background, and then sets the totals from which the time left is estimated. */
export function countTotalsInBackground(progress: Progress, files: AsyncIterable<{ readonly path: string }>): void {
  if (progress === silentProgress) return;
  const countTotals = async (): Promise<void> => {
    let fileCount = 0;
    let bytes = 0;
    for await (const { path } of files) {
      fileCount++;
      bytes += (await stat(path).catch(() => undefined))?.size ?? 0; // harmless: optional
    }
    progress.setTotal(fileCount, bytes);
  };
  countTotals().catch(() => {}); // harmless: optional; without totals the line shows no remaining time
}

/** Progress for a service's log: a note every ten seconds. @param format receives the two numbers as text */
export function createProgressLogger(
  output: Output,
  format: (done: string, total: string) => string,
): (done: number, total: number) => void {
  let lastNoteTime = performance.now();
  return (done, total) => {
    if (performance.now() - lastNoteTime < 10_000) return;
    lastNoteTime = performance.now();
    output.note(format(formatNumber(done), formatNumber(total)));
  };
}
