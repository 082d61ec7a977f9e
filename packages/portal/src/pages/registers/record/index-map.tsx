/** The index map: a parcel among its neighbours, each a link to its record. No map server is contacted. */
import type { RegisterRecord } from "@attestry/core/client";
import { rangeOf, readOutline, roundScaleLength } from "@attestry/core/internal/outline";
import type { VNode } from "preact";
import { MapLegend } from "../../../parts/map/map-legend.tsx";
import { useRemote } from "../../../use-remote.ts";
import { ParcelMap } from "../parcel-map.tsx";
import { registers } from "../register-client.ts";
import { recordHref } from "../register-hrefs.ts";
import type { Terms } from "../terms.ts";

/** Only the parcel's own outline is drawn while the neighbours load, or if there are none. */
export function IndexMap({ words, record }: { readonly words: Terms["map"]; readonly record: RegisterRecord }): VNode {
  const { register, number, outline, parcels } = record;
  const { value: neighbours = [] } = useRemote(() => registers.neighbours(register, number), `${register} ${number}`);
  const parcel = parcels.map((recordParcel) => recordParcel.number).join(", ") || number;
  const drawing = readOutline(outline);
  if (drawing === undefined || neighbours.length === 0)
    return <ParcelMap words={words} outline={outline} parcel={parcel} />;
  // The notary returns the parcels in this square.
  const side = 2.5 * Math.max(drawing.width, drawing.height);
  const left = (drawing.width - side) / 2;
  const top = (drawing.height - side) / 2;
  const unit = side / 100;
  const clampedRange = (values: readonly number[], from: number): [number, number] =>
    rangeOf(values.map((value) => Math.max(from, Math.min(from + side, value))));
  return (
    <figure class="parcel-map">
      {/* biome-ignore lint/a11y/useSemanticElements: an image's role would hide the links, and a drawing is no fieldset */}
      <svg viewBox={`${-unit} 0 ${side + 2 * unit} ${side + 21 * unit}`} role="group" aria-label={words.label(parcel)}>
        <title>{words.label(parcel)}</title>
        {/* It only cuts off what lies outside the map. */}
        <svg role="none" width={side} height={side} viewBox={`${left} ${top} ${side} ${side}`}>
          {neighbours.map((neighbour) => {
            const { path, points } = drawing.project(neighbour.outline);
            const [west, east] = clampedRange(
              points.map(([x]) => x),
              left,
            );
            const [north, south] = clampedRange(
              points.map(([, y]) => y),
              top,
            );
            const labelFits = east - west > (neighbour.number.length * 2.2 + 2) * unit && south - north > 6 * unit;
            return (
              <a key={neighbour.number} class="parcel-map__other" href={recordHref(register, neighbour.number)}>
                <title>{words.neighbour(neighbour.number)}</title>
                <path d={path} stroke-width={unit * 0.3} />
                {labelFits && (
                  <text
                    transform={`translate(${(west + east) / 2} ${(north + south) / 2 + unit}) scale(${unit})`}
                    font-size={3.6}
                    text-anchor="middle"
                  >
                    {neighbour.number}
                  </text>
                )}
              </a>
            );
          })}
          <path class="parcel-map__land" d={drawing.path} stroke-width={unit * 0.8} />
        </svg>
        <MapLegend
          width={side}
          height={side}
          scaleBarMetres={roundScaleLength(side / 4)}
          unit={unit}
          northLabel={words.north}
        />
      </svg>
      <figcaption>{words.neighboursNote}</figcaption>
    </figure>
  );
}
