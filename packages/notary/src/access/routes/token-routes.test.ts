import assert from "node:assert/strict";
import { test } from "node:test";
import { postJson, startTestServer } from "../../../../server/test-kit/notary.ts";

test("a new token's name must not look like one that is in use", async (t) => {
  const server = await startTestServer(t);
  const add = (name: string) => server.fetch("/v1/tokens", postJson({ name, roles: ["reader"] }, server.token));
  for (const name of ["Permit system", "Permit system 2", "car 1-12", "car 11-2"])
    assert.ok((await add(name)).ok, name);
  for (const name of ["Permit  system", "permit system", "Perrnit system"]) {
    const { status, detail } = await (await add(name)).json();
    assert.equal(status, 409, name);
    assert.match(detail, /looks like "Permit system"/);
  }
});
