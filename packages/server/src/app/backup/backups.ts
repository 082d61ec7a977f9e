/** The backups that a notary makes of itself, on a schedule or on request, and its trials of a restore. One runs at a time. */
import { type ChildProcess, fork } from "node:child_process";
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import type { Logger } from "pino";
import type { Notices } from "../../access/notices/notices.ts";
import {
  type BackupState,
  readBackupState,
  saveBackupFailure,
  saveRestoreTrialResult,
} from "../../platform/folder/backup-state.ts";
import { readLastBackupTime } from "../../platform/folder/last-backup.ts";
import { toIsoTime } from "../../platform/system/iso-time.ts";
import { lowerPriority } from "../../platform/system/priority.ts";
import type { BackupOptions } from "./backup-options.ts";
import { checkOutsideDataFolder } from "./check-location.ts";
import { type IncrementState, maxLagSeconds, scheduleIncrements } from "./increments/increment-schedule.ts";
import type { IncrementAnswer } from "./increments/process.ts";
import type { BackupTask, BackupTaskResult } from "./process.ts";

export interface BackupPlan
  extends Pick<BackupOptions, "location" | "keysLocation" | "connectionString" | "keep" | "scratch"> {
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
  readonly running?: BackupTask["job"];
  /** The last backup without a problem, whoever made it. */
  readonly last?: string;
  readonly next?: string;
}

export interface Backups {
  state(): BackupsState;
  /** Why the backups fail; undefined if they do not, or if none are made. */
  failureMessage(): string | undefined;
  /**
   * Starts the job after the one that is running, unless it runs or waits already. A trial without any backup makes one first.
   * @throws CONFLICT_EXISTS when no location is set
   */
  start(job: BackupTask["job"]): BackupsState;
  /** How far behind the backup is; undefined where no increments are written, or before the first one. */
  incrementState(): IncrementState | undefined;
  /** Ends the running job, which is harmless. */
  close(): Promise<void>;
  /** Call it after the notary has closed: backs up the last changes, and leaves the proof of a clean stop. */
  finish(): Promise<void>;
}

export interface BackupDeps {
  readonly plan: BackupPlan | undefined;
  readonly notaryOptions: Pick<BackupOptions, "data" | "database" | "passphrase">;
  /** False for a copy that only serves, and among the notaries of a database for all but the leader. */
  shouldRunBackups(): boolean;
  /** Called after a failed backup, which may have saved a checkpoint that the log lacks. Never rejects. */
  onFailure(): Promise<void>;
  readonly notices: Pick<Notices, "send" | "formatTime">;
  readonly logger: Pick<Logger, "error" | "warn" | "info">;
}

/** The time until a failed backup is tried again. */
const retryDelaySeconds = 600;
/** The time after which a job that hangs, as on a lost share, counts as failed. */
const jobTimeoutSeconds = 86_400;
const weekSeconds = 7 * 86_400;
const now = (): number => Math.floor(Date.now() / 1000);

/** @throws USAGE for a location in the data folder */
export function createBackups({
  plan,
  notaryOptions,
  shouldRunBackups,
  onFailure,
  notices,
  logger,
}: BackupDeps): Backups {
  const { data } = notaryOptions;
  for (const location of [plan?.location, plan?.keysLocation])
    if (location !== undefined) checkOutsideDataFolder(location, data);
  const queuedJobs = new Set<BackupTask["job"]>();
  let notBefore = now() + (plan?.firstDelaySeconds ?? 60);
  let child: ChildProcess | undefined;
  /** A failure that could not be saved because the disk is full. */
  let unsavedFailure: BackupState["failure"];

  const isFollowed = plan?.intervalSeconds !== undefined && notaryOptions.database === undefined;
  let endedJobCount = 0;
  let nextRequestAt = 0;
  let haveIncrementsFailed = true; // they may have, before this start

  function nextBackupTime(): number | undefined {
    if (plan?.intervalSeconds === undefined || !shouldRunBackups()) return undefined;
    const lastBackupTime = readLastBackupTime(data) ?? 0;
    return Math.max(notBefore, lastBackupTime > now() ? 0 : lastBackupTime + plan.intervalSeconds); // a time in the future must not stop the backups
  }

  async function runQueuedJobs(signal: AbortSignal): Promise<void> {
    if (now() >= (nextBackupTime() ?? Number.POSITIVE_INFINITY)) queuedJobs.add("backup");
    for (const job of queuedJobs) {
      if (plan === undefined || signal.aborted) return;
      const lastBackupTime = readLastBackupTime(data);
      // Once a week, what earlier backups wrote is read again, and replaced if it has decayed.
      const reread = Math.floor((lastBackupTime ?? now()) / weekSeconds) !== Math.floor(now() / weekSeconds);
      const { problem, isFirstSnapshot } = await runInChildProcess({
        job,
        options: { ...plan, ...notaryOptions, reread, isFollowed },
      });
      if (!signal.aborted) await saveResult(job, problem).finally(() => queuedJobs.delete(job));
      endedJobCount += 1;
      if (job === "backup") increments?.run();
      if (isFirstSnapshot && lastBackupTime !== undefined) {
        await reportEmptyLocation(plan.location, lastBackupTime);
        await saveRestoreTrialResult(data, undefined); // it was a trial of the earlier backup
      }
    }
  }

  /** A location that this folder has no record of is filled. But if it was meant to be the old one, snapshots are lost. */
  async function reportEmptyLocation(location: string, lastBackupTime: number): Promise<void> {
    const lastTime = notices.formatTime(toIsoTime(lastBackupTime));
    const [place] = location.split("?"); // an address's query may be a secret
    const line = `${place} had no earlier snapshot, although a backup was made at ${lastTime}. It has a new one now.`;
    logger.warn(line);
    await notices.send({
      subject: "Attestry: the backup has begun anew",
      line,
      advice:
        "If you have changed backupTo or its disk, all is well. Otherwise find out where the older snapshots went.",
    });
  }

  async function saveResult(job: BackupTask["job"], problem: string | undefined): Promise<void> {
    const time = toIsoTime(now());
    if (job === "trial") return problem === undefined ? undefined : saveRestoreTrialResult(data, { time, problem });
    notBefore = now() + Math.min(plan?.intervalSeconds ?? 0, retryDelaySeconds);
    unsavedFailure = problem === undefined ? undefined : { time, message: problem };
    if (unsavedFailure === undefined) return logger.info("backed up");
    logger.error({ problem }, "the backup failed");
    await onFailure();
    await saveBackupFailure(data, unsavedFailure);
    unsavedFailure = undefined;
  }

  function runInChildProcess(task: BackupTask): Promise<BackupTaskResult> {
    const worker = fork(new URL("./process.ts", import.meta.url), {
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      execArgv: [],
      serialization: "advanced",
    });
    child = worker;
    worker.stderr?.on("data", (text: Buffer) => logger.error({ text: String(text) }, task.job));
    if (worker.pid !== undefined) lowerPriority(worker.pid);
    const { promise, resolve } = Promise.withResolvers<BackupTaskResult>();
    const timer = setTimeout(() => {
      worker.kill("SIGKILL");
      resolve({ problem: "It did not end within a day. Check that the backup's storage answers." });
    }, jobTimeoutSeconds * 1000);
    let result: BackupTaskResult = { problem: "Its process ended early. The notary's log may say why." };
    worker.once("message", (message: BackupTaskResult) => {
      result = message;
    });
    worker.on("error", ({ message }) => resolve({ problem: `Its process failed: ${message}` }));
    worker.once("close", () => resolve(result));
    worker.send(task);
    return promise.finally(() => clearTimeout(timer));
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
      needsSnapshot = (increments?.state()?.lagSeconds ?? 0) > maxLagSeconds;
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

  function state(): BackupsState {
    const [running] = queuedJobs;
    const lastBackupTime = readLastBackupTime(data);
    const next = nextBackupTime();
    return {
      isSetUp: plan !== undefined,
      ...readBackupState(data),
      ...(unsavedFailure && { failure: unsavedFailure }),
      ...(running && { running }),
      ...(lastBackupTime !== undefined && { last: toIsoTime(lastBackupTime) }),
      ...(next !== undefined && { next: toIsoTime(next) }),
    };
  }

  return {
    state,
    incrementState: () => increments?.state(),
    finish: async () => increments?.finish(),
    failureMessage: () => plan && state().failure?.message,
    start(job) {
      if (schedule === undefined)
        throw new AttestryError(
          "CONFLICT_EXISTS",
          'No place for backups is set. Set "backupTo" in settings.yaml, and restart.',
        );
      if (readLastBackupTime(data) === undefined) queuedJobs.add("backup");
      queuedJobs.add(job);
      void schedule.run();
      return state();
    },
    async close() {
      const stopping = schedule?.stop();
      child?.kill("SIGKILL");
      await stopping;
    },
  };
}
