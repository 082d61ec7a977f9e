/**
 * Every command works at least once in `npm test`. This file runs the commands whose detailed tests are all in the full
 * tier.
 */
import assert from "node:assert/strict";
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { anvilAccountKey, startAnvil } from "@attestry/ledger";
import { awaitLedger, sellTitle } from "../../registers/test-kit/register-sale.ts";
import { startTestServer } from "../../server/test-kit/notary.ts";
import { type Json, launch, nextLine, run, runEach, runJson, startNotary, temporaryHome } from "../test-kit/program.ts";
import { commands } from "./program.ts";

test("each command is run by a test of the quick tier, except install, which downloads", () => {
  const patterns = ["**/*.test.ts", "../../../extensions/*/src/commands/**/*.test.ts"];
  const sources = globSync(patterns, { cwd: import.meta.dirname })
    .filter((file) => !/\.(full|release)\.test\.ts$/.test(file))
    .map((file) => readFileSync(join(import.meta.dirname, file), "utf8"))
    .filter((source) => source.includes("test-kit/program.ts"));
  const isRun = (name: string): boolean =>
    sources.some((source) => new RegExp(`(\\[|\\(|\\(\\d, )\\s*"${name}[" ]`).test(source));
  const untested = commands.map(({ name }) => name).filter((name) => !isRun(name));
  assert.equal(untested.join(), "install");
});

test("every command loads and has help", async (t) => {
  const helps = await runEach(
    commands.map(({ name }) => [name, "--help"]),
    { home: temporaryHome(t) },
  );
  for (const [at, { name }] of commands.entries())
    assert.ok(helps[at]?.stdout.startsWith(`Usage: attestry ${name}`), name);
});

test("a list of subcommands has the first sentence of each, and its own help has the rest", async (t) => {
  const [list, own] = await runEach(
    [
      ["key", "replace", "--help"],
      ["key", "replace", "log", "--help"],
    ],
    { home: temporaryHome(t) },
  );
  assert.match(list?.stdout ?? "", /\n {2}log +Replaces the log's keys\.\n/);
  assert.match(own?.stdout ?? "", /Replaces the log's keys\. The old keys sign the new ones/);
});

test("a witness starts, and has the fingerprint that it prints", async (t) => {
  const home = temporaryHome(t);
  const running = launch(["witness", "--data", "w", "--port", "0", "--json"], { home });
  t.after(() => running.process.kill("SIGINT") && running.ended);
  const { url, fingerprint } = JSON.parse(await nextLine(running.process));
  await startTestServer(t, { data: join(home, "notary"), registers: [] });
  const { stderr } = await run(["witness", "add", url, "--data", "notary"], { home });
  assert.match(stderr, new RegExp(`has the fingerprint ${fingerprint}`));
});

test("a watched folder's file is notarized, and still verifies after the log's keys were replaced", async (t) => {
  const home = temporaryHome(t);
  mkdirSync(join(home, "in"));
  writeFileSync(join(home, "in/deed.txt"), "a deed");
  const first = await startNotary(t, home, ["--no-ledger"]);
  const at = (url: string): string[] => ["--server", url, "--data", first.data];
  const watched = await runJson(["watch", "in", "--once", "--settle", "1", ...at(first.url)], { home });
  assert.deepEqual([watched.code, watched.values[0].status], [0, "notarized"]);
  const examined = await runJson(["doctor", ...at(first.url)], { home });
  assert.equal(examined.values[0].checks.find(({ check }: Json) => check === "witnesses").result, "warn");
  await first.stop();
  const replaced = await run(["key", "replace", "log", "--data", first.data], { home });
  assert.equal(replaced.code, 0, replaced.stderr);
  const second = await startNotary(t, home, ["--no-ledger"]);
  assert.notDeepEqual(second.verifierKeys, first.verifierKeys);
  const verified = await runJson(["verify", "in/deed.txt", ...at(second.url)], { home });
  assert.equal(verified.values[0].verdict, "verified");
});

test("a title is sold in a register on the local ledger", async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--ledger-registers", "land"]);
  await awaitLedger(url);
  const sale = await sellTitle({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
  assert.equal(sale.state, "registered");
  const shown = await runJson(["register", "show", "land", "4711", "--server", url, "--data", data], { home });
  assert.deepEqual([shown.code, shown.values[0].version], [0, 3], shown.stdout);

  // The admin.token of another notary does not keep its owner from reading what is public; a named token must be valid.
  writeFileSync(join(home, "admin.token"), "of-another-notary", { mode: 0o600 });
  const show = (...more: string[]) => run(["register", "show", "land", "4711", "--server", url, ...more], { home });
  const asStranger = await show("--data", home);
  assert.deepEqual([asStranger.code, /without a token, since .*admin\.token/.test(asStranger.stderr)], [0, true]);
  assert.notEqual((await show("--token-file", "admin.token")).code, 0);
});

test("the ledger's contract is deployed, and shows its member", async (t) => {
  const home = temporaryHome(t);
  const node = await startAnvil();
  t.after(() => node.close());
  writeFileSync(join(home, "member.key"), `0x${Buffer.from(anvilAccountKey).toString("hex")}`, { mode: 0o600 });
  const member = (await run(["ledger", "account", "--key", "member.key"], { home })).stdout.trim();
  const deploy = ["ledger", "deploy", "--ledger", node.url, "--member", member, "--key", "member.key"];
  const [{ contract }] = (await runJson(deploy, { home })).values;
  const { stdout } = await run(["ledger", "status", "--ledger", node.url, "--contract", contract], { home });
  assert.match(stdout, new RegExp(`^member +${member}$`, "m"));
});
