/** Rolling upgrade: the next node is upgraded only while all others are healthy. */
import { existsSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { kindForPlan } from "./kind-registry.ts";
import { listNodeFolders, networkPathsOf, nodeOfFolder, writePlan } from "./network-folder.ts";
import { loadNetworkFolder, startNetwork } from "./network-operations.ts";
import { checkVersion, type NetworkPlan, nodesOf, type PlannedNode, withNodes } from "./network-plan.ts";
import { type NodeStatus, readNodeStatuses } from "./network-status.ts";
import { findRunningProcess, stopProcess } from "./node-process.ts";
import { isVersionAtLeast } from "./preflight-checks.ts";
import { besuVersionOf, convertsDatabase } from "./quorum/besu-versions.ts";

/** @throws CONFLICT_INCOMPLETE */
async function checkAllHealthy(path: string): Promise<NodeStatus[]> {
  const nodes = await readNodeStatuses(path);
  const unhealthyNode = nodes.find(({ healthy }) => !healthy);
  if (unhealthyNode === undefined) return nodes;
  throw new AttestryError(
    "CONFLICT_INCOMPLETE",
    `No further node is changed while ${unhealthyNode.name} is unhealthy. ${unhealthyNode.problem}`,
  );
}

/**
 * Restarts the nodes of this machine one after the other, with the programs and certificates that are now installed.
 * @param onRestarted Called for each node once it is healthy again.
 * @returns the names of the restarted nodes
 * @throws USAGE if none runs here, CONFLICT_INCOMPLETE, UNAVAILABLE_LEDGER
 */
export async function restartNodes(path: string, onRestarted?: (node: string) => void): Promise<string[]> {
  const { plan } = await loadNetworkFolder(path);
  const { nodeFolder: folderOf } = networkPathsOf(path);
  const names = await listNodeFolders(path);
  const records = await Promise.all(names.map((name) => findRunningProcess(folderOf(name))));
  const foldersByNode = Map.groupBy(
    names.filter((_, index) => records[index] !== undefined),
    (name) => nodeOfFolder(plan, name) ?? name,
  );
  if (foldersByNode.size === 0) {
    throw new AttestryError(
      "USAGE",
      "No node runs on this machine. For nodes on machines of their own, name the version: --to VERSION",
    );
  }
  const statusBefore = await checkAllHealthy(path);
  // Other members' nodes take a while to reconnect, and the network needs those connections when the next node stops.
  const hasRecovered = ({ healthy, peers }: NodeStatus, index: number): boolean =>
    healthy && (peers ?? 0) >= Math.min(statusBefore[index]?.peers ?? 0, statusBefore.length - 1);
  await startNetwork(path); // checks the new programs before any node is stopped
  const restartedNodes: string[] = [];
  for (const [node, programFolders] of foldersByNode) {
    for (const programFolder of programFolders) await stopProcess(folderOf(programFolder));
    await startNetwork(path);
    const isHealthy = await waitFor(async () => (await readNodeStatuses(path)).every(hasRecovered), 180_000);
    if (!isHealthy) await checkAllHealthy(path);
    if ((await findRunningProcess(folderOf(node))) === undefined) continue; // the node of a former member
    restartedNodes.push(node);
    onRestarted?.(node);
  }
  return restartedNodes;
}

export interface Upgrade {
  /** The node to upgrade now; null if all of the member's nodes have the version. */
  readonly node: string | null;
  /** The member's nodes that are still to be upgraded after this one. */
  readonly left: readonly string[];
  /** The node's version until now, if the requested one is older. */
  readonly downgradedFrom?: string;
}

/** The node's version in the plan, if that is newer than the requested one. @throws USAGE if it cannot go back */
function findNewerVersion({ kind }: NetworkPlan, node: PlannedNode, version: string): string | undefined {
  const plannedVersion = kind === "quorum" ? besuVersionOf(node) : node.version;
  if (plannedVersion === undefined || isVersionAtLeast(version, plannedVersion)) return undefined;
  if (kind !== "quorum" || !convertsDatabase(plannedVersion, version)) return plannedVersion;
  throw new AttestryError(
    "USAGE",
    `${node.name} has ${plannedVersion} in the plan, and ${version} is older. That Besu cannot open the node's database, so nothing was changed. ` +
      `If the node has never run ${plannedVersion}, or you restore it from an earlier backup, change its version in network.yaml.`,
  );
}

/**
 * Sets the version of the member's next node in the plan, so that only that node's files change.
 * @throws USAGE, CONFLICT_INCOMPLETE
 */
export async function upgradeNext(path: string, requestedVersion: string): Promise<Upgrade> {
  const version = checkVersion(requestedVersion.trim().replace(/^v/, ""));
  const network = await loadNetworkFolder(path);
  kindForPlan(network.plan).checkVersion?.(version);
  const localNodes = nodesOf(network.plan).filter(({ member }) => existsSync(networkPathsOf(path).keysFolder(member)));
  const changingNodes = localNodes.filter((candidate) => candidate.version !== version);
  const [node = null, ...remainingNodes] = changingNodes.map(({ name }) => name);
  if (node !== null && (await findRunningProcess(networkPathsOf(path).nodeFolder(node))) !== undefined) {
    throw new AttestryError("USAGE", `${node} runs on this machine. Install the new program, and leave out --to.`);
  }
  const downgradedFrom = changingNodes[0] && findNewerVersion(network.plan, changingNodes[0], version);
  await checkAllHealthy(path);
  await writePlan(
    network,
    withNodes(network.plan, (candidate) => (candidate.name === node ? { ...candidate, version } : candidate)),
  );
  return { node, left: remainingNodes, ...(downgradedFrom !== undefined && { downgradedFrom }) };
}
