import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { Command } from "commander";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { configure } from "../commands/up.ts";

test("each option of up is a setting of the same name", () => {
  const up = new Command();
  configure(up);
  const names = new Set(up.options.map((option) => option.attributeName()));
  assert.deepEqual([...names], ["data", ...settingsByName.keys(), "json", "check"]);
});

test("up takes its folder's settings, options win, and other commands find the notary and its passphrase", async (t) => {
  const home = temporaryHome(t);
  mkdirSync(join(home, "notary"));
  const write = (text: string): void => writeFileSync(join(home, "notary/settings.yaml"), text);
  const up = () => run(["up", "--data", "notary", "--no-ledger"], { home });
  write("port: 0\ntimeZone: Mars/Olympus\n");
  assert.match((await up()).stderr, /not a time zone.*"timeZone" is set in .*settings\.yaml, line 2/);
  write("port: 0\ntlsKey: key.pem\n");
  assert.match((await up()).stderr, /require each other.*line 2/);

  writeFileSync(join(home, "pass"), "a long passphrase\n");
  const common = "passphraseFile: ../pass\norigin: file.example/log\nledger: https://node.example\ncontract: 0x5F\n";
  write(`${common}port: 1\n`);
  const { url, origin } = await startNotary(t, home, ["--no-ledger"]);
  assert.equal(origin, "file.example/log");
  write(`${common}port: ${new URL(url).port}\n`);
  writeFileSync(join(home, "a.txt"), "a");
  const notarized = await runJson(["notarize", "a.txt", "--data", "notary"], { home });
  assert.equal(notarized.values[0].status, "notarized", notarized.stdout);
  assert.equal((await run(["verify", "a.txt", "--data", "notary", "--offline"], { home })).code, 0);
});
