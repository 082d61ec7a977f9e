/** What a predecessor's cosignatures and time stamps prove inside its successor's receipt, and what they do not. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { issue } from "../../test-kit/certificates.ts";
import { type TestLog, testLog, testSigner, testWitness } from "../../test-kit/log.ts";
import { issueAuthority, makeToken, stampedAt } from "../../test-kit/time-stamps.ts";
import {
  encodeProofFile,
  encodeUtf8,
  type InheritedEvidence,
  parseNote,
  parseProofFile,
  sha256,
  signStatement,
  type Trust,
  verify,
  withTreeEvidence,
} from "../index.ts";
import { logsShareKeys } from "../log-keys/successor.ts";
import { hasNewEvidence, mergeProofs } from "../renewal/merge-proofs.ts";
import { encodeImprint } from "../timestamp/time-stamp-request.ts";

const time = stampedAt - 10;
const digest = sha256(encodeUtf8("deed 4711"));
const sign = (subject: string) => signStatement({ issuer: "clerk", subject, issuedAt: time, digest }, testSigner());
const deed = await sign("deed");
function logWith(origin: string, statement = deed): TestLog {
  const log = testLog(origin, time);
  log.append(statement);
  return log;
}
const [predecessor, successor] = [logWith("log.example/1"), logWith("log.example/2")];
const witness = testWitness("witness.example", time + 1);
const root = await issue({ subject: "CN=Root", ca: {} });
const authority = await issueAuthority({ by: root });

async function evidenceOf(log: TestLog): Promise<InheritedEvidence> {
  const checkpoint = await log.checkpoint([witness]);
  const imprint = encodeImprint({ algorithm: "SHA-256", digest: sha256(encodeUtf8(parseNote(checkpoint).text)) });
  return { origin: log.origin, checkpoint, anchors: [], timeStamps: [await makeToken({ authority, imprint })] };
}
const evidence = await evidenceOf(predecessor);

async function proofWith(...inherited: InheritedEvidence[]): Promise<Uint8Array> {
  const proof = parseProofFile(await successor.proof(0));
  return encodeProofFile({
    ...proof,
    receipts: proof.receipts.map((receipt) => withTreeEvidence(receipt, { inherited })),
  });
}

function trustIn(...logs: TestLog[]): Trust {
  const outsiders = { witnesses: [witness.verifierKey], quorum: 1, timeStampRoots: [root.der] };
  return { ...successor.trust, ...outsiders, logs: logs.flatMap(({ trust }) => trust.logs) };
}
const check = async (inherited: InheritedEvidence, trust: Trust) =>
  verify({ proof: await proofWith(inherited), digest, trust });

test("a predecessor's cosignature meets the quorum, and dates the entry in the successor", async () => {
  const report = await check(evidence, trustIn(predecessor, successor));
  assert.equal(report.verdict, "verified");
  assert.equal(report.entry?.origin, successor.origin);
  assert.equal(report.notAfter?.time, time + 1);
});

test("under a name that nobody trusts, only a time stamp counts", async () => {
  const report = await check(evidence, trustIn(successor));
  assert.equal(report.verdict, "incomplete");
  assert.equal(report.notAfter?.source, "authority");
  assert.equal((await check(evidence, trustIn())).notAfter, undefined);
});

test("the evidence of another tree dates nothing", async () => {
  const other = await evidenceOf(logWith(predecessor.origin, await sign("another deed")));
  for (const wrong of [
    { ...other, timeStamps: [] },
    { ...evidence, timeStamps: other.timeStamps },
  ])
    assert.equal((await check(wrong, trustIn(predecessor, successor))).verdict, "invalid");
});

test("whoever knows only the predecessor needs its own signatures, under keys that still count", async () => {
  const trust = trustIn(predecessor);
  const report = await check(evidence, trust);
  assert.equal(report.verdict, "verified");
  assert.equal(report.entry?.origin, predecessor.origin);
  assert.equal(report.registeredAt, undefined, "a stranger's receipt gives no time");
  assert.equal((await check(await evidenceOf(logWith(predecessor.origin)), trust)).verdict, "untrusted");
  for (const limit of [{ stolenSince: time - 1 }, { lastSize: 0 }]) {
    const logs = trust.logs.map((log) => ({ ...log, ...limit }));
    assert.equal((await check(evidence, { ...trust, logs })).verdict, "untrusted");
  }
});

test("a refreshed proof gains inherited evidence, and never loses it", async () => {
  const [plain, inheriting] = [parseProofFile(await proofWith()), parseProofFile(await proofWith(evidence))];
  assert.ok(hasNewEvidence(inheriting, plain));
  const proof = mergeProofs(inheriting, plain);
  assert.equal((await verify({ proof, digest, trust: trustIn(predecessor, successor) })).verdict, "verified");
});

test("a log answers for its predecessor's predecessor, unless the keys between them were stolen", () => {
  const trust = trustIn(predecessor, successor);
  const between = trust.logs.map((log) => ({ ...log, origin: "log.example/between" }));
  const areRelated = (logs: Trust["logs"]) =>
    logsShareKeys({ ...trust, logs: [...trust.logs, ...logs] }, predecessor.origin, successor.origin);
  assert.equal(areRelated([]), false);
  assert.equal(areRelated(between), true);
  assert.equal(areRelated(between.map((log, at) => (at === 0 ? { ...log, stolenSince: time } : log))), false);
});
