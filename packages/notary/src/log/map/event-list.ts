/** A list of the notary's events that is read by position, so that a long list costs no more than a short list. */
import { countEntriesBefore } from "@attestry/core/map";

/** Oldest first. It does not change when later events are logged. */
export interface EventList {
  readonly length: number;
  /** The entry of the event at that position, counted from 0; undefined if there is no such event. */
  indexAt(position: number): number | undefined;
}

/** The events that one key of the notary has signed. */
export interface KeyEvents {
  /** The value of their `eventsKey` in the map. */
  readonly list: Uint8Array | undefined;
  /** The events from this entry on do not count. */
  readonly replacedAt: number;
}

export function createEventList(eventsOfKeys: readonly KeyEvents[]): EventList {
  const countBefore = (index: number): number =>
    eventsOfKeys.reduce((sum, { list, replacedAt }) => sum + countEntriesBefore(list, Math.min(index, replacedAt)), 0);
  const length = countBefore(Number.POSITIVE_INFINITY);
  return {
    length,
    indexAt(position) {
      if (position < 0 || position >= length) return undefined;
      // Two keys' events may alternate. So this searches for the highest index with only `position` events before it.
      let step = 1;
      while (countBefore(step) <= position) step *= 256;
      let index = 0;
      for (step /= 2; step >= 1; step /= 2) if (countBefore(index + step) <= position) index += step;
      return index;
    },
  };
}
