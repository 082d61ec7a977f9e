/**
 * Decides from the backup whether the notary that a copy was restored from still runs. No two machines' clocks are
 * compared: a change shows that it runs, and silence is measured by the copy's own clock.
 */
import { type Activity, locationIdOf } from "./heartbeats.ts";

export interface Observation {
  readonly location: string;
  /** Whether the copy's settings name this location for its own backups. */
  readonly isOwnLocation: boolean;
  readonly activity: Activity;
  /** The activity's id at the first look, and the milliseconds since then. */
  readonly firstId: string;
  readonly elapsedMs: number;
}

export interface JudgmentRules {
  /** Whether the restored backup showed that the old notary writes heartbeats. */
  readonly expectsHeartbeat: boolean;
  readonly silenceMs: number;
}

/** @param observations of the locations that could be read, and that have a backup */
export function judgeOldNotary(
  observations: readonly Observation[],
  { expectsHeartbeat, silenceMs }: JudgmentRules,
): "running" | "gone" | "waiting" | "unknown" {
  if (observations.some(({ activity, firstId }) => activity.id !== firstId)) return "running";
  const telling = observations.filter(wouldShowHeartbeat);
  if (telling.length === 0 && expectsHeartbeat) return "unknown";
  const isSilent = ({ activity, elapsedMs }: Observation): boolean =>
    elapsedMs >= silenceMs || activity.heartbeats.every(({ isStopped }) => isStopped);
  return telling.every(isSilent) ? "gone" : "waiting";
}

function wouldShowHeartbeat({ location, isOwnLocation, activity }: Observation): boolean {
  return activity.heartbeats.some(({ locationId }) => isOwnLocation || locationId === locationIdOf(location));
}
