import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner, testWitness } from "../../test-kit/log.ts";
import { keyThumbprint, sha256, signStatement, type Trust, thumbprintUri, verify } from "../index.ts";

const [claimedAt, confirmedAt] = [1_700_000_000, 1_730_000_000];
const [log, signer, digest] = [testLog("log.example", claimedAt), testSigner(), sha256(new Uint8Array(1))];
const issuer = thumbprintUri(keyThumbprint(signer.publicKey));
log.append(await signStatement({ issuer, subject: "deed", issuedAt: claimedAt, digest }, signer));
const witnesses = [testWitness("a", claimedAt), testWitness("b", confirmedAt), testWitness("c", confirmedAt)];
const proof = await log.proof(0, { witnesses });
const runBy = [..."abc"].map((name) => ({ organization: name.toUpperCase(), signers: [name] }));

const cases: Record<string, [Partial<Trust>, timelyWitnesses?: string[]]> = {
  "it is named": [{ runBy }, ["A"]],
  "not if the quorum does not count it": [{ runBy, witnessGroup: { threshold: 2, members: ["b", "c"] } }],
  "not if it is the office's own": [{ runBy: runBy.slice(1) }],
  "not if nobody says whose it is": [{}],
};

for (const [title, [rules, timelyWitnesses]] of Object.entries(cases))
  test(`a witness that alone confirms the date leaves the warning: ${title}`, async () => {
    const trust = { ...log.trust, witnesses: witnesses.map(({ verifierKey }) => verifierKey), quorum: 2, ...rules };
    const { lateConfirmation } = await verify({ proof, digest, trust });
    assert.deepEqual(lateConfirmation, { claimedAt, confirmedAt, ...(timelyWitnesses && { timelyWitnesses }) });
  });
