/** The kind `ethereum`: nodes of geth with built-in consensus (Clique, EIP-225), for trials on one machine. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { AttestryError } from "@attestry/core";
import { createTestAnchorSender, findAnchoringProblem } from "../evm/anchoring-health.ts";
import { createProgramConnector } from "../evm/connect-evm-program.ts";
import { describeChain } from "../evm/describe-chain.ts";
import { createChain } from "../evm/evm-keys.ts";
import {
  acceptEvmMember,
  joinEvmNetwork,
  removeEvmMember,
  replaceEvmNode,
  requestSigner,
} from "../evm/evm-membership.ts";
import {
  type EvmMemberCard,
  type EvmNetwork,
  evmPathsOf,
  listLocalNodes,
  loadEvmNetwork,
  readKnownPeers,
  readValidators,
} from "../evm/evm-network.ts";
import { ensureContract } from "../evm/network-contract.ts";
import { awaitBlocks, observeProcess, observeRemoteNode } from "../evm/observe-evm-node.ts";
import { type EvmAccess, openChainAccess } from "../evm/open-chain-access.ts";
import type { ValidatorVoter } from "../evm/validator-voter.ts";
import { type NetworkFolder, networkPathsOf } from "../network-folder.ts";
import type { NetworkKind, NodeObservation, StartedNetwork } from "../network-kind.ts";
import { nodesOf, type PlannedNode } from "../network-plan.ts";
import { findRunningProcess, type ProcessRecord, stopProcess } from "../node-process.ts";
import { createCliqueVoter } from "./clique-voter.ts";
import { checkGenesis, createCliqueGenesis } from "./ethereum-genesis.ts";
import { ethereumSettings } from "./ethereum-settings.ts";
import { fundAccount, fundProgram } from "./fund-account.ts";
import { findGeth, gethWarningOf, readPeers, startGethNodes, startSigning } from "./geth.ts";
import { productionTargets } from "./production-targets.ts";
import { addPeerAddresses, connectToRequestPeers } from "./trial-peers.ts";

export const ethereum: NetworkKind = {
  settings: ethereumSettings,
  // After signing a block, a signer must wait for half of the others to sign. So a majority has to be running.
  faultTolerance: { requiredNodes: (count) => Math.floor(count / 2) + 1, minByzantineNodes: 1 },
  create: (network) => createChain(network, createCliqueGenesis),
  check: async (folder) => checkGenesis(await loadEvmNetwork(folder)),
  start,
  observe,
  findAnchoringProblem,
  sendTestAnchor: createTestAnchorSender((plan) => ({
    finality: nodesOf(plan).length,
    maxBlocksToFinality: 2 * nodesOf(plan).length,
  })),
  openMember: openMemberAccess,
  describeChain,
  connectProgram: createProgramConnector(fundProgram),
  readSigners: readValidators,
  async invite(folder) {
    const { network, contract } = await openMemberAccess(folder);
    const peers = await Promise.all(
      (await listLocalProcesses(network)).map(async ({ ipc }) => (await readPeers(ipc)).ownAddress),
    );
    return {
      genesis: network.genesis,
      contract,
      cards: network.cards,
      peers: [...peers, ...(await readKnownPeers(network))],
    };
  },
  join: async (network, member, invitation) =>
    addPeerAddresses(network, await joinEvmNetwork(network, member, invitation)),
  requestSigner,
  async accept(folder, member, request) {
    const network = await loadEvmNetwork(folder);
    const connectHint = `${member.name} starts its nodes first: attestry network up DIR. Then run this again.`;
    const voteResult = await acceptEvmMember(network, member, request, async () => {
      const access = await openChainAccess(network);
      await connectToRequestPeers(network, await listLocalProcesses(network), request);
      await fundAccount(access, (request["card"] as EvmMemberCard).account);
      return { access, voters: await createVoters(network), connectHint };
    });
    if (voteResult.next === undefined) return voteResult;
    throw new AttestryError("CONFLICT_INCOMPLETE", voteResult.next);
  },
  async remove(folder, member) {
    const network = await loadEvmNetwork(folder);
    const access = await openChainAccess(network, undefined, member);
    return removeEvmMember(network, member, { access, voters: await createVoters(network), connectHint: "" });
  },
  async replace(network, node) {
    await stopProcess(networkPathsOf(network.path).nodeFolder(node.name));
    await rm(`${evmPathsOf(network.path).nodeKeyFile(node.member, node.name)}store`, { recursive: true, force: true });
    return addPeerAddresses(network, await replaceEvmNode(network, node));
  },
  targets: productionTargets,
};

/**
 * Opens the ledger. A block is final after as many more blocks as there are nodes: no competing fork can win once every
 * signer has signed a block on top of it.
 */
async function openMemberAccess(folder: NetworkFolder, member?: string): Promise<EvmAccess> {
  const access = await openChainAccess(await loadEvmNetwork(folder), member);
  return { ...access, finality: nodesOf(folder.plan).length };
}

async function listLocalProcesses(network: EvmNetwork): Promise<ProcessRecord[]> {
  const folders = listLocalNodes(network).map(({ node }) => networkPathsOf(network.path).nodeFolder(node.name));
  return (await Promise.all(folders.map(findRunningProcess))).filter((record) => record !== undefined);
}

/** Reads a node's state. Another member's node does not run from this folder, so it is checked through a local node. */
async function observe(
  folder: NetworkFolder,
  node: PlannedNode & { readonly member: string },
): Promise<NodeObservation> {
  if (existsSync(evmPathsOf(folder.path).nodeKeyFile(node.member, node.name))) return observeProcess(folder, node);
  const network = await loadEvmNetwork(folder);
  const [localProcess] = await listLocalProcesses(network);
  if (localProcess === undefined)
    return { url: null, failure: "It cannot be checked from here: none of your own nodes runs." };
  const card = network.cards.flatMap(({ nodes }) => nodes).find(({ name }) => name === node.name);
  return observeRemoteNode(network.plan, card?.validator ?? "", {
    url: localProcess.url,
    openVoter: () => createCliqueVoter(localProcess.ipc),
  });
}

async function createVoters(network: EvmNetwork): Promise<ValidatorVoter[]> {
  return (await listLocalProcesses(network)).map(({ ipc }) => createCliqueVoter(ipc));
}

async function start(folder: NetworkFolder): Promise<StartedNetwork> {
  const network = await loadEvmNetwork(folder);
  const nodes = listLocalNodes(network);
  const geth = await findGeth();
  const processes = await startGethNodes(geth, network, await readKnownPeers(network));
  const urls = processes.map(({ url }) => url);
  const startSigners = async (): Promise<void> => {
    await Promise.all(processes.map(startSigning));
    await awaitBlocks(network.plan, urls);
  };
  const contract = await ensureContract(network, urls[0] ?? "", { urls: urls.slice(1), start: startSigners });
  return {
    contract,
    nodes: nodes.map(({ node }, index) => ({ name: node.name, url: urls[index] ?? "" })),
    warning: gethWarningOf(geth),
  };
}
