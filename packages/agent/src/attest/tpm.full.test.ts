import assert from "node:assert/strict";
import { createPublicKey } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  type EvidenceBundle,
  evidenceData,
  isAttestryError,
  parseEvidenceBundle,
  parseTrustFile,
  sha256,
  type TrustedCode,
} from "@attestry/core";
import { acceptCode } from "@attestry/core/evidence";
import { appraiseAttestation } from "../../../core/src/attestation/appraise.ts";
import { amdPlatform } from "../../../core/test-kit/amd-platform.ts";
import { testPlatform } from "../../../core/test-kit/intel-platform.ts";
import { testSigner } from "../../../core/test-kit/log.ts";
import { attestationService, issuer, metadataService } from "../../test-kit/azure.ts";
import { amdService, intelService } from "../../test-kit/platforms.ts";
import { lacksTpm, startTpm } from "../../test-kit/tpm.ts";
import type { Attester } from "../attester.ts";
import { createAttester } from "./create-attester.ts";
import { diagnoseAttester } from "./diagnose-attester.ts";
import { createAzureVmDriver } from "./tpm.ts";

const now = Math.floor(Date.now() / 1000);
const { publicKey } = testSigner();

test("a TPM quotes the signing key, and on an Azure machine the hardware vouches for the TPM", {
  skip: lacksTpm,
}, async (t) => {
  const tpm = await startTpm(t);
  const options = { folder: join(tpm.folder, "collateral"), onTrouble: (error: Error) => assert.fail(error) };
  await assert.rejects(
    createAttester("tpm", options),
    (error) => isAttestryError(error) && /docs\/files\/hardware-attestation\.md/.test(error.message),
  );

  // The commands of docs/files/hardware-attestation.md.
  tpm.run("tpm2_createek", "-c", "0x81010001", "-G", "rsa");
  const kinds = ["-G", "rsa", "-g", "sha256", "-s", "rsassa"];
  tpm.run("tpm2_createak", "-C", "0x81010001", "-c", "ak.ctx", ...kinds, "-u", "ak.pem", "-f", "pem");
  tpm.run("tpm2_evictcontrol", "-c", "ak.ctx", "0x81010002");
  const key = createPublicKey(readFileSync(join(tpm.folder, "ak.pem")));
  const spki = new Uint8Array(key.export({ type: "spki", format: "der" }));

  const attester = await createAttester("tpm", options);
  const bundle = await bundleOf(attester);
  const data = evidenceData(publicKey, undefined).subarray(0, 32);
  const own = await appraiseAttestation(bundle, [{ platform: "tpm", roots: [spki] } as unknown as TrustedCode], now);
  assert.deepEqual(own.reportData, data);
  assert.equal(Object.keys(own.registers ?? {}).length, 16);

  // Linux's IMA extends PCR 10 all the time.
  tpm.run("tpm2_pcrextend", `10:sha256=${"01".repeat(32)}`);
  const { entry } = await diagnoseAttester("tpm", {});
  const [trusted] = parseTrustFile(JSON.stringify({ logs: [], evidence: [entry] })).evidence ?? [];
  assert.ok(trusted && acceptCode(own, [trusted]));
  const later = await appraiseAttestation(await bundleOf(attester), [trusted], now);
  assert.notEqual(later.wholeCode, own.wholeCode);
  assert.ok(acceptCode(later, [trusted]));
  assert.ok(acceptCode(own, [{ ...trusted, code: [own.wholeCode ?? ""] }]), "the digest of all PCRs still counts");

  // Azure's paravisor stores its report in the virtual TPM, with the attestation key's modulus and exponent.
  const { n, e } = key.export({ format: "jwk" });
  const runtime = Buffer.from(JSON.stringify({ keys: [{ kid: "HCLAkPub", kty: "RSA", n, e }] }));
  const hash = new Uint8Array(64);
  hash.set(sha256(runtime));
  const store = (hardwareReport: Uint8Array, type: number): void => {
    const head = Buffer.alloc(32);
    head.write("HCLA");
    const middle = Buffer.alloc(20);
    for (const [at, value] of [runtime.length + 20, 1, type, 1, runtime.length].entries())
      middle.writeUInt32LE(value, 4 * at);
    writeFileSync(join(tpm.folder, "hcl"), Buffer.concat([head, hardwareReport, middle, runtime]));
    tpm.run("tpm2_nvwrite", "-C", "o", "-i", "hcl", "0x01400001");
  };
  tpm.run("tpm2_nvdefine", "-C", "o", "-s", String(1236 + runtime.length), "-a", "ownerread|ownerwrite", "0x01400001");
  const [amd, intel, service] = [
    await amdPlatform(now - 3600),
    await testPlatform("tdx", now),
    await attestationService(t),
  ];
  const host = { chain: amd.chain, quote: intel.quote({ code: new Uint8Array(48), data: hash, security: 0 }) };
  const [kds, pccs, metadata] = [
    await amdService(t, amd),
    await intelService(t, intel),
    await metadataService(t, host),
  ];
  const collateral = `amd=${kds.url},intel=${pccs.url},azure=${metadata.url}`;
  const entries = [
    { platform: "sev-snp", roots: [amd.root, intel.root] },
    { service: issuer, roots: [service.certificate] },
  ] as unknown as TrustedCode[];
  const appraiseAs = async (kind: "azure-vm" | "azure-token", platform: string): Promise<void> => {
    const from = kind === "azure-vm" ? "0x81010002" : service.url;
    const hardware = [createAzureVmDriver("0x81010002")];
    const evidence = await bundleOf(await createAttester(kind, { ...options, from, collateral, hardware }));
    const found = await appraiseAttestation(evidence, entries, Date.now() / 1000);
    assert.deepEqual([found.platform, found.missing, found.reportData], [platform, [], data]);
    assert.equal(found.registers?.["pcr7"], own.registers?.["pcr7"]);
    assert.equal(acceptCode(found, []), undefined, "the paravisor needs no SEPT_VE_DISABLE");
  };
  const chipRequests = (): number => kds.asked.filter((path) => path.includes("SPL")).length;
  store(amd.report(hash), 2);
  await appraiseAs("azure-vm", "sev-snp");
  await appraiseAs("azure-token", "sev-snp");
  assert.equal(chipRequests(), 0, "Azure's cache has the chip's certificate");
  host.chain = (await amdPlatform(now)).chain;
  await appraiseAs("azure-vm", "sev-snp");
  assert.equal(chipRequests(), 1, "a certificate for another chip or firmware is not taken");
  store(amd.report(hash, { vmpl: 2 }), 2);
  await assert.rejects(appraiseAs("azure-token", "sev-snp"), /not the paravisor's/);
  store(new Uint8Array(1184), 4);
  await appraiseAs("azure-vm", "tdx");
  await appraiseAs("azure-token", "tdx");
});

async function bundleOf(attester: Attester): Promise<EvidenceBundle> {
  return parseEvidenceBundle((await attester.attest(publicKey, undefined)) ?? new Uint8Array());
}
