/**
 * An Azure Resource Manager template for one member's nodes, in Azure Government or the public cloud. Each node gets a
 * virtual machine with its own disk and a fixed DNS name for the other members. Its key is in the member's Key Vault.
 */
import { type Machine, publicPortsOf } from "../machines.ts";
import {
  applicationParameters,
  applicationPlaceholders,
  createApplicationRule,
  findApplicationPort,
} from "./application-access.ts";
import {
  createArmTemplate,
  createNetworkResource,
  createSecurityGroupResource,
  createSizeParameter,
  type FirewallRule,
  fillPlaceholders,
  interfaceIdOf,
  networkNameOf,
  operatorRule,
  securityGroupIdOf,
  sizeExpressionOf,
} from "./arm-resources.ts";
import { alertParameters, createAlertResources } from "./azure-alerts.ts";
import { createKeyResources, keyDependenciesOf, keyPlaceholdersOf, nodeIdentityOf } from "./key-vaults.ts";
import { formatNotaryScript, type NotaryOnAzure } from "./notary-machine.ts";
import { createPeerings } from "./notary-nodes.ts";
import { createNotaryParameters } from "./notary-parameters.ts";
import { createNotaryResources, createNotarySubnet, notaryOutputs } from "./notary-resources.ts";
import { storageIdOf } from "./notary-storage.ts";
import { createPlannedRegionParameters, plannedRegionOf } from "./region-parameters.ts";
import {
  cloudInitConfig,
  createMachineParameters,
  createMachineResources,
  machineSizes,
  scriptIdOf,
} from "./virtual-machine.ts";

interface NodeOnAzure extends Machine {
  readonly scriptExpression: string;
  readonly privateAddress: string | undefined;
}

export interface MemberOnAzure {
  /** The member's number, which determines its address ranges. */
  readonly rangeNumber: number;
  readonly nodes: readonly NodeOnAzure[];
  /** If set, a notary with its portal and storage is deployed too. It runs in the first node's region. */
  readonly notary: (NotaryOnAzure & Required<Pick<NotaryOnAzure, "ledgerAccess" | "distantNodes">>) | undefined;
}

const memberParameters = {
  location: {
    type: "string",
    defaultValue: "[resourceGroup().location]",
    metadata: { description: "Region of the key vault. Each node's region is in the plan." },
  },
  vaultName: {
    type: "string",
    minLength: 3,
    maxLength: 24,
    metadata: { description: "Name of a new key vault. Must be unique across Azure." },
  },
  ...createMachineParameters(machineSizes.withNodes),
  nodeDiskGib: createSizeParameter("each node's data disk"),
  backupDiskGib: createSizeParameter("each node's backup disk"),
  ...alertParameters,
  nodeKeys: {
    type: "secureObject",
    metadata: { description: "The nodes' private keys, as keys.sh prints them. They go into the key vault." },
  },
};

const firstAnchorOutput = {
  type: "string",
  value:
    "[format('A minute after the first invitation, check that it is final: attestry anchors --server {0}', parameters('publicUrl'))]",
};

export function createMemberTemplate(member: MemberOnAzure): object {
  const { nodes, notary } = member;
  const regions = [...new Set(nodes.map(({ region }) => region))];
  return createArmTemplate({
    parameters: {
      ...memberParameters,
      ...(findApplicationPort(nodes) !== undefined && applicationParameters),
      ...createPlannedRegionParameters(regions),
      ...(notary && createNotaryParameters(notary)),
    },
    // The scripts are variables, since they can be longer than the 24,576 characters that an expression may have.
    variables: {
      firstStart: cloudInitConfig,
      ...Object.fromEntries(nodes.map(({ name, scriptExpression }) => [name, scriptExpression])),
      ...(notary && { notaryScript: formatNotaryScript(notary) }),
    },
    resources: [
      ...createKeyResources(nodes),
      ...regions.flatMap((region, index) => createRegionNetworkResources(region, index, member)),
      ...nodes.flatMap((node, index) => createNodeResources(node, nodes[index - 1])),
      ...createMemberNotaryResources(member),
      ...createAlertResources([...nodes.map(({ name }) => name), ...(notary ? ["notary"] : [])]),
    ],
    outputs: {
      nodes: { type: "array", value: nodes.map(({ name, host }) => ({ name, host })) },
      ...(notary && { ...notaryOutputs, firstAnchor: firstAnchorOutput }),
    },
  });
}

/** @param previousNode Machines are updated one at a time, so that the network keeps running. */
function createNodeResources(node: NodeOnAzure, previousNode: NodeOnAzure | undefined): object[] {
  const dataDiskGib = node.programs.reduce((sum, { resources }) => sum + resources.diskGib, 0);
  return createMachineResources({
    ...node,
    region: plannedRegionOf(node.region),
    subnet: "nodes",
    dnsLabel: node.host.split(".")[0] ?? "",
    identity: nodeIdentityOf(node),
    dataDiskGib: sizeExpressionOf("nodeDiskGib", dataDiskGib),
    backupDiskGib: sizeExpressionOf("backupDiskGib", 4 * dataDiskGib),
    scriptExpression: fillPlaceholders(node.name, {
      ...keyPlaceholdersOf(node),
      ...(findApplicationPort([node]) !== undefined && applicationPlaceholders),
    }),
    secretVariables: { ALERT_WEBHOOK: "alertWebhook" },
    dependsOn: [...keyDependenciesOf(node), ...(previousNode ? [scriptIdOf(previousNode.name)] : [])],
  });
}

function createMemberNotaryResources({ nodes, notary }: MemberOnAzure): object[] {
  if (notary === undefined) return [];
  const peerings = createPeerings(notary.region, notary.distantNodes, [
    ...nodes.map(({ name }) => interfaceIdOf(name)),
    interfaceIdOf("notary"),
    storageIdOf("records"),
    storageIdOf("backups"),
  ]);
  return [...peerings.resources, ...createNotaryResources(notary, plannedRegionOf(notary.region), peerings.ids)];
}

const notaryRangeOf = (rangeNumber: number): string => `10.${rangeNumber}.200.0/28`;

function createRegionNetworkResources(region: string, index: number, member: MemberOnAzure): object[] {
  const name = networkNameOf(region);
  const ranges = [`10.${member.rangeNumber}.${index}.0/24`];
  const subnets: object[] = [
    {
      name: "nodes",
      properties: { addressPrefix: ranges[0], networkSecurityGroup: { id: `[${securityGroupIdOf(name)}]` } },
    },
  ];
  if (member.notary?.region === region) {
    ranges.push(notaryRangeOf(member.rangeNumber));
    subnets.push(createNotarySubnet(notaryRangeOf(member.rangeNumber)));
  }

  const azureRegion = plannedRegionOf(region);
  return [
    createSecurityGroupResource(name, `[${azureRegion.location}]`, listFirewallRules(region, member)),
    createNetworkResource(azureRegion, ranges, subnets, name),
  ];
}

/**
 * Other members' addresses are not known before they deploy, so the firewall rules allow any source address. The node
 * programs themselves decide which peers to accept. Add a new rule last, so that existing rules keep their priorities.
 */
function listFirewallRules(region: string, { rangeNumber, nodes, notary }: MemberOnAzure): FirewallRule[] {
  const publicPorts = new Set(
    nodes.flatMap(({ programs }) => programs.flatMap(publicPortsOf)).map((port) => port.number),
  );
  const rules = [...publicPorts].map(
    (port): FirewallRule => ({ name: `members-${port}`, sourceAddress: "Internet", port }),
  );
  const denyOthers = (port: number): FirewallRule => ({
    name: "others",
    sourceAddress: "VirtualNetwork",
    port,
    access: "Deny",
  });
  const admitNotary = (port: number): FirewallRule[] => [
    { name: "notary", sourceAddress: notaryRangeOf(rangeNumber), port },
    denyOthers(port),
  ];

  if (notary?.region === region) rules.push(...admitNotary(notary.ledgerAccess.port));
  rules.push(operatorRule);
  if (notary?.distantNodes.some((node) => node.region === region)) rules.push(...admitNotary(notary.ledgerAccess.port));

  const applicationPort = findApplicationPort(nodes);
  if (applicationPort === undefined) return rules;
  if (notary === undefined) rules.push(denyOthers(applicationPort));
  return [...rules, createApplicationRule(applicationPort)];
}
