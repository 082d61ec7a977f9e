import assert from "node:assert/strict";
import { test } from "node:test";
import { decrypt, encrypt, encryptionOverheadBytes } from "./gcm.ts";

test("only the same key and context open what was encrypted, and no byte may change or be missing", () => {
  const [key, context] = [new Uint8Array(32).fill(1), Uint8Array.of(2)];
  for (const plaintext of [new Uint8Array(), Uint8Array.of(3, 4, 5)]) {
    const sealed = encrypt(key, plaintext, context);
    assert.equal(sealed.length, plaintext.length + encryptionOverheadBytes);
    assert.notDeepEqual(encrypt(key, plaintext, context), sealed);
    assert.deepEqual(decrypt(key, sealed, context), plaintext);
    assert.equal(decrypt(key, sealed), undefined);
    assert.equal(decrypt(key.with(0, 0), sealed, context), undefined);
    for (const [at, byte] of sealed.entries())
      for (const wrong of [sealed.with(at, byte ^ 1), sealed.subarray(0, at)])
        assert.equal(decrypt(key, wrong, context), undefined, `byte ${at}`);
  }
});
