import assert from "node:assert/strict";
import { KeyObject, sign } from "node:crypto";
import { test } from "node:test";
import { type Issued, issue, pem } from "../../../test-kit/certificates.ts";
import {
  assertOutcomes,
  assertUnsupported,
  codeOf,
  disableWebCrypto,
  withChangedByte,
} from "../../../test-kit/outcome.ts";
import { lacksEvidence, tokenSample } from "../../../test-kit/real-evidence.ts";
import { rootsOf } from "../../../test-kit/roots.ts";
import { encodeBase64Url, encodeUtf8 } from "../../index.ts";
import { keyHashOf, parseManufacturerChain } from "../manufacturer-chain.ts";
import { appraiseToken } from "./appraise-token.ts";

test("a real token verifies within its validity period, under the service's key that the trust file names", {
  skip: lacksEvidence,
}, async () => {
  const evidence = tokenSample();
  const [certificate] = parseManufacturerChain(evidence.certificates);
  const trustedRootHashes = new Set(certificate === undefined ? [] : [keyHashOf(certificate.subjectKey)]);
  const timeSeconds = Date.parse("2022-06-01") / 1000;
  const { platform, code, isDebug, saidBy } = await appraiseToken(evidence, { timeSeconds, trustedRootHashes });
  assert.deepEqual([platform, isDebug, saidBy], ["sgx", true, "https://sharedwus.wus.attest.azure.net"]);
  assert.equal(code, "292a1f4b519e46627eb2478a3d9851405653c5b4b0a6925de843834d9216850e");
  const refused: [string, () => Promise<unknown>][] = [
    ["VERIFY_EVIDENCE_TIME", () => appraiseToken(evidence, { timeSeconds: timeSeconds + 86_400, trustedRootHashes })],
    ["VERIFY_CERTIFICATE", () => appraiseToken(evidence, { timeSeconds, trustedRootHashes: new Set() })],
  ];
  for (const [expected, outcome] of refused) assert.equal(await codeOf(outcome()), expected);
  for (let offset = 2; offset < evidence.token.length; offset += 101) {
    const token = withChangedByte(evidence.token, offset);
    assert.notEqual(
      await codeOf(appraiseToken({ ...evidence, token }, { timeSeconds, trustedRootHashes })),
      "accepted",
      `${offset}`,
    );
  }
});

const timeSeconds = Date.parse("2026-06-01") / 1000;

function tokenOf(service: Issued, claims: object, header: object = {}): Uint8Array {
  const part = (value: object): string => encodeBase64Url(encodeUtf8(JSON.stringify(value)));
  const text = `${part({ alg: "RS256", ...header })}.${part({ iss: "https://attest.example", nbf: timeSeconds, exp: timeSeconds + 600, ...claims })}`;
  const key = KeyObject.from(service.keys.privateKey);
  return encodeUtf8(`${text}.${encodeBase64Url(new Uint8Array(sign("sha256", Buffer.from(text), key)))}`);
}

/** A report in Windows' format. Only the service checks the report's own signature. */
function vbsReport(imageId: Buffer, authorId: Buffer, flags = 0): Uint8Array {
  const bytes = Buffer.alloc(24 + 224 + 256);
  for (const [offset, value] of [bytes.length, 1, 1, 224, 256, 0, 224, 1].entries())
    bytes.writeUInt32LE(value, 4 * offset);
  authorId.copy(bytes, 24 + 136);
  imageId.copy(bytes, 24 + 184);
  bytes.writeUInt32LE(flags, 24 + 212);
  return new Uint8Array(bytes);
}

test("a VBS enclave is accepted by the service's token, and its report must name the same enclave", async () => {
  const service = await issue({ subject: "CN=https://attest.example", kind: "RSA 2048" });
  const certificates = encodeUtf8(pem(service.der));
  const trustedRootHashes = new Set(
    parseManufacturerChain(certificates).map(({ subjectKey }) => keyHashOf(subjectKey)),
  );
  const [image, author, data] = [Buffer.alloc(16, 1), Buffer.alloc(32, 2), Buffer.alloc(64, 3)];
  const claims = {
    enclaveImageId: image.toString("base64url"),
    enclaveAuthorId: author.toString("base64url"),
    enclaveFlags: 0,
    rp_data: data.toString("base64url"),
  };
  const appraise = (changed: object, report?: Uint8Array) =>
    appraiseToken(
      { token: tokenOf(service, { ...claims, ...changed }), certificates, vbsReport: report },
      { timeSeconds, trustedRootHashes },
    );
  const good = await appraise({}, vbsReport(image, author));
  assert.deepEqual([good.platform, good.code, good.isDebug], ["vbs", "01".repeat(16), false]);
  assert.deepEqual(good.reportData, new Uint8Array(data));
  assert.equal((await appraise({ enclaveFlags: 4 })).isDebug, true);
  assert.equal(await codeOf(appraise({}, vbsReport(author.subarray(0, 16), author))), "VERIFY_EVIDENCE_PLATFORM");
  assert.equal(await codeOf(appraise({}, vbsReport(image, Buffer.alloc(32)))), "VERIFY_EVIDENCE_PLATFORM");
  assert.equal(await codeOf(appraise({}, vbsReport(image, author, 1))), "VERIFY_EVIDENCE_PLATFORM");
  for (const claim of Object.keys(claims))
    assert.equal(await codeOf(appraise({ [claim]: undefined })), "MALFORMED_EVIDENCE");
});

test("a token counts only under the trusted service's signature, and only while it is valid", async () => {
  const issueService = () => issue({ subject: "CN=https://attest.example", kind: "RSA 2048" });
  const [service, namesake] = [await issueService(), await issueService()];
  const trustedRootHashes = rootsOf(service.der);
  const claims = {
    "x-ms-attestation-type": "sgx",
    "x-ms-sgx-mrenclave": "01".repeat(32),
    "x-ms-sgx-mrsigner": "02".repeat(32),
    "x-ms-sgx-is-debuggable": false,
    "x-ms-sgx-report-data": "03".repeat(64),
  };
  const appraise = (token: Uint8Array, by = service) =>
    appraiseToken(
      { token, certificates: encodeUtf8(pem(by.der)), vbsReport: undefined },
      { timeSeconds, trustedRootHashes },
    );
  const withClaims = (changed: object) => appraise(tokenOf(service, { ...claims, ...changed }));
  assert.equal((await withClaims({})).code, "01".repeat(32));
  assert.equal((await withClaims({ "x-ms-sgx-is-debuggable": true })).isDebug, true);
  await assertOutcomes({
    "another key's signature": ["VERIFY_EVIDENCE_SIGNATURE", () => appraise(tokenOf(namesake, claims))],
    "another key with its own certificate": ["VERIFY_CERTIFICATE", () => appraise(tokenOf(namesake, claims), namesake)],
    "another algorithm": ["MALFORMED_EVIDENCE", () => appraise(tokenOf(service, claims, { alg: "none" }))],
    "a header that is not base64url": ["MALFORMED_EVIDENCE", () => appraise(encodeUtf8("!.e30.AA"))],
    "a header that is null": ["MALFORMED_EVIDENCE", () => appraise(encodeUtf8("bnVsbA.e30.AA"))],
    "a critical header": ["MALFORMED_EVIDENCE", () => appraise(tokenOf(service, claims, { crit: ["b64"] }))],
    expired: ["VERIFY_EVIDENCE_TIME", () => withClaims({ nbf: timeSeconds - 2 * 86_400, exp: timeSeconds - 86_400 })],
    "not valid yet": [
      "VERIFY_EVIDENCE_TIME",
      () => withClaims({ nbf: timeSeconds + 86_400, exp: timeSeconds + 2 * 86_400 }),
    ],
    "no end": ["MALFORMED_EVIDENCE", () => withClaims({ exp: undefined })],
    "no issuer": ["MALFORMED_EVIDENCE", () => withClaims({ iss: undefined })],
  });
});

test("a token is reported as unsupported without WebCrypto", async (t) => {
  const root = await issue({ subject: "CN=Root", ca: {} });
  const service = await issue({ subject: "CN=https://attest.example", by: root, kind: "RSA 2048" });
  const evidence = {
    token: tokenOf(service, {}),
    certificates: encodeUtf8(pem(service.der, root.der)),
    vbsReport: undefined,
  };
  disableWebCrypto(t);
  await assertUnsupported(
    appraiseToken(evidence, { timeSeconds, trustedRootHashes: rootsOf(root.der) }),
    /Azure Attestation token/,
  );
});
