import assert from "node:assert/strict";
import { test } from "node:test";
import { isAttestryError } from "../index.ts";
import type { Appraisal } from "./appraisal.ts";
import { acceptCode } from "./attestation-policy.ts";
import { parseTrustedCode } from "./trusted-code.ts";

const code = "ab".repeat(48);
const appraisal: Appraisal = {
  platform: "tdx",
  code,
  isDebug: false,
  reportData: new Uint8Array(64),
  level: "UpToDate",
  missing: [],
  registers: { rtmr1: "01".repeat(48), rtmr2: "02".repeat(48) },
};
const entry = { name: "agent 1", platform: "tdx", code: [code], registers: { rtmr1: "01".repeat(48) } };

function outcome(found: Partial<Appraisal>, change: object = {}): string | undefined {
  try {
    return acceptCode({ ...appraisal, ...found }, [parseTrustedCode({ ...entry, ...change }, 0)])?.name;
  } catch (error) {
    if (isAttestryError(error)) return error.code;
    throw error;
  }
}

test("code is accepted by measurement and boot registers, at the levels that the trust file allows", () => {
  assert.equal(outcome({}), "agent 1");
  assert.equal(outcome({ code: "cd".repeat(48) }), "VERIFY_EVIDENCE_CODE");
  assert.equal(outcome({ registers: { rtmr1: "03".repeat(48) } }), "VERIFY_EVIDENCE_CODE");
  assert.equal(outcome({ saidBy: "https://attest.example" }), "VERIFY_EVIDENCE_CODE");
  assert.equal(outcome({ isDebug: true }), "VERIFY_EVIDENCE_DEBUG");
  assert.equal(outcome({ level: "Revoked" }), "VERIFY_EVIDENCE_REVOKED");
  assert.equal(outcome({ level: "OutOfDate" }), "VERIFY_EVIDENCE_LEVEL");
  assert.equal(outcome({ level: "OutOfDate" }, { levels: ["OutOfDate"] }), "agent 1");
});

test("AMD has no TCB levels, so each firmware component is checked against a minimum version", () => {
  const snp = { platform: "sev-snp", registers: {}, firmware: [4, 0, 24, 200] };
  const found = { platform: "sev-snp", registers: {}, level: undefined } as const;
  assert.equal(outcome({ ...found, firmware: [4, 0, 24, 219] }, snp), "agent 1");
  assert.equal(outcome({ ...found, firmware: [5, 0, 23, 219] }, snp), "VERIFY_EVIDENCE_LEVEL");
  assert.equal(outcome({ ...found, firmware: [1, 4, 0, 24, 219] }, snp), "VERIFY_EVIDENCE_LEVEL");
  // On Azure the measurement is the paravisor's; the TPM's PCRs measure what it booted.
  const azure = { ...found, firmware: [4, 0, 24, 219], registers: { pcr4: "04".repeat(32) } };
  assert.equal(outcome(azure, snp), "VERIFY_EVIDENCE_CODE");
  assert.equal(outcome(azure, { ...snp, registers: { pcr4: "04".repeat(32) } }), "agent 1");
});
