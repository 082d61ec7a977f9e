/**
 * An Azure Resource Manager template for one member's nodes, in Azure Government or the public cloud. Each node gets a
 * virtual machine with its own disk and a fixed DNS name for the other members. Its key is in the member's Key Vault.
 */
import type { KeyFile } from "../deployment.ts";
import { type Machine, publicPortsOf } from "../machines.ts";
import {
  builtInRoleIds,
  clientIdOf,
  createArmTemplate,
  createIdentityResource,
  createNetworkResource,
  createRoleResource,
  createSecretResource,
  createSecurityGroupResource,
  createVaultResource,
  type FirewallRule,
  fillPlaceholders,
  identityIdOf,
  interfaceIdOf,
  networkNameOf,
  operatorRule,
  resourceIdOf,
  securityGroupIdOf,
  vaultIdOf,
  vaultUriOf,
} from "./arm-resources.ts";
import { alertParameters, createAlertResources } from "./azure-alerts.ts";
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
  identityPlaceholder,
  machineSizes,
  scriptIdOf,
  vaultPlaceholder,
} from "./virtual-machine.ts";

export interface MemberOnAzure {
  /** The member's number, which determines its address ranges. */
  readonly rangeNumber: number;
  readonly nodes: readonly (Machine & {
    readonly scriptExpression: string;
    readonly privateAddress: string | undefined;
  })[];
  readonly keys: readonly KeyFile[];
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
  ...alertParameters,
  nodeKeys: {
    type: "secureObject",
    metadata: { description: "The nodes' private keys, as keys.sh prints them. They go into the key vault." },
  },
};

const vaultNameExpression = "parameters('vaultName')";

/** The identity that all nodes had in earlier templates. Only the machines of `earlierMachines` still use it. */
const sharedIdentity = "ledger-nodes";
const isEarlierMachineExpression = (name: string): string => `contains(parameters('earlierMachines'), '${name}')`;

const secretIdOf = (name: string): string =>
  resourceIdOf("Microsoft.KeyVault/vaults/secrets", vaultNameExpression, name);

/** A node's identity may read that node's keys, and no others. */
function createKeyAccessResources(identity: string, { programs }: Machine): object[] {
  const names = new Set(programs.flatMap(({ keys }) => keys.map(({ name }) => name)));
  return [
    createIdentityResource(identity, "[parameters('location')]"),
    ...[...names].map((name) => createRoleResource(identity, builtInRoleIds.secrets, secretIdOf(name))),
  ];
}

/**
 * The shared identity is always created, since Azure evaluates a reference to it even in a resource whose condition is
 * false.
 */
function createSharedAccessResources(): object[] {
  const role = createRoleResource(
    sharedIdentity,
    builtInRoleIds.secrets,
    vaultIdOf(vaultNameExpression),
    `guid(${vaultIdOf(vaultNameExpression)}, '${sharedIdentity}')`,
  );
  return [
    createIdentityResource(sharedIdentity, "[parameters('location')]"),
    { condition: "[not(empty(parameters('earlierMachines')))]", ...role },
  ];
}

export function createMemberTemplate(member: MemberOnAzure): object {
  const { nodes, keys, notary } = member;
  const regions = [...new Set(nodes.map(({ region }) => region))];
  const secrets = keys.map(({ name }) => secretIdOf(name));
  const machines = nodes.flatMap((node, index) => {
    const previousNode = nodes[index - 1]; // one machine at a time, so that the network keeps running
    const dataDiskGib = node.programs.reduce((sum, { resources }) => sum + resources.diskGib, 0);
    const identity = `node-${node.name}`;
    const clientId = `if(${isEarlierMachineExpression(node.name)}, ${clientIdOf(sharedIdentity)}, ${clientIdOf(identity)})`;
    const machine = createMachineResources({
      ...node,
      region: plannedRegionOf(node.region),
      subnet: "nodes",
      dnsLabel: node.host.split(".")[0] ?? "",
      identity,
      dataDiskGib,
      backupDiskGib: 4 * dataDiskGib,
      scriptExpression: fillPlaceholders(node.name, {
        [vaultPlaceholder]: vaultUriOf(vaultNameExpression),
        [identityPlaceholder]: clientId,
      }),
      secretVariables: { ALERT_WEBHOOK: "alertWebhook" },
      dependsOn: [
        ...[identity, sharedIdentity].map(identityIdOf),
        ...(previousNode === undefined
          ? [vaultIdOf(vaultNameExpression), ...secrets]
          : [scriptIdOf(previousNode.name)]),
      ],
    });
    return [...createKeyAccessResources(identity, node), ...machine];
  });
  return createArmTemplate({
    parameters: {
      ...memberParameters,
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
      createVaultResource(vaultNameExpression, "[parameters('location')]"),
      ...keys.map(({ name }) => createSecretResource(vaultNameExpression, name, `[parameters('nodeKeys')['${name}']]`)),
      ...createSharedAccessResources(),
      ...regions.flatMap((region, index) => createRegionNetworkResources(region, index, member)),
      ...machines,
      ...createMemberNotaryResources(member),
      ...createAlertResources([...nodes.map(({ name }) => name), ...(notary ? ["notary"] : [])]),
    ],
    outputs: {
      nodes: { type: "array", value: nodes.map(({ name, host }) => ({ name, host })) },
      ...(notary && notaryOutputs),
    },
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

/**
 * Other members' addresses are not known before they deploy, so the firewall rules allow any source address. The node
 * programs themselves decide which peers to accept.
 */
function createRegionNetworkResources(
  region: string,
  index: number,
  { rangeNumber, nodes, notary }: MemberOnAzure,
): object[] {
  const name = networkNameOf(region);
  const publicPorts = new Set(
    nodes.flatMap(({ programs }) => programs.flatMap(publicPortsOf)).map((port) => port.number),
  );
  const rules = [...publicPorts].map(
    (port): FirewallRule => ({ name: `members-${port}`, sourceAddress: "Internet", port }),
  );
  const ranges = [`10.${rangeNumber}.${index}.0/24`];
  const subnets: object[] = [
    {
      name: "nodes",
      properties: { addressPrefix: ranges[0], networkSecurityGroup: { id: `[${securityGroupIdOf(name)}]` } },
    },
  ];
  const notaryRange = `10.${rangeNumber}.200.0/28`;
  const createNotaryRules = (port: number): FirewallRule[] => [
    { name: "notary", sourceAddress: notaryRange, port },
    { name: "others", sourceAddress: "VirtualNetwork", port, access: "Deny" },
  ];
  if (notary?.region === region) {
    ranges.push(notaryRange);
    subnets.push(createNotarySubnet(notaryRange));
    rules.push(...createNotaryRules(notary.ledgerAccess.port));
  }
  rules.push(operatorRule);
  // These come last, so that the rules of existing deployments keep their priorities.
  if (notary?.distantNodes.some((node) => node.region === region))
    rules.push(...createNotaryRules(notary.ledgerAccess.port));
  const azureRegion = plannedRegionOf(region);
  return [
    createSecurityGroupResource(name, `[${azureRegion.location}]`, rules),
    createNetworkResource(azureRegion, ranges, subnets, name),
  ];
}
