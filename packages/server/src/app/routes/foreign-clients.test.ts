// Requests that standards allow and our own clients never send.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { startWitness } from "../../../../notary/src/notary/witness/start-witness.ts";
import { offsetType, randomContent, startVaultServer, tus } from "../../../test-kit/http/vault.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";

test("requests of other clients", async (t) => {
  const server = await startVaultServer(t);

  await t.test("tus: a POST to an upload is handled as the method that X-HTTP-Method-Override names", async () => {
    const path = await server.begin({ "upload-length": "10" });
    const as = (method: string) => ({ ...tus, "x-http-method-override": method });
    const headers = { ...as("PATCH"), "content-type": offsetType, "upload-offset": "0" };
    assert.equal((await server.ask("POST", path, { headers, body: randomContent(4) })).status, 204);
    assert.equal((await server.ask("POST", path, { headers: as("DELETE"), token: "none" })).status, 401);
    assert.equal((await server.ask("GET", path, { headers: as("DELETE") })).status, 200);
    const head = await server.ask("POST", path, { headers: as("HEAD") });
    assert.deepEqual([head.headers.get("upload-offset"), await head.text()], ["4", ""]);
    assert.equal((await server.ask("POST", path, { headers: as("DELETE") })).status, 204);
    assert.equal((await server.ask("GET", path)).status, 404);
    assert.equal((await server.ask("POST", "/v1/status", { headers: as("HEAD") })).status, 404);
  });

  await t.test("notary and witness take a checkpoint with 16 more signatures of ML-DSA-87's size", async () => {
    await server.batch([await server.issuer.statement()]);
    const more = Array.from(
      { length: 16 },
      (_, at) => `— w${at}.example ${randomBytes(4 + 8 + 4627).toString("base64")}\n`,
    );
    const note = (await (await server.fetch("/log/checkpoint")).text()) + more.join("");
    assert.equal((await server.fetch("/log/checkpoint", { method: "POST", body: note })).status, 204);
    const witness = await startWitness({
      data: temporaryFolder(t),
      port: 0,
      name: "witness.example",
      logs: server.notary.verifierKeys,
    });
    t.after(() => witness.close());
    const answer = await fetch(`${witness.url}/add-checkpoint`, { method: "POST", body: `old 0\n\n${note}` });
    assert.match(await answer.text(), /^— witness.example /);
  });
});
