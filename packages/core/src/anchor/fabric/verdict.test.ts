import assert from "node:assert/strict";
import { test } from "node:test";
import { testFabric } from "../../../test-kit/fabric.ts";
import { testLog, testSigner } from "../../../test-kit/log.ts";
import {
  type Check,
  encodeProofFile,
  isAttestryError,
  parseCheckpoint,
  parseNote,
  parseProofFile,
  parseTrustFile,
  sha256,
  signStatement,
  verify,
  withTreeEvidence,
} from "../../index.ts";
import { encodeFabricAnchor } from "./index.ts";

const time = 1_790_000_000;
const digest = sha256(Uint8Array.of(1));
const log = testLog("log.example.gov/1", time);
const claims = { issuer: "https://clerk.example.gov", issuedAt: time, digest, subject: "deed-4711" };
const bare = await log.proof(await log.append(await signStatement(claims, testSigner())));
const checkpoint = parseCheckpoint(
  parseNote(parseProofFile(bare).receipts[0]?.evidence.checkpoint ?? new Uint8Array()).text,
);
const { anchor, trusted } = await testFabric("BFT", ["County", "Court", "Clerk", "Recorder"]);
const { receipts, ...parts } = parseProofFile(bare);
const anchors = [encodeFabricAnchor(await anchor(checkpoint, time + 60))];
const proof = encodeProofFile({ ...parts, receipts: receipts.map((one) => withTreeEvidence(one, { anchors })) });

const entry = { kind: "fabric", name: "the county's channel", channel: "records", chaincode: "attestry-anchors" };
const pins = { configurations: (trusted.configurations ?? []).map((hash) => `0x${hash.toHex()}`) };

async function judge(...ledgers: readonly object[]): Promise<{ check: Check | undefined; time: number | undefined }> {
  const trust = { ...log.trust, ledgers: parseTrustFile(JSON.stringify({ ledgers })).ledgers };
  const report = await verify({ proof, digest, trust });
  assert.equal(report.verdict, "verified", report.summary);
  return { check: report.checks.find(({ name }) => name === "anchors"), time: report.notAfter?.time };
}

test("under a trust file that names the channel, the verdict says which organizations vouch for the time", async () => {
  const { check, time: proven } = await judge({ ...entry, ...pins });
  assert.equal(proven, time + 60);
  assert.equal(
    check?.detail,
    "Anchored on channel records, chaincode attestry-anchors, block 7 of 2026-09-21T14:14:20.000Z.",
  );
  const all = "Clerk, County, Court and Recorder";
  const signed = `the orderers of ${all} and the peers of ${all} on the county's channel`;
  assert.equal(check?.trust, `${signed}, named by the trust file`);
  assert.equal(check?.facts?.["endorsers"], "Clerk, County, Court, Recorder");
});

test("an anchor on a channel that the trust file leaves out, or names without its configuration, proves nothing", async () => {
  for (const [ledgers, needed] of [
    [[], /must name the channel, its chaincode, and the hash of its first configuration block/],
    [[entry], /must name the hash of its first configuration block/],
  ] as const) {
    const { check, time: proven } = await judge(...ledgers);
    assert.deepEqual([check?.status, proven], ["unknown", time]);
    assert.match(check?.detail ?? "", needed);
  }
});

test("a mistake in a channel's entry is refused, and named", () => {
  for (const [mistake, jsonPath] of [
    [{ chaincode: undefined }, "ledgers[0].chaincode"],
    [{ configurations: ["0x12"] }, "ledgers[0].configurations[0]"],
    [{ chainId: 1 }, "ledgers[0]"],
    [{ kind: "fabrik" }, "ledgers[0].kind"],
  ] as const)
    assert.throws(
      () => parseTrustFile(JSON.stringify({ ledgers: [{ ...entry, ...mistake }] })),
      (error) =>
        isAttestryError(error) && error.code === "MALFORMED_TRUST_FILE" && error.message.includes(`${jsonPath}:`),
    );
});
