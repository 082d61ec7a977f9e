/** Audits and repairs the notaries' own tables: each row must have the seal of the log's key. */
import { isAttestryError } from "@attestry/core";
import type { Repaired, SaveEvidence } from "../db/mending.ts";
import type { Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { createSealCheck } from "../keys/seal.ts";
import type { Finding } from "../log/audit/finding.ts";
import { readLogPublicKeys } from "../log/heads.ts";
import { type PeerTables, peersSchema, peerTables, type SealedRow } from "./schema.ts";
import { isRowSealed } from "./sealed-rows.ts";

async function* findEdited(
  { db }: Tables<PeerTables>,
  { folder }: Storage,
): AsyncGenerator<[keyof PeerTables, SealedRow]> {
  const { es256, changes = [] } = await readLogPublicKeys(folder.keys);
  const isSealed = createSealCheck([...changes.map(({ from }) => from.es256), es256]);
  for (const table of peerTables)
    for (const row of await db.selectFrom(table).selectAll().execute())
      if (!(await isRowSealed(isSealed, table, row))) yield [table, row];
}

/** Changes nothing, and may run beside the notaries. */
export async function* auditPeers(storage: Storage): AsyncGenerator<Finding> {
  if (!storage.isShared) return;
  await using opened = new AsyncDisposableStack();
  const tables = await openTables(storage, peersSchema, { readOnly: true }).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error; // no notary of this version has started
  });
  if (tables === undefined) return;
  opened.defer(tables.close);
  for await (const [table, { name }] of findEdited(tables, storage)) {
    const message = `The row ${JSON.stringify(name)} of the table ${table} was inserted or edited. The notaries ignore it. Run attestry repair.`;
    yield { record: "storage", problem: "changed", at: { table, name }, message };
  }
}

/** Removes the rows that the audit names. @throws as `openTables` */
export async function repairPeers(storage: Storage, saveEvidence: SaveEvidence): Promise<Repaired> {
  const mended: string[] = [];
  if (!storage.isShared) return { mended, needsBackup: [] };
  await using opened = new AsyncDisposableStack();
  const tables = opened.adopt(await openTables(storage, peersSchema), (one) => one.close());
  for await (const [table, row] of findEdited(tables, storage)) {
    await saveEvidence(table, row);
    await tables.db.deleteFrom(table).where("name", "=", row.name).execute();
    mended.push(`the row ${JSON.stringify(row.name)} of the table ${table}, which is removed`);
  }
  return { mended, needsBackup: [] };
}
