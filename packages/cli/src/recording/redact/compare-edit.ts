/**
 * Compares an editor's video with every second that the release takes from the recording, so that the release does not
 * put back what the editor hid.
 */
import { AttestryError, type Recipe, type RecordingSpan } from "@attestry/core";
import { isReleased } from "@attestry/core/internal/released-time";
import { type FrameTree, shiftAt } from "@attestry/core/internal/rendering";
import { formatSpan } from "@attestry/core/internal/report";
import { type ComparedTrack, findDifferences, type ProbedTrack, probeTracks } from "@attestry/evidence/internal/render";
import { hashTracks } from "./read-tracks.ts";

type TrackKind = "picture" | "sound";

export interface EditComparison {
  /** The recording, or a clip of it. */
  readonly path: string;
  readonly editedPath: string;
  /** The channels of `path` that have that kind, in its order. */
  channelsOf(kind: TrackKind): readonly number[];
  /** Set if `path` is a clip. */
  readonly layout?: FrameTree["layout"];
  /** Where `path` ends at the latest, in its own seconds. */
  readonly endSeconds: number;
  readonly recipe: Pick<Recipe, "from" | "to" | "without" | "channels" | "changed" | "mutes">;
  /** The seconds that are taken from the edit, each with its channel. */
  readonly takenSpans: readonly RecordingSpan[];
}

export interface Difference extends RecordingSpan {
  readonly channel: number;
  readonly kind: TrackKind;
}

export const streamTypes = { picture: "video", sound: "audio" } as const;
const rangeOptions = { picture: "--blur", sound: "--mute" } as const;
/** Editors count frames differently, so a change may reach this many seconds beyond the range that names it. */
const overrunSeconds = 1;
const maxListedDifferences = 10;

/**
 * @returns the changes that reach a little beyond a named range. The release must hide them too.
 * @throws USAGE_FILE if the edit differs anywhere else, lacks a track, or hides nothing in a named range
 */
export async function checkEdit(comparison: EditComparison): Promise<Difference[]> {
  const { recipe, editedPath, takenSpans } = comparison;
  const differences = [...(await compareTracks(comparison, "picture")), ...(await compareTracks(comparison, "sound"))];
  const isPutBack = (difference: Difference, margin: number): boolean => {
    const named = namedSpansOf(comparison, difference).map(({ from, to }) => ({
      from: from - margin,
      to: to + margin,
    }));
    return isReleased({ ...recipe, without: [...(recipe.without ?? []), ...named] }, difference);
  };

  const unnamed = differences.filter((difference) => isPutBack(difference, overrunSeconds));
  if (unnamed.length > 0) throw createUnnamedChangeError(comparison, unnamed);

  const hasChange = (span: RecordingSpan): boolean =>
    differences.some(({ kind, from, to }) => kind === "picture" && from < span.to && to > span.from);
  const unchanged = takenSpans.find((span) => Number.isFinite(span.to) && isReleased(recipe, span) && !hasChange(span));
  if (unchanged !== undefined) {
    const range = formatSpan({ from: unchanged.from, to: unchanged.to }, { unit: "seconds" });
    throw new AttestryError(
      "USAGE_FILE",
      `${editedPath} looks the same as the recording from ${range}, so nothing would be hidden there. Correct that --blur; its times count from the beginning of the whole recording. If the change is only faint, name no seconds: each changed track is then taken whole from your edit.`,
    );
  }

  return differences.filter((difference) => isPutBack(difference, 0));
}

function namedSpansOf({ recipe, takenSpans }: EditComparison, { channel, kind }: Difference): readonly RecordingSpan[] {
  if (kind === "picture") return takenSpans.filter((span) => span.channel === channel);
  return recipe.changed?.includes(channel) === false ? [] : recipe.mutes;
}

/** The channel's index among the edit's tracks of its kind. Undefined if the edit lacks it. */
export function findEditedIndex(
  { channelsOf, takenSpans }: Pick<EditComparison, "channelsOf" | "takenSpans">,
  editedTracks: readonly ProbedTrack[],
  { channel, kind }: Pick<Difference, "channel" | "kind">,
): number | undefined {
  const savedCount = editedTracks.filter(({ codec_type }) => codec_type === streamTypes[kind]).length;
  // An editor may have saved only the tracks that were changed.
  const takenChannels = channelsOf(kind).filter((other) => takenSpans.some((span) => span.channel === other));
  const index = (savedCount === takenChannels.length ? takenChannels : channelsOf(kind)).indexOf(channel);
  return index >= 0 && index < savedCount ? index : undefined;
}

async function compareTracks(comparison: EditComparison, kind: TrackKind): Promise<Difference[]> {
  const { path, editedPath, layout, recipe, takenSpans } = comparison;
  const [originalFile, editedFile] = [await readFile(path, kind), await readFile(editedPath, kind)];
  // The recipe's times are not those of a clip's file, so all of a clip is compared.
  const { from = 0, to = comparison.endSeconds } = layout === undefined ? recipe : {};
  const seconds = Math.min(to, comparison.endSeconds) - from;

  const differences: Difference[] = [];
  for (const [index, channel] of comparison.channelsOf(kind).entries()) {
    const isTakenWhole = takenSpans.some((span) => span.channel === channel && !Number.isFinite(span.to));
    const original = originalFile.openTrack(index, from);
    const isUndecodable = (original?.probed.pix_fmt ?? original?.probed.sample_fmt) === undefined;
    if (isTakenWhole || isUndecodable || original === undefined || recipe.channels?.includes(channel) === false)
      continue;

    const editedIndex = findEditedIndex(comparison, editedFile.tracks, { channel, kind });
    const edited = editedIndex === undefined ? undefined : editedFile.openTrack(editedIndex, from);
    if (edited === undefined && recipe.changed === undefined) throw createMissingTrackError(editedPath, channel);
    if (edited === undefined || edited.hash === original.hash || seconds <= 0) continue;

    for (const span of await findDifferences({ original, edited, seconds })) {
      const [start, end] = [toRecordingTime(layout, from + span.from), toRecordingTime(layout, from + span.to)];
      differences.push({ channel, kind, from: Math.max(0, start), to: end });
    }
  }
  return differences;
}

async function readFile(path: string, kind: TrackKind) {
  const tracks = await probeTracks({ path });
  const tracksOfKind = tracks.filter(({ codec_type }) => codec_type === streamTypes[kind]);
  const hashes = tracksOfKind.length === 0 ? [] : await hashTracks(path, kind === "picture" ? "v" : "a");
  return {
    tracks,
    openTrack(
      trackIndex: number,
      position: number,
    ): (ComparedTrack & { readonly hash: string | undefined }) | undefined {
      const probed = tracksOfKind[trackIndex];
      return probed && { ...openAt(path, tracks, position), trackIndex, probed, hash: hashes[trackIndex] };
    },
  };
}

/** How to decode a file from that many seconds after its first picture. */
export function openAt(path: string, tracks: readonly ProbedTrack[], position: number): Omit<ComparedTrack, "probed"> {
  const first =
    tracks.find(({ codec_type }) => codec_type === "video") ?? tracks.find(({ codec_type }) => codec_type === "audio");
  return {
    input: { path },
    // Seek to 30 seconds earlier: a transport stream has no index, so ffmpeg could otherwise miss the key frame before
    // the position.
    inputArgs: position > 30 ? ["-ss", `${position - 30}`] : [],
    startTime: Math.max(0, Number(first?.start_time) || 0) + position,
  };
}

function toRecordingTime(layout: EditComparison["layout"], seconds: number): number {
  if (layout === undefined) return seconds;
  const fileMs = 1000 * seconds + (layout.pieces[0]?.file ?? 0);
  return (fileMs + shiftAt(layout, fileMs)) / 1000;
}

export function createMissingTrackError(editedPath: string, channel: number): AttestryError {
  return new AttestryError(
    "USAGE_FILE",
    `${editedPath} has no track for channel ${channel}. Leave it out with --channels. To release the recording's own, name the channels that you changed with --changed.`,
  );
}

function createUnnamedChangeError(
  { editedPath, recipe }: EditComparison,
  unnamed: readonly Difference[],
): AttestryError {
  const listed = unnamed.slice(0, maxListedDifferences).map((span) => ({
    ...span,
    from: Math.floor(10 * span.from + 0.01) / 10,
    to: Math.ceil(10 * span.to - 0.01) / 10,
  }));
  const places = listed.map(
    ({ kind, channel, ...span }) => `the ${kind} of channel ${channel}, ${formatSpan(span, { unit: "seconds" })}`,
  );
  const more = unnamed.length > listed.length ? `; and ${unnamed.length - listed.length} more` : "";
  const options = new Set(listed.map(({ kind, from, to }) => `${rangeOptions[kind]} ${from}s-${to}s`));
  const isChannelUnnamed = listed.some(({ channel }) => recipe.changed?.includes(channel) === false);
  const step = isChannelUnnamed ? "add those channels to --changed" : `add ${[...options].join(" ")}`;
  return new AttestryError(
    "USAGE_FILE",
    `${editedPath} does not show this recording unchanged outside what you named. It differs in ${places.join("; ")}${more}. The release would have the original there, so nothing was written. If you changed that, ${step}. Otherwise save the edit in high quality, with the recording's beginning, size and frame rate, and without cuts. Or name no seconds: each changed track is then taken whole from your edit.`,
  );
}
