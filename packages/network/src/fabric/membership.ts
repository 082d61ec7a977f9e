/**
 * Adds and removes a channel's members, and renews their certificates, through updates that more than half of the
 * members sign.
 */

import { verify, X509Certificate } from "node:crypto";
import { AttestryError, decodeBase64, encodeBase64, encodeHex, sha256 } from "@attestry/core";
import { parseConfiguration, parseFabricBlock } from "@attestry/core/fabric";
import { v } from "@attestry/core/internal/schema";
import { checkFields, wrong } from "../fields.ts";
import { createFolder, pathsOf } from "../folder.ts";
import type { Fields, Membership } from "../kind.ts";
import { runsElsewhere } from "../plan.ts";
import { stopProcess } from "../process.ts";
import { nameOf } from "./addresses.ts";
import { hasSameKey, signLow } from "./certificates.ts";
import { changesFor, changesWithout } from "./changes.ts";
import { openClients } from "./client.ts";
import { blockFile, type FabricNetwork, latestFile, openFabric, writeBlock } from "./folder.ts";
import {
  createMember,
  type FabricCard,
  openCard,
  readKey,
  renewCertificates,
  replaceNodeKeys,
  saveCard,
} from "./members.ts";
import { readCard } from "./read-card.ts";
import { withPorts } from "./trial.ts";
import { readChannel, vote } from "./vote.ts";

const idOf = ({ firstBlock }: Pick<FabricNetwork, "firstBlock">): string => encodeHex(sha256(firstBlock));

export const membership: Required<Membership> = {
  async invite(folder) {
    const network = await openFabric(folder);
    const { block } = await readChannel(await openClients(network));
    const { members: cards, isTrial, firstBlock } = network;
    return { cards, isTrial, firstBlock: encodeBase64(firstBlock), latestBlock: encodeBase64(block) };
  },

  async join({ path, plan }, member, invitation) {
    const isTrial = invitation["isTrial"] === true;
    if (isTrial && runsElsewhere(plan))
      throw new AttestryError("USAGE", "This network is a trial on one machine. Leave out --host.");
    const given = checkFields(invitation["cards"], v.array(v.unknown()));
    const cards = plan.members
      .filter(({ name }) => name !== member.name)
      .map((one, at) => readCard(given[at], one, isTrial));
    const firstBlock = readGivenBlock(invitation, "firstBlock", plan.settings["channel"]);
    const latestBlock = readGivenBlock(invitation, "latestBlock", plan.settings["channel"]);
    await createFolder(path, plan);
    await writeBlock(blockFile(path, isTrial ? "trial" : "first"), firstBlock);
    await writeBlock(latestFile({ path, isTrial }), latestBlock);
    const made = await createMember(path, member);
    const [card = made] = isTrial ? await withPorts([made]) : [];
    for (const one of [...cards, card]) await saveCard(path, one);
    return { network: idOf({ firstBlock }), card };
  },

  async accept(folder, member, request, carried) {
    const network = await openFabric(folder);
    if (request["network"] !== idOf(network))
      throw new AttestryError("USAGE", `${member.name} asks to join another network.`);
    const card = readCard(request["card"], member, network.isTrial);
    const clients = await openClients(network);
    checkAuthority(card, (await readChannel(clients)).configuration.ordering.get(card.organisation)?.authorities);
    const ballot = await vote(network, clients, (tree) => changesFor(network.channel, tree, card), carried);
    await saveCard(network.path, card);
    return ballot;
  },

  async remove(folder, member, carried) {
    const network = await openFabric(folder);
    const card = await openCard(network.path, member);
    const all = await openClients(network);
    const staying = all.filter(({ node }) => node.member.name !== member);
    return vote(
      network,
      staying.length > 0 ? staying : all,
      (tree) => changesWithout(network.channel, tree, card),
      carried,
    );
  },

  async replace(folder, { name, member }) {
    const network = idOf(await openFabric(folder));
    const card = await replaceNodeKeys(folder.path, member, name);
    for (const role of ["orderer", "peer"] as const) await stopProcess(pathsOf(folder.path).node(nameOf(role, name)));
    return { network, card };
  },

  async renew(folder, member) {
    return { network: idOf(await openFabric(folder)), card: await renewCertificates(folder.path, member) };
  },

  requests: {
    sign: async ({ path }, member, content) => encodeBase64(signLow(content, await readKey(path, member, "admin"))),
    async verify(card, content, signature) {
      return verify(
        "sha256",
        content,
        new X509Certificate(String(card["admin"])).publicKey,
        decodeBase64(signature, "USAGE_FILE"),
      );
    },
  },
};

function readGivenBlock(invitation: Fields, field: string, channel: unknown): Uint8Array {
  const block = decodeBase64(String(invitation[field]), "USAGE_FILE");
  if (parseConfiguration(parseFabricBlock(block, "USAGE_FILE")).channel === channel) return block;
  throw wrong();
}

/**
 * Refuses a card whose organization is already in the channel under another authority. The channel may have members
 * that this folder has no card for.
 * @throws USAGE
 */
function checkAuthority({ organisation, authority }: FabricCard, known: readonly Uint8Array[] | undefined): void {
  if (known === undefined || known.some((one) => hasSameKey(one, authority))) return;
  throw new AttestryError(
    "USAGE",
    `The channel has a member ${organisation} already, with another authority. Nothing was voted.`,
  );
}
