/**
 * Detects when entries wait too long for their anchor, whatever the cause. It relies only on the log's size, this
 * process's clock and sealed anchors that it reads back, so an edit of the database can raise this alarm but cannot
 * silence it.
 */
import { runEvery } from "@attestry/core/internal/every";
import type { AnchorerStatus, AnchorState } from "@attestry/ledger";
import type { LedgerConfig } from "./ledger-config.ts";

export interface OverdueDeps extends Pick<LedgerConfig, "everyMs" | "overdueAfterMs"> {
  /** The log's size. */
  getLogSize(): number;
  /** The size of the largest stored anchor in that state; 0 if there is none. */
  readNewestAnchorSize(state: AnchorState): Promise<number>;
  readonly signal: AbortSignal;
}

const hourMs = 3_600_000;
/** Once an anchor is in a block, `overdueAfterMs` is multiplied by this: operators may require many confirmations. */
const finalityFactor = 24;
/** The longest pause between two checks, in milliseconds. */
const maxPollIntervalMs = 10_000;

/** Watches until the signal aborts. The returned function gives the problem, if an anchor is overdue. */
export function watchOverdue(deps: OverdueDeps): () => AnchorerStatus["problem"] {
  const { everyMs, overdueAfterMs = hourMs, getLogSize, signal } = deps;
  // harmless: reported
  const readNewest = (state: AnchorState): Promise<number> => deps.readNewestAnchorSize(state).catch(() => 0);
  /**
   * The log size that waits for a final anchor, and when it was first seen. `since` is in milliseconds of Unix time.
   */
  let pending: { readonly size: number; readonly seenAtMonotonicMs: number; readonly since: number } | undefined;
  let problem: AnchorerStatus["problem"];
  let anchoredSize = 0;
  async function checkOverdue(): Promise<void> {
    if (getLogSize() > anchoredSize) anchoredSize = Math.max(anchoredSize, await readNewest("final"));
    if (pending === undefined || pending.size <= anchoredSize) {
      pending =
        getLogSize() > anchoredSize
          ? { size: getLogSize(), seenAtMonotonicMs: performance.now(), since: Date.now() }
          : undefined;
      problem = undefined;
      return;
    }
    const waitedMs = performance.now() - pending.seenAtMonotonicMs - everyMs;
    if (waitedMs <= overdueAfterMs) return;
    if (waitedMs <= overdueAfterMs * finalityFactor && pending.size <= (await readNewest("included"))) return;
    const message = `The anchor of entry ${pending.size - 1} is overdue.`;
    problem = { code: "UNAVAILABLE_LEDGER", message, since: pending.since };
  }
  runEvery("looking for overdue anchors", Math.min(everyMs, maxPollIntervalMs), checkOverdue, { signal });
  return () => problem;
}
