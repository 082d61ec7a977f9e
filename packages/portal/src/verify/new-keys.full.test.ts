/** What the page does after the log's keys were replaced, and with a renewal: without a browser. */
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { sha256, trustFileLogs } from "@attestry/core";
import { createSealer, nativeHash, renewLog } from "../../../notary/src/notary/renewal/index.ts";
import { replaceLogKeys } from "../../../server/src/app/keys/replace-log-keys.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { register } from "../../test-kit/records.ts";
import { loadPins, loadTrustInput, savePin } from "./trust-store.ts";
import { verifyInput } from "./verify-input.ts";

const stored = new Map<string, string>();
const value = { getItem: (key: string) => stored.get(key) ?? null, setItem: stored.set.bind(stored) };
Object.defineProperty(globalThis, "localStorage", { value });

test("the browser's pin follows a key change, and the file is hashed again for a renewal", async (t) => {
  const first = await startTestServer(t);
  const { file, proof } = await register(first);
  const given = {
    hash: sha256(file.buffer).toHex(),
    proof: proof.buffer,
    file: new Blob([Uint8Array.from(file.buffer)]),
  };
  async function ask(notary: string, trust = loadTrustInput()): Promise<string[]> {
    const { outcome, warnings, keysToPin } = await verifyInput({ ...given, notary, trust });
    if (keysToPin) savePin(keysToPin);
    return [outcome, ...warnings];
  }
  await ask(first.url);
  await first.close();
  const { data } = first;
  const keys = await replaceLogKeys({ data });
  const { url, notary } = await startTestServer(t, { data });
  assert.deepEqual(await ask(url), ["verified"]);
  assert.deepEqual(
    loadPins().map(({ receiptKey }) => receiptKey),
    [keys.receiptKey],
  );

  const sealer = createSealer({
    hash: "SHA3-512",
    keys: [generateKeyPairSync("ml-dsa-87").privateKey],
    authorities: [],
  });
  const renewals = [{ before: "2999-01-01", keys: sealer.keys, content: true }];
  const trust = { pins: [], file: JSON.stringify({ logs: trustFileLogs(keys), renewals }) };
  assert.deepEqual(await ask(url, trust), ["incomplete"]);
  const hashContent = async () => nativeHash("SHA3-512")(file.buffer);
  await renewLog({ data, status: { ...keys, treeSize: keys.index }, sealer, readProof: notary.proofFile, hashContent });
  assert.deepEqual(await ask(url, trust), ["verified"]);
});

test("a trust file that is damaged in the browser's storage is refused, and pins do not take its place", async () => {
  stored.set("attestry.trust-file", '{"name":');
  await assert.rejects(verifyInput({ notary: "http://127.0.0.1:1", trust: loadTrustInput() }), {
    code: "MALFORMED_TRUST_FILE",
  });
});
