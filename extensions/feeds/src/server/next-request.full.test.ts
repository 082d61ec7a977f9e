import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient, createFeedClient } from "@attestry/core/client";
import { startInstruments } from "../../../../packages/registers/test-kit/counter.ts";
import { askThrice, contactOf, textOf } from "../../../../packages/server/test-kit/cluster/ask.ts";
import { startVaultServer } from "../../../../packages/server/test-kit/http/vault.ts";
import { browardMapping } from "../../test-kit/server/feeds.ts";

test("a feed is listed until it is stopped", async (t) => {
  const server = await startVaultServer(t);
  await startInstruments(server);
  const feeds = createFeedClient(contactOf(server));
  const sender = await createAccessClient(contactOf(server)).addToken({ name: "Exporter", roles: ["creator"] });
  await feeds.propose("instruments", {
    target: "register",
    publishes: "records",
    sender: sender.id,
    mapping: browardMapping,
  });
  assert.match(JSON.stringify(await askThrice(feeds.list)), /"name":"instruments"/);
  assert.deepEqual(await askThrice(() => feeds.listNights("instruments")), []);
  const askForSettings = () => server.ask("GET", "/v1/feeds/instruments/settings", { token: sender.token ?? "" });
  await textOf(askForSettings());
  await feeds.stop("instruments");
  assert.equal(await askThrice(async () => (await askForSettings()).ok), false);
});
