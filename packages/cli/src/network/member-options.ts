/** The options with which an organization describes its own nodes, as a founder or as a newcomer. */
import type { JoinOptions, NetworkPlan } from "@attestry/network";
import { type OptionsOf, required } from "../option-table.ts";
import { parseWholeNumber } from "../settings/cli-settings.ts";

export const memberFlags = {
  "--member <name>": required("your organization"),
  "--nodes <n>": "number of your nodes (default: one for each host, or else for each region)",
  "--region <names>": "the nodes' regions, comma-separated, such as usgovvirginia,usgovtexas",
  "--host <names>": "the nodes' host names, comma-separated; not for trials on one machine",
  "--outbound <addresses>": "in a cluster or behind NAT: the IPv4 addresses that their connections come from",
};

export type MemberOptions = OptionsOf<typeof memberFlags>;

export function parseMemberOptions(options: MemberOptions): Omit<JoinOptions, "path" | "invitation" | "request"> {
  const hosts = options.host?.split(",").map((name) => name.trim());
  const defaultNodeCount = hosts?.length ?? options.region?.split(",").length ?? 1;
  return {
    member: options.member,
    nodes: parseWholeNumber(options.nodes ?? String(defaultNodeCount), "--nodes", 1, 50),
    region: options.region,
    hosts,
    outbound: options.outbound?.split(","),
  };
}

/** One line for each member, with the member's nodes and their regions. */
export const describeMembers = ({ members }: NetworkPlan): string[] =>
  members.map(({ name, nodes }) => `${name}: ${nodes.map((node) => `${node.name} (${node.region})`).join(", ")}`);
