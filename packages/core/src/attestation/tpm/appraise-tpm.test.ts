import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf, withChangedByte } from "../../../test-kit/outcome.ts";
import { azureSample, lacksEvidence } from "../../../test-kit/real-evidence.ts";
import { parseHclReport } from "../azure/hcl-report.ts";
import { keyHashOf } from "../manufacturer-chain.ts";
import { appraiseTpmQuote } from "./appraise-tpm.ts";

test("a real TPM's quote counts when the trust file names its key", { skip: lacksEvidence }, async () => {
  const { tpm, hclReport } = azureSample("snp-evidence-v2");
  const { attestationKey } = parseHclReport(hclReport);
  const evidence = { ...tpm, key: { spki: attestationKey.spki } };
  const options = { timeSeconds: 0, trustedRootHashes: new Set([keyHashOf(attestationKey)]) };
  const { registers, wholeCode } = await appraiseTpmQuote(evidence, options);
  assert.equal(Object.keys(registers ?? {}).length, 24);
  assert.equal(wholeCode, "2304510eb15046d5c940e957b6ac93bc805e3ffcadb38e0a1b95442e552cb004");
  assert.equal(
    await codeOf(appraiseTpmQuote(evidence, { timeSeconds: 0, trustedRootHashes: new Set() })),
    "VERIFY_EVIDENCE_PLATFORM",
  );
  for (const part of ["quote", "signature", "pcrs"] as const)
    for (const offset of [0, 20, tpm[part].length - 1]) {
      const changed = { ...evidence, [part]: withChangedByte(tpm[part], offset) };
      assert.notEqual(await codeOf(appraiseTpmQuote(changed, options)), "accepted", `${part} ${offset}`);
    }
});
