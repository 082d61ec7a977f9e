/**
 * Upgrades access control. The first release logged no hash of a token's secret. Earlier versions also kept an
 * `access.db` in each data folder of a shared database: its rows are copied, then the move is recorded in the log, and
 * last the file is removed. Each step is safe to repeat after a crash.
 */

import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { fallbackIf, hasCode, isRefusal } from "@attestry/core/internal/fallback";
import type { Logger } from "pino";
import type { Access } from "../../access/access.ts";
import { startPrincipal } from "../../access/action-event.ts";
import { credentialRows } from "../../access/collections/credentials.ts";
import type { ActionLog } from "../../access/record-action.ts";
import { type AccessTables, accessSchema } from "../../access/schema.ts";
import { accessStore, toCredential } from "../../access/sql-store.ts";
import { type Ended, readEnding, sharedEnding, stateEnding, unshared } from "../../access/state/endings.ts";
import type { ExpectedToken } from "../../access/state/expected.ts";
import { type History, readHistory } from "../../access/state/history.ts";
import type { Credential } from "../../access/store.ts";
import { addMissingRows } from "../../db/sql/rows.ts";
import type { Sql } from "../../db/sql/schema.ts";
import { type Storage, storageOf } from "../../db/storage.ts";
import { openTables } from "../../db/tables.ts";
import { createSealCheck } from "../../keys/seal.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import { fits } from "../../log/state/compare.ts";
import { syncHighWaterMark } from "../../log/store/high-water.ts";
import type { Notary } from "../../notary/notary.ts";
import { hasFile, removeFile } from "./left-files.ts";

const hasAccessToMove = (storage: Storage): boolean => storage.isShared && hasFile(storage, accessSchema);

/**
 * Adds the file's rows to the database, in one transaction. Edited rows are copied as they are, so that the notary still
 * refuses them and the audit still finds them.
 * @returns the file's credentials that match the log
 * @throws as `openTables` and `LogState.read`
 */
export async function copyAccess(storage: Storage, own: OwnState): Promise<Credential[]> {
  if (!hasAccessToMove(storage)) return [];
  await using opened = new AsyncDisposableStack();
  const open = async (at: Storage) => opened.adopt(await openTables(at, accessSchema), (one) => one.close());
  const [shared, file] = [await open(storage), await open(storageOf(storage.folder))];
  const history = await readHistory(accessStore(file), own, true);
  const known = { history: async () => history, isWhole: async () => true };
  const sources = { own, isSealed: createSealCheck(own.keys), tables: async () => undefined, ...known };
  const fitting: Credential[] = [];
  for (const stored of await file.db.selectFrom("credentials").selectAll().execute()) {
    const expected = await credentialRows.expect(stored, { stored, older: undefined }, sources);
    if (fits({ wanted: stored, stored, expected })) fitting.push(toCredential(stored));
  }
  await shared.transaction((on) => copyRows(file, on, new Set(fitting.map(({ id }) => id))));
  return fitting;
}

export interface AccessUpgradeParts {
  readonly access: Access;
  readonly notary: Notary;
  /** What `copyAccess` returned. The database's copies of these rows may have been edited. */
  readonly moved: readonly Credential[];
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

/**
 * Returns what records the rest of the upgrade, to be called as `Access.start` is; undefined if nothing is left.
 * @throws as `LogState.read`
 */
export async function findAccessUpgrade(parts: AccessUpgradeParts): Promise<(() => Promise<void>) | undefined> {
  const { access, notary, now, logger } = parts;
  const { sources, actions } = access;
  const { storage, history } = sources;
  const first = await history().catch(fallbackIf(hasCode("FATAL_CORRUPT"), undefined)); // access has logged that
  const hasUnshared = first && storage.isShared && (await findUnshared(first, sources.own)).length > 0;
  const hasUnadopted = first && (await findUnadopted(first, sources.own)).length > 0;
  if (!hasUnshared && !hasUnadopted && !hasAccessToMove(storage)) return undefined;
  return async () => {
    try {
      if ((await notary.checkBehind()) !== undefined) return;
      await adoptTokens(parts);
      if (storage.isShared) await recordShared(await history(), sources.own, actions, now());
      await removeMovedAccess(notary);
    } catch (err) {
      logger.error({ err }, "the upgrade of tokens and actions is not finished; the next start continues it");
    }
  };
}

/** Logs the hash that is in the row of each token of the first release, so that nobody can replace it from now on. */
async function adoptTokens({ access, moved, now }: AccessUpgradeParts): Promise<void> {
  const { sources, credentials, actions } = access;
  for (const [id, { kind, name }] of await findUnadopted(await sources.history(), sources.own)) {
    const key = [...moved, ...(await credentials.list())].find((row) => row.id === id)?.key ?? "";
    const states = [stateEnding(`unrecorded ${id}`, now(), key)];
    await actions.perform(startPrincipal, {
      action: "token-adopted",
      facts: { id, kind, name },
      details: { key },
      states,
    });
  }
}

async function findUnadopted({ expected }: History, own: OwnState): Promise<[string, ExpectedToken][]> {
  const found: [string, ExpectedToken][] = [];
  for (const [id, token] of expected.tokens)
    if (token.key === undefined && token.revokedBy === undefined && !(await readEnding(own, `unrecorded ${id}`)))
      found.push([id, token]);
  return found;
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
  await addMissingRows(on, "people", ["id"], await from.selectFrom("people").selectAll().execute());
  await addMissingRows(on, "sessions", ["key"], await from.selectFrom("sessions").selectAll().execute());
  await addMissingRows(on, "invitations", ["key"], await from.selectFrom("invitations").selectAll().execute());
}

/** The actions that `recordShared` has not recorded yet. Lost actions are included, so that they are still reported. */
async function findUnshared({ actions, lost }: History, own: OwnState): Promise<Ended[]> {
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
async function recordShared(history: History, own: OwnState, actions: ActionLog, now: number): Promise<void> {
  for (let left = await findUnshared(history, own); left.length > 0; ) {
    const states = left.splice(0, sharedAtOnce).map((what) => stateEnding(what, now));
    try {
      const facts = { actions: states.length };
      await actions.perform(startPrincipal, { action: "actions-shared", facts, states });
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
