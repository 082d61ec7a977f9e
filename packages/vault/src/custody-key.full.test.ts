// After the notary's own key is replaced, events signed with the earlier key stay valid, and nobody can change them
// with either key.
import assert from "node:assert/strict";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import {
  checkCustody,
  custodyContentType,
  encodeCustodyEvent,
  keyThumbprint,
  parseCustodyEvent,
  sha256,
  signStatement,
  thumbprintUri,
} from "@attestry/core";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { unpackReleased } from "../../files/test-kit/released.ts";
import { createFileSigner } from "../../platform/src/keys/file-signer.ts";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { randomContent, startVaultServer, type VaultServer } from "../../server/test-kit/http/vault.ts";
import { temporaryFolder, trustIn } from "../../server/test-kit/notary.ts";

async function custodyOf(server: VaultServer, id: string): Promise<string[]> {
  const { url, token, notary } = server;
  const custody = await createVaultClient({ url, token }).custody(id);
  const context = { notary: createNotaryClient({ url }), trust: trustIn(notary), origin: notary.origin };
  return (await checkCustody(id, custody, context)).map(({ status, problem }) => problem ?? status);
}

const auditOf = async (data: string): Promise<string[]> =>
  (await Array.fromAsync(auditData({ data }))).map(({ message }) => message);

const readOnce = async (server: VaultServer, id: string, purpose: string): Promise<void> => {
  const response = await server.ask("GET", `/v1/objects/${id}/content?purpose=${purpose}`);
  assert.equal(response.status, 200);
  await response.arrayBuffer();
};

test("custody survives two replacements of the notary's own key, and each replacement is logged once", async (t) => {
  const data = temporaryFolder(t);
  let server = await startVaultServer(t, { data });
  const { id } = await server.store(randomContent(100));
  for (const round of [1, 2]) {
    await server.close();
    renameSync(join(data, "keys/custody.pem"), join(temporaryFolder(t), "lost.pem"));
    server = await startVaultServer(t, { data });
    await readOnce(server, id, `round-${round}`);
    assert.deepEqual(await custodyOf(server, id), Array(round + 1).fill("holds"));
    assert.deepEqual(await auditOf(data), []);
  }
  const { earlier = [] } = await createVaultClient({ url: server.url, token: server.token }).custody(id);
  assert.equal(earlier.length, 2);
  const size = server.notary.status.head.size;
  await server.close();
  server = await startVaultServer(t, { data });
  assert.equal(server.notary.status.head.size, size, "a hand-over is registered once");
});

test("neither an earlier nor a new key can replace an old event", async (t) => {
  const data = temporaryFolder(t);
  const first = await startVaultServer(t, { data });
  const { id } = await first.store(randomContent(100));
  await first.close();
  const stolen = join(temporaryFolder(t), "stolen.pem");
  renameSync(join(data, "keys/custody.pem"), stolen);
  const server = await startVaultServer(t, { data });
  await readOnce(server, id, "x");
  const database = new DatabaseSync(join(data, "vault.db"), { timeout: 10_000 });
  t.after(() => database.close());
  const row = database.prepare("SELECT * FROM vault_custody WHERE sequence = 0").get() as Record<string, unknown>;
  const forged = encodeCustodyEvent({ ...parseCustodyEvent(row["event"] as Uint8Array), who: "somebody else" });
  for (const [path, reason] of [
    [stolen, /had been replaced in entry \d+: somebody else used it/],
    [join(data, "keys/custody.pem"), /The custody event of record 17 whose hash is entry \d+ .* is missing/],
  ] as const) {
    const signer = await createFileSigner(path);
    const name = thumbprintUri(keyThumbprint(signer.publicKey));
    const claims = { issuer: name, subject: "record 17", digest: sha256(forged), contentType: custodyContentType };
    const statement = await signStatement({ ...claims, issuedAt: Math.floor(Date.now() / 1000) }, signer);
    // Admission refuses the replaced key; earlier versions did not.
    const { outcomes } = await server.notary.register([statement], { isSignedHere: true });
    const index = outcomes[0] !== undefined && "index" in outcomes[0] ? outcomes[0].index : -1;
    database.prepare("UPDATE vault_custody SET event = ?, entry_index = ? WHERE sequence = 0").run(forged, index);
    assert.ok(
      (await auditOf(data)).some((message) => reason.test(message)),
      (await auditOf(data)).join("\n"),
    );
    await assert.rejects(custodyOf(server, id), { code: "UNAVAILABLE_MISMATCH" });
  }
});

test("a data folder of the first release opens, and is valid before and after its key is replaced", async (t) => {
  const folder = temporaryFolder(t);
  const data = unpackReleased(1, folder);
  assert.deepEqual(await auditOf(data), []);
  renameSync(join(data, "keys/custody.pem"), join(folder, "lost.pem"));
  await (await startVaultServer(t, { data })).close();
  assert.deepEqual(await auditOf(data), []);
});
