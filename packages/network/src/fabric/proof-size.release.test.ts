/** The size of a proof on a generated channel, with the certificates, blocks and updates that its members would have. */
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { test } from "node:test";
import { checkAnchor, sha256 } from "@attestry/core";
import { encodeFabricAnchor, type FabricBlock, fabricBlockHash, parseFabricBlock } from "@attestry/core/fabric";
import { common, decodeMessage } from "@attestry/ledger/fabric-messages";
import type { Issued } from "../../../core/test-kit/certificates.ts";
import { signBlock, type TestMember, testFabric } from "../../../core/test-kit/fabric.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { createConfigurationReader } from "../../../ledger/src/fabric/configuration-chain.ts";
import { lacksFabric } from "../../../ledger/test-kit/fabric/setting.ts";
import { Channel } from "../../test-kit/fabric/channel.ts";
import { buildMember } from "../network-plan.ts";
import { type Administrator, encodeUpdateEnvelope, loadAdministrator, signUpdate } from "./administrator.ts";
import { type ChannelChange, consentersOf, planChangesToMatchCard, planRemovalChanges } from "./channel-changes.ts";
import { type ConfigGroup, readConfigTree } from "./channel-config.ts";
import {
  createMemberKeys,
  type FabricCard,
  loadCard,
  readKey,
  renewCertificates,
  replaceNodeKeys,
} from "./fabric-members.ts";
import { type Consenter, createFirstBlock } from "./first-block.ts";
import { ordererQuorumOf } from "./orderer-quorum.ts";

/** Loads a member's real keys in the form that core's test kit needs for signing. */
async function signerOf(
  folder: string,
  { name, organisation, nodes: [node], ...card }: FabricCard,
): Promise<TestMember> {
  const issued = async (key: string, certificate = ""): Promise<Issued> => {
    const { raw, subject, publicKey } = new X509Certificate(certificate);
    const curve = { name: "ECDSA", namedCurve: "P-256" };
    const privateKey = (await readKey(folder, name, key)).toCryptoKey(curve, false, ["sign"]);
    const keys = { privateKey, publicKey: publicKey.toCryptoKey(curve, true, ["verify"]) } as CryptoKeyPair;
    return { der: raw, subject, keys, kind: "P-256" };
  };
  return {
    name: organisation,
    authority: await issued("ca", card.authority),
    orderer: await issued(`${name}-1-orderer`, node?.orderer),
    peer: await issued(`${name}-1-peer`, node?.peer),
    client: await issued("notary", card.notary),
  };
}

interface History {
  readonly folder: string;
  readonly names: readonly string[];
  create(name: string): Promise<FabricCard>;
  /** Makes the channel match the card. @param most How many of the necessary changes are made. */
  accept(card: FabricCard, most?: number): Promise<void>;
  remove(name: string): Promise<void>;
}

/**
 * Each function makes one round of changes. The second function is the worst case, in which a proof must include every
 * configuration block.
 */
const histories: Readonly<Record<string, (history: History, round: number) => Promise<void>>> = {
  async "guests come and go, and certificates are renewed"({ folder, names, create, accept, remove }, round) {
    await accept(await create(`guest${round}`));
    await remove(`guest${round}`);
    for (const name of names) await accept(await renewCertificates(folder, name));
  },
  async "every change gives an orderer a new key"({ folder, names, accept }, round) {
    const name = names[round % 4] ?? assert.fail();
    await accept(await replaceNodeKeys(folder, name, `${name}-1`), 1);
  },
};

/** The channel's configuration blocks after fifty changes or a few more, and the signers of later blocks. */
async function makeChanges(folder: string, makeRound: (history: History, round: number) => Promise<void>) {
  const names = ["county", "court", "clerk", "recorder"];
  const create = (member: string) => createMemberKeys(folder, buildMember({ member, nodes: 1 }));
  const founders = await Promise.all(names.map(create));
  const channel = new Channel(createFirstBlock("records", founders));
  /** The members' keys, by orderer certificate. They are stored here because later changes replace the key files. */
  const signers = new Map<string, TestMember>();
  const administrators = new Map<string, Administrator>();
  const learn = async (card: FabricCard): Promise<void> => {
    signers.set(card.nodes[0]?.orderer ?? "", await signerOf(folder, card));
    administrators.set(card.organisation, await loadAdministrator(folder, card));
  };
  for (const card of founders) await learn(card);
  const tree = (): ConfigGroup => readConfigTree(channel.blocks.at(-1) ?? assert.fail());
  /** Signs with only a quorum of orderers, preferring the newest keys, so a proof can skip the fewest blocks. */
  const sign = async (block: FabricBlock, orderers: readonly Consenter[], configuration: number) => {
    const age = ({ certificate }: Consenter): number => [...signers.keys()].indexOf(certificate);
    const quorum = orderers.toSorted((a, b) => age(b) - age(a)).slice(0, ordererQuorumOf(orderers.length));
    const members: TestMember[] = [];
    for (const { id, certificate } of quorum) members[id - 1] = signers.get(certificate) ?? assert.fail();
    return signBlock(block, { members, consensus: "BFT" }, configuration, Object.keys(members).map(Number));
  };
  const newest = (): FabricBlock => parseFabricBlock(channel.blocks.at(-1) ?? assert.fail(), "MALFORMED_ANCHOR");
  const blocks = [await sign(newest(), consentersOf(tree()), 0)];
  const send = async (changes: readonly ChannelChange[]): Promise<void> => {
    for (const { update, votingOrganisations } of changes) {
      const before = consentersOf(tree());
      const voting = votingOrganisations.map((voter) => administrators.get(voter) ?? assert.fail());
      const signatures = voting.map((one) => signUpdate(one, update));
      const envelope = encodeUpdateEnvelope(voting[0] ?? assert.fail(), "records", update, signatures);
      channel.update(
        decodeMessage(common.Payload, decodeMessage(common.Envelope, envelope).getPayload_asU8()).getData_asU8(),
      );
      blocks.push(await sign(newest(), before, blocks.length));
    }
  };
  const accept = async (card: FabricCard, most?: number): Promise<void> => {
    await learn(card);
    await send(planChangesToMatchCard("records", tree(), card).slice(0, most));
  };
  const remove = async (name: string) => send(planRemovalChanges("records", tree(), await loadCard(folder, name)));
  for (let round = 1; blocks.length <= 50; round++) await makeRound({ folder, names, create, accept, remove }, round);
  const orderers = consentersOf(tree());
  const members = orderers.map(({ certificate }) => signers.get(certificate) ?? assert.fail());
  return { blocks, members, signLast: (block: FabricBlock) => sign(block, orderers, blocks.length - 1) };
}

for (const [what, makeRound] of Object.entries(histories)) {
  test(`a proof has at most 150 kB after fifty changes in which ${what}`, { skip: lacksFabric }, async (t) => {
    const { blocks, members, signLast } = await makeChanges(temporaryFolder(t), makeRound);
    const last = blocks.length - 1;
    const peer = { peer: "peer", readBlock: async (number: number) => blocks[number] ?? assert.fail() };
    const configurations = await createConfigurationReader(peer, 0)(last);
    const fabric = await testFabric();
    const checkpoint = { origin: "example.org/log", size: 7, rootHash: sha256(Uint8Array.of(1)) };
    const call = { sender: members[0] ?? assert.fail(), endorsers: members };
    const made = await fabric.anchor(checkpoint, Math.floor(Date.now() / 1000), call);
    const block = await signLast({ ...made.block, number: last + 1 });
    const proof = encodeFabricAnchor({ ...made, configurations, block });
    const trusted = { ...fabric.trusted, configurations: blocks.slice(0, 1).map(fabricBlockHash) };
    assert.equal((await checkAnchor(proof, checkpoint, [trusted])).finality, "sealed");
    t.diagnostic(`${proof.length} bytes with ${configurations.length} configurations after ${last} changes`);
    assert.ok(proof.length <= 150_000, `${proof.length} bytes`);
  });
}
