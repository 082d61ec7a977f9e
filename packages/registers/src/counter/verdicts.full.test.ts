/** Verdicts on what a counter has recorded and copied, where other issuers, seals and revocations meet it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  encodeBase64,
  encodeHex,
  encodeUtf8,
  leafHash,
  openSealedPdf,
  parseProofFile,
  type StatementClaims,
  sealPdf,
  sha256,
  signStatement,
  verify,
} from "@attestry/core";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { type Exhibit, judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { describeResult } from "@attestry/core/internal/report";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../../../platform/src/keys/file-signer.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { officeAt, paper, secretArea, startInstruments } from "../../test-kit/counter.ts";
import { countyAt, createPeople } from "../../test-kit/county.ts";
import { hashOf } from "../../test-kit/register.ts";

test("a recorded or copied paper", async (t) => {
  const server = await startVaultServer(t);
  const office = officeAt(server.url, await startInstruments(server));
  const record = async (file: Uint8Array, more = {}) =>
    (await office.record(file, "deed", "WREN", "LARK", more)).number;

  async function register(statement: Uint8Array) {
    const [outcome] = (await server.notary.register([statement], { isSignedHere: true, addPage: true })).outcomes;
    assert.ok(outcome !== undefined && "index" in outcome);
    return server.notary.proofFile(outcome.index);
  }
  const notarize = async (file: Uint8Array, claims: Partial<StatementClaims> = {}) =>
    register(await server.issuer.statement({ subject: "permit 7", digest: sha256(file), ...claims }));
  async function revoke(proof: Uint8Array) {
    const { subject, digest, entry } = parseProofFile(proof).statement;
    const relation = { kind: "revokes", target: leafHash(entry), reason: "void" } as const;
    await register(await server.issuer.statement({ subject, digest, relation }));
  }
  async function judge(file: Uint8Array, { isOffline = false, ...exhibit }: Exhibit & { isOffline?: boolean } = {}) {
    const connection = isOffline ? undefined : await reachNotary({ url: server.url });
    const trust = await server.notary.ownTrust();
    const context = { trust, pins: { list: () => [], add() {} }, reach: connection && (async () => connection) };
    const result = await judgeContent({ digest: sha256(file), content: contentOf(file), ...exhibit }, context);
    return describeResult(result, { connection });
  }
  async function askByHash(file: Uint8Array, proof?: Uint8Array) {
    const body = JSON.stringify({ sha256: encodeHex(sha256(file)), proof: proof && encodeBase64(proof) });
    const headers = { "content-type": "application/json" };
    const response = await server.fetch("/v1/verify", { method: "POST", headers, body });
    return (await response.json()) as { verdict: string; summary: string; unchecked?: string[] };
  }

  await t.test("is recorded in error, like its copies, once its recording is canceled", async () => {
    const { officer, senior } = createPeople();
    await countyAt(server).admin.proposeOfficials("instruments", { recorder: [officer.party, senior.party] });
    const [first, second] = [await paper("Deed, scanned once"), await paper("Deed, scanned twice")];
    const [, number] = [await record(first), await record(second)];
    const copies = [
      await office.clerk.paper(number, "stamped-copy"),
      await office.clerk.paper(number, "certified-copy"),
    ];

    const application = (await office.staff.record("instruments", number)).steps[0]?.application ?? 0;
    const filed = await office.staff.correctMistake("instruments", number, {
      application,
      reason: "Twice",
      cancel: true,
    });
    for (const { sign } of [officer, senior])
      await office.anybody.approve("instruments", filed.application, await sign(hashOf(filed)));

    for (const file of [second, ...copies]) assert.match(JSON.stringify(await judge(file)), /recorded in error/);
    assert.equal((await judge(first)).standing.state, "in_force");
    await record(second);
    assert.equal((await judge(second)).standing.state, "in_force");
  });

  for (const order of ["before", "after"])
    await t.test(`stays verified if an issuer registers it ${order} its recording, and revokes that`, async () => {
      const deed = await paper(`Deed, registered ${order}`);
      const early = order === "before" ? await notarize(deed) : undefined;
      const number = await record(deed);
      const proof = early ?? (await notarize(deed));
      await revoke(proof);
      const report = await judge(deed);
      assert.deepEqual([report.verdict, report.behindSteps?.[0]?.record], ["verified", number]);
      assert.match(
        report.warnings.join(),
        /also registered this file, as entry \d+, and that entry is revoked: "void"/,
      );
      assert.equal((await askByHash(deed)).verdict, "verified");

      const byProof = await judge(deed, { proof });
      assert.equal(byProof.verdict, "revoked", "the proof that the user names decides");
      assert.match(
        byProof.warnings.join(),
        new RegExp(`A register has this file too. Registered on instruments ${number}`),
      );
    });

  await t.test("is not found if a part is closed, and the answer says that this may be why", async () => {
    const deed = await paper("Deed", "a victim's address");
    await record(deed, { hidden: [secretArea] });
    const report = await judge(deed);
    assert.deepEqual([report.verdict, report.unchecked], ["not_found", ["closed_records"]]);
    assert.match(report.summary, /fully or partly closed to the public are not shown/);
  });

  await t.test("is the county's copy, and not its document", async () => {
    const number = await record(await paper("Certified extract: land K77. No mortgages"));
    for (const kind of ["stamped-copy", "certified-copy"] as const) {
      const copy = await office.clerk.paper(number, kind);
      const { original, proof } = openSealedPdf(copy) ?? assert.fail();
      const trust = await server.notary.ownTrust();
      for (const report of [await judge(copy), await verify({ proof, digest: sha256(original), trust })]) {
        assert.deepEqual([report.verdict, report.issuedBy?.capacity], ["verified", "copy"]);
        assert.match(
          report.summary,
          new RegExp(`^The notary \\S+'s copy of instrument ${number}\\. .* did not write it\\.`),
        );
      }
    }
  });

  await t.test("of version 0.3.0 is told from a certificate by its stamp", async () => {
    const signer = await openOrCreateSigner(dataFolder(server.data).custodyKey, {});
    const stamped = openSealedPdf(await office.clerk.paper(await record(await paper("Old")), "stamped-copy"));
    const { issuer, subject, issuedAt = 0 } = parseProofFile(stamped?.proof ?? assert.fail()).statement;
    const firstLines = [];
    for (const pdf of [stamped?.original ?? assert.fail(), testPdf("Certificate of birth")]) {
      const claims = { issuer, subject, issuedAt, digest: sha256(pdf), contentType: "application/pdf" };
      const proof = await register(await signStatement(claims, signer));
      firstLines.push((await judge(sealPdf(pdf, proof))).summary);
      const byHash = await askByHash(pdf, proof);
      assert.match(byHash.summary, /^Signed by the notary \S+, as its author or as the maker of a copy/);
    }
    assert.match(firstLines[0] ?? "", /'s copy of instrument/);
    assert.match(firstLines[1] ?? "", /^Issued by the notary/);
  });

  for (const [form, more] of [
    ["whole", {}],
    ["as pictures", { hidden: [secretArea] }],
  ] as const)
    await t.test(`is revoked with its sealed original, if it was copied ${form}`, async () => {
      const original = await paper(`Permit, ${form}`, "secret");
      const proof = await notarize(original);
      const permit = sealPdf(original, proof);
      const copy = await office.clerk.paper(await record(permit, more), "certified-copy");
      assert.equal((await judge(copy)).verdict, "verified");
      await revoke(proof);
      const report = await judge(copy);
      assert.equal(report.verdict, "revoked");
      assert.match(report.summary, /^This PDF is a copy of the sealed record permit 7/);
      assert.equal((await judge(permit)).verdict, "revoked");
      const offline = await judge(copy, { isOffline: true });
      assert.deepEqual([offline.verdict, offline.unchecked], ["verified", ["source"]]);
    });

  for (const [form, more] of [
    ["whole", {}],
    ["as pictures", { hidden: [secretArea] }],
  ] as const)
    await t.test(`is revoked with the signer's entry of the whole sealed file, if it was copied ${form}`, async () => {
      const original = await paper(`Permit, registered twice, ${form}`, "secret");
      const permit = sealPdf(original, await notarize(original));
      const proofOfSealed = await notarize(permit);
      const copy = await office.clerk.paper(await record(permit, more), "certified-copy");
      assert.equal((await judge(copy)).verdict, "verified");
      await revoke(proofOfSealed);
      assert.deepEqual([(await judge(permit)).verdict, (await judge(copy)).verdict], ["revoked", "revoked"]);
    });

  await t.test("has only its own seal", async () => {
    const original = await paper("Permit, with a hidden area", "secret");
    const permit = sealPdf(original, await notarize(original));
    const copyOf = async (file: Uint8Array, more = {}) =>
      office.clerk.paper(await record(file, more), "certified-copy");
    const sealCount = (pdf: Uint8Array) => Buffer.from(pdf).toString("latin1").split("%Attestry-Seal").length - 1;
    const copy = await copyOf(permit, { hidden: [secretArea] });
    const plainCopy = await copyOf(await paper("Never sealed", "secret"), { hidden: [secretArea] });
    const other = await paper("Permit, with its seal inside");
    const wholeCopy = await copyOf(sealPdf(other, await notarize(other)));
    assert.deepEqual([copy, plainCopy, wholeCopy].map(sealCount), [1, 1, 1]);
    for (const file of [copy, await copyOf(copy)]) {
      const { verdict, unchecked, seals = [] } = await judge(file);
      assert.deepEqual([verdict, unchecked], ["verified", undefined]);
      assert.ok(seals.every((seal) => seal.verdict === "verified"));
    }
  });

  await t.test("is revoked with its sealed original, if it is a copy of a copy", async () => {
    const original = await paper("Permit, copied twice", "secret");
    const proof = await notarize(original);
    const copyOf = async (file: Uint8Array) =>
      office.clerk.paper(await record(file, { hidden: [secretArea] }), "certified-copy");
    const secondCopy = await copyOf(await copyOf(sealPdf(original, proof)));
    assert.equal((await judge(secondCopy)).verdict, "verified");
    await revoke(proof);
    assert.equal((await judge(secondCopy)).verdict, "revoked");
  });

  await t.test("says that its source was not checked, if the trust file leaves out the source's signer", async () => {
    const original = await paper("Permit, of a signer that is not trusted", "secret");
    const proof = await notarize(original);
    const number = await record(sealPdf(original, proof), { hidden: [secretArea] });
    const copy = await office.clerk.paper(number, "certified-copy");
    await revoke(proof);
    const ownTrust = await server.notary.ownTrust();
    const { statement } = await verify({ proof: openSealedPdf(copy)?.proof ?? assert.fail(), trust: ownTrust });
    const { issuer, keyThumbprint } = statement ?? assert.fail();
    const trust = { ...ownTrust, issuers: [{ issuer, keys: [keyThumbprint] }], acceptEnrolled: false };
    const connection = await reachNotary({ url: server.url });
    const context = { trust, pins: { list: () => [], add() {} }, reach: async () => connection };
    const { verdict, unchecked } = await judgeContent({ digest: sha256(copy), content: contentOf(copy) }, context);
    assert.deepEqual([verdict, unchecked], ["verified", ["source"]]);
  });

  await t.test("by its hash alone gets an answer that says what was not checked", async () => {
    const file = encodeUtf8("a report");
    await notarize(file);
    const answer = await askByHash(file);
    assert.deepEqual([answer.verdict, answer.unchecked?.includes("content")], ["verified", true]);
    assert.match(answer.summary, /Only the hash was checked/);
    assert.equal((await judge(file)).unchecked?.includes("content"), false);
  });

  await t.test("a credential is not called altered by its hash, though another file is", async () => {
    const admin = { url: server.url, token: server.token };
    const fields = { name: "Ana Díaz", "date-of-birth": "2020-03-04" };
    await createRegisterClient(admin).importRecords("births", { records: [{ number: "B1", holders: [], fields }] });
    const { credential, proof } = await createRegisterDataClient(admin).credential("births", "B1");
    assert.equal((await askByHash(encodeUtf8(credential), proof)).verdict, "incomplete");
    await notarize(encodeUtf8(credential));
    assert.equal((await askByHash(encodeUtf8(credential), proof)).verdict, "incomplete", "if its file has an entry");
    assert.equal((await askByHash(encodeUtf8("b"), await notarize(encodeUtf8("a")))).verdict, "altered");
  });
});
