// A program with the role issuer notarizes and stores a file in one request, or after a resumable upload.
import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { decodeBase64, encodeBase64, encodeHex, parseProofFile, sha256 } from "@attestry/core";
import {
  createFileClient,
  createNotaryClient,
  createVaultClient,
  type NewFile,
  type StoredFile,
} from "@attestry/core/client";
import { testPdf } from "../../../../../core/test-kit/pdf.ts";
import { postgresForTests } from "../../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { codeOf, randomContent, startVaultServer, type VaultServer } from "../../../../test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../test-kit/notary.ts";

const postgres = postgresForTests();
const reason = "corrected";
const hashOf = (content: Uint8Array): string => encodeHex(sha256(content));
const idsOf = ({ entry, object }: StoredFile): string => `${entry} ${object.id}`;

function connect(server: VaultServer, token: string) {
  const files = createFileClient({ url: server.url, token });
  const uploads = createVaultClient({ url: server.url, token });
  async function upload(content: Uint8Array): Promise<string> {
    const id = await uploads.beginUpload({ size: content.length });
    await uploads.append(id, 0, content);
    return id;
  }
  return {
    token,
    files,
    upload,
    post: (path: string, body: object) => server.ask("POST", path, { token, body }),
    "one request": (content: Uint8Array, file?: NewFile) => files.notarize(content, file),
    "an upload": async (content: Uint8Array, file?: NewFile) =>
      files.notarizeUpload(await upload(content), { ...file, sha256: hashOf(content) }),
  };
}

async function startOffice(t: TestContext, options: Parameters<typeof startVaultServer>[1] = {}) {
  const server = await startVaultServer(t, options);
  const vault = createVaultClient({ url: server.url, token: server.token });
  await vault.setRecordClass({ name: "brief", retention: 0 });
  /** How many entries and objects have that content. */
  async function count(content: Uint8Array): Promise<number[]> {
    const { entries } = await createNotaryClient({ url: server.url }).find({ digest: sha256(content) });
    const { objects } = await vault.find({ hash: sha256(content), state: "whole" });
    return [entries.filter(({ relation }) => relation?.kind !== "revokes").length, objects.length];
  }
  const addProgram = async (name: string) => connect(server, await server.tokenFor(name, "issuer"));
  return { server, vault, count, addProgram, permits: await addProgram("Permits") };
}

for (const way of ["one request", "an upload"] as const) {
  test(`with ${way}, a file is stored once, under the record that its caller names`, async (t) => {
    const { count, permits, addProgram } = await startOffice(t);
    const form = randomContent(100);
    const file = { subject: "PERMIT-500", recordClass: "brief" };
    const { entry } = await (
      await permits.post("/v1/notarize", { sha256: hashOf(form), subject: "PERMIT-500" })
    ).json();
    await (await addProgram("Court"))[way](form, { subject: "CR-2027-88" });

    const results = await Promise.all([1, 2, 3].map(() => permits[way](form, file)));
    const stored = await permits[way](form, file);
    assert.deepEqual(new Set(results.map(idsOf)), new Set([idsOf(stored)]));
    assert.partialDeepStrictEqual(stored, { entry, object: { ...file, hash: hashOf(form), entryIndex: entry } });
    assert.equal(parseProofFile(decodeBase64(stored.proof)).statement.issuer, "Permits");

    assert.equal((await permits[way](form, { subject: "PERMIT-501" })).object.subject, "PERMIT-501");
    await assert.rejects(permits[way](form, { ...file, recordClass: "general" }), { code: "CONFLICT_EXISTS" });
    assert.deepEqual(await count(form), [3, 3]);
  });

  test(`with ${way}, a replacement keeps the number and the class, and a refusal leaves nothing`, async (t) => {
    const { count, permits, addProgram } = await startOffice(t);
    const [first, second, third] = [randomContent(10), randomContent(20), randomContent(30)];
    const { entry: supersedes } = await permits[way](first, { subject: "17", recordClass: "brief" });
    const refusals: [NewFile, string][] = [
      [{ subject: "17" }, "POLICY_NUMBER_TAKEN"],
      [{ recordClass: "unknown" }, "MALFORMED_REQUEST"],
      [{ purpose: "two\nlines" }, "MALFORMED_REQUEST"],
      [{ supersedes }, "MALFORMED_REQUEST"],
      [{ reason }, "MALFORMED_REQUEST"],
      [{ supersedes, reason, subject: "18" }, "CONFLICT_EXISTS"],
      [{ supersedes: 10_000, reason }, "NOT_FOUND"],
    ];
    for (const [file, code] of refusals) await assert.rejects(permits[way](second, file), { code });
    await assert.rejects((await addProgram("Court"))[way](second, { supersedes, reason }), {
      code: "POLICY_FORBIDDEN",
    });
    assert.deepEqual(await count(second), [0, 0]);

    const replacement = await permits[way](second, { supersedes, reason });
    assert.partialDeepStrictEqual(replacement.object, { subject: "17", recordClass: "brief" });
    assert.equal(idsOf(await permits[way](second, { supersedes, reason })), idsOf(replacement));
    await assert.rejects(permits[way](third, { supersedes, reason }), { code: "CONFLICT_EXISTS" });
    await assert.rejects(permits[way](first, { subject: "17" }), { code: "POLICY_WITHDRAWN" });
    assert.deepEqual(await Array.fromAsync([first, second, third], count), [
      [1, 1],
      [1, 1],
      [0, 0],
    ]);
    await permits[way](third, { subject: "17", addPage: true });

    await permits.post("/v1/revoke", { entry: replacement.entry, reason });
    await assert.rejects(permits[way](second, { supersedes, reason }), { code: "POLICY_WITHDRAWN" });
  });

  test(`with ${way}, a replacement that is stored later keeps the class`, async (t) => {
    const { permits } = await startOffice(t);
    const second = randomContent(20);
    const { entry } = await permits[way](randomContent(10), { subject: "17", recordClass: "brief" });
    await permits.post("/v1/supersede", { entry, reason, sha256: hashOf(second) });
    assert.equal((await permits[way](second, { subject: "17" })).object.recordClass, "brief");
  });

  test(`with ${way}, blanks make no other record number`, async (t) => {
    const { permits } = await startOffice(t);
    const { entry, object } = await permits[way](randomContent(10), { subject: " SP-1" });
    assert.equal(object.subject, "SP-1");
    await assert.rejects(permits[way](randomContent(11), { subject: "SP\u20111 " }), { code: "POLICY_NUMBER_TAKEN" });
    await assert.rejects(permits[way](randomContent(11), { subject: " " }), { code: "MALFORMED_REQUEST" });
    await permits[way](randomContent(11), { subject: "SP-1 ", supersedes: entry, reason });
  });

  test(`with ${way}, revoked or erased content comes back only with revive`, async (t) => {
    const { vault, count, permits } = await startOffice(t);
    const content = randomContent(10);
    const file = { subject: "17", recordClass: "brief" };
    const { object } = await permits[way](content, file);
    await vault.erase(object.id, "order 1", "a test");
    await assert.rejects(permits[way](content, file), { code: "POLICY_ERASED" });
    await assert.rejects(permits[way](content, { subject: "18" }), { code: "POLICY_ERASED" });
    assert.deepEqual(await count(content), [1, 0]);

    const { entry } = await permits[way](content, { ...file, revive: true });
    await permits.post("/v1/revoke", { entry, reason });
    await assert.rejects(permits[way](content, file), { code: "POLICY_WITHDRAWN" });
    assert.deepEqual(await count(content), [1, 1]);

    const revived = await permits[way](content, { ...file, revive: true });
    assert.equal(idsOf(await permits[way](content, { ...file, revive: true })), idsOf(revived));
    assert.equal((await permits.files.download(revived.entry)).entryStatus, "in_force");
  });
}

test("blanks make no other record number for a hash, a batch or a PDF", async (t) => {
  const { permits } = await startOffice(t);
  await permits.files.notarize(randomContent(10), { subject: "SP-1" });
  const file = { sha256: hashOf(randomContent(11)), subject: "SP-1 " };
  const pdf = encodeBase64(testPdf("Permit"));
  for (const [subject, code] of Object.entries({ "SP-1 ": "POLICY_NUMBER_TAKEN", "\u00a0": "MALFORMED_STATEMENT" })) {
    assert.equal(await codeOf(await permits.post("/v1/notarize", { ...file, subject })), code);
    assert.equal(await codeOf(await permits.post("/v1/seal", { pdf, subject })), code);
    const { results } = await (await permits.post("/v1/notarize/batch", { files: [{ ...file, subject }] })).json();
    assert.equal(results[0].error?.code, code);
  }
});

test("the refusal of a flag says which values it takes", async (t) => {
  const { server, permits } = await startOffice(t);
  const response = await server.ask("POST", "/v1/files?revive=yes", { token: permits.token, body: randomContent(5) });
  assert.equal((await response.json()).detail, '"revive" in the query takes true or false.');
});

test("the last request of an upload is safe to repeat, and can follow a refusal", async (t) => {
  const { permits, addProgram } = await startOffice(t);
  const content = randomContent(10);
  const file = { sha256: hashOf(content), subject: "17" };
  for (const id of [await permits.upload(content), await permits.upload(content)]) {
    await assert.rejects(permits.files.notarizeUpload(id, { sha256: "0".repeat(64) }), { code: "VERIFY_DIGEST" });
    const stored = await permits.files.notarizeUpload(id, file);
    assert.equal(idsOf(await permits.files.notarizeUpload(id, file)), idsOf(stored));
  }
  const court = await addProgram("Court");
  await assert.rejects(court.files.notarizeUpload(await permits.upload(content), file), { code: "NOT_FOUND" });
});

test("a body that is cut off, empty, a form or another key's leaves nothing behind", async (t) => {
  const { server, permits } = await startOffice(t);
  const { token } = permits;
  const post = (body: Uint8Array, headers = {}) => server.ask("POST", "/v1/files", { token, body, headers });
  const keyed = { "idempotency-key": "order 17" };
  assert.equal((await post(randomContent(5), keyed)).status, 200);
  const size = server.notary.status.head.size;

  assert.equal(await codeOf(await post(randomContent(5), keyed)), "CONFLICT_EXISTS");
  assert.equal((await post(new Uint8Array())).status, 400);
  for (const type of ["application/x-www-form-urlencoded", "multipart/form-data; boundary=x"])
    assert.equal((await post(randomContent(5), { "content-type": type })).status, 400);

  using catalogue = new DatabaseSync(join(server.data, "vault.db"), { readOnly: true, timeout: 60_000 });
  const countUploads = (): number => catalogue.prepare("select id from vault_upload").all().length;
  assert.equal(countUploads(), 0);
  for (const length of [{ "content-length": 100 }, {}]) {
    const headers = { authorization: `Bearer ${token}`, ...length };
    const cutOff = request(`${server.url}/v1/files`, { method: "POST", headers });
    cutOff.write(randomContent(50));
    await waitUntil(() => countUploads() === 1);
    await once(cutOff.destroy(), "error");
    await waitUntil(() => countUploads() === 0);
  }

  assert.equal(server.notary.status.head.size, size);
  assert.equal((await permits.files.notarize(new Uint8Array())).object.size, 0);
});

test("a download says whether the entry is in force, and a program gets only its own files", async (t) => {
  const { server, vault, permits, addProgram } = await startOffice(t);
  const content = randomContent(10);
  const { entry, object } = await permits.files.notarize(content, { subject: "17" });
  const readStatuses = () =>
    Array.fromAsync(
      [
        server.ask("GET", `/v1/files/${entry}`, { token: permits.token }),
        server.ask("GET", `/v1/files/${entry}`, { headers: { range: "bytes=2-" } }),
        server.ask("GET", `/v1/objects/${object.id}/content`),
        server.ask("POST", `/v1/objects/${object.id}/export`, { body: { purpose: "a test" } }),
      ],
      ({ headers }) => headers.get("attestry-entry-status"),
    );
  assert.deepEqual(await readStatuses(), Array(4).fill("in_force"));
  await permits.post("/v1/revoke", { entry, reason });
  assert.deepEqual(await readStatuses(), Array(4).fill("revoked"));
  assert.ok(
    (await vault.custody(object.id)).events.some(({ action, who }) => action === "read" && /Permits/.test(who)),
  );

  // The hash and the record number are public, so anybody can notarize them.
  const court = await addProgram("Court");
  const copied = await (await court.post("/v1/notarize", { sha256: hashOf(content), subject: "17" })).json();
  for (const index of [entry, copied.entry]) await assert.rejects(court.files.download(index), { code: "NOT_FOUND" });
  assert.equal((await server.ask("GET", `/v1/objects/${object.id}`, { token: court.token })).status, 403);
});

test("two servers on one database make one entry and one object", { skip: postgres.skip ?? false }, async (t) => {
  const options = { database: await (await postgres.server()).createDatabase(), data: temporaryFolder(t) };
  await (await startVaultServer(t, options)).close();
  const secondFolder = temporaryFolder(t);
  cpSync(options.data, secondFolder, { recursive: true });
  const { count, permits } = await startOffice(t, options);
  const programs = [permits, connect(await startVaultServer(t, { ...options, data: secondFolder }), permits.token)];
  async function sendToBoth(file: NewFile): Promise<number> {
    const content = randomContent(10);
    const results = await Promise.all(programs.map(({ files }) => files.notarize(content, file)));
    assert.equal(new Set(results.map(idsOf)).size, 1);
    assert.deepEqual(await count(content), [1, 1]);
    return results[0]?.entry ?? assert.fail();
  }
  for (const subject of ["1", "2", "3", "4", "5"])
    await sendToBoth({ supersedes: await sendToBoth({ subject }), reason });
});
