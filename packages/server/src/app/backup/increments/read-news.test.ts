import { DatabaseSync } from "node:sqlite";
import { headColumns } from "../../../../../notary/src/log/store/log-rows.ts";
import { testCases } from "../../../../test-kit/cases.ts";
import { type KnownState, readNews } from "./read-news.ts";

const all = { stored: ["old", "new", "committed"], erased: ["x", "y"], values: [1, 2] };

testCases(
  "an increment lists",
  ({ sql = "", ...known }: Partial<KnownState> & { sql?: string }) => {
    using db = new DatabaseSync(":memory:");
    db.exec(`CREATE TABLE log AS SELECT x'00' AS note;
      CREATE TABLE head (${headColumns}); INSERT INTO head VALUES (9, x'00', 0, x'00', x'00');
      CREATE TABLE vault_object (id, stored_index, state);
      INSERT INTO vault_object VALUES ('old', 4, 'whole'), ('new', 5, 'whole'), ('x', 6, 'erased'), ('y', 7, 'erased');
      CREATE TABLE vault_upload (id); INSERT INTO vault_upload VALUES ('committed'), ('unfinished');
      CREATE TABLE vault_custody AS SELECT 'committed' AS object_id;
      CREATE TABLE erasures (entry, body); INSERT INTO erasures VALUES (1, x'00'), (2, x'00'); ${sql}`);
    const news = readNews(() => db, { treeSize: 0, erasedObjectIds: new Set(), erasureEntries: new Set(), ...known });
    return {
      stored: news.newObjects.map(({ id }) => id),
      erased: news.erasedObjects.map(({ id }) => id),
      values: news.erasedValues.map(({ entry }) => entry),
    };
  },
  {
    "stored files and erasures": [{}, all],
    "only the files from the known size on": [{ treeSize: 5 }, { ...all, stored: ["new", "committed"] }],
    "only newly erased files": [{ erasedObjectIds: new Set("x") }, { ...all, erased: ["y"] }],
    "only newly erased values": [{ erasureEntries: new Set([1]) }, { ...all, values: [2] }],
    "no values in an office without registers": [{ sql: "DROP TABLE erasures" }, { ...all, values: [] }],
    "nothing without a log": [{ sql: "DELETE FROM log" }, "FATAL_CORRUPT"],
    "nothing without a head": [{ sql: "DELETE FROM head" }, "FATAL_CORRUPT"],
  },
);
