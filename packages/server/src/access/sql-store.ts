/** The `AccessStore` in `access.db` or in a shared database; every write is durable before it resolves. */
import { AttestryError } from "@attestry/core";
import type { Kysely } from "kysely";
import { currentStorage } from "../db/left-file.ts";
import { take } from "../db/sql/dialect.ts";
import type { OpenOptions, Sql, Tables } from "../db/sql/schema.ts";
import { openSqliteTables } from "../db/sqlite/tables.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { isRole, type Role } from "./roles.ts";
import { type AccessRow, type AccessTables, accessSchema } from "./schema.ts";
import type { AccessStore, Action, Credential, Invitation, Session } from "./store.ts";

type Db = Kysely<AccessTables>;
/** The methods of `AccessStore` whose names contain `Word`. */
type Methods<Word extends string> = Pick<AccessStore, keyof AccessStore & `${string}${Word}${string}`>;

/** Opens the file, or creates it. @throws as `openSqliteTables` */
export async function openSqliteAccessStore(path: string, options?: OpenOptions): Promise<AccessStore> {
  return accessStore(await openSqliteTables(path, accessSchema, options));
}

/**
 * Opens the store that the folder's notary uses now. An `access.db` is not moved into the shared database.
 * @throws as `openTables`
 */
export async function openAccessStore(storage: Storage, options?: OpenOptions): Promise<AccessStore> {
  return accessStore(await openTables(currentStorage(storage, accessSchema), accessSchema, options));
}

/** Builds the store on open tables. Closing the store closes them. */
export function accessStore(on: Tables<AccessTables>): AccessStore {
  const { db, close } = on;
  return { ...credentialMethods(on), ...sessionMethods(db), ...invitationMethods(db), ...actionMethods(on), close };
}

function credentialMethods({ db, dialect }: Sql<AccessTables>): Methods<"Credential"> {
  const all = db.selectFrom("credentials").selectAll();
  return {
    async addCredential({ id, kind, key, name, roles, addedAt, expiresAt = null }) {
      const row = { id, kind, key, name, roles: roles.join(" "), added_at: addedAt, expires_at: expiresAt };
      const sameKey = all.where("kind", "=", kind).where("key", "=", key);
      const twins = [
        ...(await sameKey.execute()).filter(({ revoked_at }) => revoked_at === null || kind === "token"),
        ...(await all.where("name", "=", name).where("revoked_at", "is", null).execute()),
      ];
      if (twins.length > 0) throw new AttestryError("CONFLICT_EXISTS", accessSchema.conflict);
      await db.insertInto("credentials").values(row).execute();
    },
    async findCredential(kind, key) {
      const found = all.where("kind", "=", kind).where("key", "=", key);
      return (await take(dialect, found.orderBy("place", "desc"), 1).execute()).map(toCredential)[0];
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

function actionMethods({ db, dialect }: Sql<AccessTables>): Methods<"Action"> {
  const all = db.selectFrom("actions").selectAll();
  return {
    async addAction(event) {
      const insert = db.insertInto("actions").values({ event });
      if (dialect.name === "sqlite") return Number((await insert.executeTakeFirst()).insertId);
      const numbered = dialect.name === "postgres" ? insert.returning("sequence") : insert.output("inserted.sequence");
      return (await numbered.executeTakeFirstOrThrow()).sequence;
    },
    async setActionEntry(sequence, entryIndex) {
      await db.updateTable("actions").set({ entry_index: entryIndex }).where("sequence", "=", sequence).execute();
    },
    async removeAction(sequence) {
      await db.deleteFrom("actions").where("sequence", "=", sequence).where("entry_index", "is", null).execute();
    },
    async listActions(before, limit) {
      const logged = all.where("sequence", "<", before ?? Number.MAX_SAFE_INTEGER).where("entry_index", "is not", null);
      return (await take(dialect, logged.orderBy("sequence", "desc"), limit).execute()).map(toAction);
    },
    listPendingActions: async () =>
      (await all.where("entry_index", "is", null).orderBy("sequence").execute()).map(toAction),
    async newestActionEntry() {
      const newest = db.selectFrom("actions").select(({ fn }) => fn.max("entry_index").as("entry"));
      return (await newest.executeTakeFirst())?.entry ?? -1;
    },
  };
}

export function toCredential(row: AccessRow<"credentials">): Credential {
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

export function toSession({ key, name, roles, provider, started_at, seen_at, seal }: AccessRow<"sessions">): Session {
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

export function toInvitation({ key, name, by, kind, expires_at, seal }: AccessRow<"invitations">): Invitation {
  return { key, name, by, as: kind as Invitation["as"], expiresAt: expires_at, ...(seal ? { seal } : {}) };
}

function toAction({ sequence, event, entry_index }: AccessRow<"actions">): Action {
  return { sequence, event, entryIndex: entry_index ?? undefined };
}

/** A role that this version does not know allows nothing. */
function toRoles(roles: string): Role[] {
  return roles.split(" ").filter(isRole);
}
