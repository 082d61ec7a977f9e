/** Asks ffprobe what a file holds. */
import { buffer } from "node:stream/consumers";
import { type Schema, v } from "@attestry/core/internal/schema";
import { parseStoredJson } from "@attestry/platform/internal/system";
import { type FfmpegOptions, type MediaInput, runFfmpeg } from "./ffmpeg.ts";

/** ffprobe's description of a track. */
export interface ProbedTrack {
  readonly codec_type: string;
  readonly codec_name?: string;
  /** The container's number for it, in hexadecimal. */
  readonly id?: string;
  /** Seconds. */
  readonly start_time?: string;
  readonly width?: number;
  readonly height?: number;
  readonly pix_fmt?: string;
  readonly sample_aspect_ratio?: string;
  readonly color_space?: string;
  readonly color_transfer?: string;
  readonly color_primaries?: string;
  readonly sample_rate?: string;
  /** Missing if there is no decoder. */
  readonly sample_fmt?: string;
  readonly channels?: number;
  readonly disposition?: { readonly default: number; readonly attached_pic: number };
  readonly side_data_list?: readonly { readonly displaymatrix?: string; readonly rotation?: number }[];
}

const optionalString = v.exactOptional(v.string());
const optionalNumber = v.exactOptional(v.number());
const probedTrackSchema: Schema<ProbedTrack> = v.object({
  codec_type: v.optional(v.string(), "unknown"),
  codec_name: optionalString,
  id: optionalString,
  start_time: optionalString,
  width: optionalNumber,
  height: optionalNumber,
  pix_fmt: optionalString,
  sample_aspect_ratio: optionalString,
  color_space: optionalString,
  color_transfer: optionalString,
  color_primaries: optionalString,
  sample_rate: optionalString,
  sample_fmt: optionalString,
  channels: optionalNumber,
  disposition: v.exactOptional(v.object({ default: v.number(), attached_pic: v.number() })),
  side_data_list: v.exactOptional(v.array(v.object({ displaymatrix: optionalString, rotation: optionalNumber }))),
});

const probeSchema = v.object({
  streams: v.array(probedTrackSchema),
  format: v.object({ format_name: v.string(), start_time: optionalString }),
});

export interface Probe {
  /** ffmpeg's name of the container. */
  readonly format: string;
  /** The time at which its first track begins. */
  readonly startSeconds: number;
  readonly tracks: readonly ProbedTrack[];
}

/** @throws as `runFfmpeg` */
export async function probe(options: Pick<FfmpegOptions, "input" | "inputArgs" | "signal">): Promise<Probe> {
  const outputArgs = ["-show_streams", "-show_format", "-of", "json"];
  const json = await buffer(runFfmpeg({ ...options, outputArgs }, "ffprobe"));
  const { streams, format } = parseStoredJson(json.toString(), probeSchema, "The answer of ffprobe");
  const [name = ""] = format.format_name.split(",");
  return { format: name, startSeconds: Number(format.start_time) || 0, tracks: streams };
}

/** The input's tracks, in order. @throws as `runFfmpeg` */
export async function probeTracks(input: MediaInput, signal?: AbortSignal): Promise<readonly ProbedTrack[]> {
  return (await probe({ input, signal })).tracks;
}
