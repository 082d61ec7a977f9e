/**
 * How a track's table and map begin, and which file they follow from (docs/format/track.md). Every verification looks
 * at this, so it imports no reader.
 */

/** Each is the extension that is appended to the source's name. */
export const trackViewKinds = ["csv", "svg"] as const;
export type TrackViewKind = (typeof trackViewKinds)[number];

export interface TrackViewHeader {
  readonly kind: TrackViewKind;
  readonly format: string;
  /** The vehicle's id, as `encodeVehicle` writes it. */
  readonly vehicle: string;
}

/** Enough for the header with the longest id. */
export const trackViewHeaderBytes = 1024;

export const encodeVehicle = (name: string): string => encodeURIComponent(name.toWellFormed());

/** @param start at least the content's first eight bytes */
export function mayBeTrackView(start: Uint8Array): boolean {
  return /^(attestry|<svg dat)$/.test(String.fromCharCode(...start.subarray(0, 8)));
}

/** Undefined if the content does not claim to be a track's table or map. */
export function parseTrackViewHeader(head: Uint8Array): TrackViewHeader | undefined {
  const text = String.fromCharCode(...head.subarray(0, trackViewHeaderBytes));
  const [, svgTag, format, vehicle = ""] = /^(<svg data-format=")?(attestry-track\/\d+) ?([^\s",]*)/.exec(text) ?? [];
  return format === undefined ? undefined : { kind: svgTag === undefined ? "csv" : "svg", format, vehicle };
}

/** The name or path of the file that a table or map of this name follows from. */
export function sourceNameOf(viewName: string): string | undefined {
  return /^(.+)\.(?:csv|svg)$/is.exec(viewName)?.[1];
}
