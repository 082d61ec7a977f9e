/** Where a session stands, from what the notary last said and from the clock. */

/** Far more than the 20 seconds that WCAG 2.2.1 asks for. */
const warningMs = 2 * 60_000;

export interface SessionEnd {
  /** In milliseconds of Unix time, by this computer's clock. */
  readonly at: number;
  readonly isExtendable: boolean;
}

/** `idle`: it ends soon, unless the user acts. `closing`: it ends soon in any case. */
export type SessionPhase = "active" | "idle" | "closing" | "ended";

/** @param end undefined once the notary has said that the session is over */
export function phaseOf(end: SessionEnd | undefined, now: number): SessionPhase {
  if (end === undefined || now >= end.at) return "ended";
  if (end.at - now > warningMs) return "active";
  return end.isExtendable ? "idle" : "closing";
}
