/**
 * Moves the `access.db` that an earlier version left in a data folder into the shared database: it copies the rows,
 * then records the move in the log, and last removes the file. Each step is safe to repeat after a crash.
 */

import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/fallback";
import { hasFile, removeFile } from "../db/left-file.ts";
import { addMissingRows } from "../db/sql/rows.ts";
import type { Sql, Tables } from "../db/sql/schema.ts";
import { type Storage, storageOf } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import type { OwnState } from "../log/map/own-state.ts";
import { syncHighWaterMark } from "../log/store/high-water.ts";
import type { Notary } from "../notary/notary.ts";
import type { ActionLog } from "./record-action.ts";
import { startPrincipal } from "./recovery.ts";
import { type AccessTables, accessSchema } from "./schema.ts";
import { accessStore, toCredential } from "./sql-store.ts";
import { type Ended, readEnding, sharedEnding, stateEnding, unshared } from "./state/endings.ts";
import { type History, readHistory } from "./state/history.ts";
import { credentialOf, isSameCredential } from "./state/reader.ts";
import type { Credential } from "./store.ts";

export const hasAccessToMove = (storage: Storage): boolean => storage.isShared && hasFile(storage, accessSchema);

/**
 * Adds the file's rows to the database, in one transaction. Edited rows are copied as they are, so that the notary still
 * refuses them and the audit still finds them.
 * @returns the file's credentials that match the log
 * @throws as `openTables` and `LogState.read`
 */
export async function copyAccess(storage: Storage, shared: Tables<AccessTables>, own: OwnState): Promise<Credential[]> {
  if (!hasAccessToMove(storage)) return [];
  await using opened = new AsyncDisposableStack();
  const file = opened.adopt(await openTables(storageOf(storage.folder), accessSchema), (one) => one.close());
  const store = accessStore(file);
  const { expected } = await readHistory(store, own, true);
  const fitting: Credential[] = [];
  for (const row of await store.listCredentials()) {
    const token = expected.tokens.get(row.id);
    if (token === undefined || !isSameCredential(row, credentialOf(row.id, token, row))) continue;
    if ((await readEnding(own, `unrecorded ${row.id}`))?.hasReason(row.key) !== false) fitting.push(row);
  }
  await shared.transaction((on) => copyRows(file, on, new Set(fitting.map(({ id }) => id))));
  return fitting;
}

async function copyRows({ db: from }: Sql<AccessTables>, on: Sql<AccessTables>, fitting: Set<string>): Promise<void> {
  const { db } = on;
  const digestOf = ({ event }: { readonly event: Uint8Array }): string => encodeHex(sha256(event));
  const events = new Set((await db.selectFrom("actions").select("event").execute()).map(digestOf));
  for (const { sequence: _, ...row } of await from.selectFrom("actions").selectAll().orderBy("sequence").execute())
    if (!events.has(digestOf(row))) await db.insertInto("actions").values(row).execute();
  const stored = (await db.selectFrom("credentials").selectAll().execute()).map(toCredential);
  const known = new Map(stored.map((one) => [one.id, one]));
  for (const { place: _, ...row } of await from.selectFrom("credentials").selectAll().orderBy("place").execute()) {
    const other = known.get(row.id);
    if (other === undefined) await db.insertInto("credentials").values(row).execute();
    if (other === undefined || !fitting.has(row.id)) continue;
    // The database's row came from a copy of this folder, or was planted. So it is overwritten with the file's row,
    // except for its revocation and last use.
    const later = { revoked_at: other.revokedAt ?? row.revoked_at, last_used_at: other.lastUsedAt ?? row.last_used_at };
    await db
      .updateTable("credentials")
      .set({ ...row, ...later })
      .where("id", "=", row.id)
      .execute();
  }
  await addMissingRows(on, "sessions", ["key"], await from.selectFrom("sessions").selectAll().execute());
  await addMissingRows(on, "invitations", ["key"], await from.selectFrom("invitations").selectAll().execute());
}

/** The actions that `recordShared` has not recorded yet. Lost actions are included, so that they are still reported. */
export async function findUnshared({ actions, lost }: History, own: OwnState): Promise<Ended[]> {
  const all = actions.map(({ event }) => sharedEnding(event));
  for (const index of lost) {
    const entry = await own.log.entry(index).catch(fallbackIf(isRefusal, undefined)); // a damaged entry is lost in any case
    if (entry !== undefined) all.push(unshared(entry.statement.digest));
  }
  const unrecorded: Ended[] = [];
  for (const what of all) if ((await readEnding(own, what)) === undefined) unrecorded.push(what);
  return unrecorded;
}

/** The maximum number of moved actions that one statement lists. Each adds 64 bytes to the statement. */
const sharedAtOnce = 100;

/**
 * Records in the log that the database has the actions that came from a data folder. From then on, each notary can
 * tell that such an action was deleted, rather than left in a folder that has not started since its upgrade.
 * @throws as `ActionLog.record`
 */
export async function recordShared(history: History, own: OwnState, actions: ActionLog, now: number): Promise<void> {
  for (let left = await findUnshared(history, own); left.length > 0; ) {
    const states = left.splice(0, sharedAtOnce).map((what) => stateEnding(what, now));
    try {
      const facts = { actions: states.length };
      await actions.perform(startPrincipal, { action: "actions-shared", facts, states }, async () => {});
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      // The action is void if another notary has just recorded some of the same actions. Try again with the rest.
      const before = left.length + states.length;
      left = await findUnshared(history, own);
      if (left.length >= before) throw error;
    }
  }
}

/**
 * Removes the file, unless the database may be an older copy: the rows would be lost when the newest copy is restored.
 * @throws UNAVAILABLE_STORAGE
 */
export async function removeMovedAccess(notary: Pick<Notary, "storage" | "status" | "checkBehind">): Promise<void> {
  const { storage } = notary;
  if (!hasAccessToMove(storage) || (await notary.checkBehind()) !== undefined) return;
  await syncHighWaterMark(storage.folder.folder, notary.status.head.size);
  removeFile(storage, accessSchema);
}
