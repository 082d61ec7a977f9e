/** What content carries is judged too: the seals inside a PDF, and the holder's signature on a credential. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import {
  encodeBase64Url,
  encodeCoseKey,
  encodeProofFile,
  encodeUtf8,
  parseProofFile,
  type Signer,
  sealPdf,
  sha256,
  withTreeEvidence,
} from "@attestry/core";
import { createNotaryClient, createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { type Exhibit, judgeContent, reachNotary } from "@attestry/core/client/judge";
import {
  credentialContentType,
  discloseOnly,
  issueCredential,
  readCredential,
  signedPart,
} from "@attestry/core/credential";
import { contentOf } from "@attestry/core/internal/judge";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { good, head, kept } from "../../../core/test-kit/redacted.ts";
import { type RecordOptions, register, relationTo } from "../../../portal/test-kit/records.ts";
import { createIssuer, startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { stamped } from "../../test-kit/exhibits.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";

async function start(t: TestContext) {
  const server = await startTestServer(t);
  const context = {
    trust: trustIn(server.notary),
    pins: { list: () => [], add() {} },
    reach: () => reachNotary({ url: server.url }),
  };
  return {
    server,
    judge(given: Uint8Array | string, more: Exhibit = {}) {
      const bytes = typeof given === "string" ? encodeUtf8(given) : given;
      return judgeContent({ digest: sha256(bytes), content: contentOf(bytes), ...more }, context);
    },
    async seal(content: Uint8Array, claims: RecordOptions["claims"] = {}) {
      const record = await register(server, { content, claims });
      return { ...record, pdf: sealPdf(content, record.proof.buffer) };
    },
  };
}

test("a revoked deed stays revoked under any number of stamps, sealed or with a proof beside them", async (t) => {
  const { server, judge, seal } = await start(t);
  const original = testPdf("deed");
  const deed = await seal(original, { subject: "R-1" });
  const filed = await seal(stamped(deed.pdf), { subject: "filing" });
  const again = await seal(stamped(filed.pdf), { subject: "appeal" });
  const before = await judge(again.pdf);
  assert.equal(before.verdict, "verified");
  assert.deepEqual(
    before.seals?.map(({ report }) => report?.statement?.subject),
    ["filing", "R-1"],
  );
  const { proof } = await register(server, { content: deed.pdf });
  assert.equal((await judge(deed.pdf, { proof: proof.buffer })).seals, undefined, "nothing was added to it");
  await register(server, {
    content: original,
    claims: { subject: "R-1", relation: relationTo(deed, "revokes", "void") },
  });
  for (const answer of [
    await judge(again.pdf),
    await judge(filed.file.buffer, { proof: filed.proof.buffer }),
    await judge(filed.file.buffer),
  ])
    assert.deepEqual([answer.verdict, answer.report?.statement?.subject], ["revoked", "R-1"]);

  const home = temporaryHome(t);
  writeFileSync(join(home, "filed.pdf"), stamped(deed.pdf));
  writeFileSync(join(home, "filed.pdf.proof"), filed.proof.buffer);
  const piped = await run(["verify", "-", "--server", server.url], { home, input: again.pdf });
  assert.match(piped.stdout, /REVOKED/);
  const sealed = await run(["seal", "filed.pdf", "--server", server.url], { home });
  assert.match(sealed.stderr, /will not verify\. This PDF contains the sealed record R-1\..*revoked.*void/);
  assert.deepEqual(new Uint8Array(readFileSync(join(home, "filed.sealed.pdf"))), filed.pdf);
});

test("an amendment may contain the document that it replaces, and a stamp may not", async (t) => {
  const { judge, seal } = await start(t);
  const deed = await seal(testPdf("deed"));
  const amended = await seal(stamped(deed.pdf), { relation: relationTo(deed, "supersedes", "amended") });
  assert.equal((await judge(amended.pdf)).verdict, "verified");
  assert.equal((await judge((await seal(stamped(amended.pdf))).pdf)).verdict, "verified");
  assert.equal((await judge((await seal(stamped(stamped(deed.pdf)))).pdf)).verdict, "superseded");
});

test("seals that are too many to check are not passed over", async (t) => {
  const { judge, seal } = await start(t);
  const deed = await seal(testPdf("deed"));
  const closing = /%Attestry-Seal.*$/s.exec(Buffer.from(deed.pdf).toString("latin1"))?.[0] ?? "";
  const decoys = new Uint8Array(Buffer.concat([deed.pdf, encodeUtf8(closing.repeat(16))]));
  assert.equal((await judge((await seal(stamped(decoys))).pdf)).verdict, "incomplete");
});

test("offline, a stamped deed is current only as far as the deed is", async (t) => {
  const { server, seal } = await start(t);
  const notary = createNotaryClient({ url: server.url });
  const refreshed = async ({ index, file, proof }: Awaited<ReturnType<typeof seal>>) => {
    const status = await notary.statusProof(index, 0);
    return sealPdf(
      file.buffer,
      withParts(proof.buffer, { evidence: { ...parseProofFile(proof.buffer).evidence, status } }),
    );
  };
  const judge = async (pdf: Uint8Array, maxStatusAge?: number) => {
    const context = { trust: { ...trustIn(server.notary), maxStatusAge }, pins: { list: () => [], add() {} } };
    const { verdict, report } = await judgeContent({ digest: sha256(pdf), content: contentOf(pdf) }, context);
    return [verdict, report?.currentAsOf !== undefined];
  };
  const deed = await seal(testPdf("deed"));
  const filed = await refreshed(await seal(stamped(deed.pdf)));
  assert.deepEqual(await judge(filed), ["verified", false]);
  assert.deepEqual(await judge(filed, 3600), ["incomplete", false]);
  assert.deepEqual(await judge(await refreshed(await seal(stamped(await refreshed(deed)))), 3600), ["verified", true]);
});

function withParts(proof: Uint8Array, parts: object): Uint8Array {
  const parsed = parseProofFile(proof);
  return encodeProofFile({ ...parsed, receipts: parsed.receipts.map((one) => withTreeEvidence(one, {})), ...parts });
}

test("a stolen camera's recording does not verify once somebody else has redacted it", async (t) => {
  const { server, judge } = await start(t);
  const camera = createIssuer();
  const { id } = await server.notary.issuers.addKey(camera.signer.publicKey);
  const recorded = await register(server, { issuer: camera, claims: { recording: head } });
  const source = { bytes: withParts(recorded.proof.buffer, { recording: kept }) };
  const proof = withParts((await register(server, { content: good })).proof.buffer, { source });
  assert.equal((await judge(good, { proof })).verdict, "verified");
  await server.notary.issuers.revoke(id, "stolen", Math.floor(Date.now() / 1000) - 3600);
  const { verdict, report, ended } = await judge(good, { proof });
  assert.deepEqual([verdict, report?.source?.verdict, ended?.reason], ["issuer_revoked", "issuer_revoked", "stolen"]);
});

async function present(text: string, signer: Signer, claims: object = {}, typ = "kb+jwt"): Promise<string> {
  const hash = encodeBase64Url(sha256(encodeUtf8(text)));
  const parts = [
    { typ, alg: "ES256" },
    { iat: 1, nonce: "n1", aud: "bank", sd_hash: hash, ...claims },
  ];
  const signed = parts.map((part) => encodeBase64Url(encodeUtf8(JSON.stringify(part)))).join(".");
  return `${text}${signed}.${encodeBase64Url(await signer.sign(encodeUtf8(signed)))}`;
}

test("a credential verifies only as the register issued it, and as its holder presents it", async (t) => {
  const { server, judge } = await start(t);
  const client = { url: server.url, token: server.token };
  const fields = { name: "Ana Díaz", "date-of-birth": "2020-03-04" };
  await createRegisterClient(client).importRecords("births", { records: [{ number: "B1", holders: [], fields }] });
  const [holder, stranger] = [createIssuer().signer, createIssuer().signer];
  const issue = async (request: object) =>
    (await createRegisterDataClient(client).credential("births", "B1", request)).credential;
  const [bound, free] = [await issue({ holderKey: encodeBase64Url(encodeCoseKey(holder.publicKey)) }), await issue({})];
  const presented = await present(bound, holder);
  const forged = await issueCredential(await readCredential(free), server.issuer.signer);
  await register(server, { content: signedPart(forged), claims: { contentType: credentialContentType } });
  const unsigned = free.replace(/\.[\w-]+~/, ".AAAA~");
  const whole = async (text: string) => ({
    proof: (await register(server, { content: encodeUtf8(text) })).proof.buffer,
  });
  const asked = { nonce: "n1", audience: "bank" };
  const cases: [why: string, text: string, more: Exhibit, verdict: string, binding?: string][] = [
    ["issued to no key", free, {}, "verified", "none"],
    ["without its holder's signature", bound, {}, "verified", "not_shown"],
    ["with it", presented, {}, "verified", "shown"],
    ["with it, as asked", presented, asked, "verified", "fresh"],
    ["without it, although asked", bound, asked, "incomplete", "not_shown"],
    ["issued to no key, although asked", free, asked, "incomplete", "none"],
    ["no credential, although asked", "text", { ...asked, ...(await whole("text")) }, "incomplete"],
    ["by a stranger", await present(bound, stranger), {}, "invalid"],
    ["by a stranger, issued to no key", await present(free, stranger), {}, "invalid"],
    ["with another kind of token", await present(bound, holder, {}, "JWT"), {}, "invalid"],
    ["for another nonce", presented, { nonce: "n2" }, "invalid"],
    ["for another audience", presented, { audience: "shop" }, "invalid"],
    [
      "with parts taken out since",
      (await discloseOnly(presented, ["name"])) + presented.slice(bound.length),
      {},
      "invalid",
    ],
    ["forged, and registered under a free subject", forged, {}, "untrusted"],
    ["forged, and registered as a whole", forged, await whole(forged), "untrusted"],
    ["without a signature, and registered as a whole", unsigned, await whole(unsigned), "invalid"],
    ["genuine, and registered as a whole", free, await whole(free), "verified", "none"],
  ];
  for (const [why, text, more, verdict, binding] of cases) {
    const answer = await judge(text, more);
    assert.deepEqual(
      [answer.verdict, answer.report?.verdict, answer.credential?.binding],
      [verdict, verdict, binding],
      why,
    );
  }
});
