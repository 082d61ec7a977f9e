import assert from "node:assert/strict";
import { test } from "node:test";
import { issue } from "../../test-kit/certificates.ts";
import { revocationList } from "../../test-kit/intel-platform.ts";
import { assertUnsupported, codeOf, disableWebCrypto, withChangedByte } from "../../test-kit/outcome.ts";
import { parseCertificate } from "./certificate.ts";
import { derOid, derSequence } from "./der-writer.ts";
import { checkRevocationList, parseRevocationList } from "./revocation-list.ts";

const from = Date.parse("2026-06-01") / 1000;

test("a revocation list is accepted only while it is valid, and only if an issuer that may sign lists signed it", async () => {
  const ca = await issue({ subject: "CN=CA", ca: {}, usage: 0x60 });
  const leaf = await issue({ subject: "CN=Leaf", by: ca });
  const der = await revocationList(ca, from, [leaf]);
  const list = parseRevocationList(der);
  assert.deepEqual([...list.revoked], [parseCertificate(leaf.der).serialNumber]);
  const check = (issuer: Uint8Array, at: number, own = list): Promise<string> =>
    codeOf(checkRevocationList(own, parseCertificate(issuer), at));
  assert.equal(await check(ca.der, from + 1), "accepted");
  assert.equal(await check(ca.der, from - 60), "accepted", "clocks differ");
  assert.equal(await check(ca.der, from - 3600), "VERIFY_EVIDENCE_TIME");
  assert.equal(await check(ca.der, from + 31 * 86_400), "VERIFY_EVIDENCE_TIME");
  assert.equal(await check(leaf.der, from + 1), "VERIFY_CERTIFICATE");
  const other = await issue({ subject: "CN=CA", ca: {}, usage: 0x60 });
  assert.equal(await check(other.der, from + 1), "VERIFY_CERTIFICATE", "the same name and another key");
  const renamed = await issue({ subject: "CN=Another CA", ca: {}, usage: 0x60, keys: ca.keys });
  assert.equal(await check(renamed.der, from + 1), "VERIFY_CERTIFICATE", "the same key and another name");
  const unable = await issue({ subject: "CN=CA", ca: {}, keys: ca.keys });
  assert.equal(await check(unable.der, from + 1), "VERIFY_CERTIFICATE", "its key may sign certificates only");
  for (let offset = 0; offset < der.length; offset += 3) {
    const changed = async (): Promise<void> =>
      checkRevocationList(parseRevocationList(withChangedByte(der, offset)), parseCertificate(ca.der), from + 1);
    assert.notEqual(await codeOf(changed()), "accepted", `${offset}`);
  }
});

test("a revocation list with an unknown or weak algorithm, or one that cannot be checked here, is unsupported", async (t) => {
  const ca = await issue({ subject: "CN=CA", ca: {}, usage: 0x60 });
  const list = parseRevocationList(await revocationList(ca, from));
  const check = (algorithm: string): Promise<void> => {
    const raw = { ...list.raw, signatureAlgorithm: derSequence(derOid(algorithm)) };
    return checkRevocationList({ ...list, raw }, parseCertificate(ca.der), from + 1);
  };
  const [ecdsaWithSha1, ecdsaWithSha384] = ["1.2.840.10045.4.1", "1.2.840.10045.4.3.3"];
  await assertUnsupported(check("1.2.3"), /weak or unsupported/);
  await assertUnsupported(check(ecdsaWithSha1), /weak or unsupported/);
  disableWebCrypto(t);
  await assertUnsupported(check(ecdsaWithSha384), /cannot be used here/);
});
