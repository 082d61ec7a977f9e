/** The tables of `witness.db`. */
import type { DatabaseSchema, Migrator } from "@attestry/platform/internal/db";

export interface WitnessTables {
  heads: { origin: string; size: number; root_hash: Uint8Array; note: string };
  log_keys: { origin: string; history: string };
}

/** Earlier versions created one or both of these tables, and stored no schema version. */
async function createTables({ hasTable, createTable }: Migrator): Promise<void> {
  const key = ["origin"];
  if (!(await hasTable("heads")))
    await createTable("heads", {
      columns: { origin: "text", size: "integer", root_hash: "digest", note: "long" },
      key,
    });
  if (!(await hasTable("log_keys")))
    await createTable("log_keys", { columns: { origin: "text", history: "long" }, key });
}

export const witnessSchema: DatabaseSchema<WitnessTables> = {
  name: "witness",
  title: "The witness's state",
  // The file is exclusive, because two witnesses that shared it would each trust their own cache.
  file: { name: "witness.db", isExclusive: true },
  isLocal: true,
  tables: { heads: { allowedChanges: ["UPDATE"] }, log_keys: { allowedChanges: ["UPDATE"] } },
  migrations: [{ up: createTables }],
};
