/** Tells long work that its notary has been silent, so that another notary may have taken that work over. */
import { AttestryError } from "@attestry/core";

/** An unbroken run of this notary's heartbeats. Once it has lapsed, it stays lapsed. */
export interface Lease {
  /** Aborts when the lease lapses, with the error of `check`. */
  readonly signal: AbortSignal;
  /**
   * Call it right before a write. It reads the clock, because a process that wakes may go on with its work before the
   * timer of `signal` fires.
   * @throws UNAVAILABLE_STORAGE when the lease has lapsed
   */
  check(): void;
}

export interface Leases {
  /** The lease that runs now. While this notary is silent, it is one that has lapsed. */
  current(): Lease;
  /** Extends the lease until that time of the monotonic clock. If it has lapsed, a new one begins. */
  extendTo(endsAt: number): void;
}

const lapsedMessage =
  "This notary was out of touch with its database for some seconds, so another may have taken over this work. Try again.";

export function createLeases(): Leases {
  let controller = new AbortController();
  let endsAt = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const lapse = (): void =>
    controller.abort(new AttestryError("UNAVAILABLE_STORAGE", lapsedMessage, { data: { reason: lapsedMessage } }));

  function lapseIfDue(): void {
    if (!controller.signal.aborted && performance.now() >= endsAt) lapse();
  }

  return {
    current() {
      lapseIfDue();
      const { signal } = controller;
      return {
        signal,
        check() {
          lapseIfDue();
          signal.throwIfAborted();
        },
      };
    },
    extendTo(nextEnd) {
      lapseIfDue();
      if (controller.signal.aborted) controller = new AbortController();
      endsAt = nextEnd;
      clearTimeout(timer);
      timer = setTimeout(lapse, Math.max(0, endsAt - performance.now())).unref();
      lapseIfDue();
    },
  };
}
