/** Lets a restored data folder go on with the database that has outlived its server. */
import { AttestryError, decodeHex, isAttestryError } from "@attestry/core";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { type Database, openSharedDatabase } from "@attestry/platform/internal/db";
import { hasRunningNotary, readLastBeatTime } from "@attestry/platform/internal/sql";
import { toIsoTime } from "@attestry/platform/internal/system";
import { pullSharedKeys } from "../../keys/shared/shared-keys.ts";
import type { Snapshot } from "../repository/snapshot.ts";
import { openStoredLog } from "../stored-log.ts";
import { removeSharedFiles } from "./copy-tables.ts";

export interface DatabaseState {
  readonly treeSize: number;
  /** Of its newest entry, in ISO 8601. */
  readonly time: string;
  /** Whether the server was still using it at its last heartbeat in the backup. An earlier dump was not. */
  readonly isCurrent: boolean;
}

/** How much later than its last heartbeat in the database a server may write one to the backup, in milliseconds. */
const maxDelayMs = { running: 3000, stopped: 30_000 };

/** @param reason why the restore cannot go on with that log */
export function databaseInUseError(reason: string): AttestryError {
  return new AttestryError("CONFLICT_EXISTS", `The database has a log already. ${reason} Restore into an empty one.`);
}

/** Whether a server has recently shown in the database that it runs. */
export const isDatabaseInUse = (url: string): Promise<boolean> => ask(url, hasRunningNotary);

async function ask<Answer>(url: string, question: (database: Database) => Promise<Answer>): Promise<Answer> {
  await using resources = new AsyncDisposableStack();
  return await question(resources.adopt(await openSharedDatabase(url), (resource) => resource.close()));
}

/**
 * Drops the snapshot's tables from the folder, and takes any newer keys from the database, which it only reads.
 * @param lastHeartbeat the newest one in the backup
 * @throws CONFLICT_EXISTS unless the database has all entries of the snapshot
 */
export async function adoptDatabase(
  {
    data,
    database,
    passphrase,
  }: { readonly data: string; readonly database: string; readonly passphrase?: string | undefined },
  { origin, treeSize, rootHash }: Snapshot,
  lastHeartbeat: { readonly time: number; readonly isStopped: boolean } | undefined,
): Promise<DatabaseState> {
  removeSharedFiles(data);
  await using log = await pullSharedKeys({ folder: dataFolder(data), database, passphrase })
    .then(() => openStoredLog(data, database))
    .catch((error: unknown) => {
      throw isAttestryError(error) ? databaseInUseError(`The backup's keys do not open it: ${error.message}`) : error;
    });

  if (log.store.origin !== origin)
    throw databaseInUseError(`It is ${log.store.origin}, and the backup is of ${origin}.`);
  if (!(await log.hasHead({ size: treeSize, rootHash: decodeHex(rootHash) })))
    throw databaseInUseError("It lacks entries that the backup has.");

  const delayMs = (lastHeartbeat?.time ?? Number.POSITIVE_INFINITY) - (await ask(database, readLastBeatTime));
  const isCurrent = delayMs <= maxDelayMs[lastHeartbeat?.isStopped ? "stopped" : "running"];
  return { treeSize: log.head.size, time: toIsoTime(log.head.time), isCurrent };
}
