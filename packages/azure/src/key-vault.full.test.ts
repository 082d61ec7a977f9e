import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { noOpenssl } from "../../core/test-kit/openssl.ts";
import { testPdf } from "../../core/test-kit/pdf.ts";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { addToPdf, createPdfSigner } from "../../notary/src/pdf/pades/index.ts";
import { checkedSigner, testStamper } from "../../notary/test-kit/pdf-signatures.ts";
import { startCertificateAuthority } from "../../platform/test-kit/certificate-authority.ts";
import { newDataKey } from "../../vault/src/format/segment-stream.ts";
import { testKeyWrapper } from "../../vault/test-kit/key-wrapper.contract.ts";
import { missing } from "../test-kit/emulators.ts";
import { createFakeVault, type FakeVault, fakeCredential } from "../test-kit/key-vault.ts";
import { type KeyVaultOptions, openKeyVault } from "./key-vault.ts";
import { openKeyVaultSigner } from "./key-vault-signer.ts";

let vaults = 0;

/** Azure Government differs only in its address and in the resource named in the challenge. */
function createFixture(
  cloud = "vault.usgovcloudapi.net",
  curve?: "P-256" | "P-384",
): { fake: FakeVault; options: KeyVaultOptions } {
  const fake = createFakeVault("records", `https://${cloud}`, curve);
  const client = { httpClient: fake.transport, retryOptions: { maxRetries: 0 } };
  const vault = `https://vault-${vaults++}.${cloud}`;
  return { fake, options: { vault, key: "records", credential: fakeCredential, client } };
}

if (missing === undefined) {
  testKeyWrapper("Azure Key Vault (a stand-in)", async () => {
    const { fake, options } = createFixture();
    return { open: () => openKeyVault(options), rotate: async () => fake.rotate() };
  });
}

test("Azure Key Vault: an unreachable or refusing vault is not reported as damage, and errors contain no token", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  for (const cloud of ["vault.azure.net", "vault.usgovcloudapi.net", "managedhsm.azure.net"]) {
    const { fake, options } = createFixture(cloud);
    const wrapper = await openKeyVault(options);
    const dataKey = newDataKey();
    const wrapped = await wrapper.wrap(dataKey, "x");
    for (const [failure, message] of [
      ["line", /cannot be reached \(ECONNREFUSED\)/],
      [403, /refused \(403/],
      [429, /refused \(429/],
    ] as const) {
      fake.fail(failure);
      for (const call of [
        () => wrapper.unwrap(wrapped, "x"),
        () => wrapper.wrap(dataKey, "x"),
        () => openKeyVault(options),
      ]) {
        await assert.rejects(call, (error) => {
          assert.ok(!inspect(error, { depth: 9 }).includes("a token that"));
          return (error as { code: string }).code === "UNAVAILABLE_KEYS" && message.test(String(error));
        });
      }
    }
    fake.fail(undefined);
    assert.deepEqual(await wrapper.unwrap(wrapped, "x"), dataKey);
  }
});

test("Azure Key Vault: the data key itself is never sent", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const { fake, options } = createFixture();
  const wrapper = await openKeyVault(options);
  assert.match(wrapper.id, /^azure:vault-\d+\.vault\.usgovcloudapi\.net\/records\/[0-9a-f]{32}$/);
  const dataKey = newDataKey();
  await wrapper.unwrap(await wrapper.wrap(dataKey, "x"), "x");
  assert.ok(fake.requests.some(({ url, body }) => url.includes("/wrapkey") && body.includes('"value"')));
  for (const encoding of ["base64url", "base64", "hex"] as const)
    assert.ok(!JSON.stringify(fake.requests).includes(Buffer.from(dataKey).toString(encoding)), encoding);
  assert.ok(fake.requests.every(({ url }) => url.startsWith(options.vault)));
  assert.deepEqual([...new Set(fake.requests.map(({ url }) => /api.*version=(.*)/.exec(url)?.[1]))], ["7.4"]);
  await assert.rejects(openKeyVault({ ...options, key: "another" }), { code: "UNAVAILABLE_KEYS" });
});

test("Azure Key Vault: a signer signs a PDF, and still uses its key's first version after a rotation", async (t) => {
  if (missing !== undefined || noOpenssl) return t.skip(missing ?? String(noOpenssl));
  const { fake, options } = createFixture();
  fake.set({ operations: ["sign"] });
  const key = await openKeyVaultSigner({ ...options, address: `${options.vault}/keys/records` });
  fake.rotate();
  const folder = temporaryFolder(t);
  const ca = await startCertificateAuthority(t, folder);
  const jwk = { kty: "RSA", n: Buffer.from(key.publicKey.bytes).toString("base64url"), e: "AQAB" };
  const rsa = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
  const keys = { ...ca.issuing.keys, publicKey: await crypto.subtle.importKey("jwk", jwk, rsa, true, ["verify"]) };
  const { certificates } = await ca.certify("Deeds", { keys });
  const signer = createPdfSigner({ key, certificates }, testStamper(folder));
  assert.equal(checkedSigner((await addToPdf(testPdf("Deed"), { signer })).pdf, ca.rootFile, folder), "Deeds");
  fake.fail(403);
  await assert.rejects(addToPdf(testPdf("Deed"), { signer }), { code: "UNAVAILABLE_KEYS" });
  await assert.rejects(openKeyVaultSigner({ ...options, address: options.vault }), { code: "USAGE" });
});

test("Azure Key Vault: keys on P-256 and P-384 sign a PDF", async (t) => {
  if (missing !== undefined || noOpenssl) return t.skip(missing ?? String(noOpenssl));
  const folder = temporaryFolder(t);
  const ca = await startCertificateAuthority(t, folder);
  for (const namedCurve of ["P-256", "P-384"] as const) {
    const { fake, options } = createFixture(undefined, namedCurve);
    fake.set({ operations: ["sign"] });
    const key = await openKeyVaultSigner({ ...options, address: `${options.vault}/keys/records` });
    const point = Uint8Array.from(key.publicKey.bytes);
    const publicKey = await crypto.subtle.importKey("raw", point, { name: "ECDSA", namedCurve }, true, ["verify"]);
    const { certificates } = await ca.certify(namedCurve, { keys: { ...ca.issuing.keys, publicKey } });
    const signer = createPdfSigner({ key, certificates }, testStamper(folder));
    assert.equal(checkedSigner((await addToPdf(testPdf("Deed"), { signer })).pdf, ca.rootFile, folder), namedCurve);
  }
});
