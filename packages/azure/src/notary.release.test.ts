// A notary whose vault.json names Azure: checks that keys and objects end up where the file says.
// Needs a process of its own: Microsoft's library caches the address of the first identity that it uses.
import assert from "node:assert/strict";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, type TestContext, test } from "node:test";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { randomContent, startVaultServer, type VaultServer } from "../../server/test-kit/http/vault.ts";
import { refusal } from "../../server/test-kit/notary.ts";
import { serveKeyVaults } from "../test-kit/cloud.ts";
import {
  blobFixture,
  cosmosFixture,
  missing,
  startBlobEmulator,
  startCosmosEmulator,
  temporaryFolder,
} from "../test-kit/emulators.ts";
import { createFakeVault, type FakeVault } from "../test-kit/key-vault.ts";
import { openBlobStore } from "./blob-store.ts";
import { openCosmosStore } from "./cosmos-store.ts";

const vaults = new Map<string, FakeVault>();
const cleanups: (() => void | Promise<void>)[] = [];
before(async () => {
  if (missing === undefined) await serveKeyVaults({ after: (clean) => void cleanups.push(clean) }, vaults);
});
after(async () => {
  for (const clean of cleanups.reverse()) await clean();
});

/** A vault with a key, and its settings for `vault.json`. */
function createKeyVault(): { readonly vault: FakeVault; readonly keys: object } {
  const vault = createFakeVault("records", "https://vault.azure.net");
  const host = `records-${vaults.size}.vault.azure.net`;
  vaults.set(host, vault);
  return { vault, keys: { kind: "key-vault", vault: `https://${host}`, key: "records" } };
}

async function read(server: VaultServer, id: string): Promise<Uint8Array | string> {
  const response = await server.ask("GET", `/v1/objects/${id}/content?purpose=x`);
  return response.status === 200 ? new Uint8Array(await response.arrayBuffer()) : response.text();
}

const wrappingKey = async (server: VaultServer): Promise<string> =>
  ((await (await server.ask("GET", "/v1/vault/keys")).json()) as { key: string }).key;

test("keys in Key Vault: records are wrapped there, and no keyring is made", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const { vault, keys } = createKeyVault();
  const data = newData(t, keys);
  const server = await startVaultServer(t, { data });
  const content = randomContent(1000);
  const { id } = await server.store(content);
  assert.match(await wrappingKey(server), /^azure:records-\d\.vault\.azure\.net\/records\/[0-9a-f]{32}$/);
  assert.deepEqual(
    [existsSync(join(data, "keys/vault.keyring")), existsSync(join(data, "keys/vault.passphrase"))],
    [false, false],
  );
  const asked = vault.requests.length;
  assert.deepEqual(await read(server, id), content);
  assert.ok(vault.requests.slice(asked).some(({ url }) => url.includes("/unwrapkey")));
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
  for (const [forget, message] of [
    [true, /Delete the old ones there/],
    [false, /Create it there, restart the notary, then rotate/],
  ] as const) {
    const refused = await server.ask("POST", "/v1/vault/keys/rotate", { body: { forget } });
    assert.equal(refused.status, 403);
    assert.match(await refused.text(), message);
  }
  const { actions } = (await (await server.ask("GET", "/v1/actions")).json()) as { actions: { action: string }[] };
  assert.deepEqual(
    actions.map(({ action }) => action),
    ["keys-not-rotated", "keys-not-rotated"],
  );
});

test("a vault moves from its keyring to Key Vault and back, and can still read what was stored before", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const { keys } = createKeyVault();
  const data = temporaryFolder(t);
  const configure = (config: object) => writeFileSync(join(data, "vault.json"), JSON.stringify(config));
  const stored: { readonly id: string; readonly content: Uint8Array }[] = [];
  const storeAndReadAll = async (): Promise<VaultServer> => {
    const server = await startVaultServer(t, { data });
    const content = randomContent(1000);
    stored.push({ id: (await server.store(content)).id, content });
    for (const { id, content } of stored) assert.deepEqual(await read(server, id), content);
    return server;
  };
  await (await storeAndReadAll()).close();
  configure({ keys });
  await (await storeAndReadAll()).close();
  configure({});
  await assert.rejects(startVaultServer(t, { data }), (error: Error) => {
    assert.match(error.message, /need the key azure:records-\d\.vault\.azure\.net.* "earlierKeys"/);
    return refusal("USAGE")(error);
  });
  configure({ earlierKeys: [keys] });
  await (await storeAndReadAll()).close();
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);

  // Once all data keys are rewrapped, the earlier keys can be removed.
  configure({ keys });
  const server = await startVaultServer(t, { data });
  await server.ask("POST", "/v1/vault/keys/rotate", { body: { forget: true } });
  for (let state = "running"; state !== "done";) {
    const now = await (await server.ask("GET", "/v1/vault/keys")).json();
    state = (now as { rotation: { state: string } }).rotation.state;
    assert.notEqual(state, "failed");
  }
  await server.close();
  assert.ok(!existsSync(join(data, "keys/vault.keyring")));
  await storeAndReadAll();
});

test("a notary does not start if its keyring file is missing, even after a move to Key Vault", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const { keys } = createKeyVault();
  const data = temporaryFolder(t);
  const server = await startVaultServer(t, { data });
  await server.store(randomContent(10));
  await server.close();
  writeFileSync(join(data, "vault.json"), JSON.stringify({ keys }));
  rmSync(join(data, "keys/vault.keyring"));
  await assert.rejects(startVaultServer(t, { data }), /vault\.keyring is missing, .* Restore it/);
});

test("an expired key unwraps, but does not wrap", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const { vault, keys } = createKeyVault();
  const data = newData(t, keys);
  const server = await startVaultServer(t, { data });
  const content = randomContent(1000);
  const { id } = await server.store(content);
  await server.close();
  for (const [settings, reason] of [
    [{ exp: 1_700_000_000 }, /"records" of Azure Key Vault has expired: .* Create a new version/],
    [{ exp: 4_000_000_000, operations: ["unwrapKey"] }, /"records" of Azure Key Vault may not be used for wrapping/],
  ] as const) {
    vault.set(settings);
    const again = await startVaultServer(t, { data });
    assert.deepEqual(await read(again, id), content);
    const refused = await again.ask("POST", "/v1/uploads", {
      headers: { "tus-resumable": "1.0.0", "upload-length": "1" },
    });
    assert.equal(refused.status, 503);
    assert.match(((await refused.json()) as { detail: string }).detail, reason);
    await again.close();
    await assert.rejects(
      startVaultServer(t, { data: newData(t, keys) }),
      reason,
      "with nothing to read there is no use in it",
    );
  }
  vault.rotate();
  const renewed = await startVaultServer(t, { data });
  await renewed.store(randomContent(10));
  assert.deepEqual(await read(renewed, id), content);
  await renewed.close();
  vault.set({ enabled: false });
  const reading = await startVaultServer(t, { data });
  assert.deepEqual(await read(reading, id), content, "the version before is enabled");
});

function newData(t: TestContext, keys: object): string {
  const data = temporaryFolder(t);
  writeFileSync(join(data, "vault.json"), JSON.stringify({ keys }));
  return data;
}

test("a notary stores objects in Blob Storage and Cosmos DB, with each way to name the account", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const [blobs, cosmos] = [await startBlobEmulator("--inMemoryPersistence"), await startCosmosEmulator()];
  t.after(() => blobs.stop());
  t.after(() => cosmos.stop());
  const { connectionString, container } = blobFixture(blobs.port);
  const accountKey = /AccountKey=([^;]+)/.exec(connectionString)?.[1] ?? "";
  const { endpoint, key, database } = cosmosFixture(cosmos.port);
  const blobEndpoint = `http://127.0.0.1:${blobs.port}/devstoreaccount1`;
  const openBlobs = (name: string) => () => openBlobStore({ connectionString, container: name });
  const second = `${container}-2`; // a notary refuses a container with another's records
  for (const [objects, secret, openDirectly] of [
    [{ kind: "azure-blob", connectionStringFile: "secret", container }, connectionString, openBlobs(container)],
    [
      { kind: "azure-blob", endpoint: blobEndpoint, keyFile: "secret", container: second },
      accountKey,
      openBlobs(second),
    ],
    [
      { kind: "cosmos", endpoint, database, container, keyFile: "secret" },
      key,
      () => openCosmosStore({ endpoint, key, database, container }),
    ],
  ] as const) {
    const data = temporaryFolder(t);
    writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
    writeFileSync(join(data, "secret"), `${secret}\n`, { mode: 0o600 });
    const server = await startVaultServer(t, { data });
    const content = randomContent(1000);
    const { id } = await server.store(content);
    assert.deepEqual(await read(server, id), content);
    assert.ok(!existsSync(join(data, "objects")));
    const direct = await openDirectly();
    assert.ok(((await direct.readSegment(id, 0))?.length ?? 0) > 1000);
    await direct.close();
    assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
    await server.close();
  }
});
