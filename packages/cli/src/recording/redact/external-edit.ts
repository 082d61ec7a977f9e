/** Tells the renderer which seconds to take from a video that was changed with another program (`--redacted`). */
import { AttestryError, type Recipe, type RecordingSpan } from "@attestry/core";
import { type FrameTree, parseSignedFrames } from "@attestry/core/internal/rendering";
import { type ExternalEdit, probeTracks } from "@attestry/evidence/internal/render";
import { checkEdit, createMissingTrackError, findEditedIndex, openAt } from "./compare-edit.ts";
import { hashTracks } from "./read-tracks.ts";

export interface EditRequest {
  /** The recording, or a clip of it. */
  readonly path: string;
  readonly frames: FrameTree;
  readonly editedPath: string;
  readonly blurSpans: readonly RecordingSpan[];
  /** Its `changed` defaults to all pictures for `blurSpans`, or else to the channels that differ. */
  readonly recipe: Recipe;
}

export interface LoadedEdit {
  readonly externalEdit: ExternalEdit;
  /** The request's recipe, whose muted ranges reach as far as the editor's changes of the sound. */
  readonly recipe: Recipe;
}

/** Filters that undo the rotation which ffmpeg applies on reading, since the copy's container specifies it again. */
const unrotateFilters: Readonly<Record<number, string>> = {
  90: "transpose=clock",
  180: "hflip,vflip",
  270: "transpose=cclock",
};

/** @throws USAGE, USAGE_FILE */
export async function loadEdit(request: EditRequest): Promise<LoadedEdit> {
  const { path, frames, editedPath, blurSpans, recipe } = request;
  const { tracks, layout, duration } = parseSignedFrames(frames);
  const channelsOf = (kind: string): number[] =>
    layout.channels.filter((channel) => tracks[channel - 1]?.kind === kind);
  const takenSpans = await findChangedSpans(request, channelsOf);
  const comparison = {
    path,
    editedPath,
    channelsOf,
    layout: frames.layout,
    endSeconds: duration / 1000,
    recipe,
    takenSpans,
  };

  const { picture = [], sound = [] } = Object.groupBy(await checkEdit(comparison), ({ kind }) => kind);
  const reason = recipe.mutes[0]?.reason ?? "";
  const mutes = [...recipe.mutes, ...sound.map(({ from, to }) => ({ reason, from, to }))];

  const editedTracks = await probeTracks({ path: editedPath });
  const sourceOf: ExternalEdit["sourceOf"] = async ({ channel, at: position }) => {
    const { kind, playback } = tracks[channel - 1] ?? {};
    if (kind === undefined || !takenSpans.some((span) => span.channel === channel)) return undefined;

    const trackIndex = kind === "data" ? undefined : findEditedIndex(comparison, editedTracks, { channel, kind });
    if (trackIndex === undefined) throw createMissingTrackError(editedPath, channel);

    const rotation = playback?.rotation ?? 0;
    const filters = [unrotateFilters[rotation % 360] ?? "null", rotation < 360 ? "null" : "hflip"];
    return { ...openAt(editedPath, editedTracks, position), trackIndex, filters };
  };
  const spans = [...takenSpans, ...picture];
  return { externalEdit: { spans, namedSpans: blurSpans, sourceOf }, recipe: { ...recipe, mutes } };
}

/** Without named seconds, the tracks that the editor changed are replaced as a whole. */
async function findChangedSpans(
  { path, editedPath, blurSpans, recipe: { mutes, changed: changedChannels } }: EditRequest,
  channelsOf: (kind: string) => number[],
): Promise<RecordingSpan[]> {
  if (blurSpans.length + mutes.length > 0) {
    const pictureChannels = channelsOf("picture").filter((channel) => changedChannels?.includes(channel) ?? true);
    if (pictureChannels.length === 0 && blurSpans.length > 0)
      throw new AttestryError("USAGE", "There is no picture to change in these channels of the recording.");
    return pictureChannels.flatMap((channel) => blurSpans.map((span) => ({ ...span, channel })));
  }
  const wholeChannel = (channel: number): RecordingSpan => ({ from: 0, to: Number.POSITIVE_INFINITY, channel });
  if (changedChannels !== undefined) return changedChannels.map(wholeChannel);
  const differingChannels: number[] = [];
  for (const [kind, letter] of [
    ["picture", "v"],
    ["sound", "a"],
  ] as const) {
    if (channelsOf(kind).length === 0) continue;
    const originalHashes = await hashTracks(path, letter);
    const editedHashes = await hashTracks(editedPath, letter);
    differingChannels.push(...channelsOf(kind).filter((_, index) => originalHashes[index] !== editedHashes[index]));
  }
  if (differingChannels.length > 0) return differingChannels.map(wholeChannel);
  throw new AttestryError("USAGE", `${editedPath} has the same tracks as the recording: nothing was changed in it.`);
}
