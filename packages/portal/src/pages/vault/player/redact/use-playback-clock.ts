/** Controls the player of a working copy, whose time is that of the recipe. */
import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import { frameStartOf } from "./exact-time.ts";

export interface PlaybackClock {
  readonly time: number;
  /** 0 until the recording is loaded. */
  readonly length: number;
  readonly isPlaying: boolean;
  readonly speed: number;
  /** The player's time now. `time` is that of the last drawing. */
  now(): number;
  /** When the picture on screen begins and ends. For sound, both are the present time. */
  shownRange(): { readonly from: number; readonly to: number };
  seek(time: number): void;
  /** Pauses, and goes that many pictures forward, or back. */
  step(count: number): void;
  play(): void;
  pause(): void;
  setSpeed(speed: number): void;
}

export const speeds: readonly number[] = [0.1, 0.25, 0.5, 1, 1.5, 2, 4];

/** The times of pictures are rounded to milliseconds, so a seek aims this far into one. */
const intoFrameSeconds = 0.001;

export function usePlaybackClock(
  element: RefObject<HTMLMediaElement | null>,
  frameTimes: readonly number[],
): PlaybackClock {
  const [state, setState] = useState({ time: 0, length: 0, isPlaying: false, speed: 1 });
  function syncState(): void {
    if (element.current === null) return;
    const { currentTime: time, duration, paused, playbackRate: speed } = element.current;
    setState({ time, length: Number.isFinite(duration) ? duration : 0, isPlaying: !paused, speed });
  }
  const now = (): number => element.current?.currentTime ?? 0;
  function seek(time: number): void {
    const player = element.current;
    if (player !== null && player.duration > 0) player.currentTime = Math.min(player.duration, Math.max(0, time));
    syncState();
  }
  useEffect(() => {
    const player = element.current;
    if (player === null) return;
    const abortController = new AbortController();
    const { signal } = abortController;
    const trackFrames = (): void => {
      syncState();
      if (!player.paused && !signal.aborted) requestAnimationFrame(trackFrames);
    };
    player.addEventListener("play", trackFrames, { signal });
    // A player that stops may be a picture ahead of its time. A seek makes the two agree.
    player.addEventListener("pause", () => player.ended || player.seeking || seek(now()), { signal });
    for (const name of ["pause", "timeupdate", "durationchange", "ratechange"])
      player.addEventListener(name, syncState, { signal });
    syncState();
    return () => abortController.abort();
  }, []);
  return {
    ...state,
    now,
    seek,
    shownRange() {
      if (frameTimes.length === 0) return { from: now(), to: now() };
      return { from: frameStartOf(frameTimes, now(), 0), to: frameStartOf(frameTimes, now(), 1) };
    },
    step(count) {
      element.current?.pause();
      seek(frameStartOf(frameTimes, now(), count) + (frameTimes.length > 0 ? intoFrameSeconds : 0));
    },
    play: () => void element.current?.play().catch(() => {}), // harmless: optional; a pause interrupts it
    pause: () => element.current?.pause(),
    setSpeed(speed) {
      if (element.current !== null) element.current.playbackRate = speed;
    },
  };
}
