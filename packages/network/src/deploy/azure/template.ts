/**
 * An Azure Resource Manager template for one member's nodes, in Azure Government or the public cloud. Each node gets a
 * virtual machine with its own disk and a fixed DNS name for the other members. Its key is in the member's Key Vault.
 */
import type { Key, NotaryAccess } from "../deployment.ts";
import { type Machine, openPorts } from "../machines.ts";
import { firstStart, identityMark, machineResources, scriptId, vaultMark } from "./machine.ts";
import { notaryParameters, notaryResources } from "./notary.ts";
import { notaryScript } from "./notary-machine.ts";
import {
  api,
  clientOf,
  filled,
  groupId,
  groupResource,
  identityId,
  identityResource,
  idOf,
  operatorRule,
  type Rule,
  roleResource,
  roles,
  secretResource,
  vaultId,
  vaultResource,
  vaultUri,
} from "./resources.ts";

export interface MemberOnAzure {
  /** The member's number, which determines its address ranges. */
  readonly number: number;
  readonly nodes: readonly (Machine & { readonly script: string; readonly privateAddress: string | undefined })[];
  readonly keys: readonly Key[];
  /** If set, a notary with its portal and storage is deployed too. It runs in the first node's region. */
  readonly notary: NotaryAccess | undefined;
}

const parameters = {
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
  adminUsername: { type: "string", metadata: { description: "Who may sign in to the machines." } },
  adminPublicKey: { type: "string", metadata: { description: "That person's public SSH key." } },
  operatorAddress: {
    type: "string",
    defaultValue: "",
    metadata: { description: "The public IP address or range from which that person may use SSH. Empty: none." },
  },
  vmSize: {
    type: "string",
    defaultValue: "Standard_D4s_v5",
    metadata: { description: "Size of each machine. A node needs 8 GiB of memory and an SSD." },
  },
  earlierMachines: {
    type: "array",
    defaultValue: [],
    metadata: {
      description:
        "Names of machines whose customData Azure refuses to change. They are kept, with their disks, and get the new settings.",
    },
  },
  nodeKeys: {
    type: "secureObject",
    metadata: { description: "The nodes' private keys, as keys.sh prints them. They go into the key vault." },
  },
};

const vault = "parameters('vaultName')";

/** The identity that all nodes had in earlier templates. Only the machines of `earlierMachines` still use it. */
const sharedIdentity = "ledger-nodes";
const isEarlier = (name: string): string => `contains(parameters('earlierMachines'), '${name}')`;

const secretId = (name: string): string => idOf("Microsoft.KeyVault/vaults/secrets", vault, name);

/** A node's identity may read that node's keys, and no others. */
function accessOf(identity: string, { programs }: Machine): object[] {
  const names = new Set(programs.flatMap(({ keys }) => keys.map(({ name }) => name)));
  return [
    identityResource(identity, "[parameters('location')]"),
    ...[...names].map((name) => roleResource(identity, roles.secrets, secretId(name))),
  ];
}

/**
 * The shared identity is always created, since Azure evaluates a reference to it even in a resource whose condition is
 * false.
 */
function sharedAccess(): object[] {
  const role = roleResource(
    sharedIdentity,
    roles.secrets,
    vaultId(vault),
    `guid(${vaultId(vault)}, '${sharedIdentity}')`,
  );
  return [
    identityResource(sharedIdentity, "[parameters('location')]"),
    { condition: "[not(empty(parameters('earlierMachines')))]", ...role },
  ];
}

export function makeTemplate(member: MemberOnAzure): object {
  const { nodes, keys, notary } = member;
  const regions = [...new Set(nodes.map(({ region }) => region))];
  const secrets = keys.map(({ name }) => secretId(name));
  const machines = nodes.flatMap((node, at) => {
    const before = nodes[at - 1]; // one machine at a time, so that the network keeps running
    const disk = node.programs.reduce((sum, { needs }) => sum + needs.disk, 0);
    const identity = `node-${node.name}`;
    const client = `if(${isEarlier(node.name)}, ${clientOf(sharedIdentity)}, ${clientOf(identity)})`;
    const machine = machineResources({
      ...node,
      subnet: "nodes",
      label: node.host.split(".")[0] ?? "",
      identity,
      disk,
      backupDisk: 4 * disk,
      script: filled(node.name, { [vaultMark]: vaultUri(vault), [identityMark]: client }),
      after: [
        ...[identity, sharedIdentity].map(identityId),
        ...(before === undefined ? [vaultId(vault), ...secrets] : [scriptId(before.name)]),
      ],
    });
    return [...accessOf(identity, node), ...machine];
  });
  return {
    $schema: "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#",
    contentVersion: "1.0.0.0",
    parameters: { ...parameters, ...(notary && notaryParameters(regions[0] ?? "", notary)) },
    // The scripts are variables, since they can be longer than the 24,576 characters that an expression may have.
    variables: {
      firstStart,
      ...Object.fromEntries(nodes.map(({ name, script }) => [name, script])),
      ...(notary && { notaryScript: notaryScript(notary) }),
    },
    resources: [
      vaultResource(vault, "[parameters('location')]"),
      ...keys.map(({ name }) => secretResource(vault, name, `[parameters('nodeKeys')['${name}']]`)),
      ...sharedAccess(),
      ...regions.flatMap((region, at) => networkIn(region, at, member)),
      ...machines,
      ...(notary === undefined ? [] : notaryResources(regions[0] ?? "", notary)),
    ],
    outputs: { nodes: { type: "array", value: nodes.map(({ name, host }) => ({ name, host })) } },
  };
}

/**
 * Other members' addresses are not known before they deploy, so the firewall rules allow any source address. The node
 * programs themselves decide which peers to accept.
 */
function networkIn(region: string, at: number, { number, nodes, notary }: MemberOnAzure): object[] {
  const name = `ledger-${region}`;
  const open = new Set(nodes.flatMap(({ programs }) => programs.flatMap(openPorts)).map((one) => one.number));
  const rules = [...open].map((port): Rule => ({ name: `members-${port}`, from: "Internet", port }));
  const ranges = [`10.${number}.${at}.0/24`];
  const subnets: object[] = [
    { name: "nodes", properties: { addressPrefix: ranges[0], networkSecurityGroup: { id: `[${groupId(name)}]` } } },
  ];
  if (at === 0 && notary !== undefined) {
    const [from, { port }] = [`10.${number}.200.0/28`, notary];
    ranges.push(from);
    subnets.push({
      name: "notary",
      properties: { addressPrefix: from, serviceEndpoints: [{ service: "Microsoft.Storage" }] },
    });
    rules.push({ name: "notary", from, port }, { name: "others", from: "VirtualNetwork", port, access: "Deny" });
  }
  return [
    groupResource(name, region, [...rules, operatorRule]),
    {
      type: "Microsoft.Network/virtualNetworks",
      apiVersion: api.network,
      name,
      location: region,
      dependsOn: [`[${groupId(name)}]`],
      properties: { addressSpace: { addressPrefixes: ranges }, subnets },
    },
  ];
}
