import assert from "node:assert/strict";
import { test } from "node:test";
import { createSend } from "./http.ts";
import { createNotaryClient } from "./notary-client.ts";

function createServer(members: object) {
  const paths: string[] = [];
  const status = { origin: "log.example", verifierKeys: [], receiptKey: "", treeSize: 0, ...members };
  const send: typeof fetch = async (url) => {
    paths.push(new URL(String(url)).pathname);
    return Response.json(status);
  };
  return { paths, options: { url: "https://notary.example", fetch: send } };
}

test("the status of a server older than 0.7.0 is refused, without another request", async () => {
  for (const version of ["0.1.0", "0.6.0", "0.6.12-dev"]) {
    const { paths, options } = createServer({ version });
    await assert.rejects(createNotaryClient(options).status(), { code: "UNSUPPORTED_SERVER" }, version);
    assert.deepEqual(paths, ["/v1/status"]);
  }
});

test("a later server is accepted, and so is a mirror of any age", async () => {
  const servers = ["0.7.0", "0.8.0-dev", "0.10.0", "1.0.0", "10.6.0"].map((version) => ({ version }));
  for (const members of [...servers, { version: "0.2.0", mirror: {} }])
    assert.equal((await createNotaryClient(createServer(members).options).status()).version, members.version);
});

test("with checkVersion, a client asks once, and sends nothing else to a server that is too old", async () => {
  const request = { path: "/v1/cases", method: "POST" } as const;

  const old = createServer({ version: "0.6.0" });
  await assert.rejects(createSend({ ...old.options, checkVersion: true })(request), { code: "UNSUPPORTED_SERVER" });
  assert.deepEqual(old.paths, ["/v1/status"]);

  const current = createServer({ version: "0.7.0" });
  const send = createSend({ ...current.options, checkVersion: true });
  await send(request);
  await send(request);
  assert.deepEqual(current.paths, ["/v1/status", "/v1/cases", "/v1/cases"]);
});
