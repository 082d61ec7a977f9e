/** The inputs and results of the renderers of videos, sound files and photos. */
import { AttestryError, type Content, type Recipe, type RecipeBox, type RecordingSpan } from "@attestry/core";
import type { Clip, ReplacementRequest } from "@attestry/core/frames";
import { withheldSpansOf } from "@attestry/core/internal/released-time";
import type { FrameTree } from "@attestry/core/internal/rendering";
import type { FileTrack } from "./media-file.ts";
import type { DecodeOptions } from "./picture-codec.ts";
import type { ScratchFile } from "./scratch-file.ts";

export interface RenderJob {
  readonly content: Content;
  readonly recipe: Recipe;
  readonly scratch: ScratchFile;
  readonly signal?: AbortSignal | undefined;
  /** Replaces seconds of a video with those of another program's edit. */
  readonly externalEdit?: ExternalEdit | undefined;
  /** Whether a video keeps only the picture and the sound that players play, if the recipe names no tracks. */
  readonly usesDefaultTracks?: boolean;
  /** Whether the recipe was signed already, so that nothing may be added to it. */
  readonly isRepeat?: boolean;
  /** From 0 to 1. */
  onProgress(share: number): void;
}

export interface ExternalEdit {
  /** The seconds that are taken from the edit, each with its channel. */
  readonly spans: readonly RecordingSpan[];
  /** The seconds in which the user says that the edit hides something. */
  readonly namedSpans: readonly RecordingSpan[];
  /** Where to decode a change from, and the input's time at which it begins; undefined for the recording itself. */
  sourceOf(change: ReplacementRequest): Promise<(DecodeOptions & { readonly startTime: number }) | undefined>;
}

export interface Rendering {
  readonly contentType: string;
  /** With its dot. */
  readonly extension: string;
  /** The recipe as it was applied. For a video it names the channels. */
  readonly recipe: Recipe;
  /** For a video: the seconds that it has, and the marks of its frames that are original. */
  readonly clip?: (Omit<Clip, "proof" | "bytes"> & { readonly frames: FrameTree }) | undefined;
  /** Whether pictures were encoded again to leave out what their stream had beside them. */
  readonly hadEmbeddedData?: boolean;
  /** Channels that were left out since they cannot be decoded, although the recipe names none. */
  readonly skippedChannels?: readonly number[];
  /** The released file. Each call yields it anew, while the scratch file is open. */
  bytes(): AsyncIterable<Uint8Array>;
}

/** A recipe that does not fit the file. */
export function createRecipeMismatchError(message: string): AttestryError {
  return new AttestryError("USAGE", message, { data: { problem: "unfit" } });
}

/** The recipe with its channels, and with the recording's other tracks, so that its verdict names what is missing. */
export function withChannels(
  recipe: Recipe,
  channels: readonly number[],
  tracks: readonly Pick<FileTrack, "kind">[],
): Recipe {
  const { omittedTracks: _claimed, ...rest } = recipe;
  const omittedTracks = tracks
    .map(({ kind }, index) => ({ channel: index + 1, kind }))
    .filter(({ channel }) => !channels.includes(channel));
  return { ...rest, channels, ...(omittedTracks.length > 0 && { omittedTracks }) };
}

/** Whether the recipe's boxes and muted ranges apply to the channel. */
export const isChanged = ({ changed }: Recipe, channel: number): boolean => changed?.includes(channel) ?? true;

/** The channel's boxes, and a blur over each picture that is on screen in withheld time. */
export function boxesOf(recipe: Recipe, channel: number): RecipeBox[] {
  const moments = [{ at: 0, x: 0, y: 0, width: 1, height: 1 }];
  const blurs = withheldSpansOf(recipe).map(
    ({ from, to }): RecipeBox => ({ reason: "", fill: "blur", from, to, moments }),
  );
  return [...(isChanged(recipe, channel) ? recipe.boxes : []), ...blurs];
}

/** @param kinds of the channels that the recipe changes @throws USAGE */
export function checkHasTargets({ boxes, mutes }: Recipe, kinds: readonly (string | undefined)[]): void {
  for (const [kind, items] of [
    ["picture", boxes],
    ["sound", mutes],
  ] as const)
    if (items.length > 0 && !kinds.includes(kind))
      throw createRecipeMismatchError(`There is no ${kind} to change in these channels of the recording.`);
}
