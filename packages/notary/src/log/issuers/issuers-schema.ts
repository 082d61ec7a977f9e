/** The tables of enrolled issuers and their certificate chains. */

import type { DatabaseSchema, Migrator } from "@attestry/platform/internal/db";
import type { Generated } from "kysely";

export interface IssuerTables {
  issuers: {
    /** The order of enrollment. */
    place: Generated<number>;
    id: string;
    kind: string;
    issuer: string | null;
    material: Uint8Array;
    added_at: number;
    revoked_at: number | null;
    reason: string | null;
    seal: string | null;
  };
  chains: { x5t: Uint8Array; certificates: Uint8Array };
}

async function createTables({ createTable, createIndex }: Migrator): Promise<void> {
  await createTable("issuers", {
    columns: {
      place: "serial",
      id: "key",
      kind: "id",
      "issuer?": "long",
      material: "bytes",
      added_at: "integer",
      "revoked_at?": "integer",
      "reason?": "long",
    },
    checks: [
      "kind in ('key', 'root')",
      "(revoked_at is null and reason is null) or (revoked_at is not null and reason is not null)",
    ],
  });
  await createIndex("issuers", ["id"], { isUnique: true });
  await createTable("chains", { columns: { x5t: "digest", certificates: "bytes" }, key: ["x5t"], isClustered: true });
}

export const issuersSchema: DatabaseSchema<IssuerTables> = {
  name: "issuers",
  title: "The issuers' store",
  conflictMessage: "The issuer is already enrolled.",
  file: { name: "issuers.db" },
  tables: {
    issuers: { sharedName: "issuer", allowedChanges: ["UPDATE"], isNumbered: true },
    chains: { sharedName: "chain", allowedChanges: [] },
  },
  migrations: [
    { up: createTables },
    { up: ({ addColumn }) => addColumn("issuers", "seal", "text"), isOptionalForReaders: true },
  ],
};
