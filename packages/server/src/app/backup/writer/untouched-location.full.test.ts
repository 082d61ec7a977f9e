// Needs a process of its own: it watches Node's file functions.
import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { startTestServer, temporaryFolder } from "../../../../test-kit/notary.ts";
import { handOutPaper } from "../../../../test-kit/reopening.ts";

test("the notary's own process never touches its backup's location, which may hang", async (t) => {
  const location = temporaryFolder(t);
  const calls: string[] = [];
  for (const module of [fs.realpathSync, fs, fs.promises] as unknown as Record<string, () => unknown>[])
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(module))) {
      if (typeof value !== "function") continue;
      module[name] = new Proxy(value, {
        apply(target, self, args) {
          if (typeof args[0] === "string" && args[0].startsWith(location)) calls.push(name);
          return Reflect.apply(target, self, args);
        },
      });
      t.after(() => {
        module[name] = value;
        syncBuiltinESMExports();
      });
    }
  syncBuiltinESMExports();

  const server = await startTestServer(t, { registers: [], backups: { location } });
  await handOutPaper(server);
  await waitUntil(async () => (await server.checks.list()).some(({ about }) => about === location));
  await server.close();
  assert.deepEqual(calls, []);
});
