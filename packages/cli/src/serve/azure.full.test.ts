/** Checks that the program accepts the Azure template's settings, by starting a notary with exactly those. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { createNotarySettings, placeholders } from "../../../network/src/deploy/azure/notary-machine.ts";
import { evmPathsOf, loadEvmNetwork } from "../../../network/src/evm/evm-network.ts";
import { createNetwork, loadNetworkFolder } from "../../../network/src/network-operations.ts";
import { describeBesu } from "../../../network/src/quorum/besu-deployment.ts";
import { createPlan } from "../../../network/src/read-plan.ts";
import { parseVaultConfig } from "../../../vault/src/vault-config.ts";
import { startNotary, temporaryHome } from "../../test-kit/program.ts";

/** The settings as the template fills them in, except for the sign-in address: `own` is the test's server. */
const valuesWith = (own: string, backups: string): Readonly<Record<keyof typeof placeholders, string>> => ({
  image: "agency.azurecr.us/attestry:0.1.0",
  registry: "agency.azurecr.us",
  manager: "https://management.usgovcloudapi.net/",
  contract: "",
  databaseName: "attestry",
  restore: "no",
  deployedAt: "",
  vault: "https://agency.vault.usgovcloudapi.net/",
  identity: "2f1c0d6e-0000-4000-8000-000000000001",
  blobs: "https://agency.blob.core.usgovcloudapi.net/",
  backups,
  publicUrl: "https://notary.county.example.gov",
  login: `${own}/`,
  tenant: "2f1c0d6e-0000-4000-8000-000000000002",
  application: "2f1c0d6e-0000-4000-8000-000000000003",
});

test("a notary starts with the template's settings", { timeout: 120_000 }, async (t) => {
  const home = temporaryHome(t);
  // This server stands in for the member's nodes and for Entra ID, the only services that are contacted.
  const server = createServer((_request, response) => void response.writeHead(503).end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  const own = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const values = valuesWith(own, join(home, "backups"));
  const fill = (text: string): string =>
    Object.entries(placeholders).reduce(
      (all, [name, mark]) => all.replaceAll(mark, values[name as keyof typeof placeholders]),
      text,
    );
  const made = join(home, "made");
  await createNetwork(made, createPlan({ kind: "quorum", members: ["county", "court"] }));
  const near = { name: "county-1", member: "county", region: "usgovvirginia", host: "node.invalid" };
  const settings = createNotarySettings({
    region: near.region,
    ledgerAccess: describeBesu(await loadEvmNetwork(await loadNetworkFolder(made))).notaryAccessOf("county", [near]),
  });

  const data = join(home, "notary");
  const { "vault.json": vault = "", ...others } = { ...settings.files, ...settings.optionalFiles };
  for (const [name, text] of Object.entries(others).filter(([name]) => name !== "notices.json")) {
    mkdirSync(dirname(join(data, name)), { recursive: true, mode: 0o700 });
    writeFileSync(join(data, name), fill(text).replace("http://node.invalid:8545", own), { mode: 0o600 });
  }
  const { objects, keys } = parseVaultConfig(fill(vault), "vault.json");
  assert.deepEqual([objects?.kind, keys.kind], ["azure-blob", "key-vault"]);
  writeFileSync(join(data, "entra.secret"), "secret\n", { mode: 0o600 });
  const account = evmPathsOf(join(data, "network")).accountKeyFile("county");
  mkdirSync(dirname(account), { recursive: true, mode: 0o700 });
  writeFileSync(account, readFileSync(evmPathsOf(made).accountKeyFile("county")), { mode: 0o600 });
  writeFileSync(join(data, "network/contract.json"), JSON.stringify({ contract: `0x${"11".repeat(20)}` }));
  const subject = ["-subj", "/CN=localhost", "-days", "2", "-addext", "subjectAltName=IP:127.0.0.1"];
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "key.pem"];
  execFileSync("openssl", ["req", "-x509", ...key, "-out", "cert.pem", ...subject], { cwd: home, stdio: "ignore" });
  const pem = ["cert.pem", "key.pem"].map((name) => readFileSync(join(home, name), "utf8")).join("");
  writeFileSync(join(home, "tls.pem"), pem, { mode: 0o600 });

  const [command, ...options] = settings.argumentsOf(data, home, true).map(fill);
  assert.equal(command, "up");
  const local = options.map((one) => (one === "0.0.0.0" ? "127.0.0.1" : one));
  const notary = await startNotary(t, home, local, { ATTESTRY_PASSPHRASE: "a long passphrase" });
  assert.match(notary.url, /^https:/);
});
