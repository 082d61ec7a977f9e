/** What the trust file that an agency publishes makes of anchors, cosignatures and time stamps. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { issue } from "../../test-kit/certificates.ts";
import { notarisedSample } from "../../test-kit/corda.ts";
import { draftedTrust, draftText } from "../../test-kit/drafted-trust.ts";
import { testFabric } from "../../test-kit/fabric.ts";
import { addressOf, sealHeader, testLedger, validatorKey, withCliqueBlocks } from "../../test-kit/ledger.ts";
import { testLog, testSigner, testWitness } from "../../test-kit/log.ts";
import { realBlocks } from "../../test-kit/real-blocks.ts";
import { issueAuthority, makeToken, stampedAt } from "../../test-kit/time-stamps.ts";
import { encodeCordaAnchor } from "../anchor/corda/index.ts";
import { blockHash } from "../anchor/evm/bft.ts";
import { quorumOf, readSignatures, validatorsOf } from "../anchor/evm/block-signers.ts";
import { parseHeader } from "../anchor/evm/evm-header.ts";
import { encodeFabricAnchor } from "../anchor/fabric/index.ts";
import { queryLedgers } from "../client/ledger-nodes.ts";
import {
  checkAnchor,
  type EvmAnchor,
  encodeEvmAnchor,
  encodeHex,
  encodePemCertificates,
  encodeProofFile,
  encodeUtf8,
  parseCheckpoint,
  parseNote,
  parseProofFile,
  parseTrustFile,
  type Report,
  sha256,
  signStatement,
  type TreeEvidence,
  type Trust,
  verify,
  withTreeEvidence,
} from "../index.ts";
import { encodeImprint } from "../timestamp/time-stamp-request.ts";
import { listSigners } from "../trust/list-signers.ts";
import { findLateConfirmation, listConfirmations } from "./confirmations.ts";

const time = 1_790_000_000;
const digest = sha256(encodeUtf8("deed 4711"));
const log = testLog("log.example.gov/1", time);
const claims = { issuer: "https://clerk.example.gov", subject: "deed", issuedAt: time, digest };
const index = log.append(await signStatement(claims, testSigner()));
const checkpointText = parseNote(await log.checkpoint()).text;
const checkpoint = parseCheckpoint(checkpointText);
const anchor = await testLedger().anchor(checkpoint, time + 60);

const hex = (bytes: Uint8Array): string => `0x${encodeHex(bytes)}`;
const address = (n: number): string => hex(addressOf(validatorKey(n)));
const chain = { kind: "evm", name: "counties", chainId: anchor.chainId, contract: hex(anchor.contract) };
const validators = (...numbers: number[]) => ({ ...chain, validators: numbers.map(address) });
const court = { organization: "Court", signers: [address(1)] };
const health = { organization: "Health", signers: [address(4)] };
const founders = await draftedTrust({ ledgers: [validators(0, 1, 2, 3)], runBy: [court] }, {}, log);

async function proofWith(evidence: TreeEvidence): Promise<Uint8Array> {
  const { receipts, ...parts } = parseProofFile(await log.proof(index));
  return encodeProofFile({ ...parts, receipts: receipts.map((receipt) => withTreeEvidence(receipt, evidence)) });
}

const judge = async (evmAnchor: EvmAnchor, trust: Trust = founders): Promise<Report> =>
  verify({ proof: await proofWith({ anchors: [encodeEvmAnchor(evmAnchor)] }), digest, trust });
const anchorCheckOf = ({ checks }: Report) => checks.find(({ name }) => name === "anchors");
const outcomeOf = (report: Report): unknown[] => [report.verdict, anchorCheckOf(report)?.status];
const clique = (...signers: number[]): EvmAnchor => withCliqueBlocks(anchor, signers.map(validatorKey));

function qbft(named: readonly number[], sealers: readonly number[]): EvmAnchor {
  const { stateRoot } = parseHeader(anchor.header);
  const extra = { validators: named.map((n) => addressOf(validatorKey(n))) };
  return { ...anchor, header: sealHeader({ stateRoot, time: time + 60 }, "qbft", extra, sealers.map(validatorKey)) };
}

test("a Clique anchor counts once more than half of the validators have signed, as of the last one's block", async () => {
  const report = await judge(clique(0, 1, 2, 9, 0));
  assert.deepEqual(outcomeOf(report), ["verified", "pass"]);
  assert.deepEqual(report.confirmedBy, [{ organizations: ["Court"], since: time + 80 }]);
  assert.deepEqual([report.notAfter?.time, report.notAfter?.independent], [time + 80, true]);
  for (const signers of [[1], [0, 1], [0, 1, 0, 1], [0, 1, 9]])
    assert.deepEqual(outcomeOf(await judge(clique(...signers))), ["verified", "unknown"], signers.join());
});

test("validators' signatures of another block do not vouch for a Clique anchor", async () => {
  const { laterHeaders = [] } = clique(0, 1, 2, 3);
  assert.deepEqual(outcomeOf(await judge({ ...clique(9), laterHeaders })), ["untrusted", "fail"]);
});

test("a chain with the same id and other validators does not count, and the answer gives the block's hash", async () => {
  for (const other of [clique(5, 6, 7, 8), qbft([5, 6, 7, 8], [5, 6, 7]), qbft([0, 1, 2, 3], [0, 1, 1, 9])]) {
    const report = await judge(other);
    assert.deepEqual([...outcomeOf(report), report.notAfter?.source], ["verified", "unknown", "log"]);
    assert.equal(report.confirmedBy, undefined);
    const hash = hex(blockHash(parseHeader(other.header)));
    assert.equal(anchorCheckOf(report)?.facts?.["blockHash"], hash);
    assert.match(anchorCheckOf(report)?.detail ?? "", new RegExp(`newest trust file\\. Or ask a node .* ${hash}`));
  }
});

test("after a member has joined, both files count the anchor, and the new one names the member", async () => {
  const ledgers = [validators(0, 1, 2, 3), validators(0, 1, 2, 3, 4)];
  const joined = await draftedTrust({ ledgers, runBy: [court, health] }, {}, log);
  for (const later of [clique(4, 0, 1, 2), qbft([0, 1, 2, 3, 4], [4, 0, 1, 2])]) {
    assert.deepEqual((await judge(later)).confirmedBy?.[0]?.organizations, ["Court"]);
    assert.deepEqual((await judge(later, joined)).confirmedBy?.[0]?.organizations, ["Court", "Health"]);
  }
  assert.deepEqual(outcomeOf(await judge(clique(0, 1, 2), joined)), ["verified", "pass"]);
});

test("an anchor that no other organization is known to have signed gives a time, but no independent one", async () => {
  const alone = await draftedTrust({ ledgers: [validators(0, 1, 2, 3)] }, {}, log);
  for (const report of [await judge(clique(0, 1, 2), alone), await judge(clique(0, 2, 3))]) {
    assert.deepEqual([report.notAfter?.source, report.notAfter?.independent], ["ledger", false]);
    assert.equal(report.confirmedBy, undefined);
  }
});

test("a chain that only the agency's validator signed is worth no more than the log's own clock", async () => {
  const trust = await draftedTrust({ ledgers: [validators(0), validators(0, 1, 2)], runBy: [court] }, {}, log);
  const backdated = withCliqueBlocks(await testLedger().anchor(checkpoint, time - 1000), [validatorKey(0)]);
  assert.equal((await judge(backdated, trust)).notAfter?.time, time);
  const stolenSince = (since: number): Trust => ({
    ...trust,
    logs: trust.logs.map((trustedLog) => ({ ...trustedLog, stolenSince: since })),
  });
  assert.equal((await judge(backdated, stolenSince(time - 500))).verdict, "untrusted");
  assert.equal((await judge(clique(0, 1), stolenSince(time + 500))).verdict, "verified");
});

test("a node that has another block outweighs the validators that a chain once had, for that anchor only", async () => {
  const askNode = async (evmAnchor: EvmAnchor, hash: Uint8Array): Promise<Trust> => {
    const node = { host: "node.example", chainId: async () => anchor.chainId, blockHash: async () => hash };
    const proof = parseProofFile(await proofWith({ anchors: [encodeEvmAnchor(evmAnchor)] }));
    return { ...founders, ledgers: [...founders.ledgers, ...(await queryLedgers([node], proof)).ledgers] };
  };
  const [real, fork] = [clique(0, 1, 2), clique(1, 2, 3)];
  const realHash = blockHash(parseHeader(real.header));
  assert.deepEqual(outcomeOf(await judge(fork, await askNode(fork, realHash))), ["untrusted", "fail"]);
  const confirming = await askNode(real, realHash);
  for (const signed of [real, fork]) assert.equal((await judge(signed, confirming)).notAfter?.independent, true);
});

test("a name in runBy that matches no signer is listed as such", async () => {
  const runBy = [{ organization: "Police", signers: ["polcie", "chain 1"] }];
  assert.deepEqual(
    listSigners(await draftedTrust({ runBy })).map(({ kind }) => kind),
    ["unmatched", "other"],
  );
});

test("a ledger that is deleted from the file's list no longer counts", async () => {
  const { ledgers, ...file } = JSON.parse(await draftText({ ledgers: [validators(0, 1, 2, 3)] }, {}, log));
  assert.deepEqual(ledgers, [chain], "the entry has no validators, which may change");
  assert.deepEqual(outcomeOf(await judge(anchor, parseTrustFile(JSON.stringify(file)))), ["verified", "unknown"]);
});

test("an earlier trust file means what it meant", async () => {
  const { logs } = JSON.parse(await draftText({}, {}, log));
  const trusting = (ledger: object): Trust => parseTrustFile(JSON.stringify({ logs, ledgers: [ledger] }));
  const strict = trusting(validators(0, 1, 2, 3));
  const report = await judge(anchor, strict);
  assert.deepEqual([report.notAfter?.independent, report.confirmedBy], [true, undefined]);
  assert.deepEqual(outcomeOf(await judge(qbft([0, 1, 2, 3, 4], [0, 1, 2, 3]), strict)), ["untrusted", "fail"]);
  const pinned = trusting({ ...chain, blockHashes: [hex(blockHash(parseHeader(clique(0).header)))] });
  const { notAfter } = await judge(clique(0, 1, 2), pinned);
  assert.deepEqual([notAfter?.time, notAfter?.independent], [time + 60, true]);
});

test("a node's word counts, and is independent only if the trust file says who runs that chain", async () => {
  const hash = blockHash(parseHeader(clique(9, 8).header));
  const node = { host: "node.example", chainId: async () => anchor.chainId, blockHash: async () => hash };
  const proof = await proofWith({ anchors: [encodeEvmAnchor(clique(9, 8))] });
  const { ledgers } = await queryLedgers([node], parseProofFile(proof));
  const runBy = [{ organization: "Ethereum", signers: ["chain 1337"] }];
  const unnamed = await verify({ proof, digest, trust: { ...log.trust, ledgers } });
  assert.deepEqual([unnamed.notAfter?.source, unnamed.notAfter?.independent], ["ledger", false]);
  const named = await verify({ proof, digest, trust: { ...log.trust, ledgers, runBy } });
  assert.deepEqual(named.confirmedBy, [{ organizations: ["Ethereum"], since: time + 60 }]);
});

test("the agency's own witness fills the quorum, but only another's confirms, as of its own time", async () => {
  const witnesses = [testWitness("own.example", time + 1), testWitness("archives.example", time + 5)];
  const proof = await proofWith({ checkpoint: await log.checkpoint(witnesses) });
  const witnessFields = { witnesses: witnesses.map(({ verifierKey }) => verifierKey.text), quorum: 1 };
  const unknown = await verify({ proof, digest, trust: await draftedTrust({}, { witnessFields }, log) });
  assert.deepEqual(
    [unknown.verdict, unknown.notAfter?.time, unknown.notAfter?.independent],
    ["verified", time + 1, false],
  );
  const runBy = [{ organization: "State Archives", signers: ["archives.example"] }];
  const trust = await draftedTrust({ runBy }, { witnessFields }, log);
  const { confirmedBy, notAfter } = await verify({ proof, digest, trust });
  assert.deepEqual([confirmedBy, notAfter?.time], [[{ organizations: ["State Archives"], since: time + 5 }], time + 5]);
  assert.deepEqual(listSigners(trust), [
    { kind: "witness", id: "own.example", organizations: [] },
    { kind: "witness", id: "archives.example", organizations: ["State Archives"] },
  ]);
});

test("a time stamp authority is independent if the file says who runs its root", async () => {
  const root = await issue({ subject: "CN=Root", ca: {} });
  const imprint = encodeImprint({ algorithm: "SHA-256", digest: sha256(encodeUtf8(checkpointText)) });
  const token = await makeToken({ authority: await issueAuthority({ by: root }), imprint });
  const [proof, timeStampRoots] = [await proofWith({ timeStamps: [token] }), [encodePemCertificates([root.der])]];
  const { notAfter } = await verify({ proof, digest, trust: await draftedTrust({ timeStampRoots }, {}, log) });
  assert.deepEqual([notAfter?.source, notAfter?.independent], ["authority", false]);
  const runBy = [{ organization: "Stamps Inc.", signers: ["CN=Root"] }];
  const report = await verify({ proof, digest, trust: await draftedTrust({ timeStampRoots, runBy }, {}, log) });
  assert.deepEqual(report.confirmedBy, [{ organizations: ["Stamps Inc."], since: stampedAt, isTimeOnly: true }]);
});

test("on Fabric the endorsing organizations confirm, and a channel of the same name with others does not", async () => {
  const [channel, other] = [await testFabric(), await testFabric()];
  const { basis: _, configurations = [], ...entry } = channel.trusted;
  const ledgers = [{ ...entry, configurations: configurations.map(hex) }];
  const trust = await draftedTrust({ ledgers, runBy: [{ organization: "The court", signers: ["Court"] }] }, {}, log);
  const [report, otherReport] = await Array.fromAsync([channel, other], async (one) => {
    const proof = await proofWith({ anchors: [encodeFabricAnchor(await one.anchor(checkpoint, time + 60))] });
    return verify({ proof, digest, trust });
  });
  assert.equal(listSigners(trust).at(-1)?.kind, "other");
  assert.deepEqual(report?.confirmedBy, [{ organizations: ["The court"], since: time + 60 }]);
  assert.deepEqual([otherReport?.confirmedBy, otherReport?.notAfter?.source], [undefined, "log"]);
});

test("a real Corda anchor counts under its members, also after one has joined, and not under others", async () => {
  const sample = notarisedSample();
  const entry = sample.trusted as { members: { name: string; key: string }[] };
  const stranger = { name: "O=Health, L=Albany, C=US", key: "MAA=" };
  const check = async (...memberLists: object[][]) => {
    const { ledgers } = await draftedTrust({ ledgers: memberLists.map((members) => ({ ...entry, members })) });
    return checkAnchor(encodeCordaAnchor(sample.transaction), sample.checkpoint, ledgers);
  };
  const { finality, signerIds } = await check(entry.members, [...entry.members, stranger]);
  assert.equal(finality, "sealed");
  assert.ok(signerIds?.includes("O=Court, L=Albany, C=US") && !signerIds.includes(stranger.name));
  assert.equal((await check([...entry.members.slice(1), stranger])).finality, "unproven");
});

test("published blocks of Besu and GoQuorum are signed by a quorum of the validators that they name", () => {
  for (const { header: headerHex, source, validators: count } of realBlocks) {
    const header = parseHeader(Uint8Array.fromHex(headerHex));
    const named = (validatorsOf(header) ?? []).map(encodeHex);
    const signers = readSignatures(header).filter(({ signer }) => named.includes(signer));
    assert.equal(named.length, count, source);
    assert.ok(signers.length >= quorumOf(header, count), source);
  }
});

test("both times are shown only if the first outside time is more than a day after the earliest claim", () => {
  const outside = (seconds: number) => ({ time: 1000 + seconds, independent: true });
  assert.equal(findLateConfirmation([1000, 1000], outside(86_400)), undefined);
  const late = { claimedAt: 1000, confirmedAt: 87_401 };
  assert.deepEqual(findLateConfirmation([undefined, 1000], outside(86_401)), late);
  assert.deepEqual(findLateConfirmation([1000, 87_000], outside(86_401)), late);
  assert.equal(findLateConfirmation([1000], { ...outside(86_401), independent: false }), undefined);
  assert.equal(findLateConfirmation([undefined], outside(86_401)), undefined);
  assert.equal(findLateConfirmation([1000], undefined), undefined);
});

test("an organization's time stamp does not hide that it later confirmed the history", () => {
  const bound = { basis: "", names: [], independent: true, organizations: ["State"] };
  const stamp = { ...bound, source: "authority" } as const;
  const cosignature = { ...bound, source: "witnesses" } as const;
  assert.deepEqual(
    listConfirmations([
      { ...stamp, time: 1 },
      { ...cosignature, time: 2 },
      { ...stamp, time: 3 },
    ]),
    [
      { organizations: ["State"], since: 1, isTimeOnly: true },
      { organizations: ["State"], since: 2 },
    ],
  );
  assert.equal(
    listConfirmations([
      { ...cosignature, time: 1 },
      { ...stamp, time: 2 },
    ]).length,
    1,
  );
});
