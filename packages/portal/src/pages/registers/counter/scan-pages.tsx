/**
 * Shows a scan page by page. The clerk blacks out areas for the public copy by dragging, or with the arrow keys, and can
 * turn and remove pages before they are recorded.
 */

import type { HiddenArea, KeptPage } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import type { CounterWords } from "./counter-context.ts";
import { type Arrangement, type RemovedPage, removePage, restorePage, turnPage } from "./page-arrangement.ts";

interface ScanPagesProps {
  readonly words: Pick<CounterWords, "scan" | "pages">;
  /** The address of a page's picture. */
  urlOf(page: KeptPage): string;
  readonly arrangement: Arrangement;
  /** Whether pages can still be turned and removed. */
  readonly isArrangeable?: boolean;
  onChange(change: (previous: Arrangement) => Arrangement): void;
}

/** How far an arrow key moves or resizes an area, as a fraction of the page. */
const arrowKeyStep = 0.01;
/** The minimum width and height of an area, as a fraction of the page. */
const minAreaSize = 0.005;
const arrows: Partial<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
const clamp = (value: number, from: number, to: number): number =>
  Number(Math.max(from, Math.min(to, value)).toFixed(4));

function applyArrowKey(area: HiddenArea, [dx, dy]: readonly [number, number], resizes: boolean): HiddenArea {
  const { left, top, width, height } = area;
  return resizes
    ? {
        ...area,
        width: clamp(width + dx * arrowKeyStep, minAreaSize, 1 - left),
        height: clamp(height + dy * arrowKeyStep, minAreaSize, 1 - top),
      }
    : {
        ...area,
        left: clamp(left + dx * arrowKeyStep, 0, 1 - width),
        top: clamp(top + dy * arrowKeyStep, 0, 1 - height),
      };
}

export function ScanPages({
  words: { scan: words, pages: pageWords },
  urlOf,
  arrangement,
  isArrangeable,
  onChange,
}: ScanPagesProps): VNode {
  const { pages, areas: hiddenAreas } = arrangement;
  const pageCount = pages.length;
  const [page, setPage] = useState(1);
  const [draftArea, setDraftArea] = useState<HiddenArea>();
  const [loadedUrl, setLoadedUrl] = useState<string>();
  const [failedUrl, setFailedUrl] = useState<string>();
  const [isEnlarged, setEnlarged] = useState(false);
  const [removedPages, setRemovedPages] = useState<readonly RemovedPage[]>([]);
  const url = urlOf(pages[page - 1] as KeptPage);
  const onHiddenAreasChange = (change: (areas: readonly HiddenArea[]) => readonly HiddenArea[]): void =>
    onChange((previous) => ({ ...previous, areas: change(previous.areas) }));
  const lastRemoved = removedPages.at(-1);
  const remove = (): void => {
    const [next, removed] = removePage(arrangement, page);
    onChange(() => next);
    setRemovedPages([...removedPages, removed]);
    setPage(Math.min(page, pageCount - 1));
  };
  const restore = (removed: RemovedPage): void => {
    onChange((previous) => restorePage(previous, removed));
    setRemovedPages(removedPages.slice(0, -1));
    setPage(removed.position);
  };
  const pageElement = useRef<HTMLDivElement>(null);
  const addButton = useRef<HTMLButtonElement>(null);
  const dragStart = useRef<readonly [number, number] | undefined>(undefined);
  const previousCount = useRef(hiddenAreas.length);
  useEffect(() => {
    if (hiddenAreas.length > previousCount.current)
      pageElement.current?.querySelector<HTMLElement>("button:last-of-type")?.focus({ preventScroll: true });
    previousCount.current = hiddenAreas.length;
  }, [hiddenAreas.length]);

  const pointOf = ({ clientX, clientY }: PointerEvent): [number, number] => {
    const { left, top, width, height } = (pageElement.current as HTMLElement).getBoundingClientRect();
    return [clamp((clientX - left) / width, 0, 1), clamp((clientY - top) / height, 0, 1)];
  };
  const draggedAreaOf = (event: PointerEvent): HiddenArea | undefined => {
    if (dragStart.current === undefined) return undefined;
    const [x1, y1] = dragStart.current;
    const [x2, y2] = pointOf(event);
    return {
      page,
      left: Math.min(x1, x2),
      top: Math.min(y1, y2),
      width: clamp(Math.abs(x2 - x1), 0, 1),
      height: clamp(Math.abs(y2 - y1), 0, 1),
    };
  };
  const cancelDrag = (): void => {
    dragStart.current = undefined;
    setDraftArea(undefined);
  };
  const finishDrag = (event: PointerEvent): void => {
    const area = draggedAreaOf(event);
    cancelDrag();
    if (area !== undefined && area.width >= minAreaSize && area.height >= minAreaSize)
      onHiddenAreasChange((areas) => [...areas, area]);
  };
  const onAreaKeyDown = (event: KeyboardEvent, areaIndex: number): void => {
    const arrow = arrows[event.key];
    if (arrow !== undefined)
      onHiddenAreasChange((areas) =>
        areas.map((area, index) => (index === areaIndex ? applyArrowKey(area, arrow, event.shiftKey) : area)),
      );
    else if (event.key === "Delete" || event.key === "Backspace") {
      onHiddenAreasChange((areas) => areas.filter((_, index) => index !== areaIndex));
      addButton.current?.focus();
    } else return;
    event.preventDefault();
  };
  const styleOf = ({ left, top, width, height }: HiddenArea): Record<string, string> =>
    Object.fromEntries(
      Object.entries({ left, top, width, height }).map(([side, fraction]) => [side, `${100 * fraction}%`]),
    );
  return (
    <div class="counter__scan">
      <div class="buttons">
        {pageCount > 1 && (
          <>
            <Button label={words.previous} onClick={() => setPage(page === 1 ? pageCount : page - 1)} />
            <Button label={words.next} onClick={() => setPage((page % pageCount) + 1)} />
          </>
        )}
        <Button label={isEnlarged ? pageWords.shrink : pageWords.enlarge} onClick={() => setEnlarged(!isEnlarged)} />
        {isArrangeable && (
          <Button label={pageWords.turn} onClick={() => onChange((previous) => turnPage(previous, page))} />
        )}
        {isArrangeable && pageCount > 1 && <Button label={pageWords.remove} onClick={remove} />}
        {lastRemoved && (
          <Button label={pageWords.restore(lastRemoved.page.page)} onClick={() => restore(lastRemoved)} />
        )}
        <button
          type="button"
          class="usa-button usa-button--outline"
          ref={addButton}
          onClick={() =>
            onHiddenAreasChange((areas) => [...areas, { page, left: 0.3, top: 0.2, width: 0.4, height: 0.03 }])
          }
        >
          {words.add}
        </button>
        {hiddenAreas.some((area) => area.page === page) && (
          <Button
            label={words.clear}
            onClick={() => onHiddenAreasChange((areas) => areas.filter((area) => area.page !== page))}
          />
        )}
      </div>
      <p role="status">
        {words.page(page, pageCount)}. {hiddenAreas.length > 0 && words.hiddenAreaCount(hiddenAreas.length)}{" "}
        {failedUrl === url && loadedUrl !== url && words.failed}
      </p>
      <div
        {...(isEnlarged && {
          class: "counter__enlarged",
          role: "region",
          tabIndex: 0,
          "aria-label": pageWords.enlarged,
        })}
      >
        <div class="counter__sheet" ref={pageElement} aria-busy={loadedUrl !== url}>
          <img
            src={url}
            alt={words.page(page, pageCount)}
            draggable={false}
            onLoad={() => setLoadedUrl(url)}
            onError={() => setFailedUrl(url)}
            onPointerDown={(event) => {
              event.currentTarget.setPointerCapture(event.pointerId);
              dragStart.current = loadedUrl === url ? pointOf(event) : undefined;
            }}
            onPointerMove={(event) => setDraftArea(draggedAreaOf(event))}
            onPointerUp={finishDrag}
            onPointerCancel={cancelDrag}
          />
          {hiddenAreas.map(
            (area, areaIndex) =>
              area.page === page && (
                <button
                  key={`area ${areaIndex}`}
                  type="button"
                  class="counter__area"
                  style={styleOf(area)}
                  aria-label={words.area(areaIndex + 1)}
                  aria-describedby="areas-hint"
                  onKeyDown={(event) => onAreaKeyDown(event, areaIndex)}
                >
                  {area.reason !== undefined && areaIndex + 1}
                </button>
              ),
          )}
          {draftArea && <span class="counter__area" style={styleOf(draftArea)} />}
        </div>
      </div>
      <p class="field__hint" id="areas-hint">
        {words.hint}
      </p>
    </div>
  );
}
