/**
 * Redacts a video. Only the seconds that must change are encoded again; all other frames are copied from the recording,
 * and so can be proven to be original.
 */
import { AttestryError, type Recipe, type RecipeBox, type RecordingSpan } from "@attestry/core";
import type { RedactionOptions, ReplacementRequest } from "@attestry/core/frames";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { withheldSpansOf } from "@attestry/core/internal/released-time";
import { clipFrames, findTimestampJumps, runEndOf } from "@attestry/core/internal/rendering";
import { checkRangesRecorded } from "./check-ranges.ts";
import { createDamagedMediaError } from "./ffmpeg.ts";
import {
  clipChannel,
  type DecodeSource,
  decodeChannelSound,
  type FramedVideo,
  hasExactPicture,
  kindOf,
  roundingSeconds,
  soundOverlapSeconds,
} from "./framed-video.ts";
import { type Canvas, paintBoxes } from "./paint.ts";
import {
  createTrackCanvas,
  type DecodedPicture,
  decodePictures,
  encodePictures,
  encoderArgsOf,
} from "./picture-codec.ts";
import { type ProbedTrack, probeTracks } from "./probe.ts";
import {
  boxesOf,
  checkHasTargets,
  createRecipeMismatchError,
  isChanged,
  type Rendering,
  type RenderJob,
} from "./render-job.ts";
import { editSound, encodeSound, sampleFormatOf } from "./sound-codec.ts";

const contentTypes = { ".mp4": "video/mp4", ".mov": "video/quicktime", ".ts": "video/mp2t" } as const;

const fragmentArgs = ["-movflags", "empty_moov+delay_moov+default_base_moof", "-frag_duration", "2000000"];

/** @param job its recipe names the channels @throws USAGE, USAGE_FILE, VERIFY_DIGEST, UNAVAILABLE_STORAGE */
export async function renderVideo(job: RenderJob, video: FramedVideo): Promise<Rendering> {
  checkRecipeFits(job.recipe, video);
  checkRangesRecorded(job, (kind) => recordedSpansOf(job.recipe, video, kind));
  const { channels = [] } = job.recipe;
  // A video begins and ends where its frames allow. What it then has beyond the chosen seconds is hidden.
  const spans = channels.flatMap((channel): RecordingSpan[] => {
    if (kindOf(video, channel) === "picture")
      return boxesOf(job.recipe, channel).map(({ from = 0, to = Number.POSITIVE_INFINITY }) => ({ from, to, channel }));
    const muted = kindOf(video, channel) === "sound" ? mutesOf(job.recipe, channel) : [];
    return muted.map(({ from, to }) => ({ from: Math.max(0, from - soundOverlapSeconds), to, channel }));
  });
  const reencoded = job.isRepeat ? (job.recipe.reencoded ?? []) : await findChannelsToReencode(job, video, spans);
  const recipe = { ...job.recipe, ...(reencoded.length > 0 && { reencoded }) };
  const encodeChange = createChangeEncoder({ ...job, recipe }, video);
  let hadEmbeddedData = false;
  const redaction: RedactionOptions = {
    spans: [...spans, ...(job.externalEdit?.spans ?? [])],
    moments: recipe.boxes.flatMap((box) => box.moments.map(({ at }) => at)),
    withoutEmbedded: !recipe.keepsEmbedded,
    reencodedChannels: reencoded,
    replacement(change) {
      hadEmbeddedData ||= change.hasEmbedded === true;
      return encodeChange(change);
    },
  };
  const { bytes, ...clip } = await clipFrames(video.frames, video.content, recipe, redaction, video.signedFrames);
  const { extension = ".mp4" } = clip;
  const hasPicture = channels.some((channel) => kindOf(video, channel) === "picture");
  const contentType = hasPicture || video.format === "mpegts" ? contentTypes[extension] : "audio/mp4";
  return { recipe, clip, hadEmbeddedData, extension, contentType, bytes };
}

/** The seconds in which the recipe's channels of that kind have frames. A clip has them at the recording's times. */
function recordedSpansOf(recipe: Recipe, video: FramedVideo, kind: "picture" | "sound" | undefined): RecordingSpan[] {
  const isOfKind = (channel: number): boolean =>
    kind === undefined || (kindOf(video, channel) === kind && isChanged(recipe, channel));
  const runs = (recipe.channels ?? [])
    .filter(isOfKind)
    .flatMap((channel) => video.signedFrames.runs[channel - 1] ?? []);
  // A time inside a jump of the clock is refused later, with its own explanation.
  const jumps = video.format === "mpegts" ? findTimestampJumps(video.signedFrames) : [];
  return [...runs.map((run) => ({ from: run.from, to: runEndOf(run) })), ...jumps]
    .map(({ from, to }) => ({ from: from / 1000, to: to / 1000 }))
    .sort((a, b) => a.from - b.from);
}

function mutesOf(recipe: Recipe, channel: number): RecordingSpan[] {
  return [...(isChanged(recipe, channel) ? recipe.mutes : []), ...withheldSpansOf(recipe)];
}

/** The channels into which no second can be spliced, and those that players would not play, since they are switched off. */
async function findChannelsToReencode(
  job: RenderJob,
  video: FramedVideo,
  spans: readonly RecordingSpan[],
): Promise<number[]> {
  if (video.format === "mpegts") return [];
  const { channels = [], keepsEmbedded } = job.recipe;
  const { tracks, layout } = video.signedFrames;
  const reencoded: number[] = [];
  for (const channel of channels.filter((candidate) => layout.channels.includes(candidate))) {
    const kind = kindOf(video, channel);
    const isOn = (other: number): boolean => kindOf(video, other) === kind && !tracks[other - 1]?.playback.isOff;
    const isUnplayed = kind !== "data" && !channels.some(isOn) && layout.channels.some(isOn);
    const isEdited = spans.some((span) => span.channel === channel) || (kind === "picture" && !keepsEmbedded);
    if (isUnplayed || (isEdited && !(await canSplice(job, video, channel)))) reencoded.push(channel);
  }
  return reencoded;
}

/** Tries it with the channel's first second, since only the encoder knows whether it can match the settings. */
export async function canSplice(
  { scratch, signal }: Pick<RenderJob, "scratch" | "signal">,
  video: FramedVideo,
  channel: number,
): Promise<boolean> {
  const { tracks, runs } = video.signedFrames;
  if (/^h26[45]$/.test(tracks[channel - 1]?.codec ?? "")) return true;
  const from = Math.max(0, runs[channel - 1]?.[0]?.from ?? 0) / 1000;
  const recipe = { boxes: [], mutes: [], channels: [channel], from, to: from + 0.5 };
  const replacement = createChangeEncoder({ content: video.content, recipe, scratch, signal, onProgress() {} }, video);
  const spans = [{ channel, from: 0, to: Number.POSITIVE_INFINITY }];
  return clipFrames(video.frames, video.content, recipe, { spans, replacement }, video.signedFrames).then(
    () => true,
    fallbackIf(hasCode("USAGE_FILE"), false),
  );
}

function createChangeEncoder(job: RenderJob, video: FramedVideo): RedactionOptions["replacement"] {
  const { recipe, scratch, signal, externalEdit } = job;
  const { signedFrames } = video;
  const pictureChannels = recipe.channels?.filter((channel) => kindOf(video, channel) === "picture") ?? [];
  const startSeconds = recipe.from ?? 0;
  const endSeconds = Math.min(recipe.to ?? Number.POSITIVE_INFINITY, signedFrames.duration / 1000);
  const probedTracks = new Map<number, ProbedTrack | undefined>();

  return async (change) => {
    const { channel, from, to } = change;
    const isReencoded = recipe.reencoded?.includes(channel) === true;
    const containerArgs =
      video.format === "mpegts" ? ["-f", "mpegts"] : [...fragmentArgs, "-f", isReencoded ? "mp4" : "mov"];
    const original = await clipChannel(video, change);
    if (!probedTracks.has(channel)) probedTracks.set(channel, (await probeTracks(original.input, signal))[0]);
    const track = probedTracks.get(channel);
    const source = { ...((await externalEdit?.sourceOf(change)) ?? original), signal };
    const onTime = (time: number): void => {
      const share = Math.min(1, Math.max(0, (time - startSeconds) / (endSeconds - startSeconds)));
      if (pictureChannels.length === 0) job.onProgress(share);
      else if (pictureChannels.includes(channel))
        job.onProgress((pictureChannels.indexOf(channel) + share) / pictureChannels.length);
    };
    if (kindOf(video, channel) === "sound") {
      const sampleFormat = sampleFormatOf(track);
      const decoded = decodeChannelSound(source, sampleFormat, to - from + 1);
      const edits = { startSeconds: from, mutedSpans: mutesOf(recipe, channel) };
      const muted = editSound(decoded, sampleFormat, edits, onTime);
      const codec = isReencoded ? "aac" : (track?.codec_name ?? "aac");
      // Uncompressed sound is signed in frames of 10 milliseconds.
      const framing = codec.startsWith("pcm_")
        ? ["-filter", `asetnsamples=${Math.ceil(sampleFormat.sampleRate / 100)}`]
        : [];
      return scratch.store(
        encodeSound(muted, sampleFormat, { outputArgs: [...framing, "-c:a", codec, ...containerArgs], signal }),
      );
    }
    const canvas = createTrackCanvas(track, "yuv420p", signedFrames.tracks[channel - 1]?.playback.rotation);
    const times: number[] = [];
    const painted = paintChange(source, canvas, change, boxesOf(recipe, channel), (time) => {
      times.push(times.length === 0 ? 0 : time - from);
      onTime(time);
    });
    const frameRate = Math.max(1, Math.round(change.times.length / (to - from)));
    const encodedTrack = { ...(track as ProbedTrack), ...(isReencoded && { codec_name: "h264", pix_fmt: "yuv420p" }) };
    const outputArgs = [...encoderArgsOf(encodedTrack), "-g", `${10 * frameRate}`, ...containerArgs];
    const encoded = await scratch.store(encodePictures(painted, canvas, { frameRate, outputArgs, signal }));
    return { ...encoded, times: [...times, to - from] };
  };
}

/** Yields the change's pictures. Each is painted once the next is known, since it stays on screen until then. */
async function* paintChange(
  source: DecodeSource,
  canvas: Canvas,
  { from, to }: ReplacementRequest,
  boxes: readonly RecipeBox[],
  onPicture: (time: number) => void,
): AsyncGenerator<Uint8Array> {
  let previous: DecodedPicture | undefined;
  const finish = ({ pixels, time }: DecodedPicture, until: number): Uint8Array => {
    paintBoxes(pixels, canvas, boxes, time, Math.max(until, time + 3 * roundingSeconds));
    onPicture(time);
    return pixels;
  };
  for await (const picture of decodePictures(source, canvas)) {
    const time = picture.time - source.startTime + from;
    if (time >= to - roundingSeconds && previous !== undefined) break;
    if (time < from - roundingSeconds || time <= (previous?.time ?? -1)) continue;
    if (previous !== undefined) yield finish(previous, time);
    previous = { ...picture, time };
  }
  if (previous === undefined) throw createDamagedMediaError(`it has no picture at second ${from}.`);
  yield finish(previous, to);
}

/** @throws USAGE, USAGE_FILE */
function checkRecipeFits(recipe: Recipe, video: FramedVideo): void {
  const { boxes, channels = [], changed } = recipe;
  const { tracks, layout } = video.signedFrames;
  const invalidChannel = changed?.find(
    (channel) => !layout.channels.includes(channel) || tracks[channel - 1]?.kind === "data",
  );
  if (invalidChannel !== undefined)
    throw createRecipeMismatchError(`The recording has no channel ${invalidChannel} with picture or sound.`);
  const changedChannels = channels.filter((channel) => isChanged(recipe, channel));
  checkHasTargets(
    recipe,
    changedChannels.map((channel) => kindOf(video, channel)),
  );
  const isPartial = boxes.some(({ moments }) => moments.some(({ width, height }) => width * height < 1));
  if (isPartial && !changedChannels.every((channel) => hasExactPicture(video, channel))) {
    const message =
      "Its container crops or tilts the picture, which players do differently. So a box could miss its place. Redact it at the portal.";
    throw new AttestryError("USAGE_FILE", message, { data: { problem: "format" } });
  }
}
