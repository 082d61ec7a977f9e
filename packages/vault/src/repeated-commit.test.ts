import assert from "node:assert/strict";
import { globSync, rmSync } from "node:fs";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { startVaultServer } from "../../server/test-kit/http/vault.ts";

test("a repeated commit returns its object after the key has ended, but registers no other statement", async (t) => {
  const server = await startVaultServer(t);
  const connection = { url: server.url, token: server.token };
  const vault = createVaultClient(connection);
  const content = Uint8Array.of(1);
  const statement = await server.issuer.statement({ digest: sha256(content), subject: "first" });
  const id = await vault.beginUpload({ size: 1 });
  await vault.append(id, 0, content);
  const { entryIndex } = await vault.commit(id, statement, "filing");

  const notary = createNotaryClient(connection);
  const { issuer } = await notary.entry(entryIndex);
  const enrolled = (await notary.listIssuers()).find((candidate) => candidate.issuer === issuer) ?? assert.fail();
  await notary.revokeIssuer(enrolled.id, "replaced");
  assert.equal((await vault.commit(id, statement, "filing")).state, "whole");
  const other = await server.issuer.statement({ digest: sha256(content), subject: "second" });
  await assert.rejects(vault.commit(id, other, "filing"), { code: "POLICY_ISSUER_REVOKED" });
});

test("a token that may only store does not learn of holds by repeating its commit", async (t) => {
  const server = await startVaultServer(t);
  const camera = createVaultClient({ url: server.url, token: await server.tokenFor("camera", "creator") });
  const custodian = createVaultClient({ url: server.url, token: await server.tokenFor("desk", "custodian") });
  const content = Uint8Array.of(1);
  const statement = await server.issuer.statement({ digest: sha256(content), subject: "first" });
  const id = await camera.beginUpload({ size: 1 });
  await camera.append(id, 0, content);
  await camera.commit(id, statement, "filing");
  await custodian.hold(id, "inquiry 7", "preserving");
  assert.deepEqual((await custodian.commit(id, statement, "filing")).holds, ["inquiry 7"]);
  assert.deepEqual((await camera.commit(id, statement, "filing")).holds, []);
});

test("a repeated commit does not vouch for lost content, and still tells of an erasure", async (t) => {
  const server = await startVaultServer(t);
  const camera = createVaultClient({ url: server.url, token: await server.tokenFor("camera", "creator") });
  const content = Uint8Array.of(1);
  const statement = await server.issuer.statement({ digest: sha256(content), subject: "first" });
  async function store(): Promise<string> {
    const id = await camera.beginUpload({ size: 1 });
    await camera.append(id, 0, content);
    return (await camera.commit(id, statement, "filing")).id;
  }
  const lostId = await store();
  rmSync(globSync(`${server.data}/objects/*/${lostId}`)[0] ?? assert.fail());
  await assert.rejects(camera.commit(lostId, statement, "filing"), { code: "NOT_FOUND" });
  const newId = await store();
  await createVaultClient({ url: server.url, token: server.token }).erase(lostId, "order 8", "lost");
  assert.equal((await camera.commit(lostId, statement, "filing")).state, "erased");
  assert.equal((await camera.commit(newId, statement, "filing")).state, "whole");
});
