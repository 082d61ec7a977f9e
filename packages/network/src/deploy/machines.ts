/** Code common to all targets: it gives each node its address and programs, and puts files into folders. */
import { isIP } from "node:net";
import { AttestryError } from "@attestry/core";
import { quoteWord } from "@attestry/files/internal/quote";
import { stringify } from "yaml";
import type { FileContent, GeneratedFiles } from "../network-kind.ts";
import type { MemberNode } from "../network-plan.ts";
import type { NetworkDeployment, NodeProgram, PlacedNode, ProgramLayout, ProgramPort } from "./deployment.ts";

export type Machine = PlacedNode & { readonly programs: readonly NodeProgram[] };

/**
 * @param hostOf gives a node its address where the plan has none
 * @throws USAGE if a node has no address, or two share one
 */
export function assignMachines(
  deployment: NetworkDeployment,
  hostOf?: (node: MemberNode, index: number) => string,
): Machine[] {
  const nodeByHost = new Map<string, string>();
  const nodes = deployment.nodes.map((node, index) => {
    const host = node.host ?? hostOf?.(node, index);
    if (host === undefined) {
      const message = `${node.name} has no "host" in network.yaml. Add the address where the other members reach it. For a trial with Compose or Kubernetes, name no host and set every region to local.`;
      throw new AttestryError("USAGE", message);
    }
    if (nodeByHost.has(host)) {
      const message = `${nodeByHost.get(host)} and ${node.name} are both at ${host}, and need the same port. Give each an address of its own.`;
      throw new AttestryError("USAGE", message);
    }
    nodeByHost.set(host, node.name);
    return { ...node, host };
  });
  return nodes.map((node) => ({ ...node, programs: programsOfNode(deployment, node, nodes) }));
}

/** A node's programs. Their image names point to the member's registry, if it has one. */
export function programsOfNode(
  deployment: NetworkDeployment,
  node: PlacedNode,
  allNodes: readonly PlacedNode[],
): NodeProgram[] {
  const registry = deployment.registries?.get(node.member);
  return deployment.programsOf(node, allNodes).map((program) => ({
    ...program,
    container: { ...program.container, image: toRegistryImage(registry, program.container.image) },
  }));
}

/** Docker Hub keeps its official images, whose names have no slash, below `library/`. */
export function toRegistryImage(registry: string | undefined, image: string): string {
  return registry === undefined ? image : `${registry}/${image.includes("/") ? "" : "library/"}${image}`;
}

export function containerLayoutOf({ container }: NodeProgram): ProgramLayout {
  return { configFolder: "/config", dataFolder: container.dataFolder, listenAddress: "0.0.0.0", inContainer: true };
}

export const publicPortsOf = ({ ports }: NodeProgram): ProgramPort[] =>
  ports.filter(({ reachableBy }) => reachableBy === "members");

export interface HostAlias {
  readonly name: string;
  readonly host: string;
}

/** The host names of the programs on those machines. */
export function aliasesOf({ connectsByName }: NetworkDeployment, machines: readonly Machine[]): HostAlias[] {
  if (connectsByName !== true) return [];
  return machines.flatMap(({ host, programs }) =>
    programs.filter((program) => publicPortsOf(program).length > 0).map(({ name }) => ({ name, host })),
  );
}

/** Lines of a shell script that print /etc/hosts for those names. A host that is not found yet is left out. */
export function formatHostsCommands(aliases: readonly HostAlias[]): string {
  const lines = [...Map.groupBy(aliases, ({ host }) => host)].map(([host, hostAliases]) => {
    const names = hostAliases.map(({ name }) => name).join(" ");
    if (isIP(host) !== 0) return `echo ${host} ${names}`;
    // Looks up IPv4, since the firewall admits hosts by their IPv4 address. `getent hosts` gives only IPv6 for a host
    // that has both.
    return `getent ahostsv4 ${host} | awk '$2 == "STREAM" { print $1, "${names}" }'`;
  });
  return lines.join("\n");
}

/** A program's files and keys. */
export function programFilesOf(program: NodeProgram, layout: ProgramLayout): GeneratedFiles {
  const keys = program.keys.map(({ name, sourcePath, path }) => ({ node: name, sourcePath, path }));
  return { files: program.configure(layout).files, keys };
}

export const toPublicFiles = (files: Readonly<Record<string, FileContent>>): GeneratedFiles => ({ files, keys: [] });

/**
 * Merges the parts into one folder.
 * @param folder Empty for the top folder.
 */
export function mergeIntoFolder(folder: string, ...parts: readonly (GeneratedFiles | undefined)[]): GeneratedFiles {
  const prefixPath = (path: string): string => (folder === "" ? path : `${folder}/${path}`);
  const presentParts = parts.filter((part) => part !== undefined);
  const files = presentParts.flatMap((part) =>
    Object.entries(part.files).map(([path, content]) => [prefixPath(path), content]),
  );
  const keys = presentParts.flatMap((part) =>
    part.keys.map((key) => ({ ...key, path: key.path && prefixPath(key.path) })),
  );
  const uniqueKeys = new Map(keys.map((key) => [key.path ?? key.node, key]));
  return { files: Object.fromEntries(files), keys: [...uniqueKeys.values()] };
}

/** What a namespace with Pod Security "restricted" demands of a pod. */
export function createPodSecurityContext(user: number): object {
  return {
    runAsUser: user,
    runAsGroup: user,
    runAsNonRoot: true,
    fsGroup: user,
    seccompProfile: { type: "RuntimeDefault" },
  };
}

export const toYaml = (value: unknown): string => stringify(value, { lineWidth: 0, aliasDuplicateObjects: false });

export const toJson = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

/** Quotes a text as one word for a shell. */
export const shellQuote = (text: string): string => quoteWord(text, "linux");

/** A bash command that succeeds if the program's port accepts connections. The images have no curl. */
export const portTestCommandOf = ({ health }: NodeProgram): string => `exec 3<>/dev/tcp/127.0.0.1/${health.port}`;
