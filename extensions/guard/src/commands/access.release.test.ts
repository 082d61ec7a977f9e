/** A guard on Access files, which Jackcess writes. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf } from "../../test-kit/commands/guard.ts";
import { accessWriter, cell } from "../../test-kit/commands/sources/access-writer.ts";
import { snapshotContract } from "../../test-kit/snapshot-contract.ts";
import { openSnapshot } from "../scanner/sources/open-snapshot.ts";
import type { ChooseRelations, Snapshot, SourceTable } from "../scanner/sources/snapshot.ts";
import { drivers } from "./source-drivers.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const { skip, write } = accessWriter();
const needs = { skip: skip ?? false };
const insert = (table: string, ...texts: (string | null)[]): Promise<void> =>
  write("insert", table, ...texts.map(cell));

async function create(name: string, format: string): Promise<(choose?: ChooseRelations) => Promise<Snapshot>> {
  await write("file", join(home, name), format);
  return (choose = (all) => all) =>
    openSnapshot({ source: `access:${join(home, name)}`, tables: [] }, choose, drivers, "");
}

for (const [format, name] of Object.entries({ V2000: "contract.mdb", V2016: "contract.accdb" }))
  snapshotContract(`Access ${format}`, { skip, hasKeys: true, hasIds: false }, async () => {
    const open = await create(name, format);
    await write("table", "deeds", "page,book", ..."book LONG page LONG owner TEXT price LONG".split(" "));
    await insert("deeds", "1", "1", "Núñez ✓", "5");
    await insert("deeds", "1", "2", "a'b\"c", "5");
    await insert("deeds", "2", "1", null, "7");
    await write("table", "notes", "", "line", "TEXT");
    for (const line of ["a", "a"]) await insert("notes", line);
    return { open };
  });

test(
  "no value loses a digit, however often it is read, and a rule's value means what it does in Access",
  needs,
  async () => {
    const values = [
      ["MONEY", "-922337203685477.5807"],
      ["NUMERIC", "-1234567890123456789012.345678"],
      ["BIG_INT", "9007199254740993"],
      ["DOUBLE", "0.30000000000000004"],
      ["FLOAT", "16777216"],
      ["BOOLEAN", "true"],
      ["SHORT_DATE_TIME", "1850-03-01 06:00:00.250"],
      ["EXT_DATE_TIME", "2020-01-01 00:00:01.1234567"],
      ["GUID", "01234567-89ab-cdef-0123-456789abcdef"],
      ["TEXT", "Closed"],
      ["MEMO", "😀 long".repeat(2000)],
      ["OLE", `\\x${"00ff".repeat(5000)}`],
    ] as const;
    const open = await create("values.accdb", "V2019");
    // So many columns make the definition longer than a page.
    const more = Array.from({ length: 150 }, (_, at) => [`another column ${at}`, "BYTE"]);
    await write("table", "all", "another column 149", ...more.flat(), ...values.flatMap(([type]) => [type, type]));
    const texts = [...more.map(() => "255"), ...values.map(([, text]) => text)];
    await insert("all", ...texts);
    const snapshot = await open();
    const table = snapshot.tables[0] as SourceTable;
    assert.deepEqual(table.key, ["another column 149"]);
    for (const _ of ["once", "again"])
      assert.deepEqual((await Array.fromAsync(snapshot.readRows(table, 9))).flat(), [texts]);
    const rules = { BOOLEAN: "-1", TEXT: "closed", FLOAT: "016777216.0", SHORT_DATE_TIME: "1850-03-01T06:00:00.25" };
    for (const [column, value] of Object.entries(rules))
      assert.equal((await snapshot.countMatchingValues(table, column, value))[0]?.rowCount, 1, column);
    await assert.rejects(snapshot.countMatchingValues(table, "MONEY", "much"), { code: "USAGE" });
  },
);

test("a row that has moved is read once, and not at all after its removal", needs, async () => {
  const open = await create("moved.mdb", "V2003");
  await write("table", "deeds", "id", ..."id LONG a TEXT b TEXT c TEXT note MEMO".split(" "));
  const rows = new Map(Array.from({ length: 120 }, (_, id) => [id, [String(id), "", "", "", "n".repeat(40 * id)]]));
  for (const row of rows.values()) await insert("deeds", ...row);
  for (const [at, column] of ["a", "b", "c", "note"].entries())
    for (const [id, row] of rows) {
      row[at + 1] = column[0]?.repeat(column === "note" ? 4500 - 30 * id : 250) as string;
      await write("update", "deeds", String(id), column, cell(row[at + 1] as string));
      if (id % 7 === at && rows.delete(id)) await write("delete", "deeds", String(id));
    }
  const snapshot = await open();
  const read = (await Array.fromAsync(snapshot.readRows(snapshot.tables[0] as SourceTable, 50))).flat();
  assert.deepEqual(
    read.map(([id]) => Number(id)).sort((a, b) => a - b),
    [...rows.keys()],
  );
  for (const row of read) assert.deepEqual(row, rows.get(Number(row[0])));
});

test("--all names a forgery beside a new column; a link, and a file of another kind, are refused", needs, async () => {
  await create("county.accdb", "V2010");
  await write("table", "deeds", "id", "id", "LONG", "owner", "TEXT");
  await write("link", "parcels");
  for (const id of ["1", "2"]) await insert("deeds", id, "Ada");
  const guard = guardOf("county", home, notaryArgs);
  await guard.fails(2, /parcels is a link/, "add", "--source", "access:county.accdb", "--table", "parcels");
  writeFileSync(join(home, "cut.accdb"), readFileSync(join(home, "county.accdb")).subarray(0, 20_000));
  await guard.fails(3, /Compact and Repair/, "add", "--source", "access:cut.accdb", "--all");
  writeFileSync(join(home, "other.accdb"), "id,owner");
  await guard.fails(2, /not an Access database/, "add", "--source", "access:other.accdb", "--all");
  const { links } = await guard.begin("--source", "access:county.accdb", "--all", "--rule", "deeds:append-only");
  const { notices } = await guard.scan();
  assert.deepEqual(
    [links, notices],
    [["parcels"], [{ reason: "table-linked", table: "parcels", columns: [], rows: 0 }]],
  );
  await write("column", "deeds", "price", "MONEY");
  await write("update", "deeds", "2", "owner", cell("a thief"));
  assert.deepEqual((await guard.scan()).said, ["append-only deeds 2 owner"]);
});
