import assert from "node:assert/strict";
import { KeyObject, sign } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { decodeUtf8, evidenceData, parseEvidenceBundle, sha256, type TrustedCode } from "@attestry/core";
import { appraise } from "../../../core/src/evidence/appraise.ts";
import { issue } from "../../../core/test-kit/certificates.ts";
import { testPlatform } from "../../../core/test-kit/intel-platform.ts";
import { testSigner } from "../../../core/test-kit/log.ts";
import { lacksEvidence, sample, tokenSample } from "../../../core/test-kit/shared-evidence.ts";
import { gramineFolder, lacksPipes, serve } from "../../test-kit/platforms.ts";
import { readGramine } from "./gramine.ts";
import { openAttester } from "./open.ts";

const now = Math.floor(Date.now() / 1000);
const { publicKey } = testSigner();
const code = new Uint8Array(32).fill(4);

async function attest(t: TestContext, url: string): Promise<Uint8Array> {
  const platform = await testPlatform("sgx", now - 3600);
  const { path } = gramineFolder(t, (data) => platform.quote({ code, data }));
  const folder = mkdtempSync(join(tmpdir(), "attestry-collateral-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const onTrouble = (error: Error): never => assert.fail(error);
  const attester = await openAttester("azure-token", { from: url, folder, onTrouble, hardware: readGramine(path) });
  return (await attester.attest(publicKey, undefined)) ?? new Uint8Array();
}

test("Azure Attestation gets the enclave's quote and its data, and its token binds the key", {
  skip: lacksPipes,
}, async (t) => {
  const service = await issue({ subject: "CN=https://attest.example", kind: "RSA 2048" });
  const text = (value: object): string => Buffer.from(JSON.stringify(value)).toString("base64url");
  const answer = (body: string): string => {
    const { quote, runtimeData } = JSON.parse(body);
    const [bytes, held] = [quote, runtimeData.data].map((part: string) => Buffer.from(part, "base64url"));
    // The service compares the hash of the data with the quote.
    assert.deepEqual(new Uint8Array(bytes?.subarray(48 + 320, 48 + 352) ?? []), sha256(held ?? new Uint8Array()));
    const claims = {
      ...{ iss: "https://attest.example", nbf: now - 60, exp: now + 600, "x-ms-attestation-type": "sgx" },
      ...{ "x-ms-sgx-mrenclave": bytes?.toString("hex", 48 + 64, 48 + 96), "x-ms-sgx-mrsigner": "00".repeat(32) },
      ...{ "x-ms-sgx-is-debuggable": false, "x-ms-sgx-ehd": runtimeData.data },
    };
    const signed = `${text({ alg: "RS256", kid: "1" })}.${text(claims)}`;
    const key = KeyObject.from(service.keys.privateKey);
    return JSON.stringify({ token: `${signed}.${sign("sha256", Buffer.from(signed), key).toString("base64url")}` });
  };
  const { url } = await serve(t, (path, body) => {
    if (path === "/certs") return { body: JSON.stringify({ keys: [{ kid: "1", x5c: [service.der.toBase64()] }] }) };
    return path === "/attest/SgxEnclave?api-version=2022-08-01" ? { body: answer(body) } : undefined;
  });
  const trusted = { platform: "sgx", service: "https://attest.example", roots: [service.der] };
  const bundle = parseEvidenceBundle(await attest(t, url));
  const appraisal = await appraise(bundle, [trusted as unknown as TrustedCode], now);
  assert.deepEqual([appraisal.code, appraisal.saidBy], ["04".repeat(32), "https://attest.example"]);
  assert.deepEqual(appraisal.reportData, evidenceData(publicKey, undefined));
});

test("a real token is stored with the certificate of the key that signed it", {
  skip: lacksPipes || lacksEvidence,
}, async (t) => {
  const { token, certificates } = tokenSample();
  const { url } = await serve(t, (path) =>
    path === "/certs" ? { body: sample("maa/sgx-jwks.json") } : { body: JSON.stringify({ token: decodeUtf8(token) }) },
  );
  const { parts } = parseEvidenceBundle(await attest(t, url));
  assert.deepEqual([parts.get("token"), parts.get("certificates")], [token, certificates]);
});
