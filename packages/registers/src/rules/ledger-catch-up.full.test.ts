// A successor log is restored from an older backup, while its ledger (a real chain) has later steps.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { encodeHex, parseProofFile, sha256, verify, verifyRecordStatus } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient, type RegisterClient } from "@attestry/core/client";
import { credentialContentType } from "@attestry/core/credential";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { recordSubject } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { localLedger } from "../../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { backUp } from "../../../server/src/app/backup/backup.ts";
import { restore } from "../../../server/src/app/backup/restore.ts";
import { diagnose } from "../../../server/src/app/doctor/doctor.ts";
import { confirmRestore } from "../../../server/test-kit/backup.ts";
import { now, startTestServer, type TestServer, temporaryFolder, trustIn } from "../../../server/test-kit/notary.ts";
import { createPerson, phone, startRegister } from "../../test-kit/register.ts";
import { awaitLedger, moveTitle } from "../../test-kit/register-sale.ts";

const publicUrl = "https://titles.example.gov";

async function awaitVersion(client: RegisterClient, version: number, record = "4711"): Promise<void> {
  while ((await client.record("land", record)).version < version) await setTimeout(50);
}

/**
 * Logs an extract and a credential, as the notary would have done before it knew of the ledger's steps. Returns the
 * indexes of their entries.
 */
async function registerDocuments({ notary, data }: TestServer, record: string): Promise<number[]> {
  const issuer = await loadNotaryIssuer({ notary, path: dataFolder(data).custodyKey, now });
  const extract = { register: "land", record, version: 2, step: new Uint8Array(32) };
  const subject = recordSubject("land", record);
  const kinds = [{ contentType: "application/pdf", extract }, { contentType: credentialContentType }];
  return Promise.all(kinds.map(async (kind) => (await issuer.register(new Uint8Array(1), { ...kind, subject })).index));
}

test("a successor log never reports a former owner as the current one", { timeout: 900_000 }, async (t) => {
  const [data, location, chain] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const onChain = () => ({ publicUrl, anchoring: [localLedger({ folder: chain })], ledgerRegisters: ["land"] });
  async function start(own: TestContext, folder: string, options: object = onChain()) {
    const server = await startTestServer(own, { data: folder, ...options });
    const at = { url: server.url, token: server.token };
    return { server, client: { ...createRegisterClient(at), ...createRegisterDataClient(at) } };
  }
  async function succeed(own: TestContext, snapshot: number, name = String(snapshot)): Promise<string> {
    const copy = temporaryFolder(own);
    await restore({ location, data: copy, snapshot, successor: `log.example/${name}` });
    return copy;
  }

  const [seller, buyer, last] = [phone(publicUrl), createPerson(), createPerson()];
  const { server, registrar, officer, senior, ownTitle, apply, approve } = await startRegister(t, {
    data,
    ...onChain(),
  });
  await awaitLedger(server.url);
  await ownTitle("4711", seller).catch(() => {}); // the ledger may take longer than the request waits
  await awaitVersion(registrar, 2);
  await ownTitle("12", buyer).catch(() => {});
  await awaitVersion(registrar, 2, "12");
  const extract = encodeHex(sha256((await registrar.extract("land", "4711")).pdf));
  await backUp({ data, location });
  const change = [{ verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] }] as const;
  const pending = await apply({ record: "4711", name: "transfer", change }, seller, buyer);
  await backUp({ data, location });
  await approve(pending, officer);
  await awaitVersion(registrar, 3);
  assert.equal((await moveTitle(registrar, "transfer", buyer.party, last, buyer, officer)).state, "registered");
  // A lien is pending at the third backup. It is rewritten and registered after a sale that overtakes it.
  const sale = [{ verb: "move", from: { party: buyer.party }, to: { party: last.party }, share: [1, 1] }] as const;
  const overtaking = await apply({ record: "12", name: "transfer", change: sale }, buyer, last);
  const lien = [{ verb: "add", kind: "lien", party: seller.party }] as const;
  const overtaken = await apply({ record: "12", name: "file-lien", change: lien }, seller, officer, senior);
  await backUp({ data, location });
  await approve(overtaking, officer);
  await awaitVersion(registrar, 3, "12");
  const rewritten = await eventually(
    () => registrar.application("land", overtaken.application),
    ({ reapproval }) => reapproval !== undefined,
  );
  await approve(rewritten, seller, officer, senior);
  await awaitVersion(registrar, 4, "12");

  const absent = { register: "land", record: "9999" };
  const question = {
    ...absent,
    proof: await server.notary.recordStatusProof(absent, 10),
    trust: trustIn(server.notary),
  };
  assert.equal((await verifyRecordStatus(question)).verdict, "verified");
  await server.close();

  await t.test(
    "the successor recovers a pending sale with a passkey's approval, and a sale that it never saw",
    async (own) => {
      const { server, client } = await start(own, await succeed(own, 2));
      await awaitVersion(client, 4);
      const { holders, ledger } = await client.record("land", "4711");
      assert.deepEqual([holders[0]?.party, ledger?.state], [last.party, "in force"]);
      assert.equal((await client.extractStatus(extract)).standing, "outdated");
      const { pdf, proof } = await client.extract("land", "4711");
      assert.equal((await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) })).verdict, "verified");
      assert.deepEqual(server.notary.state.mismatches.list(), []);
    },
  );

  await t.test("the successor recovers a lien that was rewritten after the backup", async (own) => {
    const { server, client } = await start(own, await succeed(own, 3));
    await awaitVersion(client, 4, "12");
    assert.deepEqual(server.notary.state.mismatches.list(), []);
  });

  await t.test("the sales are recovered although other steps were registered first", async (own) => {
    const copy = await succeed(own, 2, "late");
    const alone = await start(own, copy, { publicUrl });
    await confirmRestore(alone.server);
    await alone.client.importRecords("land", {
      records: [{ number: "1", holders: [{ name: "C. Roe", share: [1, 1] }] }],
    });
    await alone.server.close();
    await awaitVersion((await start(own, copy)).client, 4);
  });

  await t.test("the successor confirms nothing without its ledger, or if it cannot recover steps", async (own) => {
    const copy = await succeed(own, 1);
    const alone = await start(own, copy, { publicUrl });
    await confirmRestore(alone.server);
    assert.equal((await alone.client.extractStatus(extract)).standing, "unknown");
    await assert.rejects(alone.client.credential("land", "4711", {}), { code: "UNAVAILABLE_LEDGER" });
    // After a wrong answer, these applications get the same numbers as the lost sales.
    const admin = createRestoreClient({ url: alone.server.url, token: alone.server.token });
    const { known = "0" } = (await admin.lastNumbers()).find(({ register }) => register === "land") ?? {};
    await admin.giveLastNumber({ register: "land", lastNumber: known });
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
    await assert.rejects(moveTitle(client, "transfer", seller.party, createPerson(), seller, officer), refused);
    const unnamed = { code: "UNAVAILABLE_MISMATCH", message: /^\D+$/ }; // only staff are told which record
    await assert.rejects(moveTitle(anybody, "transfer", seller.party, createPerson(), seller, officer), unnamed);
    // Other records are unaffected. The doubtful documents are registered in the successor log, so only the ledger shows
    // that they may be outdated.
    const [whole, doubted] = [await client.extract("land", "1"), await registerDocuments(server, "4711")];
    const indexOf = (proof: Uint8Array): number => parseProofFile(proof).receipts[0]?.index ?? -1;
    const { notary } = server;
    assert.equal(parseProofFile(whole.proof).evidence.laterUnknown, undefined);
    const states = await notary.entryStates([indexOf(whole.proof), ...doubted]);
    assert.deepEqual(
      states.map(({ hasLater }) => hasLater),
      [false, true, true],
    );
    await notary.statusProof(indexOf(whole.proof), 10);
    for (const index of doubted) {
      assert.match(parseProofFile(await notary.proofFile(index)).evidence.laterUnknown ?? "", /ledger has steps/);
      await assert.rejects(notary.statusProof(index, 10), /ledger has steps/);
    }
    await assert.rejects(notary.recordStatusProof({ register: "land", record: "4711" }, 10), /ledger has steps/);
    assert.match(
      await (await server.fetch("/v1/registers/land/search?q=47")).text(),
      /"behind":"[^"]*ledger has steps/,
    );
    await server.close();
    const found = (await diagnose({ data: copy, url: server.url })).filter(({ check }) => check === "repair");
    assert.match(
      found.map(({ message, cure: hint }) => `${message} ${hint}`).join(),
      /ledger has another version of record 4711.*backup/,
    );
  });
});
