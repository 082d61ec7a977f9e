/**
 * Compares an editor's video with the recording, by thumbnails. It catches a wrong file, a named range in which
 * nothing was changed, and a forgotten range if the change is large. It is an aid, not a proof.
 */
import { buffer } from "node:stream/consumers";
import { AttestryError, type RecordingSpan } from "@attestry/core";
import { formatSpan } from "@attestry/core/internal/report";
import { hasBlockOver, runFfmpeg } from "@attestry/evidence/internal/render";

interface VideoTrack {
  readonly path: string;
  /** The index among the file's video tracks, from 0. */
  readonly track: number;
}

const thumbnailSize = 16;
const thumbnailsPerSecond = 2;
/** The videos are compared up to this many seconds before the first changed range and after the last. */
const marginSeconds = 60;
/** The mean difference of brightness, from 0 to 255, above which two thumbnails show different things. */
const differenceThreshold = 12;
/** Within a named range the thumbnails are finer, and one block of them that differs this much counts as a change. */
const fineThumbnailSize = 128;
const blockSize = 4;
const blockThreshold = 20;

/**
 * `blur` lists the changed ranges, in the recording's time. Subtracting `offsetSeconds` gives the time in the two files.
 * @throws USAGE_FILE if most of the editor's video shows something else
 */
export async function checkEdit(
  original: VideoTrack,
  edited: VideoTrack,
  { blur, offsetSeconds }: { readonly blur: readonly RecordingSpan[]; readonly offsetSeconds: number },
  note: (text: string) => void,
): Promise<void> {
  const from = Math.max(0, Math.min(...blur.map((span) => span.from)) - offsetSeconds - marginSeconds);
  const to = Math.max(...blur.map((span) => span.to)) - offsetSeconds + marginSeconds;
  const originalThumbnails = await readThumbnails(original, from, to);
  const editedThumbnails = await readThumbnails(edited, from, to);
  const outsideFrames = originalThumbnails
    .map((thumbnail, index) => ({
      time: from + offsetSeconds + index / thumbnailsPerSecond,
      thumbnail,
      editedThumbnail: editedThumbnails[index],
    }))
    .slice(0, -1)
    .filter(({ time }) => !blur.some((span) => time > span.from - 1 && time < span.to + 1));
  const changedFrames = outsideFrames.filter(
    ({ thumbnail, editedThumbnail }) =>
      editedThumbnail === undefined || distance(thumbnail, editedThumbnail) > differenceThreshold,
  );
  const [firstChanged] = changedFrames;
  if (changedFrames.length > outsideFrames.length / 2) {
    const reason = `${edited.path} does not show this recording outside the seconds that you named.`;
    throw new AttestryError(
      "USAGE_FILE",
      `${reason} Name the right file; it must begin where the recording does, and have no cuts.`,
    );
  }
  for (const span of blur) {
    if (await hasChange(original, edited, { from: span.from - offsetSeconds, to: span.to - offsetSeconds })) continue;
    const rangeText = formatSpan(span, { unit: "seconds" });
    note(
      `${edited.path} looks the same as the recording from ${rangeText}: nothing seems to be hidden there. Watch the release.`,
    );
  }
  if (firstChanged === undefined) return;
  const timeText = formatSpan({ from: firstChanged.time, to: firstChanged.time }, { unit: "seconds" });
  note(
    `${edited.path} also differs at ${timeText}, where the release has the original. If you changed that, name it with --blur.`,
  );
}

/** Compares 20 pictures that are spread over the range. Also true if there are none. */
async function hasChange(original: VideoTrack, edited: VideoTrack, { from, to }: RecordingSpan): Promise<boolean> {
  const fineFormat = { side: fineThumbnailSize, perSecond: 20 / (to - from) };
  const originalThumbnails = await readThumbnails(original, from, to, fineFormat);
  const editedThumbnails = await readThumbnails(edited, from, to, fineFormat);
  const plane = { offset: 0, width: fineThumbnailSize, height: fineThumbnailSize };
  return (
    originalThumbnails.length === 0 ||
    originalThumbnails.some((thumbnail, index) =>
      hasBlockOver(blockThreshold, blockSize, plane, [thumbnail, editedThumbnails[index]]),
    )
  );
}

async function readThumbnails(
  { path, track }: VideoTrack,
  from: number,
  to: number,
  format = { side: thumbnailSize, perSecond: thumbnailsPerSecond },
): Promise<Uint8Array[]> {
  const filter = `fps=${format.perSecond},scale=${format.side}:${format.side}:flags=area,format=gray`;
  const outputArgs = ["-map", `0:v:${track}`, "-t", `${to - from}`, "-filter", filter, "-f", "rawvideo", "pipe:1"];
  const bytes = await buffer(runFfmpeg({ input: { path }, inputArgs: from > 0 ? ["-ss", `${from}`] : [], outputArgs }));
  const length = format.side ** 2;
  return Array.from({ length: bytes.length / length }, (_, index) =>
    bytes.subarray(index * length, (index + 1) * length),
  );
}

function distance(a: Uint8Array, b: Uint8Array): number {
  return a.reduce((sum, value, index) => sum + Math.abs(value - (b[index] as number)), 0) / a.length;
}
