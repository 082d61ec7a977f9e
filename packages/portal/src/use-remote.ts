/** A page's requests for data, and their state. */

import { AttestryError, isAttestryError } from "@attestry/core";
import { runEvery as schedule } from "@attestry/core/internal/every";
import { useEffect, useRef, useState } from "preact/hooks";
import { areUpdatesPaused } from "./live-updates.ts";
import { listenTo, reportRefusal, sessionState } from "./session-events.ts";

export interface Remote<T> {
  /** The newest answer; kept when a later request fails. */
  readonly value: T | undefined;
  /** The last request's error. */
  readonly problem: AttestryError | undefined;
  /** When the answer came, milliseconds of Unix time. */
  readonly fetchedAt: number | undefined;
}

/** A faster repeat waits for something that the user has started, so it goes on while updates are paused. */
const minPausableMs = 5000;

const emptyRemote = { value: undefined, problem: undefined, fetchedAt: undefined } as const;

/**
 * Sends the request when the page opens and whenever `key`, which identifies it, changes. What an ended session
 * may have spoiled is asked for again once the user has signed in.
 * @param intervalMs the time between repeats; if undefined, the request is not repeated. A hidden tab skips its repeats
 */
export function useRemote<T>(load: () => Promise<T>, key: string, intervalMs?: number): Remote<T> {
  const [state, setState] = useState<Remote<T> & { readonly key: string }>({ ...emptyRemote, key });
  const isDoubtful = useRef(false);

  const fetchValue = async (isCurrent: () => boolean): Promise<void> => {
    try {
      const value = await load();
      isDoubtful.current = sessionState.hasEnded;
      if (isCurrent()) setState({ value, problem: undefined, fetchedAt: Date.now(), key });
    } catch (error) {
      isDoubtful.current = true;
      reportRefusal(error);
      const problem = isAttestryError(error) ? error : new AttestryError("FATAL_INTERNAL", undefined, { cause: error });
      if (isCurrent()) setState((previous) => ({ ...(previous.key === key ? previous : emptyRemote), problem, key }));
    }
  };

  useEffect(() => {
    let isActive = true;
    void fetchValue(() => isActive);
    const stopListening = listenTo("resumed", () => isDoubtful.current && fetchValue(() => isActive));
    return () => {
      isActive = false;
      stopListening();
    };
  }, [key]);

  useEffect(() => {
    if (intervalMs === undefined || (intervalMs >= minPausableMs && areUpdatesPaused())) return;
    const poll = (stopSignal: AbortSignal): unknown =>
      document.visibilityState === "visible" && !sessionState.hasEnded && fetchValue(() => !stopSignal.aborted);
    return schedule("asking again", intervalMs, poll).stop;
  }, [key, intervalMs]);

  return state.key === key ? state : emptyRemote;
}

export interface Reloadable<T> extends Remote<T> {
  /** How often `reload` was called. */
  readonly reloads: number;
  /** Loads the data again; the old data stays visible until then. */
  reload(): void;
}

/** Data that the page itself changes. @param intervalMsOf the time until the next repeat, given the last value */
export function useReloadable<T>(
  load: () => Promise<T>,
  intervalMsOf?: (value: T) => number | undefined,
): Reloadable<T> {
  const [reloadCount, setReloadCount] = useState(0);
  const [intervalMs, setIntervalMs] = useState<number>();
  const lastValue = useRef<T>(undefined);
  const loadAndSchedule = async (): Promise<T> => {
    const value = await load();
    setIntervalMs(intervalMsOf?.(value));
    return value;
  };
  const { value, problem, fetchedAt } = useRemote(loadAndSchedule, String(reloadCount), intervalMs);
  lastValue.current = value ?? lastValue.current;
  return {
    value: lastValue.current,
    problem,
    fetchedAt,
    reloads: reloadCount,
    reload: () => setReloadCount((count) => count + 1),
  };
}
