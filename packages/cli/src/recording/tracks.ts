/** Reads an edited video's tracks through ffmpeg: their hashes, and each as MP4 fragments. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { AttestryError } from "@attestry/core";
import { type Fragment, type Movie, parseFragment, parseMovie, readHeader } from "@attestry/core/camera";
import { plain } from "../terminal/output.ts";

/**
 * The hash of each track's encoded content, in order. An unchanged copy has the same hash.
 * @throws USAGE, USAGE_FILE
 */
export async function hashTracks(path: string): Promise<readonly string[]> {
  const { output, ended } = startFfmpeg(path, ["-map", "0", "-c", "copy", "-f", "streamhash", "-hash", "sha256"]);
  const lines = await text(output);
  await ended;
  return lines
    .trim()
    .split("\n")
    .map((line) => line.replace(/^\d+,/, ""));
}

export interface WantedTrack {
  /** Its position among the file's tracks, from 0 on. */
  readonly position: number;
  /** Its new track ID. */
  readonly id: number;
}

export interface FragmentBytes extends Fragment {
  /** The whole fragment with its samples. */
  readonly bytes: Uint8Array;
}

export interface Tracks {
  /** Body of the header's `moov` box. */
  readonly header: Uint8Array;
  readonly movie: Movie;
  /** In order; throws USAGE_FILE when the file cannot be read to its end. */
  readonly fragments: AsyncIterable<FragmentBytes>;
}

/**
 * @param timescale ticks per second of the header that will contain the tracks
 * @throws USAGE, USAGE_FILE
 */
export async function readTracks(path: string, tracks: readonly WantedTrack[], timescale: number): Promise<Tracks> {
  const chosen = tracks.flatMap(({ position }) => ["-map", `0:${position}`]);
  const numbers = tracks.flatMap(({ id }, at) => ["-streamid", `${at}:${id}`]);
  const flags = "+frag_keyframe+empty_moov+delay_moov+default_base_moof+separate_moof";
  const form = ["-use_stream_ids_as_track_ids", "1", "-movie_timescale", `${timescale}`, "-movflags", flags];
  const { output, ended } = startFfmpeg(path, [...chosen, "-c", "copy", ...numbers, ...form, "-f", "mp4"]);
  const boxes = readBoxes(output);
  for (;;) {
    const { value, done } = await boxes.next();
    if (done) await ended;
    if (value?.type !== "moov" && !done) continue;
    const header = value?.bytes.subarray(value.header);
    const movie = parseMovie(header);
    if (header === undefined || movie === undefined)
      throw new AttestryError("USAGE_FILE", `${path} has no track that can be read.`, { data: { path } });
    return { header, movie, fragments: readFragments(boxes, movie, ended) };
  }
}

async function* readFragments(
  boxes: AsyncIterable<WholeBox>,
  movie: Movie,
  ended: Promise<void>,
): AsyncGenerator<FragmentBytes> {
  let begun: WholeBox | undefined;
  for await (const box of boxes) {
    const fragment = begun && parseFragment(begun.bytes.subarray(begun.header), movie);
    if (box.type === "mdat" && begun !== undefined && fragment !== undefined)
      yield { ...fragment, bytes: Buffer.concat([begun.bytes, box.bytes]) };
    begun = box.type === "moof" ? box : undefined;
  }
  await ended;
}

interface WholeBox {
  readonly type: string;
  /** The whole box, including its header of `header` bytes. */
  readonly bytes: Uint8Array;
  readonly header: number;
}

async function* readBoxes(stream: AsyncIterable<Uint8Array>): AsyncGenerator<WholeBox> {
  let held: Uint8Array[] = [];
  let [size, wanted] = [0, 8];
  for await (const chunk of stream) {
    held.push(chunk);
    size += chunk.length;
    while (size >= wanted) {
      const all = held.length === 1 ? (held[0] as Uint8Array) : Buffer.concat(held);
      held = [all];
      const found = readHeader(all);
      wanted = found?.length || 16;
      if (found === undefined || size < wanted) break;
      yield { type: found.type, bytes: all.subarray(0, wanted), header: found.header };
      held = [all.subarray(wanted)];
      size -= wanted;
      wanted = 8;
    }
  }
}

interface Running {
  readonly output: AsyncIterable<Uint8Array> & NodeJS.ReadableStream;
  /** Rejects when the file could not be read to its end. */
  readonly ended: Promise<void>;
}

function startFfmpeg(path: string, options: readonly string[]): Running {
  // The input is opened as a file, and may not refer to any URL.
  const input = ["-protocol_whitelist", "file,pipe", "-i", `file:${path}`];
  const child = spawn("ffmpeg", ["-nostdin", "-loglevel", "error", ...input, ...options, "pipe:1"], {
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
  ended.catch(() => {}); // awaited where the output ends
  return { output: child.stdout, ended };
}
