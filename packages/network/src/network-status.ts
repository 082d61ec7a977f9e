/** A network's status: each node's height, connections and disk use, and a description of any problem. */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import { kindForPlan } from "./kind-registry.ts";
import { listNodeFolders, type NetworkFolder, networkPathsOf, nodeOfFolder } from "./network-folder.ts";
import type { NodeObservation } from "./network-kind.ts";
import { loadNetworkToQuery } from "./network-operations.ts";
import { findPlannedNode, nodesOf } from "./network-plan.ts";

export interface NodeStatus {
  readonly name: string;
  readonly member: string;
  readonly region: string;
  /** The address that the node answers at; null if it has none that this machine uses. */
  readonly url: string | null;
  readonly height: number | null;
  /** Blocks behind the highest node. */
  readonly behind: number | null;
  readonly peers: number | null;
  /** The size of the node's folder in bytes. */
  readonly disk: number;
  readonly healthy: boolean;
  readonly problem: string | null;
}

export interface StatusOptions {
  /** Sends a test anchor for each member that this folder acts for. It stays on the ledger. Default: false */
  readonly sendsAnchors?: boolean | undefined;
  /** How long a test anchor may take to become final. Default: ample time for the kind of network. */
  readonly patienceMs?: number | undefined;
}

/** A node is healthy if it follows the chain, and its member's anchors become final. @throws NOT_FOUND, USAGE_FILE */
export async function readStatus(path: string, options: StatusOptions = {}): Promise<NodeStatus[]> {
  const network = await loadNetworkToQuery(path);
  const { findAnchoringProblem } = kindForPlan(network.plan);
  const nodes = await Promise.all(
    (await readNodeStatuses(path)).map(async (node) => {
      if (!node.healthy || node.url === null) return node;
      return withProblem(
        node,
        await findAnchoringProblem?.(network, findPlannedNode(network.plan, node.name), node.url),
      );
    }),
  );
  if (options.sendsAnchors !== true) return nodes;
  const healthyNodes = nodes.filter((node) => node.healthy);
  const tests = [...Map.groupBy(healthyNodes, ({ member }) => member)].map(
    async ([member, memberNodes]) => [member, await testAnchoring(network, memberNodes, options.patienceMs)] as const,
  );
  const problems = new Map(await Promise.all(tests));
  return nodes.map((node) => (node.healthy ? withProblem(node, problems.get(node.member)) : node));
}

const withProblem = (node: NodeStatus, problem: string | undefined): NodeStatus =>
  problem === undefined ? node : { ...node, healthy: false, problem };

/**
 * Sends one test anchor, through the first of a member's nodes that this folder can send anchors through.
 * @returns why the anchor did not become final; undefined if there was no failure
 */
async function testAnchoring(
  network: NetworkFolder,
  nodes: readonly NodeStatus[],
  timeoutMs: number | undefined,
): Promise<string | undefined> {
  const { plan } = network;
  for (const { name, url } of nodes) {
    try {
      if (await kindForPlan(plan).sendTestAnchor(network, { ...findPlannedNode(plan, name), url }, timeoutMs)) break;
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      return `A test anchor through ${name} did not become final. ${error.message}`;
    }
  }
  return undefined;
}

/**
 * Like `readStatus`, but ignores anchoring problems, so that they do not block an upgrade that may fix them.
 * @throws NOT_FOUND, USAGE_FILE
 */
export async function readNodeStatuses(path: string): Promise<NodeStatus[]> {
  const network = await loadNetworkToQuery(path);
  const kind = kindForPlan(network.plan);
  const nodes = nodesOf(network.plan);
  const observations = await Promise.all(nodes.map((node) => kind.observe(network, node)));
  const genesisHash = mostCommonOf(observations.flatMap((observation) => observation.genesisHash ?? []));
  const maxHeight = Math.max(
    0,
    ...observations.map((observation) =>
      (observation.genesisHash ?? genesisHash) === genesisHash ? (observation.height ?? 0) : 0,
    ),
  );
  const overview = {
    genesisHash,
    nodeCount: nodes.length,
    requiredNodeCount: kind.faultTolerance.requiredNodes(nodes.length),
  };
  const folders = Map.groupBy(await listNodeFolders(path), (folder) => nodeOfFolder(network.plan, folder));
  return Promise.all(
    nodes.map(async ({ name, member, region }, index) => {
      const observation = observations[index] as NodeObservation;
      const behind = observation.height === undefined ? null : Math.max(0, maxHeight - observation.height);
      const problem = describeNodeProblem(observation, behind, overview) ?? null;
      return {
        name,
        member,
        region,
        url: observation.url,
        height: observation.height ?? null,
        behind,
        peers: observation.peerCount ?? null,
        disk: await sizeOfAll((folders.get(name) ?? []).map(networkPathsOf(path).nodeFolder)),
        healthy: problem === null,
        problem,
      };
    }),
  );
}

function mostCommonOf(values: readonly string[]): string | undefined {
  return [...Map.groupBy(values, (value) => value).values()].sort((a, b) => b.length - a.length)[0]?.[0];
}

export interface NetworkOverview {
  /** The hash of the first block, as most nodes report it. */
  readonly genesisHash: string | undefined;
  readonly nodeCount: number;
  /** The nodes needed to produce a block. */
  readonly requiredNodeCount: number;
}

export function describeNodeProblem(
  { failure, genesisHash, peerCount, warning }: NodeObservation,
  blocksBehind: number | null,
  overview: NetworkOverview,
): string | undefined {
  const { nodeCount, requiredNodeCount } = overview;
  if (failure !== undefined) return failure;
  if (genesisHash !== undefined && genesisHash !== overview.genesisHash) {
    return "It is on another chain: its first block differs from the other nodes'. Stop it, empty its disk, and start it with the members' genesis.json.";
  }
  if (nodeCount > 1 && peerCount === 0) return "It has no connection to any other node.";
  const isBehind = blocksBehind !== null && blocksBehind > 10;
  if ((isBehind || warning !== undefined) && peerCount !== undefined && peerCount + 1 < requiredNodeCount) {
    return `It reaches ${peerCount} of the ${nodeCount - 1} other nodes, and needs ${requiredNodeCount - 1}. The rest are down, or the network is split.`;
  }
  return isBehind ? `It is ${blocksBehind} blocks behind, and catching up.` : warning;
}

async function sizeOf(path: string): Promise<number> {
  const stats = await stat(path).catch(() => undefined); // harmless: optional
  if (stats === undefined) return 0;
  if (!stats.isDirectory()) return stats.size;
  const names = await readdir(path).catch(() => []); // harmless: optional
  return sizeOfAll(names.map((name) => join(path, name)));
}

async function sizeOfAll(paths: readonly string[]): Promise<number> {
  const sizes = await Promise.all(paths.map(sizeOf));
  return sizes.reduce((sum, size) => sum + size, 0);
}
