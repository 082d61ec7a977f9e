import assert from "node:assert/strict";
import { test } from "node:test";
import { testLog, testSigner, testWitness } from "../../test-kit/log.ts";
import {
  createNoteSigner,
  decodeSavedProof,
  encodeUtf8,
  leafHash,
  type NoteSigner,
  parseProofFile,
  parseTrustFile,
  sha256,
  signatureType,
  signStatement,
  verify,
} from "../index.ts";
import {
  checkTlogProof,
  encodeLogList,
  encodePolicy,
  encodeTlogProof,
  groupOf,
  parseLogList,
  parsePolicy,
  parseTlogProof,
  satisfies,
  toTlogProof,
  withPolicy,
} from "./index.ts";

const time = 1_800_000_000;
const log = testLog("log.example.gov", time);
const logKey = log.trust.logs[0]?.verifierKeys[0]?.text ?? "";
const digest = sha256(encodeUtf8("deed"));
for (const subject of ["a", "b", "c"])
  log.append(await signStatement({ issuer: "clerk", subject, issuedAt: time, digest }, testSigner()));
const [x1, x2, x3, y] = [
  testWitness("x1", time + 1),
  testWitness("x2", time + 2),
  testWitness("x3", time + 3),
  testWitness("y", time + 9),
];
const all = [x1, x2, x3, y];
const defined = all.map(({ verifierKey: { name, text } }) => `witness ${name} ${text}\n`).join("");
const policyText = `# two of X, and Y\nlog ${logKey}\n${defined} group\tX 2 x1 x2 x3 \ngroup both all X y  # both\nquorum both\n`;
const policy = parsePolicy(policyText);

test("witness groups give the same quorum in a parsed policy, an exported policy and a trust file", () => {
  const file = JSON.stringify({ witnesses: policy.witnesses.map(({ text }) => text), quorum: policy.witnessGroup });
  for (const rule of [
    policy,
    parsePolicy(policyText.replaceAll("\n", "\r\n")),
    parsePolicy(encodePolicy(policy)),
    parseTrustFile(file),
  ])
    for (let subset = 0; subset < 16; subset++) {
      const some = all.filter((_, at) => (subset >> at) & 1);
      assert.equal(
        satisfies(
          some.map((one) => one.verifierKey),
          groupOf(rule),
        ),
        some.includes(y) && some.length >= 3,
      );
    }
});

test("a proof needs every group's cosignatures, and the last group's time is the proven time", async () => {
  const judged = async (witnesses: NoteSigner[], by = policy) =>
    verify({ proof: await log.proof(1, { witnesses }), digest, trust: withPolicy(log.trust, by) });
  const open = await judged([x1, x2, x3]);
  assert.deepEqual([open.verdict, open.notAfter?.independent], ["incomplete", false]);
  const whole = await judged(all);
  assert.deepEqual([whole.verdict, whole.notAfter?.time], ["verified", time + 9]);
  const other = createNoteSigner(log.origin, testSigner("EdDSA"), signatureType.ed25519).verifierKey.text;
  assert.equal((await judged(all, parsePolicy(`log ${other}\nquorum none`))).verdict, "untrusted");
});

test("an exported policy lists a key only once, even if a successor log shares it with its predecessor", () => {
  const signer = testSigner("EdDSA");
  const logs = ["old", "new"].map((name) => createNoteSigner(name, signer, signatureType.ed25519).verifierKey);
  assert.deepEqual(
    parsePolicy(encodePolicy({ ...policy, logs })).logs.map(({ name }) => name),
    ["new"],
  );
});

test("a mistake in a policy or a trust file's groups is refused with its location", () => {
  for (const [lines, expected] of [
    ["", /has no quorum/],
    ["quorum z", /Line 5: No earlier line defines/],
    ["quorum y\nquorum none", /Line 6: A policy has one quorum/],
    ["group g 2 y y", /would count twice/],
    ["group g any y\ngroup h 2 g y", /would count twice/],
    ["group g 0 y", /number from 1 to 1/],
    ["group g 3 x1 y", /number from 1 to 2/],
    ["group g any none", /No earlier line defines/],
    ["group none any y", /is taken/],
    [`witness z ${y.verifierKey.text}`, /same key/],
    [`witness z ${logKey}`, /type 04 or 06/],
    ["qourum y", /starts with log, witness/],
  ] as const)
    assert.throws(() => parsePolicy(defined + lines), expected);
  const { text } = y.verifierKey;
  for (const [threshold, members, expected] of [
    [2, ["y", text.slice(0, 10)], /would count twice/],
    [1, ["z"], /members\[0\]: z is not among/],
    [0, ["y"], /quorum\.threshold/],
  ] as const)
    assert.throws(
      () => parseTrustFile(JSON.stringify({ witnesses: [text], quorum: { threshold, members } })),
      expected,
    );
});

test("an exported .tlog-proof round-trips, and a change to its standard lines changes the verdict", async () => {
  const proof = await log.proof(1, { witnesses: all });
  const text = encodeTlogProof(toTlogProof(proof));
  assert.match(text, /^c2sp\.org\/tlog-proof@v1\nextra \S+\nindex 1\n(\S{44}\n){2}\nlog\.example\.gov\n3\n/);
  assert.deepEqual(decodeSavedProof(Buffer.from(`\ufeff${text}\n`.replaceAll("\n", " \r\n"), "utf16le")), proof);
  const leaf = leafHash(parseProofFile(proof).statement.entry);
  assert.deepEqual((await checkTlogProof(parseTlogProof(text), leaf, policy)).witnesses, ["x1", "x2", "x3", "y"]);
  for (const [changed, verdict, code] of [
    [text.replace("index 1", "index 0"), "invalid", "VERIFY_INCLUSION"],
    [text.replace("\n3\n", "\n4\n"), "invalid", "VERIFY_SIGNATURE"],
    [text.replace(/— log.*\n/g, ""), "invalid", "VERIFY_UNTRUSTED"],
    [text.replace(/— y .*\n/, ""), "incomplete", "VERIFY_UNTRUSTED"],
    [text.replace("index 1", "index 01"), "invalid", "MALFORMED_PROOF_FILE"],
  ] as const) {
    const report = await verify({
      proof: decodeSavedProof(encodeUtf8(changed)),
      digest,
      trust: withPolicy(log.trust, policy),
    });
    assert.equal(report.verdict, verdict);
    await assert.rejects(async () => checkTlogProof(parseTlogProof(changed), leaf, policy), { code });
  }
});

test("a list of logs has its lines in a fixed order, and an origin only where the key has another name", () => {
  const text = "logs/v0\n\nvkey a+1+x\nqpd 24\ncontact it (at) a\n\nvkey b+2+y\norigin the b tree\nqpd 1\ncontact #b\n";
  const logs = parseLogList(`# revision 3\n${text}`.replaceAll("\n", " \r\n"));
  assert.deepEqual(
    logs.map(({ origin }) => origin),
    ["a", "the b tree"],
  );
  assert.equal(encodeLogList(logs), text);
  assert.throws(() => parseLogList(text.replace("v0", "v1")), /Line 1: .* "logs\/v0"/);
  assert.throws(() => parseLogList(text.replace("qpd 24", "qpd 024")), /Line 4/);
  assert.throws(() => parseLogList(text.replace("contact #b\n", "")), /ends where "contact"/);
  assert.throws(() => encodeLogList([{ vkey: "a+1+x", origin: "a", qpd: 1, contact: "x\nvkey evil" }]), /one line/);
});
