/**
 * The Azure resources that run Attestry itself, alone or beside a member's nodes: a machine with notary and portal, its database
 * (Azure SQL or PostgreSQL), Blob Storage for records and backups, and a Key Vault of its own with the records' key and the
 * notary's secrets. It works in every Azure cloud.
 */

import {
  apiVersions,
  builtInRoleIds,
  clientIdOf,
  createIdentityResource,
  createKeptSecretResource,
  createRoleResource,
  createSecretResource,
  createSecurityGroupResource,
  createVaultResource,
  fillPlaceholders,
  operatorRule,
  publicAddressIdOf,
  resourceIdOf,
  sizeExpressionOf,
  vaultIdOf,
  vaultUriOf,
} from "./arm-resources.ts";
import { createPullRoleResource, registryHostExpression } from "./notary-image.ts";
import { type NotaryOnAzure, placeholders } from "./notary-machine.ts";
import { addressExpressionsOf } from "./notary-nodes.ts";
import {
  createDatabaseResources,
  createStorageResources,
  databaseIds,
  databaseUrlExpression,
  postgresId,
  storageIdOf,
} from "./notary-storage.ts";
import { listNoticeSecrets } from "./notice-secrets.ts";
import type { AzureRegion } from "./region-parameters.ts";
import { createMachineResources } from "./virtual-machine.ts";

const notaryNameExpression = "parameters('notaryName')";
const blobEndpointOf = (account: Parameters<typeof storageIdOf>[0]): string =>
  `reference(${storageIdOf(account)}, '${apiVersions.storage}').primaryEndpoints.blob`;

export const createNotarySubnet = (range: string): object => ({
  name: "notary",
  properties: { addressPrefix: range, serviceEndpoints: [{ service: "Microsoft.Storage" }] },
});

export const notaryOutputs: Readonly<Record<string, object>> = {
  address: { type: "string", value: "[parameters('publicUrl')]" },
  pointItTo: {
    type: "string",
    value: `[reference(${publicAddressIdOf("notary")}, '${apiVersions.network}').ipAddress]`,
  },
  firstAdministrator: {
    type: "string",
    value:
      'For their link, open the virtual machine "notary", then Run command, RunShellScript, and run: attestry staff invite "THEIR NAME" --role administrator',
  },
};

/** @param dependsOn the ids of further resources that must exist before the notary starts */
export function createNotaryResources(
  notary: NotaryOnAzure,
  region: AzureRegion,
  dependsOn: readonly string[] = [],
): object[] {
  const { ledgerAccess, distantNodes = [] } = notary;
  const location = `[${region.location}]`;
  const scriptExpression = fillPlaceholders("notaryScript", {
    ...addressExpressionsOf(distantNodes),
    [placeholders.image]: "parameters('notaryImage')",
    [placeholders.registry]: registryHostExpression,
    [placeholders.manager]: "environment().resourceManager",
    ...(ledgerAccess?.contractFile !== undefined && { [placeholders.contract]: "parameters('contract')" }),
    [placeholders.vault]: vaultUriOf(notaryNameExpression),
    [placeholders.identity]: clientIdOf("notary"),
    [placeholders.blobs]: blobEndpointOf("records"),
    [placeholders.backups]: `concat(${blobEndpointOf("backups")}, parameters('backupContainer'))`,
    [placeholders.databaseName]: "parameters('databaseName')",
    [placeholders.restore]: "parameters('restore')",
    [placeholders.deployedAt]: "parameters('deployedAt')",
    [placeholders.publicUrl]: "parameters('publicUrl')",
    [placeholders.login]: "environment().authentication.loginEndpoint",
    [placeholders.tenant]: "subscription().tenantId",
    [placeholders.application]: "parameters('entraApplication')",
  });
  const names = {
    name: "notary",
    subnet: "notary",
    securityGroup: "notary",
    identity: "notary",
    dnsLabel: `[${notaryNameExpression}]`,
  };
  return [
    createIdentityResource("notary", location),
    createPullRoleResource(),
    ...createVaultResources(notary, location),
    ...createStorageResources(region, "records"),
    ...createStorageResources(region, "backups"),
    ...createDatabaseResources(region),
    createSecurityGroupResource("notary", location, [
      { name: "portal", sourceAddress: "Internet", port: 443 },
      operatorRule,
    ]),
    ...createMachineResources({
      ...names,
      region,
      dataDiskGib: sizeExpressionOf("notaryDiskGib", 64),
      scriptExpression,
      secretVariables: { PACKAGE_URL: "packageUrl", RESTORE_OPTIONS: "restoreOptions", START_OPTIONS: "startOptions" },
      dependsOn: [
        ...["database", ...Object.keys(parameterBySecretOf(notary))].map((name) =>
          resourceIdOf("Microsoft.KeyVault/vaults/secrets", notaryNameExpression, name),
        ),
        resourceIdOf("Microsoft.KeyVault/vaults/keys", notaryNameExpression, "records"),
        storageIdOf("records"),
        storageIdOf("backups"),
        ...databaseIds,
        ...dependsOn,
      ],
    }),
  ];
}

function parameterBySecretOf({ ledgerAccess, officeSettings }: NotaryOnAzure): Record<string, string> {
  return {
    passphrase: "passphrase",
    tls: "tlsCertificate",
    entra: "entraSecret",
    alerts: "alertWebhook",
    ...Object.fromEntries(listNoticeSecrets(officeSettings).map(({ vaultName, parameter }) => [vaultName, parameter])),
    ...(ledgerAccess && { account: "accountKey" }),
  };
}

function createVaultResources(notary: NotaryOnAzure, location: string): object[] {
  return [
    createVaultResource(notaryNameExpression, location),
    {
      type: "Microsoft.KeyVault/vaults/keys",
      apiVersion: apiVersions.vault,
      name: `[format('{0}/records', ${notaryNameExpression})]`,
      dependsOn: [`[${vaultIdOf(notaryNameExpression)}]`],
      properties: { kty: "RSA", keySize: 3072, keyOps: ["wrapKey", "unwrapKey"] },
    },
    {
      condition: "[or(equals(parameters('database'), 'azure-sql'), not(empty(parameters('databasePassword'))))]",
      ...createSecretResource(notaryNameExpression, "database", databaseUrlExpression, [postgresId]),
    },
    ...Object.entries(parameterBySecretOf(notary)).map(([name, parameter]) =>
      createKeptSecretResource(notaryNameExpression, name, parameter),
    ),
    createRoleResource("notary", builtInRoleIds.secrets, vaultIdOf(notaryNameExpression)),
    createRoleResource("notary", builtInRoleIds.keys, vaultIdOf(notaryNameExpression)),
  ];
}
