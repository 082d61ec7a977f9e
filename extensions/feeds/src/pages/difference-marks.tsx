/** Highlights, over a page's picture, the places in which another picture differs. */

import type { ShownPage } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { findChangedSquares, squareSizePx } from "./changed-areas.ts";

/** Both pictures are stretched to this size, and the marks are stretched back. */
const [width, height] = [850, 1100];

function readPixels({ image }: ShownPage): Uint8ClampedArray | undefined {
  const context = Object.assign(document.createElement("canvas"), { width, height }).getContext("2d");
  context?.drawImage(image, 0, 0, width, height);
  return context?.getImageData(0, 0, width, height).data;
}

/** Returns the overlay for both viewers. It has marks while they show the same page. */
export function useDifferenceMarks(
  before: ShownPage | undefined,
  after: ShownPage | undefined,
): (page: number) => VNode | null {
  const outline = useMemo(() => {
    if (before === undefined || after?.page !== before.page) return undefined;
    const [oldPixels, newPixels] = [readPixels(before), readPixels(after)];
    if (oldPixels === undefined || newPixels === undefined) return undefined;
    return findChangedSquares(oldPixels, newPixels, width)
      .map(({ x, y }) => `M${x} ${y}h${squareSizePx}v${squareSizePx}h-${squareSizePx}z`)
      .join("");
  }, [before, after]);
  return (page) =>
    outline && page === before?.page ? (
      <svg class="feeds__marks" viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
        <path d={outline} />
      </svg>
    ) : null;
}
