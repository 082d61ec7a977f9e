/** The schema of the register tables in a shared database. */
import type { SchemaPart } from "../../db/shared/schema.ts";
import type { ColumnType, RegisterKind, TableName } from "./tables.ts";

interface TableShape {
  readonly columns: Readonly<Record<string, ColumnType>>;
  readonly key: readonly string[];
  readonly indexes?: readonly (readonly string[])[];
}

/** A column that ends in "?" may be null. */
const tables: Readonly<Record<TableName, TableShape>> = {
  register_turn: { columns: { id: "integer", holder: "name", fence: "integer" }, key: ["id"] },
  register_rules: { columns: { entry: "integer", register: "name", content: "long" }, key: ["entry"] },
  register_step: {
    columns: { register: "name", number: "integer", step: "bytes", entry: "integer" },
    key: ["register", "number"],
    indexes: [["entry"]],
  },
  register_touched: {
    columns: { register: "name", record: "name", number: "integer" },
    key: ["register", "record", "number"],
  },
  register_record: {
    columns: { register: "name", record: "name", since: "integer", state: "long" },
    key: ["register", "record"],
  },
  register_found_by: {
    columns: { register: "name", key: "key", record: "name" },
    key: ["register", "key", "record"],
    indexes: [["register", "record"]],
  },
  register_pending: {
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
  register_secret: {
    columns: { digest: "digest", sealed: "bytes", look_up: "digest" },
    key: ["digest"],
    indexes: [["look_up"]],
  },
  register_secrets_key: { columns: { id: "integer", wrapped: "bytes" }, key: ["id"] },
  register_application: {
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
  register_also_about: {
    columns: { register: "name", record: "name", number: "integer" },
    key: ["register", "record", "number"],
    indexes: [["register", "number"]],
  },
  register_applied_secret: {
    columns: { register: "name", number: "integer", digest: "digest", sealed: "bytes", look_up: "digest" },
    key: ["register", "number", "digest"],
  },
  register_extract: {
    columns: {
      entry: "integer",
      leaf_hash: "digest",
      register: "name",
      record: "name",
      version: "integer",
      is_outdated: "integer",
    },
    key: ["entry"],
    indexes: [["register", "record", "is_outdated"]],
  },
  register_erasure: {
    columns: { entry: "integer", register: "name", record: "name", body: "bytes" },
    key: ["entry"],
    indexes: [["register", "record"]],
  },
  register_objection: {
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
  register_order: {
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
  register_ordered: {
    columns: { register: "name", record: "name", number: "name" },
    key: ["register", "record", "number"],
  },
  register_proposal: {
    columns: { register: "name", id: "name", content: "long", approvals: "long", time: "integer" },
    key: ["register", "id"],
  },
  register_news: {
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
  register_follow: { columns: { id: "name", url: "long", time: "integer" }, key: ["id"] },
  register_followed: {
    columns: { register: "name", record: "name", follow: "name" },
    key: ["register", "record", "follow"],
    indexes: [["follow"]],
  },
  register_delivery: {
    columns: { id: "integer", follow: "name", news: "integer", due: "integer", attempts: "integer" },
    key: ["id"],
    indexes: [["follow", "id"]],
  },
  register_place: {
    columns: { register: "name", digest: "digest", record: "name" },
    key: ["register", "digest", "record"],
  },
  register_likeness: {
    columns: { register: "name", record: "name", digest: "digest" },
    key: ["register", "record", "digest"],
    indexes: [["digest"]],
  },
};

export const registerTables: readonly TableName[] = Object.keys(tables) as TableName[];

/** The part of the schema. */
export function registersPart({ types, schema }: Pick<RegisterKind, "types" | "schema">): SchemaPart {
  const quoted = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(", ");
  const created = Object.entries(tables).flatMap(([table, { columns, key, indexes = [] }]) => {
    const defined = Object.entries(columns).map(([name, type]) =>
      name.endsWith("?") ? `"${name.slice(0, -1)}" ${types[type]}` : `"${name}" ${types[type]} NOT NULL`,
    );
    return [
      `CREATE TABLE ${schema}${table} (${defined.join(", ")}, PRIMARY KEY (${quoted(key)}))`,
      ...indexes.map((on) => `CREATE INDEX ${table}_by_${on.join("_")} ON ${schema}${table} (${quoted(on)})`),
    ];
  });
  const begun = `INSERT INTO ${schema}register_turn (id, holder, fence) VALUES (1, '', 0)`;
  return { name: "registers", version: 1, statements: [...created, begun] };
}
