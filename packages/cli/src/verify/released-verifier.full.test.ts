// Banks keep a verifier for years. What today's notary issues must get the right verdict from every safe release,
// with today's trust file. The released packages are too large for the repository.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import {
  encodeEvmAnchor,
  encodeProofFile,
  encodeUtf8,
  parseCheckpoint,
  parseNote,
  parseProofFile,
  sha256,
  signStatement,
  withTreeEvidence,
} from "@attestry/core";
import { draftText } from "../../../core/test-kit/drafted-trust.ts";
import { addressOf, testLedger, validatorKey, withCliqueBlocks } from "../../../core/test-kit/ledger.ts";
import { testLog, testSigner } from "../../../core/test-kit/log.ts";
import { buildIfNeeded } from "../../../portal/build.ts";
import { issueDocuments } from "../../test-kit/issue-documents.ts";
import { startNotary, temporaryHome } from "../../test-kit/program.ts";
import { installVerifier, safeReleases, type Verdicts } from "../../test-kit/released-verifier.ts";

const { skip } = safeReleases;

const each = (paths: readonly string[], verdict: string): Verdicts =>
  Object.fromEntries(paths.map((path) => [path, verdict]));

test("released verifiers give today's documents their verdict, with today's trust file", { skip }, async (t) => {
  await buildIfNeeded(); // a court package has the verifying page
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger"]);
  const { genuine, hidden, outdated, struck, revokePermits } = await issueDocuments(t, notary, home);
  const verifiers = safeReleases.list().map((archive) => [basename(archive), installVerifier(archive, home)] as const);
  const expect = async (expected: Verdicts, ...options: string[]): Promise<void> => {
    for (const [name, verify] of verifiers) {
      const found = await verify(Object.keys(expected), ...options);
      assert.deepEqual(found, expected, `${name} ${options.join(" ")}: ${JSON.stringify(found, undefined, 1)}`);
    }
  };
  const expected = {
    ...each(genuine, "verified"),
    ...each(hidden, "incomplete"), // hidden claims are too new for them
    "birth.sd-jwt": "incomplete",
    ...each(struck, "revoked"),
    "gone.txt": "revoked",
    "permit-pictures.pdf": "verified",
  };
  await expect({ ...expected, ...each(outdated, "verified") }, "--offline");
  await expect({ ...expected, ...each(outdated, "revoked") }, "--server", notary.url);
  await expect({ "package.zip": "verified" }, "--offline", "--manifest");

  await revokePermits();
  await expect({ "permit-pictures.pdf": "verified" }, "--offline");
  const afterwards = { "permit.pdf": "revoked", "permit-stamped.pdf": "revoked", "permit-pictures.pdf": "revoked" };
  await expect(afterwards, "--server", notary.url);
});

test("released verifiers accept a trust file with a ledger, also when its validators have changed", {
  skip,
}, async (t) => {
  const [home, time] = [temporaryHome(t), 1_790_000_000];
  const log = testLog("log.example.gov/1", time);
  const claims = { issuer: "clerk", subject: "deed", issuedAt: time, digest: sha256(encodeUtf8("deed")) };
  const { receipts, ...parts } = parseProofFile(await log.proof(log.append(await signStatement(claims, testSigner()))));
  const checkpoint = parseCheckpoint(parseNote(await log.checkpoint()).text);
  const qbft = await testLedger().anchor(checkpoint);
  const keys = [0, 1, 2, 3].map(validatorKey);
  const anchorByFile = {
    qbft,
    joined: await testLedger("qbft", 5).anchor(checkpoint),
    clique: withCliqueBlocks(qbft, keys),
  };
  for (const [file, anchor] of Object.entries(anchorByFile)) {
    const anchored = receipts.map((receipt) => withTreeEvidence(receipt, { anchors: [encodeEvmAnchor(anchor)] }));
    writeFileSync(join(home, file), "deed");
    writeFileSync(join(home, `${file}.proof`), encodeProofFile({ ...parts, receipts: anchored }));
  }
  const validators = keys.map((key) => `0x${addressOf(key).toHex()}`);
  const ledger = {
    kind: "evm",
    name: "counties",
    chainId: qbft.chainId,
    contract: `0x${qbft.contract.toHex()}`,
    validators,
  };
  const runBy = [{ organization: "Court", signers: validators }];
  writeFileSync(join(home, "trust.json"), await draftText({ ledgers: [ledger], runBy }, {}, log));
  for (const archive of safeReleases.list()) {
    const verdicts = await installVerifier(archive, home)(Object.keys(anchorByFile), "--offline");
    assert.deepEqual(verdicts, { qbft: "verified", joined: "verified", clique: "verified" }, archive);
  }
});
