// Tests a notary whose vault.json names a hardware module: SoftHSM, both unchanged and imitating a module that makes
// its own nonces.
// Needs a process of its own: SoftHSM reads its settings once in a process.
import assert from "node:assert/strict";
import { chmodSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { randomContent, startVaultServer, type VaultServer } from "../../server/test-kit/http/vault.ts";
import { refusal, temporaryFolder } from "../../server/test-kit/notary.ts";
import { makeToken, missingHsm, softHsm } from "../test-kit/softhsm.ts";

const token = "attestry-test";
const ownNonces = join(import.meta.dirname, "../test-kit/own-nonces.ts");
let labels = 0;

if (missingHsm === undefined) makeToken({ after }, token, "1234");

/** Creates a data folder whose vault.json names a key label that no other test uses. */
function createFixture(t: Parameters<typeof temporaryFolder>[0], binding = softHsm?.binding) {
  const data = temporaryFolder(t);
  writeFileSync(join(data, "pin"), "1234\n", { mode: 0o600 });
  labels += 1;
  const keys = { kind: "pkcs11", library: softHsm?.library, token, pinFile: "pin", label: `keys ${labels}`, binding };
  const configure = (config: object): void => writeFileSync(join(data, "vault.json"), JSON.stringify(config));
  configure({ keys });
  return { data, keys, configure };
}

async function read(server: VaultServer, id: string): Promise<Uint8Array | string> {
  const response = await server.ask("GET", `/v1/objects/${id}/content?purpose=x`);
  return response.status === 200 ? new Uint8Array(await response.arrayBuffer()) : response.text();
}

test("keys in a hardware module: data keys are wrapped there, and no keyring is made", async (t) => {
  if (missingHsm !== undefined) return t.skip(missingHsm);
  const { data } = createFixture(t);
  const server = await startVaultServer(t, { data });
  const content = randomContent(1000);
  const { id } = await server.store(content);
  const { key } = (await (await server.ask("GET", "/v1/vault/keys")).json()) as { key: string };
  assert.match(key, /^pkcs11:[0-9a-f]{16}$/);
  assert.ok(!existsSync(join(data, "keys/vault.keyring")));
  await server.close();
  assert.deepEqual(await read(await startVaultServer(t, { data }), id), content);
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
});

test("a module that generates its own nonces, such as AWS CloudHSM, works", async (t) => {
  if (missingHsm !== undefined) return t.skip(missingHsm);
  for (const mode of ["ignores", "refuses"]) {
    process.env["ATTESTRY_TEST_NONCES"] = mode;
    const { data } = createFixture(t, ownNonces);
    const server = await startVaultServer(t, { data });
    const stored = [];
    for (let at = 0; at < 3; at++) {
      const content = randomContent(1000);
      stored.push({ id: (await server.store(content)).id, content });
    }
    await server.close();
    const again = await startVaultServer(t, { data });
    for (const { id, content } of stored) assert.deepEqual(await read(again, id), content, mode);
    await again.close();
  }
});

test("a notary does not start if its key cannot unwrap what it wrapped", async (t) => {
  if (missingHsm !== undefined) return t.skip(missingHsm);
  process.env["ATTESTRY_TEST_NONCES"] = "loses";
  const { data } = createFixture(t, ownNonces);
  await assert.rejects(startVaultServer(t, { data }), (error: Error) => {
    assert.match(error.message, /The key pkcs11:\w+ cannot unwrap what it has just wrapped/);
    return refusal("UNAVAILABLE_KEYS")(error);
  });
});

test("a vault moves from its keyring to a hardware module and back, and removes old keys on request", async (t) => {
  if (missingHsm !== undefined) return t.skip(missingHsm);
  const { data, keys, configure } = createFixture(t);
  const stored: { readonly id: string; readonly content: Uint8Array }[] = [];
  const storeAndReadAll = async (config: object): Promise<VaultServer> => {
    configure(config);
    const server = await startVaultServer(t, { data });
    const content = randomContent(1000);
    stored.push({ id: (await server.store(content)).id, content });
    for (const { id, content } of stored) assert.deepEqual(await read(server, id), content);
    return server;
  };
  await (await storeAndReadAll({})).close();
  await (await storeAndReadAll({ keys })).close();
  configure({});
  await assert.rejects(startVaultServer(t, { data }), /Stored records need the key pkcs11:.* "earlierKeys"/);
  await (await storeAndReadAll({ earlierKeys: [keys] })).close();
  const server = await storeAndReadAll({ keys });
  const rotate = async (): Promise<string> => {
    await server.ask("POST", "/v1/vault/keys/rotate", { body: { forget: true } });
    for (;;) {
      const now = await (await server.ask("GET", "/v1/vault/keys")).json();
      const { key, rotation } = now as { key: string; rotation: { state: string } };
      if (rotation.state === "done") return key;
      assert.equal(rotation.state, "running");
    }
  };
  const first = await rotate();
  assert.ok(!existsSync(join(data, "keys/vault.keyring")));
  assert.notEqual(await rotate(), first);
  await server.close();
  const { openPkcs11 } = await import("./keys/pkcs11-key-wrapper.ts");
  const { kind, pinFile, library = "", binding, ...place } = keys;
  const module = await openPkcs11({ ...place, library, binding, pin: "1234" });
  assert.deepEqual(await module.retire(new Set()), [], "the key before is gone from the module");
  await module.close();
  await storeAndReadAll({ keys });
});

test("a PIN that others can read is refused", async (t) => {
  if (missingHsm !== undefined) return t.skip(missingHsm);
  const { data } = createFixture(t);
  chmodSync(join(data, "pin"), 0o644);
  await assert.rejects(startVaultServer(t, { data }), /Others can read or change .*pin\. .* chmod 600/);
});
