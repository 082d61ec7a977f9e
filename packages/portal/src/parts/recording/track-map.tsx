/**
 * Where a recording was made: its tracks, drawn in the page with a scale and north up, and the device's position at the
 * current playback time.
 * No map server is contacted.
 */

import type { GeoPosition, Track } from "@attestry/core/internal/track";
import { linesOf, type TrackBreaks } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { downsample, projectionOf } from "../../track/projection.ts";
import { MapLegend } from "../map/map-legend.tsx";
import type { RecordingWords } from "./positions.ts";

export interface TrackMapProps {
  readonly words: RecordingWords["map"];
  readonly tracks: readonly Track[];
  readonly breaks: TrackBreaks;
  /** Whether playback has reached that position. */
  isPast(position: GeoPosition): boolean;
}

export function TrackMap({ words, tracks, breaks, isPast }: TrackMapProps): VNode {
  const { project, width, height, scaleBarMetres, trackPaths, hasGaps } = useMemo(
    () => layOutTracks(tracks, breaks),
    [tracks, breaks],
  );
  // Marks and lines scale with the drawing, so that they have the same size for a field as for a country.
  const unit = Math.max(width, height) / 100;
  const viewBox = [-8 * unit, -8 * unit, width + 16 * unit, height + 30 * unit];
  return (
    <figure class="track-map">
      <svg viewBox={viewBox.map((value) => value.toFixed(3)).join(" ")} role="img" aria-label={words.label}>
        {trackPaths.map(({ name, path }) => (
          <path key={name} class="track-map__way" d={path} stroke-width={unit} />
        ))}
        {tracks.map(({ name, positions }) => (
          <PositionMarker
            key={name}
            name={tracks.length > 1 ? name : ""}
            unit={unit}
            point={project(positions.findLast(isPast) ?? (positions[0] as GeoPosition))}
          />
        ))}
        <MapLegend width={width} height={height} scaleBarMetres={scaleBarMetres} unit={unit} northLabel={words.north} />
      </svg>
      <figcaption>
        {words.note} {hasGaps && words.gapsNote}
      </figcaption>
    </figure>
  );
}

/** The approximate limit on the number of points that are drawn for one track. */
const maxPoints = 2000;

function layOutTracks(tracks: readonly Track[], breaks: TrackBreaks) {
  const projection = projectionOf(tracks.flatMap(({ positions }) => positions));
  const trackPaths = tracks.map(({ name, positions }) => {
    const lines = downsample(linesOf(positions, breaks), maxPoints).map((line) => {
      const points = downsample(line, Math.max(2, Math.ceil((maxPoints * line.length) / positions.length)));
      // "h0" adds a line of zero length, so that a single position shows as a dot.
      return `M${points.map((position) => projection.project(position).join(" ")).join("L")}h0`;
    });
    return { name, path: lines.join(""), hasGaps: lines.length > 1 };
  });
  return { ...projection, trackPaths, hasGaps: trackPaths.some(({ hasGaps }) => hasGaps) };
}

interface PositionMarkerProps {
  readonly name: string;
  readonly unit: number;
  readonly point: readonly [x: number, y: number];
}

/** Marks where the device was at the current playback position. */
function PositionMarker({ name, unit, point: [x, y] }: PositionMarkerProps): VNode {
  return (
    <g class="track-map__here" transform={`translate(${x} ${y}) scale(${unit})`}>
      <circle r={2.2} stroke-width={0.8} />
      {name !== "" && (
        <text x={3.5} y={1.4}>
          {name}
        </text>
      )}
    </g>
  );
}
