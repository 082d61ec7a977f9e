import assert from "node:assert/strict";
import crypto from "node:crypto";
import { readdirSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";

test("a FIPS provider with only ECDSA is refused before anything is created, and what it lacks is named", async (t) => {
  const pair = crypto.generateKeyPairSync("ec", { namedCurve: "P-256" });
  t.mock.method(crypto, "getFips", () => 1);
  t.mock.method(crypto, "generateKeyPairSync", (type: string) => (type === "ec" ? pair : assert.fail("unsupported")));
  syncBuiltinESMExports();
  const data = temporaryFolder(t);
  await assert.rejects(startTestServer(t, { data }), /signed with: Ed25519 \(FIPS 186-5\), ML-DSA-44 \(FIPS 204\)\./);
  assert.deepEqual(readdirSync(data), []);
});
