/** The tracks in a dropped file. The verify page loads this only for a recording. */
import { findTracks, type Track } from "@attestry/core/internal/track";
import { contentOf } from "../verify/file-content.ts";

export function findFileTracks(file: Blob): Promise<Track[]> {
  return findTracks(contentOf(file));
}
