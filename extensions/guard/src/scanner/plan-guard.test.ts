import assert from "node:assert/strict";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { columnsOf, pinnedAt, tableAt } from "../../test-kit/sample-catalogue.ts";
import { createSampleSource, deeds, noDrivers } from "../../test-kit/sample-guard.ts";
import { createScriptedPostgres, databaseId } from "../../test-kit/scripted-postgres.ts";
import type { ReplacedGuard } from "./dropped-settings.ts";
import type { GuardRule } from "./guard-settings.ts";
import { type GuardPlan, type PlanRequest, planGuard } from "./plan-guard.ts";

const { source, data } = createSampleSource(
  { after },
  `${deeds} INSERT INTO deeds VALUES (3, NULL, 200);
  CREATE TABLE notes (author TEXT COLLATE NOCASE, note TEXT); INSERT INTO notes VALUES ('al', 1), ('AL', 2), ('Bo', 3);
  CREATE VIEW broken AS SELECT * FROM nowhere`,
);
const noGuard: ReplacedGuard = { tables: [], catalogue: { tables: [] } };
const planFor = (asked: Partial<PlanRequest>, old = noGuard): Promise<GuardPlan> =>
  planGuard({ source, tables: ["deeds"], ...asked }, old, noDrivers, data);
const all = { tables: [], all: true };

for (const [what, asked, message] of [
  ["no table", { tables: [] }, /Name each table once/],
  ["a table twice", { tables: ["deeds", "notes", "deeds"] }, /Name each table once/],
  ["a table that the source lacks", { tables: ["deeds", "wills"] }, /no table wills/],
  ["a table that cannot be read", { tables: ["deeds", "broken"] }, /broken cannot be guarded/],
  ["such a table beside --all", { tables: ["broken"], all: true }, /broken cannot be guarded/],
  ["such a table with a file", { tables: ["broken"], files: ["broken:scan=."] }, /broken cannot be guarded/],
  ["a table without a key", { tables: ["notes"] }, /notes has no primary key/],
  ["a key that the table lacks", { ...all, keys: ["notes:id"] }, /no column id for its key/],
  ["a pattern without a table", { ignore: ["*.seen", "seen"] }, /--ignore takes TABLE.COLUMN/],
  ["--all with every table ignored", { ...all, ignore: ["*.*"] }, /--all found no table/],
  ["--all with no column left", { ...all, ignore: ["deeds.*", "*.author", "*.note"] }, /notes cannot be guarded/],
  ["a rule of a table that is not guarded", { rules: ["notes:append-only"] }, /name of a guarded table/],
  ["an allowed change of a table that is not guarded", { allow: ["notes:delete"] }, /name of a guarded table/],
  ["an unknown allowed change", { allow: ["*:update"] }, /followed by delete or replace-files/],
  ["a rule of an unknown column", { rules: ["deeds:append-only", "deeds:fixed:tax"] }, /no such column/],
  ["a fixed column that is ignored", { rules: ["deeds:fixed:price"], ignore: ["*.price"] }, /column is ignored/],
  ["a closing column that is ignored", { rules: ["deeds:closed:price"], ignore: ["*.price"] }, /column is ignored/],
  ["a fixed column without a key", { ...all, rules: ["notes:fixed:note"] }, /needs a key/],
  ["files in no folder", { files: [`deeds:price=${data}`, `deeds:owner=${join(data, "x")}`] }, /no folder/],
  ["files in a file", { files: [`deeds:owner=${join(data, "county.db")}`] }, /no folder/],
] satisfies [string, Partial<PlanRequest>, RegExp][])
  test(`settings with ${what} are refused`, () => assert.rejects(planFor(asked), { code: "USAGE", message }));

test("--all notes a table that cannot be guarded, and guards the others", async () => {
  const { tableSettings, plannedTables } = await planFor({ ...all, ignore: ["*.author", "*.note"] });
  assert.deepEqual(
    tableSettings.map(({ name, isWithheld }) => [name, isWithheld]),
    [
      ["deeds", undefined],
      ["notes", true],
    ],
  );
  assert.match(plannedTables[1]?.fault ?? "", /no column that the login may read/);
});

test("each rule is stored with its table, once, and says how many rows it covers", async () => {
  const rules = ["deeds:fixed:owner", "deeds:closed:owner", "notes:append-only", "notes:closed:author=Al"];
  const { tableSettings, plannedTables } = await planFor({ ...all, rules: [...rules, ...rules] });
  assert.deepEqual(
    plannedTables.flatMap(({ name, rules }) => rules.map(({ rule, rows }) => `${name}:${rule} ${rows}`)),
    [
      "deeds:fixed:owner 3",
      "deeds:closed:owner 2",
      "deeds:no-delete 3",
      "notes:append-only 3",
      "notes:closed:author=Al 2",
    ],
  );
  assert.deepEqual(
    tableSettings.map(({ rules }) => rules.length),
    [4, 2],
  );
});

test("a chosen key is stored, and the folder of files with its whole path", async () => {
  const asked = { tables: ["notes", "deeds"], keys: ["notes:note", "notes:author"], files: ["deeds:owner=."] };
  assert.deepEqual(
    (await planFor(asked)).tableSettings.map(({ key, files }) => [key, files]),
    [
      [["note", "author"], undefined],
      [undefined, [{ column: "owner", folder: resolve(".") }]],
    ],
  );
});

/** A guard of the table `deeds`, whose column `owner` was then called `holder`. */
function replaced(rules: GuardRule[], ignore?: string[]): ReplacedGuard {
  const pinned = pinnedAt("deeds", "deeds", { columns: columnsOf("id:INTEGER", "holder:TEXT", "price:INTEGER") });
  return { tables: [{ name: "deeds", rules }], ignore, catalogue: { tables: [pinned] } };
}
const fixed = (column: string): GuardRule => ({ kind: "fixed", column });

test("new settings name each rule and pattern that they drop", async () => {
  const old = replaced([{ kind: "append-only" }, fixed("holder"), fixed("price"), fixed("gone")], ["*.a", "*.b"]);
  const { dropped } = await planFor({ rules: ["deeds:fixed:price"], ignore: ["*.a"] }, old);
  assert.deepEqual(
    dropped.options.map((option) => option.join(" ")),
    ["--rule deeds:append-only", "--rule deeds:fixed:owner", "--rule deeds:fixed:gone", "--ignore *.b"],
  );
});

for (const column of ["holder", "owner"])
  test(`a renamed column keeps its rule if new settings call it ${column}`, async () => {
    const { dropped, plannedTables } = await planFor({ rules: [`deeds:fixed:${column}`] }, replaced([fixed("holder")]));
    assert.deepEqual(dropped, { options: [], unguarded: [] });
    assert.deepEqual(plannedTables[0]?.rules, [
      { rule: "fixed:owner", rows: 3 },
      { rule: "no-delete", rows: 3 },
    ]);
  });

test("new settings name each table and column that is guarded no longer", async () => {
  const old = replaced([fixed("price")]);
  const { dropped } = await planFor({ tables: ["notes"], keys: ["notes:note"] }, old);
  assert.deepEqual(dropped, { options: [["--rule", "deeds:fixed:price"]], unguarded: ["deeds"] });
  assert.deepEqual((await planFor({ ignore: ["*.price"] }, old)).dropped.unguarded, ["deeds.price"]);
  const neverGuarded = { ...noGuard, catalogue: { tables: [pinnedAt("deeds")] } };
  assert.deepEqual((await planFor({ ignore: ["*.price"] }, neverGuarded)).dropped.unguarded, []);
});

function planOnServer(relations: string, asked: Partial<PlanRequest>, old = noGuard): Promise<GuardPlan> {
  const { drivers } = createScriptedPostgres({ relations: relations.split(" ") });
  return planGuard({ source: "postgres://db.invalid/land", tables: ["deeds"], ...asked }, old, drivers, data);
}

const onServer: ReplacedGuard = {
  tables: [{ name: "deeds", schema: "a", rules: [{ kind: "append-only" }] }],
  catalogue: { source: databaseId, tables: [pinnedAt("deeds", "a.deeds", { id: "1" })] },
};

for (const [what, relations, path] of [
  ["stays in its schema although the default one has a namesake", "public.deeds#2 a.deeds#1", "a.deeds"],
  ["answers to its earlier name", "a.titles#1", "a.titles"],
  ["is looked for anew if its schema has lost it", "b.deeds#2", "b.deeds"],
] as const)
  test(`under new settings a table ${what}`, async () =>
    assert.equal((await planOnServer(relations, {}, onServer)).plannedTables[0]?.path, path));

test("a dropped rule is shown with the name that its table has now", async () => {
  const { dropped } = await planOnServer("a.titles#1", { tables: ["titles"] }, onServer);
  assert.deepEqual(dropped.options, [["--rule", "titles:append-only"]]);
  const renamed = { ...onServer, catalogue: { tables: [pinnedAt("deeds", "a.deeds", { at: tableAt("a.titles") })] } };
  const unguarded = await planOnServer("a.titles#1 a.liens#2", { tables: ["liens"] }, renamed);
  assert.deepEqual(unguarded.dropped, { options: [["--rule", "titles:append-only"]], unguarded: ["titles"] });
});

test("under new settings a table that is gone is refused", () =>
  assert.rejects(planOnServer("a.liens#2", {}, onServer), { code: "USAGE", message: /no table deeds/ }));

test("a rule may name its table by any name that means only that table", async () => {
  for (const name of ["titles", "a.titles", "deeds"]) {
    const asked = { tables: ["a.titles"], rules: [`${name}:append-only`] };
    assert.deepEqual((await planOnServer("a.titles#1", asked, onServer)).dropped, { options: [], unguarded: [] }, name);
  }
  const ambiguous = planOnServer("a.deeds#1 b.deeds#2", { ...all, rules: ["deeds:append-only"] });
  await assert.rejects(ambiguous, { code: "USAGE", message: /name of a guarded table/ });
});

test("a rule whose value the column cannot have is refused, and a lost connection is not blamed on it", async () => {
  for (const [code, error] of [
    ["22P02", { code: "USAGE", message: /cannot be applied/ }],
    ["08006", { code: "UNAVAILABLE_STORAGE" }],
  ] as const) {
    const { drivers, openConnections } = createScriptedPostgres({ failure: { query: /ARRAY\[t\./, code } });
    const asked = { source: "postgres://db.invalid/land", tables: ["deeds"], rules: ["deeds:closed:id=paid"] };
    await assert.rejects(planGuard(asked, noGuard, drivers, data), error);
    assert.equal(openConnections(), 0);
  }
});

test("a column that the login may not read is named, and can have neither a rule nor files", async () => {
  const { drivers } = createScriptedPostgres({ mayReadOwner: "f" });
  const planWith = (asked: Partial<PlanRequest>): Promise<GuardPlan> =>
    planGuard({ source: "postgres://db.invalid/land", tables: ["deeds"], ...asked }, noGuard, drivers, data);
  assert.deepEqual((await planWith({})).plannedTables[0]?.withheld, ["owner"]);
  for (const asked of [{ rules: ["deeds:fixed:owner"] }, { files: ["deeds:owner=."] }])
    await assert.rejects(planWith(asked), { code: "USAGE", message: /has: id\.$/ });
});

test("a table that has become unreadable is refused under new settings", () => {
  const old = { ...noGuard, catalogue: { tables: [pinnedAt("broken")] } };
  return assert.rejects(planFor({ tables: ["broken"] }, old), { code: "USAGE", message: /cannot be guarded/ });
});
