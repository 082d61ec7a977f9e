/** Tells the renderer which seconds to take from a video that was changed with another program (`--redacted`). */
import { AttestryError, type RecordingSpan } from "@attestry/core";
import { type FrameTree, parseSignedFrames } from "@attestry/core/internal/rendering";
import { type ExternalEdit, type ProbedTrack, probeTracks } from "@attestry/evidence/internal/render";
import { checkEdit } from "./compare-edit.ts";
import { hashTracks } from "./read-tracks.ts";

export interface EditRequest {
  /** The recording, or a clip of it. */
  readonly path: string;
  readonly frames: FrameTree;
  readonly editedPath: string;
  readonly blurSpans: readonly RecordingSpan[];
  /** Whether seconds are muted. The sound is then the recording's. */
  readonly isMuted: boolean;
  /** The channels to change; default: all pictures for `blurSpans`, or else those that differ. */
  readonly changedChannels: readonly number[] | undefined;
  note(text: string): void;
}

const streamTypes = { picture: "video", sound: "audio", data: "data" } as const;
/** Filters that undo the rotation which ffmpeg applies on reading, since the copy's container specifies it again. */
const unrotateFilters: Readonly<Record<number, string>> = {
  90: "transpose=clock",
  180: "hflip,vflip",
  270: "transpose=cclock",
};

/** @throws USAGE, USAGE_FILE */
export async function loadEdit(request: EditRequest): Promise<ExternalEdit> {
  const { path, editedPath, blurSpans, isMuted, note } = request;
  const { tracks, layout } = parseSignedFrames(request.frames);
  const channelsOf = (kind: string): number[] =>
    layout.channels.filter((channel) => tracks[channel - 1]?.kind === kind);
  const spans = await findChangedSpans(request, channelsOf);
  const editedTracks = await probeTracks({ path: editedPath });
  if (blurSpans.length > 0 !== isMuted) {
    const [kind, option] = isMuted ? ["picture", "--blur"] : ["sound", "--mute"];
    if (channelsOf(kind).length > 0)
      note(`The ${kind} is the recording's throughout. If you changed it too, name those seconds with ${option}.`);
  }
  const isSelected = (channel: number): boolean => spans.some((span) => span.channel === channel);
  const checkedChannels = new Set<number>();
  return {
    spans,
    async sourceOf({ channel, from, at: position }) {
      const signedTrack = tracks[channel - 1];
      if (signedTrack === undefined || !isSelected(channel)) return undefined;
      const sameKindChannels = channelsOf(signedTrack.kind);
      const availableCount = editedTracks.filter(
        ({ codec_type }) => codec_type === streamTypes[signedTrack.kind],
      ).length;
      // An editor may have saved only the tracks that were changed.
      const selectedChannels = sameKindChannels.filter(isSelected);
      const savedChannels = availableCount === selectedChannels.length ? selectedChannels : sameKindChannels;
      const trackIndex = savedChannels.indexOf(channel);
      if (trackIndex >= availableCount)
        throw new AttestryError(
          "USAGE_FILE",
          `${editedPath} has no track for channel ${channel}. Leave it out with --channels.`,
        );
      if (blurSpans.length > 0 && !checkedChannels.has(channel)) {
        checkedChannels.add(channel);
        const original = { path, track: sameKindChannels.indexOf(channel) };
        await checkEdit(
          original,
          { path: editedPath, track: trackIndex },
          { blur: blurSpans, offsetSeconds: from - position },
          note,
        );
      }
      const { rotation } = signedTrack.playback;
      const filters = [unrotateFilters[rotation % 360] ?? "null", rotation < 360 ? "null" : "hflip"];
      // Seek to 30 seconds earlier: a transport stream has no index, so ffmpeg could otherwise miss the key frame
      // before the position.
      const seekArgs = position > 30 ? ["-ss", `${position - 30}`] : [];
      return {
        input: { path: editedPath },
        trackIndex,
        inputArgs: seekArgs,
        filters,
        startTime: startSecondsOf(editedTracks) + position,
      };
    },
  };
}

/** The timestamp in the file, in seconds, that corresponds to the recording's second 0. */
function startSecondsOf(streams: readonly ProbedTrack[]): number {
  const first =
    streams.find(({ codec_type }) => codec_type === "video") ??
    streams.find(({ codec_type }) => codec_type === "audio");
  return Math.max(0, Number(first?.start_time) || 0);
}

/** Without named seconds, the tracks that the editor changed are replaced as a whole. */
async function findChangedSpans(
  { path, editedPath, blurSpans, isMuted, changedChannels }: EditRequest,
  channelsOf: (kind: string) => number[],
): Promise<RecordingSpan[]> {
  if (blurSpans.length > 0 || isMuted) {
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
