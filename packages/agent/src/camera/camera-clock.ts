/**
 * Checks a camera's time stamps against the recorder's monotonic clock. The stamps are believed while they run on, so
 * network jitter changes nothing. A jump ahead is believed if that much time has really passed: it is an outage. Any
 * other jump means that the camera's clock was set, and an offset undoes it. All times are milliseconds.
 */
import type { HeaderTrack } from "../live/retime-mp4.ts";
import { minGapMs } from "../timeline/stream-unit.ts";
import type { Frame } from "./read-frames.ts";
import { paceAfter, reorderFrames, type TrackPace } from "./track-pace.ts";

/** Returns the time at which a frame is shown. @param laterFrames those of its track that have arrived since */
export type FrameClock = (frame: Frame, laterFrames: () => readonly Frame[]) => number;

/** The time of a stream's first frame. Other tracks may begin earlier, and no time may be negative. */
export const firstTimeMs = 60_000;
/** Smaller jumps are believed: cameras make them to keep picture and sound together. */
export const toleranceMs = 750;
/** Tracks whose first stamps are further apart than this have unrelated clocks. */
const maxTrackSkewMs = 30_000;
/** ffmpeg passes on the frames from which it learned the stream's format within this time. */
const firstBurstMs = 1000;
/** ffmpeg holds fewer frames than this back. After a pause they come first, and say nothing about the camera's pace. */
const minFramesForPace = 9;
/** By how much a camera's clock may run slower than the recorder's: a quartz is off by a twentieth of this. */
const maxDrift = 0.002;
/** Each track shows a step of the camera's clock within this time, at its next sender report (RFC 3550 §6.2). */
const maxStepDelayMs = 10_000;
/** A track can be behind another track by this many steps of the clock, and still take the same offsets. */
const maxStepsBehind = 8;

interface TrackState {
  /** What is added to the track's stamps. */
  readonly offsetMs: number;
  readonly pace: TrackPace;
  readonly arrivedMs: number;
  /** A frame's arrival minus its time, when the network is at its fastest. */
  readonly lagMs: number;
  /** Set if the track has paused, and has not caught up since. */
  readonly delay: Delay | undefined;
}

/** The first frame after a pause or after a jump that follows the pause, and how many frames have come since. */
interface Delay {
  readonly arrivedMs: number;
  readonly stampMs: number;
  readonly frameCount: number;
}

type Run = readonly [Frame, ...Frame[]];

/** @param openedAtMs when the connection was opened; undefined for a file, which arrives faster than it plays */
export function createCameraClock(openedAtMs: number | undefined): FrameClock {
  const states = new Map<HeaderTrack, TrackState>();
  /** Oldest first. Tracks show a step of the clock at different moments, and stay in sync by taking the same offsets. */
  const offsets: number[] = [];
  /** The last offset that made up for a hang. Other tracks must take that offset although their stamps run on. */
  let hangOffsetMs: number | undefined;
  let lastStepAtMs = 0;
  let firstArrivalMs: number | undefined;
  let latestMs = firstTimeMs;

  function addOffset(offsetMs: number, stepAtMs: number): number {
    offsets.push(offsetMs);
    if (offsets.length > maxStepsBehind) offsets.shift();
    lastStepAtMs = stepAtMs;
    return offsetMs;
  }

  function beginTrack({ timeMs: stampMs, arrivedMs }: Frame): number {
    const newestMs = offsets.at(-1) ?? addOffset(firstTimeMs - stampMs, arrivedMs);
    const isRelated = Math.abs(stampMs + newestMs - latestMs) <= maxTrackSkewMs;
    return isRelated ? newestMs : latestMs - stampMs;
  }

  /** The latest time that the stamp can mean, given when the frames arrived. A backlog arrives late, but catches up. */
  function liveTimeOf(stampMs: number, run: Run, lagMs: number): number {
    if (openedAtMs === undefined) return Number.POSITIVE_INFINITY;
    const isFirstBurst = run[0].arrivedMs - (firstArrivalMs ?? 0) < firstBurstMs;
    const runLagMs = Math.min(...run.map(({ arrivedMs, timeMs }) => arrivedMs - timeMs));
    return stampMs + runLagMs - (isFirstBurst ? openedAtMs - firstTimeMs : lagMs);
  }

  function chooseOffset(state: TrackState, frame: Frame, laterFrames: readonly Frame[]): number {
    const { offsetMs, pace, lagMs, delay } = state;
    const run = untilNextJump(frame, laterFrames, pace);
    const { dueMs } = pace;
    const stampMs = earliestStampOf(run, state);
    const liveMs = Math.max(dueMs, liveTimeOf(stampMs, run, lagMs));
    const standsStill = openedAtMs !== undefined && run[0].stepMs === 0 && run[1]?.stepMs === 0;
    if (standsStill) return liveMs - stampMs;

    // Unless frames catch up after a pause, they are live, even if the camera's clock stood still meanwhile.
    const followsOutage = delay !== undefined && liveMs - dueMs >= minGapMs;
    const earliestMs = followsOutage && keepsRealTime(delay, run) ? liveMs - minGapMs : dueMs - toleranceMs;

    const runsOnAfterOutage = followsOutage && runsOn(frame, state);
    // If another track has shown a jump, a backlog whose stamps have not jumped yet was filmed before that jump.
    const precedesJump = runsOnAfterOutage && offsets.at(-1) !== hangOffsetMs && isBacklog(frame, laterFrames, pace);
    const expectedMs = precedesJump ? dueMs : liveMs;
    const [fittingMs] = [offsetMs, ...offsets.slice(offsets.lastIndexOf(offsetMs))]
      .filter((knownMs) => stampMs + knownMs >= earliestMs && stampMs + knownMs <= liveMs + toleranceMs)
      .sort((a, b) => Math.abs(stampMs + a - expectedMs) - Math.abs(stampMs + b - expectedMs) || 0);
    if (fittingMs !== undefined) return fittingMs;

    if (runsOnAfterOutage) hangOffsetMs = liveMs - stampMs;
    return addOffset((followsOutage ? liveMs : dueMs) - stampMs, run[0].arrivedMs);
  }

  /** If only one track has jumped, and not far, the camera has put its tracks in sync. The earlier track then waits. */
  function restoreSync(offsetMs: number, arrivedMs: number): number {
    if (arrivedMs - lastStepAtMs < maxStepDelayMs) return offsetMs;
    const ahead = states
      .values()
      .filter((other) => other.delay === undefined && arrivedMs - other.arrivedMs < minGapMs)
      .find((other) => other.offsetMs > offsetMs && other.offsetMs - offsetMs < minGapMs);
    return ahead === undefined ? offsetMs : addOffset(ahead.offsetMs, lastStepAtMs);
  }

  function offsetOf(frame: Frame, laterFrames: () => readonly Frame[], state: TrackState): number {
    const isPlain = runsOn(frame, state) && state.delay === undefined && state.offsetMs === offsets.at(-1);
    const offsetMs = isPlain ? state.offsetMs : chooseOffset(state, frame, laterFrames());
    return restoreSync(offsetMs, frame.arrivedMs);
  }

  return (frame, laterFrames) => {
    const { track, arrivedMs } = frame;
    const state = states.get(track);
    firstArrivalMs ??= arrivedMs;
    const pauseMs = arrivedMs - (state?.arrivedMs ?? arrivedMs);
    const delay = state === undefined || openedAtMs === undefined ? undefined : continueDelay(state, frame);

    const offsetMs = state === undefined ? beginTrack(frame) : offsetOf(frame, laterFrames, { ...state, delay });
    const timeMs = frame.timeMs + offsetMs;

    const pace = paceAfter(state?.pace, timeMs);
    const lagMs = Math.min((state?.lagMs ?? Number.POSITIVE_INFINITY) + maxDrift * pauseMs, arrivedMs - timeMs);
    const hasCaughtUp = arrivedMs - timeMs - lagMs < minGapMs;
    states.set(track, { offsetMs, pace, arrivedMs, lagMs, delay: hasCaughtUp ? undefined : delay });
    latestMs = timeMs;
    return timeMs;
  };
}

function runsOn({ timeMs }: Frame, { offsetMs, pace }: TrackState): boolean {
  const jumpMs = timeMs + offsetMs - pace.dueMs;
  return jumpMs > -pace.usualMs / 2 && jumpMs <= toleranceMs;
}

/** The stamp of the run's first picture on screen. B-frames are sent after a picture that is shown later. */
function earliestStampOf(run: Run, state: TrackState): number {
  const stampMs = Math.min(...run.slice(0, reorderFrames + 1).map(({ timeMs }) => timeMs));
  return runsOn(run[0], state) ? Math.max(stampMs, state.pace.dueMs - state.offsetMs) : stampMs;
}

/**
 * Each pause or jump restarts the delay. Measured across two pauses, a backlog would seem to arrive in real time.
 * Measured across a jump ahead, live frames would seem to be a backlog.
 */
function continueDelay(state: TrackState, frame: Frame): Delay | undefined {
  const { arrivedMs, timeMs } = frame;
  const { delay, pace, offsetMs } = state;
  const hasPaused = arrivedMs - state.arrivedMs - pace.usualMs >= minGapMs;
  if ((hasPaused || delay) && isJump(frame, pace)) return { arrivedMs, stampMs: timeMs, frameCount: 0 };
  if (hasPaused) return { arrivedMs, stampMs: pace.dueMs - offsetMs, frameCount: 0 };
  return delay && { ...delay, frameCount: delay.frameCount + 1 };
}

/** Whether the frames since a pause have arrived about as fast as they play, and are enough to tell. */
function keepsRealTime(delay: Delay, run: Run): boolean {
  const { timeMs, arrivedMs } = run.at(-1) as Frame;
  const playedMs = timeMs - delay.stampMs;
  return delay.frameCount + run.length >= minFramesForPace && playedMs <= 1.5 * (arrivedMs - delay.arrivedMs);
}

/** Whether further frames have arrived at least twice as fast as they play. Frames beyond the next jump count too. */
function isBacklog(frame: Frame, laterFrames: readonly Frame[], { usualMs }: TrackPace): boolean {
  const last = laterFrames.at(-1);
  return last !== undefined && laterFrames.length * usualMs >= 2 * (last.arrivedMs - frame.arrivedMs);
}

function isJump({ stepMs }: Frame, { usualMs }: TrackPace): boolean {
  return stepMs > Math.max(toleranceMs, (reorderFrames + 1.5) * usualMs);
}

function untilNextJump(frame: Frame, laterFrames: readonly Frame[], pace: TrackPace): Run {
  const end = laterFrames.findIndex((later) => isJump(later, pace));
  return [frame, ...(end < 0 ? laterFrames : laterFrames.slice(0, end))];
}
