import assert from "node:assert/strict";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  type AttestryError,
  encodeBase64Url,
  encodeProofFile,
  keyThumbprint,
  parseProofFile,
  type StatementClaims,
  sha256,
  signStatement,
  thumbprintUri,
  verify,
} from "@attestry/core";
import { checkNotary, reachNotary } from "@attestry/core/client/judge";
import { scanContentType } from "@attestry/core/row";
import { freeClaims, notarysClaims } from "../../../core/test-kit/owned.ts";
import { createFileSigner } from "../../../platform/src/keys/file-signer.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import {
  claimsOf,
  createIssuer,
  type Issuer,
  postCose,
  refusal,
  startTestServer,
  type TestServer,
  temporaryFolder,
  trustIn,
} from "../../../server/test-kit/notary.ts";
import { loadNotaryIssuer } from "../access/notary-issuer.ts";

const agency = { name: "Kent County" };
const refused = "POLICY_AUTHORITY";
const scan = { subject: "guard:county", contentType: scanContentType };

/** For each statement, the code of its refusal or "admitted". */
async function outcomesOf({ notary }: TestServer, ...statements: Promise<Uint8Array>[]): Promise<string[]> {
  const { outcomes } = await notary.register(await Promise.all(statements));
  return outcomes.map((one) => ("error" in one ? (one.error as AttestryError).code : "admitted"));
}

async function enroll({ notary }: TestServer): Promise<Issuer> {
  const issuer = createIssuer();
  await notary.issuers.addKey(issuer.signer.publicKey);
  return issuer;
}

test("the notary refuses to other keys what it or a guard owns", async (t) => {
  const server = await startTestServer(t, { agency });
  const { issuer, notary } = server;

  await t.test("its subjects, content types and claims, in a batch and alone", async () => {
    const { size } = notary.status.head;
    const statements = notarysClaims.map(issuer.statement);
    assert.deepEqual(new Set(await outcomesOf(server, ...statements)), new Set([refused]));
    const answer = await server.fetch("/entries", postCose((await statements[0]) as Uint8Array));
    assert.equal(answer.status, 403);
    assert.equal(notary.status.head.size, size);
    assert.deepEqual(new Set(await outcomesOf(server, ...freeClaims.map(issuer.statement))), new Set(["admitted"]));
  });

  await t.test("a guard's name is its first issuer's, until that key is revoked", async () => {
    const [first, second] = [await enroll(server), await enroll(server)];
    const values = { subject: "guard:county/0123" };
    const statements = [first, second].flatMap((one) => [one.statement(scan), one.statement(values)]);
    assert.deepEqual(await outcomesOf(server, ...statements), ["admitted", "admitted", refused, refused]);
    const others = ["guard:city", "Guard:county", "deed"].map((subject) => second.statement({ ...scan, subject }));
    assert.deepEqual(await outcomesOf(server, ...others), ["admitted", refused, refused]);
    await notary.issuers.revoke(encodeBase64Url(keyThumbprint(first.signer.publicKey)), "replaced");
    assert.deepEqual(await outcomesOf(server, second.statement(scan), issuer.statement(scan)), ["admitted", refused]);
  });

  await t.test("the agency's name, at enrollment", async () => {
    const { publicKey } = createIssuer().signer;
    for (const name of ["Kent County", "KENT C0UNTY.", "\u041aent County", "\u13e6ent Coun\ua4d4y"])
      await assert.rejects(notary.issuers.addKey(publicKey, name), refusal(refused));
    await notary.issuers.addKey(publicKey, "Kent County Sheriff");
  });
});

test("an existing log: its entries by others are untrusted and named by the audit, and its own keep verifying", async (t) => {
  const data = temporaryFolder(t);
  const before = await startTestServer(t, { data });
  const path = join(data, "keys/custody.pem");
  const own = await loadNotaryIssuer({ notary: before.notary, path, now: () => claimsOf("").issuedAt });
  const [file, about] = [Uint8Array.of(1), { subject: "register:births/S2", contentType: "application/dc+sd-jwt" }];
  const genuine = (await own.register(file, about)).index;
  const [namesake, guard] = [createIssuer(), await enroll(before)];
  await before.notary.issuers.addKey(namesake.signer.publicKey, agency.name);
  // As earlier versions admitted them.
  const earlier = [guard.statement(scan), ...[{ ...about, digest: sha256(file) }, scan].map(before.issuer.statement)];
  const { outcomes } = await before.notary.register(await Promise.all(earlier), { isSignedHere: true });
  const [, forged, secondGuard] = outcomes.map((one) => ("index" in one ? one.index : -1)) as [number, number, number];
  await before.close();
  const replaced = join(temporaryFolder(t), "replaced.pem");
  renameSync(path, replaced);

  const server = await startTestServer(t, { data, agency });
  const { notary } = server;
  const signer = await createFileSigner(replaced);
  const byReplaced = (claims: Partial<StatementClaims>): Promise<Uint8Array> =>
    signStatement(claimsOf(thumbprintUri(keyThumbprint(signer.publicKey)), claims), signer);
  const statements = [byReplaced(about), byReplaced({}), namesake.statement({ issuer: agency.name })];
  assert.deepEqual(await outcomesOf(server, ...statements), [refused, refused, refused]);
  const scans = [server.issuer, guard, before.issuer].map((one) => one.statement(scan));
  assert.deepEqual(await outcomesOf(server, ...scans), [refused, "admitted", "admitted"]);

  const question = { digest: sha256(file), trust: trustIn(notary) };
  const offline = await verify({ ...question, proof: await notary.proofFile(genuine) });
  assert.match(offline.summary, /^Issued by Kent County\. /);
  const pins = { list: () => [], add: () => {} };
  const { trust } = checkNotary(await reachNotary({ url: server.url }), pins, question.trust);
  for (const [index, verdict] of [
    [genuine, "verified"],
    [forged, "untrusted"],
  ] as const) {
    const { statement, evidence } = parseProofFile(await notary.proofFile(index));
    const receipts = [await notary.receipt(index)];
    const proof = encodeProofFile({ statement, evidence: { ...evidence, operator: undefined }, receipts });
    assert.equal((await verify({ ...question, proof })).verdict, "incomplete");
    assert.equal((await verify({ ...question, proof, trust })).verdict, verdict);
  }

  const [stolen] = (await notary.register([await byReplaced({})], { isSignedHere: true })).outcomes;
  const { value, done } = await auditData({ data }).next();
  assert.ok(done, JSON.stringify(value));
  const named = value.unentitled.map((sentence) => Number(/^Entry (\d+) /.exec(sentence)?.[1]));
  assert.deepEqual(named, [forged, secondGuard, stolen && "index" in stolen && stolen.index]);
});
