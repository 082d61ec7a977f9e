/** The files in a Fabric network's folder besides the plan: the members' cards, and the blocks that nodes join with. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, decodeBase64, encodeBase64 } from "@attestry/core";
import { isLocalTrial, type NetworkFolder, writeFileAtomic } from "../network-folder.ts";
import { nodesOf, type PlannedNode } from "../network-plan.ts";
import { type FabricCard, type FabricNodeCard, hasMemberKeys, loadMemberCards } from "./fabric-members.ts";

export interface FabricNetwork extends NetworkFolder {
  readonly members: readonly FabricCard[];
  readonly channel: string;
  /** Whether the nodes are processes of this machine. Then their cards name their ports. */
  readonly isTrial: boolean;
  /** `common.Block`. Peers join with it. */
  readonly firstBlock: Uint8Array;
}

export type FabricNode = FabricNodeCard & PlannedNode & { readonly member: FabricCard };

/**
 * The `first` block is written once, since a different one would start a different channel. A block contains its nodes'
 * addresses, so a `trial` has its own first block. `latest` is the newest configuration block seen here.
 */
export const blockFileOf = (folder: string, kind: "first" | "trial" | "latest" | "trial-latest"): string =>
  join(folder, `${kind}-block.base64`);

export const latestBlockFileOf = ({ path, isTrial }: Pick<FabricNetwork, "path" | "isTrial">): string =>
  blockFileOf(path, isTrial ? "trial-latest" : "latest");

export const formatBlock = (block: Uint8Array): string => encodeBase64(block).replace(/.{1,100}/g, "$&\n");

export const writeBlockFile = (file: string, block: Uint8Array): Promise<void> =>
  writeFileAtomic(file, formatBlock(block));

/** @throws NOT_FOUND, USAGE_FILE */
export async function readBlockFile(file: string): Promise<Uint8Array> {
  if (!existsSync(file)) throw new AttestryError("NOT_FOUND", `${file} is missing: the channel's first block.`);
  try {
    return decodeBase64((await readFile(file, "utf8")).replace(/\s/g, ""));
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${file} is damaged. Copy it from another member.`, { cause });
  }
}

/** @param mayBeTrial false for the channel of real machines, even where a trial has run */
export async function loadFabricNetwork({ path, plan }: NetworkFolder, mayBeTrial = true): Promise<FabricNetwork> {
  const isTrial = mayBeTrial && isLocalTrial({ path, plan }) && existsSync(blockFileOf(path, "trial"));
  const cards = await loadMemberCards({ path, plan });
  const members = isTrial
    ? cards
    : cards.map((card) => ({ ...card, nodes: card.nodes.map(({ ports: _, ...node }) => node) }));
  const firstBlock = await readBlockFile(blockFileOf(path, isTrial ? "trial" : "first"));
  return { path, plan, members, channel: String(plan.settings["channel"]), isTrial, firstBlock };
}

/** @throws NOT_FOUND */
export function findNode({ plan, members }: FabricNetwork, name: string): FabricNode {
  const plannedNode = nodesOf(plan).find((node) => node.name === name);
  const member = members.find((card) => card.name === plannedNode?.member);
  const card = member?.nodes.find((node) => node.name === name);
  if (plannedNode !== undefined && member !== undefined && card !== undefined)
    return { ...plannedNode, ...card, member };
  throw new AttestryError("NOT_FOUND", `${name} is in the plan and has no keys yet.`);
}

/** The nodes of the members whose keys are in this folder. */
export function listLocalNodes(network: FabricNetwork): FabricNode[] {
  return nodesOf(network.plan)
    .filter(({ member }) => hasMemberKeys(network.path, member))
    .map(({ name }) => findNode(network, name));
}
