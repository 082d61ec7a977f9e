/** Anchors that real nodes of Corda 4.10 made with each version of the CorDapp. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { withChangedByte } from "../../../test-kit/outcome.ts";
import { positions } from "../../../test-kit/runs.ts";
import { asMap, decodeCbor } from "../../cose/cbor.ts";
import { checkAnchor, parseTrustFile } from "../../index.ts";
import { encodeCordaAnchor, parseCordaAnchor } from "./anchor.ts";

const samples: readonly { version: number; kind: string; trusted: object; proof: string }[] = JSON.parse(
  readFileSync(new URL("../../../test-kit/corda-anchors.json", import.meta.url), "utf8"),
);

for (const { version, kind, trusted, proof } of samples) {
  const bytes = Uint8Array.fromBase64(proof);
  const { origin, size, rootHash, transaction } = parseCordaAnchor(bytes);
  const { ledgers } = parseTrustFile(JSON.stringify({ ledgers: [trusted] }));
  const check = (anchor: Uint8Array) => checkAnchor(anchor, { origin, size, rootHash }, ledgers);

  test(`an anchor of the CorDapp's version ${version} holds, and is written as "${kind}"`, async () => {
    const { finality, signers } = await check(bytes);
    assert.deepEqual([finality, signers?.["members"]?.length], ["sealed", 2]);
    assert.deepEqual(encodeCordaAnchor(transaction), bytes);
    const code = "MALFORMED_ANCHOR";
    assert.equal(asMap(decodeCbor(bytes, { code }), "The anchor", code).get("kind"), kind);
  });

  test(`no byte of an anchor of version ${version} can be changed`, async () => {
    for (const at of positions(bytes.length)) {
      await assert.rejects(check(withChangedByte(bytes, at)), { code: /^(MALFORMED|VERIFY)_ANCHOR/ }, `byte ${at}`);
    }
  });
}
