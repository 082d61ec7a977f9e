/**
 * The Azure resources that run Attestry itself beside a member's nodes: a machine with notary and portal, its database
 * (Azure SQL or PostgreSQL), Blob Storage for records, and a Key Vault of its own with the records' key and the
 * notary's secrets. It works in every Azure cloud.
 */
import type { NotaryAccess } from "../deployment.ts";
import { machineResources } from "./machine.ts";
import { marks } from "./notary-machine.ts";
import {
  databaseResources,
  databaseUrl,
  postgresId,
  redundancyIn,
  storageId,
  storageResources,
} from "./notary-storage.ts";
import {
  api,
  clientOf,
  filled,
  groupResource,
  identityId,
  identityResource,
  operatorRule,
  roleResource,
  roles,
  secretResource,
  vaultId,
  vaultResource,
  vaultUri,
} from "./resources.ts";

const text = (description: string, more: object = {}): object => ({
  type: "string",
  ...more,
  metadata: { description },
});
const secret = (description: string, more: object = {}): object => ({
  type: "secureString",
  ...more,
  metadata: { description },
});

export function notaryParameters(region: string, { contract }: NotaryAccess): Record<string, object> {
  return {
    ...everywhere,
    storageRedundancy: text("Of the records' storage. Standard_ZRS needs a region with availability zones.", {
      defaultValue: redundancyIn(region),
      allowedValues: ["Standard_ZRS", "Standard_GRS", "Standard_LRS"],
    }),
    ...(contract !== undefined && {
      contract: text("The anchors' contract, from contract.json. Until there is one, the notary does not anchor.", {
        defaultValue: "",
      }),
    }),
  };
}

const everywhere = {
  notaryName: text(
    "Prefix of the notary's service names: lower-case letters and digits. Must be unique across Azure.",
    {
      minLength: 3,
      maxLength: 20,
    },
  ),
  notaryImage: text("The notary's container image, with the drivers for Azure and PostgreSQL (docs/install.md)."),
  registry: text(
    "Name of the Azure container registry in this resource group that has the image. Empty: it is public.",
    {
      defaultValue: "",
    },
  ),
  publicUrl: text("The portal's address, such as https://notary.county.gov. Point it to the machine's address."),
  database: text("The database for the log and the record catalogue.", {
    defaultValue: "azure-sql",
    allowedValues: ["azure-sql", "postgresql"],
  }),
  databasePassword: secret("For postgresql: the password of its administrator. Azure SQL needs none.", {
    defaultValue: "",
  }),
  passphrase: secret("Encrypts the notary's keys. Keep a copy: without it they are lost.", { minLength: 12 }),
  tlsCertificate: secret("Certificate chain and private key for the portal's address, as PEM."),
  entraApplication: text("Client id of the notary's application in Entra ID."),
  entraSecret: secret("The client secret of that application."),
  accountKey: secret("The key that the notary anchors with, as keys.sh prints it."),
};

const name = "parameters('notaryName')";
const hasNoRegistry = "empty(parameters('registry'))";

/**
 * Lets the notary pull images from an existing registry. Without a registry the name is a dummy, because Azure
 * evaluates it even if the condition is false.
 */
function pullRole(): object {
  const registry = `format('Microsoft.ContainerRegistry/registries/{0}', if(${hasNoRegistry}, 'none', parameters('registry')))`;
  return {
    ...roleResource("notary", roles.pull, registry, `guid(resourceGroup().id, ${registry}, 'notary')`),
    condition: `[not(${hasNoRegistry})]`,
    dependsOn: [`[${identityId("notary")}]`],
  };
}

export function notaryResources(region: string, { contract }: NotaryAccess): object[] {
  const script = filled("notaryScript", {
    [marks.image]: "parameters('notaryImage')",
    [marks.registry]: `if(${hasNoRegistry}, '', concat(toLower(parameters('registry')), environment().suffixes.acrLoginServer))`,
    [marks.manager]: "environment().resourceManager",
    ...(contract !== undefined && { [marks.contract]: "parameters('contract')" }),
    [marks.vault]: vaultUri(name),
    [marks.identity]: clientOf("notary"),
    [marks.blobs]: `reference(${storageId}, '${api.storage}').primaryEndpoints.blob`,
    [marks.publicUrl]: "parameters('publicUrl')",
    [marks.login]: "environment().authentication.loginEndpoint",
    [marks.tenant]: "subscription().tenantId",
    [marks.application]: "parameters('entraApplication')",
  });
  const names = { name: "notary", subnet: "notary", group: "notary", identity: "notary", label: `[${name}]` };
  return [
    identityResource("notary", region),
    pullRole(),
    ...vaultResources(region),
    ...storageResources(region),
    ...databaseResources(region),
    groupResource("notary", region, [{ name: "portal", from: "Internet", port: 443 }, operatorRule]),
    ...machineResources({ ...names, region, disk: 64, script, after: [vaultId(name), storageId] }),
  ];
}

function vaultResources(region: string): object[] {
  return [
    vaultResource(name, region),
    {
      type: "Microsoft.KeyVault/vaults/keys",
      apiVersion: api.vault,
      name: `[format('{0}/records', ${name})]`,
      dependsOn: [`[${vaultId(name)}]`],
      properties: { kty: "RSA", keySize: 3072, keyOps: ["wrapKey", "unwrapKey"] },
    },
    secretResource(name, "database", databaseUrl, [postgresId]),
    secretResource(name, "passphrase", "[parameters('passphrase')]"),
    secretResource(name, "tls", "[parameters('tlsCertificate')]"),
    secretResource(name, "entra", "[parameters('entraSecret')]"),
    secretResource(name, "account", "[parameters('accountKey')]"),
    roleResource("notary", roles.secrets, vaultId(name)),
    roleResource("notary", roles.keys, vaultId(name)),
  ];
}
