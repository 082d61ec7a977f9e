/** The kind `quorum`: nodes of Besu that agree by QBFT. */

import { looseObject, v } from "@attestry/core/internal/schema";
import { createDeploymentTargets } from "../deploy/deployment-targets.ts";
import { createTestAnchorSender, findAnchoringProblem } from "../evm/anchoring-health.ts";
import { createProgramConnector } from "../evm/connect-evm-program.ts";
import { describeChain } from "../evm/describe-chain.ts";
import { createChain } from "../evm/evm-keys.ts";
import { joinEvmNetwork, replaceEvmNode, requestSigner } from "../evm/evm-membership.ts";
import { checkSettingsUnchanged, genesisConfigOf, loadEvmNetwork, readValidators } from "../evm/evm-network.ts";
import { evmSettings } from "../evm/evm-settings.ts";
import { networkPathsOf } from "../network-folder.ts";
import type { NetworkKind } from "../network-kind.ts";
import { stopProcess } from "../node-process.ts";
import { allowSender, maySendSetting } from "./allowed-senders.ts";
import { checkBesuVersion, describeBesu } from "./besu-deployment.ts";
import { acceptMember, invite, observe, openMember, removeMember, start } from "./member-operations.ts";
import { readOperatorKeys } from "./operator-auth.ts";
import { createQbftGenesis, emptyBlockPeriodSeconds } from "./qbft-genesis.ts";
import { findLapsedVote } from "./saved-votes.ts";

export const quorum: NetworkKind = {
  settings: { ...evmSettings, maySend: maySendSetting },
  faultTolerance: { requiredNodes: (count) => Math.ceil((2 * count) / 3), minByzantineNodes: 4 }, // Besu's BftHelpers
  create: (network) => createChain(network, createQbftGenesis),
  async check(network) {
    const qbft = looseObject({ blockperiodseconds: v.number() });
    const config = genesisConfigOf(await loadEvmNetwork(network), looseObject({ chainId: v.number(), qbft }));
    checkSettingsUnchanged(network, { chainId: config.chainId, blockPeriod: config.qbft.blockperiodseconds });
  },
  checkVersion: checkBesuVersion,
  start,
  observe,
  findAnchoringProblem: async (network, node, url) =>
    (await findAnchoringProblem(network, node, url, emptyBlockPeriodSeconds)) ??
    findLapsedVote(network, { ...node, url }),
  sendTestAnchor: createTestAnchorSender(() => ({ finality: 0, maxBlocksToFinality: 1 })),
  openMember,
  describeChain,
  connectProgram: createProgramConnector(allowSender),
  readSigners: readValidators,
  invite,
  join: joinEvmNetwork,
  accept: acceptMember,
  remove: removeMember,
  async replace(network, node) {
    await stopProcess(networkPathsOf(network.path).nodeFolder(node.name));
    return replaceEvmNode(network, node);
  },
  requestSigner,
  targets: createDeploymentTargets(async (folder) => {
    const network = await loadEvmNetwork(folder);
    return describeBesu(network, readOperatorKeys(network));
  }),
};
