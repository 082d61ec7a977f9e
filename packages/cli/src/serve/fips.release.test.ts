import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

const config = join(import.meta.dirname, "../../../../.nodes/fips/openssl.cnf");
const skip = !existsSync(config) && "needs OpenSSL's FIPS provider: scripts/get-fips.sh";
const env = { OPENSSL_CONF: config, ATTESTRY_PASSPHRASE: "a long passphrase" };
const up = ["up", "--data", "notary", "--port", "0", "--no-ledger"];

test("in FIPS mode a notary with encrypted keys registers and stores; its data opens in any mode", {
  skip,
}, async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger"], env);
  writeFileSync(join(home, "deed.txt"), "a deed");
  for (const args of [["notarize", "--store"], ["verify"]]) {
    const { code, stderr } = await run([...args, "deed.txt", "--server", url, "--data", data], { home, env });
    assert.equal(code, 0, stderr);
  }
  assert.match(readFileSync(join(data, "keys/vault.keyring"), "utf8"), /^pbkdf2 600000 /m);
  assert.match(await (await fetch(`${url}/metrics`)).text(), /^attestry_fips_mode 1$/m);
  const audit = await run(["audit", "--data", data], { home, env: { ...env, OPENSSL_CONF: "" } });
  assert.match(audit.stdout, /^✓ No inconsistencies.* 1 stored object/);
});

test("in FIPS mode keys encrypted with scrypt are refused, and the suggested remedy works", {
  skip: skipUnlessRelease() || skip,
}, async (t) => {
  const home = temporaryHome(t);
  const outside = { ...env, OPENSSL_CONF: "" };
  await (await startNotary(t, home, ["--no-ledger"], outside)).stop();
  assert.match((await run(up, { home, env })).stderr, /scrypt.*ATTESTRY_KDF=pbkdf2 attestry key replace passphrase/);
  writeFileSync(join(home, "next"), "another long passphrase");
  const replace = ["key", "replace", "passphrase", "--data", "notary", "--new-passphrase-file", "next"];
  const { code, stderr } = await run(replace, { home, env: { ...outside, ATTESTRY_KDF: "pbkdf2" } });
  assert.equal(code, 0, stderr);
  await startNotary(t, home, ["--no-ledger", "--passphrase-file", "next"], env);
});

test("in FIPS mode without a FIPS provider, attestry up reports that and creates nothing", async (t) => {
  const home = temporaryHome(t);
  const lines = ["nodejs_conf = init", "[init]", "alg_section = algorithms", "random = random"];
  lines.push(
    "[algorithms]",
    "default_properties = fips=yes",
    "[random]",
    "properties = -fips",
    "seed_properties = -fips",
  );
  writeFileSync(join(home, "openssl.cnf"), `${lines.join("\n")}\n`);
  const { code, stderr } = await run(up, { home, env: { OPENSSL_CONF: join(home, "openssl.cnf") } });
  assert.match(stderr, /Check that its FIPS provider is active/);
  assert.deepEqual([code, existsSync(join(home, "notary"))], [2, false]);
});
