/** The `IssuerStore` in SQL. In a shared database, an enrollment or revocation applies to all notaries. */

import { statSync } from "node:fs";
import { AttestryError, decodeCbor, encodeCbor } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { addMissingRows, type OpenTablesOptions, type Storage, type Tables } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { toBytes } from "../store/log-rows.ts";
import { type Issuer, type IssuerStore, notEnrolledError } from "./issuer-store.ts";
import { type IssuerTables, issuersSchema } from "./issuers-schema.ts";

/** Milliseconds between polls for enrollments and revocations by other processes. */
const pollIntervalMs = 300;

/** Whether a data folder lacks the file of issuers. If its log has entries, that file was lost. */
export function lacksIssuers({ isShared, folder }: Storage): boolean {
  return !isShared && (statSync(folder.issuers, { throwIfNoEntry: false })?.size ?? 0) === 0;
}

/** Opens the store, or creates it. @throws as `openTables` */
export async function openIssuerStore(storage: Storage, options?: OpenTablesOptions): Promise<IssuerStore> {
  return createIssuerStore(await openTables(storage, issuersSchema, options));
}

export function createIssuerStore(tables: Tables<IssuerTables>): IssuerStore {
  const { db, dialect } = tables;
  const closeController = new AbortController();

  function watch(onChange: () => Promise<void>): () => Promise<void> {
    // Rows are only added, sealed and revoked, so these counts change with every change.
    const countQuery = db
      .selectFrom("issuers")
      .select(({ fn }) => [
        fn.countAll().as("added"),
        fn.count("revoked_at").as("revoked"),
        fn.count("seal").as("sealed"),
      ]);
    let lastCounts: string | undefined;
    const poll = async (): Promise<void> => {
      const currentCounts = JSON.stringify(await countQuery.execute());
      if (currentCounts !== lastCounts) await onChange();
      lastCounts = currentCounts;
    };
    // harmless: reported; by the heartbeat if the database does not answer, by the reader if rows do not fit
    runEvery("watching the issuers", pollIntervalMs, () => poll().catch(() => {}), { signal: closeController.signal });
    return poll;
  }

  return {
    list: async () => (await db.selectFrom("issuers").selectAll().orderBy("place").execute()).map(parseIssuerRow),

    async read(id) {
      const row = await db.selectFrom("issuers").selectAll().where("id", "=", id).executeTakeFirst();
      return row && parseIssuerRow(row);
    },

    async add({ id, kind, issuer = null, material, addedAt, seal = null }) {
      await db.insertInto("issuers").values({ id, kind, issuer, material, added_at: addedAt, seal }).execute();
    },

    async revoke(id, { at, reason }, seal) {
      const update = db
        .updateTable("issuers")
        .set({ revoked_at: at, reason, seal: seal ?? null })
        .where("id", "=", id);
      if ((await update.where("revoked_at", "is", null).executeTakeFirst()).numUpdatedRows === 0n)
        throw notEnrolledError();
    },

    async replace(issuer) {
      const update = db.updateTable("issuers").set(toIssuerRow(issuer)).where("id", "=", issuer.id);
      await (issuer.revoked === undefined ? update.where("revoked_at", "is", null) : update).execute();
    },

    async putChain(x5t, chain) {
      const adding = addMissingRows(tables, "chains", ["x5t"], [{ x5t, certificates: encodeCbor([...chain]) }]);
      await adding.catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined)); // another process stored the chain first
    },

    async readChain(x5t) {
      const row = await db.selectFrom("chains").select("certificates").where("x5t", "=", x5t).executeTakeFirst();
      return row && parseChainRow(row);
    },

    ...(dialect.name !== "sqlite" && { watch }),

    async close() {
      closeController.abort();
      await tables.close();
    },
  };
}

/** @throws FATAL_CORRUPT */
export function parseChainRow({ certificates }: Pick<IssuerTables["chains"], "certificates">): Uint8Array[] {
  const chain = decodeCbor(toBytes(certificates), { code: "FATAL_CORRUPT" });
  if (Array.isArray(chain) && chain.every((certificate) => certificate instanceof Uint8Array)) return chain;
  throw new AttestryError("FATAL_CORRUPT", "A stored certificate chain is damaged.");
}

export function toIssuerRow(enrollment: Issuer): Omit<IssuerTables["issuers"], "place"> {
  const { id, kind, issuer = null, material, addedAt, revoked, seal = null } = enrollment;
  return {
    id,
    kind,
    issuer,
    material,
    added_at: addedAt,
    revoked_at: revoked?.at ?? null,
    reason: revoked?.reason ?? null,
    seal,
  };
}

export function parseIssuerRow(row: Omit<IssuerTables["issuers"], "place">): Issuer {
  const { id, kind, issuer, material, added_at, revoked_at, reason, seal } = row;
  return {
    id,
    kind: kind === "root" ? "root" : "key",
    issuer: issuer ?? undefined,
    material: toBytes(material),
    addedAt: added_at,
    revoked: revoked_at === null ? undefined : { at: revoked_at, reason: String(reason) },
    ...(seal ? { seal } : {}),
  };
}
