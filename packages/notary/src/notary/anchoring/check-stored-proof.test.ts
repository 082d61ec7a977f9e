import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeCheckpoint, encodeUtf8, sha256 } from "@attestry/core";
import { encodeImprint } from "../../../../core/src/timestamp/time-stamp-request.ts";
import { testLedger } from "../../../../core/test-kit/ledger.ts";
import { issueAuthority, makeToken } from "../../../../core/test-kit/time-stamps.ts";
import { storedAnchor } from "../../../test-kit/anchoring.ts";
import { checkStoredProof, checkTokenStandalone, createProofCheck, type StoredProof } from "./check-stored-proof.ts";

const checkpoint = { origin: "log.example/1", size: 7, rootHash: sha256(encodeUtf8("the root")) };

async function stamp(): Promise<StoredProof> {
  const digest = sha256(encodeUtf8(encodeCheckpoint({ ...checkpoint, extensions: [] })));
  const imprint = encodeImprint({ algorithm: "SHA-256", digest });
  const proof = await makeToken({ authority: await issueAuthority(), imprint });
  const { serial: id, time } = await checkTokenStandalone(proof, { algorithm: "SHA-256", digest });
  return { ...checkpoint, ledger: "tsa tsa.example/", kind: "authority", proof, place: { block: 0, id, time } };
}

// The ledger has no validators here, because their signatures can be checked only against a trusted list of them.
for (const [what, make] of [
  ["anchor", () => storedAnchor(checkpoint, undefined, testLedger("qbft", 0))],
  ["time stamp", stamp],
] as const) {
  test(`${what}: an untrusted one passes, but not with a changed byte or for another head`, async () => {
    const record = await make();
    const { proof = new Uint8Array() } = record;
    const check = createProofCheck();
    for (const _again of [0, 1]) await check(record);
    const others = [{ size: 8 }, { origin: "log.example/2" }, { rootHash: sha256(proof) }, { proof: undefined }];
    for (const other of [...others, { place: { ...record.place, time: 1 } }])
      await assert.rejects(check({ ...record, ...other } as StoredProof), JSON.stringify(other));
    for (let at = 0; at < proof.length; at += 5) {
      const damaged = proof.with(at, (proof[at] as number) ^ 1);
      await assert.rejects(checkStoredProof({ ...record, proof: damaged }), `byte ${at} of ${proof.length}`);
    }
  });
}
