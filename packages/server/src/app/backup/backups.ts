/** The backups that a notary makes of itself, on a schedule or on request, and its trials of a restore. One runs at a time. */

import { hostname } from "node:os";
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import type { TaskGate } from "@attestry/notary/internal/notary";
import type { Notices } from "@attestry/notary/internal/notices";
import type { Peers } from "@attestry/notary/internal/peers";
import {
  type BackupState,
  describeIsolation,
  readBackupState,
  readChangeTimes,
  readLastBackupTime,
  saveBackupFailure,
  saveRestoreTrialResult,
} from "@attestry/platform/internal/folder";
import { toIsoTime, withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { BackupOptions } from "./backup-options.ts";
import { checkOutsideDataFolder } from "./check-location.ts";
import { type IncrementState, maxLagSeconds, scheduleIncrements } from "./increments/increment-schedule.ts";
import type { IncrementAnswer } from "./increments/process.ts";
import { isNewLocation } from "./known-snapshots.ts";
import type { BackupTask } from "./process.ts";
import { runInChildProcess } from "./run-in-child-process.ts";
import { type RunnerFacts, shareBackups } from "./share-backups.ts";
import { writerNeeds } from "./writer/writer-watch.ts";

export interface BackupPlan
  extends Pick<BackupOptions, "location" | "keysLocation" | "connectionString" | "bucket" | "keep" | "scratch"> {
  /** Seconds from one backup to the next; undefined: only on request. */
  readonly intervalSeconds?: number | undefined;
  /** Seconds after the notary's start before an overdue backup is made. Default 60. */
  readonly firstDelaySeconds?: number;
  /** Seconds from one increment to the next. They are written with embedded storage and `intervalSeconds`. Default 15. */
  readonly incrementSeconds?: number;
}

/** Times are RFC 3339. */
export interface BackupsState extends BackupState {
  /** Whether the settings name a location. */
  readonly isSetUp: boolean;
  /** Set while this copy may not write to the backup. */
  readonly isIsolated?: boolean;
  readonly running?: BackupTask["job"];
  /** The last backup without a problem, whoever made it. */
  readonly last?: string;
  readonly next?: string;
}

export interface Backups {
  state(): BackupsState;
  /** Learns what the other notaries of the database have done, and after a start whether increments work. Never rejects. */
  refresh(): Promise<void>;
  /** Undefined unless another notary of the database makes the backups. */
  readRunnerChangeTimes(): RunnerFacts["changeTimes"] | undefined;
  /** Why the backups fail; undefined if they do not, or if none are made. */
  failureMessage(): string | undefined;
  /**
   * Starts the job after the one that is running, unless it runs or waits already. A trial without any backup makes one first.
   * @throws CONFLICT_EXISTS when no location is set; CONFLICT_LOCKED on an isolated copy
   */
  start(job: BackupTask["job"]): Promise<BackupsState>;
  /** How far behind the backup is; undefined where no increments are written. */
  incrementState(): IncrementState | undefined;
  /** Ends the running job, which is harmless. */
  close(): Promise<void>;
  /** Call it after the notary has closed: backs up the last changes. */
  finish(): Promise<void>;
}

export interface BackupDeps {
  readonly plan: BackupPlan | undefined;
  readonly notaryOptions: Pick<BackupOptions, "data" | "database" | "passphrase">;
  readonly peers: Peers | undefined;
  readonly gate: TaskGate;
  /** Called after a failed backup, which may have saved a checkpoint that the log lacks. Never rejects. */
  onFailure(): Promise<void>;
  /** Called after each snapshot, before it counts as done. Never rejects. */
  onSnapshot(): Promise<void>;
  readonly notices: Pick<Notices, "send" | "formatTime">;
  readonly logger: Pick<Logger, "error" | "warn" | "info">;
}

/** The time until a failed backup is tried again. */
const retryDelaySeconds = 600;
/** How long the checks wait for the first increment. `attestry doctor` waits ten seconds for the checks. */
const firstIncrementWaitMs = 5000;
const now = (): number => Math.floor(Date.now() / 1000);

/** @throws USAGE for a location in the data folder */
export function createBackups({
  plan,
  notaryOptions,
  peers,
  gate,
  onSnapshot,
  onFailure,
  notices,
  logger,
}: BackupDeps): Backups {
  const { data } = notaryOptions;
  const isIsolated = (): boolean => !gate.mayRun({ outsideAccess: true });
  const shouldRunBackups = (): boolean => gate.mayRun(writerNeeds);
  for (const location of [plan?.location, plan?.keysLocation])
    if (location !== undefined) checkOutsideDataFolder(location, data, resolve);
  const queuedJobs = new Set<BackupTask["job"]>();
  let notBefore = now() + (plan?.firstDelaySeconds ?? 60);
  /** The jobs in the queue that were asked for at this notary. */
  const requestedJobs = new Set<BackupTask["job"]>();
  /** Ends the job that runs at this notary, and leaves it in the queue. */
  let runningJob: AbortController | undefined;
  /** A failure that could not be saved because the disk is full. */
  let unsavedFailure: BackupState["failure"];

  const isFollowed = plan?.intervalSeconds !== undefined && notaryOptions.database === undefined;
  let endedJobCount = 0;
  let nextRequestAt = 0;
  let haveIncrementsFailed = true; // they may have, before this start

  const readFailure = (): BackupState["failure"] => unsavedFailure ?? readBackupState(data).failure;
  async function saveFailure(failure: BackupState["failure"]): Promise<void> {
    unsavedFailure = failure;
    await saveBackupFailure(data, failure);
    unsavedFailure = undefined;
  }

  const readOwnSchedule = (): RunnerFacts["schedule"] =>
    plan?.intervalSeconds === undefined || !shouldRunBackups()
      ? undefined
      : { notBefore, intervalSeconds: plan.intervalSeconds };
  const shared =
    peers &&
    shareBackups({
      peers,
      gate,
      data,
      hasLocation: plan !== undefined,
      scratch: plan?.scratch ?? data,
      queuedJobs,
      readFailure,
      saveFailure,
      readOwnFacts: () => ({ schedule: readOwnSchedule(), changeTimes: readChangeTimes(data) }),
      isBusy: () => runningJob !== undefined,
      onExchange() {
        for (const job of requestedJobs) if (!queuedJobs.has(job)) requestedJobs.delete(job);
        endJobIfDutyMoved();
        if (runningJob === undefined && [...queuedJobs].some(mayRun)) void schedule?.run();
      },
    });
  const hasDuty = (): boolean => shared?.hasDuty() ?? true;

  /** While no notary has the duty, as when the log refuses entries, a job runs where it was asked for. */
  function mayRun(job: BackupTask["job"]): boolean {
    if (isIsolated()) return false;
    if (shared === undefined) return true;
    if (shared.isBusyElsewhere()) return false;
    return hasDuty() || (shared.readRunnerFacts() === undefined && requestedJobs.has(job));
  }

  /** After this notary was silent, another one repeats the job, and two must not write to one location. */
  function endJobIfDutyMoved(): void {
    if (shared?.readRunnerFacts() !== undefined) runningJob?.abort();
  }

  function nextBackupTime(): number | undefined {
    const times = hasDuty() ? readOwnSchedule() : shared?.readRunnerFacts()?.schedule;
    if (times === undefined) return undefined;
    const isUnused = plan !== undefined && hasDuty() && isNewLocation(data, plan.location);
    const lastBackupTime = isUnused ? 0 : (readLastBackupTime(data) ?? 0);
    // A time in the future must not stop the backups.
    return Math.max(times.notBefore, lastBackupTime > now() ? 0 : lastBackupTime + times.intervalSeconds);
  }

  async function runQueuedJobs(signal: AbortSignal): Promise<void> {
    const isDue = (): boolean => hasDuty() && now() >= (nextBackupTime() ?? Number.POSITIVE_INFINITY);
    if (isDue() || queuedJobs.size > 0) await shared?.refresh(); // another notary may just have done it
    if (isDue()) queuedJobs.add("backup");
    for (const job of queuedJobs) {
      if (plan === undefined || signal.aborted || !mayRun(job)) return;
      runningJob = new AbortController();
      try {
        await shared?.refresh();
        await runJob(plan, job, AbortSignal.any([signal, runningJob.signal]));
      } finally {
        runningJob = undefined;
        await shared?.refresh();
      }
    }
  }

  async function runJob(plan: BackupPlan, job: BackupTask["job"], signal: AbortSignal): Promise<void> {
    const lastBackupTime = readLastBackupTime(data);
    // While increments fail, only a snapshot can copy the large files.
    const defersLargeObjects = isFollowed && shouldRunBackups() && increments?.state()?.problem === undefined;
    const options = { ...plan, ...notaryOptions, isFollowed, defersLargeObjects };
    const checkTurn = async (): Promise<void> => shared?.refresh().then(endJobIfDutyMoved);
    const { problem, isFirstSnapshot } = await runInChildProcess({ job, options }, { signal, checkTurn, logger });
    if (signal.aborted) return;
    if (job === "backup" && problem === undefined) await onSnapshot();
    // Every notary shows the problem, and its paths may be the same on all their machines.
    const source = shared === undefined ? "" : `The server on ${hostname()} reports: `;
    await saveResult(job, problem && source + problem).finally(async () => {
      await shared?.refresh(); // the others learn the result before they see that the job has ended
      queuedJobs.delete(job);
    });
    endedJobCount += 1;
    if (job === "backup") void increments?.run();
    if (isFirstSnapshot && lastBackupTime !== undefined) {
      await reportEmptyLocation(plan.location, lastBackupTime);
      await saveRestoreTrialResult(data, undefined); // it was a trial of the earlier backup
    }
  }

  /** A location that this folder has no record of is filled. But if it was meant to be the old one, snapshots are lost. */
  async function reportEmptyLocation(location: string, lastBackupTime: number): Promise<void> {
    const lastTime = notices.formatTime(toIsoTime(lastBackupTime));
    const [place] = location.split("?"); // an address's query may be a secret
    const line = `${place} had no earlier snapshot, although a backup was made at ${lastTime}. It has a new one now.`;
    logger.warn(line);
    await notices.send({
      subject: "Attestry: the backup has started over",
      line,
      advice:
        "If you have changed backupTo or its disk, all is well. Otherwise find out where the older snapshots went.",
    });
  }

  async function saveResult(job: BackupTask["job"], problem: string | undefined): Promise<void> {
    const time = toIsoTime(now());
    if (job === "trial") return problem === undefined ? undefined : saveRestoreTrialResult(data, { time, problem });
    notBefore = now() + Math.min(plan?.intervalSeconds ?? 0, retryDelaySeconds);
    const failure = problem === undefined ? undefined : { time, message: problem };
    unsavedFailure = failure;
    if (failure === undefined) return logger.info("backed up");
    logger.error({ problem }, "the backup failed");
    await onFailure();
    await saveFailure(failure);
  }

  const msUntilDue = (): number =>
    Math.min(60, Math.max(1, (nextBackupTime() ?? Number.POSITIVE_INFINITY) - now())) * 1000;
  const schedule = plan && runEvery("backing up", msUntilDue, runQueuedJobs, { logger });

  const increments =
    plan && isFollowed
      ? scheduleIncrements({
          options: { ...plan, ...notaryOptions },
          intervalSeconds: plan.incrementSeconds,
          shouldRun: shouldRunBackups,
          hasBackup: () => readLastBackupTime(data) !== undefined,
          onAttempt() {
            const jobCountBefore = endedJobCount;
            return (answer) => handleIncrement(answer, endedJobCount === jobCountBefore && !queuedJobs.has("backup"));
          },
          logger,
        })
      : undefined;

  /**
   * Asks for a snapshot if increments have none to follow. If they keep failing, a snapshot may succeed, or else its
   * failure raises the alarm. Once they work again, another snapshot ends that alarm.
   */
  async function handleIncrement(answer: IncrementAnswer, mayRequestSnapshot: boolean): Promise<void> {
    let needsSnapshot = true;
    if ("failure" in answer) {
      await onFailure();
      needsSnapshot = (increments?.state()?.lagSeconds ?? Number.POSITIVE_INFINITY) > maxLagSeconds;
    } else if (!answer.needsSnapshot) {
      nextRequestAt = 0;
      needsSnapshot = haveIncrementsFailed && state().failure !== undefined;
    }
    // While a snapshot runs, its result is not known yet, so the next attempt decides.
    if (mayRequestSnapshot || "failure" in answer) haveIncrementsFailed = "failure" in answer;
    if (!needsSnapshot || !mayRequestSnapshot || now() < nextRequestAt) return;
    nextRequestAt = now() + retryDelaySeconds;
    queuedJobs.add("backup");
    void schedule?.run();
  }

  const isSetUp = (): boolean => plan !== undefined || shared?.readRunnerFacts() !== undefined;

  function state(): BackupsState {
    const [running] = queuedJobs;
    const lastBackupTime = readLastBackupTime(data);
    const next = nextBackupTime();
    return {
      isSetUp: isSetUp(),
      ...(isIsolated() && { isIsolated: true }),
      ...readBackupState(data),
      ...(unsavedFailure && { failure: unsavedFailure }),
      ...(running && { running }),
      ...(lastBackupTime !== undefined && { last: toIsoTime(lastBackupTime) }),
      ...(next !== undefined && { next: toIsoTime(next) }),
    };
  }

  return {
    state,
    async refresh() {
      await shared?.refresh();
      if (increments !== undefined && increments.state()?.lagSeconds === undefined)
        await withTimeout(firstIncrementWaitMs, increments.run());
    },
    readRunnerChangeTimes: () => shared?.readRunnerFacts()?.changeTimes,
    incrementState: () => increments?.state(),
    finish: async () => increments?.finish(),
    failureMessage: () => (isSetUp() ? readFailure()?.message : undefined),
    async start(job) {
      if (isIsolated()) throw new AttestryError("CONFLICT_LOCKED", describeIsolation("backup"));
      await shared?.refresh();
      if (!isSetUp())
        throw new AttestryError(
          "CONFLICT_EXISTS",
          'No place for backups is set. Set "backupTo" in settings.yaml, remove any "backupEvery: off", and restart.',
        );
      for (const neededJob of readLastBackupTime(data) === undefined ? (["backup", job] as const) : [job]) {
        queuedJobs.add(neededJob);
        requestedJobs.add(neededJob);
      }
      const stateAtStart = state();
      await shared?.refresh();
      void schedule?.run();
      return stateAtStart;
    },
    close: async () => schedule?.stop(),
  };
}
