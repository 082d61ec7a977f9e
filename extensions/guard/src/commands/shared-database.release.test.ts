import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createGuardClient, createNotaryClient } from "@attestry/core/client";
import { applyJoinFile, writeJoinFile } from "@attestry/server/join";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { startTestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { changedOwner, inventGuard } from "../../test-kit/server/guard.ts";

const postgres = postgresForTests();

test("a guard's reports and alarms are the same on all notaries", { skip: postgres.skip ?? false }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const first = await startTestServer(t, { database });
  const joinFile = { file: join(temporaryFolder(t), "notary.join"), passphrase: "the passphrase of the join file" };
  await writeJoinFile({ data: first.data, ...joinFile });
  const urls = [first.url];
  for (const data of [temporaryFolder(t), temporaryFolder(t)]) {
    await applyJoinFile({ data, ...joinFile });
    urls.push((await startTestServer(t, { database, data })).url);
  }

  const scan = inventGuard("county", first.issuer);
  for (const [position, url] of urls.entries()) {
    const report = await scan(first, position === 1 ? { alarms: [changedOwner] } : {});
    assert.equal(await createNotaryClient({ url }).reportScans([report]), report.entry);
  }

  const clients = urls.map((url) => createGuardClient({ url, token: first.token }));
  const listEverywhere = () => Promise.all(clients.map((client) => client.list()));
  const seen = (await listEverywhere()).flat();
  assert.deepEqual(
    seen.map(({ scans, openAlarms }) => `${scans.length} ${openAlarms}`),
    ["3 1", "3 1", "3 1"],
  );

  await clients[1]?.acknowledge(seen[0]?.alarms.map(({ id }) => id) ?? [], "a correction");
  for (const [guard] of await listEverywhere()) assert.equal(guard?.openAlarms, 0);
});
