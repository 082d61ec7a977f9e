/** The parcel's outline, drawn in the page with a scale and north up. No map server is contacted. */

import { readOutline } from "@attestry/core/internal/outline";
import type { VNode } from "preact";
import { MapLegend } from "../../parts/map/map-legend.tsx";
import type { Terms } from "./terms.ts";

export interface ParcelMapProps {
  readonly words: Terms["map"];
  /** GeoJSON geometry. */
  readonly outline: unknown;
  readonly parcel: string;
}

export function ParcelMap({ words, outline, parcel }: ParcelMapProps): VNode | null {
  const drawing = readOutline(outline);
  if (drawing === undefined) return null;
  const { path, width, height, scaleBarMetres } = drawing;
  const side = Math.max(width, height);
  // Marks and lines scale with the drawing, so that they have the same size on every page.
  const unit = side / 100;
  const left = (side - width) / 2;
  const top = (side - height) / 2;
  return (
    <figure class="parcel-map">
      <svg
        viewBox={`${-6 * unit} ${-6 * unit} ${side + 12 * unit} ${side + 27 * unit}`}
        role="img"
        aria-label={words.label(parcel)}
      >
        <path class="parcel-map__land" d={path} transform={`translate(${left} ${top})`} stroke-width={unit * 0.8} />
        <MapLegend width={side} height={side} scaleBarMetres={scaleBarMetres} unit={unit} northLabel={words.north} />
      </svg>
      <figcaption>{words.note}</figcaption>
    </figure>
  );
}
