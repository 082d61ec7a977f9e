/** The tables of access control: `access.db`, or part of a shared database. */

import type { DatabaseSchema, Migrator } from "@attestry/platform/internal/db";
import type { Generated, Selectable } from "kysely";

export interface AccessTables {
  credentials: {
    place: Generated<number>;
    id: string;
    kind: string;
    key: string;
    name: string;
    roles: string;
    added_at: number;
    expires_at: number | null;
    last_used_at: number | null;
    revoked_at: number | null;
  };
  sessions: {
    key: string;
    name: string;
    roles: string;
    provider: string | null;
    started_at: number;
    seen_at: number;
    id_token: string | null;
    seal: string | null;
  };
  programs: { name: string; salt: string; key: string };
  profiles: { register: string; version: number; content: string };
  number_gaps: { register: string; content: string };
  webhooks: { program: string; id: string; url: string; events: string; since: number };
  webhook_progress: {
    id: string;
    ended: number;
    anchored: number;
    failed_at: number | null;
    failed_with: number | null;
    seal: string | null;
  };
  people: {
    id: string;
    name: string;
    roles: string;
    party: string | null;
    former_parties: string;
    invitation: string | null;
    invited_by: string | null;
    expires_at: number | null;
    added_at: number;
    left_at: number | null;
  };
  disclosures: {
    id: string;
    recipient: string;
    address: string | null;
    sender: string;
    purpose: string;
    language: string;
    page: string;
    own_key: string;
    exhibits: string;
    objects: string;
    made_at: number;
    expires_at: number;
    state: string;
    received_at: number | null;
    ending: "withdrawn" | "expired" | "interrupted" | "refused" | null;
    ended_by: string | null;
  };
  packages: { id: string; kind: string; expires_at: number; content: string; seal: string | null };
  request_keys: { id: string; request: string; expires_at: number; seal: string | null };
  shared_values: { id: string; kind: string; expires_at: number; content: string; seal: string | null };
  pairings: {
    id: string;
    state: string;
    since: number;
    asks: number;
    keys_id: string;
    partner: string | null;
    code: string | null;
    was_confirmed: number;
    ended_by: string | null;
    rewritten_at: number | null;
  };
  witnessed_logs: {
    id: string;
    version: number;
    note: string | null;
    key_history: string | null;
    cosigned_at: number;
    seal: string | null;
  };
  feeds: { name: string; definitions: string };
  feed_nights: { id: string; feed: string; summary: string };
  feed_alarms: { id: string; feed: string; summary: string };
  feed_details: { id: string; content: string; seal: string | null };
  actions: { sequence: Generated<number>; event: Uint8Array; entry_index: number | null };
  invitations: { key: string; name: string; by: string; kind: string; expires_at: number; seal: string | null };
}

export type AccessRow<Table extends keyof AccessTables> = Selectable<AccessTables[Table]>;

async function createTables({ dialect, createTable, createIndex }: Migrator): Promise<void> {
  const isFile = dialect.name === "sqlite";
  await createTable("credentials", {
    columns: {
      place: isFile ? "integer" : "serial",
      id: "id",
      kind: "id",
      key: "text",
      name: "name",
      roles: "text",
      added_at: "integer",
      "expires_at?": "integer",
      "last_used_at?": "integer",
      "revoked_at?": "integer",
    },
    ...(isFile && { key: ["place"] }),
    checks: ["kind in ('token', 'certificate')"],
  });
  const isUnique = true;
  const notRevokedSql = "revoked_at is null";
  await createIndex("credentials", ["id"], { isUnique });
  if (isFile) {
    const where = `${notRevokedSql} or kind = 'token'`;
    await createIndex("credentials", ["kind", "key"], { name: "credentials_by_key", isUnique, where });
    await createIndex("credentials", ["name"], { isUnique, where: notRevokedSql });
  }
  await createTable("sessions", {
    columns: {
      key: "name",
      name: "text",
      roles: "text",
      "provider?": "text",
      started_at: "integer",
      seen_at: "integer",
    },
    key: ["key"],
    isClustered: true,
  });
  await createTable("actions", { columns: { sequence: "serial", event: "bytes", "entry_index?": "integer" } });
}

/** Some files of version 1 have this table already. */
async function addInvitations({ hasTable, createTable }: Migrator): Promise<void> {
  if (await hasTable("invitations")) return;
  await createTable("invitations", {
    columns: { key: "name", name: "name", by: "text", kind: "id", expires_at: "integer" },
    key: ["key"],
    isClustered: true,
  });
}

/**
 * Existing rows have no seal to prove who wrote them, so they are deleted: users must sign in again, and unused codes
 * must be issued again.
 */
async function addSeals({ db, addColumn }: Migrator): Promise<void> {
  for (const table of ["sessions", "invitations"]) {
    await db.deleteFrom(table).execute();
    await addColumn(table, "seal", "text");
  }
}

/**
 * Drops the uniqueness of credentials' names and certificates. Notaries that each had their own file may have used the
 * same name or certificate, and both credentials must keep working after the files are merged into one database.
 * `Credentials.add` still refuses a new duplicate.
 */
async function allowSameNames({ db, dialect, createIndex }: Migrator): Promise<void> {
  if (dialect.name === "sqlite")
    for (const index of ["credentials_by_key", "credentials_by_name"])
      await db.schema.dropIndex(index).ifExists().execute();
  await createIndex("credentials", ["kind", "key"]);
  await createIndex("actions", ["entry_index"]);
}

async function addPrograms({ createTable }: Migrator): Promise<void> {
  await createTable("programs", { columns: { name: "name", salt: "name", key: "name" }, key: ["name"] });
  await createTable("webhooks", {
    columns: { program: "name", id: "id", url: "text", events: "text", since: "integer" },
    key: ["program"],
  });
  await createTable("webhook_progress", {
    columns: {
      id: "id",
      ended: "integer",
      anchored: "integer",
      "failed_at?": "integer",
      "failed_with?": "integer",
      "seal?": "text",
    },
    key: ["id"],
  });
}

async function addPeople({ createTable, addColumn }: Migrator): Promise<void> {
  await createTable("people", {
    columns: {
      id: "id",
      name: "name",
      roles: "long",
      "party?": "id",
      former_parties: "long",
      "invitation?": "id",
      "invited_by?": "id",
      "expires_at?": "integer",
      added_at: "integer",
      "left_at?": "integer",
    },
    key: ["id"],
  });
  await addColumn("sessions", "id_token", "long");
}

async function addProfiles({ createTable }: Migrator): Promise<void> {
  await createTable("profiles", {
    columns: { register: "name", version: "integer", content: "long" },
    key: ["register"],
  });
}

async function addDisclosures({ createTable }: Migrator): Promise<void> {
  await createTable("disclosures", {
    columns: {
      id: "id",
      recipient: "text",
      "address?": "text",
      sender: "text",
      purpose: "text",
      language: "id",
      page: "text",
      own_key: "text",
      exhibits: "long",
      objects: "long",
      made_at: "integer",
      expires_at: "integer",
      state: "id",
      "received_at?": "integer",
      "ending?": "id",
      "ended_by?": "text",
    },
    key: ["id"],
  });
  await createTable("packages", {
    columns: { id: "id", kind: "id", expires_at: "integer", content: "long", "seal?": "text" },
    key: ["id", "kind"],
  });
}

/** Signing in finds a person by their passkey or their invitation, and removes the sessions that have expired. */
async function addSignInIndexes({ createIndex }: Migrator): Promise<void> {
  await createIndex("people", ["party"]);
  await createIndex("people", ["invitation"]);
  await createIndex("sessions", ["seen_at"]);
  await createIndex("sessions", ["started_at"]);
}

async function addRequestKeys({ createTable, createIndex }: Migrator): Promise<void> {
  await createTable("request_keys", {
    columns: { id: "id", request: "id", expires_at: "integer", "seal?": "text" },
    key: ["id"],
  });
  await createIndex("request_keys", ["expires_at"]);
}

async function addPairings({ createTable }: Migrator): Promise<void> {
  await createTable("pairings", {
    columns: {
      id: "id",
      state: "id",
      since: "integer",
      asks: "integer",
      keys_id: "id",
      "partner?": "long",
      "code?": "id",
      was_confirmed: "integer",
      "ended_by?": "id",
      "rewritten_at?": "integer",
    },
    key: ["id"],
  });
  await createTable("witnessed_logs", {
    columns: {
      id: "id",
      version: "integer",
      "note?": "long",
      "key_history?": "long",
      cosigned_at: "integer",
      "seal?": "text",
    },
    key: ["id"],
  });
}

async function addNumberGaps({ createTable }: Migrator): Promise<void> {
  await createTable("number_gaps", { columns: { register: "name", content: "long" }, key: ["register"] });
}

async function addFeeds({ createTable }: Migrator): Promise<void> {
  await createTable("feeds", { columns: { name: "name", definitions: "long" }, key: ["name"] });
  for (const table of ["feed_nights", "feed_alarms"])
    await createTable(table, { columns: { id: "id", feed: "name", summary: "long" }, key: ["id"] });
  await createTable("feed_details", { columns: { id: "id", content: "long", "seal?": "text" }, key: ["id"] });
}

async function addSharedValues({ createTable, createIndex }: Migrator): Promise<void> {
  await createTable("shared_values", {
    columns: { id: "id", kind: "id", expires_at: "integer", content: "long", "seal?": "text" },
    key: ["id"],
  });
  await createIndex("shared_values", ["expires_at"]);
}

const updateAndDelete = ["UPDATE", "DELETE"] as const;

export const accessSchema: DatabaseSchema<AccessTables> = {
  name: "access",
  title: "The access store",
  conflictMessage: "The name or certificate is in use.",
  file: { name: "access.db" },
  tables: {
    credentials: { allowedChanges: ["UPDATE"], sharedName: "access_credential", isNumbered: true },
    sessions: { allowedChanges: updateAndDelete, sharedName: "access_session" },
    actions: { allowedChanges: updateAndDelete, sharedName: "access_action", isNumbered: true },
    invitations: { allowedChanges: ["DELETE"], sharedName: "access_invitation" },
    programs: { allowedChanges: updateAndDelete, sharedName: "access_program", isOptional: true },
    webhooks: { allowedChanges: updateAndDelete, sharedName: "access_webhook", isOptional: true },
    webhook_progress: { allowedChanges: updateAndDelete, sharedName: "access_webhook_progress", isOptional: true },
    people: { allowedChanges: ["UPDATE"], sharedName: "access_person", isOptional: true },
    profiles: { allowedChanges: updateAndDelete, sharedName: "access_profile", isOptional: true },
    number_gaps: { allowedChanges: updateAndDelete, sharedName: "access_number_gap", isOptional: true },
    disclosures: { allowedChanges: ["UPDATE"], sharedName: "access_disclosure", isOptional: true },
    packages: { allowedChanges: ["DELETE"], sharedName: "access_package", isOptional: true },
    request_keys: { allowedChanges: ["DELETE"], sharedName: "access_request_key", isOptional: true },
    shared_values: { allowedChanges: ["DELETE"], sharedName: "access_shared_value", isOptional: true },
    pairings: { allowedChanges: ["UPDATE"], sharedName: "access_pairing", isOptional: true },
    witnessed_logs: { allowedChanges: updateAndDelete, sharedName: "access_witnessed_log", isOptional: true },
    feeds: { allowedChanges: ["UPDATE"], sharedName: "access_feed", isOptional: true },
    feed_nights: { allowedChanges: ["UPDATE"], sharedName: "access_feed_night", isOptional: true },
    feed_alarms: { allowedChanges: ["UPDATE"], sharedName: "access_feed_alarm", isOptional: true },
    feed_details: { allowedChanges: updateAndDelete, sharedName: "access_feed_detail", isOptional: true },
  },
  migrations: [
    { up: createTables },
    { up: addInvitations },
    { up: addSeals },
    { up: allowSameNames, isOptionalForReaders: true },
    { up: addPrograms, isOptionalForReaders: true },
    { up: addPeople, isOptionalForReaders: true },
    { up: addProfiles, isOptionalForReaders: true },
    { up: addDisclosures, isOptionalForReaders: true },
    { up: addRequestKeys, isOptionalForReaders: true },
    { up: ({ widenColumn }) => widenColumn("webhooks", "url"), isOptionalForReaders: true },
    { up: addPairings, isOptionalForReaders: true },
    { up: addNumberGaps, isOptionalForReaders: true },
    { up: addFeeds, isOptionalForReaders: true },
    { up: addSharedValues, isOptionalForReaders: true },
    { up: addSignInIndexes, isOptionalForReaders: true },
  ],
};
