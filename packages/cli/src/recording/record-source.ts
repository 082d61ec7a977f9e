/** The kinds of sources of `attestry record`, and how each is recorded. */
import { type Stats, statSync } from "node:fs";
import { resolve } from "node:path";
import { detectContentKind, hasFfmpeg, type MqttLibrary, missingFfmpegError, peekStream } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import { loadAddOn } from "@attestry/platform/internal/add-ons";
import { fileError } from "../file-errors.ts";
import { standardInput } from "../files/walk-files.ts";
import { recordFolder } from "./dock/record-folder.ts";
import { recordAddress } from "./record-address.ts";
import { recordFile } from "./record-single-file.ts";
import { isAddress, isMqttAddress, type SourceSettings } from "./recorder-settings.ts";
import { type SourceContext, splitIntoUnits } from "./source-context.ts";

/** Resolves when the source has ended or was stopped. @throws the source's read error */
export async function recordSource(source: string, context: SourceContext): Promise<void> {
  if (source === standardInput) return recordStandardInput(context);
  if (isAddress(source)) return recordAddress(source, context);
  const path = resolve(source);
  let stats: Stats;
  try {
    stats = statSync(path);
  } catch (error) {
    throw fileError(error, source, "recorded");
  }
  return stats.isDirectory() ? recordFolder(path, context) : recordFile(path, context);
}

/**
 * Whether the source is live, so that input is lost unless recorded at once. Recording such a source starts without
 * waiting for interrupted recordings to be closed.
 */
export function isLiveSource(source: string): boolean {
  return source === standardInput || isAddress(source);
}

async function recordStandardInput(context: SourceContext): Promise<void> {
  const { device, segmentSize, maxDurationMs, stop, note } = context;
  const { head, pieces: chunks } = await peekStream(process.stdin, stop);
  if (head.length === 0) note("Standard input had no data, so the recording is empty.");
  const units = splitIntoUnits(chunks, context);
  await device.record({ chunks: units, segment: segmentSize, maxDurationMs, ...detectContentKind(head) }, stop);
  const { lostMs, finishFile } = device.backlog();
  if (lostMs > 0 || finishFile !== undefined) {
    const message =
      "The disk is full, so the input's end is not recorded, and no proof shows that gap. Free some space, and run the same command without a source.";
    throw new AttestryError("UNAVAILABLE_STORAGE", message);
  }
  if (head.length > 0 && device.status().segments === 0 && !stop.aborted)
    throw new AttestryError("USAGE", "Standard input ended before its first whole picture, so nothing is recorded.");
}

/**
 * Checks that the tools for reading the sources are installed, and loads them.
 * @throws USAGE if a tool is missing, with the command that installs it
 */
export async function loadTools(sources: readonly SourceSettings[]): Promise<{ readonly mqtt?: MqttLibrary }> {
  const addresses = sources.flatMap(({ source, pollIntervalMs }) =>
    source !== undefined && isAddress(source) && pollIntervalMs === undefined ? [source] : [],
  );
  if (addresses.some((address) => !isMqttAddress(address)) && !(await hasFfmpeg())) throw missingFfmpegError();
  return addresses.some(isMqttAddress) ? { mqtt: loadAddOn<MqttLibrary>("mqtt", "mqtt") } : {};
}
