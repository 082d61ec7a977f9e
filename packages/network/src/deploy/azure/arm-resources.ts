/**
 * The template parts that the nodes and the notary share. Resource ids are template expressions without the enclosing
 * `[…]`.
 */

import type { AzureRegion } from "./region-parameters.ts";

/**
 * The oldest API versions that Microsoft's checks still accept, because Azure Government gets new versions late. It is
 * known to have that of storage (github.com/hashicorp/terraform-provider-azurerm/issues/32402).
 */
export const apiVersions = {
  network: "2025-01-01",
  machine: "2025-04-01",
  identity: "2024-11-30",
  vault: "2026-02-01",
  role: "2022-04-01",
  storage: "2025-01-01",
  sql: "2025-01-01",
  postgres: "2025-08-01",
  deployment: "2022-09-01",
  receiver: "2023-01-01",
  alert: "2018-03-01",
} as const;

/** Built-in roles: read secrets; wrap and unwrap with keys; read and write blobs; pull images. */
export const builtInRoleIds = {
  secrets: "4633458b-17de-408a-b874-0445c86b69e6",
  keys: "12338af0-0e69-4776-bea7-57ae8d297424",
  blobs: "ba92f5b4-2d11-453d-a403-e96b0029c9fe",
  pull: "7f951dda-4ed3-4680-a7ca-43fe172d538d",
} as const;

export function createArmTemplate(sections: object): object {
  const $schema = "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#";
  return { $schema, contentVersion: "1.0.0.0", ...sections };
}

/** @param names Literal names, or expressions. */
export const resourceIdOf = (type: string, ...names: readonly string[]): string =>
  `resourceId('${type}', ${names.map((name) => (name.endsWith(")") ? name : `'${name}'`)).join(", ")})`;

export const identityIdOf = (name: string): string =>
  resourceIdOf("Microsoft.ManagedIdentity/userAssignedIdentities", name);
export const publicAddressIdOf = (name: string): string => resourceIdOf("Microsoft.Network/publicIPAddresses", name);
export const vaultIdOf = (name: string): string => resourceIdOf("Microsoft.KeyVault/vaults", name);
export const securityGroupIdOf = (name: string): string =>
  resourceIdOf("Microsoft.Network/networkSecurityGroups", name);
export const interfaceIdOf = (machine: string): string => resourceIdOf("Microsoft.Network/networkInterfaces", machine);
export const networkNameOf = (region: string): string => `ledger-${region}`;
export const networkIdOf = (region: string): string =>
  resourceIdOf("Microsoft.Network/virtualNetworks", networkNameOf(region));
export const subnetIdOf = (region: string, name: string): string =>
  resourceIdOf("Microsoft.Network/virtualNetworks/subnets", networkNameOf(region), name);

export const clientIdOf = (identity: string): string =>
  `reference(${identityIdOf(identity)}, '${apiVersions.identity}').clientId`;
export const vaultUriOf = (name: string): string => `reference(${vaultIdOf(name)}, '${apiVersions.vault}').vaultUri`;

/** A secret for a parameter that may be left empty. */
export const parameterOrNone = (parameter: string): string =>
  `[if(empty(parameters('${parameter}')), 'none', parameters('${parameter}'))]`;

/**
 * A size that the operator raises after enlarging the storage, since Azure refuses a deployment with the former size.
 * @param storage for example "the notary's data disk"
 */
export const createSizeParameter = (storage: string): object => ({
  type: "int",
  defaultValue: 0,
  minValue: 0,
  metadata: { description: `The size of ${storage}, in GiB. It can only grow. 0: the default size.` },
});
export const sizeExpressionOf = (parameter: string, defaultGib: number): string =>
  `[max(${defaultGib}, parameters('${parameter}'))]`;

/** A template variable, with its placeholders replaced by expressions. */
export function fillPlaceholders(variable: string, values: Readonly<Record<string, string>>): string {
  return Object.entries(values).reduce(
    (text, [placeholder, value]) => `replace(${text}, '${placeholder}', ${value})`,
    `variables('${variable}')`,
  );
}

export function createNetworkResource(
  region: AzureRegion,
  ranges: readonly string[],
  subnets: readonly object[],
  group?: string,
): object {
  return {
    type: "Microsoft.Network/virtualNetworks",
    apiVersion: apiVersions.network,
    name: networkNameOf(region.name),
    location: `[${region.location}]`,
    dependsOn: group === undefined ? [] : [`[${securityGroupIdOf(group)}]`],
    properties: { addressSpace: { addressPrefixes: ranges }, subnets },
  };
}

export function createIdentityResource(name: string, location: string): object {
  return {
    type: "Microsoft.ManagedIdentity/userAssignedIdentities",
    apiVersion: apiVersions.identity,
    name,
    location,
    properties: {},
  };
}

export function createVaultResource(name: string, location: string): object {
  return {
    type: "Microsoft.KeyVault/vaults",
    apiVersion: apiVersions.vault,
    name: `[${name}]`,
    location,
    properties: {
      tenantId: "[subscription().tenantId]",
      sku: { family: "A", name: "standard" },
      enableRbacAuthorization: true,
      enableSoftDelete: true,
      enablePurgeProtection: true,
    },
  };
}

export function createSecretResource(
  vault: string,
  name: string,
  value: string,
  dependsOn: readonly string[] = [],
): object {
  return {
    type: "Microsoft.KeyVault/vaults/secrets",
    apiVersion: apiVersions.vault,
    name: `[format('{0}/${name}', ${vault})]`,
    dependsOn: [vaultIdOf(vault), ...dependsOn].map((id) => `[${id}]`),
    properties: { value },
  };
}

/** A secret that a deployment writes only if its parameter is given, so that later deployments need not repeat it. */
export function createKeptSecretResource(vault: string, name: string, parameter: string): object {
  return {
    condition: `[not(empty(parameters('${parameter}')))]`,
    ...createSecretResource(vault, name, `[parameters('${parameter}')]`),
  };
}

/** @param name Must not change: Azure refuses the same role assignment under a second name. */
export function createRoleResource(
  identity: string,
  role: string,
  scope: string,
  name = `guid(${scope}, '${identity}', '${role}')`,
): object {
  return {
    type: "Microsoft.Authorization/roleAssignments",
    apiVersion: apiVersions.role,
    name: `[${name}]`,
    scope: `[${scope}]`,
    dependsOn: [`[${scope}]`, `[${identityIdOf(identity)}]`],
    properties: {
      principalId: `[reference(${identityIdOf(identity)}, '${apiVersions.identity}').principalId]`,
      principalType: "ServicePrincipal",
      roleDefinitionId: `[subscriptionResourceId('Microsoft.Authorization/roleDefinitions', '${role}')]`,
    },
  };
}

export interface FirewallRule {
  readonly name: string;
  /** An address, a range or a service tag; or `listExpression` for several addresses and ranges. */
  readonly sourceAddress: string | { readonly listExpression: string };
  readonly port: number;
  /** Rules with lower numbers apply first. Default: 100, 110 and so on, in the list's order. */
  readonly priority?: number;
  /** "Deny", or an expression. Default: "Allow" */
  readonly access?: string;
}

/** SSH is closed to the internet, except from the operator's address if the deployment names one. */
export const operatorRule: FirewallRule = {
  name: "operator",
  sourceAddress: "[if(empty(parameters('operatorAddress')), 'Internet', parameters('operatorAddress'))]",
  port: 22,
  access: "[if(empty(parameters('operatorAddress')), 'Deny', 'Allow')]",
};

/** A network security group. The first matching rule applies. */
export function createSecurityGroupResource(name: string, location: string, rules: readonly FirewallRule[]): object {
  const securityRules = rules.map((rule, index) => ({
    name: rule.name,
    properties: {
      priority: rule.priority ?? 100 + 10 * index,
      direction: "Inbound",
      access: rule.access ?? "Allow",
      protocol: "Tcp",
      ...(typeof rule.sourceAddress === "string"
        ? { sourceAddressPrefix: rule.sourceAddress }
        : { sourceAddressPrefixes: rule.sourceAddress.listExpression }),
      sourcePortRange: "*",
      destinationAddressPrefix: "*",
      destinationPortRange: String(rule.port),
    },
  }));
  return {
    type: "Microsoft.Network/networkSecurityGroups",
    apiVersion: apiVersions.network,
    name,
    location,
    properties: { securityRules },
  };
}
