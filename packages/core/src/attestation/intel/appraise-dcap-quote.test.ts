import assert from "node:assert/strict";
import { test } from "node:test";
import { type CollateralOptions, testPlatform } from "../../../test-kit/intel-platform.ts";
import { codeOf, withChangedByte } from "../../../test-kit/outcome.ts";
import { intelSample, lacksEvidence, sample } from "../../../test-kit/real-evidence.ts";
import { encodeHex } from "../../index.ts";
import { parseCertificate } from "../../x509/certificate.ts";
import { keyHashOf } from "../manufacturer-chain.ts";
import { manufacturerRoots } from "../manufacturer-roots.ts";
import { appraiseDcapQuote } from "./appraise-dcap-quote.ts";
import type { IntelCollateral } from "./collateral.ts";

const trustedRootHashes = new Set(manufacturerRoots.sgx);

test("real quotes get the verdict that Intel's collateral of their time gives", { skip: lacksEvidence }, async () => {
  const appraiseSample = async (quote: string, path: string) => {
    const { collateral, at: timeSeconds } = intelSample(path);
    const { reportData, ...rest } = await appraiseDcapQuote(sample(quote), collateral, {
      timeSeconds,
      trustedRootHashes,
    });
    assert.equal(reportData.length, 64);
    return rest;
  };
  const sgx = await appraiseSample("sgx/quote-v3.bin", "sgx/collateral.json");
  assert.deepEqual(sgx, {
    platform: "sgx",
    code: "33d8736db756ed4997e04ba358d27833188f1932ff7b1d156904d3f560452fbb",
    signer: "815f42f11cf64430c30bab7816ba596a1da0130c3b028b673133a66cf9a3e0e6",
    isDebug: false,
    level: "ConfigurationAndSWHardeningNeeded",
    advisories: ["INTEL-SA-00289", "INTEL-SA-00615"],
    missing: [],
  });
  const tdx = await appraiseSample("tdx/quote-v4.bin", "tdx/collateral.json");
  assert.equal(tdx.level, "UpToDate");
  assert.equal(tdx.code.length, 96);
  assert.deepEqual(Object.keys(tdx.registers ?? {}), ["rtmr0", "rtmr1", "rtmr2", "rtmr3"]);
  // A version 5 quote, despite its file name, from a machine whose firmware is below all of Intel's TCB levels.
  assert.equal(
    await codeOf(appraiseSample("tdx/outdated-quote-v4.bin", "tdx/outdated-collateral.json")),
    "VERIFY_EVIDENCE_LEVEL",
  );
});

test("without collateral the machine's TCB level is unknown", { skip: lacksEvidence }, async () => {
  const timeSeconds = Date.parse("2026-03-05") / 1000;
  const google = sample("tdx/google-quote-v4.bin").subarray(0, -39); // the sample has text after the quote
  for (const quote of [google, sample("tdx/quote-v5.bin")]) {
    const { level, missing } = await appraiseDcapQuote(quote, undefined, { timeSeconds, trustedRootHashes });
    assert.equal(level, undefined);
    assert.equal(missing.length, 1);
  }
});

test("no byte of a real quote or its collateral can be changed", { skip: lacksEvidence }, async () => {
  const { collateral, at: timeSeconds } = intelSample("tdx/collateral.json");
  const options = { timeSeconds, trustedRootHashes };
  const quote = sample("tdx/quote-v4.bin");
  for (let offset = 3; offset < quote.length; offset += 61)
    assert.notEqual(
      await codeOf(appraiseDcapQuote(withChangedByte(quote, offset), collateral, options)),
      "accepted",
      `${offset}`,
    );
  for (const [part, bytes] of Object.entries(collateral))
    for (const offset of [5, bytes.length >> 1, bytes.length - 2]) {
      const other = { ...collateral, [part]: withChangedByte(bytes, offset) };
      assert.notEqual(await codeOf(appraiseDcapQuote(quote, other, options)), "accepted", `${part} ${offset}`);
    }
});

test("real collateral is refused before it was issued or after it expired", { skip: lacksEvidence }, async () => {
  const { collateral, at } = intelSample("sgx/collateral.json");
  for (const days of [-1, 60]) {
    const options = { timeSeconds: at + days * 86_400, trustedRootHashes };
    assert.equal(
      await codeOf(appraiseDcapQuote(sample("sgx/quote-v3.bin"), collateral, options)),
      "VERIFY_EVIDENCE_TIME",
    );
  }
});

const from = Date.parse("2026-06-01") / 1000;
const code = new Uint8Array(48).fill(1);
const data = new Uint8Array(64).fill(2);

for (const kind of ["sgx", "tdx"] as const)
  test(`a ${kind} machine is checked against every part of Intel's collateral`, async () => {
    const platform = await testPlatform(kind, from);
    const enclave = { code: code.subarray(0, kind === "sgx" ? 32 : 48), data };
    const options = {
      timeSeconds: from + 3600,
      trustedRootHashes: new Set([keyHashOf(parseCertificate(platform.root).subjectKey)]),
    };
    const quote = platform.quote(enclave);
    const appraise = async (change: CollateralOptions, part: Partial<IntelCollateral> = {}) =>
      appraiseDcapQuote(quote, { ...(await platform.collateral(change)), ...part }, options);

    const good = await appraise({});
    assert.equal(good.level, "UpToDate");
    assert.equal(good.code, encodeHex(enclave.code));
    assert.equal((await appraise({ level: "OutOfDate" })).level, "OutOfDate");
    const collateral = await platform.collateral();
    assert.equal(
      (await appraiseDcapQuote(platform.quote({ ...enclave, isDebug: true }), collateral, options)).isDebug,
      true,
    );

    const refused: [string, () => Promise<unknown>][] = [
      ["VERIFY_EVIDENCE_REVOKED", () => appraise({ isRevoked: true })],
      ["VERIFY_EVIDENCE_LEVEL", () => appraise({ least: 6 })],
      ["VERIFY_EVIDENCE_PLATFORM", () => appraise({ signer: "machine" })],
      ["VERIFY_EVIDENCE_PLATFORM", () => appraise({ info: { fmspc: "000000000000" } })],
      ["MALFORMED_EVIDENCE", () => appraise({ info: { tcbLevels: undefined } })],
      // The root's revocation list in place of the list that would name the machine.
      ["VERIFY_CERTIFICATE", () => appraise({}, { pckRevocations: collateral.rootRevocations })],
      ["VERIFY_CERTIFICATE", () => appraiseDcapQuote(quote, collateral, { ...options, trustedRootHashes })],
    ];
    for (const [expected, outcome] of refused) assert.equal(await codeOf(outcome()), expected);
  });
