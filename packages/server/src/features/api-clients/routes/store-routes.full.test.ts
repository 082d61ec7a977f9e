// Whoever may store does so without a key, and certifies nothing by it.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeHex, parseProofFile, sha256 } from "@attestry/core";
import { createNotaryClient, createVaultClient, type VaultClient, type VaultObject } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { contentOf } from "../../../../../core/src/client/judge/read-content.ts";
import { testPdf } from "../../../../../core/test-kit/pdf.ts";
import type { Role } from "../../../../../notary/src/access/roles.ts";
import { isOnlyStored } from "../../../../../notary/src/log/only-stored.ts";
import { sampleSubtitles } from "../../../../../vault/test-kit/sample-vault.ts";
import { randomContent, startVaultServer } from "../../../../test-kit/http/vault.ts";

async function startOffice(t: TestContext) {
  const server = await startVaultServer(t);
  const as = async (role: Role) => createVaultClient({ url: server.url, token: await server.tokenFor(role, role) });
  return { server, as, creator: await as("creator"), custodian: await as("custodian") };
}

async function upload(vault: VaultClient, name: string, content: Uint8Array, recordClass = "general"): Promise<string> {
  const id = await vault.beginUpload({ size: content.length, recordClass });
  await vault.append(id, 0, content);
  await vault.labelUpload(id, { file: { name, modifiedAt: "2026-05-03T10:00:00.000Z" } });
  return id;
}

const hashOf = (content: Uint8Array): string => encodeHex(sha256(content));

async function store(vault: VaultClient, name: string, content: Uint8Array, video?: Uint8Array): Promise<VaultObject> {
  const id = await upload(vault, name, content);
  return vault.storeUpload(id, { sha256: hashOf(content), ...(video && { recording: hashOf(video) }) });
}

test("a creator stores without a key; custody names them, and the log names neither them nor the file", async (t) => {
  const { server, creator, custodian } = await startOffice(t);
  const content = randomContent(100);
  const { id, subject } = await store(creator, "Jane Roe.jpg", content);
  assert.deepEqual(Buffer.concat(await Array.fromAsync(await custodian.read(id, "a test"))), Buffer.from(content));
  assert.equal((await custodian.custody(id)).events[0]?.who, "creator (token)");
  assert.match(subject, /^upload\/file-[0-9a-f]{16}\.jpg$/);
  const { entries } = await createNotaryClient({ url: server.url }).find({
    digest: sha256(content),
    issuer: storedFileIssuer,
  });
  assert.equal(entries[0]?.issuer, storedFileIssuer);
});

test("storing neither certifies a file, nor takes the place of whoever certifies it later", async (t) => {
  const { server, creator } = await startOffice(t);
  const content = randomContent(100);
  const verify = async () => (await server.ask("POST", "/v1/verify", { body: { sha256: hashOf(content) } })).json();
  await store(creator, "deed.pdf", content);
  assert.partialDeepStrictEqual(await verify(), { verdict: "not_found" });
  const token = await server.tokenFor("Permits", "issuer");
  await server.ask("POST", "/v1/notarize", { token, body: { sha256: hashOf(content) } });
  assert.partialDeepStrictEqual(await verify(), { verdict: "verified", issuedBy: { name: "Permits" } });
  const namesake = await server.ask("POST", "/v1/tokens", { body: { name: storedFileIssuer, roles: ["issuer"] } });
  assert.equal(namesake.status, 400);
});

test("only a creator's or custodian's own, whole, named and unchanged upload is stored", async (t) => {
  const { server, as, creator, custodian } = await startOffice(t);
  const content = randomContent(100);
  const file = { sha256: hashOf(content) };
  await assert.rejects(store(await as("device"), "a.mp4", content), { code: "POLICY_FORBIDDEN" });
  const id = await upload(creator, "a.mp4", content);
  await assert.rejects(custodian.storeUpload(id, file), { code: "NOT_FOUND" });
  await assert.rejects(creator.storeUpload(id, { sha256: "0".repeat(64) }), { code: "VERIFY_DIGEST" });
  const unnamedId = await creator.beginUpload({ size: content.length });
  await assert.rejects(creator.storeUpload(unnamedId, file), { code: "CONFLICT_UPLOAD" });
  await creator.append(unnamedId, 0, content);
  await assert.rejects(creator.storeUpload(unnamedId, file), { code: "MALFORMED_REQUEST" });
  assert.deepEqual((await createNotaryClient({ url: server.url }).find({ issuer: storedFileIssuer })).entries, []);
});

test("a file that is sent again is stored once, unless its first copy may be gone sooner", async (t) => {
  const { server, creator, custodian } = await startOffice(t);
  const content = randomContent(100);
  const first = await store(creator, "a.jpg", content);
  await custodian.hold(first.id, "suit 7", "a test");
  const repeated = await store(creator, "a.jpg", content);
  assert.equal(repeated.id, first.id);
  assert.deepEqual(repeated.holds, [], "a creator learns of no hold");
  await custodian.release(first.id, "suit 7", "a test");
  await custodian.erase(first.id, "order 1", "a test");
  const second = await store(creator, "a.jpg", content);
  assert.notEqual(second.id, first.id);
  await custodian.approveDisposal(second.id, "a test");
  assert.notEqual((await store(creator, "a.jpg", content)).id, second.id);
  await createVaultClient({ url: server.url, token: server.token }).setRecordClass({
    name: "felony",
    retention: "forever",
  });
  const id = await upload(creator, "a.jpg", content, "felony");
  assert.equal((await creator.storeUpload(id, { sha256: hashOf(content) })).recordClass, "felony");
});

test("a sidecar joins only the recording that the same person sent it with", async (t) => {
  const { creator, custodian } = await startOffice(t);
  const video = randomContent(100);
  const recording = await store(custodian, "DJI_0001.MP4", video);
  await store(custodian, "DJI_0001.SRT", sampleSubtitles(1), video);
  const separate = [
    await store(custodian, "DJI_0001.JPG", randomContent(10), video),
    await store(custodian, "DJI_0001.GPX", sampleSubtitles(2)),
    await store(creator, "DJI_0001.XML", sampleSubtitles(3), video),
    await store(custodian, "DJI_0001.VTT", randomContent(10), video),
  ];
  const { objects } = await custodian.find({ withoutParts: true });
  assert.deepEqual(new Set(objects.map(({ id }) => id)), new Set([recording, ...separate].map(({ id }) => id)));
});

test("a search by content finds a stored file in the vault, and not in the log", async (t) => {
  const { server, creator, custodian } = await startOffice(t);
  const content = randomContent(100);
  const { id } = await store(creator, "forgery.txt", content);
  assert.deepEqual((await createNotaryClient({ url: server.url }).find({ digest: sha256(content) })).entries, []);
  assert.equal((await custodian.find({ hash: sha256(content) })).objects[0]?.id, id);
});

test("a stored file's proof puts nothing in force, and hides no revocation or broken seal", async (t) => {
  const { server, creator } = await startOffice(t);
  const context = {
    trust: await server.notary.ownTrust(),
    pins: { list: () => [], add() {} },
    reach: () => reachNotary({ url: server.url }),
  };
  async function judgeStored(content: Uint8Array, isInPackage = false) {
    const { entryIndex } = await store(creator, "exhibit.pdf", content);
    const proof = await createNotaryClient({ url: server.url }).proofFile(entryIndex);
    return judgeContent(
      { digest: sha256(content), content: contentOf(content), proof, isInPackage: () => isInPackage },
      context,
    );
  }
  const onlyStored = { verdict: "verified", standing: { state: "unknown", cause: "stored" } };
  assert.partialDeepStrictEqual(await judgeStored(randomContent(100)), onlyStored);

  const token = await server.tokenFor("Permits", "issuer");
  const post = async (path: string, body: object) => (await server.ask("POST", path, { token, body })).json();
  const permit = randomContent(100);
  const { entry } = (await post("/v1/notarize", { sha256: hashOf(permit) })) as { entry: number };
  await post("/v1/revoke", { entry, reason: "a mistake" });
  assert.equal((await judgeStored(permit)).verdict, "revoked");
  assert.partialDeepStrictEqual(await judgeStored(permit, true), onlyStored);

  const { pdf } = (await post("/v1/seal", { pdf: Buffer.from(testPdf("A permit")).toString("base64") })) as {
    pdf: string;
  };
  const forgery = Buffer.from(pdf, "base64").fill("0", 7, 8);
  assert.equal((await judgeStored(forgery)).outcome, "altered");
  assert.partialDeepStrictEqual(await judgeStored(forgery, true), onlyStored);
});

test("a file that was only stored is not certified by filing it as a signed file's redacted copy", async (t) => {
  const { server, custodian } = await startOffice(t);
  const [permit, deed] = [await server.store(randomContent(100)), await server.store(randomContent(100))];
  const edited = randomContent(90);
  const context = {
    trust: await server.notary.ownTrust(),
    pins: { list: () => [], add() {} },
    reach: () => reachNotary({ url: server.url }),
  };
  const exhibit = { digest: sha256(edited), content: contentOf(edited) };
  let file = (await store(custodian, "forgery.txt", edited)).id;
  // The second round files the first one's copy, which the notary has signed.
  for (const original of [permit, deed]) {
    file = await custodian.fileRedactedCopy(original.id, { file, reason: "victim", purpose: "a test" });
    const proof = await server.notary.proofFile((await custodian.object(file)).entryIndex);
    const { standing } = await judgeContent({ ...exhibit, proof }, context);
    assert.deepEqual(standing, { state: "unknown", cause: "stored" });
    assert.equal((await judgeContent(exhibit, context)).verdict, "not_found");
  }
});

test("a copy that was filed too early is filed anew once its file is certified", async (t) => {
  const { server, custodian } = await startOffice(t);
  const original = await server.store(randomContent(100));
  const edited = randomContent(90);
  const fileCopy = ({ id: file }: { id: string }) =>
    custodian.fileRedactedCopy(original.id, { file, reason: "victim", purpose: "a test" });
  const stored = await store(custodian, "edited.txt", edited);
  const early = await fileCopy(stored);
  const certified = await server.store(edited);
  const copy = await fileCopy(certified);
  const proof = await server.notary.proofFile((await custodian.object(copy)).entryIndex);
  assert.equal(isOnlyStored(parseProofFile(proof).statement), false);
  assert.deepEqual([await fileCopy(stored), await fileCopy(certified)], [early, copy]);
});

test("a redacted copy claims no more than its stored original", async (t) => {
  const { server, custodian } = await startOffice(t);
  const edited = randomContent(90);
  const original = await store(custodian, "forgery.txt", randomContent(100));
  const { id: file } = await store(custodian, "edited.txt", edited);
  const copy = await custodian.object(
    await custodian.fileRedactedCopy(original.id, { file, reason: "victim", purpose: "a test" }),
  );
  const context = {
    trust: await server.notary.ownTrust(),
    pins: { list: () => [], add() {} },
    reach: () => reachNotary({ url: server.url }),
  };
  const exhibit = { digest: sha256(edited), content: contentOf(edited) };
  const proof = await server.notary.proofFile(copy.entryIndex);
  assert.partialDeepStrictEqual(await judgeContent({ ...exhibit, proof }, context), {
    verdict: "verified",
    standing: { state: "unknown", cause: "stored" },
  });
  assert.equal((await judgeContent(exhibit, context)).verdict, "not_found");
});

test("anyone who stores learns that content was erased, but a device does not, and only the uploader gets the id", async (t) => {
  const { as, creator, custodian } = await startOffice(t);
  const [device, content] = [await as("device"), randomContent(20)];
  const askAll = () =>
    Array.fromAsync([creator, custodian, device], (vault) => vault.findEarlierUploads(hashOf(content)));
  const [unknown, erased] = [false, true].map((isErased) => ({ objects: [], isErased }));

  const { id, entryIndex, recordClass } = await store(creator, "statement.txt", content);
  assert.deepEqual(await askAll(), [{ objects: [{ id, entryIndex, recordClass }], isErased: false }, unknown, unknown]);
  await custodian.erase(id, "Order 12", "expunged");
  assert.deepEqual(await askAll(), [erased, erased, unknown]);
  await store(creator, "statement.txt", content);
  assert.equal((await custodian.findEarlierUploads(hashOf(content))).isErased, false);
});
