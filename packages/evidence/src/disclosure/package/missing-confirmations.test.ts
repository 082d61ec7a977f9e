import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import type { AccessControl } from "../../../../notary/src/access/access-control.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { pairOffices, startOffice } from "../../../../server/test-kit/pairing.ts";
import { startDiscloser, unpack, wishFor } from "../../../test-kit/disclosure.ts";

test("a package names the partner that has fallen silent, even while it was being made", async (t) => {
  const [partner, office] = [await startOffice(t, "Birch County"), await startOffice(t, "Alder County")];
  await pairOffices(partner, office, false);
  await office.close();
  const server = await startDiscloser(t, { data: office.data, alertNetworks: ["127.0.0.1"], witnessWait: 1 });
  const { id, entryIndex } = await server.store(encodeUtf8("the statement"), { subject: "statement" });
  await waitUntil(() => (server.notary.status.witnesses[0]?.lastSize ?? 0) > entryIndex);
  assert.equal((await server.sender.disclose(wishFor([id]))).unconfirmedBy, undefined);

  const { notaryIssuer } = server.access as AccessControl;
  const { register } = notaryIssuer;
  let closing: Promise<void> | undefined;
  t.mock.method(notaryIssuer, "register", async (...args: Parameters<typeof register>) => {
    if (args[1].subject?.startsWith("Package ")) closing ??= partner.close();
    await closing;
    return register(...args);
  });
  const made = await server.sender.export({ key: "in the outage", exhibits: [id], purpose: "Discovery" });
  assert.deepEqual(made.unconfirmedBy, ["Birch County"]);
  const files = await unpack(await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes());
  assert.match(String(files.get("index.html")), /confirmation of Birch County was still missing/);
  assert.deepEqual((await server.sender.disclose(wishFor([id]))).unconfirmedBy, ["Birch County"]);
});
