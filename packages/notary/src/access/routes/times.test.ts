import assert from "node:assert/strict";
import { test } from "node:test";
import { postJson, startTestServer } from "../../../../server/test-kit/notary.ts";

test("a revocation, a token and a search refuse a day that does not exist", async (t) => {
  const server = await startTestServer(t);
  const post = async (path: string, body: object) => (await server.fetch(path, postJson(body, server.token))).status;
  const { id } = server.notary.issuers.list().at(-1) ?? assert.fail();
  const revoke = (since: string) => post(`/v1/issuers/${id}/revoke`, { reason: "lost", since });
  const addToken = (expiresAt: string) =>
    post("/v1/tokens", { name: expiresAt.slice(0, 10), roles: ["reader"], expiresAt });
  const search = async (from: string) => (await server.fetch(`/v1/entries?from=${from}`)).status;
  assert.deepEqual(
    [await revoke("2026-02-30T16:00Z"), await revoke("1"), await addToken("2099-02-30"), await search("2026-02-30")],
    [400, 400, 400, 400],
  );
  for (const status of [
    await revoke("2026-02-28T23:00-05:00"),
    await addToken("2099-02-28"),
    await search("2026-02-28"),
  ])
    assert.ok(status < 300, String(status));
});
