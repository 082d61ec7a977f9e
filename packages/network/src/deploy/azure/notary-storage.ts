/** The notary's storage: its database (Azure SQL or PostgreSQL), and Blob Storage for records and backups. */
import {
  apiVersions,
  builtInRoleIds,
  clientIdOf,
  createRoleResource,
  identityIdOf,
  networkIdOf,
  publicAddressIdOf,
  resourceIdOf,
  sizeExpressionOf,
  subnetIdOf,
} from "./arm-resources.ts";
import { isGovernment } from "./azure-regions.ts";
import type { AzureRegion } from "./region-parameters.ts";

const notaryNameExpression = "parameters('notaryName')";
const sqlId = resourceIdOf("Microsoft.Sql/servers", notaryNameExpression);
/** The endings of the storage accounts' names. */
const accountSuffixes = { records: "", backups: "bak" } as const;
const accountOf = (container: keyof typeof accountSuffixes): string =>
  container === "records" ? notaryNameExpression : `concat(${notaryNameExpression}, '${accountSuffixes[container]}')`;
export const storageIdOf = (container: keyof typeof accountSuffixes): string =>
  resourceIdOf("Microsoft.Storage/storageAccounts", accountOf(container));
export const postgresId: string = resourceIdOf("Microsoft.DBforPostgreSQL/flexibleServers", notaryNameExpression);
const sqlCondition = "[equals(parameters('database'), 'azure-sql')]";
const postgresCondition = "[equals(parameters('database'), 'postgresql')]";

const databaseNameExpression = "parameters('databaseName')";
const databaseResourceName = `[format('{0}/{1}', ${notaryNameExpression}, ${databaseNameExpression})]`;

/** What must exist before the notary starts. Azure ignores those of the other kind of database. */
export const databaseIds: readonly string[] = [
  "Microsoft.Sql/servers",
  "Microsoft.DBforPostgreSQL/flexibleServers",
].flatMap((server) => [
  resourceIdOf(`${server}/databases`, notaryNameExpression, databaseNameExpression),
  resourceIdOf(`${server}/firewallRules`, notaryNameExpression, "notary"),
]);

/** The machine puts `databaseName` in place of the last part. */
export const databaseUrlExpression: string =
  `[if(equals(parameters('database'), 'azure-sql'), format('sqlserver://{0}{1}/attestry', ${notaryNameExpression}, environment().suffixes.sqlServerHostname), ` +
  `format('postgres://{0}:{1}@{2}/attestry', uriComponent(parameters('databaseAdministrator')), uriComponent(parameters('databasePassword')), reference(${postgresId}, '${apiVersions.postgres}').fullyQualifiedDomainName))]`;

/** The public regions without availability zones, by Microsoft's "List of Azure regions" of September 2025. */
const regionsWithoutZones =
  `australiacentral australiacentral2 australiasoutheast brazilsoutheast canadaeast francesouth
  germanynorth koreasouth northcentralus norwaywest southafricawest southindia switzerlandwest uaecentral ukwest
  westcentralus westindia westus`.split(/\s+/);

/**
 * Regions without zones use geo-redundant storage, with the copy in the paired region. In Azure Government only Virginia
 * is known to have zone-redundant storage.
 */
export function storageRedundancyOf(region: string): string {
  const hasZones = isGovernment(region) ? region === "usgovvirginia" : !regionsWithoutZones.includes(region);
  return hasZones ? "Standard_ZRS" : "Standard_GRS";
}

/**
 * Blob Storage, reachable only from the notary's subnet. Records are not versioned, so that an erasure is final.
 * Backups have a copy in the paired region, and can be undeleted.
 */
export function createStorageResources(region: AzureRegion, container: keyof typeof accountSuffixes): object[] {
  const account = accountOf(container);
  const id = storageIdOf(container);
  const isBackups = container === "backups";
  const childFields = { apiVersion: apiVersions.storage, dependsOn: [`[${id}]`] };
  return [
    {
      type: "Microsoft.Storage/storageAccounts",
      apiVersion: apiVersions.storage,
      name: `[${account}]`,
      location: `[${region.location}]`,
      kind: "StorageV2",
      sku: { name: isBackups ? "Standard_GRS" : "[parameters('storageRedundancy')]" },
      dependsOn: [`[${networkIdOf(region.name)}]`],
      properties: {
        minimumTlsVersion: "TLS1_2",
        supportsHttpsTrafficOnly: true,
        allowBlobPublicAccess: false,
        allowSharedKeyAccess: false,
        networkAcls: {
          defaultAction: "Deny",
          bypass: "None",
          virtualNetworkRules: [{ id: `[${subnetIdOf(region.name, "notary")}]`, action: "Allow" }],
        },
      },
    },
    {
      type: "Microsoft.Storage/storageAccounts/blobServices",
      name: `[format('{0}/default', ${account})]`,
      ...childFields,
      properties: {
        isVersioningEnabled: false,
        deleteRetentionPolicy: isBackups ? { enabled: true, days: 14 } : { enabled: false },
      },
    },
    {
      type: "Microsoft.Storage/storageAccounts/blobServices/containers",
      name: `[format('{0}${accountSuffixes[container]}/default/${container}', ${notaryNameExpression})]`,
      ...childFields,
      dependsOn: [`[resourceId('Microsoft.Storage/storageAccounts/blobServices', ${account}, 'default')]`],
      properties: { publicAccess: "None" },
    },
    createRoleResource("notary", builtInRoleIds.blobs, id),
  ];
}

/** Azure SQL or PostgreSQL. Only the notary's address may connect. */
export function createDatabaseResources(region: AzureRegion): object[] {
  const address = `[reference(${publicAddressIdOf("notary")}, '${apiVersions.network}').ipAddress]`;
  const firewallRule = { startIpAddress: address, endIpAddress: address };
  const sql = { apiVersion: apiVersions.sql, condition: sqlCondition };
  const postgres = { apiVersion: apiVersions.postgres, condition: postgresCondition };
  return [
    {
      type: "Microsoft.Sql/servers",
      ...sql,
      name: `[${notaryNameExpression}]`,
      location: `[${region.location}]`,
      dependsOn: [`[${identityIdOf("notary")}]`],
      properties: {
        minimalTlsVersion: "1.2",
        publicNetworkAccess: "Enabled",
        administrators: {
          administratorType: "ActiveDirectory",
          principalType: "Application",
          login: "notary",
          sid: `[${clientIdOf("notary")}]`,
          tenantId: "[subscription().tenantId]",
          azureADOnlyAuthentication: true,
        },
      },
    },
    {
      type: "Microsoft.Sql/servers/databases",
      ...sql,
      name: databaseResourceName,
      location: `[${region.location}]`,
      dependsOn: [`[${sqlId}]`],
      sku: { name: "GP_Gen5_2" },
      // Without a size, an existing database keeps the size that it has, and a new one gets 32 GB.
      properties: `[if(equals(parameters('databaseGib'), 0), createObject(), createObject('maxSizeBytes', mul(parameters('databaseGib'), ${2 ** 30})))]`,
    },
    {
      type: "Microsoft.Sql/servers/firewallRules",
      ...sql,
      name: `[format('{0}/notary', ${notaryNameExpression})]`,
      dependsOn: [`[${sqlId}]`, `[${publicAddressIdOf("notary")}]`],
      properties: firewallRule,
    },
    {
      type: "Microsoft.DBforPostgreSQL/flexibleServers",
      ...postgres,
      name: `[${notaryNameExpression}]`,
      location: `[${region.location}]`,
      sku: { name: "Standard_D2ds_v4", tier: "GeneralPurpose" },
      properties: {
        version: "16",
        administratorLogin: "[parameters('databaseAdministrator')]",
        // Without one, an existing server keeps its password.
        administratorLoginPassword:
          "[if(empty(parameters('databasePassword')), null(), parameters('databasePassword'))]",
        storage: { storageSizeGB: sizeExpressionOf("databaseGib", 128) },
        // Only the Virginia region offers a standby in another zone. Both kinds of standby are synchronous.
        highAvailability: {
          mode: `[if(equals(parameters('databaseStandby'), 'yes'), if(equals(${region.location}, 'usgovvirginia'), 'ZoneRedundant', 'SameZone'), 'Disabled')]`,
        },
      },
    },
    {
      type: "Microsoft.DBforPostgreSQL/flexibleServers/databases",
      ...postgres,
      name: databaseResourceName,
      dependsOn: [`[${postgresId}]`],
      properties: { charset: "UTF8" },
    },
    {
      type: "Microsoft.DBforPostgreSQL/flexibleServers/firewallRules",
      ...postgres,
      name: `[format('{0}/notary', ${notaryNameExpression})]`,
      // Deployed after the database, since the server refuses a change while it is busy with another.
      dependsOn: [
        `[resourceId('Microsoft.DBforPostgreSQL/flexibleServers/databases', ${notaryNameExpression}, ${databaseNameExpression})]`,
        `[${publicAddressIdOf("notary")}]`,
      ],
      properties: firewallRule,
    },
  ];
}
