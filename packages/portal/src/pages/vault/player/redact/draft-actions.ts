/** What the editor's buttons, keys and pointer do to the draft. */
import type { Rectangle } from "@attestry/core";
import type { Language } from "../../../../language.ts";
import { isSameMoment, placeMoment, thinMoments } from "./box-path.ts";
import { formatExactTime } from "./exact-time.ts";
import { type DraftBox, type RangeInput, secondsOf } from "./redaction-draft.ts";
import type { ItemRef } from "./redaction-props.ts";
import type { PlaybackClock } from "./use-playback-clock.ts";
import type { DraftState } from "./use-redaction-draft.ts";

/** The changes of one drag, which are undone together. */
export interface Gesture {
  /** The second at which it began. */
  readonly from: number;
  /** The second of its last position. */
  to: number;
}

export interface DraftActions {
  /** Gives the box a position at the present time. @param index that of a new box if it is beyond the last */
  placeBox(index: number, rectangle: Rectangle, gesture: Gesture): void;
  finishGesture(index: number, gesture: Gesture): void;
  /** Removes the box's position at the present time, unless that is its only one. */
  removeMoment(index: number): void;
  addMute(): void;
  change(item: ItemRef, patch: Partial<DraftBox>): void;
  remove(item: ItemRef): void;
  /** The present time as the start or the end of a range, which then includes the picture on screen. */
  timeTextOf(end: keyof RangeInput, isOfPicture: boolean): string;
}

const defaultMuteSeconds = 2;

export function createDraftActions(
  update: DraftState["update"],
  clock: PlaybackClock,
  language: Language,
): DraftActions {
  const format = (seconds: number): string => (Number.isFinite(seconds) ? formatExactTime(seconds, language) : "");
  const changeBox = (index: number, change: (box: DraftBox) => Partial<DraftBox>, gesture?: Gesture): void =>
    update((draft) => {
      const reason = draft.boxes.at(-1)?.reason ?? "";
      const box = draft.boxes[index] ?? { reason, fill: "solid", from: "", to: "", moments: [] };
      return { ...draft, boxes: draft.boxes.toSpliced(index, 1, { ...box, ...change(box) }) };
    }, gesture);
  return {
    placeBox(index, rectangle, gesture) {
      const time = clock.now();
      const heldSince = gesture.to;
      gesture.to = time;
      const shownUntil = clock.shownRange().to;
      changeBox(
        index,
        (box) => ({
          moments: placeMoment(box.moments, time, rectangle, heldSince),
          // A box that is held beyond its end stays.
          ...(time >= (secondsOf(box).to ?? Number.POSITIVE_INFINITY) && { to: format(shownUntil) }),
        }),
        gesture,
      );
    },
    finishGesture(index, gesture) {
      if (gesture.to > gesture.from)
        changeBox(index, ({ moments }) => ({ moments: thinMoments(moments, gesture.from, gesture.to) }), gesture);
    },
    removeMoment(index) {
      const time = clock.now();
      changeBox(index, ({ moments }) =>
        moments.length > 1 ? { moments: moments.filter(({ at }) => !isSameMoment(at, time)) } : {},
      );
    },
    addMute() {
      const range = { from: format(clock.now()), to: format(clock.now() + defaultMuteSeconds) };
      update((draft) => ({
        ...draft,
        mutes: [...draft.mutes, { reason: draft.mutes.at(-1)?.reason ?? "", ...range }],
      }));
    },
    change: ({ list, index }, patch) =>
      update(
        (draft) => ({ ...draft, [list]: draft[list].map((item, at) => (at === index ? { ...item, ...patch } : item)) }),
        `${list} ${index} ${Object.keys(patch)}`,
      ),
    remove: ({ list, index }) => update((draft) => ({ ...draft, [list]: draft[list].toSpliced(index, 1) })),
    timeTextOf: (end, isOfPicture) => format(isOfPicture ? clock.shownRange()[end] : clock.now()),
  };
}
