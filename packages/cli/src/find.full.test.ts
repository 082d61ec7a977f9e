import assert from "node:assert/strict";
import { test } from "node:test";
import { register } from "../../portal/test-kit/records.ts";
import { startTestServer } from "../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../test-kit/program.ts";

test("a record number without its leading zeros finds nothing, and the existing number is suggested", async (t) => {
  const server = await startTestServer(t);
  await register(server, { claims: { subject: "2026-004711" } });
  const { code, stdout } = await run(["find", "--subject", "2026-4711", "--server", server.url], {
    home: temporaryHome(t),
  });
  assert.equal(code, 1);
  assert.match(stdout, /no such entry\.\n.* attestry find --subject 2026-004711\n$/);
});
