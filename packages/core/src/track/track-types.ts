/** Where a device was, by its own telemetry. */

export interface GeoPosition {
  /** Degrees, WGS 84. */
  readonly latitude: number;
  readonly longitude: number;
  /** The byte offset in the content. */
  readonly offset: number;
  /** Milliseconds of Unix time by the device's clock. */
  readonly time?: number | undefined;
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
}

export interface Track {
  readonly name: string;
  /** In the order of the content, at least one. */
  readonly positions: readonly GeoPosition[];
}
