import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { notarisedSample } from "../../../test-kit/corda.ts";
import { lacksEvidence } from "../../../test-kit/shared-evidence.ts";
import { encodeHex } from "../../bytes.ts";
import { isAttestryError } from "../../errors.ts";
import type { Receipt } from "../../statement/receipt.ts";
import { parseTrustFile, type Trust } from "../../trust.ts";
import { examineAnchors } from "../../verify/anchors.ts";
import { checkAnchor, readAnchor } from "../anchor.ts";
import type { AnchorFinding } from "../ledger.ts";
import { encodeCordaAnchor, parseCordaAnchor } from "./anchor.ts";
import type { CordaLedger } from "./ledger.ts";
import { joinSerialized, splitSerialized } from "./serialized.ts";
import type { ShownComponent, TornTransaction, TransactionSignature } from "./transaction.ts";

const skip = lacksEvidence;
const { transaction, checkpoint, id, ledger, trusted } = skip ? ({} as ReturnType<typeof notarisedSample>) : notarisedSample(); // biome-ignore format: one line
const proof = skip ? new Uint8Array() : encodeCordaAnchor(transaction);

test("an anchor that a real network notarised verifies under the keys of its notary and members", {
  skip,
}, async () => {
  const { finality, signers, time, blockHash } = await checkAnchor(proof, checkpoint, [ledger]);
  assert.deepEqual([finality, encodeHex(blockHash)], ["sealed", id]);
  assert.deepEqual(signers, { members: ["O=County, L=Albany, C=US", "O=Court, L=Albany, C=US"] });
  assert.equal(new Date(time * 1000).toISOString(), "2026-12-18T00:46:50.000Z", "the end of the window, rounded up");
  assert.ok(proof.length < 5000, `${proof.length} bytes`);
  const { ledgers } = parseTrustFile(JSON.stringify({ ledgers: [trusted] }));
  assert.equal((await checkAnchor(proof, checkpoint, ledgers)).ledger, ledgers[0]);
});

test("without trust in its network, an anchor is consistent and proves nothing", { skip }, async () => {
  const read = await readAnchor(proof);
  assert.deepEqual([read.finality, read.checkpoint], ["unproven", checkpoint]);
  const [alone] = parseTrustFile(JSON.stringify({ ledgers: [{ ...trusted, members: [] }] })).ledgers;
  assert.equal((await checkAnchor(proof, checkpoint, alone ? [alone] : [])).finality, "unproven");
});

test("a quorum of the members is enough, and less is not", { skip }, async () => {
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

test("each damage has its own code", { skip }, async () => {
  const flip = (bytes: Uint8Array, at = bytes.length - 1): Uint8Array => bytes.with(at, (bytes.at(at) ?? 0) ^ 1);
  const refuses = async (change: Partial<TornTransaction>, code: string): Promise<void> => {
    await assert.rejects(async () => {
      await checkAnchor(encodeCordaAnchor({ ...transaction, ...change }), checkpoint, [ledger]);
    }, { code }); // biome-ignore format: one line
  };
  const { groups, signatures } = transaction;
  const [hidden, first] = [groups[0] as Uint8Array, signatures[0] as (typeof signatures)[0]];
  await refuses({ groups: groups.with(0, flip(hidden)) }, "VERIFY_ANCHOR_TRANSACTION");
  await refuses({ signatures: signatures.with(0, { ...first, signature: flip(first.signature) }) }, "VERIFY_ANCHOR_SIGNATURE"); // biome-ignore format: one line
  await refuses({ signatures: signatures.slice(0, 2) }, "VERIFY_ANCHOR_NOTARY");
  await refuses({ signatures: signatures.slice(1) }, "VERIFY_ANCHOR_MEMBERS");
  await refuses({ groups: groups.with(1, hidden) }, "MALFORMED_ANCHOR");
  const other = { ...checkpoint, size: 6 };
  await assert.rejects(checkAnchor(proof, other, [ledger]), { code: "VERIFY_ANCHOR_CHECKPOINT" });
});

test("a schema that names a type's fields differently from Corda is refused, since the members signed other fields", {
  skip,
}, () => {
  const window = transaction.groups[5] as ShownComponent;
  const field = "0080c562000000000004";
  const [before = "", from = "", rest = ""] = encodeHex(window.bytes).split(field);
  const until = rest.slice(0, 2 * (2 + 0x24)); // a list of this many bytes
  const swapped = [before, until, from + rest.slice(until.length)].join(field);
  const groups = transaction.groups.with(5, { ...window, bytes: Uint8Array.fromHex(swapped) });
  assert.throws(() => encodeCordaAnchor({ ...transaction, groups }), {
    code: "MALFORMED_ANCHOR",
    message: /TimeWindow/,
  });
});

test("a signature that this version or this runtime cannot check does not make the proof invalid", {
  skip,
}, async (t) => {
  const [first, ...others] = transaction.signatures as [TransactionSignature, ...TransactionSignature[]];
  const examine = async (scheme: string, key: Uint8Array): Promise<unknown> => {
    const signed = Uint8Array.fromHex(encodeHex(first.signed).replace(/540[34]/, scheme));
    const bytes = encodeCordaAnchor({ ...transaction, signatures: [{ ...first, signed, key }, ...others] });
    const { origin, size, rootHash } = checkpoint;
    const receipt = { claims: { iss: origin }, size, evidence: { anchors: [bytes] } } as unknown as Receipt;
    return (await examineAnchors(receipt, rootHash, { ledgers: [ledger] } as unknown as Trust)).checks[0]?.status;
  };
  assert.equal(await examine("5402", first.key), "unknown", "secp256k1");
  const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const rsa = new Uint8Array(publicKey.export({ type: "spki", format: "der" }));
  assert.equal(await examine("5401", rsa), "fail");
  t.mock.method(crypto.subtle, "importKey", () => Promise.reject(new Error("not here")));
  assert.equal(await examine("5401", rsa), "unknown");
});

test("a schema longer than any real one is not read", { skip }, () => {
  const window = transaction.groups[5] as ShownComponent;
  const { object, schema } = splitSerialized(window.bytes);
  const bytes = joinSerialized({ object, schema: new Uint8Array([...schema, ...new Uint8Array(2 ** 16)]) });
  const groups = transaction.groups.with(5, { ...window, bytes });
  assert.throws(() => encodeCordaAnchor({ ...transaction, groups }), /a schema has more than 65536 bytes/);
});

test("an anchor with any one byte changed is refused", { skip }, async () => {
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

test("a trust file names a Corda network strictly", { skip }, () => {
  const [county] = (trusted as { members: readonly object[] }).members;
  for (const [change, jsonPath] of [
    [{ quorum: 3 }, "quorum"],
    [{ members: [county, county] }, "members"],
    [{ notary: { name: "O=Notary", key: "Notary" } }, "notary.key"],
    [{ notary: undefined }, "notary"],
    [{ validators: [] }, "unknown member"],
  ] as const) {
    const file = JSON.stringify({ ledgers: [{ ...trusted, ...change }] });
    assert.throws(() => parseTrustFile(file), { code: "MALFORMED_TRUST_FILE", message: new RegExp(jsonPath) });
  }
  assert.throws(() => parseTrustFile(JSON.stringify({ registers: [trusted] })), { code: "MALFORMED_TRUST_FILE" });
});

test("an anchor round-trips, and truncated or extended bytes are refused", { skip }, () => {
  assert.deepEqual(parseCordaAnchor(proof).transaction.groups, transaction.groups);
  for (const bytes of [proof.subarray(1), proof.subarray(0, -1), new Uint8Array([...proof, 0])])
    assert.throws(() => parseCordaAnchor(bytes), { code: "MALFORMED_ANCHOR" });
});
