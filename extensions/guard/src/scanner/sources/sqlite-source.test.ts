import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import { snapshotContract } from "../../../test-kit/snapshot-contract.ts";
import { openSqlite } from "./sqlite-source.ts";

snapshotContract("SQLite", { hasKeys: true, hasIds: false }, async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, "county.db");
  return {
    open: (choose) => openSqlite(path, choose, folder),
    async sql(text) {
      using db = new DatabaseSync(path);
      db.exec(`PRAGMA synchronous = OFF; ${text}`);
    },
  };
});
