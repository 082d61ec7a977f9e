/** The legend below every map: a scale bar on the left and a north arrow on the right. */
import { localeOf } from "@attestry/core/internal/format";
import { fitScaleBar } from "@attestry/core/internal/outline";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import "../../style/map.scss";

export interface MapLegendProps {
  /** The drawing's width in metres, like all its coordinates. */
  readonly width: number;
  readonly height: number;
  /** The most that the scale bar may measure. It shows a round number of feet or miles. */
  readonly scaleBarMetres: number;
  /**
   * A hundredth of the drawing's longer side. Marks are sized in this unit, so that they look the same on every
   * drawing. They take up 21 units below the drawing.
   */
  readonly unit: number;
  /** The north arrow's label, such as "N". */
  readonly northLabel: string;
}

export function MapLegend({ width, height, scaleBarMetres, unit, northLabel }: MapLegendProps): VNode {
  const { language } = useShell();
  const { metres, length, unit: lengthUnit } = fitScaleBar(scaleBarMetres);
  return (
    <>
      <g transform={`translate(${width - 2 * unit} ${height + 4 * unit}) scale(${unit})`}>
        <path class="map__arrow" d="M0 0L3 9L0 7L-3 9Z" />
        <text class="map__text" y={14} text-anchor="middle">
          {northLabel}
        </text>
      </g>
      <g transform={`translate(0 ${height + 9 * unit})`}>
        <path class="map__scale" d={`M0 ${-unit}V0H${metres}V${-unit}`} stroke-width={unit * 0.6} />
        <text class="map__text" transform={`translate(0 ${5 * unit}) scale(${unit})`}>
          {`${length.toLocaleString(localeOf(language))} ${lengthUnit}`}
        </text>
      </g>
    </>
  );
}
