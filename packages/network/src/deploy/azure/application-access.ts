/** Opens the nodes' JSON-RPC to a member's own applications, if the deployment names their addresses. */
import type { ProgramPort } from "../deployment.ts";
import type { Machine } from "../machines.ts";
import type { FirewallRule } from "./arm-resources.ts";

export const applicationParameters: Readonly<Record<string, object>> = {
  applicationAddresses: {
    type: "string",
    defaultValue: "",
    metadata: {
      description: "The IP addresses or ranges that may use the nodes' JSON-RPC, separated by commas. Empty: none.",
    },
  },
};

const hasNoApplications = "empty(parameters('applicationAddresses'))";

export const isApplicationPort = ({ name }: ProgramPort): boolean => name === "rpc";

/** Undefined if the nodes have no JSON-RPC, as on Fabric and Corda. */
export const findApplicationPort = (nodes: readonly Machine[]): number | undefined =>
  nodes.flatMap(({ programs }) => programs.flatMap(({ ports }) => ports)).find(isApplicationPort)?.number;

/** Without applications, a node that the notary does not use publishes the port only on its loopback address. */
export const bindPrefixPlaceholder = "__BIND__";
export const applicationPlaceholders: Readonly<Record<string, string>> = {
  [bindPrefixPlaceholder]: `if(${hasNoApplications}, '127.0.0.1:', '')`,
};

/** The rule applies before the rule that shuts out other virtual networks, since an application may be in one. */
export function createApplicationRule(port: number): FirewallRule {
  // A rule needs an address even if it admits nobody. This one is reserved for documentation (RFC 5737).
  const addresses = `if(${hasNoApplications}, '192.0.2.1', replace(parameters('applicationAddresses'), ' ', ''))`;
  return {
    name: "applications",
    sourceAddress: { listExpression: `[split(${addresses}, ',')]` },
    port,
    priority: 105,
    access: `[if(${hasNoApplications}, 'Deny', 'Allow')]`,
  };
}
