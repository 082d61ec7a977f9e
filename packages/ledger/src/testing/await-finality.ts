/** Waits for an anchor, for tests that drive a ledger without an anchorer. */
import { setTimeout as sleep } from "node:timers/promises";
import type { AnchorTarget, BlockPosition, Ledger } from "../ledger.ts";

export interface Waiting {
  readonly journal?: string | undefined;
  /** Ends the waiting; the promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Milliseconds between polls. Default 1,000. */
  readonly pollMs?: number;
}

/** Polls until a submitted anchor is final. Never sends. @throws what `readAnchor` throws */
export async function awaitFinality(
  ledger: Ledger,
  target: AnchorTarget,
  waiting: Waiting = {},
): Promise<BlockPosition> {
  const { journal, signal, pollMs = 1000 } = waiting;
  for (;;) {
    signal?.throwIfAborted();
    const position = await ledger.readAnchor(target, journal);
    if (position.state === "final") return position.place;
    // The next iteration throws the abort's reason.
    await sleep(pollMs, undefined, { ...(signal ? { signal } : {}) }).catch(() => {}); // harmless: tried again
  }
}
