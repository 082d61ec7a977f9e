/** The kind `quorum`: nodes of Besu that agree by QBFT. */

import { openObject, v } from "@attestry/core/internal/schema";
import { targetsOf } from "../deploy/targets.ts";
import { findAnchoringProblem, testAnchorSender } from "../evm/anchoring.ts";
import { checkFixed, configOf, openCards } from "../evm/cards.ts";
import { createChain } from "../evm/keys.ts";
import { join, replace, requests } from "../evm/membership.ts";
import { evmSettings } from "../evm/settings.ts";
import { pathsOf } from "../folder.ts";
import type { NetworkKind } from "../kind.ts";
import { stopProcess } from "../process.ts";
import { checkBesuVersion, describeBesu } from "./deployment.ts";
import { emptyBlockPeriod, makeGenesis } from "./genesis.ts";
import { acceptMember, invite, observe, openMember, removeMember, start } from "./members.ts";
import { operatorKeys } from "./operator.ts";
import { findLapsedVote } from "./votes.ts";

export const quorum: NetworkKind = {
  settings: evmSettings,
  survival: { needed: (count) => Math.ceil((2 * count) / 3), fewest: 4 }, // Besu's BftHelpers
  create: (network) => createChain(network, makeGenesis),
  async check(network) {
    const qbft = openObject({ blockperiodseconds: v.number() });
    const config = configOf(await openCards(network), openObject({ chainId: v.number(), qbft }));
    checkFixed(network, { chainId: config.chainId, blockPeriod: config.qbft.blockperiodseconds });
  },
  checkVersion: checkBesuVersion,
  start,
  observe,
  findAnchoringProblem: async (network, node, url) =>
    (await findAnchoringProblem(network, node, url, emptyBlockPeriod)) ?? findLapsedVote(network, { ...node, url }),
  sendTestAnchor: testAnchorSender(() => ({ finality: 0, blocks: 1 })),
  openMember,
  invite,
  join,
  accept: acceptMember,
  remove: removeMember,
  async replace(network, node) {
    await stopProcess(pathsOf(network.path).node(node.name));
    return replace(network, node);
  },
  requests,
  targets: targetsOf(async (folder) => {
    const network = await openCards(folder);
    return describeBesu(network, operatorKeys(network));
  }),
};
