import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import type { Ledger } from "@attestry/ledger";
import type { LedgerConfig } from "../../../../notary/src/notary/anchoring/ledger-config.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { postCbor, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "./backup.ts";
import { restore } from "./restore.ts";

test("a restored copy opens to tokens and issuers with the first confirmation, and to the public with the second", async (t) => {
  const [location, data] = [temporaryFolder(t), temporaryFolder(t)];
  let elapsedMs = 0;
  const first = await startTestServer(t, { registers: ["land"], clock: () => Date.now() + elapsedMs });
  const access = createAccessClient({ url: first.url, token: first.token });
  const { token } = await access.addToken({ name: "Clerk", roles: ["registrar"] });
  await backUp({ data: first.data, location });
  await restore({ location, data });
  const copy = await startTestServer(t, { data });
  const search = "/v1/registers/land/search?q=Oak";
  const fetchStatuses = async (): Promise<number[]> => [
    (await copy.fetch("/v1/entries/0/proof")).status,
    (await copy.fetch(search, { headers: { authorization: `Bearer ${token}` } })).status,
    (await copy.fetch("/v1/entries", postCbor([await first.issuer.statement()]))).status,
    (await copy.fetch(search)).status,
  ];
  const client = createRestoreClient({ url: copy.url, token: copy.token });

  assert.notEqual(copy.token, first.token);
  assert.deepEqual(await fetchStatuses(), [200, 503, 503, 503]);
  await client.confirm("access");
  assert.deepEqual(await fetchStatuses(), [200, 200, 200, 503]);
  await client.confirm("all");
  assert.deepEqual(await fetchStatuses(), [200, 200, 200, 200]);

  elapsedMs = 2000; // an entry from after the reopening is none that the restore has lost
  await first.batch([await first.issuer.statement()]);
  await copy.notary.compareCheckpoint(first.notary.checkpoint);
  assert.deepEqual(await fetchStatuses(), [200, 503, 503, 503], "behind");
});

test("a copy that a ledger has shown to be behind stays closed at a start without that ledger", async (t) => {
  const head = { size: 1000, rootHash: new Uint8Array(32) };
  const refuse = (): Promise<never> => Promise.reject(new Error("this ledger only answers questions"));
  const ledger = { name: "newer", readNewest: async () => head, prepare: refuse, send: refuse } as unknown as Ledger;
  const schedule = { everyMs: 3_600_000, everyEntries: 1000 };
  const config: LedgerConfig = {
    ...schedule,
    name: "newer",
    kind: "ledger",
    open: async () => ({ ledger, about: {} }),
  };
  const behind = await startTestServer(t, { anchoring: [config] });
  await waitUntil(() => behind.notary.behind !== undefined);
  await behind.close();
  assert.equal((await (await startTestServer(t, { data: behind.data })).fetch("/v1/registers/land/news")).status, 503);
});
