/**
 * Upgrades access control. The first release logged no hash of a token's secret. Earlier versions also kept an
 * `access.db` in each data folder of a shared database: its rows are copied, then the move is recorded in the log, and
 * last the file is removed. Each step is safe to repeat after a crash.
 */

import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { fallbackIf, hasCode, isRefusal } from "@attestry/core/internal/fallback";
import {
  type AccessTables,
  type ActionLog,
  accessSchema,
  type Credential,
  createRevocationFact,
  type ExpectedToken,
  type RevocationSubject,
  readRevocationFact,
  startPrincipal,
  unsharedSubject,
  unsharedSubjectOfEvent,
} from "@attestry/notary/internal/access";
import {
  type AccessControl,
  type ActionHistory,
  createAccessStore,
  credentialRows,
  readActionHistory,
  toCredential,
} from "@attestry/notary/internal/access-store";
import { isAsExpected } from "@attestry/notary/internal/collections";
import { syncHighWaterMark } from "@attestry/notary/internal/log";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { Notary } from "@attestry/notary/internal/notary";
import {
  addMissingRows,
  createStorage,
  hasSchemaFile,
  removeSchemaFile,
  type Sql,
  type Storage,
} from "@attestry/platform/internal/db";
import { createSealCheck } from "@attestry/platform/internal/keys";
import { openTables } from "@attestry/platform/internal/sql";
import type { Logger } from "pino";

const hasAccessToMove = (storage: Storage): boolean => storage.isShared && hasSchemaFile(storage, accessSchema);

/**
 * Adds the file's rows to the database, in one transaction. Edited rows are copied as they are, so that the notary still
 * refuses them and the audit still finds them.
 * @returns the file's credentials that match the log
 * @throws as `openTables` and `LogState.read`
 */
export async function copyAccess(storage: Storage, notaryState: NotaryState): Promise<Credential[]> {
  if (!hasAccessToMove(storage)) return [];
  await using resources = new AsyncDisposableStack();
  const openAccessTables = async (target: Storage) =>
    resources.adopt(await openTables(target, accessSchema), (tables) => tables.close());
  const sharedTables = await openAccessTables(storage);
  const fileTables = await openAccessTables(createStorage(storage.folder));
  const history = await readActionHistory(createAccessStore(fileTables), notaryState, true);
  const historySources = { readHistory: async () => history, isHistoryComplete: async () => true };
  const sources = {
    notaryState,
    hasValidSeal: createSealCheck(notaryState.keys),
    tablesOf: async () => undefined,
    ...historySources,
  };
  const validCredentials: Credential[] = [];
  for (const stored of await fileTables.db.selectFrom("credentials").selectAll().execute()) {
    const expected = await credentialRows.getExpectation(stored, { stored, backup: undefined }, sources);
    if (isAsExpected({ target: stored, stored, expected })) validCredentials.push(toCredential(stored));
  }
  await sharedTables.transaction((tx) => copyRows(fileTables, tx, new Set(validCredentials.map(({ id }) => id))));
  return validCredentials;
}

export interface AccessUpgradeDeps {
  readonly access: AccessControl;
  readonly notary: Notary;
  /** What `copyAccess` returned. The database's copies of these rows may have been edited. */
  readonly movedCredentials: readonly Credential[];
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

/**
 * Returns what records the rest of the upgrade, to be called as `Access.start` is; undefined if nothing is left.
 * @throws as `LogState.read`
 */
export async function findAccessUpgrade(deps: AccessUpgradeDeps): Promise<(() => Promise<void>) | undefined> {
  const { access, notary, now, logger } = deps;
  const { sources, actions } = access;
  const { storage, readHistory } = sources;
  const initialHistory = await readHistory().catch(fallbackIf(hasCode("FATAL_CORRUPT"), undefined)); // access has logged that
  const hasUnshared =
    initialHistory && storage.isShared && (await findUnsharedActions(initialHistory, sources.notaryState)).length > 0;
  const hasUnhashedTokens =
    initialHistory && (await findUnhashedTokens(initialHistory, sources.notaryState)).length > 0;
  if (!hasUnshared && !hasUnhashedTokens && !hasAccessToMove(storage)) return undefined;
  return async () => {
    try {
      if (!(await notary.gate.confirmMayRun({ completeLog: true }))) return;
      await backfillTokenHashes(deps);
      if (storage.isShared) await logSharedActions(await readHistory(), sources.notaryState, actions, now());
      await removeMovedAccess(notary);
    } catch (err) {
      logger.error({ err }, "the upgrade of tokens and actions is not finished; the next start continues it");
    }
  };
}

/** Logs the hash that is in the row of each token of the first release, so that nobody can replace it from now on. */
async function backfillTokenHashes({ access, movedCredentials, now }: AccessUpgradeDeps): Promise<void> {
  const { sources, credentials, actions } = access;
  for (const [id, { kind, name }] of await findUnhashedTokens(await sources.readHistory(), sources.notaryState)) {
    const key = [...movedCredentials, ...(await credentials.list())].find((row) => row.id === id)?.key ?? "";
    const statedFacts = [createRevocationFact(`unrecorded ${id}`, now(), key)];
    await actions.perform(startPrincipal, {
      action: "token-adopted",
      facts: { id, kind, name },
      details: { key },
      statedFacts,
    });
  }
}

async function findUnhashedTokens(
  { expectedSettings }: ActionHistory,
  notaryState: NotaryState,
): Promise<[string, ExpectedToken][]> {
  const unhashedTokens: [string, ExpectedToken][] = [];
  for (const [id, token] of expectedSettings.tokens)
    if (
      token.key === undefined &&
      token.revokedAtEntry === undefined &&
      !(await readRevocationFact(notaryState, `unrecorded ${id}`))
    )
      unhashedTokens.push([id, token]);
  return unhashedTokens;
}

async function copyRows(
  { db: fileDb }: Sql<AccessTables>,
  tx: Sql<AccessTables>,
  validIds: Set<string>,
): Promise<void> {
  const { db } = tx;
  const digestOf = ({ event }: { readonly event: Uint8Array }): string => encodeHex(sha256(event));
  const events = new Set((await db.selectFrom("actions").select("event").execute()).map(digestOf));
  for (const { sequence: _, ...row } of await fileDb.selectFrom("actions").selectAll().orderBy("sequence").execute())
    if (!events.has(digestOf(row))) await db.insertInto("actions").values(row).execute();
  const stored = (await db.selectFrom("credentials").selectAll().execute()).map(toCredential);
  const storedById = new Map(stored.map((credential) => [credential.id, credential]));
  for (const { place: _, ...row } of await fileDb.selectFrom("credentials").selectAll().orderBy("place").execute()) {
    const existing = storedById.get(row.id);
    if (existing === undefined) await db.insertInto("credentials").values(row).execute();
    if (existing === undefined || !validIds.has(row.id)) continue;
    // The database's row came from a copy of this folder, or was planted. So it is overwritten with the file's row,
    // except for its revocation and last use.
    const preservedColumns = {
      revoked_at: existing.revokedAt ?? row.revoked_at,
      last_used_at: existing.lastUsedAt ?? row.last_used_at,
    };
    await db
      .updateTable("credentials")
      .set({ ...row, ...preservedColumns })
      .where("id", "=", row.id)
      .execute();
  }
  await addMissingRows(tx, "people", ["id"], await fileDb.selectFrom("people").selectAll().execute());
  await addMissingRows(tx, "sessions", ["key"], await fileDb.selectFrom("sessions").selectAll().execute());
  await addMissingRows(tx, "invitations", ["key"], await fileDb.selectFrom("invitations").selectAll().execute());
}

/** The actions that `logSharedActions` has not recorded yet. Lost actions are included, so that they are still reported. */
async function findUnsharedActions(
  { actions, lostEntries }: ActionHistory,
  notaryState: NotaryState,
): Promise<RevocationSubject[]> {
  const subjects = actions.map(({ event }) => unsharedSubjectOfEvent(event));
  for (const index of lostEntries) {
    const entry = await notaryState.log.readEntry(index).catch(fallbackIf(isRefusal, undefined)); // a damaged entry is lost in any case
    if (entry !== undefined) subjects.push(unsharedSubject(entry.statement.digest));
  }
  const unrecorded: RevocationSubject[] = [];
  for (const subject of subjects)
    if ((await readRevocationFact(notaryState, subject)) === undefined) unrecorded.push(subject);
  return unrecorded;
}

/** The maximum number of moved actions that one statement lists. Each adds 64 bytes to the statement. */
const sharedBatchSize = 100;

/**
 * Records in the log that the database has the actions that came from a data folder. From then on, each notary can
 * tell that such an action was deleted, rather than left in a folder that has not started since its upgrade.
 * @throws as `ActionLog.record`
 */
async function logSharedActions(
  history: ActionHistory,
  notaryState: NotaryState,
  actions: ActionLog,
  now: number,
): Promise<void> {
  for (let remaining = await findUnsharedActions(history, notaryState); remaining.length > 0;) {
    const statedFacts = remaining.splice(0, sharedBatchSize).map((subject) => createRevocationFact(subject, now));
    try {
      const facts = { actions: statedFacts.length };
      await actions.perform(startPrincipal, { action: "actions-shared", facts, statedFacts });
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      // The action is void if another notary has just recorded some of the same actions. Try again with the rest.
      const countBefore = remaining.length + statedFacts.length;
      remaining = await findUnsharedActions(history, notaryState);
      if (remaining.length >= countBefore) throw error;
    }
  }
}

/**
 * Removes the file, unless the database may be an older copy: the rows would be lost when the newest copy is restored.
 * @throws UNAVAILABLE_STORAGE
 */
export async function removeMovedAccess(notary: Pick<Notary, "storage" | "status" | "gate">): Promise<void> {
  const { storage } = notary;
  if (!hasAccessToMove(storage) || !(await notary.gate.confirmMayRun({ completeLog: true }))) return;
  await syncHighWaterMark(storage.folder.folder, notary.status.head.size);
  removeSchemaFile(storage, accessSchema);
}
