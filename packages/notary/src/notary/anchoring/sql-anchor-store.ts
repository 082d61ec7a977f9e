/** The `AnchorStore` in a shared database. */
import { isAttestryError } from "@attestry/core";
import type { AnchorRecord, AnchorState, AnchorStore, LedgerKind } from "@attestry/ledger";
import type { Tables } from "@attestry/platform/internal/db";
import { type Dialect, limitRows } from "@attestry/platform/internal/sql";
import type { AnchorTables } from "./anchors-schema.ts";

type AnchorRow = AnchorTables["anchor"];

/**
 * Builds the store on open tables; closing the store closes them. A final anchor is never replaced, even by a notary
 * that lags behind.
 */
export function createSqlAnchorStore({ db, dialect, close }: Tables<AnchorTables>): AnchorStore {
  const selectAnchors = (ledger: string, origin: string) =>
    db.selectFrom("anchor").where("ledger", "=", ledger).where("origin", "=", origin);
  return {
    async put(record) {
      const { ledger, origin, size, ...values } = toRow(record, dialect);
      const updateUnfinished = db.updateTable("anchor").set(values).where("state", "<>", "final");
      const update = () => updateUnfinished.where((eb) => eb.and({ ledger, origin, size })).executeTakeFirst();
      if ((await update()).numUpdatedRows > 0n) return;
      try {
        await db.insertInto("anchor").values(toRow(record, dialect)).execute();
      } catch (error) {
        if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
        await update(); // the row is final, or another notary has just inserted it
      }
    },

    async list(ledger, origin, { covering = -1, states, limit, order }) {
      if (states?.length === 0) return [];
      const coveringQuery = selectAnchors(ledger, origin).selectAll().where("size", ">", covering);
      const filteredQuery = states === undefined ? coveringQuery : coveringQuery.where("state", "in", [...states]);
      const sortedQuery = filteredQuery.orderBy("size", order === "ascending" ? "asc" : "desc");
      return (await limitRows(dialect, sortedQuery, Math.min(limit, 2 ** 31 - 1)).execute()).map(toAnchorRecord);
    },

    async count(ledger, origin) {
      const countQuery = selectAnchors(ledger, origin).select(({ fn }) => ["state", fn.countAll().as("anchors")]);
      const counts = (await countQuery.groupBy("state").execute()).map(({ state, anchors }) => [
        state,
        Number(anchors),
      ]);
      return { submitted: 0, included: 0, final: 0, lost: 0, ...Object.fromEntries(counts) };
    },

    async ledgers(origin) {
      const names = db.selectFrom("anchor").select("ledger").distinct().where("origin", "=", origin);
      return (await names.orderBy("ledger").execute()).map(({ ledger }) => ledger);
    },
    close,
  };
}

/** Replaces a row, even a final one. */
export async function overwriteAnchor({ db, dialect }: Tables<AnchorTables>, record: AnchorRecord): Promise<void> {
  const { ledger, origin, size, ...values } = toRow(record, dialect);
  await db
    .updateTable("anchor")
    .set(values)
    .where((eb) => eb.and({ ledger, origin, size }))
    .execute();
}

function toRow(record: AnchorRecord, { nullBytesValue }: Dialect): AnchorRow {
  const { ledger, kind, origin, size, state, journal = null, place, proof = nullBytesValue, problem = null } = record;
  const block = { block: place?.block ?? null, block_id: place?.id ?? null, block_time: place?.time ?? null };
  const otherColumns = { root_hash: record.rootHash, submitted_at: record.submittedAt, seal: record.seal ?? null };
  return { ledger, origin, size, kind, state, journal, proof, problem, ...block, ...otherColumns };
}

export function toAnchorRecord(row: AnchorRow): AnchorRecord {
  const { ledger, origin, size, block_id: id, journal, proof, problem, seal } = row;
  return {
    ledger,
    origin,
    size,
    rootHash: row.root_hash,
    submittedAt: row.submitted_at,
    kind: row.kind as LedgerKind,
    state: row.state as AnchorState,
    ...(journal !== null && { journal }),
    ...(id !== null && { place: { block: Number(row.block), id, time: Number(row.block_time) } }),
    ...(proof !== null && proof.length > 0 && { proof }),
    ...(problem !== null && { problem }),
    ...(seal !== null && { seal }),
  };
}
