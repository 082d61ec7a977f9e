/** The `AccessStore` in `access.db`; every write is synced before it resolves. */
import { AttestryError } from "@attestry/core";
import type { Kysely, Selectable } from "kysely";
import type { OpenOptions, Tables } from "../db/sql/schema.ts";
import { openSqliteTables } from "../db/sqlite/tables.ts";
import { isRole, type Role } from "./roles.ts";
import { type AccessTables, accessSchema } from "./schema.ts";
import type { AccessStore, Action, Credential, Invitation, Session } from "./store.ts";

type Db = Kysely<AccessTables>;
type Row<Table extends keyof AccessTables> = Selectable<AccessTables[Table]>;
/** The methods whose names contain a word. */
type Methods<Word extends string> = Pick<AccessStore, keyof AccessStore & `${string}${Word}${string}`>;

/** Opens the file, or creates it. @throws as `openSqliteTables` */
export async function openSqliteAccessStore(path: string, options?: OpenOptions): Promise<AccessStore> {
  return accessStore(await openSqliteTables(path, accessSchema, options));
}

/** The store on open tables, which it closes. */
export function accessStore({ db, close }: Tables<AccessTables>): AccessStore {
  return { ...credentialMethods(db), ...sessionMethods(db), ...invitationMethods(db), ...actionMethods(db), close };
}

function credentialMethods(db: Db): Methods<"Credential"> {
  const all = db.selectFrom("credentials").selectAll();
  return {
    async addCredential({ id, kind, key, name, roles, addedAt, expiresAt = null }) {
      const row = { id, kind, key, name, roles: roles.join(" "), added_at: addedAt, expires_at: expiresAt };
      await db.insertInto("credentials").values(row).execute();
    },
    async findCredential(kind, key) {
      const found = all.where("kind", "=", kind).where("key", "=", key);
      return (await found.orderBy("place", "desc").limit(1).execute()).map(toCredential)[0];
    },
    listCredentials: async () => (await all.orderBy("place").execute()).map(toCredential),
    async useCredential(id, at) {
      await db.updateTable("credentials").set({ last_used_at: at }).where("id", "=", id).execute();
    },
    async revokeCredential(id, at) {
      const update = db.updateTable("credentials").set({ revoked_at: at }).where("id", "=", id);
      const { numUpdatedRows } = await update.where("revoked_at", "is", null).executeTakeFirst();
      if (numUpdatedRows !== 1n) throw new AttestryError("NOT_FOUND");
    },
  };
}

function sessionMethods(db: Db): Methods<"Session"> {
  const all = db.selectFrom("sessions").selectAll();
  return {
    async addSession({ key, name, roles, provider = null, startedAt, seenAt, seal = null }) {
      const row = { key, name, roles: roles.join(" "), provider, started_at: startedAt, seen_at: seenAt, seal };
      await db.insertInto("sessions").values(row).execute();
    },
    findSession: async (key) => (await all.where("key", "=", key).execute()).map(toSession)[0],
    async useSession(key, at, seal) {
      await db
        .updateTable("sessions")
        .set({ seen_at: at, seal: seal ?? null })
        .where("key", "=", key)
        .execute();
    },
    listSessions: async () => (await all.orderBy("started_at").orderBy("key").execute()).map(toSession),
    async removeSession(key) {
      await db.deleteFrom("sessions").where("key", "=", key).execute();
    },
    async removeOldSessions(seenBefore, startedBefore) {
      await db
        .deleteFrom("sessions")
        .where((is) => is.or([is("seen_at", "<", seenBefore), is("started_at", "<", startedBefore)]))
        .execute();
    },
  };
}

function invitationMethods(db: Db): Methods<"Invitation"> {
  return {
    async addInvitation({ key, name, by, as, expiresAt, seal = null }, now) {
      await db.deleteFrom("invitations").where("expires_at", "<=", now).execute();
      await db.insertInto("invitations").values({ key, name, by, kind: as, expires_at: expiresAt, seal }).execute();
    },
    async findInvitation(key) {
      const row = await db.selectFrom("invitations").selectAll().where("key", "=", key).executeTakeFirst();
      return row && toInvitation(row);
    },
    listInvitations: async () => (await db.selectFrom("invitations").selectAll().execute()).map(toInvitation),
    removeInvitation: async (key) =>
      (await db.deleteFrom("invitations").where("key", "=", key).executeTakeFirst()).numDeletedRows === 1n,
  };
}

function actionMethods(db: Db): Methods<"Action"> {
  const all = db.selectFrom("actions").selectAll();
  return {
    addAction: async (event) => Number((await db.insertInto("actions").values({ event }).executeTakeFirst()).insertId),
    async setActionEntry(sequence, entryIndex) {
      await db.updateTable("actions").set({ entry_index: entryIndex }).where("sequence", "=", sequence).execute();
    },
    async removeAction(sequence) {
      await db.deleteFrom("actions").where("sequence", "=", sequence).where("entry_index", "is", null).execute();
    },
    async listActions(before, limit) {
      const logged = all.where("sequence", "<", before ?? Number.MAX_SAFE_INTEGER).where("entry_index", "is not", null);
      return (await logged.orderBy("sequence", "desc").limit(limit).execute()).map(toAction);
    },
    listPendingActions: async () =>
      (await all.where("entry_index", "is", null).orderBy("sequence").execute()).map(toAction),
  };
}

export function toCredential(row: Row<"credentials">): Credential {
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

export function toSession({ key, name, roles, provider, started_at, seen_at, seal }: Row<"sessions">): Session {
  return {
    key,
    name,
    roles: toRoles(roles),
    provider: provider ?? undefined,
    startedAt: started_at,
    seenAt: seen_at,
    ...(seal ? { seal } : {}),
  };
}

export function toInvitation({ key, name, by, kind, expires_at, seal }: Row<"invitations">): Invitation {
  return { key, name, by, as: kind as Invitation["as"], expiresAt: expires_at, ...(seal ? { seal } : {}) };
}

function toAction({ sequence, event, entry_index }: Row<"actions">): Action {
  return { sequence, event, entryIndex: entry_index ?? undefined };
}

/** A role that this version does not know allows nothing. */
function toRoles(roles: string): Role[] {
  return roles.split(" ").filter(isRole);
}
