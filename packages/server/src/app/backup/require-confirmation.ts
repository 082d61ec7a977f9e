/** Closes a copy that may lack withdrawals, until an administrator has confirmed it (docs/operate/restore.md). */

import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { accessSchema } from "@attestry/notary/internal/access";
import { openLogKeys } from "@attestry/notary/internal/log";
import { openRestoreNotes, openWriterNote } from "@attestry/notary/internal/notary";
import { createSharedNotes, peersSchema } from "@attestry/notary/internal/peers";
import { dataFolder, writeAdminToken } from "@attestry/platform/internal/data-folder";
import { openStorage } from "@attestry/platform/internal/db";
import {
  checkRestoreFinished,
  markAsRestored,
  nextTerm,
  readUnconfirmedRestores,
  readWriterState,
  saveUnconfirmedRestores,
  saveWriterState,
  type UnconfirmedRestore,
} from "@attestry/platform/internal/folder";
import { openTables } from "@attestry/platform/internal/sql";
import { toIsoTime } from "@attestry/platform/internal/system";
import { isDatabaseInUse } from "./database/surviving-database.ts";
import { acquireFolderLock } from "./folder-lock.ts";
import { openStoredLog } from "./stored-log.ts";

export interface CopyLocation {
  readonly data: string;
  readonly database?: string | undefined;
  readonly passphrase?: string | undefined;
}

/** Sessions, enrollment codes and sign-in links may have ended since. They are made anew rather than confirmed. */
const shortLivedTables = ["sessions", "invitations"] as const;

/**
 * A backup of an unconfirmed copy brings that copy's restores along, and they stay pending.
 * @throws USAGE_FILE, USAGE_PASSPHRASE, UNAVAILABLE_STORAGE
 */
export async function requireConfirmation(
  { data, database, passphrase }: CopyLocation,
  facts: Omit<UnconfirmedRestore, "id">,
): Promise<void> {
  const folder = dataFolder(data);
  const restore = { id: randomUUID(), ...facts };
  await saveUnconfirmedRestores(data, [...readUnconfirmedRestores(data), restore]);
  // The token that confirms must not be one that was replaced after the backup.
  await writeAdminToken(folder.adminToken);
  if (existsSync(folder.access)) clearEmbeddedTables(folder.access);
  if (database === undefined) return;
  await using resources = new AsyncDisposableStack();
  const storage = resources.adopt(await openStorage(folder, database), (resource) => resource.close());
  const access = resources.adopt(await openTables(storage, accessSchema), (resource) => resource.close());
  for (const table of shortLivedTables) await access.db.deleteFrom(table).execute();
  // Other notaries may start on the database before this folder's does.
  const { es256: signer } = await openLogKeys(folder.keys, { passphrase, create: false });
  const peers = resources.adopt(await openTables(storage, peersSchema), (resource) => resource.close());
  await peers.db.deleteFrom("peer").execute(); // no notary runs, but a lost one's row would say so for a while
  const notes = createSharedNotes(peers, { signer, keyChanges: [] });
  await openRestoreNotes(notes).write(restore.id, restore);
  await openWriterNote(notes).write(readWriterState(data));
}

/** Does not migrate the file, so that the copy can still serve for a rollback. */
function clearEmbeddedTables(path: string): void {
  using db = new DatabaseSync(path);
  for (const table of shortLivedTables)
    if (db.prepare("SELECT 1 FROM sqlite_schema WHERE name = ?").get(table)) db.exec(`DELETE FROM ${table}`);
}

const databaseInUseMessage =
  "A notary is running on this database, so nothing was changed. If that is your office, name a copy of the database in this folder's settings. Otherwise stop that notary first.";

/**
 * Treats a copy that other tools have put back like one from `restore`.
 * @returns the time of its newest entry
 * @throws CONFLICT_LOCKED while a notary runs on its folder or database; as `openStoredLog` and `requireConfirmation`
 */
export async function markAsCopied(location: CopyLocation, isRehearsal = false): Promise<string> {
  const { data, database } = location;
  checkRestoreFinished(data);
  await using log = await openStoredLog(data, database);
  using cleanup = new DisposableStack();
  cleanup.defer(acquireFolderLock(data, "The notary is running. Stop it first."));
  // A copied folder's settings still name the office's database, and marking that would close the office.
  if (database !== undefined && (await isDatabaseInUse(database)))
    throw new AttestryError("CONFLICT_LOCKED", databaseInUseMessage);
  const backupTime = toIsoTime(log.head.time);
  await markAsRestored(data, log.head.size);
  const earlier = readWriterState(data);
  const oldNotary = isRehearsal || earlier.isolated?.oldNotary === "running" ? "running" : undefined;
  await saveWriterState(data, {
    term: nextTerm(earlier.term),
    changedAt: Math.max(Date.now(), earlier.changedAt + 1),
    isolated: { origin: log.store.origin, oldNotary },
  });
  await requireConfirmation(location, { backupTime, erased: [] });
  return backupTime;
}
