/** Prevents unconfirmed time (`log/unconfirmed-time.ts`) from deciding an application. */
import { type Decision, recordsOf, type Step } from "@attestry/core/register";
import { confirmClockHint } from "@attestry/notary/internal/log";
import type { ApplicationStatus } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { isUnsigned } from "./evaluator.ts";

export const awaitingClockStatus: ApplicationStatus = {
  state: "waiting",
  code: "CLOCK_UNCONFIRMED",
  message: `The decision depends on today's date, which nothing confirms. The notary's operator must act. ${confirmClockHint}`,
};

const isFinal = (decision: Decision): boolean => decision.decision !== "wait" && !isUnsigned(decision);

/**
 * The decision, if it does not rest on unconfirmed time. Otherwise the one that holds without that time, if it leaves
 * the application pending; or else undefined.
 * @param decideAt evaluates the application as of a time, in seconds
 */
export async function decideOnConfirmedTime(
  context: ReadContext,
  step: Step,
  decision: Decision,
  decideAt: (time: number) => Promise<Decision>,
): Promise<Decision | undefined> {
  const now = context.now();
  const confirmedTime = now - context.unconfirmedSeconds();
  if (confirmedTime === now || !isFinal(decision)) return decision;
  const earlierDecision = await decideAt(Math.max(confirmedTime, step.at.time));
  if (!isFinal(earlierDecision)) return earlierDecision;
  if (earlierDecision.decision !== decision.decision) return undefined;
  if (decision.decision === "refuse") return decision;
  // A step passes over the entries that have expired, and removes them from its records.
  const records = await context.reader.readRecords(step.register, recordsOf(step));
  const expiryTimes = records.flatMap(({ entries }) => entries.flatMap(({ until }) => until ?? []));
  return expiryTimes.some((expiryTime) => expiryTime > confirmedTime && expiryTime <= now) ? undefined : decision;
}
