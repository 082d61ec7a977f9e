import assert from "node:assert/strict";
import { test } from "node:test";
import { draftedTrust, draftText } from "../../test-kit/drafted-trust.ts";
import { addressOf, testLedger, validatorKey, withCliqueBlocks } from "../../test-kit/ledger.ts";
import { testLog, testSigner } from "../../test-kit/log.ts";
import { recording } from "../../test-kit/register-recording.ts";
import { ruleFileFor, rulesFor, Stage } from "../../test-kit/register-stage.ts";
import { digest, nameOf, withMap } from "../../test-kit/status.ts";
import { anchorStorageSlot } from "../anchor/evm/check-evm-anchor.ts";
import { judgeContent } from "../client/judge/judge-content.ts";
import type { JudgedContent } from "../client/judge/judge-types.ts";
import type { LedgerNode } from "../client/ledger-nodes.ts";
import { describeLedgerAnswer } from "../client/report/describe-notes.ts";
import {
  AttestryError,
  checkAnchor,
  encodeEvmAnchor,
  encodeHex,
  encodeProofFile,
  encodeUtf8,
  keyThumbprint,
  parseProofFile,
  type Report,
  sha256,
  type Trust,
  verify,
  withTreeEvidence,
} from "../index.ts";
import {
  checkHistory,
  type ExpectedLedgerVersion,
  encodeHistory,
  type History,
  rulesContentType,
} from "../register/extract-history.ts";
import type { LedgerAddress } from "../register/ledger-address.ts";
import { stepContentType } from "../register/record-subject.ts";

const time = 1_790_000_000;
const keeper = testSigner();
const subject = "register:land/T1";

/** An extract of a record after its first registration or its sale, as earlier versions wrote it: nothing in it lists the notary's keys. */
async function scene(address?: LedgerAddress, isSold = address !== undefined) {
  const [log, other] = [testLog("log.example.gov/1", time), testLog("other.example", time)];
  const { engine, steps } = recording();
  const stage = new Stage(engine, rulesFor("land", address));
  await stage.play({ step: "take-over", by: "keeper", change: ["open A 1/1"], answer: "" });
  if (isSold) await stage.play({ step: "transfer", by: "A, B, officer", change: ["A gives B 1/1"], answer: "" });
  const [step, text] = [steps[0] as Uint8Array, ruleFileFor("land", address)];
  const { add } = withMap(log, time);
  const ofRules = { subject: "register:land", contentType: rulesContentType, digest: sha256(encodeUtf8(text)) };
  const ofStep = { subject, contentType: stepContentType, digest: sha256(step) };
  const rules = [{ text, proof: await log.proof(await add(keeper, ofRules)) }];
  const proof = await log.proof(await add(keeper, ofStep));
  const proven = [{ step, proof }];
  for (const next of steps.slice(1))
    proven.push({ step: next, proof: await log.proof(await add(keeper, { ...ofStep, digest: sha256(next) })) });
  const history: History = { keys: [], rules, steps: proven, values: [] };
  const extract = { register: "land", record: "T1", version: steps.length, step: sha256(steps.at(-1) ?? step) };
  const index = await add(keeper, { subject, extract });
  function proofOf(changed: Partial<History> | undefined, ledgerHeaders?: readonly Uint8Array[]): Promise<Uint8Array> {
    const evidence = {
      ledgerHeaders,
      coseKey: keeper.publicKey,
      ...(changed && { history: encodeHistory({ ...history, ...changed }) }),
    };
    return log.proof(index, { evidence });
  }
  async function report(changed: Partial<History> | undefined, more: Partial<Trust> = {}): Promise<Report> {
    const trust = { ...log.trust, logs: [...log.trust.logs, ...other.trust.logs], ...more };
    return verify({ proof: await proofOf(changed), digest, trust });
  }
  /** What the ledger must hold. */
  async function checkpointOf(): Promise<ExpectedLedgerVersion["checkpoint"]> {
    const encoded = encodeHistory({ ...history, ledger: digest });
    const { ledger } = await checkHistory(encoded, extract, { index, issuer: nameOf(keeper) }, async (bytes) => {
      const { statement, receipts } = parseProofFile(bytes);
      return { ...statement, index: receipts[0]?.index ?? -1 };
    });
    return (ledger as ExpectedLedgerVersion).checkpoint;
  }
  return { proofOf, log, other, add, step, ofStep, proof, rules, checkpointOf, report };
}

test("an extract needs its history, and each step proven in the same log", async () => {
  const { log, other, add, step, ofStep, proof, report } = await scene();
  const parsed = parseProofFile(proof);
  const receipts = parsed.receipts.map((receipt) => withTreeEvidence(receipt, {}));
  const elsewhere = withMap(other, time);
  await elsewhere.add(keeper);
  const cases: [string, Uint8Array, Report["verdict"]][] = [
    ["as issued", proof, "verified"],
    ["of other content", await log.proof(await add(keeper, { ...ofStep, digest })), "invalid"],
    ["in another log", await other.proof(await elsewhere.add(keeper, ofStep)), "invalid"],
    ["not signed", proof.with(-1, (proof.at(-1) ?? 0) ^ 1), "invalid"],
    ["without its key", encodeProofFile({ ...parsed, receipts, evidence: {} }), "incomplete"],
  ];
  for (const [what, one, verdict] of cases)
    assert.equal((await report({ steps: [{ step, proof: one }] })).verdict, verdict, what);
  const bare = await report(undefined);
  assert.deepEqual([bare.verdict, bare.issuedBy], ["incomplete", undefined]);
});

test("the history entitles an extract's signer only while nothing lists the notary's keys", async () => {
  const { log, report } = await scene();
  const alone = await report({});
  assert.match(alone.summary, /^Issued by the register's keeper, as its history shows\. /);
  for (const [signer, verdict, role] of [
    [keeper, "verified", "notary"],
    [testSigner(), "untrusted", undefined],
  ] as const) {
    const operators = [{ origin: log.origin, keys: [keyThumbprint(signer.publicKey)], by: "trust_file" } as const];
    const listed = await report({}, { operators });
    assert.deepEqual([listed.verdict, listed.issuedBy?.role], [verdict, role]);
  }
});

test("a record that was imported to a ledger, and has had no step there, names no contract yet", async () => {
  const ledger = testLedger();
  const { report, checkpointOf } = await scene({ chainId: 1, contract: "ab".repeat(20) }, false);
  assert.equal(
    (await report({ ledger: encodeEvmAnchor(await ledger.anchor(await checkpointOf())) })).verdict,
    "verified",
  );
});

test("a record on a ledger needs the proof of that ledger, and of no other", async () => {
  const ledger = testLedger();
  const address = { chainId: ledger.trusted.chainId, contract: encodeHex(ledger.trusted.contract) };
  for (const [named, verdict] of [
    [address, "verified"],
    [{ ...address, chainId: 1 }, "invalid"],
    [{ ...address, contract: "ab".repeat(20) }, "invalid"],
  ] as const) {
    const { checkpointOf, report } = await scene(named);
    const anchored = { ledger: encodeEvmAnchor(await ledger.anchor(await checkpointOf())) };
    assert.equal((await report(anchored)).verdict, verdict);
    if (verdict !== "verified") continue;
    assert.equal((await report({})).verdict, "incomplete");
    const detailOf = ({ checks }: Report): string => checks.find(({ name }) => name === "register")?.detail ?? "";
    assert.match(detailOf(await report(anchored)), /No one you trust vouches for that block/);
    assert.match(detailOf(await report(anchored, { registers: [ledger.trusted] })), /Registered on the ledger test/);
  }
});

/** A title on a Clique chain of four validators, of which the first is the agency's own. */
async function titleScene(signers: readonly number[], isSold = true, isNamedByRules = true) {
  const ledger = testLedger();
  const { chainId } = ledger.trusted;
  const contract = encodeHex(ledger.trusted.contract);
  const { log, checkpointOf, proofOf } = await scene(isNamedByRules ? { chainId, contract } : undefined, isSold);
  const checkpoint = await checkpointOf();
  const { laterHeaders, ...anchor } = withCliqueBlocks(
    await ledger.anchor(checkpoint, time),
    signers.map(validatorKey),
  );
  const validators = [0, 1, 2, 3].map((number) => `0x${encodeHex(addressOf(validatorKey(number)))}`);
  const sources = {
    ledgers: [{ kind: "evm", name: "chain 1337", chainId, contract: `0x${"11".repeat(20)}`, validators }],
    runBy: ["court", "health", "police"].map((organization, at) => ({
      organization,
      signers: validators.slice(at + 1, at + 2),
    })),
    registers: [{ register: "land", chainId, contract: `0x${contract}` }],
  };
  const proof = await proofOf({ ledger: encodeEvmAnchor(anchor) }, laterHeaders);
  const { blockHash } = await checkAnchor(encodeEvmAnchor(anchor), checkpoint, []);
  /** @param newestVersion of the record in the contract */
  function nodeWith(newestVersion: number, changes: Partial<LedgerNode> = {}, asOf = time): LedgerNode {
    const storedSlots = [checkpoint.size, checkpoint.size + 1]
      .filter((version) => version <= newestVersion)
      .map((version) => encodeHex(anchorStorageSlot(subject, version)));
    const wordAt = (slot: Uint8Array) =>
      storedSlots.includes(encodeHex(slot)) ? checkpoint.rootHash : new Uint8Array(32);
    const readStorage = async (_contract: string, slots: readonly Uint8Array[]) => ({
      time: asOf,
      words: slots.map(wordAt),
    });
    return {
      host: "node.example",
      chainId: async () => chainId,
      blockHash: async () => blockHash,
      readStorage,
      ...changes,
    };
  }
  const judge = (trust: Trust, ledgers: LedgerNode[]): Promise<JudgedContent> =>
    judgeContent({ digest, proof }, { trust, ledgers, now: time + 60, pins: { list: () => [], add() {} } });
  return { log, sources, proof, version: checkpoint.size, nodeWith, judge };
}

test("the published trust file makes the other members confirm a title, if most validators signed", async () => {
  const confirm = async (signers: number[], change: object = {}) => {
    const { log, sources, proof } = await titleScene(signers);
    const report = await verify({ proof, digest, trust: await draftedTrust({ ...sources, ...change }, {}, log) });
    assert.equal(report.verdict, "verified");
    assert.equal(report.notAfter?.source, "log", "the record's block says nothing of the extract's time");
    return {
      confirmedBy: report.confirmedBy,
      ledger: report.checks.find(({ name }) => name === "register")?.facts?.["ledger"],
    };
  };
  assert.deepEqual(await confirm([0, 1, 2]), {
    confirmedBy: [{ organizations: ["court", "health"], since: time + 20, isOfRecord: true }],
    ledger: "chain 1337",
  });
  const nobody = { confirmedBy: undefined, ledger: undefined };
  assert.deepEqual(await confirm([1]), nobody, "as with an extract of version 0.4.0");
  assert.deepEqual(await confirm([1, 7, 8]), nobody, "the validators have changed");
  assert.deepEqual(await confirm([0, 1, 2], { registers: [] }), nobody);
  assert.deepEqual(await confirm([0, 1, 2], { runBy: [] }), { confirmedBy: undefined, ledger: "chain 1337" });
});

test("without the notary, a node tells whether a title is current", async () => {
  const { log, sources, version, nodeWith, judge } = await titleScene([0, 1, 2]);
  const trust = await draftedTrust(sources, {}, log);
  const ask = async (...nodes: LedgerNode[]): Promise<string> => {
    const { verdict, standing } = await judge(trust, nodes);
    return `${verdict} ${Object.values(standing).join(" ")}`;
  };
  const fail = () => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER"));
  assert.equal(await ask(nodeWith(version)), "verified in_force");
  assert.equal(await ask(nodeWith(version + 1)), "superseded ended replaced");
  assert.equal(await ask(nodeWith(version), nodeWith(version + 1)), "superseded ended replaced");
  assert.equal(await ask(nodeWith(version, {}, time - 90_000)), "verified unknown stale");
  assert.equal(await ask(nodeWith(version - 1)), "verified unknown not_asked");
  assert.equal(await ask(nodeWith(version, { readStorage: fail })), "verified unknown not_asked");
  assert.equal(await ask(nodeWith(version, { chainId: async () => 1 })), "verified unknown not_asked");
  assert.equal(
    await ask(nodeWith(version, { blockHash: async () => new Uint8Array(32) })),
    "untrusted unknown unproven",
  );
});

test("a node that has had no block for too long does not put a title in force", async () => {
  const { log, sources, version, nodeWith, judge } = await titleScene([0, 1, 2]);
  const trust = await draftedTrust(sources, {}, log);
  const now = time + 60;
  const nodeOfAge = (ageSeconds: number, maxAgeSeconds: number | undefined, newestVersion = version): LedgerNode =>
    nodeWith(newestVersion, { readMaxBlockAge: async () => maxAgeSeconds }, now - ageSeconds);
  const ask = async (...nodes: LedgerNode[]) => Object.values((await judge(trust, nodes)).standing).join(" ");

  assert.equal(await ask(nodeOfAge(120, 120)), "in_force");
  assert.equal(await ask(nodeOfAge(121, 120)), "unknown stale");
  assert.equal(await ask(nodeOfAge(1000, 1800)), "in_force");
  assert.equal(await ask(nodeOfAge(3600, 120), nodeOfAge(5, 120)), "in_force");
  assert.equal(await ask(nodeOfAge(3600, 120, version + 1)), "ended replaced");
  assert.equal(await ask(nodeOfAge(3600, undefined)), "in_force", "a chain that makes blocks on demand");
  assert.equal(await ask(nodeOfAge(90_000, undefined)), "unknown stale");
  assert.match(describeLedgerAnswer(await judge(trust, [nodeOfAge(3600, 120)])).join(), /no new block since/);
});

test("a contract that the register has left, or that nothing names, does not make a title current", async () => {
  const { log, sources, version, nodeWith, judge } = await titleScene([0, 1, 2]);
  const { registers } = JSON.parse(await draftText(sources, {}, log));
  const moved = { ...sources, registers: [{ register: "land", chainId: 1337, contract: `0x${"22".repeat(20)}` }] };
  const afterMove = await judge(await draftedTrust(moved, { registers }, log), [nodeWith(version)]);
  assert.equal(afterMove.standing.state, "unknown");
  assert.deepEqual(afterMove.report?.confirmedBy?.[0]?.organizations, ["court", "health"]);

  assert.equal((await judge(log.trust, [nodeWith(version)])).standing.state, "unknown");
  assert.equal((await judge(log.trust, [nodeWith(version + 1)])).standing.state, "ended");

  const imported = await titleScene([0, 1, 2], false);
  const stateWith = async (trust: Trust) =>
    (await imported.judge(trust, [imported.nodeWith(imported.version)])).standing.state;
  assert.equal(await stateWith(imported.log.trust), "unknown");
  assert.equal(await stateWith(await draftedTrust(imported.sources, {}, imported.log)), "in_force");
});

test("a contract that the register came to after the extract does not make a title current", async () => {
  const { log, sources, version, nodeWith, judge } = await titleScene([0, 1, 2], false, false);
  const trust = await draftedTrust(sources, {}, log);

  assert.equal((await judge(trust, [nodeWith(version)])).standing.state, "unknown");
  assert.equal((await judge(trust, [nodeWith(version + 1)])).standing.state, "ended");
});

test("an extract cannot borrow a later rule file, and with it a later contract", async () => {
  const { log, add, rules, report } = await scene();
  const text = ruleFileFor("land", { chainId: 1, contract: "ab".repeat(20) });
  const claims = { subject: "register:land", contentType: rulesContentType, digest: sha256(encodeUtf8(text)) };
  const laterFile = { text, proof: await log.proof(await add(keeper, claims)) };

  const { verdict, summary } = await report({ rules: [...rules, laterFile] });

  assert.equal(verdict, "invalid");
  assert.match(summary, /A rule file is newer than the extract/);
});
