import assert from "node:assert/strict";
import { createPublicKey } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { evidenceData, isAttestryError, parseEvidenceBundle, sha256, type TrustedCode } from "@attestry/core";
import { appraise } from "../../../core/src/evidence/appraise.ts";
import { amdPlatform } from "../../../core/test-kit/amd-platform.ts";
import { testSigner } from "../../../core/test-kit/log.ts";
import { amdService } from "../../test-kit/platforms.ts";
import { lacksTpm, startTpm } from "../../test-kit/tpm.ts";
import { openAttester } from "./open.ts";

const now = Math.floor(Date.now() / 1000);
const { publicKey } = testSigner();

test("a TPM quotes the signing key, and on an Azure machine the hardware vouches for the TPM", {
  skip: lacksTpm,
}, async (t) => {
  const tpm = await startTpm(t);
  const options = { folder: join(tpm.folder, "collateral"), onTrouble: (error: Error) => assert.fail(error) };
  await assert.rejects(
    openAttester("tpm", options),
    (error) => isAttestryError(error) && /docs\/evidence\.md/.test(error.message),
  );

  // The commands of docs/evidence.md.
  tpm.run("tpm2_createek", "-c", "0x81010001", "-G", "rsa");
  const kinds = ["-G", "rsa", "-g", "sha256", "-s", "rsassa"];
  tpm.run("tpm2_createak", "-C", "0x81010001", "-c", "ak.ctx", ...kinds, "-u", "ak.pem", "-f", "pem");
  tpm.run("tpm2_evictcontrol", "-c", "ak.ctx", "0x81010002");
  const key = createPublicKey(readFileSync(join(tpm.folder, "ak.pem")));
  const spki = new Uint8Array(key.export({ type: "spki", format: "der" }));

  const attester = await openAttester("tpm", options);
  const bundle = parseEvidenceBundle((await attester.attest(publicKey, undefined)) ?? new Uint8Array());
  const data = evidenceData(publicKey, undefined).subarray(0, 32);
  const own = await appraise(bundle, [{ platform: "tpm", roots: [spki] } as unknown as TrustedCode], now);
  assert.deepEqual(own.reportData, data);
  assert.equal(Object.keys(own.registers ?? {}).length, 16);

  // Azure's paravisor stores its report in the virtual TPM, with the attestation key's modulus and exponent.
  const { n, e } = key.export({ format: "jwk" });
  const runtime = Buffer.from(JSON.stringify({ keys: [{ kid: "HCLAkPub", kty: "RSA", n, e }] }));
  const machine = await amdPlatform(now - 3600);
  const hash = new Uint8Array(64);
  hash.set(sha256(runtime));
  const head = Buffer.alloc(32);
  head.write("HCLA");
  const middle = Buffer.alloc(20);
  for (const [at, value] of [runtime.length + 20, 1, 2, 1, runtime.length].entries())
    middle.writeUInt32LE(value, 4 * at);
  const report = Buffer.concat([head, machine.report(hash), middle, runtime]);
  writeFileSync(join(tpm.folder, "hcl"), report);
  tpm.run("tpm2_nvdefine", "-C", "o", "-s", String(report.length), "-a", "ownerread|ownerwrite", "0x01400001");
  tpm.run("tpm2_nvwrite", "-C", "o", "-i", "hcl", "0x01400001");
  const { url: collateral } = await amdService(t, machine);
  const azure = await openAttester("azure-vm", { ...options, from: "0x81010002", collateral });
  const evidence = parseEvidenceBundle((await azure.attest(publicKey, undefined)) ?? new Uint8Array());
  const roots = [{ platform: "sev-snp", roots: [machine.root] } as unknown as TrustedCode];
  const appraisal = await appraise(evidence, roots, now);
  assert.deepEqual([appraisal.platform, appraisal.missing], ["sev-snp", []]);
  assert.deepEqual(appraisal.reportData, data);
});
