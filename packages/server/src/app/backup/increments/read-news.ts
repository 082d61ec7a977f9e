/** What an increment needs to know from the databases: the log's head, new stored files, and new erasures. */
import type { DatabaseSync } from "node:sqlite";
import { AttestryError, encodeBase64, encodeHex } from "@attestry/core";
import { headColumns, toHead } from "@attestry/notary/internal/log";
import type { Erasures, Snapshot } from "../repository/snapshot.ts";
import { committedCondition, type VaultObjectRow } from "../vault-objects.ts";

/** What the backup has already. */
export interface KnownState {
  readonly treeSize: number;
  readonly erasedObjectIds: ReadonlySet<string>;
  readonly erasureEntries: ReadonlySet<number>;
}

export interface News extends Pick<Snapshot, "time" | "treeSize" | "rootHash" | "lastCheckpoint"> {
  /** Vault objects whose content the backup may lack. */
  readonly newObjects: readonly VaultObjectRow[];
  readonly erasedObjects: readonly VaultObjectRow[];
  readonly erasedValues: Erasures["values"];
}

/** Undefined if the catalogue has no such object. */
export function readObjectRow(vault: DatabaseSync | undefined, id: string): VaultObjectRow | undefined {
  return vault?.prepare("SELECT * FROM vault_object WHERE id = ?").get(id) as VaultObjectRow | undefined;
}

export function readNews(databaseOf: (path: string) => DatabaseSync | undefined, known: KnownState): News {
  function select<Row>(file: string, table: string, columns: string, rest = ""): Row[] {
    const db = databaseOf(file);
    if (db?.prepare("SELECT 1 FROM sqlite_schema WHERE name = ?").get(table) === undefined) return [];
    return db.prepare(`SELECT ${columns} FROM ${table} ${rest}`).all() as Row[];
  }
  /** Erasures are never undone, so their rows are read only if their number has changed. */
  function selectErasures<Row>(file: string, table: string, where: string, knownCount: number): Row[] {
    const [{ count } = { count: 0 }] = select<{ count: number }>(file, table, "count(*) AS count", where);
    return count === knownCount ? [] : select(file, table, "*", where);
  }

  const [log] = select<{ note: Uint8Array }>("log.db", "log", "note");
  const [headRow] = select<object>("log.db", "head", headColumns, "ORDER BY size DESC LIMIT 1");
  if (log === undefined || headRow === undefined)
    throw new AttestryError("FATAL_CORRUPT", "The data folder has no log to back up.");
  const head = toHead(Object.values(headRow));
  const { erasedObjectIds, erasureEntries } = known;
  return {
    time: `${new Date().toISOString().slice(0, 19)}Z`,
    treeSize: head.size,
    rootHash: encodeHex(head.rootHash),
    lastCheckpoint: new TextDecoder().decode(log.note),
    // An object whose entry is older than the known tree is in the backup already, or pending: at that time it was at
    // least a committed upload.
    newObjects: [
      ...select<VaultObjectRow>(
        "vault.db",
        "vault_object",
        "*",
        `WHERE stored_index >= ${known.treeSize} AND +state = 'whole'`,
      ),
      ...select<VaultObjectRow>("vault.db", "vault_upload", "*", `WHERE ${committedCondition}`),
    ],
    erasedObjects: selectErasures<VaultObjectRow>(
      "vault.db",
      "vault_object",
      "WHERE state = 'erased'",
      erasedObjectIds.size,
    ).filter(({ id }) => !erasedObjectIds.has(id)),
    erasedValues: selectErasures<{ entry: number; body: Uint8Array }>(
      "registers.db",
      "erasures",
      "",
      erasureEntries.size,
    )
      .filter(({ entry }) => !erasureEntries.has(entry))
      .map(({ entry, body }) => ({ entry, body: encodeBase64(body) })),
  };
}
