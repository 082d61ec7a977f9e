/** The plan of a network: `network.yaml`, which people read and edit. Everything else follows from it. */
import { isIPv4 } from "node:net";
import { AttestryError } from "@attestry/core";
import { stringify } from "yaml";

export const networkKinds = ["ethereum", "quorum", "fabric", "corda"] as const;
export type NetworkKindName = (typeof networkKinds)[number];

export interface PlannedNode {
  /** The name of the node's member, and a number: `county-1`. */
  readonly name: string;
  readonly region: string;
  /** The host name or IP address at which other members reach the node, if it runs on a dedicated machine. */
  readonly host?: string | undefined;
  /**
   * The source addresses of the node's outgoing connections, if they differ from `host`: behind NAT, or in a cluster.
   */
  readonly outbound?: readonly string[] | undefined;
  /**
   * The address of the node's member-only API, as reached from this machine: Besu's JSON-RPC, Fabric's peer. Not passed
   * on to others.
   */
  readonly rpc?: string | undefined;
  /** The program's version on a dedicated machine. For Besu see `besuVersionOf`; other programs default to their pin. */
  readonly version?: string | undefined;
}

export type MemberNode = PlannedNode & { readonly member: string };

export interface PlanMember {
  readonly name: string;
  readonly nodes: readonly PlannedNode[];
  /** The member's private addresses on Azure are 10.RANGE.0.0/16. Default: its position among the members, from 0. */
  readonly range?: number;
  /** The member's mirror of Docker Hub, from which its images are pulled: a host, perhaps with a path. */
  readonly registry?: string;
}

/** The kind-specific settings of a plan. */
export type PlanSettings = Readonly<Record<string, number | string>>;

export interface NetworkPlan {
  readonly kind: NetworkKindName;
  readonly settings: PlanSettings;
  readonly members: readonly PlanMember[];
  /** The organizations that the members may vote in. Undefined: any. */
  readonly mayJoin?: readonly string[];
}

/** The region name for nodes on this machine. */
export const localRegion = "local";

/** Builds a new member, with all of its nodes in one region. @throws USAGE */
export function buildMember(options: {
  readonly member: string;
  readonly nodes: number;
  /** Several are separated by commas, and the nodes take them in turn. */
  readonly region?: string | undefined;
  /** The nodes' hosts, one for each node. */
  readonly hosts?: readonly string[] | undefined;
  readonly outbound?: readonly string[] | undefined;
}): PlanMember {
  const { hosts, nodes } = options;
  const name = normalizeName(options.member, "member");
  const regions = (options.region ?? localRegion).split(",").map((region) => normalizeName(region, "region"));
  if (hosts !== undefined && hosts.length !== nodes) {
    throw new AttestryError("USAGE", `Name a host for each node: there are ${nodes} nodes and ${hosts.length} hosts.`);
  }
  const nodeAt = (index: number): PlannedNode => {
    const host = hosts?.[index];
    return {
      name: `${name}-${index + 1}`,
      region: regions[index % regions.length] ?? localRegion,
      ...(host !== undefined && { host: checkHost(host) }),
      ...parseOutbound(options.outbound),
    };
  };
  return { name, nodes: Array.from({ length: nodes }, (_, index) => nodeAt(index)) };
}

/** @throws USAGE */
export function parseOutbound(addresses: readonly string[] | undefined): Pick<PlannedNode, "outbound"> {
  const outbound = addresses?.map((address) => address.trim());
  if (outbound === undefined || (outbound.length <= 16 && outbound.every((address) => isIPv4(address))))
    return outbound ? { outbound } : {};
  throw new AttestryError("USAGE", "--outbound takes up to 16 IPv4 addresses, such as 203.0.113.7.");
}

/** @throws USAGE */
export function checkHost(text: string): string {
  if (/^[0-9a-zA-Z][0-9a-zA-Z.:-]{0,252}$/.test(text)) return text;
  throw new AttestryError("USAGE", `"${text}" is not a host name or IP address.`);
}

/** The member without its private settings. */
export function toPublicMember({ name, nodes }: PlanMember): PlanMember {
  return { name, nodes: nodes.map(({ rpc: _, ...node }) => node) };
}

/** @throws USAGE if the plan has a member of that name, or does not let it join */
export function withMember(plan: NetworkPlan, member: PlanMember): NetworkPlan {
  if (plan.mayJoin?.includes(member.name) === false) {
    const message = `The plan lets ${plan.mayJoin.join(", ") || "nobody"} join. The members first add ${member.name} to mayJoin in network.yaml.`;
    throw new AttestryError("USAGE", message);
  }
  if (!plan.members.some(({ name }) => name === member.name)) return { ...plan, members: [...plan.members, member] };
  throw new AttestryError("USAGE", `The network already has a member "${member.name}". Choose another name.`);
}

/** Removes a member. The remaining members keep their address ranges on Azure. */
export function withoutMember(plan: NetworkPlan, name: string): NetworkPlan {
  const removedIndex = plan.members.findIndex((member) => member.name === name);
  const members = plan.members.map((member, index) =>
    index > removedIndex ? { ...member, range: member.range ?? index } : member,
  );
  return { ...plan, members: members.filter((member) => member.name !== name) };
}

export function withNodes(plan: NetworkPlan, change: (node: PlannedNode) => PlannedNode): NetworkPlan {
  return { ...plan, members: plan.members.map((member) => ({ ...member, nodes: member.nodes.map(change) })) };
}

/**
 * Checks a version strictly, since it becomes part of an image name and of a download URL.
 * @throws USAGE
 */
export function checkVersion(text: string): string {
  if (/^\d+\.\d+[0-9A-Za-z.-]{0,30}$/.test(text)) return text;
  throw new AttestryError("USAGE", `"${text}" is not a version like 26.8.0.`);
}

export function nodesOf(plan: NetworkPlan): MemberNode[] {
  return plan.members.flatMap(({ name, nodes }) => nodes.map((node) => ({ ...node, member: name })));
}

/** @throws USAGE with the existing names */
export const findMember = (plan: NetworkPlan, name: string): PlanMember => findNamed(plan.members, name, "member");

/** @throws USAGE with the existing names */
export const findPlannedNode = (plan: NetworkPlan, name: string): MemberNode => findNamed(nodesOf(plan), name, "node");

function findNamed<Named extends { readonly name: string }>(
  items: readonly Named[],
  name: string,
  label: string,
): Named {
  const found = items.find((item) => item.name === name);
  if (found !== undefined) return found;
  throw new AttestryError(
    "USAGE",
    `There is no ${label} "${name}". There are ${items.map((item) => item.name).join(", ")}.`,
  );
}

/** Whether the plan gives any node a host or an `rpc` address. To tell a trial, use `isLocalTrial`. */
export function hasRemoteNodes(plan: NetworkPlan): boolean {
  return nodesOf(plan).some(({ host, rpc }) => host !== undefined || rpc !== undefined);
}

/** Whether these nodes may all share one machine. A host or a region means that a node has a machine of its own. */
export function areTrialNodes(nodes: readonly PlannedNode[]): boolean {
  return nodes.every(({ host, region }) => host === undefined && region === localRegion);
}

export function regionsOf(plan: NetworkPlan): string[] {
  return [...new Set(nodesOf(plan).map(({ region }) => region))];
}

const planHeading =
  "The plan of this network. Add here where each node is reached (host: …). Members join and leave by attestry network.";

/** The plan in the form in which `network.yaml` stores it. */
export function planFields({ kind, settings, members, mayJoin }: NetworkPlan): object {
  return { version: 1, kind, ...settings, mayJoin: mayJoin?.length === 0 ? "nobody" : (mayJoin ?? "anyone"), members };
}

export function formatPlan(plan: NetworkPlan): string {
  return `# ${planHeading}\n${stringify(planFields(plan), { lineWidth: 0 })}`;
}

/** Normalizes a name for use in folders, host names and labels: "County Court" becomes `county-court`. @throws USAGE */
export function normalizeName(text: string, label: string): string {
  const name = text
    .trim()
    .toLowerCase()
    .replace(/[\s_]+/g, "-");
  if (/^[a-z][a-z0-9-]{0,39}$/.test(name) && !name.endsWith("-")) return name;
  throw new AttestryError(
    "USAGE",
    `"${text}" cannot name a ${label}. Use letters, digits and hyphens, up to 40, beginning with a letter.`,
  );
}
