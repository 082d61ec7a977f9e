/** The working copies of the vault's objects. Each notary makes one when it is first asked for it, and keeps it. */
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { setTimeout } from "node:timers/promises";
import type { Content } from "@attestry/core";
import type { TrackChoice } from "@attestry/core/internal/redaction";
import { withBlockCache } from "@attestry/core/internal/rendering";
import { createLock } from "@attestry/core/lock";
import { checkRoom } from "@attestry/platform/internal/folder";
import type { Vault, VaultObject } from "@attestry/vault/internal/vault";
import { type FileTrack, type MediaFile, openMediaFile } from "../media/media-file.ts";
import { openScratchFile } from "../media/scratch-file.ts";
import { makeWorkingCopy, type WorkingCopy } from "../media/working-copy.ts";
import type { Failure, Work, WorkQueue } from "./work-queue.ts";
import type { WorkingFile, WorkingFiles } from "./working-files.ts";

export interface MediaDescription extends Pick<MediaFile, "kind"> {
  readonly tracks: readonly (Omit<FileTrack, "probed"> & { readonly codec: string })[];
  /** Whether browsers play all that the file has, at the right times. */
  readonly playsInBrowsers: boolean;
}

/** `digest` is the SHA-256 of the copy, in hexadecimal. */
type CopyFacts = Pick<WorkingCopy, "contentType" | "recipe" | "earlySeconds"> & { readonly digest: string };

export interface StoredCopy {
  readonly media: WorkingFile<CopyFacts>;
  /** JSON with `frameTimes` and `peaks`. */
  readonly index: WorkingFile<unknown>;
}

/** `progress` is undefined while other copies come first. */
type MakingState = { readonly progress: number | undefined } | { readonly error: Failure };

export interface WorkingCopies {
  /** @throws as `openMediaFile` */
  describe(object: VaultObject): Promise<MediaDescription>;
  find(object: VaultObject, choice: TrackChoice): Promise<StoredCopy | undefined>;
  /**
   * Begins to make the copy, unless that has begun, and waits for it. After a failure was reported, it is tried anew.
   * @param waitMs after this, the progress is returned. Default: no limit
   * @throws PUSHBACK
   */
  make(object: VaultObject, choice: TrackChoice, waitMs?: number): Promise<MakingState>;
}

interface WorkingCopyDeps {
  readonly vault: Vault;
  readonly files: WorkingFiles;
  readonly queue: WorkQueue;
  readonly scratchFolder: string;
}

/** The codecs that all browsers play and seek in exactly, by container. In an MP3 they only estimate positions. */
const browserCodecs: Readonly<Partial<Record<string, RegExp>>> = {
  mov: /^(h264|aac)$/,
  mpegts: /^(h264|aac)$/,
  matroska: /^(vp8|vp9|opus|vorbis)$/,
  wav: /^pcm_(u8|s16le|s24le|f32le)$/,
  jpeg_pipe: /./,
  png_pipe: /./,
  webp_pipe: /./,
  bmp_pipe: /./,
  gif: /./,
  obu: /./,
};

const nameOf = ({ picture, sound, dropsEarlySound }: TrackChoice): string =>
  `${picture}-${sound}-${Number(dropsEarlySound)}`;

export function createWorkingCopies({ vault, files, queue, scratchFolder }: WorkingCopyDeps): WorkingCopies {
  const works = new Map<string, Work<void>>();
  /** Whoever may read can ask, so only one ffprobe runs at a time. */
  const describeLock = createLock();

  /** The routes record the access, when they hand the copy out. */
  const contentOf = ({ id, size }: VaultObject, signal?: AbortSignal): Content =>
    withBlockCache({
      size,
      async read(start, end) {
        signal?.throwIfAborted();
        return Buffer.concat(await Array.fromAsync(vault.readWithoutLogging(id, start, end)));
      },
    });

  async function find({ id }: VaultObject, choice: TrackChoice): Promise<StoredCopy | undefined> {
    const media = await files.find<CopyFacts>(id, nameOf(choice));
    const index = media && (await files.find(id, `${nameOf(choice)}-index`));
    return media && index && { media, index };
  }

  async function store(
    object: VaultObject,
    choice: TrackChoice,
    signal: AbortSignal,
    onProgress: (fraction: number) => void,
  ) {
    if ((await find(object, choice)) !== undefined) return;
    await using scratch = await openScratchFile(scratchFolder, () => checkRoom(scratchFolder, files.makeRoom));
    const job = { content: contentOf(object, signal), choice, scratch, signal };
    const { bytes, frameTimes, peaks, ...facts } = await makeWorkingCopy({
      ...job,
      onProgress: (fraction) => onProgress(0.95 * fraction),
    });
    const hash = createHash("sha256");
    async function* hashedBytes(): AsyncGenerator<Uint8Array> {
      for await (const chunk of bytes()) {
        signal.throwIfAborted();
        hash.update(chunk);
        yield chunk;
      }
    }
    const index = Buffer.from(JSON.stringify({ frameTimes, peaks }));
    await files.store(object.id, `${nameOf(choice)}-index`, Readable.from([index]), () => null);
    await files.store(object.id, nameOf(choice), hashedBytes(), () => ({ ...facts, digest: hash.digest("hex") }));
    await files.sweep();
  }

  return {
    find,
    describe: (object) =>
      describeLock.run(async () => describeFile(await openMediaFile(contentOf(object), AbortSignal.timeout(60_000)))),
    async make(object, choice, waitMs) {
      const key = `${object.id} ${nameOf(choice)}`;
      let work = works.get(key);
      if (work === undefined) {
        work = queue.add((signal, onProgress) => store(object, choice, signal, onProgress));
        works.set(key, work);
        void work.outcome.then((outcome) => "result" in outcome && works.delete(key));
      }
      const outcome = await (waitMs === undefined
        ? work.outcome
        : Promise.race([work.outcome, setTimeout(waitMs, undefined, { ref: false })]));
      if (outcome === undefined) return { progress: work.progress() };
      if ("result" in outcome) return { progress: 1 };
      if (works.get(key) === work) works.delete(key);
      return outcome;
    },
  };
}

function describeFile({ kind, input, tracks: fileTracks }: MediaFile): MediaDescription {
  const tracks = fileTracks.map(({ probed, ...track }) => ({ ...track, codec: probed.codec_name ?? "unknown" }));
  const playedTracks = tracks.filter((track) => track.kind !== "data");
  const codecs = browserCodecs[input.format ?? ""];
  return {
    kind,
    tracks,
    playsInBrowsers: playedTracks.every(({ isDefault, codec }) => isDefault && codecs?.test(codec)),
  };
}
