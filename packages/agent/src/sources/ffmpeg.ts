/**
 * Reads a camera's stream through ffmpeg, if installed. The video is not re-encoded. It arrives as
 * fragmented MP4 or, for drones, as an MPEG transport stream with all tracks: MP4 cannot hold their position
 * track.
 */

import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";

export interface FfmpegStream {
  readonly output: Readable;
  /** Resolves when the stream ends: with the reason if it failed, and with undefined at the normal end of the input. */
  readonly ended: Promise<string | undefined>;
  /** Resolves with ffmpeg's name for the input's format, once it has described the input or has ended. */
  readonly format: Promise<string | undefined>;
  /** Whether the input has declared its duration, as a file does and a camera does not. */
  hasDuration(): boolean;
}

/** Milliseconds without data until a camera counts as disconnected: some never close the connection. */
const idleTimeoutMs = 20_000;
/** ffmpeg describes its input only at the level "info". Each line then has its level, so that errors can be told apart. */
const logArgs = ["-hide_banner", "-nostats", "-loglevel", "level+info"];
const errorLabel = /\[(error|fatal|panic)\] /;
/** When one track stops, ffmpeg holds the others back for a second, instead of ten. */
const pipeArgs = ["-flush_packets", "1", "-max_interleave_delta", "1000000", "pipe:1"];
/** Otherwise ffmpeg holds the first 20 pictures back, to measure their rate. */
export const quickStartArgs: readonly string[] = ["-fpsprobesize", "0"];
/** MP4 cannot hold cameras' G.711, so the sound becomes AAC. */
export const mp4Args: readonly string[] = ["-map", "0:v?", "-map", "0:a?", "-c:v", "copy", "-c:a", "aac", "-f", "mp4"];

export function isRtspAddress(address: string): boolean {
  return /^rtsps?:/i.test(address);
}

export function isTransportStreamAddress(address: string): boolean {
  return /^(udp|srt|rtp):/i.test(address);
}

/**
 * Reads the stream with the time stamps that ffmpeg gives it.
 * @param fragmentSeconds a fragment's maximum length; each key frame also ends a fragment
 * @param separateTracks whether each track has separate fragments
 * @throws USAGE when there is no ffmpeg
 */
export function openStream(
  address: string,
  fragmentSeconds: number,
  stop: AbortSignal,
  separateTracks = false,
): Promise<FfmpegStream> {
  if (isTransportStreamAddress(address)) {
    // UDP has no connection that could end. Without a time limit, ffmpeg would outlive a recorder that is killed.
    const timeLimitArgs = /^udp:/i.test(address) ? ["-timeout", String(3000 * idleTimeoutMs)] : [];
    return runFfmpeg(address, timeLimitArgs, ["-map", "0", "-c", "copy", "-f", "mpegts"], stop);
  }
  const flags = `+frag_keyframe+empty_moov+default_base_moof${separateTracks ? "+separate_moof" : ""}`;
  const durationMicroseconds = String(Math.round(fragmentSeconds * 1e6));
  const outputArgs = [...mp4Args, "-movflags", flags, "-frag_duration", durationMicroseconds];
  return runFfmpeg(address, quickStartArgs, outputArgs, stop);
}

/** @throws USAGE when there is no ffmpeg */
export async function runFfmpeg(
  address: string,
  inputArgs: readonly string[],
  outputArgs: readonly string[],
  stop: AbortSignal,
): Promise<FfmpegStream> {
  const transportArgs = isRtspAddress(address) ? ["-rtsp_transport", "tcp"] : [];
  const args = ["-nostdin", ...logArgs, ...transportArgs, ...inputArgs, "-i", address, ...outputArgs, ...pipeArgs];
  const child = spawn("ffmpeg", args, { stdio: ["ignore", "pipe", "pipe"] });
  await once(child, "spawn").catch((cause: unknown) => {
    throw missingFfmpegError(cause);
  });

  const { lastError, ...input } = readLog(child.stderr, address);
  return { ...input, output: child.stdout, ended: watchChild(child, lastError, stop) };
}

interface FfmpegLog extends Pick<FfmpegStream, "format" | "hasDuration"> {
  /** Without the address, which may hold a password. */
  lastError(): string | undefined;
}

function readLog(log: Readable, address: string): FfmpegLog {
  const described = Promise.withResolvers<string | undefined>();
  let format: string | undefined;
  let hasDuration = false;
  let lastError: string | undefined;
  createInterface({ input: log })
    .on("line", (line) => {
      if (errorLabel.test(line) && !line.endsWith("Conversion failed!")) lastError = line.replace(errorLabel, "");
      format ??= /^(?:\[info\] )?Input #0, (\w+)/.exec(line)?.[1];
      hasDuration ||= /^(\[info\])? +Duration: (?!00:00:00\.00)\d/.test(line);
      if (/^(\[info\] )?Stream mapping:/.test(line)) described.resolve(format);
    })
    .on("close", () => described.resolve(format));
  return {
    format: described.promise,
    hasDuration: () => hasDuration,
    lastError: () => lastError?.trim().replaceAll(`${address}: `, "").replaceAll(address, "it"),
  };
}

/** Ends ffmpeg at `stop`, or if no more data arrives. Resolves when it has ended, with the reason if that was a failure. */
async function watchChild(
  child: ChildProcessByStdio<null, Readable, Readable>,
  lastError: () => string | undefined,
  stop: AbortSignal,
): Promise<string | undefined> {
  const killChild = (): void => void child.kill();
  if (stop.aborted) killChild();
  stop.addEventListener("abort", killChild, { once: true });

  let isSilent = false;
  let lastBytesRead = 0;
  const watchdog = runEvery("watching ffmpeg", idleTimeoutMs, () => {
    const { bytesRead } = child.stdout as Socket;
    isSilent = bytesRead === lastBytesRead;
    lastBytesRead = bytesRead;
    if (isSilent) child.kill("SIGKILL");
  });

  const [code] = await once(child, "close");
  void watchdog.stop();
  stop.removeEventListener("abort", killChild);
  if (code === 0 || stop.aborted) return undefined;
  return isSilent ? "no more data arrived" : lastError() || `ffmpeg ended with ${code ?? "a signal"}`;
}

export async function hasFfmpeg(): Promise<boolean> {
  const child = spawn("ffmpeg", ["-version"], { stdio: "ignore" });
  return once(child, "close").then(
    ([code]) => code === 0,
    () => false, // harmless: probe
  );
}

export function missingFfmpegError(cause?: unknown): AttestryError {
  const message =
    "Addresses are read through ffmpeg, and it is not installed here. Install it (apt-get install ffmpeg), or pipe the content in: … | attestry record -";
  return new AttestryError("USAGE", message, { cause });
}
