/** What every driver of the `Snapshot` port must do. Its SQL is understood by all of the servers. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { ChooseRelations, Row, Snapshot, SourceTable } from "../src/scanner/sources/snapshot.ts";

export interface TestSource {
  open(choose: ChooseRelations): Promise<Snapshot>;
  /** Runs one statement as the owner. Undefined for a source that cannot be written: it has the rows of `contractSql`. */
  readonly sql?: (text: string) => Promise<unknown>;
  /** Leaves the guard's login only these columns of a table, if the source has such grants. */
  readonly grantOnly?: (table: string, columns: readonly string[]) => Promise<unknown>;
}

export interface Abilities {
  /** Why the tests cannot run here. */
  readonly skip?: string | undefined;
  readonly hasKeys: boolean;
  /** Whether tables and columns have an `id`. */
  readonly hasIds: boolean;
}

/** The suite runs these itself, if the source has `sql`. */
const contractSql: readonly string[] = [
  "CREATE TABLE deeds (book integer NOT NULL, page integer NOT NULL, owner varchar(20), price integer, PRIMARY KEY (page, book))",
  "INSERT INTO deeds VALUES (1, 1, 'Núñez ✓', 5), (1, 2, 'a''b\"c', 5), (2, 1, NULL, 7)",
  "CREATE TABLE notes (line varchar(20))",
  "INSERT INTO notes VALUES ('a'), ('a')",
];

/** @param make gives a new, empty database, or a source with the tables above */
export function snapshotContract(
  name: string,
  abilities: Abilities,
  make: (t: TestContext) => Promise<TestSource>,
): void {
  const needs = { skip: abilities.skip ?? false };
  async function filled(t: TestContext): Promise<TestSource> {
    const source = await make(t);
    for (const text of contractSql) await source.sql?.(text);
    return source;
  }

  test(`${name}: lists and describes tables, and reads, finds and counts their rows exactly`, needs, async (t) => {
    const source = await filled(t);
    let listed: string[] = [];
    const snapshot = await source.open((all) => {
      const tables = all.filter(({ isView }) => !isView).sort((a, b) => b.name.localeCompare(a.name));
      listed = tables.map((table) => table.name);
      return tables;
    });
    t.after(snapshot.close);
    assert.deepEqual([listed, snapshot.tables.map((table) => table.name)], [["notes", "deeds"], listed]);
    assert.ok(snapshot.time <= Date.now());
    const [notes, deeds] = snapshot.tables as [SourceTable, SourceTable];
    assert.deepEqual([notes.key, deeds.key], [[], abilities.hasKeys ? ["page", "book"] : []]);
    assert.deepEqual(namesOf(deeds), ["book", "page", "owner", "price"]);
    assert.deepEqual(await readAll(snapshot, notes), [["a"], ["a"]]);
    const some = { ...only(deeds, "owner", "page", "book"), key: ["book", "page"] };
    const [empty, ...others] = await readAll(snapshot, some);
    assert.deepEqual([empty?.[0] ?? "", ...others], ["", ["Núñez ✓", "1", "1"], ["a'b\"c", "2", "1"]]);
    assert.ok((await snapshot.findRows(some, ["1", "2"])).some(([owner]) => owner === "a'b\"c"));
    assert.equal(await snapshot.countRows(deeds), 3);
    assert.equal(await snapshot.countRows(deeds, "owner"), empty?.[0] === null ? 2 : 3);
    assert.deepEqual(await snapshot.countMatchingValues(deeds, "price", "5"), [{ text: "5", rowCount: 2 }]);
    assert.deepEqual(await snapshot.countMatchingValues(deeds, "owner", "a'b\"c"), [{ text: "a'b\"c", rowCount: 1 }]);
    assert.ok((await snapshot.countMatchingValues(deeds, "price", "6")).every(({ rowCount }) => rowCount === 0));
    if (source.sql)
      assert.deepEqual(await snapshot.countMatchingValues(deeds, "price", "05"), [{ text: "5", rowCount: 2 }]);
    await snapshot.close();
    if (source.sql) await changes(source, source.sql, abilities);
  });
}

async function changes(
  source: TestSource,
  sql: (text: string) => Promise<unknown>,
  { hasIds }: Abilities,
): Promise<void> {
  async function look<T>(work: (snapshot: Snapshot, deeds: SourceTable) => Promise<T>): Promise<T> {
    const snapshot = await source.open((all) => all.filter(({ name }) => name === "deeds"));
    try {
      return await work(snapshot, snapshot.tables[0] as SourceTable);
    } finally {
      await snapshot.close();
    }
  }
  const first = await look(async (snapshot, deeds) => {
    await sql("UPDATE deeds SET price = 9");
    assert.deepEqual(
      await readAll(snapshot, only(deeds, "price")),
      [["5"], ["5"], ["7"]],
      "a writer does not wait, and is not seen",
    );
    return deeds;
  });
  await sql("ALTER TABLE deeds RENAME COLUMN owner TO holder");
  const renamed = await look(async (_, deeds) => deeds);
  const idsOf = (table: SourceTable): unknown[] => [table.id, ...table.columns.map(({ id }) => id)];
  assert.deepEqual([namesOf(renamed)[2], idsOf(renamed)], ["holder", idsOf(first)]);
  if (hasIds) assert.ok(idsOf(first).every((id) => typeof id === "string"));

  const view = (): Promise<string | undefined> =>
    look(
      async ({ definitions }) => definitions.find(({ kind, name }) => kind === "view" && name.includes("shown"))?.text,
    );
  await sql("CREATE VIEW shown AS SELECT book, price FROM deeds");
  const before = await view();
  const again = await view();
  await sql("DROP VIEW shown");
  await sql("CREATE VIEW shown AS SELECT book, price FROM deeds WHERE book <> 2");
  assert.ok(before !== undefined && before === again && ![undefined, before].includes(await view()));

  if (source.grantOnly === undefined) return;
  await source.grantOnly("deeds", ["book", "page"]);
  await look(async (snapshot, deeds) => {
    const readable = deeds.columns.filter(({ isWithheld }) => !isWithheld);
    assert.deepEqual(namesOf({ ...deeds, columns: readable }), ["book", "page"]);
    assert.equal((await readAll(snapshot, { ...deeds, columns: readable })).length, 3);
    await assert.rejects(readAll(snapshot, only(renamed, "price")), { data: { scope: "table" } });
    assert.equal(await snapshot.countRows(deeds), 3, "one table's fault leaves the snapshot usable");
  });
}

function namesOf({ columns }: SourceTable): string[] {
  return columns.map(({ name }) => name);
}

function only(table: SourceTable, ...names: string[]): SourceTable {
  return { ...table, columns: names.flatMap((name) => table.columns.filter((column) => column.name === name)) };
}

async function readAll(snapshot: Snapshot, table: SourceTable): Promise<Row[]> {
  const batches = await Array.fromAsync(snapshot.readRows(table, 2));
  assert.ok(batches.every(({ length }) => length <= 2));
  return batches.flat().sort();
}
