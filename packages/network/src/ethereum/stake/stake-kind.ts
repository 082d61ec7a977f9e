/** The kind `ethereum` with `consensus: stake`: geth and Lodestar, whose beacon chain finalizes the blocks. For trials on one machine. */
import { AttestryError } from "@attestry/core";
import { createTestAnchorSender, findAnchoringProblem } from "../../evm/anchoring-health.ts";
import { createProgramConnector } from "../../evm/connect-evm-program.ts";
import { describeChain } from "../../evm/describe-chain.ts";
import { createChain } from "../../evm/evm-keys.ts";
import { loadEvmNetwork } from "../../evm/evm-network.ts";
import { observeProcess } from "../../evm/observe-evm-node.ts";
import { openChainAccess } from "../../evm/open-chain-access.ts";
import type { NetworkFolder } from "../../network-folder.ts";
import type { NetworkKind, NodeObservation } from "../../network-kind.ts";
import type { MemberNode } from "../../network-plan.ts";
import { findRunningProcess } from "../../node-process.ts";
import { checkGenesis, createStakeGenesis } from "../ethereum-genesis.ts";
import { ethereumSettings } from "../ethereum-settings.ts";
import { fundProgram } from "../fund-account.ts";
import { productionTargets } from "../production-targets.ts";
import { isSynced } from "./beacon-api.ts";
import { beaconFolderOf, readBlock, slotsPerEpoch, startStakeNetwork } from "./start-stake-network.ts";

async function rejectMembershipChange(): Promise<never> {
  const message =
    "A trial with proof of stake keeps its members and keys. To change them, make one without --consensus stake.";
  throw new AttestryError("USAGE", message);
}

export const stake: NetworkKind = {
  settings: ethereumSettings,
  faultTolerance: { requiredNodes: (count) => Math.floor((2 * count) / 3) + 1, minByzantineNodes: 4 }, // for finality
  create: (network) => createChain(network, createStakeGenesis),
  check: async (folder) => checkGenesis(await loadEvmNetwork(folder)),
  start: async (folder) => startStakeNetwork(await loadEvmNetwork(folder)),
  observe,
  findAnchoringProblem,
  sendTestAnchor: createTestAnchorSender(() => ({ finality: "finalized", maxBlocksToFinality: maxUnfinalizedBlocks })),
  openMember: async (folder, member) => openChainAccess(await loadEvmNetwork(folder), member),
  describeChain,
  connectProgram: createProgramConnector(fundProgram),
  readSigners: async () => [], // its validators sign the beacon chain, which anchors do not carry
  invite: rejectMembershipChange,
  join: rejectMembershipChange,
  accept: rejectMembershipChange,
  remove: rejectMembershipChange,
  replace: rejectMembershipChange,
  targets: productionTargets,
};

/**
 * The largest number of unfinalized blocks that is still normal. A new beacon chain takes four epochs to finalize, and
 * the previous one may have left three epochs unfinalized.
 */
const maxUnfinalizedBlocks = 8 * slotsPerEpoch;

async function observe(network: NetworkFolder, node: MemberNode): Promise<NodeObservation> {
  const observation = await observeProcess(network, node);
  if (observation.failure !== undefined || observation.url === null) return observation;
  const upCommand = `attestry network up ${network.path}`;
  const beacon = await findRunningProcess(beaconFolderOf(network.path, node.name));
  if (beacon === undefined) return { ...observation, failure: `Its beacon node does not run. Start it: ${upCommand}` };
  // harmless: reported
  if (!(await isSynced(beacon.url).catch(() => false))) {
    return { ...observation, failure: `Its beacon node has no new block. If this persists, run: ${upCommand}` };
  }
  const unfinalizedBlocks =
    // harmless: reported
    (observation.height ?? 0) - ((await readBlock(observation.url, "finalized").catch(() => undefined))?.number ?? 0);
  if (unfinalizedBlocks <= maxUnfinalizedBlocks) return observation;
  return {
    ...observation,
    warning: `The last ${unfinalizedBlocks} blocks are not final: more than two thirds of the nodes must run. Run: ${upCommand}`,
  };
}
