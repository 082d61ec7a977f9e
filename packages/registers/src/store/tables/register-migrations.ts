/** The migrations of the registers' tables, in order. Append only; `register-schema.ts` has the result. */
import type { Migration, Migrator, TableShape } from "@attestry/platform/internal/db";

const initialTables: Readonly<Record<string, TableShape>> = {
  rules: { columns: { entry: "integer", register: "name", text: "long" }, key: ["entry"] },
  steps: {
    columns: { register: "name", number: "integer", step: "bytes", entry: "integer" },
    key: ["register", "number"],
  },
  touched: {
    columns: { register: "name", record: "name", number: "integer" },
    key: ["register", "record", "number"],
    isClustered: true,
  },
  records: {
    columns: { register: "name", record: "name", state: "long" },
    key: ["register", "record"],
  },
  found_by: {
    columns: { register: "name", key: "key", record: "name" },
    key: ["register", "key", "record"],
    indexes: [["register", "record"]],
    isClustered: true,
  },
  pending: {
    columns: {
      place: "integer",
      kind: "name",
      register: "name",
      number: "integer",
      statement: "bytes",
      body: "bytes",
      after: "long",
    },
    key: ["place"],
  },
  // This table is not `isClustered`: in a compact one, each new value would rewrite a random page of a large table,
  // instead of a small index. Files of earlier versions have the compact table, on which the same SQL works.
  secrets: { columns: { digest: "digest", sealed: "bytes", look_up: "digest" }, key: ["digest"] },
  secrets_key: { columns: { id: "integer", wrapped: "bytes" }, key: ["id"] },
  applications: {
    columns: {
      register: "name",
      number: "integer",
      record: "name",
      time: "integer",
      step: "bytes",
      approvals: "long",
      state: "name",
      reason: "long",
    },
    key: ["register", "number"],
    indexes: [["state", "register", "record"]],
  },
  also_about: {
    columns: { register: "name", record: "name", number: "integer" },
    key: ["register", "record", "number"],
    indexes: [["register", "number"]],
    isClustered: true,
  },
  applied_secrets: {
    columns: { register: "name", number: "integer", digest: "digest", sealed: "bytes", look_up: "digest" },
    key: ["register", "number", "digest"],
    isClustered: true,
  },
  extracts: {
    columns: {
      entry: "integer",
      leaf_hash: "digest",
      register: "name",
      record: "name",
      version: "integer",
      is_outdated: "integer",
    },
    key: ["entry"],
  },
  erasures: {
    columns: { entry: "integer", register: "name", record: "name", body: "bytes" },
    key: ["entry"],
    indexes: [["register", "record"]],
  },
  objections: {
    columns: {
      register: "name",
      application: "integer",
      party: "name",
      reason: "long",
      time: "integer",
      signed: "long",
      "settled?": "long",
    },
    key: ["register", "application", "party"],
  },
  orders: {
    columns: {
      register: "name",
      number: "name",
      body: "bytes",
      approvals: "long",
      time: "integer",
      "ended?": "long",
      applications: "long",
    },
    key: ["register", "number"],
  },
  ordered: {
    columns: { register: "name", record: "name", number: "name" },
    key: ["register", "record", "number"],
    isClustered: true,
  },
  proposals: {
    columns: { register: "name", id: "name", text: "long", approvals: "long", time: "integer" },
    key: ["register", "id"],
  },
  news: {
    columns: {
      id: "integer",
      register: "name",
      record: "name",
      application: "integer",
      state: "name",
      reason: "long",
      time: "integer",
    },
    key: ["id"],
    indexes: [
      ["register", "application", "state"],
      ["register", "record"],
    ],
  },
  follows: { columns: { id: "name", url: "long", time: "integer" }, key: ["id"] },
  followed: {
    columns: { register: "name", record: "name", follow: "name" },
    key: ["register", "record", "follow"],
    indexes: [["follow"]],
    isClustered: true,
  },
  deliveries: {
    columns: { id: "integer", follow: "name", news: "integer", due: "integer", attempts: "integer" },
    key: ["id"],
    indexes: [["follow", "id"]],
  },
  places: {
    columns: { register: "name", digest: "digest", record: "name" },
    key: ["register", "digest", "record"],
    isClustered: true,
  },
  likenesses: {
    columns: { register: "name", record: "name", digest: "digest" },
    key: ["register", "record", "digest"],
    indexes: [["digest"]],
    isClustered: true,
  },
};

async function createTables({ db, dialect, createTable, createIndex, addColumn }: Migrator): Promise<void> {
  for (const [table, shape] of Object.entries(initialTables)) await createTable(table, shape);
  if (dialect.name === "sqlite") {
    await createIndex("steps", ["entry"], { isUnique: true });
    await createIndex("secrets", ["look_up"], { where: "look_up is not null" });
    await createIndex("extracts", ["register", "record"], { where: "is_outdated = 0" });
    await createIndex("objections", ["register"], { where: "settled is null" });
    await createIndex("deliveries", ["due"]);
    return;
  }
  await createIndex("steps", ["entry"]);
  await createIndex("secrets", ["look_up"]);
  await createIndex("extracts", ["register", "record", "is_outdated"]);
  await addColumn("records", "since", "integer");
  // Only notaries that share a database need the write lock.
  await createTable("turn", { columns: { id: "integer", holder: "name", fence: "integer" }, key: ["id"] });
  await db.insertInto("turn").values({ id: 1, holder: "", fence: 0 }).execute();
}

/** Version 1 had different tables in SQLite and in shared databases. */
async function unifyDialects({ db, dialect, createIndex, run }: Migrator): Promise<void> {
  if (dialect.name !== "sqlite") return void (await db.schema.alterTable("records").dropColumn("since").execute());
  await run(
    ...["news_of_kept", "news_of_registered", "deliveries_of_news"].map((name) => `drop trigger if exists ${name}`),
  );
  await createIndex("also_about", ["register", "number"]);
  await createIndex("followed", ["follow"]);
  await createIndex("deliveries", ["follow", "id"]);
}

/**
 * Adds reason codes. Earlier versions stored an application that was sent to a ledger as `waiting`, with a fixed
 * sentence as its reason; such applications become `submitted`.
 */
async function addReasonCodes({ db, addColumn }: Migrator): Promise<void> {
  await addColumn("applications", "reason_code", "name", "UNKNOWN");
  const update = db.updateTable("applications").set({ state: "submitted", reason_code: "ALLOWED" });
  await update.where("state", "=", "waiting").where("reason", "=", "The ledger has not taken the step yet.").execute();
}

/**
 * Adds the columns and the table that the check against the log needs. The first start fills them in
 * (`upgrade/backfill-registers.ts`).
 */
async function addProofs({ addColumn, createTable }: Migrator): Promise<void> {
  await addColumn("applications", "supplied", "long", "[]");
  await addColumn("applications", "signed_at", "integer", 0);
  await addColumn("applications", "decided_at", "integer", 0);
  await addColumn("applications", "seal", "long", "");
  await createTable("blinding", { columns: { secret: "digest" }, key: ["secret"] });
}

/** Adds the columns that show which alerts a subscription must get, and which were sent (`state/due-alerts.ts`). */
async function addSentAlerts({ addColumn, createIndex }: Migrator): Promise<void> {
  await addColumn("followed", "after_number", "integer", 0);
  await addColumn("deliveries", "sent_at", "integer", 0);
  await addColumn("deliveries", "seal", "long", "");
  await createIndex("deliveries", ["sent_at", "follow", "id"]);
  await createIndex("deliveries", ["news"]);
}

export const registerMigrations: readonly Migration[] = [
  { up: createTables },
  { up: unifyDialects, isOptionalForReaders: true },
  { up: addReasonCodes, isOptionalForReaders: true },
  { up: addProofs, isOptionalForReaders: true },
  { up: ({ addColumn }) => addColumn("followed", "seal", "long", ""), isOptionalForReaders: true },
  { up: addSentAlerts, isOptionalForReaders: true },
  { up: ({ addColumn }) => addColumn("applications", "notes", "long", ""), isOptionalForReaders: true },
  { up: ({ createIndex }) => createIndex("news", ["register", "id"]), isOptionalForReaders: true },
  // Stops the versions that cannot read a step with a stated area.
  { up: async () => {}, isOptionalForReaders: true },
];
