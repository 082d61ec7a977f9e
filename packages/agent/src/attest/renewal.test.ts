/** Collateral that was missing at a recording's start, or has expired since, is fetched when the recording is registered. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import {
  encodeEvidenceBundle,
  encodeProofFile,
  parseEvidenceBundle,
  parseProofFile,
  parseTrustFile,
  sha256,
  verify,
  withTreeEvidence,
} from "@attestry/core";
import { amdPlatform } from "../../../core/test-kit/amd-platform.ts";
import { pem } from "../../../core/test-kit/certificates.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { attestationService, issuer } from "../../test-kit/azure.ts";
import { testDevice } from "../../test-kit/device.ts";
import { amdService, lacksPipes, tsmFolder } from "../../test-kit/platforms.ts";
import { createAttester } from "./create-attester.ts";
import { createTsmDriver } from "./tsm.ts";

const now = Math.floor(Date.now() / 1000);
const content = new Uint8Array(100);
const amd = await amdPlatform(now - 3600);
const expired = await amd.revocations({ since: now - 31 * 86_400 });
const agent = { name: "agent", platform: "sev-snp", code: ["01".repeat(48)], firmware: [4, 0, 24, 219] };
const options = { skip: lacksPipes };

/** An SEV-SNP machine whose verifier requires evidence: the hardware's own, or the token of a service. */
async function machine(t: TestContext, service?: { readonly url: string; readonly certificate: Uint8Array }) {
  const [folder, kds] = [temporaryFolder(t), await amdService(t, amd)];
  const { path } = tsmFolder(t, "sev_guest", (data) => amd.report(data));
  const troubles: string[] = [];
  const attester = await createAttester(service === undefined ? "sev-snp" : "azure-token", {
    from: service?.url ?? path,
    hardware: [createTsmDriver("sev-snp", path)],
    collateral: kds.url,
    folder: join(folder, "collateral"),
    onTrouble: ({ message }) => troubles.push(message),
  });
  const { device, recorded, trust } = testDevice({ folder, attester, time: Math.floor(Date.now() / 1000) });
  t.after(() => device.close());
  const entry = { ...agent, ...(service && { service: issuer }), roots: [pem(service?.certificate ?? amd.root)] };
  const { evidence } = parseTrustFile(JSON.stringify({ logs: [], evidence: [entry] }));
  const judge = async (proof: Uint8Array): Promise<string> =>
    (await verify({ proof, digest: sha256(content), trust: { ...trust, acceptEnrolled: true, evidence } })).verdict;
  /** @param meanwhile runs after the start and before the registration */
  const record = async (meanwhile: () => void): Promise<Uint8Array> => {
    async function* pieces() {
      meanwhile();
      yield { bytes: content };
    }
    await device.record({ chunks: pieces(), segment: { unit: "bytes", size: 1024 } }, new AbortController().signal);
    assert.equal(await device.settle(60_000), undefined);
    assert.deepEqual(readdirSync(join(folder, ".cam.evidence")), []);
    return new Uint8Array(readFileSync(recorded.at(-1)?.proof ?? ""));
  };
  return { kds, troubles, record, judge };
}

test("the evidence survives 429s from AMD at the start and at the registration", options, async (t) => {
  const { kds, troubles, record, judge } = await machine(t);
  kds.busy = 1;
  const proof = await record(() => {
    kds.busy = 2;
  });
  assert.equal(await judge(proof), "verified");
  assert.match(troubles.join("\n"), /^Collateral cannot be fetched from .*: status 429, it asks to wait\.$/);

  const parsed = parseProofFile(proof);
  const file = { ...parsed, receipts: parsed.receipts.map((receipt) => withTreeEvidence(receipt, {})) };
  const { collateral = new Uint8Array(), ...own } = file.evidence;
  assert.equal(await judge(encodeProofFile({ ...file, evidence: own })), "incomplete");
  // A report that is added to the later collateral must be ignored. It could describe other firmware, or a machine that
  // has left debug mode since the recording began.
  const { kind, parts } = parseEvidenceBundle(collateral);
  const forged = encodeEvidenceBundle({ kind, parts: new Map([...parts, ["report", amd.report(new Uint8Array(64))]]) });
  assert.equal(await judge(encodeProofFile({ ...file, evidence: { ...own, collateral: forged } })), "verified");
});

test(
  "a revocation list that expires before the registration is replaced, and the new list decides the verdict",
  options,
  async (t) => {
    for (const isRevoked of [false, true]) {
      const { kds, troubles, record, judge } = await machine(t);
      const current = await amd.revocations({ isRevoked });
      kds.revocations = expired;
      const proof = await record(() => {
        kds.revocations = current;
      });
      assert.deepEqual([await judge(proof), troubles], [isRevoked ? "untrusted" : "verified", []]);
      assert.equal(kds.asked.filter((path) => !path.endsWith("/crl")).length, 2, "certificates are fetched once");
    }
  },
);

test("without valid collateral the recording is still registered, with a warning", options, async (t) => {
  const { kds, troubles, record, judge } = await machine(t);
  kds.busy = Number.POSITIVE_INFINITY;
  assert.equal(await judge(await record(() => {})), "incomplete");
  assert.match(troubles.at(-1) ?? "", /^A recording was registered without valid collateral\. .*429/);
  assert.ok(kds.asked.length <= 6, "it does not insist");
});

test(
  "a token that was unavailable at the recording's start, or has expired, is requested at the registration",
  options,
  async (t) => {
    const service = await attestationService(t);
    const { record, judge } = await machine(t, service);
    for (const lifetime of [undefined, -200]) {
      service.lifetime = lifetime;
      const proof = await record(() => {
        service.lifetime = 8 * 3600;
      });
      assert.equal(await judge(proof), "verified");
    }
  },
);
