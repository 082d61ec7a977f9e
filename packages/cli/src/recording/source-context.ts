/** One source that is being recorded. */
import {
  type Device,
  type FolderHealth,
  type LiveStreamOptions,
  type MqttLibrary,
  type SourceChunk,
  splitFragments,
  splitLiveStream,
} from "@attestry/agent";
import type { SourceSettings } from "./recorder-settings.ts";

export interface SourceContext extends SourceSettings {
  readonly device: Device;
  /** Folder of the recordings. */
  readonly folder: string;
  /** The file in which the source remembers its feed's answers, its topics or its incomplete files. */
  readonly memoryPath: string;
  /**
   * Paths of the content that an interrupted run left open. The device finishes those recordings, so they are not begun
   * again.
   */
  readonly resumedPaths: readonly string[];
  readonly stop: AbortSignal;
  /** Whether the recorder runs unattended, from a configuration file. */
  readonly isService: boolean;
  /** Set if the source is an MQTT topic. */
  readonly mqtt: MqttLibrary | undefined;
  /** Whether this recorder has uploaded from that path, or that content. Only if the source is stored. */
  readonly wasUploaded?: ((path: string, digest: Uint8Array) => boolean) | undefined;
  note(text: string): void;
  /** Called with the reason for an outage, and with undefined on recovery. */
  onOutage(reason: string | undefined): void;
  /** Called when a feed answers with an error page. */
  onErrorPage(): void;
  /** Called after each scan of a watched folder. */
  onFolderScan(files: FolderHealth): void;
}

/** The one outage during which something is still recorded. */
export const pictureOutage = "the picture has stopped";

const inseparableNote =
  "The tracks are not in separate fragments, so they are signed together, and a channel that is replaced later is encoded again. ffmpeg can " +
  "separate them: ffmpeg -i VIDEO -map 0 -c copy -movflags frag_keyframe+empty_moov+default_base_moof+separate_moof APART.mp4";

/**
 * Splits a video file into fragments; other content passes through. Warns when tracks cannot be signed separately as
 * requested.
 */
export function splitIntoFragments(
  chunks: AsyncIterable<SourceChunk>,
  isTimed: boolean,
  { separateTracks, note }: Pick<SourceContext, "separateTracks" | "note">,
): AsyncIterable<SourceChunk> {
  return splitFragments(chunks, isTimed, separateTracks, () => note(inseparableNote));
}

/** Splits a live stream into what is written or dropped whole, with the same warning. Reports a picture that stops. */
export function splitIntoUnits(
  chunks: AsyncIterable<SourceChunk>,
  { separateTracks, stop, note, onOutage }: SourceContext,
  options: Pick<LiveStreamOptions, "editHeader" | "hasCheckedTimes"> = {},
): AsyncIterable<SourceChunk> {
  let hasWarned = false;
  return splitLiveStream(chunks, {
    ...options,
    separateTracks,
    stop,
    onInseparable() {
      if (!hasWarned) note(inseparableNote);
      hasWarned = true;
    },
    onPictureOutage: (isOutage) => onOutage(isOutage ? pictureOutage : undefined),
  });
}
