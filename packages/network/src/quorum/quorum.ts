/** The kind `quorum`: nodes of Besu that agree by QBFT. */

import { targetsOf } from "../deploy/targets.ts";
import { findAnchoringProblem, testAnchorSender } from "../evm/anchoring.ts";
import { checkFixed, evmPathsOf, openCards } from "../evm/cards.ts";
import { createMemberKeys } from "../evm/keys.ts";
import { join, replace, requests } from "../evm/membership.ts";
import { evmSettings } from "../evm/settings.ts";
import { pathsOf, writeJson } from "../folder.ts";
import type { NetworkKind } from "../kind.ts";
import { stopProcess } from "../process.ts";
import { checkBesuVersion, describeBesu } from "./deployment.ts";
import { emptyBlockPeriod, makeGenesis, type QbftGenesis } from "./genesis.ts";
import { acceptMember, invite, observe, openMember, removeMember, start } from "./members.ts";
import { findLapsedVote } from "./votes.ts";

export const quorum: NetworkKind = {
  settings: evmSettings,
  survival: { needed: (count) => Math.ceil((2 * count) / 3), fewest: 4 }, // Besu's BftHelpers
  async create({ path, plan }) {
    const cards = await Promise.all(plan.members.map((member) => createMemberKeys(path, member)));
    await writeJson(evmPathsOf(path).genesis, makeGenesis(plan, cards));
  },
  async check(network) {
    const { config } = (await openCards(network)).genesis as QbftGenesis;
    checkFixed(network, { chainId: config.chainId, blockPeriod: config.qbft.blockperiodseconds });
  },
  checkVersion: checkBesuVersion,
  start,
  observe,
  findAnchoringProblem: async (network, node, url) =>
    (await findAnchoringProblem(network, node, url, emptyBlockPeriod)) ?? findLapsedVote(network, url),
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
  targets: targetsOf(async (network) => describeBesu(await openCards(network))),
};
