import assert from "node:assert/strict";
import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { deriveKeyringKey, encryptKeyring, newKdfParams } from "../../../vault/src/keys/keyring-file.ts";
import { openKeyring } from "../../../vault/src/keys/local-keyring.ts";
import { encodeKeyPem, parseKeyPem } from "./pkcs8.ts";

const [typed, normal] = ["Mu\u0308ller\u00a0\uff11", "M\u00fcller 1"];

test("a new key opens with any Unicode form of its passphrase, and an old key with the original form", async () => {
  const { privateKey } = generateKeyPairSync("ed25519");
  const key = await encodeKeyPem(privateKey, typed);
  assert.ok(createPrivateKey({ key, passphrase: normal }).equals(privateKey));
  assert.ok(parseKeyPem(key, typed).equals(privateKey));
  const earlier = privateKey
    .export({ format: "pem", type: "pkcs8", cipher: "aes-256-cbc", passphrase: typed })
    .toString();
  for (const form of [typed, typed.normalize("NFC")]) assert.ok(parseKeyPem(earlier, form).equals(privateKey));
  assert.throws(() => parseKeyPem(earlier, "Muller 1"), { code: "USAGE_PASSPHRASE" });
});

test("a keyring of an earlier version opens with the unnormalized passphrase", async (t) => {
  const path = join(temporaryFolder(t), "keyring");
  const lock = newKdfParams();
  const names = [{ id: "local:0123456789abcdef", created: "2026-01-01T00:00:00Z" }];
  writeFileSync(path, encryptKeyring(names, new Uint8Array(32), lock, await deriveKeyringKey(lock, typed)), {
    mode: 0o600,
  });
  await (await openKeyring(path, typed)).changePassphrase(typed);
  await assert.doesNotReject(openKeyring(path, normal));
});
