/**
 * Opens a video as its signer has read it, and says whether that reading can be relied on (docs/format/recording.md,
 * "Consistent tables").
 */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import type { MediaFlaws } from "../media/media.ts";
import { boundedReaderOf, parseVideo, type Video } from "../media/open-video.ts";
import type { Content } from "../recording/random-access-content.ts";
import type { FramesHead } from "./frame-marks.ts";

/**
 * Parses the video as its signer did. The signed views show whether the signer corrected the description of a sound
 * track.
 */
export async function parseSignedVideo(content: Content, head: FramesHead): Promise<Video | undefined> {
  const video = await parseVideo(boundedReaderOf(content));
  if (video?.container !== "mp4" || !video.tracks.some(({ isCorrected }) => isCorrected)) return video;
  const uncorrectedVideo = await parseUncorrectedVideo(content);
  const wasSignedUncorrected = uncorrectedVideo?.tracks.some(
    ({ view }, index) =>
      video.tracks[index]?.isCorrected && head.tracks.some((signed) => equalBytes(signed.view, sha256(view))),
  );
  return wasSignedUncorrected ? uncorrectedVideo : video;
}

/** The video with the description of each sound track taken as true, as its signer may have read it. */
export function parseUncorrectedVideo(content: Content): Promise<Video | undefined> {
  return parseVideo(boundedReaderOf(content), { trustsSampleSize: true });
}

/** Whether a frame of the video may hold bytes that are not its own. Reads only the file's tables. */
export async function hasInconsistentTables(video: Video | undefined): Promise<boolean> {
  if (video?.container !== "mp4") return false;
  await Array.fromAsync(video.frames({ from: Number.POSITIVE_INFINITY, to: Number.POSITIVE_INFINITY }));
  return video.flaws.isInconsistent === true;
}

/** @param flaws of a video that has been read @throws USAGE_FILE */
export function checkTablesConsistent({ isInconsistent }: MediaFlaws): void {
  if (!isInconsistent) return;
  const message =
    "The recording's tables do not say exactly which bytes belong to which frame, or the version that signed it misread them. So a clip could carry pictures that were left out. Make a redacted copy instead.";
  throw new AttestryError("USAGE_FILE", message, { data: { problem: "damaged" } });
}
