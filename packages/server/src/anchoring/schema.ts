/**
 * The table of `anchors.db`. `@attestry/ledger` reads and writes it and lists its migrations, since that package also
 * works without a notary. A notary runs those migrations like all others.
 */
import { join } from "node:path";
import { anchorFile } from "@attestry/ledger";
import type { Schema } from "../db/sql/schema.ts";
import { openSqliteTables } from "../db/sqlite/tables.ts";

const fileName = "anchors.db";

export const anchorsSchema: Schema = {
  name: "anchors",
  title: "The file anchors.db",
  file: { name: fileName, applicationId: anchorFile.applicationId },
  isLocal: true,
  tables: { anchor: { may: ["UPDATE"] } },
  migrations: anchorFile.migrations.map((statements) => ({ up: ({ run }) => run(...statements) })),
};

/** Creates or migrates the folder's `anchors.db`. @throws as `openSqliteTables` */
export async function migrateAnchors(folder: string): Promise<void> {
  await (await openSqliteTables(join(folder, fileName), anchorsSchema)).close();
}
