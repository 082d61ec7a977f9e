/** The operations of `attestry network` for any kind of network: create, open, start and stop. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join, sep } from "node:path";
import { AttestryError, decodeLossyText } from "@attestry/core";
import { kindForPlan } from "./kind-registry.ts";
import {
  createNetworkFolder,
  isLocalTrial,
  listNodeFolders,
  type NetworkFolder,
  networkPathsOf,
} from "./network-folder.ts";
import type {
  ChainDescription,
  MemberAccess,
  ProgramConnection,
  ProgramOptions,
  StartedNetwork,
} from "./network-kind.ts";
import { type NetworkPlan, nodesOf } from "./network-plan.ts";
import { stopProcess } from "./node-process.ts";
import { checkClock, checkDisk } from "./preflight-checks.ts";
import { parsePlan } from "./read-plan.ts";

/** @throws CONFLICT_EXISTS if the folder is not empty */
export async function createNetwork(path: string, plan: NetworkPlan): Promise<void> {
  const kind = kindForPlan(plan);
  await kind.create(await createNetworkFolder(path, plan));
}

/** @throws NOT_FOUND if there is no plan, USAGE_FILE for one that cannot be used */
export async function loadNetworkFolder(path: string): Promise<NetworkFolder> {
  const file = networkPathsOf(path).planFile;
  if (!existsSync(file)) {
    throw new AttestryError("NOT_FOUND", `${path} holds no network. Make one: attestry network new ${path} …`);
  }
  const network = { path, plan: parsePlan(decodeLossyText(await readFile(file)), file) };
  await kindForPlan(network.plan).check(network);
  return network;
}

/**
 * Loads a network for a command that asks each node in turn, and would take one node's answer for that of two.
 * @throws NOT_FOUND, USAGE_FILE also if two nodes have the same `rpc`
 */
export async function loadNetworkToQuery(path: string): Promise<NetworkFolder> {
  const network = await loadNetworkFolder(path);
  const nodeByAddress = new Map<string, string>();
  for (const { name, rpc } of nodesOf(network.plan)) {
    if (rpc === undefined) continue;
    const address = new URL(rpc).href.replace("//localhost:", "//127.0.0.1:");
    const otherNode = nodeByAddress.get(address);
    if (otherNode !== undefined) {
      const message = `${networkPathsOf(path).planFile}: ${otherNode} and ${name} have the same rpc. Give each node its own address, such as a tunnel on another local port.`;
      throw new AttestryError("USAGE_FILE", message);
    }
    nodeByAddress.set(address, name);
  }
  return network;
}

/**
 * Starts the stopped nodes, and resolves when the network accepts anchors.
 * @throws UNAVAILABLE_LEDGER, NOT_FOUND, USAGE_FILE
 */
export async function startNetwork(path: string): Promise<StartedNetwork> {
  const network = await loadNetworkToQuery(path);
  if (isLocalTrial(network)) await checkDisk(network);
  await checkClock(network);
  return kindForPlan(network.plan).start(network);
}

/** Stops everything that runs from this folder, nodes of former members too. @returns the stopped programs' names */
export async function stopNetwork(path: string): Promise<string[]> {
  if (!existsSync(networkPathsOf(path).planFile)) await loadNetworkFolder(path); // a mistake in the plan must not prevent stopping nodes
  const names = await listNodeFolders(path);
  const wasStopped = await Promise.all(names.map((name) => stopProcess(networkPathsOf(path).nodeFolder(name))));
  return names.filter((_, index) => wasStopped[index]);
}

/**
 * @param member Default: the first member whose keys are in the folder.
 * @throws USAGE, NOT_FOUND, UNAVAILABLE_LEDGER if none of its nodes runs
 */
export async function openMember(path: string, member?: string): Promise<MemberAccess> {
  const network = await loadNetworkFolder(path);
  return kindForPlan(network.plan).openMember(network, member);
}

/** Undefined unless the network is of the Ethereum family. @throws NOT_FOUND, USAGE_FILE */
export async function readChainDescription(path: string): Promise<ChainDescription | undefined> {
  const network = await loadNetworkFolder(path);
  return kindForPlan(network.plan).describeChain?.(network);
}

/** See `NetworkKind.connectProgram`. @throws USAGE, NOT_FOUND, UNAVAILABLE_LEDGER */
export async function connectProgram(path: string, options: ProgramOptions): Promise<ProgramConnection> {
  const network = await loadNetworkFolder(path);
  if (join(options.folder, sep).startsWith(join(path, "keys", sep)))
    throw new AttestryError("USAGE", `${options.folder} is for the members' own keys. Name another folder.`);
  const { connectProgram: connect } = kindForPlan(network.plan);
  if (connect !== undefined) return connect(network, options);
  throw new AttestryError(
    "USAGE",
    "On Corda, your code runs inside the nodes. See docs/reference/ledgers-reference.md#your-code-on-corda.",
  );
}
