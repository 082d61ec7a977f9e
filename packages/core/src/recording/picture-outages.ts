/**
 * Finds where a camera's picture stopped while its other tracks were recorded (docs/format/recording.md). The format
 * has no kind of mark or reason for that, so gaps without duration state that.
 */
import type { Recording } from "./recording.ts";
import type { GapMark, Mark } from "./recording-mark.ts";

export interface PictureOutage {
  readonly start: GapMark;
  /** Undefined if the marks end first. */
  end?: Mark;
  toMs: number;
}

/** Only marks that are consecutive from the start are judged, since an outage's two marks look alike. */
export function findPictureOutages({ marks }: Pick<Recording, "marks">): PictureOutage[] {
  const outages: PictureOutage[] = [];
  let current: PictureOutage | undefined;
  let markedToMs = 0;
  for (const [position, { mark, index }] of marks.entries()) {
    if (index !== position) break;
    if (mark.kind === "start") continue;
    const toMs = mark.from + (mark.kind === "end" ? 0 : mark.duration);
    if (current !== undefined && mark.kind === "segment") current.toMs = toMs;
    else if (current !== undefined) [current.end, current.toMs, current] = [mark, mark.from, undefined];
    else if (mark.kind === "gap" && mark.reason === "silence" && mark.duration === 0 && mark.from !== markedToMs) {
      current = { start: mark, toMs };
      outages.push(current);
    }
    markedToMs = Math.max(markedToMs, toMs);
  }
  return outages;
}
