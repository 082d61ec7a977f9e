import assert from "node:assert/strict";
import { test } from "node:test";
import { extendedKeyUsage, type Issued, issue } from "../../../test-kit/certificates.ts";
import {
  type Consensus,
  callTransaction,
  configurationBlock,
  createTestMember,
  signAsMember,
  signBlock,
  testFabric,
} from "../../../test-kit/fabric.ts";
import { revocationList } from "../../../test-kit/intel-platform.ts";
import { assertUnsupported, disableWebCrypto } from "../../../test-kit/outcome.ts";
import { type CborValue, decodeCbor, encodeCbor } from "../../cose/cbor.ts";
import { sha256 } from "../../crypto/index.ts";
import { isAttestryError } from "../../errors.ts";
import { parseCertificate } from "../../x509/certificate.ts";
import { checkAnchor } from "../anchor.ts";
import type { AnchorFinding } from "../trusted-ledger.ts";
import { parseConfiguration } from "./channel-configuration.ts";
import { checkFabricAnchor } from "./check-fabric-anchor.ts";
import { encodeFabricAnchor, type FabricAnchor, parseFabricAnchor } from "./fabric-anchor.ts";
import { type FabricBlock, fabricBlockHash } from "./fabric-block.ts";
import { isSignedByMember } from "./fabric-identity.ts";
import type { FabricLedger } from "./fabric-ledger.ts";
import { quorumOf } from "./orderers.ts";

const time = 1_790_000_000;
const checkpoint = { origin: "example.org/log", size: 70_000, rootHash: sha256(Uint8Array.of(1)) };
const channel = await testFabric();
const { options, first, trusted } = channel;
const { members } = options;
const anchor = await channel.anchor(checkpoint, time);

const check = (changed: Partial<FabricAnchor> = {}, ledger: FabricLedger = trusted): Promise<AnchorFinding> =>
  checkFabricAnchor(parseFabricAnchor(encodeFabricAnchor({ ...anchor, ...changed })), checkpoint, [ledger]);

async function refuses(found: Promise<unknown>, ...codes: readonly string[]): Promise<void> {
  await assert.rejects(found, (error) => isAttestryError(error) && codes.includes(error.code) && error.message !== "");
}

test("an anchor verifies when only the channel's first configuration is trusted, and names the organizations that vouch for it", async () => {
  const found = await check();
  assert.deepEqual([found.time, found.blockNumber, found.finality, found.ledger], [time, 7, "sealed", trusted]);
  const all = ["Clerk", "County", "Court", "Recorder"];
  assert.deepEqual(found.signers, { orderers: all, endorsers: all });
  assert.deepEqual(found.blockHash, fabricBlockHash(anchor.block));
});

test("an anchor whose configuration is not trusted passes the consistency checks, but is unproven", async () => {
  const { configurations: _, ...open } = trusted;
  assert.equal((await check({}, open)).finality, "unproven");
  assert.equal((await check({}, { ...open, configurations: [] })).finality, "unproven");
  await refuses(check({}, { ...open, configurations: [new Uint8Array(32)] }), "VERIFY_ANCHOR_CONFIGURATION");
  await refuses(check({}, { ...trusted, channel: "other" }), "VERIFY_ANCHOR_LEDGER");
  await refuses(check({}, { ...trusted, chaincode: "other" }), "VERIFY_ANCHOR_LEDGER");
});

test("three of four orderers are enough, each with a signature of its own", async () => {
  assert.deepEqual([1, 2, 3, 4, 5, 6, 7, 10].map(quorumOf), [1, 2, 2, 3, 4, 4, 5, 7]);
  const { signatures } = anchor.block;
  const signedBy = (...at: readonly number[]): Partial<FabricAnchor> => {
    return { block: { ...anchor.block, signatures: at.flatMap((one) => signatures[one] ?? []) } };
  };
  assert.deepEqual((await check(signedBy(3, 0, 2))).signers?.["orderers"], ["Clerk", "County", "Recorder"]);
  await refuses(check(signedBy(0, 1)), "VERIFY_ANCHOR_ORDERERS");
  await refuses(check(signedBy(0, 0, 0)), "VERIFY_ANCHOR_ORDERERS");
  await refuses(check(signedBy(0, 1, 2, 2)), "VERIFY_ANCHOR_ORDERERS");
  await refuses(check(signedBy(0, 1, 2, 3, 3)), "VERIFY_ANCHOR_ORDERERS");
});

test("no byte of an anchor can be changed", async () => {
  const bytes = encodeFabricAnchor(anchor);
  const codes = new Set<string>();
  for (let at = 0; at < bytes.length; at += 101) {
    const changed = bytes.with(at, (bytes[at] ?? 0) ^ (1 << (at % 8)));
    await assert.rejects(
      async () => checkFabricAnchor(parseFabricAnchor(changed), checkpoint, [trusted]),
      (error) => isAttestryError(error) && codes.add(error.code) !== undefined,
      `byte ${at}`,
    );
  }
  for (const code of [
    "MALFORMED_ANCHOR",
    "VERIFY_ANCHOR_HEADER",
    "VERIFY_ANCHOR_ORDERERS",
    "VERIFY_ANCHOR_CONFIGURATION",
  ])
    assert.ok(codes.has(code), `${code} among ${[...codes]}`);
});

test("two transactions concatenated into one have the same hash, and are refused", async () => {
  const [one = new Uint8Array(), two = new Uint8Array()] = anchor.block.transactions;
  const together = Uint8Array.from([...one, ...two]);
  const glued: FabricBlock = { ...anchor.block, transactions: [together] };
  assert.deepEqual(fabricBlockHash(glued), fabricBlockHash(anchor.block));
  await refuses(check({ block: glued, transaction: 0 }), "VERIFY_ANCHOR_TRANSACTION");
});

test("more than half of the organizations must have endorsed, with certificates of their peers", async () => {
  const by = (...at: readonly number[]) => ({ endorsers: at.flatMap((one) => members[one] ?? []) });
  const judge = async (call: Parameters<typeof channel.anchor>[2]) =>
    checkFabricAnchor(await channel.anchor(checkpoint, time, call), checkpoint, [trusted]);
  assert.deepEqual((await judge(by(1, 2, 3))).signers?.["endorsers"], ["Clerk", "Court", "Recorder"]);
  await refuses(judge(by(0, 1)), "VERIFY_ANCHOR_ENDORSEMENTS");
  await refuses(judge(by(0, 0, 0, 1)), "VERIFY_ANCHOR_ENDORSEMENTS");
  await refuses(judge({ as: "client" }), "VERIFY_ANCHOR_ENDORSEMENTS");
  await refuses(
    judge({ endorsers: Array.from({ length: 101 }, (_, at) => by(at % 4).endorsers).flat() }),
    "VERIFY_ANCHOR_TRANSACTION",
  );
  const impostor = { ...(await createTestMember("County")), name: "County" };
  await refuses(judge({ endorsers: [impostor, ...by(1, 2).endorsers] }), "VERIFY_ANCHOR_ENDORSEMENTS");
  await refuses(judge({ sender: impostor }), "VERIFY_ANCHOR_TRANSACTION");
  await refuses(judge({ sender: await createTestMember("Stranger") }), "VERIFY_ANCHOR_TRANSACTION");
});

test("a revocation list revokes a certificate only if the certificate's own issuer signed the list", async () => {
  const [county] = members;
  assert.ok(county);
  const second = await issue({ subject: county.authority.subject, ca: {} }); // the same name, another key
  const endorsers = async (by: Issued) => {
    const revocationLists = [await revocationList(by, time - 365 * 86_400, [county.peer])];
    const revoking = members.with(0, { ...county, authorities: [second.der], revocationLists });
    const configurations = [configurationBlock({ ...options, members: revoking })];
    return (await check({ configurations }, { ...trusted, configurations: [] })).signers?.["endorsers"];
  };
  assert.deepEqual(await endorsers(county.authority), ["Clerk", "Court", "Recorder"]);
  assert.deepEqual(await endorsers(second), ["Clerk", "County", "Court", "Recorder"]);
});

test("an organization with more authorities than the limit is refused", () => {
  const configure = (count: number) => {
    const further = (der: Uint8Array) => new Array<Uint8Array>(count).fill(der);
    const crowded = members.map((member) => ({ ...member, authorities: further(member.authority.der) }));
    return parseConfiguration(configurationBlock({ ...options, members: crowded }));
  };
  assert.equal(configure(49).endorsing.get("County")?.authorities.length, 50);
  assert.throws(() => configure(50), { code: "VERIFY_ANCHOR_CONFIGURATION", message: /more than 50/ });
});

test("a peer's certificate may be one for TLS servers, as Fabric allows", async () => {
  const extensions = [extendedKeyUsage("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2")];
  const endorsers = members.slice(0, 3).map(async (member) => {
    const subject = `CN=peer1,OU=peer,O=${member.name}`;
    return { ...member, peer: await issue({ subject, by: member.authority, extensions }) };
  });
  const own = await channel.anchor(checkpoint, time, { endorsers: await Promise.all(endorsers) });
  assert.equal((await checkFabricAnchor(own, checkpoint, [trusted])).finality, "sealed");
});

test("a transaction that did not take effect, or stored something else, proves nothing", async () => {
  for (const call of [
    { readFiles: ["other"] },
    { status: 500 },
    { writes: { other: "x" } },
    { chaincode: "other" },
    { channel: "other" },
  ])
    await refuses(
      channel.anchor(checkpoint, time, call).then((one) => checkFabricAnchor(one, checkpoint, [trusted])),
      "VERIFY_ANCHOR_TRANSACTION",
    );
  const later = { ...checkpoint, size: checkpoint.size + 1 };
  const forged = { ...(await channel.anchor(later, time)), ...checkpoint };
  await refuses(checkFabricAnchor(forged, checkpoint, [trusted]), "VERIFY_ANCHOR_TRANSACTION");
  await refuses(checkFabricAnchor(anchor, later, [trusted]), "VERIFY_ANCHOR_CHECKPOINT");
  const call = { channel: "records", chaincode: "attestry-anchors", writes: {} };
  const [sender = await createTestMember("x")] = members;
  const empty = await callTransaction({ ...call, sender, endorsers: members });
  const block = await signBlock({ ...anchor.block, transactions: [empty] }, options, 0);
  await refuses(check({ block, transaction: 0 }), "VERIFY_ANCHOR_TRANSACTION");
});

test("a member that joined later counts if the previous orderers signed the configuration change", async () => {
  const joined = { ...options, members: [...members.slice(1), await createTestMember("Assessor")] };
  const change = configurationBlock(joined, 3, sha256(Uint8Array.of(3)));
  const signed = await signBlock(change, options, 3);
  const [sender = await createTestMember("x")] = joined.members;
  const own = await channel.anchor(checkpoint, time, { sender, endorsers: joined.members });
  const block = await signBlock({ ...own.block, signatures: [] }, joined, 3);
  const found = await checkFabricAnchor({ ...own, configurations: [first, signed], block }, checkpoint, [trusted]);
  assert.deepEqual(found.signers?.["orderers"], ["Assessor", "Clerk", "Court", "Recorder"]);
  assert.deepEqual(found.signerIds, ["Clerk", "Court", "Recorder"], "the orderers chose the newcomer's name");
  const bySelf = await signBlock(change, joined, 3);
  for (const configurations of [
    [first, bySelf],
    [first, change],
    [first],
    [signed],
    [signed, first],
    [first, signed, signed],
  ])
    await refuses(
      checkFabricAnchor({ ...own, configurations, block }, checkpoint, [trusted]),
      "VERIFY_ANCHOR_CONFIGURATION",
      "VERIFY_ANCHOR_HEADER",
    );
});

test("a large anchor is packed, and its pieces may copy only earlier bytes, up to a limit", async () => {
  const count = Math.ceil(150_000 / (first.transactions[0]?.length ?? 1));
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  const later = await Promise.all(numbers.map((at) => signBlock(configurationBlock(options, at), options, at)));
  const block = await signBlock({ ...anchor.block, number: count + 1 }, options, count);
  const bytes = encodeFabricAnchor({ ...anchor, configurations: [first, ...later], block });
  assert.ok(bytes.length < 30_000, `${bytes.length} bytes`);
  assert.equal((await checkAnchor(bytes, checkpoint, [trusted])).finality, "sealed");
  const read = (proof: Uint8Array) => decodeCbor(proof) as Map<string, CborValue>;
  assert.deepEqual(
    [bytes, encodeFabricAnchor(anchor)].map((one) => read(one).get("kind")),
    ["fabric-2", "fabric"],
  );

  const none = new Uint8Array();
  const parse = (pieces: CborValue, kind = "fabric-2") => {
    const changed = read(bytes)
      .set("kind", kind)
      .set("configurations", [[0, none, [pieces], none, []]]);
    return parseFabricAnchor(encodeCbor(changed)).configurations[0]?.transactions[0];
  };
  const start = Uint8Array.of(1, 2, 3);
  assert.deepEqual(parse([start, [1, 2], [0, 5]]), Uint8Array.of(1, 2, 3, 2, 3, 1, 2, 3, 2, 3));
  const doubling = (times: number) => [start, ...Array.from({ length: times }, (_, at) => [0, 3 * 2 ** at])];
  assert.equal(parse(doubling(22))?.length, 12 * 2 ** 20);
  for (const pieces of [
    [start, [1, 3]],
    [start, [-1, 1]],
    [start, [0, 0]],
    [start, [0, 1, 1]],
    ["text"],
    start,
    doubling(23),
  ])
    assert.throws(() => parse(pieces), { code: "MALFORMED_ANCHOR" });
  assert.throws(() => parse([start], "fabric"), { code: "MALFORMED_ANCHOR" });
});

test("with Raft the single signing orderer is reported, and each later configuration must be trusted too", async () => {
  const raft = await testFabric("etcdraft", ["County", "Court", "Clerk"]);
  const own = await raft.anchor(checkpoint, time);
  const found = await checkFabricAnchor(own, checkpoint, [raft.trusted]);
  assert.deepEqual(found.signers, { orderer: ["County"], endorsers: ["Clerk", "County", "Court"] });
  const change = configurationBlock(raft.options, 3, sha256(Uint8Array.of(3)));
  const block = await signBlock({ ...own.block, signatures: [] }, raft.options, 3);
  const later = { ...own, configurations: [raft.first, change], block };
  assert.equal((await checkFabricAnchor(later, checkpoint, [raft.trusted])).finality, "unproven");
  const configurations = [...(raft.trusted.configurations ?? []), fabricBlockHash(change)];
  assert.equal((await checkFabricAnchor(later, checkpoint, [{ ...raft.trusted, configurations }])).finality, "sealed");
});

test("orderers and peers may have Ed25519 or P-384 keys, as Fabric 3 allows", async () => {
  const mixed = await Promise.all(
    members.map(async (member, at) => {
      const kind = at % 2 === 0 ? "Ed25519" : "P-384";
      const own = (unit: string) => issue({ subject: `CN=0,OU=${unit},O=${member.name}`, by: member.authority, kind });
      return { ...member, orderer: await own("orderer"), peer: await own("peer") };
    }),
  );
  const changed = { ...options, members: mixed };
  const own = await channel.anchor(checkpoint, time, { endorsers: mixed });
  const [configurations, block] = [[configurationBlock(changed)], await signBlock(own.block, changed, 0)];
  const ledger = { ...trusted, configurations: configurations.map(fabricBlockHash) };
  const all = ["Clerk", "County", "Court", "Recorder"];
  assert.deepEqual((await check({ configurations, block }, ledger)).signers, { orderers: all, endorsers: all });
  const other = { ...block, previousHash: sha256(Uint8Array.of(9)) };
  await refuses(check({ configurations, block: other }, ledger), "VERIFY_ANCHOR_HEADER");
});

test("an unknown consensus type is reported as unsupported", async () => {
  const configurations = [configurationBlock({ ...options, consensus: "kafka" as Consensus })];
  const ledger = { ...trusted, configurations: configurations.map(fabricBlockHash) };
  await assertUnsupported(check({ configurations }, ledger), /consensus type: "kafka"/);
});

test("a member's signature that needs WebCrypto is reported as unsupported without it", async (t) => {
  const peer = await issue({ subject: "CN=Peer", kind: "P-384" });
  const signature = await signAsMember(peer, checkpoint.rootHash);
  const verify = () => isSignedByMember(parseCertificate(peer.der), checkpoint.rootHash, signature);
  assert.equal(await verify(), true);
  disableWebCrypto(t);
  await assertUnsupported(verify(), /P-384 key/);
});
