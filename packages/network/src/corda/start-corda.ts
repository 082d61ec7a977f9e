/** Starts this machine's nodes. Those that run with an outdated network map or program are restarted, one at a time. */

import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, cordaContract } from "@attestry/core";
import { isLocalTrial, listNodeFolders, type NetworkFolder, networkPathsOf } from "../network-folder.ts";
import type { StartedNetwork } from "../network-kind.ts";
import { awaitAllStarts, findRunningProcess, type ProcessRecord, startProcess, stopProcess } from "../node-process.ts";
import { checkPorts } from "../preflight-checks.ts";
import { bridgeFolderOf, startBridge, writeBridgeSettings } from "./bridge-process.ts";
import {
  type CordaPrograms,
  findCordaPrograms,
  loggingFileOf,
  nodeArgumentsOf,
  runBridgeTool,
} from "./corda-programs.ts";
import { hasCards } from "./member-cards.ts";
import { createFounderKeys } from "./member-keys.ts";
import { notaryNodeName, portOffsets } from "./node-config.ts";
import {
  hasCurrentMap,
  hasCurrentPrograms,
  installCordapp,
  type LocalNode,
  listLocalNodes,
  prepareNodes,
} from "./prepare-nodes.ts";

/**
 * How long to wait for a node to start. That takes half a minute on an idle machine, and many minutes on a busy one.
 */
const startTimeoutMs = 900_000;

export async function startCorda(network: NetworkFolder): Promise<StartedNetwork> {
  refuseSecondCopy(network);
  const programs = await findCordaPrograms();
  if (!hasCards(network) && !existsSync(loggingFileOf(network))) {
    // This network has R3's test keys, but has never run, so its keys can be made afresh.
    await rm(join(network.path, "nodes"), { recursive: true, force: true });
    await createFounderKeys(network);
  }
  const nodes = await listLocalNodes(network);
  const stoppedNodes: LocalNode[] = [];
  for (const node of nodes) if ((await findRunningProcess(node.folder)) === undefined) stoppedNodes.push(node);
  const { peers, rpc, administrators } = portOffsets;
  for (const { name, port } of stoppedNodes.flatMap(({ card }) => card ?? []))
    await checkPorts(name, [port + peers, port + rpc, port + administrators]);
  await prepareNodes(programs, network, stoppedNodes);
  await awaitAllStarts(stoppedNodes.map((node) => startNode(programs, network, node)));
  for (const node of nodes) await restartIfOutdated(programs, network, node);
  await stopFormerNodes(network, nodes);
  const memberNodes = nodes.filter(({ name }) => name !== notaryNodeName);
  // Another member's bridge is started here only if that member's notary has started it before.
  const nodesWithBridge = memberNodes.filter((node, index) => index === 0 || existsSync(bridgeFolderOf(node)));
  for (const node of nodesWithBridge) await startBridge(programs, network, node);
  const nodeUrls = memberNodes.map(async ({ name, folder }) => ({
    name,
    url: (await findRunningProcess(folder))?.url ?? "",
  }));
  return { contract: cordaContract, nodes: await Promise.all(nodeUrls) };
}

/**
 * Refuses to start a network here if its plan places nodes on real machines. A second Corda notary with the real one's
 * key would sign a second history.
 */
function refuseSecondCopy(network: NetworkFolder): void {
  if (isLocalTrial(network) || !hasCards(network)) return;
  throw new AttestryError(
    "USAGE",
    "A plan with regions or hosts is no trial, so no node runs here. Write the files for real machines: attestry network files.",
  );
}

async function restartIfOutdated(programs: CordaPrograms, network: NetworkFolder, node: LocalNode): Promise<void> {
  const isUpgrade = !(await hasCurrentPrograms(programs, node));
  if (!isUpgrade && (await hasCurrentMap(network, node))) return;
  if (isUpgrade) await runBridgeTool(programs, network, "bridge.Drain", [await writeBridgeSettings(network, node)]);
  // The bridge is stopped with its node, or it would wait forever for the flows that it has started.
  const bridge = await findRunningProcess(bridgeFolderOf(node));
  await stopProcess(bridgeFolderOf(node));
  await stopProcess(node.folder, 120_000);
  await installCordapp(programs, node);
  await prepareNodes(programs, network, [node]);
  await startNode(programs, network, node);
  if (bridge !== undefined) await startBridge(programs, network, node);
}

async function stopFormerNodes({ path }: NetworkFolder, nodes: readonly LocalNode[]): Promise<void> {
  const currentFolders = nodes.flatMap((node) => [node.folder, bridgeFolderOf(node)]);
  const folders = (await listNodeFolders(path)).map(networkPathsOf(path).nodeFolder);
  for (const folder of folders) if (!currentFolders.includes(folder)) await stopProcess(folder);
}

function startNode(programs: CordaPrograms, network: NetworkFolder, { folder }: LocalNode): Promise<ProcessRecord> {
  return startProcess({
    folder,
    program: programs.java,
    arguments: [...nodeArgumentsOf(programs, loggingFileOf(network)), "--base-directory", folder, "--no-local-shell"],
    readySignal: /RPC connection address\s*: (\S+)[\s\S]*started up and registered/,
    timeoutMs: startTimeoutMs,
  });
}
