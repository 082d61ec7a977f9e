import assert from "node:assert/strict";
import { test } from "node:test";
import { columnsOf, locatedAs, pinnedAt, tableAt } from "../../../test-kit/sample-catalogue.ts";
import { createScriptedPostgres, databaseId } from "../../../test-kit/scripted-postgres.ts";
import type { TableSettings } from "../guard-settings.ts";
import { createContentColumn, qualifiedNameOf } from "../sources/snapshot.ts";
import type { KnownTable } from "./known-catalogue.ts";
import { type LocatedTable, openTableSnapshot, pairRenamedTables } from "./locate-tables.ts";

interface Case {
  /** What the source has, as `SCHEMA.NAME#ID` with spaces between. */
  readonly has: string;
  readonly named?: readonly Omit<TableSettings, "rules">[];
  readonly pins?: readonly KnownTable[];
  readonly all?: boolean;
  readonly ignore?: readonly string[];
  readonly isRestored?: boolean;
}

async function locate({ has, named = [], pins = [], all, ignore, isRestored }: Case): Promise<readonly LocatedTable[]> {
  const { drivers } = createScriptedPostgres({ relations: has.split(" ") });
  const tables = named.map((table) => ({ ...table, rules: [] }));
  const catalogue = { source: isRestored ? "another" : databaseId, tables: pins };
  const settings = { source: "postgres://db.invalid/land", tables, all, ignore };
  const { snapshot, locatedTables } = await openTableSnapshot(settings, catalogue, drivers, "");
  await snapshot.close();
  return locatedTables;
}

const describeAll = (located: readonly LocatedTable[]): string =>
  located.map(({ settings, table }) => `${settings.name}=${table ? qualifiedNameOf(table) : "missing"}`).join(" ");

const deeds = { named: [{ name: "deeds" }] };
const pin = pinnedAt("deeds", "public.deeds", { id: "1" });
const pinned = { ...deeds, pins: [pin] };
const moved = { ...pin, at: tableAt("public.titles") };
const all = true;

for (const [what, input, expected] of [
  ["a bare name in the default schema", { ...deeds, has: "a.deeds#2 public.deeds#1" }, "deeds=public.deeds"],
  ["a bare name in the only schema that has it", { ...deeds, has: "a.deeds#2 public.x#1" }, "deeds=a.deeds"],
  ["a name with its schema", { named: [{ name: "a.deeds" }], has: "public.deeds#1 a.deeds#2" }, "a.deeds=a.deeds"],
  ["a name in other letters", { ...deeds, has: "a.DEEDS#1" }, "deeds=a.DEEDS"],
  ["the exact name before another spelling", { ...deeds, has: "public.Deeds#1 a.deeds#2" }, "deeds=a.deeds"],
  ["nothing for an unknown name", { ...deeds, has: "public.liens#1" }, "deeds=missing"],
  [
    "a table in the schema that had it when it was added",
    { named: [{ name: "deeds", schema: "a" }], has: "public.deeds#1 a.deeds#2" },
    "deeds=a.deeds",
  ],
  ["it also if it was named so", { named: [{ name: "a.deeds", schema: "a" }], has: "a.deeds#2" }, "a.deeds=a.deeds"],
  [
    "no stand-in in another schema",
    { named: [{ name: "deeds", schema: "a" }], has: "public.deeds#1" },
    "deeds=missing",
  ],
  ["no stand-in for a pinned table", { ...pinned, has: "a.deeds#2" }, "deeds=missing"],
  [
    "a table by the name that new settings gave it",
    { ...pinned, named: [{ name: "deeds", called: "titles" }], has: "public.deeds#1 public.titles#2" },
    "deeds=public.titles",
  ],
  ["what has the name now, before the id", { ...pinned, has: "public.old#1 public.deeds#2" }, "deeds=public.deeds"],
  ["a renamed table by its id", { ...pinned, has: "public.x#2 public.titles#1" }, "deeds=public.titles"],
  ["nothing by its id after a restore", { ...pinned, has: "public.titles#1", isRestored: true }, "deeds=missing"],
  [
    "a renamed table by its last name after a restore",
    { ...deeds, pins: [moved], has: "public.x#1 public.titles#2", isRestored: true },
    "deeds=public.titles",
  ],
  ["the id before the last name", { ...deeds, pins: [moved], has: "public.titles#2 public.x#1" }, "deeds=public.x"],
  [
    "no table that another guarded one has by name",
    { ...pinned, named: [{ name: "deeds" }, { name: "liens" }], has: "public.liens#1" },
    "deeds=missing liens=public.liens",
  ],
  [
    "no table that another guarded one has by id",
    { all, pins: [pin, { ...moved, name: "liens", id: "3" }], has: "public.titles#1" },
    "deeds=public.titles liens=missing",
  ],
  ["only the named tables", { ...deeds, pins: [pinnedAt("x", "public.x")], has: "public.x#2" }, "deeds=missing"],
  ["with --all every table but views", { all, has: "public.x#1 public.v_x#2 a.y#3" }, "x=public.x a.y=a.y"],
  ["with --all a named table once", { all, ...pinned, has: "public.deeds#1" }, "deeds=public.deeds"],
  ["with --all that a noticed table is gone", { all, pins: [pin], has: "public.x#2" }, "deeds=missing x=public.x"],
  [
    "with --all no table that is ignored whole, new or noticed",
    { all, pins: [pin], ignore: ["public.deeds.*", "x.*", "y.owner"], has: "public.deeds#1 public.x#2 public.y#3" },
    "y=public.y",
  ],
  [
    "a name of its own for a new table whose name a noticed one has",
    { all, pins: [pinnedAt("x", "a.x"), pinnedAt("b.y", "a.y")], has: "a.x#1 a.y#2 public.x#3 b.y#4 b.y+#5" },
    "x=a.x b.y=a.y public.x=public.x b.y+=b.y b.y++=b.y+",
  ],
] satisfies [string, Case, string][])
  test(`finds ${what}`, async () => assert.equal(describeAll(await locate(input)), expected));

test("refuses a bare name that several schemas have, none of them the default", () =>
  assert.rejects(locate({ ...deeds, has: "a.deeds#1 b.deeds#2" }), { code: "USAGE", message: /--table a.deeds/ }));

test("lists the tables of the same name in other schemas", async () => {
  const [located] = await locate({ ...deeds, has: "a.deeds#2 public.deeds#1 b.deeds#3 a.liens#4" });
  assert.deepEqual(located?.namesakes, ["a.deeds", "b.deeds"]);
});

const gone = (name: string, overrides: Partial<KnownTable> = {}) =>
  locatedAs(name, undefined, pinnedAt(name, name, overrides));
const come = (name: string, ...columns: string[]) =>
  locatedAs(name, tableAt(name, { columns: columnsOf("owner", "id", ...columns) }));
const withFile = [...columnsOf("id", "owner"), createContentColumn("owner")];

for (const [what, located, isRenamed] of [
  ["a new one has its columns", [gone("a"), come("b")], true],
  ["a new one has its guarded and ignored columns", [gone("a", { ignored: ["seen"] }), come("b", "seen")], true],
  ["a new one has its columns, and it had files", [gone("a", { columns: withFile }), come("b")], true],
  ["a new one has other columns", [gone("a"), come("b", "tax")], false],
  ["it had an id", [gone("a", { id: "1" }), come("b")], false],
  ["it was gone before", [gone("a", { fault: "table-missing" }), come("b")], false],
  ["it was never read", [locatedAs("a", undefined), come("b")], false],
  ["two like it went", [gone("a"), gone("c"), come("b")], false],
  ["two like it came", [gone("a"), come("b"), come("c")], false],
  ["the one like it is not new", [gone("a"), { ...come("b"), knownTable: pinnedAt("b") }], false],
  [
    "the new one has rules",
    [gone("a"), { ...come("b"), settings: { name: "b", rules: [{ kind: "append-only" }] } }],
    false,
  ],
  ["it is still there", [{ ...come("a"), knownTable: pinnedAt("a") }, come("b")], false],
] satisfies [string, LocatedTable[], boolean][])
  test(`a table ${isRenamed ? "counts" : "does not count"} as renamed if ${what}`, () =>
    assert.equal(describeAll(pairRenamedTables(located)), isRenamed ? "a=b" : describeAll(located)));
