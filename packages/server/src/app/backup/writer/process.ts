/**
 * The process that writes a notary's heartbeats, and reads those of others. The notary itself never touches a backup's
 * location, since a share may hang. The processes that back up may be busy for hours.
 */
import { statfs } from "node:fs/promises";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { routeRequests } from "@attestry/platform/internal/process-proxy";
import type { NewerCopy } from "../newer-copies.ts";
import type { BackupStore } from "../repository/backup-store.ts";
import { isRemoteLocation, openBackupStore } from "../repository/open-backup-store.ts";
import type { BackupLocation } from "../repository/repository.ts";
import type { CopyLocation } from "../require-confirmation.ts";
import { type Activity, createHeartbeatWriter, type HeartbeatWriter, readActivity } from "./heartbeats.ts";

/** All tasks of one process have the same `backup` and `firstOrigin`. The next is sent after the answer to this one. */
export interface LocationTask {
  readonly backup: BackupLocation;
  readonly firstOrigin: string;
  /** A copy that a reading task also compares with the backup. */
  readonly copy?: CopyLocation | undefined;
  /** Without it, the task only reads. */
  readonly heartbeat?: { readonly term: number; readonly isStopped: boolean };
}

export interface DiskSpace {
  readonly path: string;
  readonly bavail: number;
  readonly blocks: number;
  readonly bsize: number;
}

export interface LocationAnswer {
  readonly activity?: Activity | undefined;
  readonly newerBackup?: NewerCopy | undefined;
  readonly highestTerm?: number;
  /** Of the backup's folders that exist. */
  readonly disks?: readonly DiskSpace[];
  readonly failure?: string;
}

let store: BackupStore | undefined;
let writer: HeartbeatWriter | undefined;
let compared: { readonly activityId: string; readonly newerBackup: NewerCopy | undefined } | undefined;
const toFailure = ({ message }: Error): LocationAnswer => ({ failure: message });

async function readLocation(store: BackupStore, { backup, firstOrigin, copy }: LocationTask): Promise<LocationAnswer> {
  const activity = await readActivity(store, firstOrigin);
  if (copy !== undefined && activity !== undefined && activity.id !== compared?.activityId) {
    const { findNewerBackup } = await import("../newer-copies.ts"); // a writer's process never needs its libraries
    compared = { activityId: activity.id, newerBackup: await findNewerBackup(copy, backup) };
  }
  return { activity, newerBackup: compared?.newerBackup, disks: await measureDisks({ location: backup.location }) };
}

async function runTask(task: LocationTask): Promise<LocationAnswer> {
  const { backup, firstOrigin, heartbeat } = task;
  store ??= await openBackupStore(backup.location, backup);
  if (heartbeat === undefined) return readLocation(store, task);
  writer ??= createHeartbeatWriter(store, backup.location, firstOrigin);
  const writing = writer.write(heartbeat.term, heartbeat.isStopped);
  return { ...(await writing.then((highestTerm) => ({ highestTerm }), toFailure)), disks: await measureDisks(backup) };
}

async function measureDisks({ location, keysLocation = location }: BackupLocation): Promise<DiskSpace[]> {
  const disks: DiskSpace[] = [];
  for (const path of new Set([location, keysLocation])) {
    const stats = isRemoteLocation(path) ? undefined : await statfs(path).catch(fallbackIf(isMissing, undefined));
    if (stats !== undefined) disks.push({ path, bavail: stats.bavail, blocks: stats.blocks, bsize: stats.bsize });
  }
  return disks;
}

// A terminal and some service managers signal all of the notary's processes, but this one must write the last heartbeat.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
// The notary has ended. An exit would wait for a thread that hangs on a share.
process.once("disconnect", () => process.kill(process.pid, "SIGKILL"));
routeRequests();
process.on("message", (task: LocationTask) => {
  void runTask(task)
    .catch(toFailure)
    .then((answer) => process.send?.(answer));
});
