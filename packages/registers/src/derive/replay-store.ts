/**
 * The state of the log's replay, in a temporary SQLite file that no other process can open. It may be larger than
 * memory.
 */
import { DatabaseSync } from "node:sqlite";
import type { RecordState } from "@attestry/core/register";
import type { StoredExtract } from "../store/register-store.ts";

export interface DerivedRecord {
  readonly number: string;
  /** Undefined if one of its steps is missing, or was not allowed. */
  readonly state: RecordState | undefined;
  /** Whether the log names the record as a step's subject, or as one of its further subjects. */
  readonly hasOwnEntry: boolean;
}

export interface ReplayStore extends Disposable {
  readRecord(register: string, number: string): DerivedRecord | undefined;
  putRecord(register: string, record: DerivedRecord): void;
  /** The register's records in batches, ordered by number. */
  listRecords(register: string): Iterable<DerivedRecord[]>;
  /** The records that have had the parcel. */
  listTitles(register: string, parcel: string): string[];
  /** Each parcel with its titles, in batches. */
  listParcels(register: string): Iterable<(readonly [parcel: string, titles: string[]])[]>;
  /** @param hash of the step as it was signed */
  putStep(register: string, number: number, hash: string): void;
  readStep(register: string, number: number): string | undefined;
  addExtract(extract: StoredExtract): void;
  removeExtract(leafHash: Uint8Array): void;
  /** The record's extracts that are not superseded, oldest first. */
  listExtracts(register: string, record: string): StoredExtract[];
}

const pageSize = 400;

const schema = `
  PRAGMA journal_mode = OFF; PRAGMA cache_size = -32768;
  CREATE TABLE record (register TEXT, number TEXT, state TEXT, is_named INTEGER, PRIMARY KEY (register, number));
  CREATE TABLE title (register TEXT, parcel TEXT, record TEXT, PRIMARY KEY (register, parcel, record)) WITHOUT ROWID;
  CREATE TABLE step (register TEXT, number INTEGER, hash TEXT, PRIMARY KEY (register, number)) WITHOUT ROWID;
  CREATE TABLE extract (entry INTEGER PRIMARY KEY, leafHash BLOB UNIQUE, register TEXT, record TEXT, version INTEGER);
  CREATE INDEX extract_record ON extract (register, record);
  BEGIN;`;

export function createReplayStore(): ReplayStore {
  const database = new DatabaseSync("");
  database.exec(schema);
  const sql = database.createTagStore();

  const toRecord = (row: Record<string, unknown>): DerivedRecord => ({
    number: String(row["number"]),
    state: row["state"] === null ? undefined : (JSON.parse(String(row["state"])) as RecordState),
    hasOwnEntry: row["is_named"] === 1,
  });

  function listTitles(register: string, parcel: string): string[] {
    const rows = sql.all`SELECT record FROM title WHERE register = ${register} AND parcel = ${parcel}`;
    return rows.map(({ record }) => String(record)).sort();
  }

  return {
    readRecord(register, number) {
      const row = sql.get`SELECT * FROM record WHERE register = ${register} AND number = ${number}`;
      return row && toRecord(row);
    },
    putRecord(register, { number, state, hasOwnEntry }) {
      const text = state === undefined ? null : JSON.stringify(state);
      sql.run`INSERT OR REPLACE INTO record VALUES (${register}, ${number}, ${text}, ${Number(hasOwnEntry)})`;
      for (const parcel of state?.parcels ?? [])
        sql.run`INSERT OR IGNORE INTO title VALUES (${register}, ${parcel.number}, ${number})`;
    },
    *listRecords(register) {
      for (let after = ""; ;) {
        const rows = sql.all`SELECT * FROM record WHERE register = ${register} AND number > ${after} ORDER BY number LIMIT ${pageSize}`;
        if (rows.length === 0) return;
        yield rows.map(toRecord);
        after = String(rows.at(-1)?.["number"]);
      }
    },
    listTitles,
    *listParcels(register) {
      for (let after = ""; ;) {
        const rows = sql.all`SELECT DISTINCT parcel FROM title WHERE register = ${register} AND parcel > ${after} ORDER BY parcel LIMIT ${pageSize}`;
        if (rows.length === 0) return;
        yield rows.map(({ parcel }) => [String(parcel), listTitles(register, String(parcel))] as const);
        after = String(rows.at(-1)?.["parcel"]);
      }
    },
    putStep: (register, number, hash) =>
      void sql.run`INSERT OR REPLACE INTO step VALUES (${register}, ${number}, ${hash})`,
    readStep: (register, number) =>
      sql.get`SELECT hash FROM step WHERE register = ${register} AND number = ${number}`?.["hash"] as
        | string
        | undefined,
    addExtract: ({ entry, leafHash, register, record, version }) =>
      void sql.run`INSERT INTO extract VALUES (${entry}, ${leafHash}, ${register}, ${record}, ${version})`,
    removeExtract: (leafHash) => void sql.run`DELETE FROM extract WHERE leafHash = ${leafHash}`,
    listExtracts: (register, record) =>
      sql.all`SELECT * FROM extract WHERE register = ${register} AND record = ${record} ORDER BY entry`.map(
        (row) => ({ ...row }) as unknown as StoredExtract,
      ),
    [Symbol.dispose]: () => database.close(),
  };
}
