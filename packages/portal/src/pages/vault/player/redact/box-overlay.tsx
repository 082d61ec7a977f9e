/**
 * The boxes over the picture. They are drawn, moved and resized by pointer, or with the arrow keys. With `follows`, the
 * video plays while a box is held, and the box keeps each place that it was held at.
 */
import type { Rectangle } from "@attestry/core";
import { positionAt } from "@attestry/core/internal/rendering";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { DraftActions, Gesture } from "./draft-actions.ts";
import { type DraftBox, isDuring } from "./redaction-draft.ts";
import type { RedactWords } from "./redaction-props.ts";
import type { PlaybackClock } from "./use-playback-clock.ts";

export interface BoxOverlayProps {
  readonly words: RedactWords;
  readonly boxes: readonly DraftBox[];
  readonly clock: PlaybackClock;
  readonly actions: Pick<DraftActions, "placeBox" | "finishGesture">;
  /** Whether boxes let the picture show through, so that a face can be followed. */
  readonly isSeeThrough: boolean;
  readonly follows: boolean;
  onSelect(index: number): void;
}

interface Drag extends Gesture {
  readonly index: number;
  readonly mode: "draw" | "move" | "resize";
  readonly startRectangle: Rectangle;
  /** Where the pointer was pressed. */
  readonly x: number;
  readonly y: number;
  /** Where the box is now, if the video plays while it is held. */
  heldRectangle: Rectangle | undefined;
}

/** A held box gets a position this often, in seconds of the recording. */
const holdIntervalSeconds = 0.03;

const arrows: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-0.01, 0],
  ArrowRight: [0.01, 0],
  ArrowUp: [0, -0.01],
  ArrowDown: [0, 0.01],
};

export function BoxOverlay({ words, boxes, clock, actions, isSeeThrough, follows, onSelect }: BoxOverlayProps): VNode {
  const { time } = clock;
  const layer = useRef<HTMLDivElement>(null);
  const drag = useRef<Drag | undefined>(undefined);
  const [isDragging, setDragging] = useState(false);
  const pointOf = ({ clientX, clientY }: PointerEvent): Pick<Drag, "x" | "y"> => {
    const { left, top, width, height } = (layer.current as HTMLDivElement).getBoundingClientRect();
    const clampFraction = (value: number): number => Math.min(1, Math.max(0, value));
    return { x: clampFraction((clientX - left) / width), y: clampFraction((clientY - top) / height) };
  };
  const startDrag = (event: PointerEvent, index: number, mode: Drag["mode"], start?: Rectangle): void => {
    if (event.button !== 0) return;
    event.stopPropagation();
    layer.current?.setPointerCapture(event.pointerId);
    const point = pointOf(event);
    const startRectangle = start ?? { ...point, width: 0, height: 0 };
    const heldRectangle = follows && mode === "move" ? startRectangle : undefined;
    drag.current = { index, mode, startRectangle, heldRectangle, ...point, from: clock.now(), to: clock.now() };
    setDragging(true);
    if (mode !== "draw") onSelect(index);
    if (heldRectangle === undefined) clock.pause();
    else {
      actions.placeBox(index, heldRectangle, drag.current);
      clock.play();
    }
  };
  const onDrag = (event: PointerEvent): void => {
    const current = drag.current;
    if (current === undefined) return;
    const { index, mode, startRectangle } = current;
    const { x, y } = pointOf(event);
    const dx = x - current.x;
    const dy = y - current.y;
    if (current.heldRectangle !== undefined) current.heldRectangle = moveOrResize(startRectangle, dx, dy, false);
    else if (mode !== "draw") actions.placeBox(index, moveOrResize(startRectangle, dx, dy, mode === "resize"), current);
    else if (Math.min(Math.abs(dx), Math.abs(dy)) > 0.01) {
      const corner = { x: Math.min(x, current.x), y: Math.min(y, current.y) };
      actions.placeBox(index, { ...corner, width: Math.abs(dx), height: Math.abs(dy) }, current);
      onSelect(index);
    }
  };
  useEffect(() => {
    const current = drag.current;
    if (current?.heldRectangle !== undefined && Math.abs(time - current.to) >= holdIntervalSeconds)
      actions.placeBox(current.index, current.heldRectangle, current);
  }, [time]);
  const endDrag = (): void => {
    const current = drag.current;
    drag.current = undefined;
    setDragging(false);
    if (current?.heldRectangle === undefined) return;
    clock.pause();
    actions.placeBox(current.index, current.heldRectangle, current);
    actions.finishGesture(current.index, current);
  };
  return (
    <div
      class="redact__layer"
      ref={layer}
      data-see-through={isSeeThrough || isDragging}
      onPointerDown={(event) => startDrag(event, boxes.length, "draw")}
      onPointerMove={onDrag}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
    >
      {boxes.map((box, index) => {
        const heldRectangle = drag.current?.index === index ? drag.current.heldRectangle : undefined;
        const rectangle = heldRectangle ?? positionAt(box, time);
        const [left, top, width, height] = [rectangle.x, rectangle.y, rectangle.width, rectangle.height].map(
          (side) => Math.round(side * 1000) / 10,
        );
        const onKeyDown = (event: KeyboardEvent): void => {
          const [dx, dy] = arrows[event.key] ?? [];
          if (dx === undefined || dy === undefined) return;
          event.preventDefault();
          if (!follows) clock.pause();
          actions.placeBox(index, moveOrResize(rectangle, dx, dy, event.shiftKey), {
            from: clock.now(),
            to: clock.now(),
          });
        };
        return (
          <button
            key={index}
            type="button"
            id={`box-${index}`}
            class="redact__box"
            data-shown={isDuring(box, time) || heldRectangle !== undefined}
            tabIndex={isDuring(box, time) ? 0 : -1}
            data-fill={box.fill}
            style={{ left: `${left}%`, top: `${top}%`, width: `${width}%`, height: `${height}%` }}
            aria-label={`${words.box(index + 1)}: ${words.boxPosition(`${left}`, `${top}`, `${width}`, `${height}`)}`}
            aria-describedby="redact-keys"
            onPointerDown={(event) => startDrag(event, index, "move", rectangle)}
            onFocus={() => onSelect(index)}
            onKeyDown={onKeyDown}
          >
            <span class="redact__number">{index + 1}</span>
            <span class="redact__corner" onPointerDown={(event) => startDrag(event, index, "resize", rectangle)} />
          </button>
        );
      })}
    </div>
  );
}

function moveOrResize(rectangle: Rectangle, dx: number, dy: number, isResized: boolean): Rectangle {
  const { x, y, width, height } = rectangle;
  if (!isResized) return { ...rectangle, x: x + dx, y: y + dy };
  return { x, y, width: Math.min(1 - x, width + dx), height: Math.min(1 - y, height + dy) };
}
