/** How the frame, the pages and the session's watcher (`sessions/`, which is loaded on demand) tell each other news. */
import { isAttestryError } from "@attestry/core";
import { useLayoutEffect, useState } from "preact/hooks";
import type { Session } from "./session-type.ts";

/** `answered`: the notary said who is signed in. `refused`: it refused a request, perhaps as the session is over. */
export type SessionEvent = "answered" | "refused" | "ended" | "resumed";

export interface SessionAnswer {
  readonly session: Session;
  /** When it was asked for, in milliseconds of Unix time by this computer's clock. */
  readonly askedAt: number;
}

/** `hasEnded`: the session that this tab began with is over, and its user has not signed in again. */
export const sessionState: {
  hasEnded: boolean;
  /** Whether signing out would discard files that this tab is storing. */
  hasUnstoredFiles?: boolean;
  latest?: SessionAnswer;
} = { hasEnded: false };

const events = new EventTarget();

export function announce(event: SessionEvent): void {
  events.dispatchEvent(new Event(event));
}

/** Returns the function that stops listening. */
export function listenTo(event: SessionEvent, listener: () => void): () => void {
  events.addEventListener(event, listener);
  return () => events.removeEventListener(event, listener);
}

/** Has the session checked, if its end may be the reason for this error. */
export function reportRefusal(error: unknown): void {
  if (isAttestryError(error) && /^POLICY_(UNAUTHORISED|CROSS_SITE|FORBIDDEN)$/.test(error.code)) announce("refused");
}

export function useHasSessionEnded(): boolean {
  const [hasEnded, setEnded] = useState(sessionState.hasEnded);
  useLayoutEffect(() => listenTo("ended", () => setEnded(true)), []);
  useLayoutEffect(() => listenTo("resumed", () => setEnded(false)), []);
  return hasEnded;
}
