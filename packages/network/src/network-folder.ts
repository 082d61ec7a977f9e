/**
 * A network's folder. `network.yaml` and `members/` are public and the same at every member; `keys/` holds the private
 * keys of the members that this machine runs; `nodes/` holds the data of this machine's nodes.
 */

import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import type { Schema } from "@attestry/core/internal/schema";
import { writeAtomically } from "@attestry/files";
import { checkFields } from "./field-schemas.ts";
import { areTrialNodes, formatPlan, hasRemoteNodes, type NetworkPlan, nodesOf } from "./network-plan.ts";

export interface NetworkFolder {
  readonly path: string;
  readonly plan: NetworkPlan;
}

export interface NetworkPaths {
  readonly planFile: string;
  /** A member's public data: addresses or certificates, no secrets. */
  cardFile(member: string): string;
  /** A member's private keys. */
  keysFolder(member: string): string;
  /** The node's own data. */
  nodeFolder(node: string): string;
}

export function networkPathsOf(folder: string): NetworkPaths {
  return {
    planFile: join(folder, "network.yaml"),
    cardFile: (member) => join(folder, "members", `${member}.json`),
    keysFolder: (member) => join(folder, "keys", member),
    nodeFolder: (node) => join(folder, "nodes", node),
  };
}

/**
 * Whether the nodes are processes of this machine. A node with an `rpc` address is started by something else, such as
 * Compose. A trial that already has data here stays a trial, even if its plan has regions.
 */
export function isLocalTrial({ path, plan }: NetworkFolder): boolean {
  // The regions and hosts in a plan of geth are for its deployment files, which run Besu with other keys.
  if (plan.kind === "ethereum") return true;

  if (hasRemoteNodes(plan)) return false;
  return areTrialNodes(nodesOf(plan)) || existsSync(join(path, "nodes"));
}

/** The names below `nodes/`: one for each program that has run here. */
export async function listNodeFolders(path: string): Promise<string[]> {
  return (await readdir(join(path, "nodes")).catch(fallbackIf(isMissing, []))).sort();
}

/**
 * The node that a folder below `nodes/` belongs to. The folder of a node's additional program has the node's name plus
 * one word: `county-1-peer`.
 */
export function nodeOfFolder(plan: NetworkPlan, folder: string): string | undefined {
  const names = nodesOf(plan).map(({ name }) => name);
  return [folder, folder.replace(/[-.][a-z]+$/, "")].find((name) => names.includes(name));
}

/** @throws CONFLICT_EXISTS */
export async function checkEmpty(path: string): Promise<void> {
  if ((await readdir(path).catch(fallbackIf(isMissing, []))).length === 0) return;
  throw new AttestryError("CONFLICT_EXISTS", `${path} is not empty. Name a new folder, or delete what is in it.`);
}

/** Writes the plan of a new network. @throws CONFLICT_EXISTS if the folder is not empty */
export async function createNetworkFolder(path: string, plan: NetworkPlan): Promise<NetworkFolder> {
  await checkEmpty(path);
  await writeFileAtomic(networkPathsOf(path).planFile, formatPlan(plan));
  return { path, plan };
}

/** Leaves the file as users wrote it if the plan is unchanged. */
export async function writePlan({ path, plan }: NetworkFolder, newPlan: NetworkPlan): Promise<void> {
  if (formatPlan(newPlan) !== formatPlan(plan))
    await writeFileAtomic(networkPathsOf(path).planFile, formatPlan(newPlan));
}

/** @throws USAGE_FILE */
export async function readJson<T>(file: string, schema: Schema<T>): Promise<T> {
  try {
    return checkFields(JSON.parse(await readFile(file, "utf8")), schema);
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${file} cannot be read, or is not the file that was written there.`, {
      cause,
    });
  }
}

/** Like `readJson`; undefined if there is no such file. */
export async function findJson<T>(file: string, schema: Schema<T>): Promise<T | undefined> {
  return existsSync(file) ? readJson(file, schema) : undefined;
}

export function writeJson(file: string, value: unknown): Promise<void> {
  return writeFileAtomic(file, `${JSON.stringify(value, undefined, 2)}\n`);
}

/** Writes atomically: readers see the old content or the new, never a part. */
export function writeFileAtomic(file: string, content: string | Uint8Array, mode = 0o644): Promise<void> {
  return writeAtomically(file, content, { mode, folderMode: mode === 0o600 ? 0o700 : 0o755 });
}
