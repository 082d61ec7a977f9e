import assert from "node:assert/strict";
import { test } from "node:test";
import { testSigner } from "../../test-kit/log.ts";
import { approveByPhone, assertion, type Said } from "../../test-kit/passkey.ts";
import { checkApprovals, partyOf } from "./approval.ts";
import { type PasskeyApproval, passkeyKeys } from "./passkey.ts";

const page = "https://titles.example.gov";
const hash = "5a".repeat(32);
const phone = testSigner("ES256");

const approve = (said?: Said): PasskeyApproval => approveByPhone(phone, page, hash, said);

test("a passkey's approval counts for its holder, even if the client data has extra members", async () => {
  for (const client of [{}, { other_keys_can_be_added_here: "do not compare clientDataJSON against a template" }])
    assert.deepEqual(await checkApprovals(hash, [approve({ client })], page), [partyOf(phone.publicKey)]);
});

test("a signature for another page, for another hash or without user verification is not an approval", async () => {
  const refused = { code: "VERIFY_SIGNATURE" };
  const others: Said[] = [
    { client: { challenge: "AAAA" } },
    { client: { type: "webauthn.create" } },
    { client: { origin: "https://titles.example.gov.evil.example" } },
    { client: { crossOrigin: true } },
    { host: "example.gov" },
    { flags: 0x01 },
    { flags: 0x04 },
  ];
  for (const said of others)
    await assert.rejects(checkApprovals(hash, [approve(said)], page), refused, JSON.stringify(said));
  await assert.rejects(checkApprovals("5b".repeat(32), [approve()], page), refused);
  await assert.rejects(checkApprovals(hash, [approve()]), refused, "a register without a page takes none");
  const { signature, ...rest } = approve();
  const forged = { ...rest, signature: signature.with(40, (signature[40] ?? 0) ^ 1) };
  await assert.rejects(checkApprovals(hash, [forged], page), refused);
});

test("a passkey created in another browser is identified from its signature", () => {
  for (let at = 0; at < 8; at++) {
    const keys = passkeyKeys(assertion(phone, page, hash));
    assert.ok(keys.some((key) => partyOf(key) === partyOf(phone.publicKey)));
    assert.equal(keys.length, 2);
  }
  assert.deepEqual(passkeyKeys({ ...assertion(phone, page, hash), signature: new Uint8Array(70) }), []);
});
