import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { roles } from "../../../notary/src/access/roles.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { clientOf, tokenWith } from "../../test-kit/register.ts";

test("of all roles only registrars and auditors read names and births, and only registrars read free text", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const [{ admin, anybody, apply }, { owner, buyer, stranger }] = [county, people];
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const sale = await apply({ about: ["land", "1", "transfer"], change }, owner, stranger);
  await admin.refuse("land", sale.application, "Mr Roe is bankrupt");
  for (const role of roles) {
    const client = createRegisterClient({ url: server.url, token: await tokenWith(server, role) });
    const reads = role === "registrar" || role === "auditor";
    const { holders, fields } = await client.record("land", "1");
    const seen = [
      holders[0]?.name,
      fields.map(({ value }) => value),
      (await client.search("land", "A. Moreau")).length,
      (await client.record("births", "B1").catch(() => undefined))?.fields[0]?.value,
      (await client.application("land", sale.application)).message,
    ];
    const message = role === "registrar" ? "Mr Roe is bankrupt" : "A registrar has refused it.";
    const expected = reads
      ? ["A. Moreau", ["Mill Lane 3", "90,000"], 1, "Child 1"]
      : [undefined, ["Mill Lane 3", undefined], 0, undefined];
    assert.deepEqual(seen, [...expected, message], role);
  }
  const reasons = [...[owner, buyer, stranger].map((who) => clientOf(server, who)), anybody].map(
    async (client) => (await client.news("land"))[0]?.reason,
  );
  const [told, plain] = ["Mr Roe is bankrupt", "A registrar has refused it."];
  assert.deepEqual(await Promise.all(reasons), [told, told, plain, plain], "signing makes nobody a party");
});
