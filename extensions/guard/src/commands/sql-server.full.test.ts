/** A guard on SQL Server: through the real driver against a stand-in that runs no SQL, and on a real server if there is one. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { findAddOn } from "@attestry/platform/internal/add-ons";
import { type Asked, type Reply, startTdsServer } from "../../../../packages/azure/test-kit/tds.ts";
import { startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { sqlServerForTests } from "../../../../packages/server/test-kit/sqlserver/server.ts";
import { guardOf } from "../../test-kit/commands/guard.ts";

const missing = findAddOn("azure", "tedious")
  ? false
  : "the driver for SQL Server is not installed: npm run setup:azure";
const real = sqlServerForTests();
const { home, notaryArgs } = await startSuite(["--no-ledger"]);

const shown = (): unknown => JSON.parse(readFileSync(join(home, "row.json"), "utf8")).values;

test("rows are read in a snapshot with quoted names; what could block writers or hide rows is refused", {
  skip: missing,
}, async (t) => {
  const rows = Array.from({ length: 1200 }, (_, at) => [String(at), `owner ${at}`, null]);
  const server = { snapshots: "OFF", mayView: "1", policies: [] as string[][], isAway: false, texts: [] as string[] };
  const select =
    "SELECT CONVERT(nvarchar(max), [id]), CONVERT(nvarchar(max), [own]]er]), CONVERT(nvarchar(max), [signed], 126) FROM [dbo].[de]]eds]";
  const columns = [
    ["id", "int(4,10,0)", "1"],
    ["own]er", "nvarchar(80,0,0)", "0"],
    ["signed", "datetime2(8,27,7)", "0"],
  ];
  const objects = [
    ["7", "dbo", "de]eds", "U", ""],
    ["8", "dbo", "inner", "V", "CREATE VIEW [inner] AS SELECT * FROM dbo.[de]]eds]"],
    ["9", "dbo", "outer", "V", "CREATE VIEW [outer] AS SELECT * FROM [inner]"],
    ["10", "dbo", "foreign", "V", "CREATE VIEW [foreign] AS SELECT * FROM [taxes] . dbo . bills"],
  ];
  const rowsOf = (found: string[][]): Reply => (found.length === 0 ? {} : { rows: found });
  function answer({ text, hangUp }: Asked): Reply | undefined {
    server.texts.push(text);
    if (text.includes("sys.databases"))
      return { rows: text.includes("<>") ? [["taxes"]] : [[server.snapshots, "guid"]] };
    if (text.includes("sys.columns"))
      return rowsOf(
        ["7", "9"].flatMap((id) => columns.map((one, at) => [id, ...one, "0", String(at + 1), "0", "1", "1"])),
      );
    if (text.includes("sys.objects")) return { rows: objects };
    if (text.includes("HAS_PERMS_BY_NAME")) return { rows: [[server.mayView]] };
    if (text.includes("sys.security_predicates")) return rowsOf(server.policies);
    if (/sys\.(triggers|foreign_keys)/.test(text)) return {};
    if (text.includes("COUNT_BIG")) return { rows: [["1200"]] };
    if (/^set /i.test(text)) return {};
    if (server.isAway) return void hangUp();
    if (text === `${select} WHERE [id] = @1`) return { rows: rows.slice(5, 6) };
    return text === select ? { rows } : { error: { number: 102, message: `Not expected: ${text}` } };
  }
  const standIn = await startTdsServer({ answer });
  t.after(() => standIn.close());
  writeFileSync(join(home, "password"), "pass word");
  const guard = guardOf("stand-in", home, notaryArgs);
  const source = ["--source", `sqlserver://reader@127.0.0.1:${standIn.port}/land`, "--password-file", "password"];
  const add = [...source, "--table", "de]eds", "--rule", "de]eds:append-only"];
  await guard.fails(2, /ALLOW_SNAPSHOT_ISOLATION ON/, "add", ...add);
  Object.assign(server, { snapshots: "ON", mayView: "0" });
  await guard.fails(2, /GRANT VIEW DEFINITION/, "add", ...add);
  server.mayView = "1";
  await guard.begin(...add);
  assert.match(server.texts[server.texts.indexOf(select) - 1] ?? "", /LEVEL SNAPSHOT; BEGIN TRANSACTION$/);
  await guard.call("prove", "de]eds", "5", "--out", "row.json");
  assert.deepEqual(shown(), { id: "5", "own]er": "owner 5", signed: null });
  rows[1100] = ["1100", "thief", null];
  server.isAway = true;
  await guard.fails(3, /connection to SQL Server failed or was lost/, "scan");
  Object.assign(server, { isAway: false, policies: [["7", "regions", "0", "1", "0", "([dbo].[mine]([id]))"]] });
  const view = (name: string): string[] => [...source, "--table", name, "--row-key", `${name}:id`];
  const views = guardOf("views", home, notaryArgs);
  await views.fails(2, /view dbo.outer shows dbo.de]eds, which has row security \(regions\)/, "add", ...view("outer"));
  await views.fails(2, /reads the database taxes/, "add", ...view("foreign"));
  await guard.fails(1, /has row security \(regions\).*table-unreadable/, "scan");
  server.policies = [];
  const { rows: count, said } = await guard.scan();
  assert.deepEqual([count, said], [1200, ["append-only de]eds 1100 own]er"]]);
});

test("on a real SQL Server a changed row is named, and no digit of a value is lost", {
  skip: missing || real.skip,
}, async (t) => {
  t.after(() => real.sql("DROP TABLE IF EXISTS dbo.guarded"));
  const url = new URL(await real.emptyDatabase());
  await real.sql(
    "ALTER DATABASE CURRENT SET ALLOW_SNAPSHOT_ISOLATION ON",
    "CREATE TABLE dbo.guarded (id int PRIMARY KEY, price money, signed datetime2, seal varbinary(8))",
    "INSERT INTO dbo.guarded VALUES (1, 1.2345, '2020-02-01T10:00:00.1234567', 0x00FF), (2, 2, NULL, NULL)",
  );
  writeFileSync(join(home, "password"), decodeURIComponent(url.password));
  url.password = "";
  const guard = guardOf("real", home, notaryArgs);
  await guard.begin(
    "--source",
    url.href,
    "--password-file",
    "password",
    "--table",
    "guarded",
    "--rule",
    "guarded:append-only",
  );
  await guard.call("prove", "guarded", "1", "--out", "row.json");
  assert.deepEqual(shown(), { id: "1", price: "1.2345", signed: "2020-02-01T10:00:00.1234567", seal: "0x00FF" });
  await real.sql("UPDATE dbo.guarded SET price = 1.2346 WHERE id = 1");
  assert.deepEqual((await guard.scan()).said, ["append-only guarded 1 price"]);
});
