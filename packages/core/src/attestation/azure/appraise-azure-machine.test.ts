import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf, withChangedByte } from "../../../test-kit/outcome.ts";
import { azureSample, lacksEvidence } from "../../../test-kit/real-evidence.ts";
import { encodeHex } from "../../index.ts";
import { manufacturerRoots } from "../manufacturer-roots.ts";
import { appraiseAzureMachine } from "./appraise-azure-machine.ts";

const trustedRootHashes = new Set(manufacturerRoots["azure-vm"]);

test("a real confidential machine shows its hardware, what it booted, and the caller's data", {
  skip: lacksEvidence,
}, async () => {
  const options = { timeSeconds: Date.parse("2026-01-01") / 1000, trustedRootHashes };
  const milan = await appraiseAzureMachine(azureSample("snp-evidence-v2"), options);
  assert.equal(milan.platform, "sev-snp");
  assert.equal(milan.isDebug, false);
  assert.equal(milan.registers?.["pcr0"], "84275b2f4312cd4fc6cbe6b152ad3c3683e513d9f1e23c34fca160c8cca7a6a7");
  assert.equal(encodeHex(milan.reportData).slice(0, 16), "982f5c6e45df0ed3");
  const genoa = await appraiseAzureMachine(azureSample("snp-evidence-genoa"), options);
  assert.equal(Object.keys(genoa.registers ?? {}).length, 25);
  const tdx = await appraiseAzureMachine(azureSample("tdx-evidence-v1"), options);
  assert.equal(tdx.platform, "tdx");
  assert.equal(new TextDecoder().decode(tdx.reportData), "challenge");
  assert.deepEqual(tdx.missing, ["Intel's collateral"]);
});

test("a real machine's evidence is refused if any part is changed or taken from another machine", {
  skip: lacksEvidence,
}, async () => {
  const options = { timeSeconds: Date.parse("2026-01-01") / 1000, trustedRootHashes };
  const [own, other] = [azureSample("snp-evidence-v2"), azureSample("snp-evidence-genoa")];
  const refuses = async (change: Partial<typeof own>): Promise<void> =>
    assert.notEqual(await codeOf(appraiseAzureMachine({ ...own, ...change }, options)), "accepted");
  for (let offset = 33; offset < own.hclReport.length; offset += 97)
    await refuses({ hclReport: withChangedByte(own.hclReport, offset) });
  for (const part of ["quote", "signature", "pcrs"] as const)
    await refuses({ tpm: { ...own.tpm, [part]: withChangedByte(own.tpm[part], 70) } });
  await refuses({ tpm: other.tpm });
  await refuses({ certificates: other.certificates });
});
