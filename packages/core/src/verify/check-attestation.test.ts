import assert from "node:assert/strict";
import { KeyObject, sign } from "node:crypto";
import { test } from "node:test";
import { amdPlatform } from "../../test-kit/amd-platform.ts";
import { type Issued, issue, pem } from "../../test-kit/certificates.ts";
import { type TestPlatform, testPlatform } from "../../test-kit/intel-platform.ts";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { disableWebCrypto } from "../../test-kit/outcome.ts";
import { noise, testRecording } from "../../test-kit/recording.ts";
import { tpmQuote } from "../../test-kit/tpm.ts";
import { encodeEvidenceBundle, evidenceData, nameEvidence } from "../attestation/evidence-bundle.ts";
import { collateralParts } from "../attestation/intel/collateral-parts.ts";
import {
  encodeBase64Url,
  encodeHex,
  encodePemCertificates,
  encodeProofFile,
  encodeUtf8,
  type PublicKey,
  parseProofFile,
  parseTrustFile,
  type Report,
  type Signer,
  sha256,
  signStatement,
  type Trust,
  verify,
  withTreeEvidence,
} from "../index.ts";
import { parseCertificate } from "../x509/certificate.ts";
import { checkAppraisal } from "./check-attestation.ts";

const now = Date.parse("2026-06-10") / 1000;
const content = noise(1000);
const code = new Uint8Array(32).fill(7);
const after = { origin: "log.example.gov/1", size: 4, rootHash: new Uint8Array(32).fill(9) };

interface Case {
  readonly signer?: Signer;
  /** The key that the hardware evidence is bound to. Default: the signing key. */
  readonly key?: ReturnType<typeof testSigner>;
  readonly isDebug?: boolean;
  readonly security?: number;
  /** `lost`: the recording names evidence that the proof file lacks. */
  readonly hardware?: "none" | "lost";
  /** Evidence to carry instead of the platform's quote. */
  readonly bundle?: Uint8Array;
  /** What the proof file lacks. */
  readonly lacks?: "key" | "receipt";
}

/** Verifies a recording that was signed in an enclave of `platform`. `evidence` goes into the trust file. */
async function judge(platform: TestPlatform, evidence: object[] | undefined, one: Case = {}): Promise<Report> {
  const { signer = testSigner() } = one;
  const log = testLog("log.example.gov/1", now);
  const data = evidenceData((one.key ?? signer).publicKey, after.rootHash);
  const quote = platform.quote({ code, data, isDebug: one.isDebug === true, security: one.security ?? 0x10 });
  const parts = new Map([["quote", quote], ...collateralParts(await platform.collateral())]);
  const hardware = one.bundle ?? encodeEvidenceBundle({ kind: platform.kind, parts });
  const start = { after, evidence: one.hardware === "none" ? "none" : nameEvidence(hardware) };
  const { recording, head } = testRecording(content, 100, "bytes", start);
  const claims = { issuer: "https://police.example.gov", subject: "cam-7", issuedAt: now, digest: sha256(content) };
  const statement = await signStatement({ ...claims, recording: head, after }, signer);
  const bare = parseProofFile(await log.proof(log.append(statement)));
  const receipts = (one.lacks === "receipt" ? [] : bare.receipts).map((receipt) => withTreeEvidence(receipt, {}));
  const carried = { ...(one.lacks !== "key" && bare.evidence), ...(one.hardware === undefined && { hardware }) };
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
    [
      [agent],
      { bundle: encodeEvidenceBundle({ kind: "azure-token", parts: new Map() }) },
      ["incomplete", "unknown", undefined],
    ],
    [[agent], { lacks: "key" }, ["incomplete", "unknown", undefined]],
    [[agent], { lacks: "receipt" }, ["incomplete", "unknown", undefined]],
    [undefined, { hardware: "none" }, ["verified", "unknown", undefined]],
    [undefined, { hardware: "lost" }, ["verified", "unknown", undefined]],
    [undefined, {}, ["verified", "unknown", undefined]],
    [
      undefined,
      { bundle: encodeEvidenceBundle({ kind: "tdx", parts: new Map() }) },
      ["verified", "unknown", undefined],
    ],
  ];
  for (const [evidence, one, expected] of others)
    assert.deepEqual(found(await judge(platform, evidence, one)), expected);
});

async function tpmEvidence(data: Uint8Array = code): Promise<{
  readonly bundle: Uint8Array;
  readonly tpm: Issued;
  readonly pcrs: Uint8Array;
}> {
  const tpm = await issue({ subject: "CN=tpm", kind: "RSA 2048" });
  const { quote, signature, pcrs } = tpmQuote(KeyObject.from(tpm.keys.privateKey), data);
  const key = parseCertificate(tpm.der).subjectKey.spki;
  const parts = new Map(Object.entries({ "tpm-quote": quote, "tpm-signature": signature, pcrs, key }));
  return { bundle: encodeEvidenceBundle({ kind: "tpm", parts }), tpm, pcrs };
}

test("a verdict on a TPM says that only the trust file vouches for it, and names no manufacturer", async () => {
  const platform = await testPlatform("sgx", now - 86_400);
  const signer = testSigner();
  const { bundle, tpm, pcrs } = await tpmEvidence(evidenceData(signer.publicKey, after.rootHash).subarray(0, 32));
  const root = KeyObject.from(tpm.keys.publicKey).export({ type: "spki", format: "pem" });
  const entry = { name: "Bus 9", platform: "tpm", code: [encodeHex(sha256(pcrs))], roots: [root] };
  const report = await judge(platform, [entry], { signer, bundle });
  const check = report.checks.find(({ name }) => name === "evidence");
  const caveat = /Only the trust file vouches for that TPM: nothing else shows that it is a real chip\./;
  assert.equal(report.verdict, "verified");
  assert.match(report.summary, caveat);
  assert.match(check?.detail ?? "", caveat);
  assert.equal(check?.trust, "the trust file alone");

  const refused = await judge(platform, [{ ...entry, code: ["00".repeat(32)] }], { signer, bundle });
  assert.equal(refused.verdict, "untrusted");
  assert.doesNotMatch(JSON.stringify(refused.checks), /manufacturer/);
});

test("under an unknown root the code's hash is only a claim; optional evidence never worsens the verdict", async () => {
  const platform = await testPlatform("sgx", now - 86_400);
  const { bundle, pcrs } = await tpmEvidence();
  const other = { name: "Other", platform: "sgx", code: [encodeHex(code)] };
  for (const [one, measurement] of [
    [{ bundle }, sha256(pcrs)],
    [{}, code],
  ] as const)
    for (const [evidence, verdict] of [
      [undefined, "verified"],
      [[other], "untrusted"],
    ] as const) {
      const report = await judge(platform, evidence && [...evidence], one);
      const check = report.checks.find(({ name }) => name === "evidence");
      assert.equal(report.verdict, verdict);
      assert.ok(check?.detail.includes(`claims the measurement ${encodeHex(measurement)}.`), String(check?.detail));
      assert.equal(check?.facts?.["platform"], undefined, "pages show the facts as true");
    }
});

test("evidence from a TDX machine that its host can interfere with or migrate is never accepted", async () => {
  const platform = await testPlatform("tdx", now - 86_400);
  const registers = { rtmr1: "00".repeat(48) };
  const agent = {
    name: "A",
    platform: "tdx",
    code: ["07".repeat(32) + "00".repeat(16)],
    registers,
    roots: [pem(platform.root)],
  };
  assert.deepEqual(found(await judge(platform, [agent])), ["verified", "pass", undefined]);
  for (const security of [0x00, 0x30])
    assert.deepEqual(found(await judge(platform, [agent], { security })), [
      "untrusted",
      "fail",
      "VERIFY_EVIDENCE_DEBUG",
    ]);
});

test("a Windows VBS token counts only for the key that it names, which must be isolated and not debugged", async () => {
  const platform = await testPlatform("sgx", now - 86_400);
  const [service, own] = [
    await issue({ subject: "CN=service", kind: "RSA 2048" }),
    await issue({ subject: "CN=own", kind: "RSA 2048" }),
  ];
  const rsaSign = ({ keys }: Issued, data: Uint8Array): Buffer => sign("sha256", data, KeyObject.from(keys.privateKey));
  const publicKey = parseCertificate(own.der).publicKey as PublicKey;
  const signer = { publicKey, sign: async (data: Uint8Array) => rsaSign(own, data) };
  const part = (value: object): string => encodeBase64Url(encodeUtf8(JSON.stringify(value)));
  const outcome = async (n: Uint8Array, info: object) => {
    const claims = {
      iss: "https://attest.example",
      nbf: now,
      exp: now + 60,
      "x-ms-policy-hash": encodeBase64Url(code),
      nonce: encodeBase64Url(evidenceData(publicKey, after.rootHash).subarray(0, 32)),
      "x-ms-tpm-request-key": { jwk: { n: encodeBase64Url(n) }, info },
    };
    const signed = `${part({ alg: "RS256" })}.${part(claims)}`;
    const token = encodeUtf8(`${signed}.${encodeBase64Url(rsaSign(service, encodeUtf8(signed)))}`);
    const parts = new Map(Object.entries({ token, certificates: encodeUtf8(pem(service.der)) }));
    const desk = {
      name: "Desk",
      platform: "vbs-key",
      service: claims.iss,
      code: [encodeHex(code)],
      roots: [pem(service.der)],
    };
    const bundle = encodeEvidenceBundle({ kind: "azure-token", parts });
    return found(await judge(platform, [desk], { bundle, signer }))[2];
  };
  const vbs = (flags: object): object => ({ vbs_ncrypt: { vbs_trustlet_report: { flags } } });
  assert.equal(await outcome(publicKey.bytes, vbs({ trustlet_debugged: false })), undefined);
  assert.equal(await outcome(noise(256), vbs({ trustlet_debugged: false })), "VERIFY_EVIDENCE_KEY");
  assert.equal(await outcome(publicKey.bytes, vbs({ trustlet_debugged: true })), "VERIFY_EVIDENCE_DEBUG");
  assert.equal(await outcome(publicKey.bytes, vbs({})), "MALFORMED_EVIDENCE");
  assert.equal(await outcome(publicKey.bytes, { tpm_quote: { hash_alg: "sha-256" } }), "VERIFY_EVIDENCE_PLATFORM");
});

test("evidence that cannot be checked without WebCrypto makes the verdict incomplete, not untrusted", async (t) => {
  const platform = await testPlatform("sgx", now - 86_400);
  const { bundle, tpm } = await tpmEvidence();
  const camera = { name: "Camera", platform: "tpm", code: [encodeHex(code)], roots: [pem(tpm.der)] };
  disableWebCrypto(t);
  const report = await judge(platform, [camera], { bundle });
  assert.deepEqual(found(report), ["incomplete", "unknown", undefined]);
  assert.match(report.checks.find(({ name }) => name === "evidence")?.detail ?? "", /cannot be checked here/);
  const stranger = { ...camera, roots: [pem(platform.root)] };
  assert.deepEqual(
    found(await judge(platform, [stranger], { bundle })).slice(0, 2),
    ["untrusted", "fail"],
    "an unknown root needs no WebCrypto",
  );
});

test("evidence without the manufacturer's revocation list proves nothing yet", async () => {
  const [platform, amd, signer] = [
    await testPlatform("sgx", now - 86_400),
    await amdPlatform(now - 86_400),
    testSigner(),
  ];
  const report = amd.report(evidenceData(signer.publicKey, after.rootHash));
  const measurement = encodeHex(report.subarray(0x90, 0xc0));
  const roots = [encodePemCertificates([amd.root])];
  const agent = { name: "A", platform: "sev-snp", code: [measurement], firmware: [0, 0, 0, 0], roots };
  for (const [more, expected] of [
    [{ crl: await amd.revocations() }, ["verified", "pass", undefined]],
    [{}, ["incomplete", "unknown", undefined]],
  ] as const) {
    const parts = new Map(Object.entries({ report, certificates: amd.certificates, ...more }));
    const bundle = encodeEvidenceBundle({ kind: "sev-snp", parts });
    assert.deepEqual(found(await judge(platform, [agent], { bundle, signer })), expected);
  }
});

// Only the manufacturer can make evidence that holds without a root in the trust file, so this starts at the appraisal.
test("the manufacturer's genuine evidence does not pass for code that no trust file names", async () => {
  const { publicKey } = testSigner();
  const reportData = evidenceData(publicKey, after.rootHash);
  const genuine = { platform: "sgx", code: encodeHex(code), level: "UpToDate", isDebug: false, missing: [] } as const;
  const agent = { name: "A", platform: "sgx", code: [genuine.code] };
  const { evidence = [] } = parseTrustFile(JSON.stringify({ logs: [], evidence: [agent] }));
  for (const [trusted, expected] of [
    [evidence, [undefined, "A"]],
    [[], ["unknown", undefined]],
  ] as const) {
    const { status, facts } = await checkAppraisal({ ...genuine, reportData }, trusted, publicKey, after.rootHash);
    assert.deepEqual([status, facts?.["name"]], expected);
  }
});
