import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { test } from "node:test";
import { issue, pem } from "../../test-kit/certificates.ts";
import { type TestPlatform, testPlatform } from "../../test-kit/intel-platform.ts";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { disableWebCrypto } from "../../test-kit/outcome.ts";
import { noise, testRecording } from "../../test-kit/recording.ts";
import { tpmQuote } from "../../test-kit/tpm.ts";
import { encodeEvidenceBundle, evidenceData, nameEvidence } from "../evidence/bundle.ts";
import { collateralParts } from "../evidence/intel/parts.ts";
import {
  encodeHex,
  encodeProofFile,
  parseProofFile,
  parseTrustFile,
  type Report,
  sha256,
  signStatement,
  type Trust,
  verify,
  withTreeEvidence,
} from "../index.ts";
import { parseCertificate } from "../x509/certificate.ts";

const now = Date.parse("2026-06-10") / 1000;
const content = noise(1000);
const code = new Uint8Array(32).fill(7);
const after = { origin: "log.example.gov/1", size: 4, rootHash: new Uint8Array(32).fill(9) };

interface Case {
  /** The key that the hardware evidence is bound to. Default: the signing key. */
  readonly key?: ReturnType<typeof testSigner>;
  readonly isDebug?: boolean;
  /** `lost`: the recording names evidence that the proof file lacks. */
  readonly hardware?: "none" | "lost";
  /** Evidence to carry instead of the platform's quote. */
  readonly bundle?: Uint8Array;
}

/** Verifies a recording signed inside an enclave of that platform against `trustFile.evidence`. */
async function judge(platform: TestPlatform, evidence: object[] | undefined, one: Case = {}): Promise<Report> {
  const signer = testSigner();
  const log = testLog("log.example.gov/1", now);
  const data = evidenceData((one.key ?? signer).publicKey, after.rootHash);
  const quote = platform.quote({ code, data, isDebug: one.isDebug === true });
  const parts = new Map([["quote", quote], ...collateralParts(await platform.collateral())]);
  const hardware = one.bundle ?? encodeEvidenceBundle({ kind: "sgx", parts });
  const start = { after, evidence: one.hardware === "none" ? "none" : nameEvidence(hardware) };
  const { recording, head } = testRecording(content, 100, "bytes", start);
  const claims = { issuer: "https://police.example.gov", subject: "cam-7", issuedAt: now, digest: sha256(content) };
  const statement = await signStatement({ ...claims, recording: head, after }, signer);
  const bare = parseProofFile(await log.proof(log.append(statement)));
  const receipts = bare.receipts.map((receipt) => withTreeEvidence(receipt, {}));
  const carried = one.hardware === undefined ? { ...bare.evidence, hardware } : bare.evidence;
  const proof = encodeProofFile({ ...bare, evidence: carried, receipts, recording });
  const trusted = evidence && parseTrustFile(JSON.stringify({ logs: [], evidence })).evidence;
  const trust: Trust = { ...log.trust, acceptEnrolled: true, evidence: trusted };
  return verify({ proof, digest: sha256(content), trust });
}

const found = ({ verdict, checks }: Report) => {
  const check = checks.find(({ name }) => name === "evidence");
  return [verdict, check?.status, check?.code];
};

test("the trust file lists the code that may sign, and the verdict names the code that signed", async () => {
  const platform = await testPlatform("sgx", now - 86_400);
  const agent = { name: "Attestry agent 1", platform: "sgx", code: [encodeHex(code)], roots: [pem(platform.root)] };
  const good = await judge(platform, [agent]);
  assert.deepEqual(found(good), ["verified", "pass", undefined]);
  assert.match(good.summary, /Signed by Attestry agent 1 inside an SGX enclave, up to date when it signed\.$/);

  const others: [object[] | undefined, Case, unknown[]][] = [
    [[{ ...agent, code: ["00".repeat(32)] }], {}, ["untrusted", "fail", "VERIFY_EVIDENCE_CODE"]],
    [[agent], { isDebug: true }, ["untrusted", "fail", "VERIFY_EVIDENCE_DEBUG"]],
    [[agent], { key: testSigner() }, ["untrusted", "fail", "VERIFY_EVIDENCE_KEY"]],
    [[agent], { hardware: "none" }, ["untrusted", "fail", "VERIFY_EVIDENCE_NONE"]],
    [[agent], { hardware: "lost" }, ["incomplete", "unknown", undefined]],
    [undefined, { hardware: "none" }, ["verified", "unknown", undefined]],
    [undefined, { hardware: "lost" }, ["verified", "unknown", undefined]],
  ];
  for (const [evidence, one, expected] of others)
    assert.deepEqual(found(await judge(platform, evidence, one)), expected);
});

test("evidence that cannot be checked without WebCrypto makes the verdict incomplete, not untrusted", async (t) => {
  const platform = await testPlatform("sgx", now - 86_400);
  const tpm = await issue({ subject: "CN=tpm", kind: "RSA 2048" });
  const { quote, signature, pcrs } = tpmQuote(KeyObject.from(tpm.keys.privateKey), code);
  const key = parseCertificate(tpm.der).subjectKey.spki;
  const parts = new Map(Object.entries({ "tpm-quote": quote, "tpm-signature": signature, pcrs, key }));
  const bundle = encodeEvidenceBundle({ kind: "tpm", parts });
  const camera = { name: "Camera", platform: "tpm", code: [encodeHex(code)], roots: [pem(tpm.der)] };
  disableWebCrypto(t);
  const report = await judge(platform, [camera], { bundle });
  assert.deepEqual(found(report), ["incomplete", "unknown", undefined]);
  assert.match(report.checks.find(({ name }) => name === "evidence")?.detail ?? "", /cannot be checked here/);
});
