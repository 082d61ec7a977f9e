/** The table of `anchors.db`. `@attestry/ledger` reads, writes and migrates it, since it works without a notary too. */
import { anchorFile } from "@attestry/ledger";
import type { Schema } from "../db/sql/schema.ts";

export const anchorsSchema: Schema = {
  name: "anchors",
  title: "The store of anchors",
  file: { name: "anchors.db", applicationId: anchorFile.applicationId },
  isLocal: true,
  tables: { anchor: { may: ["UPDATE"] } },
  migrations: anchorFile.migrations.map((statements) => ({ up: ({ run }) => run(...statements) })),
};
