import assert from "node:assert/strict";
import { test } from "node:test";
import { notarisedSample } from "../../../test-kit/corda.ts";
import { encodeHex } from "../../bytes.ts";
import { isAttestryError } from "../../errors.ts";
import { parseTrustFile } from "../../trust/trust-file.ts";
import { checkAnchor, readAnchor } from "../anchor.ts";
import type { AnchorFinding } from "../trusted-ledger.ts";
import { encodeCordaAnchor } from "./corda-anchor.ts";
import type { CordaLedger } from "./corda-ledger.ts";
import type { TornTransaction } from "./corda-transaction.ts";

const { transaction, checkpoint, id, ledger, trusted } = notarisedSample();
const proof = encodeCordaAnchor(transaction);

test("an anchor that a real network notarised verifies under the keys of its notary and members", async () => {
  const { finality, signers, time, blockHash } = await checkAnchor(proof, checkpoint, [ledger]);
  assert.deepEqual([finality, encodeHex(blockHash)], ["sealed", id]);
  assert.deepEqual(signers, { members: ["O=County, L=Albany, C=US", "O=Court, L=Albany, C=US"] });
  assert.equal(new Date(time * 1000).toISOString(), "2026-12-18T00:46:50.000Z", "the end of the window, rounded up");
  assert.ok(proof.length < 5000, `${proof.length} bytes`);
  const { ledgers } = parseTrustFile(JSON.stringify({ ledgers: [trusted] }));
  assert.equal((await checkAnchor(proof, checkpoint, ledgers)).ledger, ledgers[0]);
});

test("an anchor on an untrusted network passes the consistency checks, but is unproven", async () => {
  const read = await readAnchor(proof);
  assert.deepEqual([read.finality, read.checkpoint], ["unproven", checkpoint]);
  const [alone] = parseTrustFile(JSON.stringify({ ledgers: [{ ...trusted, members: [] }] })).ledgers;
  assert.equal((await checkAnchor(proof, checkpoint, alone ? [alone] : [])).finality, "unproven");
});

test("a quorum of the members is enough, and less is not", async () => {
  const [notary, county, court] = [2, 0, 1].map((at) => transaction.signatures[at]);
  const signedBy = (...signatures: readonly unknown[]): Uint8Array =>
    encodeCordaAnchor({ ...transaction, signatures: signatures as TornTransaction["signatures"] });
  const check = (bytes: Uint8Array, more: Partial<CordaLedger> = {}): Promise<unknown> =>
    checkAnchor(bytes, checkpoint, [{ ...ledger, ...more }]);
  const one = signedBy(notary, county);
  const { signers } = (await check(one, { quorum: 1 })) as AnchorFinding;
  assert.deepEqual(signers, { members: ["O=County, L=Albany, C=US"] });
  await assert.rejects(check(one), { code: "VERIFY_ANCHOR_MEMBERS" });
  await assert.rejects(check(signedBy(county, court)), { code: "VERIFY_ANCHOR_NOTARY" });
  await assert.rejects(check(signedBy(notary, county, county)), { code: "VERIFY_ANCHOR_SIGNATURE" });
  const stranger = { name: "O=Police, L=Albany, C=US", key: ledger.notary.key.with(-1, 0) };
  await assert.rejects(check(proof, { members: ledger.members.with(1, stranger) }), { code: "VERIFY_ANCHOR_MEMBERS" });
});

test("each kind of damage has its own code", async () => {
  const flip = (bytes: Uint8Array, at = bytes.length - 1): Uint8Array => bytes.with(at, (bytes.at(at) ?? 0) ^ 1);
  const refuses = async (change: Partial<TornTransaction>, code: string): Promise<void> => {
    await assert.rejects(
      async () => {
        await checkAnchor(encodeCordaAnchor({ ...transaction, ...change }), checkpoint, [ledger]);
      },
      { code },
    );
  };
  const { groups, signatures } = transaction;
  const [hidden, first] = [groups[0] as Uint8Array, signatures[0] as (typeof signatures)[0]];
  await refuses({ groups: groups.with(0, flip(hidden)) }, "VERIFY_ANCHOR_TRANSACTION");
  await refuses(
    { signatures: signatures.with(0, { ...first, signature: flip(first.signature) }) },
    "VERIFY_ANCHOR_SIGNATURE",
  );
  await refuses({ signatures: signatures.slice(0, 2) }, "VERIFY_ANCHOR_NOTARY");
  await refuses({ signatures: signatures.slice(1) }, "VERIFY_ANCHOR_MEMBERS");
  await refuses({ groups: groups.with(1, hidden) }, "MALFORMED_ANCHOR");
  const other = { ...checkpoint, size: 6 };
  await assert.rejects(checkAnchor(proof, other, [ledger]), { code: "VERIFY_ANCHOR_CHECKPOINT" });
});

test("an anchor with any one byte changed is refused", async () => {
  const codes = new Set<string>();
  // The schemas are large and covered by one hash, so a sample of their bytes is enough.
  const schemas = proof.length - 2700;
  for (let at = 0; at < proof.length; at += at > schemas ? 17 : 1) {
    const changed = proof.with(at, (proof[at] ?? 0) ^ (1 << (at % 8)));
    const refusal = await checkAnchor(changed, checkpoint, [ledger]).catch((error: unknown) => error);
    assert.ok(isAttestryError(refusal), `byte ${at} of ${proof.length}: ${JSON.stringify(refusal)}`);
    codes.add(refusal.code);
  }
  assert.ok(codes.has("VERIFY_ANCHOR_TRANSACTION") && codes.has("VERIFY_ANCHOR_SIGNATURE"), [...codes].join());
});
