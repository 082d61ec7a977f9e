import assert from "node:assert/strict";
import { test } from "node:test";
import { amdPlatform } from "../../../test-kit/amd-platform.ts";
import { codeOf, withChangedByte } from "../../../test-kit/outcome.ts";
import { amdChain, lacksEvidence, sample } from "../../../test-kit/real-evidence.ts";
import { parseCertificate } from "../../x509/certificate.ts";
import { keyHashOf } from "../manufacturer-chain.ts";
import { manufacturerRoots } from "../manufacturer-roots.ts";
import { appraiseSnpReport } from "./appraise-snp.ts";

const options = {
  timeSeconds: Date.parse("2025-01-01") / 1000,
  trustedRootHashes: new Set(manufacturerRoots["sev-snp"]),
};

function sampleOf(report: string, certificate: string, authorities = "ask-ark-milan.pem") {
  const certificates = amdChain(sample(`snp/${certificate}`), authorities);
  return [sample(`snp/${report}`), { certificates, revocationList: undefined }, options] as const;
}

test("real reports give their measurement, firmware version and debug flag", {
  skip: lacksEvidence,
}, async () => {
  const good = await appraiseSnpReport(...sampleOf("report2.bin", "report2-vcek.der"));
  assert.equal(good.isDebug, false);
  assert.deepEqual(good.firmware, [3, 0, 8, 115]);
  assert.equal(good.code.slice(0, 16), "a1f3930413247bb3");
  assert.deepEqual(good.missing, ["AMD's revocation list"]);
  const debug = await appraiseSnpReport(...sampleOf("milan-report.bin", "milan-vcek.der"));
  assert.equal(debug.isDebug, true);
  const leased = await appraiseSnpReport(...sampleOf("vlek-report.bin", "vlek.der", "asvk-ark-milan.pem"));
  assert.equal(leased.vmpl, 1);
});

test("a real report is refused with any byte changed, or with another chip's certificate", {
  skip: lacksEvidence,
}, async () => {
  const [report, collateral] = sampleOf("report2.bin", "report2-vcek.der");
  for (let offset = 0; offset < report.length; offset += 13)
    assert.notEqual(await codeOf(appraiseSnpReport(withChangedByte(report, offset), collateral, options)), "accepted");
  const [, other] = sampleOf("report2.bin", "milan-vcek.der");
  assert.equal(await codeOf(appraiseSnpReport(report, other, options)), "VERIFY_EVIDENCE_SIGNATURE");
});

test("AMD's revocation list must be valid at that time and name no certificate of the chain", async () => {
  const from = Date.parse("2026-06-01") / 1000;
  const platform = await amdPlatform(from);
  const trustedRootHashes = new Set([keyHashOf(parseCertificate(platform.root).subjectKey)]);
  const { certificates } = platform;
  const report = platform.report(new Uint8Array(64).fill(1));
  const appraise = async (isRevoked: boolean, timeSeconds: number) =>
    appraiseSnpReport(
      report,
      { certificates, revocationList: await platform.revocations({ isRevoked }) },
      { timeSeconds, trustedRootHashes },
    );
  assert.deepEqual((await appraise(false, from + 60)).missing, []);
  assert.equal(await codeOf(appraise(true, from + 60)), "VERIFY_EVIDENCE_REVOKED");
  assert.equal(await codeOf(appraise(false, from + 40 * 86_400)), "VERIFY_EVIDENCE_TIME");
  const migratable = platform.report(new Uint8Array(64), { policy: 1n << 18n });
  const open = await appraiseSnpReport(
    migratable,
    { certificates, revocationList: undefined },
    { timeSeconds: from, trustedRootHashes },
  );
  assert.equal(open.isDebug, true);
});
