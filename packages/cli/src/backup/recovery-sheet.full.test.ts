// An operator who types the commands on the recovery sheet, and then each command that is printed.
import assert from "node:assert/strict";
import { cpSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

const postgres = postgresForTests();

/** The arguments of the last such command in the text. */
function findCommand(text: string, start: string): string[] {
  const [, command] = [...text.matchAll(new RegExp(`attestry (${start}.*)$`, "gm"))].at(-1) ?? assert.fail(text);
  return String(command).split(" ");
}

async function setUp(t: TestContext, ...initOptions: string[]) {
  const home = temporaryHome(t);
  const data = join(home, "notary");
  async function attestry(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await run(args, { home });
    assert.equal(code, 0, `${args.join(" ")}: ${stdout}${stderr}`);
    return stdout;
  }
  const sheet = await attestry("init", "--yes", "--data", data, ...initOptions);

  /** Runs the server for as long as it takes to notarize the file. */
  async function record(name: string): Promise<void> {
    const notary = await startNotary(t, home, ["--no-ledger"]);
    writeFileSync(join(home, name), name);
    await attestry("notarize", name, "--data", data);
    await notary.stop();
  }

  /** Starts the copy as the report says, follows each next step, and expects the files. */
  async function reopen(report: string, ...names: string[]): Promise<void> {
    const [, ...options] = findCommand(report, "up");
    const copy = String(options[1]);
    await startNotary(t, home, ["--no-ledger", ...options]);
    let review = await attestry("reopen", "--data", copy);
    while (/^Next.*attestry reopen/m.test(review)) review = await attestry(...findCommand(review, "reopen"));
    for (const name of names)
      assert.equal((await runJson(["verify", name, "--data", copy], { home })).values[0].standing.state, "in_force");
  }
  return { home, data, sheet, attestry, record, reopen };
}

test("last night's image leads to the newer backup", async (t) => {
  const { home, data, sheet, attestry, record, reopen } = await setUp(t);
  cpSync(data, join(home, "image"), { recursive: true });
  await record("deed.txt");
  await attestry("backup", "--data", data);
  renameSync(data, join(home, "lost"));
  renameSync(join(home, "image"), data);

  const comparison = await attestry(...findCommand(sheet, "restore --copied"));
  assert.match(comparison, /has at least 1 entry that this copy lacks/);
  await reopen(await attestry(...findCommand(comparison, "restore --from")), "deed.txt");
});

test("a lost server goes on with its database", { skip: postgres.skip ?? skipUnlessRelease() }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const { home, data, sheet, attestry, record, reopen } = await setUp(t, "--database", database);
  await attestry("backup", "--data", data);
  await record("deed.txt");
  const values: Record<string, string> = { NEW_FOLDER: join(home, "new"), FILE: `${data}.passphrase`, URL: database };
  const command = findCommand(sheet, "restore --from").map((word) => values[word] ?? word);

  const withoutDatabase = await attestry(...command.slice(0, -2), "--data", join(home, "embedded"));
  assert.match(withoutDatabase, /database has at least 1 entry that this copy lacks/);
  assert.match((await run([...command, "--rehearsal"], { home })).stderr, /has a log already/);
  await reopen(await attestry(...command), "deed.txt");
});

test("a new passphrase comes with a new sheet", { skip: skipUnlessRelease() }, async (t) => {
  const { home, data, attestry } = await setUp(t);
  writeFileSync(join(home, "next"), "a new and long passphrase", { mode: 0o600 });
  const output = await attestry("key", "replace", "passphrase", "--data", data, "--new-passphrase-file", "next");
  assert.match(
    output,
    /RECOVERY SHEET.*fingerprint.*backups +\(write it here\).*passphrase +\(write it here\).*kept in .*next/s,
  );
});
