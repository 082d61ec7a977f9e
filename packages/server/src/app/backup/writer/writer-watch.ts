/**
 * A notary's part in the rule that a backup has one writer. The writer sends heartbeats. A restored copy listens for them,
 * and takes over once it is reopened and the old notary is gone.
 */

import { runEvery } from "@attestry/core/internal/every";
import { firstOriginOf } from "@attestry/notary/internal/log";
import type { Notary, TaskNeeds } from "@attestry/notary/internal/notary";
import { type IsolatedCopy, nextTerm, readLastBackupTime } from "@attestry/platform/internal/folder";
import { withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { NewerCopy } from "../newer-copies.ts";
import { describeLocation } from "../repository/open-backup-store.ts";
import type { BackupLocation } from "../repository/repository.ts";
import type { CopyLocation } from "../require-confirmation.ts";
import { judgeOldNotary } from "./judge-old-notary.ts";
import { createLocationClient, type LocationClient } from "./location-client.ts";
import { createObserver } from "./observe-location.ts";
import type { LocationAnswer } from "./process.ts";

export interface HeartbeatTimes {
  readonly intervalMs: number;
  /** After this long without a heartbeat, a notary counts as gone. */
  readonly silenceMs: number;
}

export interface WriterWatch {
  /** Sends a heartbeat; or, on an isolated copy, looks at the backup and takes over if it may. Never rejects. */
  run(): Promise<void>;
  /** A person says that no other copy runs. A closed copy takes over once it is reopened. @throws UNAVAILABLE_STORAGE */
  takeOver(): Promise<void>;
  /** While this copy is isolated, and no rehearsal: the entries that only its configured backup has. */
  getNewerBackup(): NewerCopy | undefined;
  /** The answer to the last heartbeat; undefined before the first. */
  getLastAnswer(): LocationAnswer | undefined;
  /** Call it after the last changes were backed up. */
  close(): Promise<void>;
}

export interface WriterWatchDeps {
  readonly data: string;
  readonly database?: string | undefined;
  readonly notary: Pick<Notary, "isolation" | "gate" | "origin" | "peers" | "pause" | "compareSavedCheckpoint">;
  /** Where the notary backs itself up. */
  readonly backup: BackupLocation | undefined;
  readonly times?: HeartbeatTimes | undefined;
  readonly logger: Pick<Logger, "warn" | "info">;
}

/** A copy that only serves, or is retired, backs up only on request. An isolated copy never does. */
export const writerNeeds: TaskNeeds = { activeCopy: true, outsideAccess: true };
const takeoverNeeds: TaskNeeds = { confirmedAccess: true };

/** An NFS client may show a new file only after 60 seconds. */
const defaultTimes: HeartbeatTimes = { intervalMs: 20_000, silenceMs: 90_000 };
/** What is left of the 30 seconds that service managers allow for a stop. */
const stopTimeoutMs = 2000;

export function watchWriter({
  data,
  database,
  notary,
  backup,
  times = defaultTimes,
  logger,
}: WriterWatchDeps): WriterWatch {
  const { isolation } = notary;
  const source = isolation.getState().isolated?.source;
  const ownLocation = backup && describeLocation(backup.location);
  const createClient = (location: BackupLocation, copy?: CopyLocation): LocationClient =>
    createLocationClient({ backup: location, firstOrigin: firstOriginOf(data, notary.origin), copy });
  // The restore has already compared the copy with the location that it came from.
  const ownClient = backup && createClient(backup, source?.location === ownLocation ? undefined : { data, database });
  let newerBackup: NewerCopy | undefined;
  async function lookAtOwnLocation(client: LocationClient): Promise<LocationAnswer> {
    const answer = await client.ask();
    newerBackup = answer.newerBackup ?? newerBackup;
    if (newerBackup !== undefined) await notary.compareSavedCheckpoint("The backup");
    return answer;
  }
  const sourceClient =
    source?.hasHeartbeat && source.location !== ownLocation
      ? createClient({ ...backup, location: source.location })
      : undefined;
  const observers = [
    backup &&
      ownClient &&
      createObserver(
        { ask: () => lookAtOwnLocation(ownClient) },
        { location: describeLocation(backup.location), isOwnLocation: true },
        source,
      ),
    source && sourceClient && createObserver(sourceClient, { location: source.location, isOwnLocation: false }, source),
  ];
  // Other tools have put this copy back, so only its own location can show whether the old notary sends heartbeats.
  const mustSeeBackup = source === undefined && backup !== undefined && readLastBackupTime(data) !== undefined;
  let highestTerm = 0;
  let lastAnswer: LocationAnswer | undefined;

  async function findOldNotary(): Promise<ReturnType<typeof judgeOldNotary>> {
    const looks = await Promise.all(observers.map((observe) => observe?.()));
    const observations = looks.filter((look) => look !== undefined);
    for (const { term } of observations.flatMap(({ activity }) => activity.heartbeats))
      highestTerm = Math.max(highestTerm, term);
    if (mustSeeBackup && observations.length === 0) return "unknown";
    return judgeOldNotary(observations, { ...times, expectsHeartbeat: source?.hasHeartbeat === true });
  }

  async function listen({ oldNotary }: IsolatedCopy): Promise<void> {
    const finding = oldNotary ?? (await findOldNotary());
    const isReopened =
      finding === "gone" && !notary.pause.needsNewName() && (await notary.gate.confirmMayRun(takeoverNeeds));
    await isolation.update(({ isolated, ...state }) => {
      if (isolated === undefined || isolated.oldNotary !== oldNotary) return undefined; // somebody else has decided
      if (isReopened) return { ...state, term: nextTerm(state.term, highestTerm) };
      // This lasts, so that a forgotten rehearsal does not take over while the office's machine restarts.
      const isNewRehearsal = finding === "running" && oldNotary === undefined;
      return isNewRehearsal ? { ...state, isolated: { ...isolated, oldNotary: finding } } : undefined;
    });
    const isOpenQuestion = isolation.isIsolated() && (finding === "waiting" || finding === "unknown");
    isolation.setCode(isOpenQuestion ? finding : undefined);
    if (!isolation.isIsolated()) logger.info("this copy has taken over");
  }

  async function sendHeartbeat(isStopped: boolean): Promise<void> {
    if (ownClient === undefined || !notary.gate.mayRun(writerNeeds)) return;
    lastAnswer = await ownClient.ask({ term: isolation.getState().term, isStopped });
    // After each snapshot, the other copy's heartbeat is missing for a moment.
    highestTerm = Math.max(highestTerm, lastAnswer.highestTerm ?? 0);
    isolation.setCode(highestTerm > isolation.getState().term ? "replaced" : undefined);
  }

  async function run(): Promise<void> {
    const { isolated } = isolation.getState();
    await (isolated === undefined ? sendHeartbeat(false) : listen(isolated));
  }

  const nextDelayMs = (): number => (isolation.isIsolated() ? times.intervalMs / 4 : times.intervalMs);
  const schedule = runEvery("watching the backup's writer", nextDelayMs, run, { logger });
  schedule.wake(0);
  void isolation.ended.then(() => {
    sourceClient?.close();
    schedule.wake(0);
  });

  return {
    run: schedule.run,
    getNewerBackup: () => (isolation.isIsolated() && isolation.getCode() !== "rehearsal" ? newerBackup : undefined),
    getLastAnswer: () => lastAnswer,
    async takeOver() {
      await isolation.update(({ isolated, ...state }) =>
        isolated === undefined
          ? { ...state, term: nextTerm(state.term, highestTerm), isChosen: true }
          : { ...state, isolated: { ...isolated, oldNotary: "gone" } },
      );
      // It does not wait for the schedule, whose look may hang on a share.
      const { isolated } = isolation.getState();
      if (isolated !== undefined) await listen(isolated);
    },
    async close() {
      const stopping = schedule.stop();
      const isLastWriter = !isolation.isIsolated() && (notary.peers?.status().running ?? 1) <= 1;
      if (isLastWriter)
        await withTimeout(
          stopTimeoutMs,
          stopping.then(() => sendHeartbeat(true)),
        );
      ownClient?.close();
      sourceClient?.close();
    },
  };
}
