import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { withMap } from "../../test-kit/status.ts";
import { parseProofFile, thumbprintUri, verify } from "../index.ts";
import { hashRevokedIssuers } from "../map/revoked-issuers.ts";
import type { ConnectedNotary } from "./check-notary.ts";
import { checkUnsignedAnswers, type ResponseBasis } from "./unsigned-answers.ts";

/** Checks a server that lists no revoked issuer, and shows a recent root with this hash of the list. */
async function checkWithRoot(revokedIssuers: Uint8Array | undefined): Promise<ResponseBasis> {
  const time = Math.floor(Date.now() / 1000);
  const log = testLog("log.example.gov/1", time);
  const { origin, trust } = log;
  const map = withMap(log, time);
  const index = await map.add(testSigner());
  const statusProof = await (await map.stateRoot({ revokedIssuers })).ofEntry(index);

  const verifierKeys = trust.logs.flatMap((keys) => keys.verifierKeys.map(({ text }) => text));
  const [receiptKey] = trust.logs.flatMap((keys) => keys.receiptKeys.map(thumbprintUri));
  const connection = { status: { origin, verifierKeys, receiptKey }, issuers: async () => [] };
  const proof = await log.proof(index);
  const verified = { proof: parseProofFile(proof), report: await verify({ proof, trust }), trust };
  return checkUnsignedAnswers(connection as unknown as ConnectedNotary, verified, statusProof);
}

test("a server's unsigned list of revoked issuers counts only if the log's root has its hash", async () => {
  assert.deepEqual(await checkWithRoot(hashRevokedIssuers([])), { issuersBasis: "root" });
  assert.deepEqual(await checkWithRoot(undefined), {
    issuersBasis: "nothing",
    failureReason: "The log has not signed the server's list of revoked issuers.",
  });
});
