// An older copy of a notary, beside a real chain that went on.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { encodeHex, sha256, verify } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { startTestServer, temporaryFolder, trustIn } from "../../../test-kit/notary.ts";
import { person, phone, startRegister } from "../../../test-kit/register.ts";
import { awaitConnected, awaitLedger, moveTitle } from "../../../test-kit/register-sale.ts";
import { localLedger } from "../../anchoring/evm/local.ts";
import { diagnose } from "../../app/doctor/doctor.ts";

const publicUrl = "https://titles.example.gov";

test("a restored copy never calls the former owner current", { timeout: 900_000 }, async (t) => {
  const [data, backup, chain] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const onChain = () => ({ publicUrl, anchoring: [localLedger({ folder: chain })], ledgerRegisters: ["land"] });
  async function start(own: TestContext, folder: string, options: object = onChain()) {
    const server = await startTestServer(own, { data: folder, ...options });
    const at = { url: server.url, token: server.token };
    return { server, client: { ...createRegisterClient(at), ...createRegisterDataClient(at) } };
  }
  function restore(own: TestContext): string {
    const copy = temporaryFolder(own);
    cpSync(backup, copy, { recursive: true });
    return copy;
  }

  const [seller, buyer, last] = [phone(publicUrl), person(), person()];
  const { server, registrar, officer, ownTitle } = await startRegister(t, { data, ...onChain() });
  await awaitLedger(server.url);
  await ownTitle("4711", seller).catch(() => {}); // the ledger may take longer than an answer waits
  while ((await registrar.record("land", "4711")).version < 2) await setTimeout(50);
  const extract = encodeHex(sha256((await registrar.extract("land", "4711")).pdf));
  await server.close();
  cpSync(data, backup, { recursive: true });
  const original = await start(t, data);
  await awaitConnected(original.client, "4711");
  await moveTitle(original.client, "transfer", seller.party, buyer, seller, officer);
  assert.equal((await moveTitle(original.client, "transfer", buyer.party, last, buyer, officer)).state, "registered");
  await original.server.close();

  await t.test("it reads the sales back from the chain, with their keys' and passkeys' approvals", async (own) => {
    const { server, client } = await start(own, restore(own));
    while ((await client.record("land", "4711")).version < 4) await setTimeout(50);
    const { holders, ledger } = await client.record("land", "4711");
    assert.deepEqual([holders[0]?.party, ledger?.state], [last.party, "in force"]);
    assert.equal((await client.extractStatus(extract)).standing, "outdated");
    const { pdf, proof } = await client.extract("land", "4711");
    assert.equal((await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) })).verdict, "verified");
    assert.deepEqual(server.notary.state.mismatches.list(), []);
  });

  await t.test("without its ledger, or with steps that it cannot read back, it vouches for nothing", async (own) => {
    const copy = restore(own);
    const alone = await start(own, copy, { publicUrl });
    assert.equal((await alone.client.extractStatus(extract)).standing, "unknown");
    await assert.rejects(alone.client.credential("land", "4711", {}), { code: "UNAVAILABLE_LEDGER" });
    // These get the numbers of the lost sales.
    const records = ["1", "2"].map((number) => ({ number, holders: [{ name: "C. Roe", share: [1, 1] as const }] }));
    await alone.client.importRecords("land", { records });
    await alone.server.close();

    const { server, client } = await start(own, copy);
    while (server.notary.state.mismatches.list().length === 0) await setTimeout(50); // before anybody asks
    const anybody = createRegisterClient({ url: server.url });
    const { ledger, decidedBy } = await anybody.record("land", "4711");
    assert.equal(ledger?.state, "ahead");
    assert.match(decidedBy, /out of date$/);
    assert.equal((await anybody.extractStatus(extract)).standing, "unknown");
    const refused = { code: "UNAVAILABLE_MISMATCH", message: /record 4711.*restore the newest copy/ };
    await assert.rejects(client.extract("land", "4711"), refused);
    await assert.rejects(client.credential("land", "4711", {}), refused);
    await assert.rejects(moveTitle(anybody, "transfer", seller.party, person(), seller, officer), refused);
    await client.extract("land", "1"); // other records go on
    await server.close();
    const found = (await diagnose({ data: copy, url: server.url })).filter(({ check }) => check === "repair");
    assert.match(
      found.map(({ message, cure }) => `${message} ${cure}`).join(),
      /ledger has another version of record 4711.*backup/,
    );
  });
});
