// A guard and its notary, through the program: alarms and their acknowledgement, and earlier values in the vault.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createAccessClient, createVaultClient } from "@attestry/core/client";
import { run, runJson, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf } from "../../test-kit/commands/guard.ts";
import { moveToServerVault } from "../../test-kit/moved-values.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const administrator = { url: notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
for (const role of ["reader", "custodian", "registrar", "auditor"]) {
  const { token = "" } = await createAccessClient(administrator).addToken({ name: role, roles: [role] });
  writeFileSync(join(home, role), token);
}
const as = (role: string): string[] => ["--token-file", role];

function sql(name: string, text: string): string[] {
  using db = new DatabaseSync(join(home, `${name}.db`));
  db.exec(`PRAGMA synchronous = OFF; CREATE TABLE IF NOT EXISTS deeds (id INTEGER PRIMARY KEY, owner TEXT); ${text}`);
  return ["--source", `sqlite:${name}.db`, "--table", "deeds"];
}

/** The files that contain the text, in the data folder or in its subfolder `below`. */
function filesWith(text: string, below = ""): string[] {
  const paths = readdirSync(join(notary.data, below), { recursive: true, encoding: "utf8" });
  return paths.filter((path) => {
    try {
      return readFileSync(join(notary.data, below, path)).includes(text);
    } catch (error) {
      // A folder, or a temporary file that the notary has renamed meanwhile.
      if (["EISDIR", "ENOENT"].includes((error as NodeJS.ErrnoException).code ?? "")) return false;
      throw error;
    }
  });
}

test("an alarm shows in the status until a registrar acknowledges it", async () => {
  const guard = guardOf("county", home, notaryArgs);
  await guard.begin(...sql("county", "INSERT INTO deeds VALUES (987654321, 'Ada')"), "--rule", "deeds:append-only");
  sql("county", "UPDATE deeds SET owner = 'a thief'");
  assert.equal((await guard.call("scan", "--every", "86400")).code, 1);
  const status = (...args: string[]) => run(["status", "--check", "--server", notary.url, ...args], { home });
  const [told, untold] = [await status(...as("auditor")), await status(...as("reader"))];
  assert.deepEqual([told.code, untold.code], [1, 1]);
  assert.match(told.stdout, /scans every 86400 s.*✗ alarm \d+ .*scan 2: table "deeds", 1 row \("owner"\): the table/s);
  assert.match(untold.stdout, /A guard has raised an alarm/);
  assert.doesNotMatch(untold.stdout, /county|deeds/);
  assert.deepEqual(filesWith("a thief"), []);
  assert.ok(filesWith("987654321").every((path) => path.startsWith("guards")));

  const { code, value } = await guard.call("status", ...as("registrar"));
  assert.equal(code, 1);
  const reason = ["--reason", "order 88"];
  await guard.fails(2, /either the alarms' numbers/, "acknowledge", ...reason);
  assert.equal(
    (await guard.call("acknowledge", "--all", ...reason, ...as("auditor"))).value.error.code,
    "POLICY_FORBIDDEN",
  );
  const done = await guard.call("acknowledge", String(value.alarms[0].id), ...reason, ...as("registrar"));
  assert.deepEqual([done.code, done.value.acknowledged.who], [0, "registrar"]);
  assert.equal((await status()).code, 0);
});

test("a guard without an interval passes both status commands after a scan, and a registrar retires it", async () => {
  const guard = guardOf("unscheduled", home, notaryArgs);
  await guard.begin(...sql("unscheduled", ""));
  const check = () => run(["status", "--check", ...notaryArgs], { home });
  assert.equal((await check()).code, 0);
  assert.equal((await guard.call("status")).code, 0);
  const reason = ["--reason", "shut down"];
  assert.equal((await guard.call("retire", ...reason, ...as("auditor"))).value.error.code, "POLICY_FORBIDDEN");
  assert.equal((await guard.call("retire", ...reason, ...as("registrar"))).value.retired.who, "registrar");
});

test("a forgery stands out of a batch, which is acknowledged without it", async () => {
  const guard = guardOf("batch", home, notaryArgs);
  const rows =
    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500) SELECT i, 'Ada', 0 FROM n";
  const source = sql("batch", `ALTER TABLE deeds ADD touched; INSERT INTO deeds ${rows}`);
  await guard.begin(...source, "--rule", "deeds:append-only");
  sql("batch", "UPDATE deeds SET touched = 1; UPDATE deeds SET owner = 'a thief' WHERE id = 2042");
  const { alarms, changes, alarmCount } = await guard.scan();
  assert.deepEqual([alarms[0].key, changes[0].key, alarms.length, alarmCount], ["2042", "2042", 1000, 2500]);
  const { stdout } = await run(["guard", "changes", "batch", "--groups", ...notaryArgs], { home });
  assert.match(
    stdout,
    /\n✗ deeds 2042 changed \(owner, touched\).*stands out\n✗ deeds: 2,499 rows changed alike .*\n$/,
  );
  const [, batch] = (await guard.call("status")).value.alarms;
  await guard.call("acknowledge", String(batch.id), "--reason", "the nightly job", ...as("registrar"));
  const status = await run(["guard", "status", "batch", ...notaryArgs], { home });
  assert.match(status.stdout, /1 open alarm.\n.*✗.*STANDS OUT.*1 row \("owner", "touched"\).*\n.*✓.*2,499 rows/);
});

test("earlier values in the vault are proved as of their scan, and erased on a court order", async () => {
  const guard = guardOf("kept", home, notaryArgs);
  const source = sql("kept", "INSERT INTO deeds VALUES (1, 'First Owner'), (2, 'Neighbor')");
  await guard.fails(2, /unknown option '--vault'/i, "add", ...source, "--vault", "general");
  await guard.begin(...source, "--keep", "--allow", "deeds:delete", "--rule", "deeds:fixed:id");
  sql("kept", "UPDATE deeds SET owner = 'Second Owner' WHERE id = 1; DELETE FROM deeds WHERE id = 2");
  await guard.scan();
  sql("kept", "UPDATE deeds SET owner = 'Third Owner' WHERE id = 1");
  await guard.scan();
  await moveToServerVault("kept", { home, data: notary.data, url: notary.url });
  const erase = (...args: string[]) =>
    guard.call("erase", "deeds", "1", "--order", "CV-9", "--purpose", "sealed", ...args);

  async function proved(key: string, scan: string): Promise<string> {
    const { value } = await guard.call("prove", "deeds", key, "--scan", scan, "--out", "row.json", ...as("reader"));
    if (value.error !== undefined) return value.error.code;
    const [report] = (await runJson(["verify", "row.json", "--offline", "--data", notary.data], { home })).values;
    return `${report.verdict} ${report.row.values.owner}`;
  }
  assert.equal(await proved("1", "1"), "verified First Owner");
  assert.equal(await proved("1", "2"), "verified Second Owner");

  const vault = createVaultClient(administrator);
  assert.match((await erase()).value.error.message, /erase 2 versions of row 1 \(scans 1, 2\), with 2 objects/);
  assert.equal((await erase("--yes", ...as("reader"))).value.error.code, "POLICY_FORBIDDEN");
  const { objects } = await vault.find({});
  assert.equal(objects.length, 3);
  for (const { id } of objects) await vault.hold(id, "case 1", "litigation");
  assert.equal((await erase("--yes")).value.error.code, "POLICY_RETAINED");
  for (const { id } of objects) await vault.release(id, "case 1", "closed");
  const [erased] = (await erase("--scan", "1", "--yes", ...as("custodian"))).value.objects;
  const actions = (await vault.custody(erased)).events.map(({ action, who }) => `${action} by ${who}`);
  assert.equal(actions.at(-1), "erased by custodian (token)");
  assert.deepEqual([await proved("1", "1"), await proved("1", "2")], ["POLICY_ERASED", "verified Second Owner"]);
  assert.equal((await erase("--yes", ...as("custodian"))).value.objects.length, 1);
  assert.deepEqual([...filesWith("First Owner"), ...filesWith("Second Owner")], []);
  assert.deepEqual([await proved("1", "3"), await proved("2", "1")], ["verified Third Owner", "verified Neighbor"]);
  assert.deepEqual((await guard.scan()).said, []);
});

test("a guard that stores earlier values locally (--keep) can erase them and their salts", async () => {
  const guard = guardOf("local", home, notaryArgs);
  await guard.begin(...sql("local", "INSERT INTO deeds VALUES (1, 'Sealed Name')"), "--keep");
  await guard.call("prove", "deeds", "1", "--out", "row.json");
  const salt = Buffer.from(JSON.parse(readFileSync(join(home, "row.json"), "utf8")).evidence.cells[1], "base64url");
  const erase = ["erase", "deeds", "1", "--order", "CV-10", "--purpose", "sealed", "--yes"] as const;
  assert.match((await guard.call(...erase)).value.error.message, /change or delete them there/);
  sql("local", "DELETE FROM deeds");
  await guard.scan();
  const hasSalt = (): boolean => readFileSync(join(notary.data, "guards/local/state.db")).includes(salt);
  assert.deepEqual([filesWith("Sealed Name", "guards").length, hasSalt()], [1, true]);
  assert.equal((await guard.call(...erase)).code, 0);
  assert.deepEqual([filesWith("Sealed Name", "guards").length, hasSalt()], [0, false]);
});
