/** A running Fabric network, local or on dedicated machines: startup, node status, and what a notary needs. */
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import { msPerDay } from "@attestry/core/internal/units";
import { signAnchorCall } from "@attestry/ledger/fabric";
import { isLocalTrial, type NetworkFolder, networkPathsOf } from "../network-folder.ts";
import type { ChannelAccess, NodeObservation, StartedNetwork } from "../network-kind.ts";
import type { MemberNode } from "../network-plan.ts";
import { findRunningProcess } from "../node-process.ts";
import { createTestAnchor, createTestSigner } from "../test-anchor.ts";
import {
  type AdminClient,
  callAnyNode,
  findAdminClients,
  joinChannel,
  queryPeer,
  readConfigurationBlock,
  readHeight,
  readLivePeers,
  readOrdererStatus,
  requireAdminClients,
  transact,
} from "./admin-client.ts";
import { chaincodeName, readChaincode } from "./chaincode.ts";
import { approveChaincode, findMissingApproval, installChaincode } from "./chaincode-lifecycle.ts";
import { acceptsTransactions } from "./channel-changes.ts";
import { readConfigTree } from "./channel-config.ts";
import { hostNameOf } from "./fabric-addresses.ts";
import { expiryOf } from "./fabric-certificates.ts";
import { hasMemberKeys, keyPathOf } from "./fabric-members.ts";
import {
  type FabricNetwork,
  type FabricNode,
  findNode,
  latestBlockFileOf,
  loadFabricNetwork,
  readBlockFile,
} from "./fabric-network.ts";
import { findFabricHome, startTrial } from "./start-fabric-trial.ts";

export async function start(folder: NetworkFolder): Promise<StartedNetwork> {
  const loadedNetwork = await loadFabricNetwork(folder);
  const chaincode = await readChaincode();
  const mayBeTrial =
    isLocalTrial(loadedNetwork) && loadedNetwork.members.every(({ name }) => hasMemberKeys(loadedNetwork.path, name));
  const network =
    loadedNetwork.isTrial || (mayBeTrial && findFabricHome() !== undefined)
      ? await startTrial(loadedNetwork, chaincode)
      : loadedNetwork;
  const clients = await requireAdminClients(network);
  const latestBlock = existsSync(latestBlockFileOf(network))
    ? await readBlockFile(latestBlockFileOf(network))
    : network.firstBlock;
  for (const client of clients) {
    await joinChannel(client, network.firstBlock, latestBlock);
    await installChaincode(client, chaincode);
  }
  const clientPerMember = [...new Map(clients.map((client) => [client.node.member.name, client])).values()];
  const isAdmittedByIndex = await Promise.all(clientPerMember.map(isAdmitted));
  const [firstClient, ...otherClients] = clientPerMember.filter((_, index) => isAdmittedByIndex[index]);
  const startedNetwork = {
    contract: `${network.channel}/${chaincodeName}`,
    nodes: clients.map(({ node, peer }) => ({ name: node.name, url: toGrpcsUrl(peer.url) })),
  };
  if (firstClient === undefined)
    return { ...startedNetwork, next: "The channel has yet to accept your organization. Run this again when it has." };
  if (!acceptsTransactions(readConfigTree(await readConfigurationBlock(firstClient)))) {
    const next =
      "The channel takes no transactions until the new orderers are voted in. Run attestry network accept, then this again.";
    return { ...startedNetwork, next };
  }
  // A peer that has just joined needs a while to find the other endorsing peers.
  await waitFor(async () => (await readLivePeers(otherClients.at(-1) ?? firstClient)).count >= clients.length, 60_000);
  return { ...startedNetwork, next: await approveChaincode([firstClient, ...otherClients], chaincode) };
}

const toGrpcsUrl = (url: string): string => url.replace("https:", "grpcs:");

/**
 * Whether the client's organization is in the channel. Non-members cannot read the channel, even at their own peers.
 */
async function isAdmitted(client: AdminClient): Promise<boolean> {
  try {
    await readHeight(client);
    return true;
  } catch (error) {
    if (isAttestryError(error) && error.code === "POLICY_LEDGER" && /access denied/.test(error.message)) return false;
    throw error;
  }
}

export async function observe(folder: NetworkFolder, { name }: MemberNode): Promise<NodeObservation> {
  const network = await loadFabricNetwork(folder);
  const node = findNode(network, name);
  const clients = await findAdminClients(network);
  const localClient = clients.find((client) => client.node.name === name);
  const url = localClient === undefined ? null : toGrpcsUrl(localClient.peer.url);
  try {
    return {
      url,
      ...(await (localClient === undefined
        ? observeRemoteNode(node, clients)
        : observeLocalNode(network, localClient))),
      warning: describeExpiry(node),
    };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return {
      url,
      failure: [localClient === undefined && "It cannot be checked from here:", error.message, describeExpiry(node)]
        .filter(Boolean)
        .join(" "),
    };
  }
}

/** Why an anchor sent to this healthy node would not become final, with the fix; undefined if there is no problem. */
export async function findAnchoringProblem(folder: NetworkFolder, { name }: MemberNode): Promise<string | undefined> {
  const client = (await findAdminClients(await loadFabricNetwork(folder))).find(({ node }) => node.name === name);
  if (client === undefined) return undefined;
  try {
    const missingApproval = await findMissingApproval(client, await readChaincode());
    if (missingApproval !== undefined)
      return `It follows the channel, but ${missingApproval}: attestry network up ${folder.path}`;
    // Every chaincode that is built on fabric-contract-api has this function.
    return await queryPeer(client, client.channel, [chaincodeName, "org.hyperledger.fabric:GetMetadata"]).then(
      () => undefined,
      (error: Error) => `It follows the channel, but its chaincode does not answer. Start it. ${error.message}`,
    );
  } catch (error) {
    if (isAttestryError(error)) return error.message;
    throw error;
  }
}

/** Implements `NetworkKind.sendTestAnchor`. The peer chooses the endorsers, as it does for a notary. */
export async function sendTestAnchor(
  folder: NetworkFolder,
  { name }: MemberNode,
  timeoutMs?: number,
): Promise<boolean> {
  const client = (await findAdminClients(await loadFabricNetwork(folder))).find(({ node }) => node.name === name);
  if (client === undefined) return false;
  const call = await signAnchorCall(client.channel, createTestAnchor(1), createTestSigner(randomUUID()));
  await transact(client, [chaincodeName, ...call], [], timeoutMs);
  return true;
}

async function observeLocalNode(
  { path, isTrial }: FabricNetwork,
  client: AdminClient,
): Promise<Omit<NodeObservation, "url">> {
  const upCommand = `attestry network up ${path}`;
  for (const program of isTrial ? (["orderer", "peer", "chaincode"] as const) : []) {
    const runningRecord = await findRunningProcess(
      networkPathsOf(path).nodeFolder(hostNameOf(program, client.node.name)),
    );
    if (runningRecord === undefined) return { failure: `Its ${program} does not run. Start it: ${upCommand}` };
  }
  const orderer = await readOrdererStatus(client);
  if (orderer === undefined)
    return { failure: `It has not joined the channel, or its disk is gone. To join it: ${upCommand}` };
  if (orderer.consensusRelation !== "consenter")
    return { failure: "It does not order yet: the members vote with attestry network accept." };
  const [height, { count }] = await Promise.all([readHeight(client), readLivePeers(client)]);
  const failure =
    orderer.status === "active" ? undefined : `Its orderer is not active, but ${orderer.status}. Its log says why.`;
  return { height, peerCount: count - 1, failure };
}

/** The status of another member's node, from the block heights that peers gossip. */
async function observeRemoteNode(
  node: FabricNode,
  clients: readonly AdminClient[],
): Promise<Omit<NodeObservation, "url">> {
  if (clients.length === 0)
    return {
      failure: "It does not run here, and the plan has no rpc for any of your nodes. Start with attestry network up.",
    };
  const height = (await callAnyNode(clients, readLivePeers)).heightOf(node);
  return height === undefined ? { failure: "Your peers do not hear from it: its member can see why." } : { height };
}

/** How long before a certificate expires the warning begins. The members need time to vote. */
const expiryWarningMs = 60 * msPerDay;

function describeExpiry({ orderer, ordererTls, peer, peerTls, member }: FabricNode): string | undefined {
  const certificates = [
    orderer,
    ordererTls,
    peer,
    peerTls,
    member.authority,
    member.tlsAuthority,
    member.admin,
    member.notary,
  ];
  const expiresAt = Math.min(...certificates.map(expiryOf));
  if (expiresAt - Date.now() > expiryWarningMs) return undefined;
  return `Its certificates are valid until ${formatZonedTime(expiresAt / 1000)}. Its member runs: attestry network renew DIR ${member.name}`;
}

export async function openMember(folder: NetworkFolder, name?: string): Promise<ChannelAccess> {
  const network = await loadFabricNetwork(folder);
  const clients = await requireAdminClients(network);
  const member = clients
    .map(({ node }) => node.member)
    .find((candidate) => name === undefined || candidate.name === name);
  if (member === undefined) {
    const names = [...new Set(clients.map(({ node }) => node.member.name))].join(", ");
    throw new AttestryError("USAGE", `${network.path} reaches no node of ${name}. It reaches those of: ${names}.`);
  }
  const key = await readFile(join(network.path, keyPathOf(member.name, "notary")), "utf8");
  const sharedOptions = {
    channel: network.channel,
    chaincode: chaincodeName,
    organisation: member.organisation,
    certificate: member.notary,
    key,
    proofsFrom: Number(network.plan.settings["proofsFrom"] ?? 0),
  };
  const sortedClients = clients.toSorted((a, b) => Number(b.node.member === member) - Number(a.node.member === member));
  // Uses "localhost", because the TLS certificates contain host names but no IP addresses.
  return {
    gateways: sortedClients.map(({ peer }) => ({
      ...sharedOptions,
      peer: toGrpcsUrl(peer.url).replace("//127.0.0.1:", "//localhost:"),
      tlsRoots: peer.ca,
    })),
  };
}
