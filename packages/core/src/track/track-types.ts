/** Where a device was, by its own telemetry. */

export interface GeoPosition {
  /** Degrees, WGS 84. */
  readonly latitude: number;
  readonly longitude: number;
  /** The byte offset in the content. */
  readonly offset: number;
  /** Milliseconds of Unix time by the device's clock. */
  readonly time?: number | undefined;
  /** For a table's time that names no zone, or only counts: its milliseconds from any start, and its text. */
  readonly clock?: { readonly ms: number; readonly text: string } | undefined;
  /** For a subtitle: milliseconds since the start of its video. */
  readonly shownAtMs?: number | undefined;
  /** What a feed shows to passengers for the vehicle. It may change, and several vehicles may share it. */
  readonly label?: string;
  /** Whether the file starts a new line of the track here, such as a GPX track segment. */
  readonly beginsLine?: boolean;
}

/** A position and its source: a vehicle in a feed, or a system on a drone; "" if there is only one. */
export interface TrackPoint extends GeoPosition {
  readonly name: string;
  /** Whether version 1 of the track format does not read it. */
  readonly needsVersion2?: true;
}

/** Stands for a cue or a row that has no readable position. */
export const unreadPointAt = (offset: number): TrackPoint => ({
  name: "",
  latitude: Number.NaN,
  longitude: Number.NaN,
  offset,
});

export interface Track {
  readonly name: string;
  /** In the order of the content, at least one. */
  readonly positions: readonly GeoPosition[];
  /** How many of the file's cues or rows have no readable position. Absent if there are none. */
  readonly unreadCount?: number;
  /** Whether version 1 of the track format would give other positions, or keep silent about unread ones. */
  readonly needsVersion2?: true;
  /** Whether the positions can be read only together with the file's first line. */
  readonly needsHeader?: true;
}
