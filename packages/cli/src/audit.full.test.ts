// `attestry audit` on the data that a notary stores outside its log: every change or removal there is reported.
import assert from "node:assert/strict";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { unpackReleased } from "../../files/test-kit/released.ts";
import { eventually } from "../../ledger/test-kit/chain.ts";
import { firstLine, type Json, run, runJson, start, startNotary, temporaryHome } from "../test-kit/program.ts";

/** Edits one of the notary's databases, as a storage administrator could. */
function edit(data: string, file: string, sql: string): void {
  const database = new DatabaseSync(join(data, file), { timeout: 10_000 });
  const { changes } = database.prepare(sql).run();
  database.close();
  assert.ok(changes > 0, `this changes nothing: ${sql}`);
}

interface Tampering {
  readonly what: string;
  readonly tamper: (data: string) => void;
  /** A finding's record and problem, and what its message says about the expected value and the remedy. */
  readonly expected: readonly [record: string, problem: string, says: RegExp];
}

/** Tamperings that are applied together to one copy of the data. */
const groups: readonly (readonly Tampering[])[] = [
  [
    {
      what: "all anchors deleted",
      tamper: (data) => edit(data, "anchors.db", "DELETE FROM anchor"),
      expected: [
        "anchor",
        "missing",
        /No anchors are stored on local, although this notary had \d+ .*repair --from BACKUP/,
      ],
    },
    {
      what: "all cosignatures deleted",
      tamper: (data) => edit(data, "log.db", "DELETE FROM cosigned"),
      expected: [
        "cosigned",
        "missing",
        /No cosigned checkpoints are stored, although witnesses cosigned one of size \d+/,
      ],
    },
    {
      what: "log.mark deleted",
      tamper: (data) => rmSync(join(data, "log.mark")),
      expected: ["mark", "missing", /log\.mark is missing.*witness/],
    },
    {
      what: "a token un-revoked",
      tamper: (data) => edit(data, "access.db", "UPDATE credentials SET revoked_at = NULL WHERE name = 'former clerk'"),
      expected: ["token", "changed", /"former clerk" .* edited: revoked is none, not 2.*attestry repair/],
    },
    {
      what: "a token given another role",
      tamper: (data) => edit(data, "access.db", "UPDATE credentials SET roles = 'administrator' WHERE name = 'camera'"),
      expected: ["token", "changed", /"camera" .* edited: roles.*attestry repair/],
    },
    {
      what: "an issuer added",
      tamper: (data) =>
        edit(
          data,
          "issuers.db",
          `INSERT INTO issuers (id, kind, issuer, material, added_at) VALUES ('AAAA', 'root', 'https://fraud.example', x'00', 1)`,
        ),
      expected: ["issuer", "extra", /fraud\.example has a row, but no administrator enrolled it.*attestry repair/],
    },
    {
      what: "an issuer renamed",
      tamper: (data) =>
        edit(
          data,
          "issuers.db",
          "UPDATE issuers SET issuer = 'https://x.example' WHERE issuer = 'https://clerk.example'",
        ),
      expected: ["issuer", "changed", /name is "https:\/\/x\.example", not "https:\/\/clerk\.example"/],
    },
    {
      what: "an issuer's revocation taken back",
      tamper: (data) =>
        edit(data, "issuers.db", "UPDATE issuers SET revoked_at = NULL, reason = NULL WHERE revoked_at IS NOT NULL"),
      expected: ["issuer", "changed", /former\.example .* edited: revoked is none, not 2.*attestry repair/],
    },
    {
      what: "a record class shortened",
      tamper(data) {
        const path = join(data, "vault.json");
        const config = JSON.parse(readFileSync(path, "utf8")) as { recordClasses: Record<string, number> };
        assert.equal(config.recordClasses["deeds"], 3650);
        writeFileSync(path, JSON.stringify({ recordClasses: { deeds: 1 } }));
      },
      expected: ["class", "changed", /"deeds" was changed.*1 day; entry \d+ set 3650 days.*vault\.json/],
    },
  ],
  [
    {
      what: "the file of anchors deleted",
      tamper: (data) => remove(data, "anchors.db"),
      expected: ["anchor", "missing", /No anchors are stored on local/],
    },
    {
      what: "a token given another secret",
      tamper: (data) =>
        edit(data, "access.db", `UPDATE credentials SET key = '${"0".repeat(64)}' WHERE name = 'camera'`),
      expected: ["token", "changed", /"camera" .* edited: secret/],
    },
    {
      what: "a token added",
      tamper: (data) =>
        edit(
          data,
          "access.db",
          `INSERT INTO credentials (id, kind, key, name, roles, added_at)
          VALUES ('AAAAAAAAAAAAAAAA', 'token', '${"1".repeat(64)}', 'friend', 'administrator', 1)`,
        ),
      expected: ["token", "extra", /"friend" \(administrator\) has a row, but no administrator created it.*repair/],
    },
    {
      what: "the notary's own issuer renamed",
      tamper: (data) => edit(data, "issuers.db", "UPDATE issuers SET issuer = 'https://x.example' WHERE place = 1"),
      expected: ["issuer", "changed", /edited: name is "https:\/\/x\.example", not "(local user|urn:)/],
    },
    {
      what: "an issuer deleted",
      tamper: (data) => edit(data, "issuers.db", "DELETE FROM issuers WHERE issuer = 'https://clerk.example'"),
      expected: ["issuer", "missing", /clerk\.example is missing.*Run attestry repair\.$/],
    },
  ],
  [
    {
      what: "notary.mark deleted",
      tamper: (data) => rmSync(join(data, "notary.mark")),
      expected: ["mark", "missing", /notary\.mark is missing, although entry \d+ .*backup/],
    },
    {
      what: "a token deleted",
      tamper: (data) => edit(data, "access.db", "DELETE FROM credentials WHERE name = 'camera'"),
      expected: ["token", "missing", /"camera" is missing.*repair/],
    },
  ],
  [
    {
      what: "notary.mark written by somebody else",
      tamper(data) {
        const mark = readFileSync(join(data, "notary.mark"));
        mark[20] = (mark[20] ?? 0) ^ 1;
        writeFileSync(join(data, "notary.mark"), mark);
      },
      expected: ["mark", "changed", /notary\.mark is not valid.*backup/],
    },
    {
      what: "the record of an act deleted",
      tamper: (data) => edit(data, "access.db", "DELETE FROM actions WHERE sequence = 1"),
      expected: ["act", "missing", /entry \d+ is missing from access\.db.*--from BACKUP/],
    },
  ],
  [
    {
      what: "access.db deleted",
      tamper: (data) => remove(data, "access.db"),
      expected: ["storage", "missing", /access\.db is missing.*\d+ administrative actions.*repair --from BACKUP/],
    },
  ],
];

function remove(data: string, file: string): void {
  for (const end of ["", "-wal", "-shm"]) rmSync(join(data, file + end), { force: true });
}

/** A stopped notary with a witness, a ledger, and a history of administrative actions. */
async function notaryWithHistory(t: TestContext): Promise<string> {
  const home = temporaryHome(t);
  const first = await startNotary(t, home, ["--no-ledger"]);
  const logs = first.verifierKeys.flatMap((vkey) => ["--log", vkey]);
  const child = start(["witness", "--data", "w", "--port", "0", "--json", ...logs], { home });
  t.after(() => void child.kill("SIGKILL"));
  const witness = JSON.parse(await firstLine(child)) as { url: string; verifierKeys: string[] };
  assert.equal(await first.stop(), 0);
  const witnesses = witness.verifierKeys.flatMap((vkey) => ["--witness", `${vkey}=${witness.url}`]);
  const { url, data, stop } = await startNotary(t, home, [...witnesses, "--anchor-every", "1"]);
  const env = { ATTESTRY_SERVER: url, ATTESTRY_DATA: data };
  const administer = async (...args: string[]): Promise<Json> => {
    const { code, values, stdout, stderr } = await runJson(args, { home, env });
    assert.equal(code, 0, stdout + stderr);
    return values[0];
  };
  for (const name of ["clerk", "former"]) {
    await runJson(["key", "new", "--data", name, "--no-passphrase"], { home });
    await administer("issuer", "add", "--key", `${name}/keys/issuer.pem`, "--name", `https://${name}.example`);
  }
  const issuers: Json[] = (await administer("issuer", "list")).issuers;
  const former = issuers.find(({ issuer }) => issuer === "https://former.example");
  await administer("issuer", "revoke", former.id, "--reason", "left the agency");
  await administer("token", "add", "camera", "--role", "creator");
  await administer("token", "revoke", (await administer("token", "add", "former clerk", "--role", "creator")).id);
  const headers = {
    "content-type": "application/json",
    authorization: `Bearer ${readFileSync(join(data, "admin.token"), "utf8").trim()}`,
  };
  const body = JSON.stringify({ name: "deeds", retention: 3650 * 86_400 });
  assert.equal((await fetch(`${url}/v1/record-classes`, { method: "POST", headers, body })).status, 200);
  await eventually(
    async () => ((await (await fetch(`${url}/v1/anchors`)).json()) as Json).anchors,
    (anchors: Json[]) => anchors.some(({ state }) => state === "final"),
  );
  assert.equal(await stop(), 0);
  return data;
}

test("audit reports changes and removals of data outside the log, and says what to do", async (t) => {
  const data = await notaryWithHistory(t);
  const home = temporaryHome(t);
  const whole = await runJson(["audit", "--data", data], { home });
  assert.deepEqual([whole.code, whole.values[0].ok, whole.values[0].findings], [0, true, []], whole.stdout);
  assert.deepEqual(whole.values[0].unknown, []);
  for (const [at, group] of groups.entries()) {
    const copy = join(home, `copy-${at}`);
    cpSync(data, copy, { recursive: true });
    for (const { tamper } of group) tamper(copy);
    const { code, values } = await runJson(["audit", "--data", copy], { home });
    const findings: Json[] = values[0].findings;
    assert.deepEqual([code, findings.length], [1, group.length], JSON.stringify(findings, undefined, 1));
    for (const { what, expected } of group) {
      await t.test(what, () => {
        const [record, problem, says] = expected;
        const found = findings.filter(
          (one) => one.record === record && one.problem === problem && says.test(one.message),
        );
        assert.equal(found.length, 1, JSON.stringify(findings, undefined, 1));
      });
    }
    rmSync(copy, { recursive: true });
  }
});

test("audit says what it did not cover, in text and JSON", async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger"]);
  writeFileSync(join(home, "deed.txt"), "a deed");
  assert.equal((await run(["notarize", "deed.txt", "--server", notary.url, "--data", notary.data], { home })).code, 0);
  const { stdout } = await run(["audit", "--data", notary.data], { home });
  assert.match(stdout, /^✓ No inconsistencies: 1 entry,/);
  assert.match(stdout, /Not checked: Witnesses: none was asked.*--witness VKEY/);
  assert.match(stdout, /Anchors: none are stored/);
  const { values } = await runJson(["audit", "--data", notary.data], { home });
  assert.ok(values[0].limits.some((limit: string) => /^Witnesses: none was asked/.test(limit)));
});

test("data of an earlier version passes the audit, which lists the tokens that it cannot fully check", async (t) => {
  const home = temporaryHome(t);
  unpackReleased(1, home);
  const { code, values } = await runJson(["audit", "--data", "notary"], { home });
  assert.deepEqual([code, values[0].findings, values[0].treeSize], [0, [], 310]);
  assert.match(values[0].unknown.join(), /^Whether these tokens .*: camera-7\.$/);
  const { stdout } = await run(["audit", "--data", "notary"], { home });
  assert.match(stdout, /^✓ No inconsistencies.*: 310 entries/);
  edit(join(home, "notary"), "access.db", "UPDATE credentials SET roles = 'administrator'");
  const changed = await runJson(["audit", "--data", "notary"], { home });
  assert.deepEqual([changed.code, changed.values[0].findings.length], [1, 1]);
});
