/**
 * Runs ffmpeg and ffprobe on media that nobody vouches for. They read it from a pipe, with one of a few demuxers, and may use
 * no other protocol: so it can name no address and no file, and no plain text reaches the disk.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable, Writable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { AttestryError } from "@attestry/core";

export interface PipedInput {
  /** ffmpeg's name. If it is undefined, ffmpeg chooses among `pipedFormats`. */
  readonly format: string | undefined;
  bytes(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

/** Media from a pipe, or a file that the command's own user has named. */
export type MediaInput = PipedInput | { readonly path: string };

export interface FfmpegOptions {
  readonly input: MediaInput;
  /** Options for reading the input. */
  readonly inputArgs?: readonly string[] | undefined;
  /** Inputs after the first, each with its own options. */
  readonly furtherInputs?: readonly { readonly input: PipedInput; readonly inputArgs: readonly string[] }[];
  readonly outputArgs: readonly string[];
  readonly signal?: AbortSignal | undefined;
  /** Receives what ffmpeg writes to `pipe:3`. */
  onSideOutput?(stream: Readable): void;
}

/** The memory of one process, in KiB. Windows has only the limit on each allocation. */
const maxMemoryKiB = 4 * 2 ** 20;
const limitScript = `ulimit -c 0; ulimit -f 0; ulimit -d ${maxMemoryKiB} 2>/dev/null; exec nice "$@"`;
export const maxPixels = 64_000_000;
/** The containers of editors. Playlists, which name other files, are not among them. */
const fileFormats = "mov,mpegts,matroska,avi,asf,mpeg,mxf,flv,ogg,wav,mp3,aac,flac,h264,hevc,nut";
/** Also those of recorders, dictation machines and cameras. */
const pipedFormats = [
  `${fileFormats},dhav,ifv,ivf,m4v,mpegvideo,mjpeg,dv,rm,wtv,gif,apng`,
  "amr,dss,aiff,caf,au,w64,wv,ape,tta,ac3,eac3,dts,loas,qcp,oma,voc,gsm",
  "jpeg_pipe,png_pipe,tiff_pipe,webp_pipe,bmp_pipe,j2k_pipe,jpegxl_pipe",
].join();
/** After standard input, output and error, and the side output. */
const firstFurtherPipe = 4;
const notFoundExitCode = 127;

/**
 * Yields the program's standard output. The program is ended when the caller stops reading.
 * @throws USAGE when it is not installed; USAGE_FILE; the input's errors; the signal's reason
 */
export async function* runFfmpeg(
  options: FfmpegOptions,
  program: "ffmpeg" | "ffprobe" = "ffmpeg",
): AsyncGenerator<Uint8Array> {
  const { input, inputArgs = [], furtherInputs = [], outputArgs, signal } = options;
  signal?.throwIfAborted();
  const sourceArgs =
    "path" in input
      ? ["-protocol_whitelist", "file", "-format_whitelist", fileFormats, "-i", `file:${input.path}`]
      : pipeArgsOf(input, 0);
  const commonArgs = ["-loglevel", "error", "-max_alloc", `${2 ** 30}`, "-threads", "2"];
  const args = [
    ...(program === "ffmpeg" ? ["-nostdin", "-filter_threads", "1"] : []),
    ...commonArgs,
    ...inputArgs,
    ...sourceArgs,
    ...furtherInputs.flatMap((further, index) => [
      ...further.inputArgs,
      ...pipeArgsOf(further.input, firstFurtherPipe + index),
    ]),
    ...outputArgs,
  ];
  const [command, shellArgs] =
    process.platform === "win32" ? [program, []] : ["/bin/sh", ["-c", limitScript, "sh", program]];
  const { PATH, LD_LIBRARY_PATH, SystemRoot } = process.env;
  const child = spawn(command, [...shellArgs, ...args], {
    stdio: ["pipe", "pipe", "pipe", "pipe", ...furtherInputs.map(() => "pipe" as const)],
    env: { PATH, LD_LIBRARY_PATH, SystemRoot },
    windowsHide: true,
  });
  const stop = (): void => void child.kill("SIGKILL");
  signal?.addEventListener("abort", stop);
  const exited = once(child, "close").then(
    ([code]) => code as number | null,
    (error: NodeJS.ErrnoException) => (error.code === "ENOENT" ? notFoundExitCode : error),
  );
  let stderrText = "";
  child.stderr.on("data", (bytes: Buffer) => {
    stderrText = (stderrText + bytes.toString()).slice(-1000);
  });
  const sideOutput = child.stdio[3] as Readable;
  if (options.onSideOutput === undefined) sideOutput.resume();
  else options.onSideOutput(sideOutput);
  let inputFailure: { readonly error: unknown } | undefined;
  const inputWritten = Promise.all(
    [
      writeInput(child.stdin, "path" in input ? [] : input.bytes()),
      ...furtherInputs.map((further, index) =>
        writeInput(child.stdio[firstFurtherPipe + index] as Writable, further.input.bytes()),
      ),
    ].map((writing) =>
      writing.catch((error: unknown) => {
        inputFailure ??= { error };
        stop();
      }),
    ),
  );
  try {
    yield* child.stdout;
    const code = await exited;
    await inputWritten;
    signal?.throwIfAborted();
    if (inputFailure !== undefined || code instanceof Error) throw inputFailure?.error ?? code;
    if (code === notFoundExitCode) throw createNotInstalledError();
    if (code !== 0)
      throw createUnreadableError(
        input,
        stderrText.trim().split("\n").at(-1) || "it was ended, perhaps for lack of memory",
      );
  } finally {
    signal?.removeEventListener("abort", stop);
    stop();
    await inputWritten;
  }
}

function pipeArgsOf({ format }: PipedInput, descriptor: number): string[] {
  const formatArgs = format === undefined ? ["-format_whitelist", pipedFormats] : ["-f", format];
  return ["-protocol_whitelist", "pipe", ...formatArgs, "-i", `pipe:${descriptor}`];
}

/** Ends early, without an error, if the program stops reading: its exit code says whether it had enough. */
async function writeInput(stdin: Writable, bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
  stdin.on("error", () => {}); // harmless: awaited elsewhere; each write reports it
  for await (const chunk of bytes) if (await new Promise((resolve) => stdin.write(chunk, resolve))) return;
  stdin.end();
}

function createNotInstalledError(): AttestryError {
  const message =
    "Redacting needs the program ffmpeg, and it is not installed here. Install it: apt-get install ffmpeg";
  return new AttestryError("USAGE", message, { data: { problem: "no_ffmpeg" } });
}

function createUnreadableError(input: MediaInput, stderrText: string): AttestryError {
  const reason = stderrText.replaceAll(/\p{C}/gu, " ");
  if ("path" in input)
    return new AttestryError("USAGE_FILE", `${input.path} cannot be read as a video: ${reason}`, {
      data: { ...input },
    });
  return createDamagedMediaError(reason);
}

export function createDamagedMediaError(reason: string): AttestryError {
  const message = `The recording cannot be decoded and encoded again: ${reason}`;
  return new AttestryError("USAGE_FILE", message, { data: { problem: "damaged" } });
}

/** The options that pass each picture on at its own time. ffmpeg 5.1 renamed them, and refuses the old name since. */
export async function getPassthroughArgs(): Promise<readonly string[]> {
  const input = { format: "data", bytes: () => [] };
  ffmpegVersionText ??= (await buffer(runFfmpeg({ input, inputArgs: ["-version"], outputArgs: [] }))).toString();
  return [/^ffmpeg version n?([0-4]\.|5\.0)/.test(ffmpegVersionText) ? "-vsync" : "-fps_mode", "passthrough"];
}
let ffmpegVersionText: string | undefined;

/** Regroups bytes into blocks of that length, each in memory of its own. The last may be shorter. */
export async function* toBlocks(bytes: AsyncIterable<Uint8Array>, length: number): AsyncGenerator<Uint8Array> {
  let block = new Uint8Array(length);
  let filledBytes = 0;
  for await (const chunk of bytes) {
    for (let offset = 0; offset < chunk.length;) {
      const piece = chunk.subarray(offset, offset + length - filledBytes);
      block.set(piece, filledBytes);
      offset += piece.length;
      filledBytes += piece.length;
      if (filledBytes < length) continue;
      yield block;
      block = new Uint8Array(length);
      filledBytes = 0;
    }
  }
  if (filledBytes > 0) yield block.subarray(0, filledBytes);
}
