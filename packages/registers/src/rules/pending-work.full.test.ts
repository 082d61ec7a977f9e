// Starting the notary with other settings never ends pending applications by accident.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256, verify } from "@attestry/core";
import { createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { parseRules } from "@attestry/core/register";
import type { ServerOptions } from "../../../server/src/app/server.ts";
import { startTestServer, type TestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { createPerson, hashOf, phone, startRegister } from "../../test-kit/register.ts";

const page = "https://titles.example.gov";

/** A stopped notary at `page`, with a sale that the seller's passkey has signed, and a second sale behind it. */
async function stopWithSales(t: TestContext) {
  const { server, officer, apply, ownTitle } = await startRegister(t, { publicUrl: page });
  const [seller, buyer, rival] = [phone(page), createPerson(), createPerson()];
  await ownTitle("4711", seller);
  const sellTo = ({ party }: typeof buyer) =>
    ({
      record: "4711",
      name: "transfer",
      change: [{ verb: "move", from: { party: seller.party }, to: { party }, share: [1, 1] }],
    }) as const;
  const first = await apply(sellTo(buyer), seller, buyer);
  const second = await apply(sellTo(rival), seller, rival);
  await server.close();
  async function restart(options: Partial<ServerOptions>): Promise<[TestServer, RegisterClient]> {
    const next = await startTestServer(t, { data: server.data, acceptLockOut: true, ...options });
    return [next, createRegisterClient({ url: next.url, token: next.token })];
  }
  return { first, second, officer, restart, data: server.data };
}

const pageOf = async (client: RegisterClient): Promise<unknown> => parseRules((await client.rules("land")).text).page;

test("a start on another port, with a new key of the notary, keeps pending applications, their signatures and their order", async (t) => {
  const { first, second, officer, restart, data } = await stopWithSales(t);
  rmSync(join(data, "keys", "custody.pem"));
  const [server, client] = await restart({});
  assert.match(server.warnings.join(), /\(application 3, application 4\).*only at https:\/\/titles\.example\.gov/);
  assert.equal(
    (await client.approve("land", second.application, await officer.sign(hashOf(second)))).reason,
    "EARLIER",
  );
  assert.equal(
    (await client.approve("land", first.application, await officer.sign(hashOf(first)))).state,
    "registered",
  );
  const { pdf, proof } = await client.extract("land", "4711");
  assert.equal((await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) })).verdict, "verified");

  await client.refuse("land", second.application, "The title was sold.");
  await server.close();
  const [later, again] = await restart({});
  assert.deepEqual(later.warnings, []);
  assert.equal(await pageOf(again), later.url.replace("127.0.0.1", "localhost"), "nothing is pending any more");
});

test("a start with a new public address or a first ledger fails, unless pending work may be ended", async (t) => {
  const { first, restart } = await stopWithSales(t);
  const publicUrl = "https://land.example.gov";
  const stops = [
    [{ publicUrl }, /application 3, application 4.*with --public-url https:\/\/titles.*--end-pending-applications/],
    [{ publicUrl: page, ledgerRegisters: ["land"] }, /application 3, application 4.*out of --ledger-registers/],
  ] as const;
  for (const [options, message] of stops) await assert.rejects(restart(options), { code: "USAGE_PENDING", message });

  const [server, client] = await restart({ publicUrl: page });
  assert.deepEqual((await client.application("land", first.application)).missing, first.missing);
  assert.equal((await client.application("land", first.application)).state, "waiting");
  await server.close();

  const [, moved] = await restart({ publicUrl, endPendingApplications: true });
  assert.equal(await pageOf(moved), publicUrl);
  assert.equal((await moved.application("land", first.application)).state, "refused");
});
