/** Runs ffmpeg and ffprobe on a local file, for redactions. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { buffer, text } from "node:stream/consumers";
import { AttestryError } from "@attestry/core";
import { plain } from "../../terminal/output.ts";

export interface Running {
  readonly output: AsyncIterable<Uint8Array> & NodeJS.ReadableStream;
  /** Rejects when the file could not be read to its end. */
  readonly ended: Promise<void>;
}

/** @param before ffmpeg's options for reading the input @param after its output options, and the output's path */
export function startFfmpeg(path: string, after: readonly string[], before: readonly string[] = []): Running {
  return start("ffmpeg", path, ["-nostdin", ...before], after);
}

/** Collects the program's standard output. @throws USAGE when the program is not installed, USAGE_FILE */
export async function outputOf({ output, ended }: Running): Promise<Buffer> {
  const bytes = await buffer(output);
  await ended;
  return bytes;
}

/** The option that says how frames are timed. ffmpeg 5.1 renamed it, and the newest versions refuse the old name. */
export async function timingOption(path: string): Promise<"-vsync" | "-fps_mode"> {
  const version = await outputOf(startFfmpeg(path, [], ["-version"]));
  return /^ffmpeg version n?([0-4]\.|5\.0)/.test(version.toString()) ? "-vsync" : "-fps_mode";
}

/** ffprobe's description of a track. */
export interface Probed {
  readonly codec_type: string;
  readonly codec_name?: string;
  /** Seconds. */
  readonly start_time?: string;
  readonly width?: number;
  readonly height?: number;
  readonly pix_fmt?: string;
  readonly sample_rate?: string;
  readonly channels?: number;
  readonly side_data_list?: readonly { readonly rotation?: number }[];
}

/** The file's tracks, in order. @throws as `outputOf` */
export async function probeTracks(path: string): Promise<readonly Probed[]> {
  const json = await outputOf(start("ffprobe", path, [], ["-show_streams", "-of", "json"]));
  return (JSON.parse(json.toString()) as { readonly streams: readonly Probed[] }).streams;
}

function start(program: string, path: string, before: readonly string[], after: readonly string[]): Running {
  // The input is opened as a file, and may not refer to any URL.
  const input = ["-protocol_whitelist", "file,pipe", "-i", `file:${path}`];
  const child = spawn(program, ["-loglevel", "error", ...before, ...input, ...after], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  const said = text(child.stderr);
  const ended = once(child, "close").then(
    async ([code]) => {
      if (code === 0) return;
      const why = (await said).trim().split("\n").at(-1) ?? "";
      throw new AttestryError("USAGE_FILE", `${path} cannot be read as a video: ${plain(why)}`, { data: { path } });
    },
    (cause) => {
      const message =
        "Redacted videos are read through ffmpeg, and it is not installed here. Install it: apt-get install ffmpeg";
      throw new AttestryError("USAGE", message, { cause });
    },
  );
  ended.catch(() => {}); // harmless: awaited elsewhere; where the output ends
  return { output: child.stdout, ended };
}
