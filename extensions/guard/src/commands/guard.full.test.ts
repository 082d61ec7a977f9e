import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  cpSync,
  globSync,
  mkdirSync,
  rmSync,
  statfsSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { vouch } from "../../../../packages/cli/src/library/index.ts";
import { launch, nextLine, run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { waitUntil } from "../../../../packages/platform/test-kit/postgres/until.ts";
import { describeAlarm, guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql, deeds, verdictOf, readRow } = sqliteIn(home, notary.data);

test("a scan of SQLite takes no lock, leaves no file, and notices changes to text that is not UTF-8", async () => {
  const guard = guardOf("quiet", home, notaryArgs);
  const options = [...deeds("quiet", 2), "--rule", "deeds:append-only"];
  const rename = (hex: string): string => `UPDATE deeds SET owner = CAST(x'${hex}' AS TEXT) WHERE id = 1`;
  sql("quiet.db", rename("4dfc6c6c6572"));
  using writer = new DatabaseSync(join(home, "quiet.db"));
  writer.exec("BEGIN EXCLUSIVE"); // would block any reader that opens the database file in the usual way
  await guard.begin(...options);
  writer.exec(`${rename("4df66c6c6572")}; COMMIT; PRAGMA journal_mode = WAL`);
  writer.close();
  assert.deepEqual((await guard.scan()).said, ["append-only deeds 1 owner"]);
  assert.deepEqual(globSync("quiet.db*", { cwd: home }), ["quiet.db"]);
  writer.open();
  writer.exec("DELETE FROM deeds WHERE id = 2; BEGIN; DELETE FROM deeds");
  assert.deepEqual((await guard.scan()).said, ["append-only deeds 2 removed"]);
});

test("a guard notices each edit or rollback of its own state; --restart raises an alarm", async () => {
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
    ["scan", "UPDATE rows SET cells = unhex(hex(cells) || '00') WHERE text = '7'"],
    ["scan", "INSERT INTO rows SELECT tbl, printf('%064d', 0), text, since, cells, kept FROM earlier"],
    ["scan", "UPDATE rows SET key = key || '0' WHERE text = '7'"],
    ["scan", "UPDATE buckets SET hash = zeroblob(32)"],
    ["scan", "UPDATE scans SET tables = replace(tables, 'owner', 'other')"],
    ["scan", "UPDATE meta SET value = replace(value, 'owner', 'other') WHERE name = 'catalogue'"],
    ["scan", "DELETE FROM scans WHERE number = 2"],
    ["changes", "DELETE FROM changes"],
  ] as const) {
    sql("notary/guards/own/state.db", edit);
    await guard.fails(1, /own state differs from the log/, command);
    copy(join(home, "second"), folder);
  }
  copy(join(home, "first"), folder);
  await guard.fails(1, /the log has a newer scan/, "scan");
  await guard.call("prove", "deeds", "6", "--scan", "1", "--out", "row.json");
  assert.equal((await verdictOf(readRow())).row.values.owner, "owner 6", "a backup proves the scans that it has");
  truncateSync(join(folder, "state.db"), 100_000);
  await guard.fails(1, /state.db is damaged/, "scan");
  assert.equal((await guard.call("add", ...options, "--restart")).code, 0);
  rmSync(folder, { recursive: true });
  await guard.fails(2, /The log has scans of your guard own/, "add", ...options);
  await guard.call("add", ...options, "--restart");
  assert.deepEqual((await guard.scan()).said, ["restarted"]);
});

test("a first scan that is killed while writing leaves no partial state; a running one is listed", async (t) => {
  const guard = guardOf("large", home, notaryArgs);
  // 30,000 rows are more than SQLite's cache holds, and enough for the scan to start its second thread.
  await guard.call("add", ...deeds("large", 30_000), "--keep", "--rule", "deeds:append-only");
  const scan = launch(["guard", "scan", "large", ...notaryArgs], { home, ownProcess: true });
  t.after(() => void scan.process.kill("SIGKILL"));
  const state = join(notary.data, "guards/large/state.db");
  await waitUntil(() => scan.process.exitCode !== null || statSync(state).size > 1_000_000);
  scan.process.kill("SIGKILL");
  await scan.ended;
  {
    using writing = new DatabaseSync(state);
    writing.exec("PRAGMA journal_mode = DELETE; BEGIN EXCLUSIVE"); // the lock that a first scan holds
    assert.match(
      (await run(["guard", "list", ...notaryArgs], { home })).stdout,
      /^large: its first scan is under way/m,
    );
  }
  const { rows, changed, said } = await guard.scan();
  assert.deepEqual([rows, changed, said], [30_000, 0, []]);
});

test("wherever the disk fills up, a scan says so, and the next one loses nothing", async (t) => {
  const folder = join(notary.data, "guards/full");
  mkdirSync(folder, { recursive: true });
  if (spawnSync("mount", ["-t", "tmpfs", "-o", "size=2m", "tmpfs", folder]).status !== 0)
    return t.skip("needs the right to mount a small tmpfs: run as root on Linux");
  t.after(() => void spawnSync("umount", ["--lazy", folder]));
  const guard = guardOf("full", home, notaryArgs);
  await guard.call("add", ...deeds("full", 200), "--rule", "deeds:append-only");

  /** Repeats the scan with more and more free disk space, until it succeeds. */
  async function scanInLittleRoom(): Promise<string[]> {
    for (let room = 0; ; room = 1.5 * room + 16_384) {
      rmSync(join(folder, "fill"), { force: true });
      const { bavail, bsize } = statfsSync(folder);
      writeFileSync(join(folder, "fill"), Buffer.alloc(bavail * bsize - room));
      const { code, value } = await guard.call("scan");
      if (room > 0 && value.error === undefined) return value.alarms.map(describeAlarm);
      assert.match(value.error.message, /guards.full cannot be written: its disk is full.*Make room/);
      assert.equal(code, 3);
    }
  }
  assert.deepEqual(await scanInLittleRoom(), []);
  sql("full.db", "UPDATE deeds SET owner = 'thief' WHERE id = 5");
  assert.deepEqual(await scanInLittleRoom(), ["append-only deeds 5 owner"]);
});

test("an exported table is guarded with --row-key; an unsuitable source is refused with advice", async () => {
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
  assert.deepEqual((await guard.scan()).said, ["append-only taxes A2 due", "key-repeated taxes A1 added"]);
  write("A2;0\r\nA1;10\r\n");
  assert.deepEqual((await guard.scan()).said, []);
  utimesSync(join(home, "export/taxes.csv"), new Date(0), new Date(Date.now() - 2 * 86_400_000));
  const stale = await guard.call("scan", "--every", "86400");
  assert.deepEqual([stale.code, stale.value.alarms.map(describeAlarm)], [1, ["source-stale"]]);

  const workbook = join(import.meta.dirname, "../../../../packages/intake/samples/owners.xlsx");
  const sheet = guardOf("sheet", home, notaryArgs);
  const source = ["--source", `xlsx:${workbook}`];
  await sheet.fails(2, /Choose one with --table: About, Owners/, "add", ...source, "--table", "t", "--row-key", "t:id");
  await sheet.begin(...source, "--table", "Owners", "--row-key", "Owners:Title No", "--row-key", "Owners:Owner");
});

test("a guard that runs as a service accepts vouchers, and reports every change without one", async () => {
  const guard = guardOf("vouched", home, notaryArgs);
  const { token } = await guard.begin(...deeds("vouched", 9), "--vouch", "--allow", "deeds:delete");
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
