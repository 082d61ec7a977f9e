/** A member's operations on its own nodes: deploying the contract, voting, and listing the validators. */
import { existsSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { createRpcClient } from "@attestry/ledger/rpc";
import { acceptEvmMember, removeEvmMember, type VotingContext } from "../evm/evm-membership.ts";
import { type EvmNetwork, loadEvmNetwork, readCard } from "../evm/evm-network.ts";
import { ensureContract } from "../evm/network-contract.ts";
import { type EvmNodeAddress, listLocalAddresses, listNodeAddresses } from "../evm/node-addresses.ts";
import { awaitBlocks, observeNode, observeProcess, observeRemoteNode } from "../evm/observe-evm-node.ts";
import { type EvmAccess, openChainAccess } from "../evm/open-chain-access.ts";
import { isLocalTrial, type NetworkFolder, networkPathsOf } from "../network-folder.ts";
import type { Ballot, JsonFields, NodeObservation, StartedNetwork } from "../network-kind.ts";
import { nodesOf, type PlanMember, type PlannedNode } from "../network-plan.ts";
import { noLocalNodesError } from "../no-local-nodes.ts";
import { updateTrialSenders } from "./allowed-senders.ts";
import { createOperatorRpc } from "./operator-auth.ts";
import { emptyBlockPeriodSeconds } from "./qbft-genesis.ts";
import { createQbftVoter } from "./qbft-voter.ts";
import { withSavedVotes } from "./saved-votes.ts";
import { listTrialPeers, startTrial } from "./start-besu-trial.ts";

/** @throws USAGE if none of the member's nodes has a known address */
async function requireLocalNodes(network: EvmNetwork): Promise<EvmNodeAddress[]> {
  const nodes = await listLocalAddresses(network);
  if (nodes.length > 0) return nodes;
  throw noAddressError(network);
}

const noAddressError = (network: NetworkFolder): AttestryError =>
  noLocalNodesError(network, "besu", "http://127.0.0.1:8545");

/** @param excludedMember a member whose account is not to be used */
async function openAccessViaAnyNode(network: EvmNetwork, member?: string, excludedMember?: string): Promise<EvmAccess> {
  if ((await listNodeAddresses(network)).length === 0) throw noAddressError(network);
  return openChainAccess(network, member, excludedMember);
}

export async function openMember(folder: NetworkFolder, member?: string): Promise<EvmAccess> {
  return openAccessViaAnyNode(await loadEvmNetwork(folder), member);
}

/**
 * Starts a trial's nodes; those on real machines are already running. Then waits for blocks, and deploys the contract
 * if there is none.
 */
export async function start(folder: NetworkFolder): Promise<StartedNetwork> {
  const network = await loadEvmNetwork(folder);
  const warning = await startTrial(network);
  const nodes = await requireLocalNodes(network);
  await awaitBlocks(
    network.plan,
    nodes.map(({ url }) => url),
  ).catch((cause: unknown) => {
    if (isLocalTrial(network)) throw cause;
    const reason = cause instanceof Error ? cause.message : "no answer";
    const message = `${reason} The nodes of this network do not start here: attestry network files writes what runs them.`;
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { cause });
  });
  const contract = await ensureContract(network, nodes[0]?.url ?? "");
  if (
    !isLocalTrial(network) &&
    (await createRpcClient(nodes[0]?.url ?? "").call("eth_getCode", [contract, "latest"])) === "0x"
  ) {
    const message = `This chain has no contract at ${contract}. If contract.json in ${network.path} is left from a trial, delete it and run this again.`;
    throw new AttestryError("USAGE_FILE", message);
  }
  return { contract, nodes: nodes.map(({ name, url }) => ({ name, url })), warning };
}

export async function invite(folder: NetworkFolder): Promise<JsonFields> {
  const { network, contract } = await openMember(folder);
  return { genesis: network.genesis, contract, cards: network.cards, peers: await listTrialPeers(network) };
}

export async function acceptMember(folder: NetworkFolder, member: PlanMember, request: JsonFields): Promise<Ballot> {
  const network = await loadEvmNetwork(folder);
  const connectHint =
    `Write your nodes' files again (attestry network files), install them, and check that the nodes of ${member.name} are running. ` +
    "Then run this again to vote.";
  return acceptEvmMember(network, member, request, async () => {
    const voting = await createVotingContext(network, await openAccessViaAnyNode(network), connectHint);
    // The newcomer's card is saved by now, but the plan names the newcomer only after the vote.
    await updateTrialSenders({ ...network, cards: [...network.cards, await readCard(network.path, member.name)] });
    return voting;
  });
}

export async function removeMember(folder: NetworkFolder, member: string): Promise<Ballot> {
  const network = await loadEvmNetwork(folder);
  return removeEvmMember(
    network,
    member,
    await createVotingContext(network, await openAccessViaAnyNode(network, undefined, member), ""),
  );
}

async function createVotingContext(
  network: EvmNetwork,
  access: EvmAccess,
  connectHint: string,
): Promise<VotingContext> {
  const nodes = (await requireLocalNodes(network)).map((node) => createOperatorRpc(network, node));
  // The allow list may have been rewritten. GoQuorum lacks this call, and rereads its file by itself.
  await Promise.all(nodes.map((rpc) => rpc.ask("perm_reloadPermissionsFromFile", [])));
  const voters = await Promise.all(nodes.map(async (rpc) => withSavedVotes(network, await createQbftVoter(rpc))));
  const roundMs = 1000 * Math.min(emptyBlockPeriodSeconds * nodesOf(network.plan).length + 15, 120);
  return { access, voters, connectHint, roundMs };
}

export async function observe(folder: NetworkFolder, node: PlannedNode & { member: string }): Promise<NodeObservation> {
  const network = await loadEvmNetwork(folder);
  const nodes = await listLocalAddresses(network);
  const localNode = nodes.find(({ name }) => name === node.name);
  if (localNode !== undefined) return observeNode(network.plan, localNode.url);
  if (isLocalTrial(network) && existsSync(networkPathsOf(folder.path).keysFolder(node.member)))
    return observeProcess(folder, node);
  const { nodes: cards } = await readCard(folder.path, node.member);
  const validator = cards.find(({ name }) => name === node.name)?.validator ?? "";
  const [firstNode] = nodes;
  if (firstNode !== undefined) {
    return observeRemoteNode(network.plan, validator, {
      url: firstNode.url,
      openVoter: () => createQbftVoter(createOperatorRpc(network, firstNode)),
    });
  }
  return { url: null, failure: "It cannot be queried from here: the plan has no rpc for any of your nodes." };
}
