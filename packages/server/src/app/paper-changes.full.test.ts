// What becomes of a paper's copies, links and packages when its record is closed, or the paper is erased.

import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { type CheckItem, createRegisterDataClient, createVaultClient } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { enterByCode, holderOf, linkMailedTo, startDiscloser, wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { officeAt, paper, secretArea } from "../../../registers/test-kit/counter.ts";
import { ownedPapersRegisters, redactPaper, storeOwnedPapers } from "../../../vault/test-kit/owned-papers.ts";
import { findingsOf } from "../../test-kit/backup.ts";
import { temporaryFolder } from "../../test-kit/notary.ts";

test("a paper follows the changes of its record", async (t) => {
  const data = temporaryFolder(t);
  const mail = await startMailServer(t);
  mail.configure(data);
  // Everything happens in one second, so only the log tells the order.
  const nowMs = Date.now();
  const server = await startDiscloser(t, { data, registers: ownedPapersRegisters, clock: () => nowMs });
  const { url, token, ask } = server;
  await ask("POST", "/v1/record-classes", { body: { name: "general", retention: "forever" } });
  const vault = createVaultClient({ url, token });
  const office = officeAt(url, token);
  const { ids, court } = await storeOwnedPapers(server, (id) => vault.addCase(id, "7"));
  const reader = await server.tokenFor("Reader", "reader");
  const custodian = createRegisterDataClient({ url, token: await server.tokenFor("Evidence room", "custodian") });
  const erase = (register: string, number: string, what: object) =>
    custodian.erase(register, number, { order: "5".repeat(64), reason: "ordered", ...what });
  const statusOf = async (path: string, as = token) => (await ask("GET", path, { token: as })).status;
  const stateOf = async (id: string) => (await vault.object(id)).state;
  const findNewest = async () => (await vault.find({ limit: 1 })).objects[0]?.id ?? assert.fail();
  const listUnfinished = async () =>
    ((await (await ask("GET", "/v1/checks")).json()).items as CheckItem[])
      .filter(({ check }) => check === "expungements")
      .map(({ about, code }) => `${about} ${code}`);

  async function record(title: string, kind = "deed", more = {}) {
    const file = await paper(title);
    const { number } = await office.record(file, kind, "OAK, VERA", "DIAZ, ANA", more);
    return { file, number, id: await findNewest() };
  }

  /** Returns a function that gives the statuses of the link and of a package, and the state that the sender sees. */
  async function handOver(id: string) {
    await (await ask("GET", `/v1/objects/${id}/content`)).bytes();
    const wish = wishFor([id], `${crypto.randomUUID()}@example.org`);
    await server.sender.disclose(wish);
    const counsel = holderOf(url, await linkMailedTo(mail, wish.address ?? ""));
    await enterByCode(mail, counsel);
    const made = await server.sender.export({ key: crypto.randomUUID(), exhibits: [id], purpose: "court" });
    const read = async () => {
      const responses = [await counsel.download(), await ask("GET", `/v1/packages/${made.id}`)];
      for (const response of responses) await response.bytes();
      const { disclosures } = await server.sender.list({ exhibit: id });
      return [...responses.map(({ status }) => status), disclosures[0]?.state];
    };
    assert.deepEqual(await read(), [200, 200, "delivered"]);
    return read;
  }
  const stopped = [403, 403, "stopped"];

  await t.test("an expunged paper that a case keeps does not leave, and staff can end the obstacle", async () => {
    assert.equal(await statusOf(`/v1/objects/${ids.expunged}/content`), 404);
    const shown = { paper: { isWithheld: true }, cases: [{ number: "7" }] };
    assert.partialDeepStrictEqual(await vault.object(ids.expunged), shown);
    assert.deepEqual(await vault.removeCase(ids.expunged, "7"), {});
    assert.deepEqual(await listUnfinished(), []);
  });

  await t.test("a closed paper's copy is closed, and is erased alone or with the paper", async () => {
    const { id, number } = await record("Shielded", "mortgage", { hidden: [secretArea] });
    const [mistake, copy] = [await redactPaper(server, id), await redactPaper(server, id)];
    const proof = (await vault.object(copy)).parts?.[0]?.id ?? assert.fail();
    for (const file of [copy, proof]) assert.equal(await statusOf(`/v1/objects/${file}/content`, reader), 404);
    const body = { purpose: "press", elsewhere: { file: copy, reason: "address" } };
    assert.equal((await ask("POST", `/v1/objects/${ids.open}/redactions`, { body })).status, 403);
    await vault.erase(mistake, "memo 1", "a mistake");
    await vault.hold(copy, "suit 7", "a suit");
    await assert.rejects(erase("instruments", number, { paper: id }), { code: "POLICY_RETAINED" });
    assert.equal(await stateOf(id), "whole");
    await vault.release(copy, "suit 7", "settled");
    await erase("instruments", number, { paper: id });
    for (const file of [id, copy, proof]) assert.equal(await stateOf(file), "erased");
  });

  await t.test("a seal stops a copy's link, staff can disclose it again, and an expungement erases it", async () => {
    await court.enter("PO-8");
    const copy = await redactPaper(server, await findNewest());
    const read = await handOver(copy);
    await court.take("PO-8", "seal-record", { change: [{ verb: "add", kind: "seal" }] });
    assert.deepEqual(await read(), stopped);
    await handOver(copy);
    await court.take("PO-8", "set-aside");
    await court.take("PO-8", "expunge", { change: [{ verb: "add", kind: "expungement" }] }, court.judge, court.clerk);
    assert.deepEqual(await listUnfinished(), ["court-orders/PO-8 erasure-copy-kept"]);
    for (const { id } of (await server.sender.list({ exhibit: copy })).disclosures) await server.sender.withdraw(id);
    assert.deepEqual(await listUnfinished(), []);
    assert.equal(await stateOf(copy), "erased");
  });

  await t.test("an erased name stops a deed's link and package, whether it was public or not", async () => {
    const { id, number } = await record("Deed of Vera");
    for (const holder of ["OAK, VERA", "DIAZ, ANA"]) {
      const read = await handOver(id);
      await erase("instruments", number, { holders: [holder] });
      assert.deepEqual(await read(), stopped);
    }
  });

  await t.test("restricting a kind stops the links of its papers, and no others", async () => {
    const readMortgage = await handOver((await record("Mortgage", "mortgage")).id);
    const readWithheld = await handOver(ids.withheld);
    const profile = JSON.parse((await office.staff.profile("instruments")).text);
    const access = { ...profile.access, mortgage: "image-withheld" };
    await office.staff.proposeProfile("instruments", JSON.stringify({ ...profile, access }));
    assert.deepEqual(await readMortgage(), stopped);
    assert.deepEqual(await readWithheld(), [200, 200, "delivered"]);
  });

  await t.test("only a rescan brings an erased image back", async () => {
    const { id, number, file } = await record("Erased deed");
    await erase("instruments", number, { paper: id });
    const { scan } = await office.clerk.storeScan(file);
    const read = async () => [
      (await fetch(`${url}/v1/registers/instruments/records/${number}/pages/1`)).status,
      await statusOf(`/v1/objects/${await findNewest()}/content`, reader),
    ];
    assert.deepEqual(await read(), [410, 404]);
    for (const _ of ["once", "repeated"]) await office.clerk.rescan(number, { scan, version: 1, note: "Restored" });
    assert.deepEqual(await read(), [200, 200]);
    assert.equal((await erase("instruments", number, { paper: encodeHex(sha256(file)) })).erased, 1);
    assert.equal((await read())[0], 410);
  });

  await t.test("a decree that nobody may read is named without its id, taken out of its case, and erased", async () => {
    const hash = encodeHex(sha256(testPdf("Decree for Zelda Quist")));
    for (const paper of [hash, "all"]) {
      await assert.rejects(erase("births", "B1", { paper }), new RegExp(ids.adopted));
      await assert.rejects(erase("births", "B2", { paper }), { code: "NOT_FOUND" });
    }
    await assert.rejects(erase("births", "B1", { paper: "0".repeat(64) }), { code: "NOT_FOUND" });
    assert.deepEqual((await vault.object(ids.adopted)).paper, { records: [], isWithheld: true });
    await assert.rejects(vault.addCase(ids.adopted, "8"), { code: "NOT_FOUND" });
    await vault.removeCase(ids.adopted, "7");
    await erase("births", "B1", { paper: "all" });
    assert.equal(await stateOf(ids.adopted), "erased");
  });

  assert.deepEqual(await findingsOf({ data }), []);
});
