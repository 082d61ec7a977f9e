import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runJson, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { describeAlarm, guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql, deeds, verdictOf, readRow } = sqliteIn(home, notary.data);

test("a scan reports each change, each rule raises its alarm, and a schema change raises at most one", async () => {
  const guard = guardOf("rules", home, notaryArgs);
  const options = [...deeds("rules", 300), "--rule", "deeds:fixed:price", "--rule", "deeds:closed:status=closed"];
  await guard.begin(...options);
  sql(
    "rules.db",
    `UPDATE deeds SET owner = 'buyer' WHERE id IN (1, 7); UPDATE deeds SET price = '0' WHERE id = 2;
     UPDATE deeds SET status = '' WHERE id = 3; DELETE FROM deeds WHERE id = 4; INSERT INTO deeds (id) VALUES (999)`,
  );
  const { rows, added, changed, removed, said } = await guard.scan();
  assert.deepEqual(
    [rows, added, changed, removed, said],
    [300, 1, 4, 1, ["closed deeds 7 owner", "fixed deeds 2 price", "no-delete deeds 4 removed"]],
  );
  assert.deepEqual((await guard.call("changes")).values.map(describeAlarm).sort(), [
    ...["closed deeds 7 owner", "deeds 1 owner", "deeds 3 status", "deeds 999 added"],
    ...["fixed deeds 2 price", "no-delete deeds 4 removed"],
  ]);

  sql(
    "rules.db",
    "INSERT INTO deeds VALUES (4, 'owner 4', 'less', NULL); ALTER TABLE deeds ADD COLUMN note DEFAULT 'x'",
  );
  const wider = await guard.scan();
  assert.deepEqual([wider.changed, wider.said], [0, ["fixed deeds 4 added"]]);
  assert.deepEqual(wider.notices, [{ reason: "column-added", table: "deeds", columns: ["note"], rows: 0 }]);

  sql(
    "rules.db",
    `CREATE TABLE new (id INTEGER PRIMARY KEY, owner TEXT, price BLOB, status TEXT);
     INSERT INTO new SELECT id, iif(id = 7, 'thief', owner), CAST(price AS BLOB), status FROM deeds;
     DROP TABLE deeds; ALTER TABLE new RENAME TO deeds`,
  );
  assert.deepEqual((await guard.scan()).said, [
    "closed deeds 7 owner",
    "column-removed deeds note",
    "column-retyped deeds price",
  ]);
  await guard.fails(2, /add --replace/, "add", ...options);
  await guard.call("add", ...options.slice(0, 4), "--replace");
  assert.deepEqual((await guard.scan()).said, ["settings-changed"]);
  sql("rules.db", "DROP TABLE deeds");
  assert.deepEqual((await guard.scan()).said, ["table-missing deeds removed"]);
  await guard.fails(2, /no table deeds/, "add", ...options, "--replace");
});

test("chosen columns of a row verify offline as of any scan, and an edited proof does not", async () => {
  const [table, column] = ['a "b"; c:d', 'x,"y"'];
  const quoted = '"a ""b""; c:d"';
  sql(
    "odd.db",
    `PRAGMA journal_mode = WAL; CREATE TABLE ${quoted} (book, page, "x,""y""", __proto__, secret, PRIMARY KEY (book, page));
     INSERT INTO ${quoted} VALUES (9007199254740993, x'00ff', 'é' || char(0) || 'z', NULL, 'hidden'), (1, 2, 3, 4, 5)`,
  );
  const guard = guardOf("odd", home, notaryArgs);
  await guard.begin("--source", "sqlite:odd.db", "--table", table, "--rule", `${table}:fixed:${column}`);
  const which = [table, "9007199254740993,\\x00ff", "--out", "row.json", "--columns", "__proto__"];
  sql("odd.db", `UPDATE ${quoted} SET secret = 'other'`);
  await guard.scan();
  await guard.fails(
    1,
    /no longer has what scan 1 saw in this row's secret/,
    "prove",
    ...which,
    "--columns",
    "secret",
    "--scan",
    "1",
  );
  await guard.fails(1, /had no row 1,3/, "prove", table, "1,3", "--out", "row.json");
  await guard.call("prove", ...which, "--columns", column, "--scan", "1");
  const row = readRow();
  const values = [
    ["book", "9007199254740993"],
    ["page", "\\x00ff"],
    [column, "é\0z"],
    ["__proto__", null],
  ];
  const verified = await verdictOf(row);
  assert.deepEqual(
    [verified.verdict, Object.entries(verified.row.values), verified.row.hidden],
    ["verified", values, 1],
  );

  await guard.call("prove", ...which, "--columns", column);
  const later = readRow();
  const forged = {
    value: { values: { ...row.values, [column]: "é" } },
    "empty for null": { values: Object.fromEntries([...values, ["__proto__", ""]]) },
    "hidden column": { values: { ...row.values, secret: "hidden" } },
    "further column": { values: { ...row.values, owner: "me" } },
    table: { table: "deeds" },
    guard: { guard: "rules" },
    number: { scan: 2 },
    time: { time: later.time },
    "another scan's table": { evidence: { ...later.evidence, scan: row.evidence.scan, proof: row.evidence.proof } },
    "another scan's statement": { evidence: { ...row.evidence, proof: later.evidence.proof } },
  };
  for (const [what, members] of Object.entries(forged))
    assert.equal((await verdictOf({ ...row, ...members })).verdict, "altered", what);
  assert.equal((await verdictOf({ ...row, owner: "me" })).verdict, "invalid");

  // A scan's document that was notarized as an ordinary file does not count as a scan by that signer.
  writeFileSync(join(home, "scan.txt"), Buffer.from(row.evidence.scan, "base64url"));
  await runJson(["notarize", "scan.txt", "--subject", "letter", ...notaryArgs], { home });
  const proof = readFileSync(join(home, "scan.txt.proof")).toString("base64url");
  assert.equal((await verdictOf({ ...row, evidence: { ...row.evidence, proof } })).verdict, "altered");
});
