/** The size of a proof on a generated channel, with the certificates, blocks and updates that its members would have. */
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { test } from "node:test";
import { checkFabricAnchor, sha256 } from "@attestry/core";
import { encodeFabricAnchor, type FabricBlock, fabricBlockHash, parseFabricBlock } from "@attestry/core/fabric";
import { common, decode } from "@attestry/ledger/fabric-messages";
import type { Issued } from "../../../core/test-kit/certificates.ts";
import { signBlock, type TestMember, testFabric } from "../../../core/test-kit/fabric.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { openConfigurations } from "../../../ledger/src/fabric/configurations.ts";
import { lacksFabric } from "../../../ledger/test-kit/fabric/setting.ts";
import { Channel } from "../../test-kit/fabric/channel.ts";
import { makeMember } from "../plan.ts";
import { openAdministrator, signUpdate, updateEnvelope } from "./administrator.ts";
import { type Change, changesFor, changesWithout } from "./changes.ts";
import { type Group, readTree } from "./configuration.ts";
import { makeFirstBlock } from "./first-block.ts";
import { createMember, type FabricCard, openCard, readKey, renewCertificates } from "./members.ts";

/** A member with its real keys, as core's test kit signs with them. */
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

test("after fifty changes of a channel of four members, a proof has at most 150 kB", {
  skip: lacksFabric,
}, async (t) => {
  const folder = temporaryFolder(t);
  const names = ["county", "court", "clerk", "recorder"];
  const create = (member: string) => createMember(folder, makeMember({ member, nodes: 1 }));
  const founders = await Promise.all(names.map(create));
  const administrators = await Promise.all(founders.map((card) => openAdministrator(folder, card)));
  const channel = new Channel(makeFirstBlock("records", founders));
  const change = (changesOf: (tree: Group) => Change[]): void => {
    for (const { update } of changesOf(readTree(channel.blocks.at(-1) ?? assert.fail()))) {
      const signatures = administrators.map((one) => signUpdate(one, update));
      const envelope = updateEnvelope(administrators[0] ?? assert.fail(), "records", update, signatures);
      channel.update(decode(common.Payload, decode(common.Envelope, envelope).getPayload_asU8()).getData_asU8());
    }
  };
  // In each round a guest joins and leaves, and every founder renews its certificates.
  for (let round = 1; channel.blocks.length <= 50; round++) {
    const guest = await create(`guest${round}`);
    change((tree) => changesFor("records", tree, guest));
    change((tree) => changesWithout("records", tree, guest));
    for (const name of names) {
      const renewed = await renewCertificates(folder, name);
      change((tree) => changesFor("records", tree, renewed));
    }
  }

  const members = await Promise.all(names.map(async (name) => signerOf(folder, await openCard(folder, name))));
  const sign = (block: FabricBlock, configuration: number) =>
    signBlock(block, { members, consensus: "BFT" }, configuration);
  const blocks = await Promise.all(
    channel.blocks.map((bytes, at) => sign(parseFabricBlock(bytes, "MALFORMED_ANCHOR"), at)),
  );
  const last = blocks.length - 1;
  const peer = { peer: "peer", readBlock: async (number: number) => blocks[number] ?? assert.fail() };
  const configurations = await openConfigurations(peer, 0)(last);
  const fabric = await testFabric();
  const checkpoint = { origin: "example.org/log", size: 7, rootHash: sha256(Uint8Array.of(1)) };
  const call = { sender: members[0] ?? assert.fail(), endorsers: members };
  const made = await fabric.anchor(checkpoint, Math.floor(Date.now() / 1000), call);
  const anchor = { ...made, configurations, block: await sign({ ...made.block, number: last + 1 }, last) };
  const trusted = { ...fabric.trusted, configurations: blocks.slice(0, 1).map(fabricBlockHash) };
  assert.equal((await checkFabricAnchor(anchor, checkpoint, [trusted])).finality, "sealed");
  const { length } = encodeFabricAnchor(anchor);
  t.diagnostic(`${length} bytes after ${last} changes`);
  assert.ok(length <= 150_000, `${length} bytes`);
});
