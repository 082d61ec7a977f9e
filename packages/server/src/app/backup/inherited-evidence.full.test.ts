/** An entry keeps what outsiders said of it under the log's earlier names. */

import assert from "node:assert/strict";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { encodeProofFile, parseProofFile, parseTrustFile, type Trust, verify, withTreeEvidence } from "@attestry/core";
import { judge, reachNotary } from "@attestry/core/client";
import { skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { awaitCosigned, createOffices, recordDeed, restoreOffice } from "../../../test-kit/confirmed-offices.ts";
import { type Office, pairOffices, startOffice } from "../../../test-kit/pairing.ts";
import { handOutPaper } from "../../../test-kit/reopening.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";

const readTrust = async (office: Office): Promise<Trust> =>
  parseTrustFile(await (await office.fetch("/trust.json")).text());

test("a deed keeps its first time stamp and cosignature through two restores and changes of keys", async (t) => {
  let { alder, birch, passDays } = await createOffices(t);
  const { index, digest } = await recordDeed(alder, "Lot 7 to Ana Lee");
  await awaitCosigned(alder);
  const check = async (trust?: Trust, entry = index) =>
    verify({ proof: await alder.notary.proofFile(entry), digest, trust: trust ?? (await readTrust(alder)) });
  const firstTrust = await readTrust(alder);
  const first = await check();
  const firstStamped = await check({ ...firstTrust, witnesses: [], quorum: 0 });
  assert.equal(firstStamped.notAfter?.source, "authority");

  for (const isStolen of [false, true]) {
    birch = await birch.restart({}, () => passDays(30));
    alder = await restoreOffice(t, alder);
    assert.equal((await check()).verdict, "verified", "before the offices have paired again");
    await pairOffices(alder, birch);
    const theft = isStolen ? { stolenSince: new Date(Date.now() - 365 * 86_400_000) } : {};
    alder = await alder.restart({}, () => replaceLogKeys({ data: alder.data, ...theft }));
    const late = await recordDeed(alder, "Lot 7 to a friend", 400);

    const report = await check();
    assert.equal(report.verdict, "verified", report.summary);
    assert.equal(report.entry?.origin, alder.notary.origin);
    assert.deepEqual(report.confirmedBy, first.confirmedBy);
    assert.equal(report.lateConfirmation, undefined);
    const stamped = await check({ ...(await readTrust(alder)), witnesses: [], quorum: 0 });
    assert.deepEqual(stamped.notAfter, firstStamped.notAfter);
    assert.equal((await check(await alder.notary.ownTrust())).lateConfirmation, undefined);
    assert.equal((await check(firstTrust)).verdict, "verified");

    assert.ok((await check(undefined, late.index)).lateConfirmation);
    assert.equal((await check(firstTrust, late.index)).verdict, "untrusted");
    const { receipts } = parseProofFile(await alder.notary.proofFile(late.index));
    assert.deepEqual(
      receipts.flatMap(({ evidence }) => evidence.inherited ?? []),
      [],
    );
  }
});

test("a damaged or missing archive costs a proof its earlier cosignature, and nothing else", {
  skip: skipUnlessRelease(),
}, async (t) => {
  let { alder, passDays } = await createOffices(t);
  const { index, digest } = await recordDeed(alder, "Lot 7 to Ana Lee");
  await awaitCosigned(alder);
  passDays(30);
  alder = await restoreOffice(t, alder);
  const path = join(alder.data, "predecessors/1/heads.db");
  const edit = (expression: string) => (): void => {
    using archive = new DatabaseSync(path);
    archive.exec(`UPDATE cosigned SET note = CAST(${expression} AS BLOB)`);
  };
  const damages = [
    { damage: edit("substr(note, 1, length(note) - 17) || 'AAAAAAAA' || substr(note, -9)"), verdict: "verified" },
    { damage: edit("'x' || note"), verdict: "incomplete" },
    { damage: () => writeFileSync(path, "no database"), verdict: "incomplete" },
    { damage: () => rmSync(path), verdict: "incomplete" },
  ];
  for (const { damage, verdict } of damages) {
    alder = await alder.restart({}, damage);
    const report = await verify({ proof: await alder.notary.proofFile(index), digest, trust: await readTrust(alder) });
    assert.equal(report.verdict, verdict, report.summary);
    assert.ok(report.notAfter?.independent);
    const codes = (await alder.checks.list()).map(({ code }) => code);
    assert.equal(codes.includes("predecessors-missing"), !existsSync(path));
    assert.equal(report.lateConfirmation, undefined);
  }
});

test("a restart keeps the last deed's first cosignature, and a restore the changes of keys before it", {
  skip: skipUnlessRelease(),
}, async (t) => {
  let { alder, birch, passDays } = await createOffices(t);
  const trust = { ...(await readTrust(alder)), timeStampRoots: [] };
  alder = await alder.restart({}, () => replaceLogKeys({ data: alder.data }));
  const { index, digest } = await recordDeed(alder, "Lot 7 to Ana Lee");
  await awaitCosigned(alder);
  birch = await birch.restart({}, () => passDays(3));
  alder = await alder.restart();
  await awaitCosigned(alder);
  alder = await restoreOffice(t, alder);
  const report = await verify({ proof: await alder.notary.proofFile(index), digest, trust });
  assert.equal(report.lateConfirmation, undefined);
  assert.equal(report.verdict, "verified");
});

test("a proof that 0.5.0 issued after its restore gets the earlier cosignature from the notary, among many too", async (t) => {
  let { alder, birch, passDays } = await createOffices(t, { publicTimeStamps: false });
  const { digest, proof: first } = await handOutPaper(alder);
  await awaitCosigned(alder);
  birch = await birch.restart({}, () => passDays(30));
  alder = await restoreOffice(t, alder);
  await pairOffices(alder, birch);
  const served = parseProofFile(await alder.notary.proofFile(Number(parseProofFile(first).receipts[0]?.index)));
  const proof = encodeProofFile({
    ...served,
    receipts: served.receipts.map((receipt) => withTreeEvidence(receipt, { inherited: [] })),
  });
  const trust = await readTrust(alder);
  assert.ok((await verify({ proof, digest, trust })).lateConfirmation);
  const reach = async () => ({ ...(await reachNotary({ url: alder.url })), isUnchanged: async () => true });
  const { report } = await judge({ proof, digest }, { trust, pins: { list: () => [], add() {} }, reach });
  assert.equal(report?.verdict, "verified");
  assert.equal(report.lateConfirmation, undefined);
});

test("a second partner dates earlier deeds from its first cosignature, and the first partner's is named", {
  skip: skipUnlessRelease(),
}, async (t) => {
  let { alder, birch, passDays } = await createOffices(t);
  const old = await recordDeed(alder, "Lot 7 to Ana Lee");
  await awaitCosigned(alder);
  birch = await birch.restart({}, () => passDays(30));
  alder = await alder.restart();
  const backdated = await recordDeed(alder, "Lot 7 to a friend", 30);
  const recent = await recordDeed(alder, "Lot 8 to Bo Lee");
  await awaitCosigned(alder);
  alder = await alder.restart();
  let cedar = await startOffice(t, "Cedar County", { clockIsRight: true, origin: "cedar.example/log" });
  await pairOffices(alder, cedar);
  await awaitCosigned(alder);
  birch = await birch.restart({}, () => passDays(30));
  cedar = await cedar.restart();
  alder = await alder.restart();
  await recordDeed(alder, "Lot 9 to Cy Lee");
  await awaitCosigned(alder);

  async function checkDeeds(): Promise<void> {
    const trust = { ...(await readTrust(alder)), timeStampRoots: [] };
    assert.equal(trust.quorum, 2);
    async function findLateness({ index, digest }: typeof old) {
      const report = await verify({ proof: await alder.notary.proofFile(index), digest, trust });
      assert.equal(report.verdict, "verified", report.summary);
      return report.lateConfirmation && (report.lateConfirmation.timelyWitnesses ?? "nobody");
    }
    const latenesses = await Promise.all([recent, old, backdated].map(findLateness));
    assert.deepEqual(latenesses, [undefined, ["Birch County"], "nobody"]);
  }
  await t.test("a month later", checkDeeds);
  await cedar.close();
  alder = await alder.restart();
  await t.test("while that partner is silent", checkDeeds);
  alder = await restoreOffice(t, alder);
  await t.test("after a restore", checkDeeds);
});

test("a restore keeps the quorum of two partners who each first cosigned alone", {
  skip: skipUnlessRelease(),
}, async (t) => {
  let { alder, birch } = await createOffices(t);
  const { index, digest } = await recordDeed(alder, "Lot 7 to Ana Lee");
  await awaitCosigned(alder);
  await alder.client.end((await alder.newest()).id);
  await waitUntil(async () => (await birch.newest()).state === "ended");
  const cedar = await startOffice(t, "Cedar County", { clockIsRight: true, origin: "cedar.example/log" });
  for (const partner of [cedar, birch]) {
    await pairOffices(alder, partner);
    await awaitCosigned(alder);
  }
  alder = await restoreOffice(t, alder);
  const trust = await readTrust(alder);
  const report = await verify({ proof: await alder.notary.proofFile(index), digest, trust });
  assert.deepEqual([trust.quorum, report.verdict], [2, "verified"], report.summary);
});
