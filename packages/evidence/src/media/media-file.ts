/** Any file that ffmpeg reads: its tracks, and their pictures and sound on ffmpeg's own clock. */
import { AttestryError, type Content } from "@attestry/core";
import { containerOf } from "@attestry/core/frames";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { boundedReaderOf, type HeifPicture, isPictureBrand, readHeifPicture } from "@attestry/core/internal/media";
import { mediaFormatOf } from "@attestry/core/internal/rendering";
import type { PipedInput } from "./ffmpeg.ts";
import { withIndexFirst } from "./index-first.ts";
import { type DecodeOptions, decodePictures } from "./picture-codec.ts";
import { type Probe, type ProbedTrack, probe } from "./probe.ts";
import { bytesOf } from "./scratch-file.ts";
import { decodeSound, followTimestampsFilter, sampleFormatOf } from "./sound-codec.ts";
import { type PictureSource, type SoundSource, shownSizeOf } from "./track-source.ts";

export interface FileTrack {
  /** From 1, in ffmpeg's order. */
  readonly channel: number;
  readonly kind: "picture" | "sound" | "data";
  readonly isDecodable: boolean;
  /** Whether it is the track of its kind that players choose, among those that can be decoded. */
  readonly isDefault: boolean;
  readonly probed: ProbedTrack;
}

export interface MediaFile extends Pick<Probe, "startSeconds"> {
  readonly kind: "video" | "audio" | "image";
  readonly input: PipedInput;
  readonly size: number;
  readonly tracks: readonly FileTrack[];
  readonly heif?: HeifPicture | undefined;
}

/** Far enough to find a track that starts late: microseconds, and bytes. */
const inputArgs = ["-analyzeduration", "30000000", "-probesize", "50000000"];
/** ffmpeg's names, where the first bytes leave no doubt. */
const knownFormats = { wav: "wav", mp3: "mp3", jpeg: "jpeg_pipe", png: "png_pipe", video: undefined };

/** @throws USAGE: `data.problem` is no_ffmpeg or format; USAGE_FILE */
export async function openMediaFile(content: Content, signal?: AbortSignal): Promise<MediaFile> {
  const head = await content.read(0, Math.min(1024, content.size));
  const { format, otherFormat } = mediaFormatOf(head);
  const isMp4 = containerOf(head) === "mp4";
  const heif = isMp4 && isPictureBrand(head.subarray(8)) ? await readHeifPicture(boundedReaderOf(content)) : undefined;
  const firstInput: PipedInput = heif
    ? { format: heif.codec === "hevc" ? "hevc" : "obu", bytes: heif.bytes }
    : { format: format && knownFormats[format], bytes: isMp4 ? await withIndexFirst(content) : () => bytesOf(content) };
  const probing = probeWithStreamMap(firstInput, signal);
  // Of a format that its first bytes name, ffmpeg's complaint says more.
  const found = await ((format ?? otherFormat) ? probing : probing.catch(fallbackIf(hasCode("USAGE_FILE"), undefined)));
  const tracks = found === undefined ? [] : describeTracks(found);
  if (found === undefined || !tracks.some(({ isDecodable }) => isDecodable))
    throw new AttestryError("USAGE", "This file is no video, sound or photo that ffmpeg can decode.", {
      data: { problem: "format" },
    });
  const movingKind = tracks.some(({ kind, isDecodable }) => kind === "picture" && isDecodable) ? "video" : "audio";
  return {
    kind: heif !== undefined || found.format.endsWith("_pipe") ? "image" : movingKind,
    input: { format: found.format, bytes: found.bytes },
    size: content.size,
    startSeconds: found.startSeconds,
    tracks,
    heif,
  };
}

/**
 * Recorders write program streams without the map that names the codecs (ISO 13818-1 §2.5.4). ffmpeg then guesses, and
 * may take the picture for sound. In that case it is given a map that names H.264, and then one that names H.265.
 */
async function probeWithStreamMap(input: PipedInput, signal?: AbortSignal): Promise<Probe & Pick<PipedInput, "bytes">> {
  const first = await probe({ input, inputArgs, signal });
  const findMissedPictures = ({ format, tracks }: Probe): number[] =>
    tracks.flatMap((track) => (hasPictureId(format, track) && !track.width ? [Number(track.id) & 0xff] : []));
  const streamIds = findMissedPictures(first);
  for (const streamType of streamIds.length > 0 ? [0x1b, 0x24] : []) {
    const entries = streamIds.flatMap((id) => [streamType, id, 0, 0]);
    const map = [0, 0, 1, 0xbc, 0, 10 + entries.length, 0xe0, 0xff, 0, 0, 0, entries.length, ...entries, 0, 0, 0, 0];
    async function* bytes(): AsyncGenerator<Uint8Array> {
      yield Uint8Array.from(map);
      yield* input.bytes();
    }
    const next = await probe({ input: { format: "mpeg", bytes }, inputArgs, signal }).catch(
      fallbackIf(hasCode("USAGE_FILE"), undefined),
    );
    if (next !== undefined && findMissedPictures(next).length === 0) return { ...next, bytes };
  }
  return { ...first, bytes: input.bytes };
}

/** Whether a program stream says that the track is a picture, whatever ffmpeg has guessed. */
const hasPictureId = (format: string, { id = "" }: ProbedTrack): boolean => format === "mpeg" && /^0x1e.$/.test(id);

function describeTracks({ format, tracks: probedTracks }: Probe): FileTrack[] {
  const tracks = probedTracks.map((probed, index) => {
    const { codec_type: type, codec_name: codec = "unknown", width, channels, sample_fmt, disposition } = probed;
    const isPicture = (type === "video" && !disposition?.attached_pic) || hasPictureId(format, probed);
    const otherKind = type === "audio" ? "sound" : "data";
    const isDecodable = codec !== "unknown" && Boolean(isPicture ? width : type === "audio" && channels && sample_fmt);
    return { channel: index + 1, kind: isPicture ? "picture" : otherKind, isDecodable, probed } as const;
  });
  return tracks.map((track) => {
    const candidates = tracks.filter(({ kind, isDecodable }) => kind === track.kind && isDecodable);
    const chosen = candidates.find(({ probed }) => probed.disposition?.default) ?? candidates[0];
    return { ...track, isDefault: track === chosen };
  });
}

export interface TrackReading {
  readonly signal?: AbortSignal | undefined;
  /** From 0 to 1. */
  onProgress(share: number): void;
}

function decodeOptionsOf(file: MediaFile, track: FileTrack, { signal, onProgress }: TrackReading): DecodeOptions {
  async function* bytes(): AsyncGenerator<Uint8Array> {
    let bytesRead = 0;
    for await (const chunk of file.input.bytes()) {
      onProgress(Math.min(1, bytesRead / file.size));
      yield chunk;
      bytesRead += chunk.length;
    }
  }
  return {
    input: { ...file.input, bytes },
    inputArgs,
    signal,
    trackIndex: file.tracks.filter(({ probed }) => probed.codec_type === track.probed.codec_type).indexOf(track),
    clockTracks: file.tracks.flatMap(({ isDecodable }, index) => (isDecodable ? [index] : [])),
  };
}

export function openFilePicture(file: MediaFile, track: FileTrack, reading: TrackReading): PictureSource {
  const { probed } = track;
  return {
    probed,
    ...shownSizeOf(probed),
    decode: (canvas) => decodePictures(decodeOptionsOf(file, track, reading), canvas),
  };
}

export function openFileSound(file: MediaFile, track: FileTrack, reading: TrackReading): SoundSource {
  const sampleFormat = sampleFormatOf(track.probed);
  const options = decodeOptionsOf(file, track, reading);
  // These two have no time stamps, and their own renderer counts their samples.
  const isCounted = file.input.format === "wav" || file.input.format === "mp3";
  const timing = isCounted ? { clockTracks: undefined } : { filters: [followTimestampsFilter] };
  return { sampleFormat, decode: () => decodeSound({ ...options, ...timing }, sampleFormat) };
}
