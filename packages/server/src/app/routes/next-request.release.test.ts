// What one request has changed, the next one shows. These are the routes whose other stories need a browser or the
// command, or look into the data folder. This story uses only HTTP, so `three-notaries.full.test.ts` can run it too.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeBase64, encodeHex, sha256 } from "@attestry/core";
import {
  createAccessClient,
  createDeviceClient,
  createFileClient,
  createNotaryClient,
  createVaultClient,
} from "@attestry/core/client";
import { createRedactionClient } from "@attestry/core/internal/redaction";
import { pause } from "@attestry/core/retry";
import { encodeTimeStampRequest, parseTimeStampResponse } from "@attestry/core/timestamp";
import { ffmpeg, withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { type Discloser, startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { askThrice, contactOf, textOf } from "../../../test-kit/cluster/ask.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";
import { createIssuer, postCose, startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const binary = { "content-type": "application/octet-stream" };

async function testLog(t: TestContext, server: Discloser): Promise<void> {
  const notary = createNotaryClient(contactOf(server));
  const digest = sha256(randomContent(16));
  const before = await notary.status();
  await textOf(server.fetch("/entries", postCose(await server.issuer.statement({ digest, subject: "permit 7" }))));
  const index = before.treeSize;

  await t.test("a new entry is found, and the checkpoint has it", async () => {
    assert.equal((await askThrice(() => notary.entry(index))).hash, encodeHex(digest));
    const checkpoint = await askThrice(() => textOf(server.fetch("/log/checkpoint")));
    assert.equal(checkpoint.split("\n")[1], String(index + 1));
    await textOf(server.ask("POST", "/log/checkpoint", { body: Buffer.from(checkpoint), headers: binary }));
    for (const path of [`/log/consistency/${index + 1}/${index + 1}`, `/v1/entry-states?indexes=${index}`])
      await askThrice(() => textOf(server.fetch(path)));
    await textOf(server.fetch(`/entries/${index}`));
    assert.ok((await notary.statusProof(index)).length > 0);
    assert.match(await textOf(server.fetch(`/v1/entries/${index}/certificate.pdf`)), /^%PDF/);
  });

  await t.test("other content under its number is reported", async () => {
    const files = [{ subject: "permit 7", hash: "0".repeat(64) }];
    const body = { issuer: server.issuer.name, before: index + 1, files };
    assert.match(await textOf(server.ask("POST", "/v1/other-content", { body })), new RegExp(encodeHex(digest)));
  });

  await t.test("the office has one time stamp authority, and one set of keys", async () => {
    for (const path of ["/tsa/certificates", "/v1/trust-sources", "/v1/anchors", "/.well-known/jwt-vc-issuer"])
      await askThrice(() => textOf(server.fetch(path)));
    await askThrice(() => textOf(server.fetch("/wallet/root")));
    await textOf(server.fetch("/tsa/crl"));
    const body = encodeTimeStampRequest({ imprint: { algorithm: "SHA-256", digest }, nonce: randomContent(8) });
    const stamp = await server.ask("POST", "/tsa", {
      body,
      headers: { "content-type": "application/timestamp-query" },
    });
    assert.ok(parseTimeStampResponse(await stamp.bytes()).token.length > 0);
  });

  await t.test("each notary tells of its own health", async () => {
    for (const path of ["/healthz", "/readyz", "/metrics", "/v1/history?span=day", "/"])
      await textOf(server.fetch(path));
  });
}

async function testAdministration(t: TestContext, server: Discloser): Promise<void> {
  const access = createAccessClient(contactOf(server));

  await t.test("a new token is listed", async () => {
    const { id } = await access.addToken({ name: "script", roles: ["reader"] });
    assert.ok(await askThrice(async () => (await access.listTokens()).some((token) => token.id === id)));
  });

  await t.test("a session is listed until it is ended", async () => {
    await server.fetch(await access.makePortalLink(), { redirect: "manual" });
    const [session = assert.fail()] = await askThrice(access.listSessions);
    await access.endSession(session.id);
    assert.deepEqual(await askThrice(access.listSessions), []);
  });

  await t.test("a device's report is listed", async () => {
    const devices = createDeviceClient(contactOf(server));
    const { token } = await devices.enrol((await devices.invite("camera")).code, createIssuer().signer.publicKey);
    const counts = { sources: 1, recording: 1, waiting: 0, waitedFor: 0, uploads: 0, uploadBytes: 0 };
    const report = { time: new Date().toISOString(), problems: ["the lens is covered"], diskFree: 1, diskSize: 2 };
    await createDeviceClient({ url: server.url, token }).report({ ...counts, ...report });
    assert.ok(await askThrice(async () => JSON.stringify(await devices.list()).includes("the lens is covered")));
  });

  await t.test("a test notice leaves, and the checks are listed", async () => {
    assert.partialDeepStrictEqual(await access.sendTestNotice(), [{ channel: "mail" }]);
    assert.ok((await access.checks()).items.length > 0);
  });

  await t.test("the trust file that the checklist has shown can be marked as published", async () => {
    const trustFile = await askThrice(async () => (await access.checklist()).trustFile);
    await access.markTrustPublished(encodeHex(sha256(Buffer.from(trustFile))));
  });

  await t.test("the witness has new keys once they are replaced", async () => {
    const readKeys = () => askThrice(() => textOf(server.fetch("/witness/verifier-keys")));
    const oldKeys = await readKeys();
    await textOf(server.ask("POST", "/v1/witness-keys", { body: {} }));
    assert.notEqual(await readKeys(), oldKeys);
  });

  await t.test("a notary that was not restored has nothing to decide", async () => {
    for (const path of ["/v1/restore", "/v1/restore/numbers"]) await askThrice(() => textOf(server.ask("GET", path)));
  });
}

async function testStoredFiles(t: TestContext, server: Discloser): Promise<void> {
  const vault = createVaultClient(contactOf(server));
  const content = testPdf("Report");
  const hash = encodeHex(sha256(content));
  const token = await server.tokenFor("Reports", "issuer");
  const files = createFileClient({ url: server.url, token });
  const { entry, object } = await files.notarize(content);
  const { id } = object;

  await t.test("a file that is sent again is stored once, and is downloaded by its entry", async () => {
    const uploads = createVaultClient({ url: server.url, token });
    const uploadId = await uploads.beginUpload({ size: content.length });
    await uploads.append(uploadId, 0, content);
    assert.equal(await askThrice(async () => (await files.notarizeUpload(uploadId, { sha256: hash })).object.id), id);
    assert.match(await textOf(server.ask("GET", `/v1/files/${entry}`)), /^%PDF/);
  });

  await t.test("a paper's pages are shown, and a draft of its redaction is kept", async () => {
    const editor = createRedactionClient(contactOf(server), id);
    assert.equal(await editor.countPages("redacting"), 1);
    assert.match(await textOf(server.ask("GET", `/v1/objects/${id}/paper/1?purpose=redacting`)), /PNG/);
    const revision = await editor.saveDraft({ revision: 0, text: "two boxes" });
    assert.deepEqual(await askThrice(editor.readDraft), { revision, text: "two boxes" });
  });

  await t.test("a package that is asked for several times at once is one export", async () => {
    const { key, exhibits, purpose } = wishFor([id]);
    await textOf(server.ask("POST", "/v1/packages/preview", { body: { exhibits } }));
    await Promise.all(Array.from({ length: 3 }, () => server.sender.export({ key, exhibits, purpose })));
    assert.equal((await server.custody(id)).filter((event) => event.startsWith("exported")).length, 1);
  });

  await t.test("a stored file opens after a rotation of the keys", async () => {
    await vault.rotate();
    await waitUntil(async () => (await vault.keys()).rotation.state !== "running");
    const read = async () => Buffer.concat(await Array.fromAsync(await vault.read(id, "checking")));
    assert.deepEqual(await askThrice(read), Buffer.from(content));
  });

  await t.test("a case's new title is found", async () => {
    await vault.addCase(id, "26-1");
    await vault.setCase("26-1", { notes: { title: "State v. Roe" } });
    assert.match(JSON.stringify(await askThrice(() => vault.cases())), /State v\. Roe/);
  });

  await t.test("an upload's label, and the approval of its disposal, are shown", async () => {
    await textOf(server.ask("OPTIONS", "/v1/uploads"));
    const photo = randomContent(10);
    const upload = await vault.beginUpload({ size: photo.length });
    await vault.labelUpload(upload, { file: { name: "scene.jpg" } });
    await vault.append(upload, 0, photo);
    await vault.commit(upload, await server.statementOf(photo), "filing");
    assert.match(JSON.stringify(await askThrice(() => vault.label(upload))), /scene\.jpg/);
    await vault.approveDisposal(upload, "schedule 4");
    assert.notEqual((await askThrice(() => vault.object(upload))).disposalAt, undefined);
  });

  await t.test("a recording has one working copy, and is redacted", { skip: withoutFfmpeg }, async (t) => {
    const path = join(temporaryFolder(t), "talk.flac");
    ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", path);
    const recording = await server.store(readFileSync(path));
    const editor = createRedactionClient(contactOf(server), recording.id);
    assert.equal((await editor.describe()).playsInBrowsers, false);
    const choice = { picture: 0, sound: 1, dropsEarlySound: false };
    const copy = await editor.openWorkingCopy({ choice, purpose: "listening" });
    assert.match(await textOf(server.ask("GET", copy.path)), /ftyp/);
    assert.ok((await copy.readIndex()).peaks.length > 0);
    const recipe = { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }] };
    await vault.redact(recording.id, { recipe, purpose: "discovery" });
  });
}

async function testProgram(t: TestContext, server: Discloser): Promise<void> {
  const token = await server.tokenFor("Permits", "issuer");

  await t.test("a PDF that a program has sealed is verified", async () => {
    const body = { pdf: encodeBase64(testPdf("Permit")) };
    const { pdf } = JSON.parse(await textOf(server.ask("POST", "/v1/seal", { token, body })));
    assert.match(await textOf(server.ask("POST", "/v1/verify/pdf", { token, body: { pdf } })), /"verdict":"verified"/);
  });

  await t.test("a program's webhook is shown until it is ended", async () => {
    // No entry follows, so nothing is sent to the address.
    const url = `${server.url}/no-receiver`;
    const isShown = () =>
      askThrice(async () => (await (await server.ask("GET", "/v1/webhook", { token })).text()).includes(url));
    await textOf(server.ask("POST", "/v1/webhook", { token, body: { url } }));
    assert.equal(await isShown(), true);
    await textOf(server.ask("POST", "/v1/webhook/end", { token, body: {} }));
    assert.equal(await isShown(), false);
  });
}

test("the next request", async (t) => {
  const [data, mail] = [temporaryFolder(t), await startMailServer(t)];
  mail.configure(data);
  const server = await startDiscloser(t, { data, alertNetworks: ["127.0.0.1"] });
  for (const testPart of [testLog, testProgram, testStoredFiles, testAdministration]) await testPart(t, server);
});

test("a backup and its trial are known wherever they were made", async (t) => {
  const backups = { location: join(temporaryFolder(t), "backup"), intervalSeconds: 3600, firstDelaySeconds: 3600 };
  const access = createAccessClient(contactOf(await startTestServer(t, { backups })));
  for (const start of [access.startBackup, access.startRestoreTrial]) {
    await start();
    while ((await access.backups()).running !== undefined) await pause(200);
  }
  const { failure, trial } = await askThrice(access.backups);
  assert.equal(failure, undefined);
  assert.ok(trial !== undefined);
  assert.equal(trial.problem, undefined);
});

test("an audit and its report are known wherever it has run", async (t) => {
  const access = createAccessClient(contactOf(await startTestServer(t)));
  await access.startAudit();
  while ((await access.audit()).running !== undefined) await pause(200);
  assert.equal((await askThrice(async () => (await access.audit()).last))?.findings, 0);
  assert.match(Buffer.from(await access.auditReport()).toString("latin1"), /^%PDF/);
});
