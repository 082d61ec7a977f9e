/** Helpers for the modules that feed data to a player through Media Source Extensions. */
import { retry } from "@attestry/core/retry";

const readySeconds = 30;
const readyBytes = 32 * 1024 * 1024;

/**
 * Seconds to buffer ahead of and behind the playback position; fewer than `readySeconds` if they would take more than
 * `readyBytes`.
 */
export function roomFor(seconds: number, bytes: number): number {
  return Math.min(readySeconds, (readyBytes * seconds) / (bytes || 1));
}

/** Resolves when the player can be fed, or `stop` is aborted. */
export async function attach(video: HTMLMediaElement, stop: AbortSignal): Promise<MediaSource> {
  const media = new MediaSource();
  const address = URL.createObjectURL(media);
  video.src = address;
  await event(media, ["sourceopen"], stop);
  URL.revokeObjectURL(address);
  return media;
}

/** Milliseconds to wait after each failure, so that a brief outage does not end playback. */
const waits = [1000, 2000, 4000, 8000] as const;

export function patiently<T>(run: () => Promise<T>, stop: AbortSignal): Promise<T> {
  return retry(run, (_, failures) => waits[failures - 1], { signal: stop });
}

/** Resolves with the first of these events, or when `stop` is aborted. */
export function event(target: EventTarget, names: readonly string[], stop: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const over = new AbortController();
    const end = (): void => {
      over.abort();
      resolve();
    };
    if (stop.aborted) return end();
    for (const name of names) target.addEventListener(name, end, { signal: over.signal });
    stop.addEventListener("abort", end, { signal: over.signal });
  });
}
