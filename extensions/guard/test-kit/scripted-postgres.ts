/**
 * Answers a guard's questions to PostgreSQL from plain facts, for tests of what the guard concludes from them. It runs
 * no SQL: the queries themselves are tested on a real server, in the full tier. By default it is a sound server with
 * the table `deeds (id, owner)`, whose object id is 1, in the publication `deeds`.
 */
import type { Drivers } from "../src/scanner/sources/open-snapshot.ts";
import type { Row, SnapshotPosition } from "../src/scanner/sources/snapshot.ts";
import { callLimit } from "./memory-notary.ts";

export interface PostgresFacts {
  /** Each is `SCHEMA.NAME#ID`, and has the columns `id` and `owner`. It is a view if its name begins with `v_`. */
  relations: readonly string[];
  /** Whether the login may read the column `owner`. */
  mayReadOwner: string;
  walLevel: string;
  walBound: string;
  /** The right itself. No query reveals it, as on a hosted server that grants it in a way of its own. */
  mayReplicate: boolean;
  isStandby: string;
  /** `active`, `wal_status` and `confirmed_flush_lsn`. Undefined if there is no slot. */
  slot(): Row | undefined;
  /** How far the log is flushed and written, and `wal_writer_delay`. */
  flush(): Row;
  snapshot: string;
  position: string;
  /** Its version; whether it has all tables, every kind of change, and partitions by their root; its id. */
  publication: Row | undefined;
  /** For each table in the publication: its id, the version of that fact, and whether nothing is filtered. */
  published: Row[];
  /** For each table: its id, kind and replica identity, and whether it has a primary key and is logged. */
  tables: Row[];
  /** For each stamp: the table's id, the part and its version. */
  stamps: Row[];
  /** The table's id; the partition's id, name, link and file; whether it was made in its place. */
  partitions: Row[];
  /** What the slot has. */
  messages: Buffer[];
  /** Queries that fail, and with which SQLSTATE. */
  failure: { readonly query: RegExp; readonly code: string } | undefined;
}

/** Its `Snapshot.id`. */
export const databaseId = "/5";

export interface ScriptedPostgres {
  /** A test may change them at any time. */
  readonly facts: PostgresFacts;
  readonly drivers: Drivers;
  /** `create`, `drop` and `advance POSITION`, in order. */
  readonly slotCalls: string[];
  mark(): SnapshotPosition;
  openConnections(): number;
  isInTransaction(): boolean;
}

export function createScriptedPostgres(overrides: Partial<PostgresFacts> = {}): ScriptedPostgres {
  const facts: PostgresFacts = {
    relations: ["public.deeds#1"],
    mayReadOwner: "t",
    walLevel: "logical",
    walBound: "10GB",
    mayReplicate: true,
    isStandby: "f",
    slot: () => ["f", "reserved", "0/100"],
    flush: () => [facts.position, facts.position, "200"],
    snapshot: "100:100:",
    position: "0/100",
    publication: ["p1", "f", "t", "t", "9"],
    published: [["1", "r1", "t"]],
    tables: [["1", "r", "d", "t", "t"]],
    stamps: [],
    partitions: [],
    messages: [],
    failure: undefined,
    ...overrides,
  };
  const slotCalls: string[] = [];
  const countPoll = callLimit(30);
  const countConnection = callLimit(30);
  let isInTransaction = false;
  let cursor = [] as Row[];
  let connections = 0;

  function answer(text: string, values: readonly unknown[]): Row[] {
    const has = (words: string): boolean => text.includes(words);
    if (has("BEGIN") || text === "ROLLBACK") isInTransaction = has("BEGIN");
    if (has("pg_drop_replication_slot")) slotCalls.push("drop");
    if (has("pg_create_logical_replication_slot")) slotCalls.push("create");
    if (has("pg_replication_slot_advance")) slotCalls.push(`advance ${values[1]}`);
    if (has("no_such_slot"))
      throw Object.assign(new Error("scripted"), { code: facts.mayReplicate ? "42704" : "42501" });
    if (has("DECLARE")) cursor = has("_peek_") ? facts.messages.map((bytes) => [bytes.toString("base64")]) : [];
    if (has("FETCH")) return cursor.splice(0, Number(text.split(" ")[1]));
    if (has("wal_status") || has("pg_current_wal_flush_lsn")) countPoll();
    if (has("wal_status")) return [facts.slot()].flatMap((slot) => (slot ? [[...slot, facts.snapshot]] : []));
    if (has("pg_current_wal_flush_lsn")) return [facts.flush()];
    if (has("'wal_level'")) return [[facts.walLevel, facts.walBound, facts.isStandby]];
    if (has("pg_current_wal_insert_lsn")) return [[facts.snapshot, facts.position]];
    if (has("puballtables")) return facts.publication ? [facts.publication] : [];
    if (has("pg_publication_rel")) return facts.publication ? facts.published : [];
    if (has("relreplident")) return facts.tables;
    if (has("atthasmissing")) return facts.stamps;
    if (has("i.xmin = t.xmin")) return facts.partitions;
    if (has("SELECT oid FROM pg_database")) return [["5"]];
    if (has("max_locks_per_transaction")) return [["1", "6400"]];
    return facts.relations.flatMap((relation): Row[] => {
      const [schema = "", name = "", id = ""] = relation.split(/[.#]/);
      if (has("row_security_active"))
        return [[id, schema, name, "r", name.startsWith("v_") ? "t" : "f", "t", "t", "f"]];
      if (!has("format_type")) return [];
      return [
        [id, "1", "id", "integer", "1", "f", "t", "f"],
        [id, "2", "owner", "text", null, "f", facts.mayReadOwner, "f"],
      ];
    });
  }

  async function query(text: string, values: readonly unknown[] = []): Promise<Row[]> {
    if (facts.failure?.query.test(text)) throw Object.assign(new Error("scripted"), { code: facts.failure.code });
    return answer(text, values);
  }

  const postgres: Drivers["postgres"] = async () => {
    countConnection();
    connections += 1;
    return { query, close: async () => void connections-- };
  };
  return {
    facts,
    slotCalls,
    drivers: { postgres } as Drivers,
    mark: () => ({ xidSnapshot: facts.snapshot, walPosition: facts.position, query }),
    openConnections: () => connections,
    isInTransaction: () => isInTransaction,
  };
}

/** A message of logical replication: a text is sent as it is, a number in 32 bits, and a bigint in 64. */
export function encodeMessage(...parts: readonly (string | number | bigint)[]): Buffer {
  return Buffer.concat(
    parts.map((part) => {
      if (typeof part === "string") return Buffer.from(part, "latin1");
      return Buffer.from(part.toString(16).padStart(typeof part === "number" ? 8 : 16, "0"), "hex");
    }),
  );
}
