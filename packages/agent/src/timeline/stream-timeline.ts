/**
 * The times of a video file's marks. They follow the stream's time stamps, so that they are the times that a player
 * shows, and a gap is exactly as long as what is missing. The clock counts only while the stream stands still.
 */
import type { GapReason } from "@attestry/core";
import { minGapMs, type StreamUnit } from "./stream-unit.ts";

export type UnitTimes = Omit<StreamUnit, "headerNumber" | "byteLength" | "beginFile" | "partsAt">;

/** Times are milliseconds since the file's start. */
export interface Gap {
  readonly reason: GapReason;
  readonly untilMs: number;
}

/** The picture stops while other tracks go on, or is back. A gap or the file's end also ends such an outage. */
export interface PictureChange {
  readonly isBack?: true;
  readonly atMs: number;
  /** The time that the content before it has reached. */
  readonly reachedMs: number;
}

export type Break = Gap | PictureChange;

export interface Placement {
  /** What is signed before the unit. */
  readonly breaks: readonly Break[];
  readonly toMs: number;
  readonly hasPicture: boolean;
}

export interface StreamTimeline {
  /** Whether the unit's time stamps, or its references to lost pictures, keep it out of this file. */
  needsNewFile(unit: UnitTimes): boolean;
  /**
   * Places a unit, and writes it through `write`, which returns false on a full disk. After that, pictures are dropped
   * until a key frame.
   * @param waitedMs how long the recorder had waited for it
   */
  add(
    unit: UnitTimes,
    nowMs: number,
    waitedMs: number,
    write: (placement: Placement) => Promise<boolean>,
  ): Promise<void>;
  /** Whether the next unit is overdue. */
  isSilent(nowMs: number): boolean;
  /** What is missing at the file's end. @param next the unit with which the stream goes on */
  lastBreaks(nowMs: number, next?: UnitTimes): Break[];
}

/** A unit for which the recorder waited at least this many milliseconds is not part of a backlog. */
const minWaitMs = 50;
/** Milliseconds by which a unit may begin before the previous one has ended. */
const maxOverlapMs = 2000;
/** Other tracks that outlast the picture by fewer milliseconds have stopped together with it. */
const maxSkewMs = 500;

/** @param hasCheckedTimes whether the time stamps were checked against the clock, so that they show every outage */
export function createStreamTimeline(first: UnitTimes, startedAtMs: number, hasCheckedTimes = false): StreamTimeline {
  // A unit without pictures may have the time of the last picture, which lies in an earlier file.
  const firstSpan = (first.frameTimes.length === 0 ? first.others : undefined) ?? first;
  /** The stream's time at the file's time zero. */
  let originMs = firstSpan.fromMs;
  let writtenToMs = originMs;
  let seenToMs = originMs;
  let othersToMs = originMs;
  /** The end of the file's last picture. */
  let pictureToMs: number | undefined;
  /** Where the marks say that the picture has stopped, until they say that it is back. */
  let stoppedAtMs: number | undefined;
  /** Set while units are dropped. */
  let reason: GapReason | undefined;
  let needsKeyFrame = true;
  let arrivedAtMs = startedAtMs;
  let unitMs = 0;
  /** The clock minus the stream's time, when a unit last came on time. */
  let lagMs = startedAtMs - firstSpan.toMs;
  /** Whether a unit came late. That is a gap only if the following units do not catch up. */
  let isLate = false;
  const silenceLimitMs = (): number => minGapMs + 2 * unitMs;

  /** The length of an outage that the clock shows and the time stamps do not; 0 if there is none. */
  function measureStall({ toMs }: UnitTimes, nowMs: number): number {
    const delayMs = nowMs - toMs - lagMs;
    return hasCheckedTimes || delayMs < minGapMs ? 0 : delayMs;
  }

  /** The marks for the time without pictures before `next`, and where the picture has then stopped, if it has. */
  function bridge(
    next: Pick<UnitTimes, "fromMs" | "others" | "lacksPicture">,
    stallMs: number,
  ): { breaks: Break[]; stopMs: number | undefined } {
    const { fromMs, others = next, lacksPicture } = next;
    const [breaks, isDropped]: [Break[], boolean] = [[], reason !== undefined];
    const holeFromMs = othersToMs - writtenToMs >= maxSkewMs ? Math.min(othersToMs, fromMs) : writtenToMs;
    const holeToMs = !isDropped && fromMs - others.fromMs >= maxSkewMs ? Math.max(others.fromMs, holeFromMs) : fromMs;
    const [wentOn, goesOn] = [holeFromMs > writtenToMs, lacksPicture || holeToMs < fromMs];
    const minHoleMs = !isDropped && (wentOn || goesOn || stoppedAtMs !== undefined) ? minGapMs : 1;
    const hasGap = stallMs > 0 || holeToMs - holeFromMs >= minHoleMs;
    let stopMs = stoppedAtMs;
    if (stopMs === undefined && (wentOn || (goesOn && !hasGap))) {
      stopMs = writtenToMs - originMs;
      breaks.push({ atMs: stopMs, reachedMs: holeFromMs - originMs });
    }
    if (!hasGap) return { breaks, stopMs };
    const untilMs = holeToMs - originMs + stallMs;
    breaks.push({ reason: reason ?? "silence", untilMs }, ...(goesOn ? [{ atMs: untilMs, reachedMs: untilMs }] : []));
    return { breaks, stopMs: goesOn ? untilMs : undefined };
  }

  return {
    needsNewFile(unit) {
      if (unit.frameTimes.length === 0) return unit.lacksPicture && unit.toMs < writtenToMs - maxOverlapMs;
      if (pictureToMs === undefined && stoppedAtMs !== undefined) return unit.entry !== "none";
      const refersToLostPictures = unit.entry === "open" && (unit.followsOutage || reason !== undefined);
      return (
        unit.fromMs < (pictureToMs ?? writtenToMs) - maxOverlapMs || (refersToLostPictures && pictureToMs !== undefined)
      );
    },
    async add(unit, nowMs, waitedMs, write) {
      const [durationMs, hasPicture] = [unit.toMs - unit.fromMs, unit.frameTimes.length > 0];
      /** Other tracks take no time of their own until the picture is known to have stopped. */
      const isTimed = hasPicture || unit.lacksPicture;
      seenToMs = Math.max(seenToMs, unit.endMs);
      [arrivedAtMs, unitMs] = [nowMs, durationMs || unitMs];
      if (hasPicture && needsKeyFrame && unit.entry === "none") reason ??= "silence";
      if (reason !== undefined && unit.entry === "none" && !unit.lacksPicture) return;
      const isSettled = isTimed && isLate && waitedMs >= minWaitMs;
      const stallMs = isSettled ? measureStall(unit, nowMs) : 0;
      const isBroken = unit.followsOutage || unit.lacksPicture || reason !== undefined;
      const next = isBroken ? unit : { fromMs: writtenToMs, others: undefined, lacksPicture: false };
      const { breaks, stopMs } = bridge(next, stallMs);
      const fromMs = unit.fromMs - originMs + stallMs;
      // Pictures that were only late end the outage where it began.
      if (hasPicture && stopMs !== undefined)
        breaks.push({ isBack: true, atMs: isBroken ? fromMs : stopMs, reachedMs: fromMs });
      if (!(await write({ breaks, toMs: Math.max(0, fromMs + durationMs), hasPicture }))) {
        [reason, needsKeyFrame] = ["disk-full", true];
        return;
      }
      othersToMs = Math.max(othersToMs, unit.others?.toMs ?? othersToMs);
      if (!isTimed) return;
      [originMs, writtenToMs, reason] = [originMs - stallMs, unit.toMs, undefined];
      stoppedAtMs = hasPicture ? undefined : stopMs;
      if (hasPicture) [pictureToMs, needsKeyFrame] = [unit.toMs, false];
      if (isSettled || !isLate) {
        isLate = !isSettled && waitedMs - durationMs >= minGapMs;
        if (!isLate) lagMs = nowMs - unit.toMs;
      }
    },
    isSilent: (nowMs) => nowMs - arrivedAtMs >= silenceLimitMs(),
    lastBreaks(nowMs, next) {
      const byClockMs = nowMs - lagMs;
      const isBehind = (isLate || nowMs - arrivedAtMs >= silenceLimitMs()) && byClockMs - seenToMs >= minGapMs;
      // In an MP4, the last picture before an outage may claim to last until the picture is back.
      const endMs = next?.lacksPicture ? next.fromMs : Math.max(seenToMs, next?.fromMs ?? (isBehind ? byClockMs : 0));
      const isMissing = endMs - writtenToMs >= (reason !== undefined || next?.followsOutage ? 1 : minGapMs);
      return isMissing ? bridge({ fromMs: endMs, others: undefined, lacksPicture: false }, 0).breaks : [];
    },
  };
}
