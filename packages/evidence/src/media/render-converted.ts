/** Redacts a recording into which no second can be spliced: all of it is decoded, and encoded anew as an MP4. */
import type { Recipe, RecordingSpan } from "@attestry/core";
import { withheldSpansOf } from "@attestry/core/internal/released-time";
import { checkRangesDecoded } from "./check-ranges.ts";
import { encodeMovie, type MovieTrack, pictureTrackOf, soundTrackOf } from "./encode-movie.ts";
import { type FileTrack, type MediaFile, openFilePicture, openFileSound } from "./media-file.ts";
import { paintBoxes } from "./paint.ts";
import type { DecodedPicture } from "./picture-codec.ts";
import {
  boxesOf,
  checkHasTargets,
  createRecipeMismatchError,
  isChanged,
  type Rendering,
  type RenderJob,
  withChannels,
} from "./render-job.ts";
import { editSound, measureSound } from "./sound-codec.ts";
import { createEvenCanvas, decodeFromZero } from "./track-source.ts";

const maxAacChannels = 6;
const usualPictureSeconds = 0.04;

/** @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function renderConverted(job: RenderJob, file: MediaFile): Promise<Rendering> {
  const defaultTracks = file.tracks.filter((track) => (job.usesDefaultTracks ? track.isDefault : track.isDecodable));
  const channels = job.recipe.channels ?? defaultTracks.map(({ channel }) => channel);
  const recipe = { ...withChannels(job.recipe, channels, file.tracks), isConverted: true };
  const unfitChannel = [...channels, ...(recipe.changed ?? [])].find(
    (channel) => !file.tracks[channel - 1]?.isDecodable,
  );
  if (unfitChannel !== undefined)
    throw createRecipeMismatchError(
      `The recording has no channel ${unfitChannel} with picture or sound that can be decoded.`,
    );
  const tracks = file.tracks.filter(({ channel }) => channels.includes(channel));
  checkHasTargets(
    recipe,
    tracks.filter(({ channel }) => isChanged(recipe, channel)).map(({ kind }) => kind),
  );

  let decodedSeconds = 0;
  const noteDecoded = (seconds: number): void => {
    decodedSeconds = Math.max(decodedSeconds, seconds);
  };
  let isEmpty = true;
  async function* noteOutput<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
    for await (const item of items) {
      isEmpty = false;
      yield item;
    }
  }
  function redactTrack(track: FileTrack): MovieTrack {
    if (track.kind === "picture") {
      const source = openFilePicture(file, track, job);
      const canvas = createEvenCanvas(source);
      const boxes = boxesOf(recipe, track.channel);
      const paint = ({ pixels, time, until }: ShownPicture): void => paintBoxes(pixels, canvas, boxes, time, until);
      const pictures = cutPictures(measurePictures(decodeFromZero(source, canvas), noteDecoded), recipe, paint);
      return pictureTrackOf(noteOutput(pictures), canvas, track.probed, "release");
    }
    const { sampleFormat, decode } = openFileSound(file, track, job);
    const mutedSpans = isChanged(recipe, track.channel) ? recipe.mutes : [];
    const edits = { startSeconds: 0, mutedSpans, cutSpans: withheldSpansOf(recipe) };
    const samples = editSound(measureSound(decode(), sampleFormat, noteDecoded), sampleFormat, edits, () => {});
    return soundTrackOf(noteOutput(samples), sampleFormat, maxAacChannels);
  }
  const bytes = await encodeMovie(tracks.map(redactTrack), job).catch((error: unknown) => {
    const isOutside = isEmpty && withheldSpansOf(recipe).length > 0 && !job.signal?.aborted;
    throw isOutside ? createRecipeMismatchError("There is nothing between these positions.") : error;
  });
  checkRangesDecoded(job, decodedSeconds);

  const hasPicture = tracks.some(({ kind }) => kind === "picture");
  const skippedTracks = file.tracks.filter(({ isDecodable }) => !isDecodable);
  return {
    recipe,
    bytes,
    skippedChannels: skippedTracks.map(({ channel }) => channel),
    extension: hasPicture ? ".mp4" : ".m4a",
    contentType: hasPicture ? "video/mp4" : "audio/mp4",
  };
}

type ShownPicture = DecodedPicture & { readonly until: number };

/** Passes the pictures on, and reports when each ends. The last one is taken to last as long as the one before it. */
async function* measurePictures(
  pictures: AsyncIterable<ShownPicture>,
  onSeconds: (seconds: number) => void,
): AsyncGenerator<ShownPicture> {
  let shownSeconds = usualPictureSeconds;
  for await (const picture of pictures) {
    if (Number.isFinite(picture.until)) shownSeconds = picture.until - picture.time;
    onSeconds(picture.time + shownSeconds);
    yield picture;
  }
}

/** The pictures that are on screen in released time, painted, at their times in the release. */
async function* cutPictures(
  pictures: AsyncIterable<ShownPicture>,
  recipe: Recipe,
  paint: (picture: ShownPicture) => void,
): AsyncGenerator<DecodedPicture> {
  const withheldSpans = withheldSpansOf(recipe).toSorted((a, b) => a.from - b.from);
  let isFirst = true;
  for await (const picture of pictures) {
    if (picture.time >= (recipe.to ?? Number.POSITIVE_INFINITY)) return;
    const time = releasedSecondsBefore(picture.time, withheldSpans);
    const until = Number.isFinite(picture.until) ? picture.until : picture.time + usualPictureSeconds;
    if (releasedSecondsBefore(until, withheldSpans) - time < 0.0009) continue;
    paint(picture);
    yield { pixels: picture.pixels, time: isFirst ? 0 : time };
    isFirst = false;
  }
}

/** @param withheldSpans in the order of their starts; they may overlap */
function releasedSecondsBefore(time: number, withheldSpans: readonly RecordingSpan[]): number {
  let released = 0;
  let position = 0;
  for (const { from, to } of withheldSpans) {
    released += Math.max(0, Math.min(from, time) - position);
    position = Math.max(position, to);
  }
  return released + Math.max(0, time - position);
}
