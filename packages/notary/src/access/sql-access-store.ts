/** The `AccessStore` in `access.db` or in a shared database; every write is durable before it resolves. */

import type { Sql, Tables } from "@attestry/platform/internal/db";
import { limitRows } from "@attestry/platform/internal/sql";
import type { AccessRow, AccessTables } from "./access-schema.ts";
import type { AccessStore, Credential, StoredAction, StoredSession } from "./access-store.ts";
import { isRole, type Role } from "./roles.ts";

/** Builds the store on open tables. Closing the store closes them. */
export function createAccessStore(tables: Tables<AccessTables>): AccessStore {
  const { db, dialect, close } = tables;
  const credentials = db.selectFrom("credentials").selectAll();
  return {
    ...createActionMethods(tables),
    close,
    findCredential(kind, key) {
      const query = credentials.where("kind", "=", kind).where("key", "=", key);
      return limitRows(dialect, query.orderBy("place", "desc"), 1).executeTakeFirst();
    },
    listCredentials: async () => (await credentials.orderBy("place").execute()).map(toCredential),
    async touchCredential(id, usedAt) {
      await db.updateTable("credentials").set({ last_used_at: usedAt }).where("id", "=", id).execute();
    },
    listSessions: async () => (await db.selectFrom("sessions").selectAll().execute()).map(toSession),
    removeSession: async (key) => void (await db.deleteFrom("sessions").where("key", "=", key).execute()),
    async removeOldSessions(seenBefore, startedBefore) {
      // With both conditions in one statement, SQLite would use neither index.
      await db.deleteFrom("sessions").where("seen_at", "<", seenBefore).execute();
      await db.deleteFrom("sessions").where("started_at", "<", startedBefore).execute();
    },
    async removeOldInvitations(now) {
      await db.deleteFrom("invitations").where("expires_at", "<=", now).execute();
    },
  };
}

function createActionMethods({
  db,
  dialect,
}: Sql<AccessTables>): Pick<AccessStore, keyof AccessStore & `${string}Action${string}`> {
  const actions = db.selectFrom("actions").selectAll();
  return {
    async addAction(event) {
      const insert = db.insertInto("actions").values({ event });
      if (dialect.name === "sqlite") return Number((await insert.executeTakeFirst()).insertId);
      const insertReturningSequence =
        dialect.name === "postgres" ? insert.returning("sequence") : insert.output("inserted.sequence");
      return (await insertReturningSequence.executeTakeFirstOrThrow()).sequence;
    },
    async setActionEntry(sequence, entryIndex) {
      await db.updateTable("actions").set({ entry_index: entryIndex }).where("sequence", "=", sequence).execute();
    },
    async removeAction(sequence) {
      await db.deleteFrom("actions").where("sequence", "=", sequence).where("entry_index", "is", null).execute();
    },
    async listActions(before, limit) {
      const loggedActions = actions
        .where("sequence", "<", before ?? Number.MAX_SAFE_INTEGER)
        .where("entry_index", "is not", null);
      return (await limitRows(dialect, loggedActions.orderBy("sequence", "desc"), limit).execute()).map(toAction);
    },
    listPendingActions: async () =>
      (await actions.where("entry_index", "is", null).orderBy("sequence").execute()).map(toAction),
    async newestActionEntryIndex() {
      const newest = db.selectFrom("actions").select(({ fn }) => fn.max("entry_index").as("entry"));
      return (await newest.executeTakeFirst())?.entry ?? -1;
    },
  };
}

export function toCredential(row: Omit<AccessRow<"credentials">, "place">): Credential {
  return {
    id: row.id,
    kind: row.kind as Credential["kind"],
    key: row.key,
    name: row.name,
    roles: toRoles(row.roles),
    addedAt: row.added_at,
    expiresAt: row.expires_at ?? undefined,
    lastUsedAt: row.last_used_at ?? undefined,
    revokedAt: row.revoked_at ?? undefined,
  };
}

export function toSession({ key, name, roles, provider, id_token, ...row }: AccessRow<"sessions">): StoredSession {
  const times = { startedAt: row.started_at, seenAt: row.seen_at };
  return {
    key,
    name,
    roles: toRoles(roles),
    provider: provider ?? undefined,
    ...times,
    ...(id_token && { idToken: id_token }),
  };
}

function toAction({ sequence, event, entry_index }: AccessRow<"actions">): StoredAction {
  return { sequence, event, entryIndex: entry_index ?? undefined };
}

/** A role that this version does not know allows nothing. */
export function toRoles(roles: string): Role[] {
  return roles.split(" ").filter(isRole);
}
