/** `@attestry/core/internal/track`: the positions in telemetry, and their table and map. Not a stable API. */

export { isSidecarContent } from "./is-sidecar-content.ts";
export { listVehicles } from "./list-vehicles.ts";
export { readCreationTime } from "./mp4-subtitles.ts";
export { firstPictureTime } from "./mpegts.ts";
export { findTracks, maxTrackBytes, readTracks, readVideoTracks } from "./read-tracks.ts";
export { linesOf, type TrackBreaks } from "./track-lines.ts";
export type { GeoPosition, Track } from "./track-types.ts";
export { readSourceTracks, writeTrackView } from "./track-view.ts";
export { trackViewKinds } from "./track-view-header.ts";
