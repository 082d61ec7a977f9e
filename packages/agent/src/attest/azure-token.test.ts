import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { decodeUtf8, evidenceData, parseEvidenceBundle, type TrustedCode } from "@attestry/core";
import { appraiseAttestation } from "../../../core/src/attestation/appraise.ts";
import { amdPlatform } from "../../../core/test-kit/amd-platform.ts";
import { testPlatform } from "../../../core/test-kit/intel-platform.ts";
import { testSigner } from "../../../core/test-kit/log.ts";
import { lacksEvidence, sample, tokenSample } from "../../../core/test-kit/real-evidence.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { attestationService, issuer } from "../../test-kit/azure.ts";
import { amdService, gramineFolder, lacksPipes, serve, tsmFolder } from "../../test-kit/platforms.ts";
import type { AttestationDriver } from "./attestation-driver.ts";
import { createAttester } from "./create-attester.ts";
import { createGramineDriver } from "./gramine.ts";
import { createTsmDriver } from "./tsm.ts";

const now = Math.floor(Date.now() / 1000);
const { publicKey } = testSigner();
const code = new Uint8Array(48).fill(4);

/** Gets a token for the hardware of `driver`. An SGX driver that finds no hardware is tried first, and is skipped. */
async function attest(t: TestContext, from: string, driver: AttestationDriver, collateral = from): Promise<Uint8Array> {
  const folder = temporaryFolder(t);
  const onTrouble = (error: Error): never => assert.fail(error);
  const hardware = [createGramineDriver(folder), driver];
  const attester = await createAttester("azure-token", { from, folder, collateral, onTrouble, hardware });
  return (await attester.attest(publicKey, undefined)) ?? new Uint8Array();
}

async function enclave(t: TestContext): Promise<AttestationDriver> {
  const platform = await testPlatform("sgx", now - 3600);
  return createGramineDriver(gramineFolder(t, (data) => platform.quote({ code: code.subarray(0, 32), data })).path);
}

test("Azure Attestation receives each platform's evidence in its API's format, and its token binds the key", {
  skip: lacksPipes,
}, async (t) => {
  const [service, intel, amd] = [await attestationService(t), await testPlatform("tdx", now), await amdPlatform(now)];
  const { url: collateral } = await amdService(t, amd);
  const drivers = [
    await enclave(t),
    createTsmDriver("tdx", tsmFolder(t, "tdx_guest", (data) => intel.quote({ code, data })).path),
    createTsmDriver("sev-snp", tsmFolder(t, "sev_guest", (data) => amd.report(data, { code })).path),
  ];
  const trusted = { service: issuer, roots: [service.certificate] } as unknown as TrustedCode;
  for (const driver of drivers) {
    const bundle = parseEvidenceBundle(await attest(t, service.url, driver, collateral));
    const appraisal = await appraiseAttestation(bundle, [trusted], Date.now() / 1000);
    const measured = "04".repeat(driver.kind === "sgx" ? 32 : 48);
    assert.deepEqual([appraisal.platform, appraisal.code, appraisal.saidBy], [driver.kind, measured, issuer]);
    assert.deepEqual(appraisal.reportData, evidenceData(publicKey, undefined));
  }
});

test("a real token is stored with the certificate of the key that signed it", {
  skip: lacksPipes || lacksEvidence,
}, async (t) => {
  const { token, certificates } = tokenSample();
  const { url } = await serve(t, (path) =>
    path === "/certs" ? { body: sample("maa/sgx-jwks.json") } : { body: JSON.stringify({ token: decodeUtf8(token) }) },
  );
  const { parts } = parseEvidenceBundle(await attest(t, url, await enclave(t)));
  assert.deepEqual([parts.get("token"), parts.get("certificates")], [token, certificates]);
});
