/** `ledger connect` and `readContractProof` on the built-in chain, without Hardhat. */
import assert from "node:assert/strict";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, encodeUtf8, keyThumbprint, sha256 } from "@attestry/core";
import { createRpcClient } from "@attestry/ledger/rpc";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";
import { loadKey, notarize, readContractProof } from "../library/index.ts";

const { home, notary, notaryArgs } = await startSuite(["--anchor-every", "1"]);
const connect = (...args: string[]) => runJson(["ledger", "connect", ...args], { home });

test("a program gets a funded account of its own, and keeps it the second time", async () => {
  const [first] = (await connect("program", "--server", notary.url)).values;
  const { url, urls, chainId, evmVersion, account } = JSON.parse(
    readFileSync(join(home, "program/connection.json"), "utf8"),
  );
  assert.deepEqual({ chainId, evmVersion, account }, { chainId: 31337, evmVersion: "osaka", account: first.account });
  assert.deepEqual(urls, [url]);
  assert.notEqual(await createRpcClient(url).call("eth_getBalance", [account, "latest"]), "0x0");
  if (process.platform !== "win32") assert.equal(statSync(join(home, "program/account.key")).mode & 0o777, 0o600);
  assert.deepEqual((await connect("program", "--server", notary.url)).values, [first]);
  assert.equal(readFileSync(join(home, "program/.gitignore"), "utf8"), "/account.key\n");
  const { stdout } = await run(["status", ...notaryArgs], { home });
  assert.ok(stdout.includes(`URL ${url}, chain id 31337, EVM version osaka`), stdout);
});

test("a member without a network is refused", async () => {
  const { stderr } = await run(["ledger", "connect", "program", "--member", "county", "--server", notary.url], {
    home,
  });
  assert.match(stderr, /--member needs --network/);
});

test("a proof gives a contract's arguments once it has an anchor on the chain that is asked for", async () => {
  const key = await loadKey(undefined, { data: notary.data });
  const path = join(home, "permit.txt");
  writeFileSync(path, "permit");
  await notarize(path, { key, server: notary.url, data: notary.data });
  await assert.rejects(readContractProof(path), { code: "NOT_FOUND", message: /attestry proof refresh/ });
  const refresh = () => runJson(["proof", "refresh", path, "--no-status", ...notaryArgs], { home });
  await eventually(refresh, ({ values }) => values[0].anchors > 0);
  const { fileHash, signer, chainId, anchors } = await readContractProof(path);
  assert.equal(fileHash, `0x${encodeHex(sha256(encodeUtf8("permit")))}`);
  assert.equal(signer, `0x${encodeHex(keyThumbprint(key.publicKey))}`);
  const bytes = readFileSync(`${path}.proof`);
  assert.equal((await readContractProof(bytes, { chainId, anchors: anchors.toUpperCase() })).fileHash, fileHash);
  await assert.rejects(readContractProof(bytes, { revocation: true }), { code: "NOT_FOUND", message: /no revocation/ });
  await assert.rejects(readContractProof(bytes, { chainId: 1 }), { code: "NOT_FOUND" });
  await assert.rejects(readContractProof(bytes, { anchors: `0x${"11".repeat(20)}` }), { code: "NOT_FOUND" });
});
