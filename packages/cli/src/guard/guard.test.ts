import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { describeAlarm, guardOf } from "../../test-kit/guard.ts";
import { type Json, launch, nextLine, runJson, startSuite } from "../../test-kit/program.ts";
import { vouch } from "../library/index.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

function sql(file: string, text: string): void {
  const db = new DatabaseSync(join(home, file));
  db.exec(`PRAGMA synchronous = OFF; ${text}`);
  db.close();
}

/** Makes NAME.db with that many deeds, and gives the options that name it. */
function deeds(name: string, count: number): string[] {
  sql(
    `${name}.db`,
    `CREATE TABLE deeds (id INTEGER PRIMARY KEY, owner TEXT, price TEXT, status TEXT);
     WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})
     INSERT INTO deeds SELECT i, 'owner ' || i, 'price ' || i, iif(i = 7, 'closed', NULL) FROM n`,
  );
  return ["--source", `sqlite:${name}.db`, "--table", "deeds"];
}

async function verdictOf(row: Json): Promise<Json> {
  writeFileSync(join(home, "shown.json"), JSON.stringify(row));
  return (await runJson(["verify", "shown.json", "--offline", "--data", notary.data], { home })).values[0];
}

const readRow = (): Json => JSON.parse(readFileSync(join(home, "row.json"), "utf8"));

test("a scan names each change, each rule raises its alarm, and a changed definition raises one alarm at most", async () => {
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
    [300, 1, 4, 1, ["closed deeds 7 owner", "fixed deeds 2 price"]],
  );
  assert.deepEqual((await guard.call("changes")).values.map(describeAlarm).sort(), [
    ...["closed deeds 7 owner", "deeds 1 owner", "deeds 3 status", "deeds 4 removed", "deeds 999 added"],
    "fixed deeds 2 price",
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
    "closed deeds 7 owner,price",
    "column-removed deeds note",
    "column-retyped deeds price",
  ]);
  await guard.fails(2, /add --replace/, "add", ...options);
  await guard.call("add", ...options.slice(0, 4), "--replace");
  assert.deepEqual((await guard.scan()).said, ["settings-changed"]);
  sql("rules.db", "DROP TABLE deeds");
  await guard.fails(2, /no table deeds/, "scan");
});

test("chosen columns of a row verify offline, as of any scan, and nothing else that the file could say does", async () => {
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
  const values = [["book", "9007199254740993"], ["page", "\\x00ff"], [column, "é\0z"], ["__proto__", null]]; // biome-ignore format: one line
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

  // A scan that was notarized as any file is not the signer's scan.
  writeFileSync(join(home, "scan.txt"), Buffer.from(row.evidence.scan, "base64url"));
  await runJson(["notarize", "scan.txt", "--subject", "letter", ...notaryArgs], { home });
  const proof = readFileSync(join(home, "scan.txt.proof")).toString("base64url");
  assert.equal((await verdictOf({ ...row, evidence: { ...row.evidence, proof } })).verdict, "altered");
});

test("a guard notices each edit of its own state, and an older copy of it; beginning anew is an alarm", async () => {
  const guard = guardOf("own", home, notaryArgs);
  const options = [...deeds("own", 20), "--keep"];
  await guard.begin(...options);
  const folder = join(notary.data, "guards/own");
  const copy = (from: string, to: string): void => {
    rmSync(to, { recursive: true, force: true });
    cpSync(from, to, { recursive: true });
  };
  copy(folder, join(home, "first"));
  sql("own.db", "UPDATE deeds SET owner = 'buyer' WHERE id = 5");
  await guard.scan();
  await guard.call("prove", "deeds", "5", "--scan", "1", "--out", "row.json");
  assert.equal((await verdictOf(readRow())).row.values.owner, "owner 5");
  copy(folder, join(home, "second"));
  for (const [command, edit] of [
    ["scan", "DELETE FROM rows WHERE text = '5'"],
    ["scan", "UPDATE rows SET cells = (SELECT cells FROM earlier) WHERE text = '5'"],
    [
      "scan",
      "UPDATE rows SET cells = unhex(hex(substr(cells, 1, length(cells) - 16)) || hex(zeroblob(16))) WHERE text = '7'",
    ],
    ["scan", "UPDATE buckets SET hash = zeroblob(32)"],
    ["scan", "UPDATE scans SET tables = replace(tables, 'owner', 'other')"],
    ["scan", "DELETE FROM scans WHERE number = 2"],
    ["changes", "DELETE FROM changes"],
  ] as const) {
    sql("notary/guards/own/state.db", edit);
    await guard.fails(1, /own state differs from the log/, command);
    copy(join(home, "second"), folder);
  }
  copy(join(home, "first"), folder);
  await guard.fails(1, /the log has a newer scan/, "scan");
  rmSync(folder, { recursive: true });
  await guard.fails(2, /The log has scans of your guard own/, "add", ...options);
  await guard.call("add", ...options, "--restart");
  assert.deepEqual((await guard.scan()).said, ["restarted"]);
});

test("an export is guarded by a named key; what cannot be guarded is refused with the cure", async () => {
  mkdirSync(join(home, "export"));
  const write = (rows: string): void => writeFileSync(join(home, "export/taxes.csv"), `account;due\r\n${rows}`);
  write("A1;10\r\nA2;20\r\n");
  const guard = guardOf("taxes", home, notaryArgs);
  const options = ["--source", "csv:export", "--table", "taxes", "--rule", "taxes:append-only"];
  await guard.fails(2, /no primary key.*--row-key taxes:COLUMN/, "add", ...options);
  options.push("--row-key", "taxes:account");
  await guard.fails(2, /no such column. It has: account, due/, "add", ...options, "--rule", "taxes:fixed:paid");
  await guard.fails(
    2,
    /^(?!.*s3cret).*--password-file/,
    "add",
    "--source",
    "postgres://u:s3cret@127.0.0.1/d",
    "--table",
    "t",
  );
  await guard.begin(...options);
  write("A2;0\r\nA1;10\r\nA1;11\r\n");
  await guard.fails(2, /same key \(account = A1\)/, "scan");
  write("A2;0\r\nA1;10\r\n");
  assert.deepEqual((await guard.scan()).said, ["append-only taxes A2 due"]);

  const workbook = join(import.meta.dirname, "../../../intake/samples/owners.xlsx");
  const sheet = guardOf("sheet", home, notaryArgs);
  await sheet.fails(
    2,
    /Choose one with --table: About, Owners/,
    "add",
    "--source",
    `xlsx:${workbook}`,
    "--table",
    "t",
    "--row-key",
    "t:id",
  );
});

test("as a service it takes vouchers, and names every change that has none", async () => {
  const guard = guardOf("vouched", home, notaryArgs);
  const { token } = await guard.begin(...deeds("vouched", 9), "--vouch");
  const service = launch(["guard", "run", "vouched", "--port", "0", "--json", ...notaryArgs], { home });
  try {
    const { url } = JSON.parse(await nextLine(service.process));
    const change = { table: "deeds", key: 1, values: { owner: "buyer" } };
    await assert.rejects(vouch([change], { guard: url, token: "other" }), { code: "POLICY_UNAUTHORISED" });
    await assert.rejects(vouch([{ ...change, table: "x" }], { guard: url, token }), /guarded table: deeds/);
    const changes = [
      change,
      { ...change, key: 2 },
      { ...change, key: 3, columns: ["price"] },
      { ...change, key: 4 },
      { table: "deeds", key: 10n, values: { price: 5 } },
    ];
    await vouch(changes, { guard: url, token });
    const body = JSON.stringify({ changes: [{ table: "deeds", key: "5", removed: true }] });
    const answer = await fetch(`${url}/v1/vouchers`, {
      method: "POST",
      body,
      headers: { authorization: `Bearer ${token}` },
    });
    assert.deepEqual(await answer.json(), { vouched: 1 });
  } finally {
    service.process.kill("SIGINT");
  }
  assert.equal((await service.ended).code, 0);
  sql(
    "vouched.db",
    `UPDATE deeds SET owner = 'buyer' WHERE id IN (1, 2, 3, 8); UPDATE deeds SET price = '0' WHERE id IN (2, 3);
     UPDATE deeds SET owner = 'thief' WHERE id = 4; DELETE FROM deeds WHERE id IN (5, 6);
     INSERT INTO deeds (id, price) VALUES (10, '5.0'), (11, '5')`,
  );
  const rows = ["11 added", "2 owner,price", "4 owner", "6 removed", "8 owner"];
  assert.deepEqual(
    (await guard.scan()).said,
    rows.map((row) => `unvouched deeds ${row}`),
  );
  for (const owner of ["thief", "buyer"]) {
    sql("vouched.db", `UPDATE deeds SET owner = '${owner}' WHERE id = 1`);
    assert.deepEqual((await guard.scan()).said, ["unvouched deeds 1 owner"], "a voucher covers one change");
  }
});
