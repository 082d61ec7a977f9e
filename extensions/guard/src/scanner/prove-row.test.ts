import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, describe, test } from "node:test";
import { decodeBase64Url, encodeHex } from "@attestry/core";
import { readRowProof } from "@attestry/core/row";
import { temporaryFolder } from "../../../../packages/files/test-kit/folder.ts";
import { createSuiteScope } from "../../../../packages/files/test-kit/suite-scope.ts";
import { createSampleGuard, deeds, editState, type SampleGuard } from "../../test-kit/sample-guard.ts";
import { proveRow, type RowProofRequest } from "./prove-row.ts";

/** Returns the values of a proof, which must lead to its scan's entry in the log. */
async function prove(guard: SampleGuard, question: Partial<RowProofRequest> = {}) {
  const { notary } = guard.notary.issuer;
  const vault = () => guard.notary.vault;
  const { row, text } = await proveRow(guard, notary, { table: "deeds", key: "1", vault, purpose: "", ...question });
  assert.equal(encodeHex(readRowProof(text).digest), guard.notary.entries[row.scan - 1]?.hash);
  return { ...row, text };
}

const valuesOf = async (...args: Parameters<typeof prove>) => (await prove(...args)).values;
const ada = { id: "1", owner: "Ada Quill", price: "100" };

describe("a guard that keeps no values", () => {
  let guard: SampleGuard;
  const scope = createSuiteScope();
  before(async () => {
    const schema = `${deeds} INSERT INTO deeds VALUES (3, NULL, 300), (4, 'Gone Soon', 400);
      CREATE TABLE lots (block TEXT, lot TEXT, "size, net" TEXT, PRIMARY KEY (block, lot));
      INSERT INTO lots VALUES ('A', '1', 'small'), ('A,B', '2', 'large');
      CREATE TABLE notes (author TEXT, note TEXT); INSERT INTO notes VALUES ('Al', 'seen'), ('Al', NULL), ('Bo', 'seen');
      CREATE TABLE codes (code TEXT PRIMARY KEY); INSERT INTO codes VALUES ('0123456789abcdef-1'), ('a,b');
      CREATE TABLE wills (id INTEGER PRIMARY KEY, heir TEXT); INSERT INTO wills VALUES (1, 'Cy')`;
    guard = await createSampleGuard(scope, {}, schema);
    await guard.scan();
    guard.sql("UPDATE deeds SET price = 1 WHERE id = 2; DELETE FROM deeds WHERE id = 4; DROP TABLE wills");
  });

  for (const [what, question, values] of [
    ["all columns by default", {}, ada],
    ["a null", { key: "3" }, { id: "3", owner: null, price: "300" }],
    ["the chosen column and the key", { columns: ["price"] }, { id: "1", price: "100" }],
    ["columns listed with commas", { columns: ["price,owner"] }, ada],
    ["the unchanged column of a changed row", { key: "2", columns: ["owner"] }, { id: "2", owner: "Bo Marsh" }],
    ["the key of a row whose table is gone", { table: "wills", columns: [] }, { id: "1" }],
    ["a key of two columns", { table: "lots", key: "A,1", columns: [] }, { block: "A", lot: "1" }],
    [
      "a key and a column with commas",
      { table: "lots", key: '["A,B",2]', columns: ["size, net"] },
      { block: "A,B", lot: "2", "size, net": "large" },
    ],
    ["a single key with a comma", { table: "codes", key: "a,b" }, { code: "a,b" }],
    ["a key like a keyless row's name", { table: "codes", key: "0123456789abcdef-1" }, { code: "0123456789abcdef-1" }],
    ["a keyless row by its values", { table: "notes", key: "Bo,seen" }, { author: "Bo", note: "seen" }],
    ["a keyless row with a null", { table: "notes", key: '["Al",null]' }, { author: "Al", note: null }],
  ] as const)
    test(`proves ${what}`, async () => assert.deepEqual(await valuesOf(guard, question), values));

  test("gives away neither the value nor the salt of a column that is not shown", async () => {
    const cellsOf = (text: string): string[] => JSON.parse(text).evidence.cells;
    const [whole, part] = [await prove(guard), await prove(guard, { columns: ["price"] })];
    assert.doesNotMatch(part.text, /Ada Quill/);
    assert.ok(!part.text.includes(cellsOf(whole.text)[1] as string));
    assert.deepEqual(
      cellsOf(part.text).map((cell) => decodeBase64Url(cell).length),
      [16, 32, 16],
    );
  });

  for (const [what, question, error] of [
    ["a table that the scan lacks", { table: "liens" }, { code: "USAGE", message: /has no table liens/ }],
    ["an unknown column", { columns: ["owner,tax"] }, { code: "USAGE", message: /has no column tax/ }],
    ["too few parts of a key", { table: "lots", key: "A" }, { code: "USAGE", message: /block,lot/ }],
    ["too many parts of a key", { table: "lots", key: "A,1,1" }, { code: "USAGE", message: /block,lot/ }],
    ["a keyless row's name as a key", { table: "lots", key: "0123456789abcdef-1" }, { code: "USAGE" }],
    ["a row that the scan did not see", { key: "9" }, { code: "NOT_FOUND" }],
    ["a value that has changed since", { key: "2" }, { code: "VERIFY_DIGEST", data: { columns: ["price"] } }],
    ["a row that is gone", { key: "4" }, { code: "VERIFY_DIGEST", data: { columns: ["owner", "price"] } }],
    ["a table that is gone", { table: "wills" }, { code: "USAGE", message: /wills cannot be read/ }],
    ["a scan that is yet to come", { scan: 2 }, { code: "USAGE", message: /no scan 2/ }],
  ] as const)
    test(`refuses to prove ${what}`, () => assert.rejects(prove(guard, question), error));
});

describe("a guard that keeps values", () => {
  let guard: SampleGuard;
  const scope = createSuiteScope();
  before(async () => {
    guard = await createSampleGuard(scope, { keep: true });
    await guard.scan();
    await guard.scan("UPDATE deeds SET owner = NULL WHERE id = 1; INSERT INTO deeds VALUES (3, 'Cy Reed', 300)");
    await guard.scan("DELETE FROM deeds WHERE id = 1");
  });

  test("proves a row as each scan saw it, and not before it came or after it went", async () => {
    assert.deepEqual(await valuesOf(guard, { scan: 1 }), ada);
    assert.deepEqual(await valuesOf(guard, { scan: 2 }), { ...ada, owner: null });
    await assert.rejects(prove(guard), { code: "NOT_FOUND" });
    await assert.rejects(prove(guard, { key: "3", scan: 1 }), { code: "NOT_FOUND" });
  });

  test("does not prove a kept value that was edited in its state", async (t) => {
    editState(t, guard.state, "UPDATE earlier SET kept = replace(kept, 'Ada Quill', 'Eve')");
    await assert.rejects(prove(guard, { scan: 1 }), { code: "VERIFY_DIGEST", data: { columns: ["owner"] } });
  });
});

test("a renamed table and column answer to both names, at scans before and after", async (t) => {
  const guard = await createSampleGuard(t);
  await guard.scan();
  await guard.scan("ALTER TABLE deeds RENAME owner TO holder");
  await guard.scan("ALTER TABLE deeds RENAME TO titles");
  for (const table of ["deeds", "titles"])
    for (const column of ["owner", "holder"]) {
      const question = { table, columns: [column] };
      assert.deepEqual(await valuesOf(guard, { ...question, scan: 1 }), { id: "1", owner: "Ada Quill" });
      assert.deepEqual(await valuesOf(guard, question), { id: "1", holder: "Ada Quill" });
    }
  await guard.scan("ALTER TABLE titles RENAME TO grants");
  assert.deepEqual(await valuesOf(guard, { table: "titles", scan: 3, columns: [] }), { id: "1" });
});

test("a table that the last scan could not read is proved as of the last scan that had it", async (t) => {
  const guard = await createSampleGuard(t, { keep: true }, `${deeds} CREATE TABLE wills (name TEXT PRIMARY KEY)`);
  await guard.scan();
  await guard.scan("DROP TABLE deeds");
  const { scan, values } = await prove(guard);
  assert.deepEqual([scan, values], [1, ada]);
});

test("a value is proved as the scan saw it, after its column got another type", async (t) => {
  const table = (type: string): string => `CREATE TABLE deeds (id INTEGER PRIMARY KEY, paid ${type})`;
  const guard = await createSampleGuard(t, {}, `${table("INTEGER")}; INSERT INTO deeds VALUES (1, 1)`);
  await guard.scan();
  guard.sql(`DROP TABLE deeds; ${table("BOOLEAN")}; INSERT INTO deeds VALUES (1, 'true')`);
  assert.deepEqual(await valuesOf(guard), { id: "1", paid: "1" });
});

test("a file's content is proved only while the file is as the scan saw it", async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "Ada Quill"), "a deed");
  const guard = await createSampleGuard(t, { files: [`deeds:owner=${folder}`] });
  await guard.scan();
  assert.match(String((await valuesOf(guard))["owner (content)"]), /^[0-9a-f]{64}$/);
  writeFileSync(join(folder, "Ada Quill"), "another deed");
  await assert.rejects(prove(guard), { code: "VERIFY_DIGEST", data: { columns: ["owner (content)"] } });
});

test("no row of the source is taken for one whose key has lost a column", async (t) => {
  const guard = await createSampleGuard(t, { keys: ["deeds:id", "deeds:price"] });
  await guard.scan();
  guard.sql("ALTER TABLE deeds DROP price");
  await guard.add({ existing: "replace" });
  await assert.rejects(prove(guard, { key: "1,100" }), { code: "VERIFY_DIGEST", data: { columns: ["owner"] } });
});

test("a column's name shows the column that has it, and not the one that had it", async (t) => {
  const guard = await createSampleGuard(t);
  await guard.scan();
  await guard.scan("ALTER TABLE deeds RENAME owner TO former_owner");
  await guard.scan("ALTER TABLE deeds ADD owner TEXT DEFAULT 'Cy Reed'");
  assert.deepEqual(await valuesOf(guard, { columns: ["owner"] }), { id: "1", owner: "Cy Reed" });
});

test("a row without a key is found at either end of a large table", async (t) => {
  const schema = `CREATE TABLE deeds (owner TEXT);
    INSERT INTO deeds VALUES ('first'), (hex(zeroblob(150000))), (hex(zeroblob(150000))), ('last')`;
  const guard = await createSampleGuard(t, {}, schema);
  await guard.scan();
  for (const owner of ["first", "last"]) assert.deepEqual(await valuesOf(guard, { key: owner }), { owner });
});
