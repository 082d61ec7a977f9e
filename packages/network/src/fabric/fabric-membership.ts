/**
 * Adds and removes a channel's members, and renews their certificates, through updates that more than half of the
 * members sign.
 */

import { verify, X509Certificate } from "node:crypto";
import { AttestryError, decodeBase64, encodeBase64, encodeHex, sha256 } from "@attestry/core";
import { parseConfiguration, parseFabricBlock } from "@attestry/core/fabric";
import { v } from "@attestry/core/internal/schema";
import { checkFields, malformedFileError } from "../field-schemas.ts";
import { createNetworkFolder, networkPathsOf } from "../network-folder.ts";
import type { JsonFields, Membership } from "../network-kind.ts";
import { areTrialNodes, nodesOf } from "../network-plan.ts";
import { stopProcess } from "../node-process.ts";
import { requireAdminClients } from "./admin-client.ts";
import { planChangesToMatchCard, planRemovalChanges } from "./channel-changes.ts";
import { readChannelState, voteOnChanges } from "./channel-vote.ts";
import { hostNameOf } from "./fabric-addresses.ts";
import { hasSameKey, signWithLowS } from "./fabric-certificates.ts";
import {
  createMemberKeys,
  type FabricCard,
  loadCard,
  readKey,
  renewCertificates,
  replaceNodeKeys,
  saveCard,
} from "./fabric-members.ts";
import {
  blockFileOf,
  type FabricNetwork,
  latestBlockFileOf,
  loadFabricNetwork,
  writeBlockFile,
} from "./fabric-network.ts";
import { parseCard } from "./parse-card.ts";
import { assignPorts } from "./start-fabric-trial.ts";

const networkIdOf = ({ firstBlock }: Pick<FabricNetwork, "firstBlock">): string => encodeHex(sha256(firstBlock));

export const membership: Required<Membership> = {
  async invite(folder) {
    const network = await loadFabricNetwork(folder);
    const { block } = await readChannelState(await requireAdminClients(network));
    const { members: cards, isTrial, firstBlock } = network;
    return { cards, isTrial, firstBlock: encodeBase64(firstBlock), latestBlock: encodeBase64(block) };
  },

  async join({ path, plan }, member, invitation) {
    const isTrial = invitation["isTrial"] === true;
    if (isTrial && !areTrialNodes(nodesOf(plan)))
      throw new AttestryError(
        "USAGE",
        "This network is a trial on one machine, so its plan can have no hosts or regions. Leave out --host and --region.",
      );
    const invitationCards = checkFields(invitation["cards"], v.array(v.unknown()));
    const cards = plan.members
      .filter(({ name }) => name !== member.name)
      .map((existingMember, index) => parseCard(invitationCards[index], existingMember, isTrial));
    const firstBlock = parseInvitationBlock(invitation, "firstBlock", plan.settings["channel"]);
    const latestBlock = parseInvitationBlock(invitation, "latestBlock", plan.settings["channel"]);
    await createNetworkFolder(path, plan);
    await writeBlockFile(blockFileOf(path, isTrial ? "trial" : "first"), firstBlock);
    await writeBlockFile(latestBlockFileOf({ path, isTrial }), latestBlock);
    const newCard = await createMemberKeys(path, member);
    const [card = newCard] = isTrial ? await assignPorts([newCard]) : [];
    for (const memberCard of [...cards, card]) await saveCard(path, memberCard);
    return { network: networkIdOf({ firstBlock }), card };
  },

  async accept(folder, member, request, carriedSignatures) {
    const network = await loadFabricNetwork(folder);
    if (request["network"] !== networkIdOf(network))
      throw new AttestryError("USAGE", `${member.name} asks to join another network.`);
    const card = parseCard(request["card"], member, network.isTrial);
    const clients = await requireAdminClients(network);
    checkAuthority(card, (await readChannelState(clients)).configuration.ordering.get(card.organisation)?.authorities);
    const ballot = await voteOnChanges(
      network,
      clients,
      (tree) => planChangesToMatchCard(network.channel, tree, card),
      carriedSignatures,
    );
    await saveCard(network.path, card);
    return ballot;
  },

  async remove(folder, member, carriedSignatures) {
    const network = await loadFabricNetwork(folder);
    const card = await loadCard(network.path, member);
    const allClients = await requireAdminClients(network);
    const remainingClients = allClients.filter(({ node }) => node.member.name !== member);
    return voteOnChanges(
      network,
      remainingClients.length > 0 ? remainingClients : allClients,
      (tree) => planRemovalChanges(network.channel, tree, card),
      carriedSignatures,
    );
  },

  async replace(folder, { name, member }) {
    const networkId = networkIdOf(await loadFabricNetwork(folder));
    const card = await replaceNodeKeys(folder.path, member, name);
    for (const role of ["orderer", "peer"] as const)
      await stopProcess(networkPathsOf(folder.path).nodeFolder(hostNameOf(role, name)));
    return { network: networkId, card };
  },

  async renew(folder, member) {
    return {
      network: networkIdOf(await loadFabricNetwork(folder)),
      card: await renewCertificates(folder.path, member),
    };
  },

  requestSigner: {
    sign: async ({ path }, member, content) =>
      encodeBase64(signWithLowS(content, await readKey(path, member, "admin"))),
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

function parseInvitationBlock(invitation: JsonFields, field: string, channel: unknown): Uint8Array {
  const block = decodeBase64(String(invitation[field]), "USAGE_FILE");
  if (parseConfiguration(parseFabricBlock(block, "USAGE_FILE")).channel === channel) return block;
  throw malformedFileError();
}

/**
 * Refuses a card whose organization is already in the channel under another authority. The channel may have members
 * that this folder has no card for.
 * @throws USAGE
 */
function checkAuthority(
  { organisation, authority }: FabricCard,
  knownAuthorities: readonly Uint8Array[] | undefined,
): void {
  if (
    knownAuthorities === undefined ||
    knownAuthorities.some((knownAuthority) => hasSameKey(knownAuthority, authority))
  )
    return;
  throw new AttestryError(
    "USAGE",
    `The channel has a member ${organisation} already, with another authority. Nothing was voted.`,
  );
}
