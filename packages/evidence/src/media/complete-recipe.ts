/** Decides what a recipe for a video leaves open: its channels, and what becomes of sound before the first picture. */
import type { Recipe } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { type FramedVideo, kindOf, matchChannels } from "./framed-video.ts";
import { openMediaFile } from "./media-file.ts";
import type { RenderJob } from "./render-job.ts";

/** Undefined if ffmpeg cannot read the file as a whole, or finds other tracks in it than we do. */
async function openMatchedFile({ signal }: RenderJob, video: FramedVideo) {
  const file = await openMediaFile(video.content, signal).catch(fallbackIf(hasCode("USAGE_FILE"), undefined));
  const matches = file && matchChannels(video, file);
  return file && matches && { file, matches };
}

export async function chooseChannels(
  job: RenderJob,
  video: FramedVideo,
): Promise<{ readonly channels: readonly number[]; readonly skippedChannels: readonly number[] }> {
  if (job.recipe.channels !== undefined) return { channels: job.recipe.channels, skippedChannels: [] };
  const { layout, tracks } = video.signedFrames;
  // Data tracks cannot be redacted, and subtitles may have the muted words. So they stay only if they were chosen.
  const mediaChannels = layout.channels.filter((channel) => kindOf(video, channel) !== "data");
  const hasUnknownCodec = mediaChannels.some((channel) => tracks[channel - 1]?.codec === "other");
  const { file, matches } = (hasUnknownCodec && (await openMatchedFile(job, video))) || {};
  const skippedChannels = mediaChannels.filter(
    (channel) => file?.tracks[(matches?.get(channel) ?? 0) - 1]?.isDecodable === false,
  );
  const channels = mediaChannels.filter((channel) => !skippedChannels.includes(channel));
  const isPlayed = (channel: number): boolean => {
    const candidates = channels.filter((other) => kindOf(video, other) === kindOf(video, channel));
    return channel === (candidates.find((other) => !tracks[other - 1]?.playback.isOff) ?? candidates[0]);
  };
  return { channels: job.usesDefaultTracks ? channels.filter(isPlayed) : channels, skippedChannels };
}

/**
 * The same recipe for a conversion, which keeps what comes before the first picture. Undefined where a conversion would
 * lose something else that was asked for, or where the difference between the two clocks is not known exactly.
 */
export async function convertForEarlyTrack(job: RenderJob, video: FramedVideo): Promise<Recipe | undefined> {
  const { recipe } = job;
  const { channels = [] } = recipe;
  if (job.externalEdit || recipe.keepsEmbedded) return undefined;
  if (video.format !== "mov" || video.frames.layout !== undefined) return undefined;
  const { file, matches } = (await openMatchedFile(job, video)) ?? {};
  if (file === undefined || !channels.every((channel) => matches?.has(channel))) return undefined;
  const leadSeconds = video.signedFrames.origin / 1000 - file.startSeconds;
  // What is hidden from the beginning stays so.
  const shift = <R extends Pick<Recipe, "from" | "to">>(range: R): R => ({
    ...range,
    ...(range.from && { from: range.from + leadSeconds }),
    ...(range.to !== undefined && { to: range.to + leadSeconds }),
  });
  const renumber = (channel: number): number => matches?.get(channel) ?? channel;
  return {
    ...shift(recipe),
    isConverted: true,
    boxes: recipe.boxes.map((box) => ({
      ...shift(box),
      moments: box.moments.map((moment) => ({ ...moment, at: moment.at + leadSeconds })),
    })),
    mutes: recipe.mutes.map(shift),
    without: recipe.without?.map(shift),
    channels: channels.map(renumber),
    changed: recipe.changed?.map(renumber),
  };
}
