/**
 * The table of anchors. For `anchors.db`, `@attestry/ledger` reads and writes it and lists its migrations, since that
 * package also works without a notary. A notary runs those migrations like all others.
 */
import { join } from "node:path";
import { anchorFile } from "@attestry/ledger";
import type { DatabaseSchema, Migrator } from "@attestry/platform/internal/db";
import { openSqliteTables } from "@attestry/platform/internal/sql";

export interface AnchorTables {
  anchor: {
    ledger: string;
    origin: string;
    size: number;
    root_hash: Uint8Array;
    state: string;
    submitted_at: number;
    journal: string | null;
    block: number | null;
    block_id: string | null;
    block_time: number | null;
    proof: Uint8Array | null;
    problem: string | null;
    kind: string;
    seal: string | null;
  };
}

/**
 * Creates the table in a shared database. It has the columns of version 3 from the start, since versions 1 and 2
 * existed only in `anchors.db`.
 */
async function createSharedTable({ createTable }: Migrator): Promise<void> {
  await createTable("anchor", {
    columns: {
      ledger: "text",
      origin: "text",
      size: "integer",
      root_hash: "digest",
      state: "id",
      submitted_at: "integer",
      "journal?": "long",
      "block?": "integer",
      "block_id?": "text",
      "block_time?": "integer",
      proof: "bytes",
      "problem?": "long",
      kind: "id",
      "seal?": "name",
    },
    key: ["ledger", "origin", "size"],
    checks: ["state in ('submitted', 'included', 'final', 'lost')", "kind in ('ledger', 'authority')"],
  });
}

const fileName = "anchors.db";

export const anchorsSchema: DatabaseSchema<AnchorTables> = {
  name: "anchors",
  title: "The store of anchors",
  file: { name: fileName, applicationId: anchorFile.applicationId },
  tables: { anchor: { allowedChanges: ["UPDATE"], emptyForNull: ["proof"] } },
  migrations: anchorFile.migrations.map((statements, index) => ({
    async up(migrator) {
      if (migrator.dialect.name === "sqlite") await migrator.run(...statements);
      else if (index === 0) await createSharedTable(migrator);
    },
  })),
};

/** Creates or migrates the folder's `anchors.db`. @throws as `openSqliteTables` */
export async function migrateAnchors(folder: string): Promise<void> {
  await (await openSqliteTables(join(folder, fileName), { ...anchorsSchema, title: `The file ${fileName}` })).close();
}
