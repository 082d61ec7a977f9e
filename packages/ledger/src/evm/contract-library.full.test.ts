/** The Solidity library for other people's contracts, against the released contracts' code on a real chain. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, test } from "node:test";
import {
  anchorStorageSlot,
  type CborValue,
  encodeCbor,
  encodeSign1,
  encodeUtf8,
  keyThumbprint,
  leafHash,
  nodeHash,
  parseStatement,
  sha256,
  signStatement,
} from "@attestry/core";
import { encodeLedgerRecord, type LedgerRecord } from "@attestry/core/register";
import { type Abi, decodeErrorResult, decodeFunctionResult, encodeFunctionData, type Hex, toHex } from "viem";
import landRules from "../../../core/src/register/rules/land.json" with { type: "json" };
import anchorsArtifact from "../../contracts/AttestryAnchors.json" with { type: "json" };
import registerArtifact from "../../contracts/AttestryRegister.json" with { type: "json" };
import { createLogSigner, startChain } from "../../test-kit/chain.ts";
import { anvilEvmVersion } from "./anvil.ts";

const [anchors, register, probe] = ["a1", "a2", "a3"].map((byte) => `0x${byte.repeat(20)}`) as [Hex, Hex, Hex];
const probeSource = `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;
import "./Attestry.sol";
contract Probe {
  using AttestryRecords for IAttestryRegister.Record;
  function isAnchored(IAttestryAnchors anchors, bytes32 log, bytes32 file, FileProof memory proof) external view returns (bool) {
    return AttestryFiles.isAnchored(anchors, log, file, proof);
  }
  function isAnchoredBy(IAttestryAnchors anchors, bytes32 log, bytes32 file, bytes32 signer, FileProof memory proof) external view returns (bool) {
    return AttestryFiles.isAnchoredBy(anchors, log, file, signer, proof);
  }
  function isRevokedBy(IAttestryAnchors anchors, bytes32 log, bytes32 file, bytes32 signer, FileProof memory proof) external view returns (bool) {
    return AttestryFiles.isRevokedBy(anchors, log, file, signer, proof);
  }
  function countRights(bytes memory encoded) external view returns (uint256) {
    return abi.decode(encoded, (IAttestryRegister.Record)).allRights().length;
  }
  struct Title { uint256 parts; uint256 whole; uint256[] mortgages; bool isBlocked; }
  function titleOf(IAttestryRegister land, string memory parcel, bytes32 party, bytes memory encoded) external view returns (Title memory title) {
    IAttestryRegister.Record memory record =
      AttestryRecords.readCurrent(land, AttestryRecords.nameOf("land", parcel), AttestryRecords.LAND_OPEN, encoded);
    (title.parts, title.whole) = record.shareOf(party);
    IAttestryRegister.Entry[] memory rights = record.rightsOf(AttestryRecords.LAND_MORTGAGE);
    title.mortgages = new uint256[](rights.length);
    for (uint256 i = 0; i < rights.length; i++) title.mortgages[i] = rights[i].id;
    title.isBlocked = record.isBlocked();
  }
}`;

function compileProbe(): Record<string, Record<string, { abi: Abi; evm: { deployedBytecode: { object: string } } }>> {
  const outputSelection = { "*": { "*": ["abi", "evm.deployedBytecode.object"] } };
  const sources = { "Probe.sol": { content: probeSource } };
  const input = { language: "Solidity", sources, settings: { evmVersion: "london", outputSelection } };
  const read = (name: string) => ({
    contents: readFileSync(join(import.meta.dirname, "../../contracts", name), "utf8"),
  });
  const output = JSON.parse(createRequire(import.meta.url)("solc").compile(JSON.stringify(input), { import: read }));
  assert.deepEqual(output.errors ?? [], []);
  return output.contracts;
}

const compiled = compileProbe();
const { abi, evm } = compiled["Probe.sol"]!["Probe"]!;
const chain = await startChain();
after(() => chain.close());
await chain.control("anvil_setCode", anchors, anchorsArtifact.runtimeBytecode);
await chain.control("anvil_setCode", register, registerArtifact.runtimeBytecode);
await chain.control("anvil_setCode", probe, `0x${evm.deployedBytecode.object}`);

/** The function's result, or the name of its error. */
async function call(functionName: string, ...args: unknown[]): Promise<unknown> {
  const data = encodeFunctionData({ abi, functionName, args });
  const answer = await chain.rpc.ask("eth_call", [{ to: probe, data }, "latest"]);
  if ("result" in answer) return decodeFunctionResult({ abi, functionName, data: answer.result as Hex });
  return decodeErrorResult({ abi, data: answer.error.revert as Hex }).errorName;
}

/** Both contracts keep their hashes in the same slots. */
async function store(contract: Hex, name: string, number: number, hash: Uint8Array): Promise<void> {
  await chain.control("anvil_setStorageAt", contract, toHex(await anchorStorageSlot(name, number)), toHex(hash));
}

const hashOf = (text: string): Uint8Array => sha256(encodeUtf8(text));
const hexHashOf = (text: string): Hex => toHex(hashOf(text));

/** The two halves of a tree (RFC 9162 §2.1.1). */
function split(entries: readonly Uint8Array[]): [Uint8Array[], Uint8Array[]] {
  const middle = 2 ** Math.floor(Math.log2(entries.length - 1));
  return [entries.slice(0, middle), entries.slice(middle)];
}

function rootOf(entries: readonly Uint8Array[]): Uint8Array {
  if (entries.length === 1) return leafHash(entries[0]!);
  const [left, right] = split(entries);
  return nodeHash(rootOf(left), rootOf(right));
}

function pathOf(entries: readonly Uint8Array[], index: number): Hex[] {
  if (entries.length === 1) return [];
  const [left, right] = split(entries);
  return index < left.length
    ? [...pathOf(left, index), toHex(rootOf(right))]
    : [...pathOf(right, index - left.length), toHex(rootOf(left))];
}

async function anchorAndProve(origin: string, entries: readonly Uint8Array[], index = 0) {
  await store(anchors, origin, entries.length, rootOf(entries));
  return { entry: toHex(entries[index]!), index, size: entries.length, path: pathOf(entries, index) };
}

const office = createLogSigner("the permit office");
const officeKey = toHex(keyThumbprint(office.publicKey));

async function entryOf(file: string, claims = {}, options = {}): Promise<Uint8Array> {
  const allClaims = { issuer: "Permits", subject: file, issuedAt: 1_800_000_000, digest: hashOf(file), ...claims };
  return parseStatement(await signStatement(allClaims, office, options)).entry;
}

const entries = await Promise.all([0, 1, 2, 3, 4, 5, 6].map((number) => entryOf(`permit ${number}`)));

test("every entry of logs of every shape proves its own file, and no other", async () => {
  for (let size = 1; size <= entries.length; size++)
    for (let index = 0; index < size; index++) {
      const proof = await anchorAndProve("log", entries.slice(0, size), index);
      const ask = (file: string) => call("isAnchoredBy", anchors, hexHashOf("log"), hexHashOf(file), officeKey, proof);
      assert.equal(await ask(`permit ${index}`), true, `${index} of ${size}`);
      assert.equal(await ask("a forgery"), false, `${index} of ${size}`);
    }
});

test("a proof with any wrong part is refused", async () => {
  const proof = await anchorAndProve("log", entries, 2);
  const [log, file] = [hexHashOf("log"), hexHashOf("permit 2")];
  const wrongParts = {
    "an entry that is not in the log": { entry: toHex(await entryOf("permit 2", { issuer: "Forger" })) },
    "another index": { index: 3 },
    "an index outside of the tree": { index: 10 },
    "a size that was never anchored": { size: 8 },
    "no size, for which the contract stores zero": { index: 0, size: 0, path: [] },
    "a short path": { path: proof.path.slice(0, -1) },
    "a long path": { path: [...proof.path, file] },
  };
  assert.equal(await call("isAnchored", anchors, log, file, proof), true);
  for (const [name, part] of Object.entries(wrongParts))
    assert.equal(await call("isAnchored", anchors, log, file, { ...proof, ...part }), false, name);
  assert.equal(await call("isAnchored", anchors, hexHashOf("another log"), file, proof), false);
  assert.equal(await call("isAnchoredBy", anchors, log, file, hexHashOf("another key"), proof), false);
});

test("a revocation proves no file, but a statement that supersedes another proves its own", async () => {
  for (const [kind, isProved] of Object.entries({ revokes: false, supersedes: true })) {
    const entry = await entryOf("permit", { relation: { kind, target: hashOf("earlier"), reason: "revokes" } });
    const proof = await anchorAndProve(kind, [entry]);
    assert.equal(await call("isAnchored", anchors, hexHashOf(kind), hexHashOf("permit"), proof), isProved, kind);
  }
});

test("only the signer's anchored revocation of that file revokes it", async () => {
  const proofOf = async (kind: string) =>
    anchorAndProve(kind, [
      await entryOf("permit", { relation: { kind, target: hashOf("earlier"), reason: "revokes" } }),
    ]);
  const ask = (log: string, proof: object, file = "permit", signer = officeKey) =>
    call("isRevokedBy", anchors, hexHashOf(log), hexHashOf(file), signer, proof);
  const revocation = await proofOf("revokes");
  assert.equal(await ask("revokes", revocation), true);
  assert.equal(await ask("revokes", revocation, "another permit"), false);
  assert.equal(await ask("revokes", revocation, "permit", hexHashOf("another key")), false);
  assert.equal(await ask("a log without anchors", revocation), false);
  assert.equal(await ask("supersedes", await proofOf("supersedes")), false);
  assert.equal(await ask("log", await anchorAndProve("log", entries), "permit 0"), false);
});

test("the signer is the one whose signature the notary checked, whatever else the header has", async () => {
  const [victim, certificate] = [keyThumbprint(office.publicKey), hashOf("a certificate")];
  const decoy = Uint8Array.from([0x04, 0x58, 0x20, ...victim]);
  const cases: Record<string, { header: [number | string, CborValue][]; signer: Uint8Array | undefined }> = {
    "a certificate": { header: [[34, [-16, certificate]]], signer: certificate },
    "a kid beside a certificate": {
      header: [
        [4, victim],
        [33, new Uint8Array(300)],
        [34, [-16, certificate]],
      ],
      signer: certificate,
    },
    "a kid inside other values": {
      header: [
        [3, [decoy, new Map([[4, victim]])]],
        [4, certificate],
        [-5, victim],
      ],
      signer: certificate,
    },
    "only a chain": {
      header: [
        [4, new Uint8Array(8)],
        [33, decoy],
      ],
      signer: undefined,
    },
  };
  for (const [name, { header, signer }] of Object.entries(cases)) {
    const protectedBytes = encodeCbor(new Map([[1, -7], ...header]));
    const entry = encodeSign1({
      protectedBytes,
      unprotected: new Map(),
      payload: hashOf("permit"),
      signature: new Uint8Array(64),
    });
    const proof = await anchorAndProve(name, [entry]);
    const isBy = (key: Uint8Array) =>
      call("isAnchoredBy", anchors, hexHashOf(name), hexHashOf("permit"), toHex(key), proof);
    assert.equal(await isBy(victim), false, name);
    assert.equal(await isBy(signer ?? new Uint8Array(32)), signer !== undefined, name);
  }
});

const [moreau, diaz, bank] = ["11", "22", "33"].map((byte) => byte.repeat(32)) as [string, string, string];

function rightOf(id: bigint, kind: keyof typeof landRules.entries, until = 0): LedgerRecord["rights"][number] {
  return { party: bank, id, kind: Object.keys(landRules.entries).indexOf(kind), rank: 0, amount: 0n, until };
}

function encodeParcel(number: string, changes: Partial<LedgerRecord>): Uint8Array {
  const name = hexHashOf(`register:land/${number}`).slice(2);
  const state = landRules.states.indexOf("open") + 1;
  const holding = { whole: 1n, holders: [{ party: moreau, parts: 1n }], rights: [], stops: [] };
  return encodeLedgerRecord({ name, version: 1, made: bank, steps: bank, state, ...holding, ...changes });
}

async function registerParcel(number: string, changes: Partial<LedgerRecord> = {}): Promise<Uint8Array> {
  const encoded = encodeParcel(number, changes);
  await store(register, `register:land/${number}`, changes.version ?? 1, sha256(encoded));
  return encoded;
}

const titleOf = (number: string, party: string, encoded: Uint8Array) =>
  call("titleOf", register, number, `0x${party}`, toHex(encoded));
const soleTitle = { parts: 1n, whole: 1n, mortgages: [], isBlocked: false };

test("after a sale the buyer holds the parcel, and the former owner fails with either version", async () => {
  const before = await registerParcel("1");
  assert.deepEqual(await titleOf("1", moreau, before), soleTitle);
  const sold = await registerParcel("1", { version: 2, holders: [{ party: diaz, parts: 1n }] });
  assert.deepEqual(await titleOf("1", diaz, sold), soleTitle);
  assert.deepEqual(await titleOf("1", moreau, sold), { ...soleTitle, parts: 0n });
  assert.equal(await titleOf("1", moreau, before), "OutdatedRecord");
});

test("an invented version, another parcel and a closed parcel are refused", async () => {
  const own = await registerParcel("2");
  assert.equal(await titleOf("2", diaz, encodeParcel("2", { holders: [{ party: diaz, parts: 1n }] })), "UnknownRecord");
  assert.equal(await titleOf("2", moreau, encodeParcel("2", { version: 9 })), "UnknownRecord");
  assert.equal(await titleOf("3", moreau, own), "OtherRecord");
  const closed = await registerParcel("3", { state: landRules.states.indexOf("closed") + 1 });
  assert.equal(await titleOf("3", moreau, closed), "WrongState");
});

test("several holders have their shares, and only mortgages and freezes that have not expired count", async () => {
  const holders = [
    { party: moreau, parts: 1n },
    { party: diaz, parts: 2n },
  ];
  const rights = [
    rightOf(1n, "easement"),
    rightOf(2n, "mortgage"),
    rightOf(3n, "mortgage", 1),
    rightOf(4n, "mortgage", 2 ** 40),
  ];
  const shared = await registerParcel("4", { whole: 3n, holders, rights, stops: [rightOf(5n, "freeze", 1)] });
  assert.deepEqual(await titleOf("4", diaz, shared), { parts: 2n, whole: 3n, mortgages: [2n, 4n], isBlocked: false });
  assert.equal(await call("countRights", toHex(shared)), 3n);
  const frozen = await registerParcel("5", { stops: [rightOf(5n, "freeze")] });
  assert.deepEqual(await titleOf("5", moreau, frozen), { ...soleTitle, isBlocked: true });
});

test("the interfaces say what the contracts' ABIs say", () => {
  const describe = (items: readonly object[]): string[] =>
    items.map((item) => JSON.stringify(item, ["type", "name", "inputs", "outputs", "indexed", "stateMutability"]));
  for (const { contract, abi: contractAbi } of [anchorsArtifact, registerArtifact]) {
    const declared = describe(compiled[`interfaces/I${contract}.sol`]![`I${contract}`]!.abi);
    assert.deepEqual(
      declared.filter((item) => !describe(contractAbi).includes(item)),
      [],
    );
  }
});

test("the built-in chain runs the EVM version that users are told", async () => {
  const { hardFork } = (await chain.control("anvil_nodeInfo")) as { hardFork: string };
  // The forks "bpo" follow Osaka, and change only the price of blobs (EIP-7892).
  assert.equal(hardFork.toLowerCase().replace(/^bpo\d$/, "osaka"), anvilEvmVersion);
});
