import assert from "node:assert/strict";
import { test } from "node:test";
import { startTestServer } from "../../server/test-kit/notary.ts";
import { buildIfNeeded, distFolder } from "../build.ts";

test("the portal builds, and a notary serves its page with every file that the page names", async (t) => {
  await buildIfNeeded();
  const server = await startTestServer(t, { portal: distFolder });
  const page = await (await server.fetch("/", { headers: { accept: "text/html" } })).text();
  const files = [...page.matchAll(/(?:src|href)="(\/[^"]+)"/g)].map(([, path = ""]) => path);
  assert.ok(files.some((path) => path.endsWith(".js")) && files.some((path) => path.endsWith(".css")), page);
  for (const path of [...files, "/sw.js"]) assert.equal((await server.fetch(path)).status, 200, path);
});
