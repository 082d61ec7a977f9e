import assert from "node:assert/strict";
import { test } from "node:test";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { createIssuer, refusal } from "../../../../server/test-kit/notary.ts";
import { testIssuerStore } from "../../../test-kit/issuers/issuer-store.contract.ts";
import { openIn } from "../../../test-kit/storage.ts";
import { createIssuers } from "./issuers.ts";
import { openIssuerStore } from "./sql-issuer-store.ts";

const postgres = postgresForTests();

async function openStore(url: string) {
  return openIn(url, openIssuerStore);
}

testIssuerStore(
  "PostgreSQL",
  async () => {
    const url = await (await postgres.server()).createDatabase();
    return { open: () => openStore(url) };
  },
  postgres.skip,
);

test("enrolments and revocations reach other processes", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const url = await (await postgres.server()).createDatabase();
  const stores = [await openStore(url), await openStore(url)] as const;
  for (const store of stores) t.after(() => store.close());
  const [here, there] = [await createIssuers(stores[0], () => 1), await createIssuers(stores[1], () => 2)];
  const { publicKey } = createIssuer().signer;
  const { id } = await here.addKey(publicKey, "https://kent.example");
  await waitUntil(() => there.find(id)?.issuer === "https://kent.example");
  // Enrolled in both processes at once: for the same issuer it is stored once; for different issuers one is refused.
  const second = createIssuer().signer.publicKey;
  const both = await Promise.all([here.addKey(second, "https://a.example"), there.addKey(second, "https://a.example")]);
  assert.deepEqual(both[0], both[1]);
  const third = createIssuer().signer.publicKey;
  const outcomes = await Promise.allSettled([
    here.addKey(third, "https://a.example"),
    there.addKey(third, "https://b.example"),
  ]);
  assert.deepEqual(outcomes.map(({ status }) => status).sort(), ["fulfilled", "rejected"]);
  await there.revoke(id, "left");
  await waitUntil(() => here.find(id)?.revoked?.reason === "left");
  await assert.rejects(here.revoke(id, "again"), refusal("NOT_FOUND"));
});
