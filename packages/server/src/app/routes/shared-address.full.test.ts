// Tests the rate limits when a stranger and a record's holder share one IP address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openSealedPdf } from "@attestry/core";
import type { RegisterClient } from "@attestry/core/client";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { registerLimits } from "../../../../registers/src/routes/register-limits.ts";
import {
  answer,
  clientOf,
  createPerson,
  hashOf,
  type Person,
  startRegister,
} from "../../../../registers/test-kit/register.ts";

test("a stranger who uses up an address's rate does not limit a holder there, and cannot make the log grow", async (t) => {
  t.mock.property(registerLimits.object, "requestRate", { perSecond: 0.001, burst: 1 });
  const { server, apply, anybody, registrar } = await startRegister(t, { trustProxy: true });
  const [owner, thief] = [createPerson(), createPerson()];
  const holders = [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }];
  await registrar.importRecords("land", { records: [{ number: "1", holders }] });
  const change = [{ verb: "move", from: { party: owner.party }, to: { party: thief.party }, share: [1, 1] }] as const;
  const theft = await apply({ record: "1", name: "replace-key", change }, thief);
  const object = async (client: RegisterClient, who: Person) =>
    client.object("land", theft.application, await answer(who, "objection", hashOf(theft), "Mine"));
  await object(anybody, createPerson());
  await assert.rejects(object(clientOf(server, thief), thief), { code: "POLICY_RATE" });
  assert.equal((await object(clientOf(server, owner), owner)).reason, "OBJECTION");

  t.mock.method(server.notary, "certificate", async () => testPdf("Certificate"));
  const { size } = server.notary.status.head;
  const fetchCertificate = async (headers = {}) =>
    (await server.fetch("/v1/entries/0/certificate.pdf", { headers })).bytes();
  assert.deepEqual(
    [await fetchCertificate(), server.notary.status.head.size],
    [new Uint8Array(testPdf("Certificate")), size],
  );
  assert.ok(openSealedPdf(await fetchCertificate({ authorization: `Bearer ${server.token}` })));
});
