import assert from "node:assert/strict";
import { test } from "node:test";
import { createFeedClient } from "@attestry/core/client";
import { countyAt } from "../../../../packages/registers/test-kit/county.ts";
import { startTestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { browardMapping } from "../../test-kit/server/feeds.ts";

const ledger = { chainId: 1337, contract: `0x${"1".repeat(40)}` };

test("a first ledger needs officers in a public register that has a feed, which removes records", async (t) => {
  const server = await startTestServer(t, { registers: ["instruments"], feedsFolder: temporaryFolder(t) });
  const { admin } = countyAt(server);
  const readRules = async (register: string) => JSON.parse((await admin.rules(register)).text);
  const { steps, ...instruments } = await readRules("instruments");
  const plain = { ...instruments, register: "fed", officials: { keeper: [], recorder: [] } };
  const { shield: _shield, ...otherSteps } = steps;
  await admin.proposeRules("fed", JSON.stringify({ ...plain, steps: otherSteps }));
  const tables = browardMapping.tables.map(({ files: _, ...table }) => table);
  const settings = {
    target: "register",
    publishes: "records",
    folder: "fed",
    mapping: { ...browardMapping, tables },
  } as const;
  await createFeedClient({ url: server.url, token: server.token }).propose("fed", settings);

  const rules = JSON.stringify({ ...(await readRules("fed")), ledger });
  await assert.rejects(admin.proposeRules("fed", rules), { code: "POLICY_LEDGER", message: /first appoint: / });
});
