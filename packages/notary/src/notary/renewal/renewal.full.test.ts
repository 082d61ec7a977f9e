/** Tests how `verify` checks renewed proofs, and how `renewLog` renews a whole log. Times are hours after `start`. */
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import {
  encodeProofFile,
  encodeUtf8,
  leafHash,
  parseNote,
  parseProofFile,
  parseStatement,
  parseTrustFile,
  type Receipt,
  sha256,
  type Trust,
  verify,
  withTreeEvidence,
} from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import {
  encodeRenewal,
  hashFunctions,
  type RenewalHash,
  renewalLeaf,
  renewalRoot,
  renewalTree,
  withRenewal,
} from "@attestry/core/renewal";
import { testLog } from "../../../../core/test-kit/log.ts";
import { requestTimeStamp } from "../../../../platform/src/tsa/request-time-stamp.ts";
import { auditData } from "../../../../server/src/app/audit/audit-data.ts";
import {
  createIssuer,
  now,
  refusal,
  startTestServer,
  temporaryFolder,
  trustIn,
} from "../../../../server/test-kit/notary.ts";
import { serveAnswers, testAuthority } from "../../../test-kit/tsa.ts";
import { renewLog } from "./renew-log.ts";
import { createSealer, nativeHash, type Sealer, type SealerOptions } from "./renewal-sealer.ts";

type Rule = NonNullable<Trust["renewals"]>[number];

const start = now() - 20 * 3600;
const hour = (count: number): number => start + count * 3600;
const file = encodeUtf8("a deed");
const digest = sha256(file);
const [log, issuer] = [testLog("log.example", start), createIssuer()];
const statement = await issuer.statement({ digest, issuedAt: start });
const plain = await log.proof(log.append(statement));

function sealerAt(time: number, options: Partial<SealerOptions> = {}): Sealer {
  const keys = [generateKeyPairSync("ml-dsa-87").privateKey];
  return createSealer({ hash: "SHA3-512", keys, authorities: [], clock: () => hour(time) * 1000, ...options });
}

async function authorityAt(t: TestContext, time: number) {
  const { authority, certificates } = await testAuthority({ now: () => hour(time) });
  return { url: await serveAnswers(t, (request) => authority.respond(request)), roots: [certificates.root] };
}

async function renew(proof: Uint8Array, sealer: Sealer, bytes?: Uint8Array): Promise<Uint8Array> {
  const hash = nativeHash(sealer.hash);
  const covered = { proof, content: bytes && hash(bytes) };
  const tree = renewalTree(hash, [hash(file), renewalLeaf(hash, covered), hash(digest)]);
  return withRenewal(proof, encodeRenewal({ ...covered, path: tree.path(1), seal: await sealer.seal(tree.root) }));
}

function rule(time: number, { keys = [] }: Partial<Sealer>, more: Partial<Rule> = {}): Rule {
  return { before: hour(time), keys, timeStampRoots: [], hash: undefined, content: false, weakRoots: [], ...more };
}

const rehash = async (hash: RenewalHash) => hashFunctions[hash](file);
const report = (proof: Uint8Array, renewals: Rule[], more: Partial<Trust> = {}) =>
  verify({ proof, digest, rehash, trust: { ...log.trust, renewals, ...more } });
const verdict = async (proof: Uint8Array, ...rules: Rule[]) => (await report(proof, rules)).verdict;
const renewalOf = (proof: Uint8Array) => parseProofFile(proof).evidence.renewals?.[0] as Uint8Array;

const first = sealerAt(2);
const once = await renew(plain, first);

test("every leaf of a tree of any size leads to its root", () => {
  const hash = nativeHash("SHA-512");
  for (let size = 1; size <= 20; size++) {
    const leaves = Array.from({ length: size }, (_, at) => hash(Uint8Array.of(at)));
    const { root, path } = renewalTree(hash, leaves);
    for (const [at, leaf] of leaves.entries()) assert.deepEqual(renewalRoot(hash, leaf, path(at)), root);
  }
});

test("a renewal counts if it meets the required deadline, key and hash; the proof's time is unchanged", async () => {
  const good = await report(once, [rule(3, first)]);
  assert.deepEqual([good.verdict, good.notAfter?.time], ["verified", start]);
  assert.equal(await verdict(once), "verified");
  assert.equal(await verdict(plain, rule(3, first)), "incomplete");
  for (const other of [rule(2, first), rule(3, sealerAt(2)), rule(3, first, { hash: "SHA-512" })])
    assert.equal(await verdict(once, other), "incomplete");
});

test("somebody who can forge the old signatures can neither backdate a renewed proof nor reuse its renewal", async () => {
  const broken = testLog("log.example", hour(-1000));
  const logs = [...log.trust.logs, ...broken.trust.logs];
  const backdated = withRenewal(await broken.proof(broken.append(statement)), renewalOf(once));
  assert.equal((await report(backdated, [], { logs })).notAfter?.time, hour(-1000));
  assert.equal((await report(backdated, [rule(3, first)], { logs })).notAfter?.time, start);
  const other = await log.proof(log.append(await issuer.statement({ digest })));
  assert.equal(await verdict(withRenewal(other, renewalOf(once)), rule(3, first)), "invalid");
});

test("a renewal with a changed byte does not count", async () => {
  const renewal = renewalOf(once);
  for (let at = 0; at < renewal.length; at += 499)
    assert.notEqual(
      await verdict(withRenewal(plain, renewal.with(at, (renewal[at] as number) ^ 1)), rule(3, first)),
      "verified",
    );
});

test("another file with the same SHA-256 is detected by a renewal of the content", async () => {
  const asked = rule(3, first, { content: true });
  const proof = await renew(plain, first, file);
  assert.equal(await verdict(proof, asked), "verified");
  assert.equal(await verdict(once, asked), "incomplete");
  const given = { proof, digest, trust: { ...log.trust, renewals: [asked] } };
  assert.equal((await verify(given)).verdict, "incomplete");
  assert.equal((await verify({ ...given, rehash: async (hash) => hashFunctions[hash](digest) })).verdict, "altered");
});

test("each renewal must be covered by the next, in that order", async (t) => {
  const second = sealerAt(5, { hash: "SHA-512" });
  const rules = [rule(3, first), rule(6, second)];
  assert.equal(await verdict(await renew(once, second), ...rules), "verified");
  assert.equal(await verdict(once, ...rules), "incomplete");
  assert.equal(await verdict(await renew(await renew(plain, second), first), ...rules), "incomplete");
  assert.equal(await verdict(once, rule(3, first), rule(6, first)), "verified");
  // A renewal's signature does not cover its own time stamp, so the stamp may have been forged later.
  const authority = await authorityAt(t, 2);
  const both = sealerAt(5, { authorities: [authority] });
  const [stamped, byAuthority] = [await renew(plain, both), rule(3, {}, { timeStampRoots: authority.roots })];
  assert.equal(await verdict(stamped, byAuthority), "verified");
  assert.equal(await verdict(stamped, byAuthority, rule(6, both)), "incomplete");
});

test("time stamps of an authority that became weak count only if another authority has renewed them", async (t) => {
  const [weak, next] = [await authorityAt(t, 1), await authorityAt(t, 2)];
  const parsed = parseProofFile(plain);
  const receipt = parsed.receipts[0] as Receipt;
  const text = encodeUtf8(parseNote(receipt.evidence.checkpoint as Uint8Array).text);
  const { token } = await requestTimeStamp({ ...weak, imprint: { algorithm: "SHA-256", digest: sha256(text) } });
  const stamped = encodeProofFile({ ...parsed, receipts: [withTreeEvidence(receipt, { timeStamps: [token] })] });
  const asked = rule(3, {}, { timeStampRoots: [...weak.roots, ...next.roots], weakRoots: weak.roots });
  const by = (authority: typeof weak) => renew(stamped, sealerAt(2, { keys: [], authorities: [authority] }));
  for (const [proof, source] of [
    [stamped, "log"],
    [await by(weak), "log"],
    [await by(next), "authority"],
  ] as const) {
    const { verdict, notAfter } = await report(proof, [asked], { timeStampRoots: weak.roots });
    assert.deepEqual([verdict, notAfter?.source], ["verified", source]);
  }
});

test("a renewed proof can still be revoked, but survives a later theft of the log's keys", async () => {
  const relation = { kind: "revokes", target: leafHash(parseStatement(statement).entry), reason: "wrong" } as const;
  const later = [await log.proof(log.append(await issuer.statement({ digest, relation })))];
  assert.equal(await verdict(withRenewal(await log.proof(0, { later }), renewalOf(once)), rule(3, first)), "revoked");
  for (const [time, expected] of [
    [4, "verified"],
    [1, "untrusted"],
  ] as const) {
    const logs = log.trust.logs.map((one) => ({ ...one, stolenSince: hour(time) }));
    assert.equal((await report(once, [rule(3, first)], { logs })).verdict, expected);
  }
});

test("a trust file's rule is read strictly", () => {
  const read = (more: object) =>
    parseTrustFile(JSON.stringify({ renewals: [{ before: "2035-01-01", keys: first.keys, ...more }] }));
  assert.equal(read({}).renewals?.[0]?.before, Date.UTC(2035, 0) / 1000);
  const times = ["2035-02-30", "2035-01-01T10:00", 2035].map((before) => ({ before }));
  for (const wrong of [
    ...times,
    { keys: [] },
    { keys: ["x"] },
    { hash: "MD5" },
    { content: "yes" },
    { weakRoots: ["x"] },
  ])
    assert.throws(() => read(wrong), refusal("MALFORMED_TRUST_FILE"), JSON.stringify(wrong));
});

test("renewing a log resumes after a failure and can be repeated; the result is served at once, and audited", async (t) => {
  const { url, data, notary, batch, issuer } = await startTestServer(t);
  await batch(await Promise.all(Array.from({ length: 66 }, () => issuer.statement({ digest }))));
  const client = createNotaryClient({ url });
  const asked: number[] = [];
  const options = { data, status: await client.status(), sealer: first, readProof: notary.proofFile };
  await assert.rejects(renewLog({ ...options, data: temporaryFolder(t) }), refusal("USAGE"));
  await assert.rejects(renewLog({ ...options, sealer: { ...first, seal: () => Promise.reject(new Error("down")) } }));
  assert.equal(renewalOf(await client.proofFile(0)), undefined);
  await renewLog({ ...options, readProof: (index) => notary.proofFile(index).finally(() => asked.push(index)) });
  assert.deepEqual(asked.sort(), [64, 65]);
  const second = sealerAt(5);
  const path = await renewLog({ ...options, sealer: second });
  await batch([await issuer.statement({ digest })]);
  const served = async (index: number) =>
    (await report(await client.proofFile(index), [rule(3, first), rule(6, second)], trustIn(notary))).verdict;
  for (const index of [0, 31, 32, 65]) assert.equal(await served(index), "verified");
  assert.equal(await served(66), "incomplete");
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);

  using database = new DatabaseSync(path);
  database.exec("UPDATE blocks SET proofs = (SELECT proofs FROM blocks WHERE number = 1) WHERE number = 0");
  assert.equal(await served(0), "incomplete");
  assert.match((await Array.fromAsync(auditData({ data })))[0]?.message ?? "", /2.db is damaged at entry 0/);
  await assert.rejects(renewLog(options), refusal("FATAL_CORRUPT"));
});
