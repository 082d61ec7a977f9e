/** Erased data must not reappear when an older snapshot is restored, so the newest snapshot lists every erasure. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { decodeBase64, decodeHex, encodeBase64 } from "@attestry/core";
import { parseErasure } from "@attestry/core/register";
import type { LaterErasure } from "@attestry/platform/internal/folder";
import { readRows } from "./read-rows.ts";
import type { Erasures } from "./repository/snapshot.ts";
import { listErasedObjects } from "./vault-objects.ts";

export function listErasures(copyPath: string): Erasures {
  const rows = [...readRows<{ entry: number; body: Uint8Array }>(copyPath, "registers.db", "erasures")];
  return {
    objects: listErasedObjects(copyPath).map(({ id }) => id),
    values: rows.map(({ entry, body }) => ({ entry, body: encodeBase64(body) })),
  };
}

/** Destroys the keys of these vault objects, which makes their labels unreadable too. */
export function reapplyKeyErasures(folder: string, ids: readonly string[]): void {
  if (ids.length === 0) return;
  using db = new DatabaseSync(join(folder, "vault.db"));
  db.exec("PRAGMA secure_delete = ON");
  for (const table of ["vault_object", "vault_upload"]) {
    const destroy = db.prepare(`UPDATE ${table} SET wrapped_key = x'' WHERE id = ?`);
    for (const id of ids) destroy.run(id);
  }
}

/** Removes from the restored registers the names and values that were erased after the log had `treeSize` entries. */
export function reapplyValueErasures(folder: string, { values }: Erasures, treeSize: number): LaterErasure[] {
  const laterErasures = values
    .filter(({ entry }) => entry >= treeSize)
    .map(({ body }) => parseErasure(decodeBase64(body)));
  const path = join(folder, "registers.db");
  if (laterErasures.length === 0 || !existsSync(path)) return [];
  using db = new DatabaseSync(path);
  db.exec("PRAGMA secure_delete = ON");
  for (const table of ["secrets", "applied_secrets"]) {
    const remove = db.prepare(`DELETE FROM ${table} WHERE digest = ?`);
    for (const digest of laterErasures.flatMap(({ digests }) => digests)) remove.run(decodeHex(digest));
  }
  return laterErasures.map(({ register, record, order }) => ({ register, record, order }));
}
