// The example of contributing/stored-state.md: one declaration and one migration give a table its reading, writing,
// audit and repair.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { openTables } from "../../../../platform/src/db/open-tables.ts";
import type { AnyTables, DatabaseSchema, Tables } from "../../../../platform/src/db/sql/schema-types.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { filesIn } from "../../../test-kit/storage.ts";
import { auditCollections } from "./audit-collections.ts";
import { defineItemCollections, type ItemSources, unproved, withItemScan } from "./item-collections.ts";
import { type ItemDefinition, readItems, writeItems } from "./items.ts";
import { repairCollections } from "./repair-collections.ts";

const key = ["register", "record", "place"] as const;
const columns = { register: "name", record: "name", place: "integer", text: "long" } as const;

const schema: DatabaseSchema = {
  name: "example",
  title: "The example",
  file: { name: "example.db" },
  tables: { remarks: { allowedChanges: ["UPDATE", "DELETE"] } },
  migrations: [{ up: ({ createTable }) => createTable("remarks", { columns, key }) }],
};

const remarks: ItemDefinition<readonly string[]> = {
  idKinds: ["record"],
  tables: [
    {
      table: "remarks",
      key,
      idColumn: "record",
      rows: (all, register, record) => all.map((text, place) => ({ register, record, place, text })),
    },
  ],
  parse: (rows: readonly { place: number; text: string }[]) =>
    rows.toSorted((a, b) => a.place - b.place).map(({ text }) => text),
};

const logged = new Map([
  ["1", ["fenced", "flooded"]],
  ["2", ["paved"]],
]);

const declare = (table: string) =>
  ({ schema, table, key, findingKind: "casework", describeRow: () => "a remark" }) as const;
const { collections } = withItemScan(schema, { remarks }, defineItemCollections({ remarks }, declare));
const read = (tables: Tables<AnyTables>, ids: readonly string[]) => readItems(tables, schema, remarks, "land", ids);

async function open(t: TestContext): Promise<Tables<AnyTables>> {
  const tables = await openTables(filesIn(temporaryFolder(t)), schema);
  t.after(() => tables.close());
  await tables.transaction((on) => writeItems(on, remarks, "land", new Map([["2", ["first", "second"]]])));
  await tables.transaction((on) => writeItems(on, remarks, "land", logged));
  return tables;
}

/** `logged` stands for the log, which vouches for a value only if one of the copies has it. */
function sourcesOf(tables: Tables<AnyTables>, backup?: Tables<AnyTables>): ItemSources {
  async function provedValue(id: string): Promise<unknown> {
    for (const copy of backup === undefined ? [tables] : [tables, backup])
      if (isDeepStrictEqual((await read(copy, [id])).get(id), logged.get(id))) return logged.get(id);
    return logged.has(id) ? unproved : undefined;
  }
  return {
    notaryState: { log: { refresh: async () => {} } } as never,
    tablesOf: (async () => tables) as ItemSources["tablesOf"],
    listRegisters: async () => ["land"],
    hasValidSeal: async () => false,
    awaitsUpgrade: async () => false,
    waitForWrites: async () => {},
    readItems: async (_kind, _register, ids) =>
      new Map(await Array.fromAsync(ids, async (id) => [id, await provedValue(id)] as const)),
    async *listIds() {
      yield ["record", ["1", "2", "3"]];
    },
  };
}

test("an item's rows are restored only to a value that the log vouches for, and stray rows are removed", async (t) => {
  const [tables, backup] = [await open(t), await open(t)];
  assert.deepEqual(await read(tables, ["1", "2"]), logged);
  const audit = () => Array.fromAsync(auditCollections(collections, sourcesOf(tables)), ({ problem }) => problem);
  assert.deepEqual(await audit(), []);

  await tables.db.updateTable("remarks").set({ text: "dry" }).where("text", "=", "flooded").execute();
  await tables.db.updateTable("remarks").set({ record: "3" }).where("record", "=", "2").execute();
  assert.deepEqual(await audit(), ["extra"]);
  const evidence: unknown[] = [];
  const repair = (from?: Tables<AnyTables>) =>
    repairCollections(collections, sourcesOf(tables, from), (_, row) => void evidence.push(Reflect.get(row, "text")));
  await repair();
  assert.deepEqual([...(await read(tables, ["1", "2", "3"])).values()], [["fenced", "dry"], [], []]);
  await repair(backup);
  assert.deepEqual([await read(tables, ["1", "2"]), evidence], [logged, ["paved", "dry"]]);
});
