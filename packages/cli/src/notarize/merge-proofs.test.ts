import assert from "node:assert/strict";
import { test } from "node:test";
import { parseProofFile, type Signer, sha256, signStatement } from "@attestry/core";
import { hasNewEvidence, mergeProofs } from "@attestry/core/internal/merge-proofs";
import type { FixedLengthAlgorithm } from "../../../core/src/crypto/crypto-provider.ts";
import { testLog, testSigner, testWitness } from "../../../core/test-kit/log.ts";
import { noise, testRecording } from "../../../core/test-kit/recording.ts";

test("the receipt with the earliest time is kept", async () => {
  const keys = new Map<FixedLengthAlgorithm, Signer>();
  const signerOf = (algorithm: FixedLengthAlgorithm): Signer => {
    const signer = keys.get(algorithm) ?? testSigner(algorithm);
    keys.set(algorithm, signer);
    return signer;
  };
  const claims = {
    issuer: "https://clerk.example.gov",
    subject: "deed",
    issuedAt: 1000,
    digest: sha256(new Uint8Array()),
  };
  const statement = await signStatement(claims, testSigner());
  const proofAt = async (time: number) => {
    const log = testLog("log.example.gov/1", time, signerOf);
    return parseProofFile(await log.proof(log.append(statement)));
  };
  const [early, late] = [await proofAt(2000), await proofAt(3000)];
  const times = (proof: Uint8Array) => parseProofFile(proof).receipts.map(({ claims }) => claims.iat);
  assert.deepEqual(times(mergeProofs(early, late)), [3000, 2000]);
  assert.deepEqual(times(mergeProofs(late, early)), [2000]);
  assert.deepEqual([hasNewEvidence(late, early), hasNewEvidence(early, late)], [false, true]);
});

test("a recording's proof keeps its segments, which the notary does not have", async () => {
  const { content, recording, head } = testRecording(noise(1000), 100);
  const claims = { issuer: "https://police.example.gov", subject: "cam-7", issuedAt: 1000, digest: sha256(content) };
  const log = testLog("log.example.gov/1", 2000);
  const index = log.append(await signStatement({ ...claims, recording: head }, testSigner()));
  const fresh = parseProofFile(await log.proof(index));
  assert.deepEqual(parseProofFile(mergeProofs({ ...fresh, recording }, fresh)).recording, recording);
});

test("evidence that a later statement gets after it first appears is new", async () => {
  const log = testLog("log.example.gov/1", 2000);
  const append = async (subject: string): Promise<number> => {
    const claims = { issuer: "https://clerk.example.gov", subject, issuedAt: 1000, digest: sha256(noise(10)) };
    return log.append(await signStatement(claims, testSigner()));
  };
  const [index, laterIndex] = [await append("permit"), await append("revocation")];
  const proofWith = async (later: Uint8Array) => parseProofFile(await log.proof(index, { later: [later] }));
  const before = await proofWith(await log.proof(laterIndex));
  const after = await proofWith(await log.proof(laterIndex, { witnesses: [testWitness("witness.example", 2001)] }));

  assert.equal(hasNewEvidence(after, before), true);
  assert.equal(hasNewEvidence(before, after), false);
  assert.equal(hasNewEvidence(after, parseProofFile(mergeProofs(before, after))), false);
});
