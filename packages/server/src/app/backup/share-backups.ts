/** Makes the backups of a database one matter for all its notaries: one of them runs the jobs, and each tells the same. */
import type { TaskGate } from "@attestry/notary/internal/notary";
import { exchangeNow, type Peers, type SharedField, shareFields } from "@attestry/notary/internal/peers";
import {
  type BackupState,
  hasRoom,
  type LockState,
  readBackupState,
  readLastBackupTime,
  readLockState,
  saveLockState,
  saveRestoreTrialResult,
  writeLastBackupTime,
} from "@attestry/platform/internal/folder";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { BackupTask } from "./process.ts";

/** What only the notary that makes the backups knows. Times are seconds of Unix time. */
export interface RunnerFacts {
  /** No scheduled backup begins before `notBefore`. */
  readonly schedule?: { readonly notBefore: number; readonly intervalSeconds: number } | undefined;
  /** When each file of its folder that cannot be made again was last changed, by its path. */
  readonly changeTimes: Readonly<Record<string, number>>;
}

export interface SharedBackups {
  /**
   * Whether the backups fall to this notary. They fall to the oldest that has a location, which is usually the leader.
   * A notary whose disk is full gets them only if no other notary has room.
   */
  hasDuty(): boolean;
  /** Undefined at the notary that has the duty, and while none has it. */
  readRunnerFacts(): RunnerFacts | undefined;
  /** Whether another notary is at work on a job, as one may be that has just lost the duty. */
  isBusyElsewhere(): boolean;
  /** Exchanges all changes now. Never rejects. */
  refresh(): Promise<void>;
}

export interface ShareBackupsDeps {
  readonly gate: TaskGate;
  readonly peers: Peers;
  readonly data: string;
  readonly hasLocation: boolean;
  /** The folder in which a job makes its temporary copy. */
  readonly scratch: string;
  /**
   * A job stays in this queue until it has ended, so the next notary with the duty repeats a job that was interrupted.
   */
  readonly queuedJobs: Set<BackupTask["job"]>;
  readFailure(): BackupState["failure"];
  saveFailure(failure: BackupState["failure"]): Promise<void>;
  readOwnFacts(): RunnerFacts;
  isBusy(): boolean;
  /** Called after each exchange that a heartbeat has brought. */
  onExchange(): void;
}

interface Published {
  readonly isBusy: boolean;
  readonly facts?: RunnerFacts;
}

/** The name of the duty, of the topic and of the note. */
const name = "backups";

export function shareBackups(deps: ShareBackupsDeps): SharedBackups {
  const { peers, data, queuedJobs } = deps;
  const hasDuty = (): boolean => deps.gate.mayRun({ duty: name });
  const readOthers = (): Published[] => peers.readPublished<Published>(name);
  const msOf = (result: { readonly time: string } | undefined): number => Date.parse(result?.time ?? "") || 0;
  const last: SharedField<number> = {
    read: () => readLastBackupTime(data),
    write: (time) => writeLastBackupTime(data, time === undefined ? undefined : toIsoTime(time)),
    changedAtMs: () => (readLastBackupTime(data) ?? 0) * 1000,
  };
  const failure: SharedField<NonNullable<BackupState["failure"]>> = {
    read: deps.readFailure,
    write: deps.saveFailure,
    changedAtMs: () => msOf(deps.readFailure()) || last.changedAtMs(), // a backup ends the failure
  };
  const trial: SharedField<NonNullable<BackupState["trial"]>> = {
    read: () => readBackupState(data).trial,
    write: (result) => saveRestoreTrialResult(data, result),
    changedAtMs: () => msOf(readBackupState(data).trial),
  };
  const locks: SharedField<LockState> = {
    read: () => readLockState(data),
    write: (state) => saveLockState(data, state),
    changedAtMs: last.changedAtMs,
  };
  const isQueued = (job: BackupTask["job"]): SharedField<boolean> => ({
    read: () => queuedJobs.has(job),
    write: (value) => (value ? queuedJobs.add(job) : queuedJobs.delete(job)),
    changedAtMs: () => 0,
  });
  // The queue's fields are written first, so that a full disk does not keep a notary from following the queue.
  const fields = { isBackupQueued: isQueued("backup"), isTrialQueued: isQueued("trial"), failure, locks, last, trial };
  const exchange = shareFields(peers.notes, name, fields);

  const isBusyElsewhere = (): boolean => readOthers().some(({ isBusy }) => isBusy);
  let isDiskFull = false;
  async function measureDisk(): Promise<void> {
    // harmless: probe; a job creates the folder, or reports why it cannot
    const isFull = !(await hasRoom(deps.scratch).catch(() => true));
    // A job's own copy may fill the disk, and a job ends when the duty moves. So the duty moves only between jobs.
    if (!deps.isBusy() && !isBusyElsewhere()) isDiskFull = isFull;
  }
  if (deps.hasLocation) {
    peers.offerDuty(name, { isLastResort: () => isDiskFull });
    peers.onHeartbeat(measureDisk);
  }
  peers.publish(name, (): Published => ({ isBusy: deps.isBusy(), ...(hasDuty() && { facts: deps.readOwnFacts() }) }));
  peers.onHeartbeat(() => exchange().finally(deps.onExchange));
  return {
    hasDuty,
    readRunnerFacts: () => (hasDuty() ? undefined : readOthers().find(({ facts }) => facts !== undefined)?.facts),
    isBusyElsewhere,
    refresh: () => exchangeNow(peers.sendHeartbeat().then(exchange)),
  };
}
