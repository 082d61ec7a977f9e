/** The template's parameters for a notary. Their descriptions are what Azure's plain form shows. */
import { createSizeParameter } from "./arm-resources.ts";
import type { NotaryOnAzure } from "./notary-machine.ts";
import { storageRedundancyOf } from "./notary-storage.ts";
import { listNoticeSecrets } from "./notice-secrets.ts";

const stringParameter = (description: string, extra: object = {}): object => ({
  type: "string",
  ...extra,
  metadata: { description },
});
const secretParameter = (description: string, extra: object = {}): object => ({
  type: "secureString",
  ...extra,
  metadata: { description },
});

const emptyDefault = { defaultValue: "" };
const keptSecretParameter = (description: string): object =>
  secretParameter(`${description} Empty: the key vault keeps the one that it has.`, emptyDefault);

export function createNotaryParameters({
  region,
  ledgerAccess,
  officeSettings,
}: NotaryOnAzure): Record<string, object> {
  return {
    ...commonParameters,
    publicUrl: stringParameter(
      "The portal's address, such as https://notary.county.gov. Point it to the machine's address.",
      {
        ...(officeSettings && { defaultValue: officeSettings.publicUrl }),
      },
    ),
    ...Object.fromEntries(
      listNoticeSecrets(officeSettings).map(({ parameter, description }) => [
        parameter,
        keptSecretParameter(description),
      ]),
    ),
    ...(ledgerAccess && { accountKey: secretParameter("The key that the notary anchors with, as keys.sh prints it.") }),
    storageRedundancy: stringParameter(
      "Of the records' storage. Standard_ZRS needs a region with availability zones.",
      {
        defaultValue: storageRedundancyOf(region),
        allowedValues: ["Standard_ZRS", "Standard_GRS", "Standard_LRS"],
      },
    ),
    ...(ledgerAccess?.contractFile !== undefined && {
      contract: stringParameter(
        "The anchors' contract, from contract.json. Until there is one, the notary does not anchor.",
        {
          defaultValue: "",
        },
      ),
    }),
  };
}

const commonParameters = {
  notaryName: stringParameter(
    "Prefix of the notary's service names: lower-case letters and digits. Must be unique across Azure.",
    {
      minLength: 3,
      maxLength: 20,
    },
  ),
  packageUrl: secretParameter(
    "The HTTPS address of Attestry's package (.tgz), which the machine downloads without signing in. Empty: the version stays.",
    emptyDefault,
  ),
  notaryImage: stringParameter(
    "In place of a package: an image with the drivers for Azure and PostgreSQL (docs/reference/deployment.md#container-image).",
    emptyDefault,
  ),
  registry: stringParameter(
    "The resource id of the Azure container registry that has that image. Empty: it is public.",
    emptyDefault,
  ),
  // No default: a later deployment that overlooked it would get another, empty database.
  database: stringParameter("The database for the log and the record catalogue. Keep it in later deployments.", {
    allowedValues: ["postgresql", "azure-sql"],
  }),
  databaseName: stringParameter("Change it only for a restore, which needs an empty database.", {
    defaultValue: "attestry",
  }),
  databaseGib: createSizeParameter("the database"),
  notaryDiskGib: createSizeParameter("the notary's data disk"),
  // A parameter file may lack it, and its server must then keep its standby.
  databaseStandby: stringParameter("For postgresql: a second server that takes over, and is billed like the first.", {
    defaultValue: "yes",
    allowedValues: ["yes", "no"],
  }),
  databaseAdministrator: stringParameter("For postgresql: the name of its administrator. It cannot change later.", {
    defaultValue: "attestry",
  }),
  databasePassword: keptSecretParameter("For postgresql: the password of its administrator. Azure SQL needs none."),
  passphrase: keptSecretParameter("Encrypts the notary's keys: 12 characters or more. Without a copy they are lost."),
  tlsCertificate: keptSecretParameter(
    "The certificate chain and private key for the portal's address: paste the PEM file.",
  ),
  entraApplication: stringParameter(
    "Client id of the notary's application in Entra ID. Empty: staff sign in with passkeys.",
    emptyDefault,
  ),
  entraSecret: keptSecretParameter("The client secret of that application."),
  startOptions: stringParameter("Further options of attestry up, such as --accept-lock-out.", emptyDefault),
  restore: stringParameter(
    "What to restore from the backups. machine: only the data disk. database: also the database. records: also the stored records, into that database.",
    { defaultValue: "no", allowedValues: ["no", "machine", "database", "records"] },
  ),
  restoreOptions: stringParameter("Options of attestry restore, such as --witness URL or --snapshot 12.", emptyDefault),
  backupContainer: stringParameter("Change it only for a successor log, which needs a new place for its backups.", {
    defaultValue: "backups",
  }),
  deployedAt: stringParameter("Leave it as it is. It makes the machine apply each deployment.", {
    defaultValue: "[utcNow()]",
  }),
};
