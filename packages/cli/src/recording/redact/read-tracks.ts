/** Reads an edited video's tracks through ffmpeg: their hashes, and each as MP4 fragments. */
import { buffer } from "node:stream/consumers";
import { AttestryError } from "@attestry/core";
import { type Fragment, type Movie, parseFragment, parseMovie, readBoxHeader } from "@attestry/core/camera";
import { probeTracks, runFfmpeg } from "@attestry/evidence/internal/render";

/**
 * The hash of each track's encoded content, in order. An unchanged copy has the same hash.
 * @param kind only pictures, or only sound
 * @throws USAGE, USAGE_FILE
 */
export async function hashTracks(path: string, kind?: "v" | "a"): Promise<readonly string[]> {
  const tracks = kind === undefined ? ["-map", "0"] : ["-map", "0:v?", "-map", "0:a?"];
  const output = await buffer(
    runFfmpeg({
      input: { path },
      outputArgs: [...tracks, "-c", "copy", "-f", "streamhash", "-hash", "sha256", "pipe:1"],
    }),
  );
  const hashes = output
    .toString()
    .trim()
    .split("\n")
    .map((line) => line.replace(/^\d+,/, ""));
  return hashes.filter((hash) => kind === undefined || hash.startsWith(kind));
}

export interface TrackSelection {
  /** Its position among the file's tracks, from 0 on. */
  readonly position: number;
  /** Its new track ID. */
  readonly id: number;
}

export interface FragmentBytes extends Fragment {
  /** The whole fragment with its samples. */
  readonly bytes: Uint8Array;
}

export interface FragmentedTracks {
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
export async function readTracks(
  path: string,
  tracks: readonly TrackSelection[],
  timescale: number,
): Promise<FragmentedTracks> {
  const mapArgs = tracks.flatMap(({ position }) => ["-map", `0:${position}`]);
  const streamIdArgs = tracks.flatMap(({ id }, index) => ["-streamid", `${index}:${id}`]);
  const flags = "+frag_keyframe+empty_moov+delay_moov+default_base_moof+separate_moof";
  const formatArgs = ["-use_stream_ids_as_track_ids", "1", "-movie_timescale", `${timescale}`, "-movflags", flags];
  // Fragments end at the picture's key frames. Sound alone has none, so it would be one fragment that cannot be cut.
  const streams = await probeTracks({ path });
  const fragmentArgs = tracks.some(({ position }) => streams[position]?.codec_type === "video")
    ? []
    : ["-frag_duration", "1000000"];
  const outputArgs = [...mapArgs, "-c", "copy", ...streamIdArgs, ...formatArgs, ...fragmentArgs, "-f", "mp4", "pipe:1"];
  const boxes = readBoxes(runFfmpeg({ input: { path }, outputArgs }));
  for (;;) {
    const { value, done } = await boxes.next();
    if (value?.type !== "moov" && !done) continue;
    const header = value?.bytes.subarray(value.headerLength);
    const movie = parseMovie(header);
    if (header === undefined || movie === undefined)
      throw new AttestryError("USAGE_FILE", `${path} has no track that can be read.`, { data: { path } });
    return { header, movie, fragments: readFragments(path, boxes, movie) };
  }
}

async function* readFragments(
  path: string,
  boxes: AsyncIterable<WholeBox>,
  movie: Movie,
): AsyncGenerator<FragmentBytes> {
  let fragmentBox: WholeBox | undefined;
  for await (const box of boxes) {
    const fragment = fragmentBox && parseFragment(fragmentBox.bytes.subarray(fragmentBox.headerLength), movie);
    if (fragmentBox !== undefined && (box.type !== "mdat" || fragment === undefined))
      throw new AttestryError("USAGE_FILE", `ffmpeg wrote a fragment of ${path} that cannot be read.`, {
        data: { path },
      });
    if (fragmentBox !== undefined && fragment !== undefined)
      yield { ...fragment, bytes: Buffer.concat([fragmentBox.bytes, box.bytes]) };
    fragmentBox = box.type === "moof" ? box : undefined;
  }
}

interface WholeBox {
  readonly type: string;
  /** The whole box, including its header of `headerLength` bytes. */
  readonly bytes: Uint8Array;
  readonly headerLength: number;
}

async function* readBoxes(stream: AsyncIterable<Uint8Array>): AsyncGenerator<WholeBox, undefined> {
  let chunks: Uint8Array[] = [];
  let size = 0;
  let neededBytes = 8;
  for await (const chunk of stream) {
    chunks.push(chunk);
    size += chunk.length;
    while (size >= neededBytes) {
      const buffered = chunks.length === 1 ? (chunks[0] as Uint8Array) : Buffer.concat(chunks);
      chunks = [buffered];
      const boxHeader = readBoxHeader(buffered);
      neededBytes = boxHeader?.length || 16;
      if (boxHeader === undefined || size < neededBytes) break;
      yield { type: boxHeader.type, bytes: buffered.subarray(0, neededBytes), headerLength: boxHeader.header };
      chunks = [buffered.subarray(neededBytes)];
      size -= neededBytes;
      neededBytes = 8;
    }
  }
}
