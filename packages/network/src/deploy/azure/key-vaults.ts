/**
 * The key vaults of a member's nodes. A node fetches its keys at each start, from the vault in its own region, so the
 * node can restart while another region is lost. The vault `vaultName` has a second copy of all keys.
 */
import type { Machine } from "../machines.ts";
import {
  builtInRoleIds,
  clientIdOf,
  createIdentityResource,
  createRoleResource,
  createSecretResource,
  createVaultResource,
  identityIdOf,
  resourceIdOf,
  vaultIdOf,
  vaultUriOf,
} from "./arm-resources.ts";
import { plannedRegionOf } from "./region-parameters.ts";
import { identityPlaceholder, vaultPlaceholder } from "./virtual-machine.ts";

const mainVault = "parameters('vaultName')";
const mainLocation = "[parameters('location')]";
const regionalVaultOf = (region: string): string =>
  `concat('ledger', uniqueString(concat(resourceGroup().id, ${mainVault}, '${region}')))`;

/** The identity that all nodes had in earlier templates. Only the machines of `earlierMachines` still use it. */
const sharedIdentity = "ledger-nodes";
export const nodeIdentityOf = ({ name }: Machine): string => `node-${name}`;

const keyNamesOf = (nodes: readonly Machine[]): string[] => [
  ...new Set(nodes.flatMap(({ programs }) => programs.flatMap(({ keys }) => keys.map(({ name }) => name)))),
];
const secretIdsOf = (node: Machine): string[] =>
  [mainVault, regionalVaultOf(node.region)].flatMap((vault) =>
    keyNamesOf([node]).map((name) => resourceIdOf("Microsoft.KeyVault/vaults/secrets", vault, name)),
  );

/** The vaults, the keys, and an identity for each node. That identity may read the node's keys, and no others. */
export function createKeyResources(nodes: readonly Machine[]): object[] {
  const regionalVaults = [...Map.groupBy(nodes, ({ region }) => region)].flatMap(([region, regionNodes]) =>
    createVaultWithKeys(regionalVaultOf(region), `[${plannedRegionOf(region).location}]`, regionNodes),
  );
  const identities = nodes.flatMap((node) => [
    createIdentityResource(nodeIdentityOf(node), mainLocation),
    ...secretIdsOf(node).map((secret) => createRoleResource(nodeIdentityOf(node), builtInRoleIds.secrets, secret)),
  ]);
  return [
    ...createVaultWithKeys(mainVault, mainLocation, nodes),
    ...regionalVaults,
    ...createSharedAccessResources(),
    ...identities,
  ];
}

const createVaultWithKeys = (vault: string, location: string, nodes: readonly Machine[]): object[] => [
  createVaultResource(vault, location),
  ...keyNamesOf(nodes).map((name) => createSecretResource(vault, name, `[parameters('nodeKeys')['${name}']]`)),
];

/**
 * The shared identity is always created, since Azure evaluates a reference to it even in a resource whose condition is
 * false.
 */
function createSharedAccessResources(): object[] {
  const vault = vaultIdOf(mainVault);
  const role = createRoleResource(sharedIdentity, builtInRoleIds.secrets, vault, `guid(${vault}, '${sharedIdentity}')`);
  return [
    createIdentityResource(sharedIdentity, mainLocation),
    { condition: "[not(empty(parameters('earlierMachines')))]", ...role },
  ];
}

/** The resources that must exist before a node's script runs. */
export const keyDependenciesOf = (node: Machine): string[] => [
  ...[nodeIdentityOf(node), sharedIdentity].map(identityIdOf),
  ...[mainVault, regionalVaultOf(node.region)].map(vaultIdOf),
  ...secretIdsOf(node),
];

/** The expressions that tell a node's script where the keys are, by placeholder. */
export function keyPlaceholdersOf(node: Machine): Record<string, string> {
  const isEarlierMachine = `contains(parameters('earlierMachines'), '${node.name}')`;
  return {
    [vaultPlaceholder]: `if(${isEarlierMachine}, ${vaultUriOf(mainVault)}, ${vaultUriOf(regionalVaultOf(node.region))})`,
    [identityPlaceholder]: `if(${isEarlierMachine}, ${clientIdOf(sharedIdentity)}, ${clientIdOf(nodeIdentityOf(node))})`,
  };
}
