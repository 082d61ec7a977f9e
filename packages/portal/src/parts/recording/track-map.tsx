/** Where a recording was made: its tracks, drawn in the page with a scale and north up, and the position that is played. No map server is asked. */
import type { VNode } from "preact";
import type { Position, Track } from "../../track/position.ts";
import { projectionOf, thinned } from "../../track/projection.ts";
import { MapMarks } from "../map/marks.tsx";
import type { RecordingWords } from "./positions.ts";

export interface TrackMapProps {
  readonly words: RecordingWords["map"];
  readonly tracks: readonly Track[];
  /** Whether playback has reached that position. */
  isPast(position: Position): boolean;
}

export function TrackMap({ words, tracks, isPast }: TrackMapProps): VNode {
  const all = tracks.flatMap(({ positions }) => positions);
  const { project, width, height, scale } = projectionOf(all);
  // Marks and lines scale with the drawing, so that they have the same size for a field as for a country.
  const unit = Math.max(width, height) / 100;
  const line = (positions: readonly Position[]): string =>
    `M${thinned(positions, 2000)
      .map((position) => project(position).join(" "))
      .join("L")}`;
  const box = [-8 * unit, -8 * unit, width + 16 * unit, height + 30 * unit];
  return (
    <figure class="track-map">
      <svg viewBox={box.map((one) => one.toFixed(3)).join(" ")} role="img" aria-label={words.label}>
        {tracks.map(({ name, positions }) => (
          <path key={name} class="track-map__way" d={line(positions)} stroke-width={unit} />
        ))}
        {tracks.map(({ name, positions }) => (
          <Here
            key={name}
            name={tracks.length > 1 ? name : ""}
            unit={unit}
            point={project(positions.findLast(isPast) ?? (positions[0] as Position))}
          />
        ))}
        <MapMarks width={width} height={height} scale={scale} unit={unit} north={words.north} />
      </svg>
      <figcaption>{words.note}</figcaption>
    </figure>
  );
}

interface HereProps {
  readonly name: string;
  readonly unit: number;
  readonly point: readonly [x: number, y: number];
}

/** Marks where the device was at the current playback position. */
function Here({ name, unit, point: [x, y] }: HereProps): VNode {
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
