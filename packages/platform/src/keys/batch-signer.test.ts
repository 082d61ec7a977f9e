import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { encodeUtf8, verifySignature } from "@attestry/core";
import { withSigningThread } from "./batch-signer.ts";
import { openOrCreateSigner } from "./file-signer.ts";

for (const algorithm of ["ES256", "EdDSA"] as const)
  test(`each caller gets the ${algorithm} signature of its own data, in a small batch and in a large one`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "attestry-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const signer = withSigningThread(await openOrCreateSigner(join(folder, "key.pem"), { algorithm }));
    for (const length of [3, 400]) {
      const texts = Array.from({ length }, (_, at) => encodeUtf8(`step ${at}`));
      const checks = texts.map(async (text) => verifySignature(signer.publicKey, text, await signer.sign(text)));
      assert.deepEqual(new Set(await Promise.all(checks)), new Set([true]));
    }
  });
