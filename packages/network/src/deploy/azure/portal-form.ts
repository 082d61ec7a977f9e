/** The form that the Azure portal shows for a template (createUiDefinition.json). */
import type { KeyFile } from "../deployment.ts";
import type { Machine } from "../machines.ts";
import { findApplicationPort } from "./application-access.ts";
import type { NotaryOnAzure } from "./notary-machine.ts";
import { storageRedundancyOf } from "./notary-storage.ts";
import { listNoticeSecrets } from "./notice-secrets.ts";
import { createPlannedRegionOutputs } from "./region-parameters.ts";
import { machineSizes } from "./virtual-machine.ts";

/** A notary alone has no `nodes` and no `keys`. */
export function createPortalForm(
  nodes: readonly Machine[],
  keys: readonly KeyFile[],
  notary: NotaryOnAzure | undefined,
): object {
  const keyPairExpressions = keys.map(({ name }, index) => `'"${name}":"', steps('keys').key${index + 1}, '"'`);
  const hasNodes = keys.length > 0;
  const hasApplications = findApplicationPort(nodes) !== undefined;
  return {
    $schema: "https://schema.management.azure.com/schemas/0.1.2-preview/CreateUIDefinition.MultiVm.json#",
    handler: "Microsoft.Azure.CreateUIDef",
    version: "0.1.2-preview",
    parameters: {
      // Later deployments load the parameter file, and must find the notary in the region that `init` knows.
      ...(!hasNodes &&
        notary && {
          config: {
            basics: {
              location: {
                allowedValues: [notary.region],
                toolTip: "For another region, run attestry init with --region.",
              },
            },
          },
        }),
      basics: !hasNodes
        ? []
        : [
            createTextBox("vaultName", "Name of the new key vault", {
              toolTip: "Stores your nodes' keys. The name must be unique across Azure.",
              regex: "^[a-zA-Z](?!.*--)[a-zA-Z0-9-]{1,22}[a-zA-Z0-9]$",
              message: "3 to 24 letters, digits and single hyphens, beginning with a letter.",
            }),
          ],
      steps: [
        {
          name: "machines",
          label: "Machines",
          elements: [
            {
              name: "size",
              type: "Microsoft.Compute.SizeSelector",
              label: "Size of each machine",
              toolTip: "It needs 8 GiB of memory and an SSD.",
              recommendedSizes: [hasNodes ? machineSizes.withNodes : machineSizes.notary],
              osPlatform: "Linux",
              count: Math.max(1, nodes.length),
            },
            createTextBox("user", "User name", {
              toolTip: "Who may sign in to the machines.",
              regex: "^[a-z][a-z0-9-]{0,31}$",
              message: "1 to 32 lower-case letters, digits and hyphens, beginning with a letter.",
            }),
            createTextBox("publicKey", "That person's public SSH key", {
              toolTip: "The content of a file like id_ed25519.pub.",
              regex: "^(ssh-rsa|ssh-ed25519) [A-Za-z0-9+/=]{60,2000}( .{0,200})?$",
              message: "A public key: it begins with ssh-rsa or ssh-ed25519.",
            }),
            createTextBox("operator", "That person's public IP address", {
              toolTip: "SSH is open to this address or range alone. Leave it empty to keep SSH closed.",
              regex: "^([0-9]{1,3}([.][0-9]{1,3}){3}(/[0-9]{1,2})?)?$",
              message: "Such as 203.0.113.7 or 203.0.113.0/24.",
              required: false,
            }),
            ...(hasApplications ? [createApplicationsBox()] : []),
            createTextBox("mail", "Who is told when a machine is down", {
              toolTip: "Azure Monitor sends a mail to this address.",
              regex: "^[^@ ]{1,64}@[^@ ]{3,250}$",
              message: "Such as duty@county.gov",
            }),
            createSecretBox(
              "webhook",
              "Webhook for alerts",
              "The HTTPS address to which the machines post their own alerts.",
              secretConstraints.webhook,
            ),
          ],
        },
        ...(hasNodes
          ? [
              {
                name: "keys",
                label: "Your nodes' keys",
                elements: keys.map((key, index) =>
                  createKeyField(`key${index + 1}`, `Private key of ${key.name}`, key),
                ),
              },
            ]
          : []),
        ...(notary ? [createNotaryStep(notary)] : []),
      ],
      outputs: {
        vmSize: "[steps('machines').size]",
        adminUsername: "[steps('machines').user]",
        adminPublicKey: "[steps('machines').publicKey]",
        operatorAddress: "[coalesce(steps('machines').operator, '')]",
        earlierMachines: "[parse('[]')]",
        alertMail: "[steps('machines').mail]",
        alertWebhook: "[coalesce(steps('machines').webhook, '')]",
        location: "[location()]",
        ...(hasNodes && {
          ...createPlannedRegionOutputs(nodes.map(({ region }) => region)),
          vaultName: "[basics('vaultName')]",
          nodeDiskGib: defaultSize,
          backupDiskGib: defaultSize,
          ...(hasApplications && { applicationAddresses: "[coalesce(steps('machines').applications, '')]" }),
          nodeKeys: `[parse(concat('{', ${keyPairExpressions.join(", ',', ")}, '}'))]`,
        }),
        ...(notary && createNotaryFormOutputs(notary)),
      },
    },
  };
}

const defaultSize = "[int('0')]";

const createApplicationsBox = (): object =>
  createTextBox("applications", "Public IP addresses of your applications", {
    toolTip: "The nodes' JSON-RPC is open to these addresses or ranges. Leave it empty to keep JSON-RPC closed.",
    regex: "^([0-9]{1,3}([.][0-9]{1,3}){3}(/[0-9]{1,2})?(, ?(?=[0-9])|$)){0,100}$",
    message: "Such as 203.0.113.7, 198.51.100.0/24",
    required: false,
  });

const secretConstraints = {
  required: {
    required: true,
    regex: "^(?!\\s).{12,}$",
    validationMessage: "12 characters or more, and no space at the start.",
  },
  optional: {
    required: false,
    regex: "^((?!\\s).{12,})?$",
    validationMessage: "12 characters or more, and no space at the start.",
  },
  /** For a secret whose length another server decides. */
  anyLength: { required: false, regex: "^((?!\\s).{1,})?$", validationMessage: "No space at the start." },
  webhook: { required: false, regex: "^(none|\\S{12,})?$", validationMessage: "An HTTPS address, or none." },
  hexKey: { required: true, regex: "^(0x)?[0-9a-fA-F]{64}$", validationMessage: "64 hexadecimal digits." },
} as const;

/** The secret is typed twice, since nobody sees a typing error in it. */
const createSecretBox = (
  name: string,
  label: string,
  toolTip: string,
  constraints: object = secretConstraints.required,
): object => ({
  name,
  type: "Microsoft.Common.PasswordBox",
  label: { password: label, confirmPassword: "Confirm" },
  toolTip,
  constraints,
  options: { hideConfirmation: false },
});

const createPemUpload = (name: string, label: string, toolTip: string): object => ({
  name,
  type: "Microsoft.Common.FileUpload",
  label,
  toolTip,
  constraints: { required: true, accept: ".pem" },
  options: { multiple: false, uploadMode: "file", openMode: "text", encoding: "UTF-8" },
});

const createNotaryStep = ({ ledgerAccess, officeSettings }: NotaryOnAzure): object => ({
  name: "notary",
  label: "Notary and portal",
  elements: [
    createTextBox("name", "Name of the services", {
      toolTip:
        "Names the storage account, the database server and the notary's key vault. Must be unique across Azure.",
      regex: "^[a-z][a-z0-9]{2,19}$",
      message: "3 to 20 lower-case letters and digits, beginning with a letter.",
    }),
    {
      name: "package",
      type: "Microsoft.Common.FileUpload",
      label: "Attestry's package",
      toolTip: "The file attestry-VERSION.tgz. Leave it empty if you name an image.",
      constraints: { required: false, accept: ".tgz" },
      options: { multiple: false, uploadMode: "url" },
    },
    createTextBox("image", "Or a container image", {
      toolTip: "The notary's image, in a registry that the machine can reach.",
      regex: "^([a-z0-9][a-zA-Z0-9./:@_-]{2,250})?$",
      message: "Such as agency.azurecr.us/attestry:1",
      required: false,
    }),
    createTextBox("registry", "Resource id of its Azure container registry", {
      toolTip: "From the registry's Properties. Leave it empty for a package or a public image.",
      regex:
        "^(/subscriptions/[^/]+/resource[gG]roups/[^/]+/providers/Microsoft.ContainerRegistry/registries/[a-zA-Z0-9]{5,50})?$",
      message: "It begins with /subscriptions/",
      required: false,
    }),
    {
      ...createTextBox("url", "Address of the portal", {
        toolTip: "The URL that users open. Point it to the machine's address afterwards.",
        regex: "^https://[a-z0-9.-]{3,250}$",
        message: "Such as https://notary.county.gov",
      }),
      ...(officeSettings && { defaultValue: officeSettings.publicUrl }),
    },
    createPemUpload("certificate", "Its certificate and private key", "One PEM file with the chain and the key."),
    {
      name: "database",
      type: "Microsoft.Common.DropDown",
      label: "Database",
      defaultValue: "PostgreSQL",
      toolTip: "Stores the log.",
      constraints: {
        required: true,
        allowedValues: [
          { label: "Azure SQL", value: "azure-sql" },
          { label: "PostgreSQL", value: "postgresql" },
        ],
      },
    },
    {
      ...createSecretBox("databasePassword", "Password of PostgreSQL's administrator", "Azure SQL needs none."),
      visible: "[equals(steps('notary').database, 'postgresql')]",
    },
    createSecretBox("passphrase", "Passphrase of the notary's keys", "Keep a copy: without it the keys are lost."),
    createTextBox("application", "Application in Entra ID", {
      toolTip: "The client id of the application through which users sign in. Leave it empty for passkeys.",
      regex: "^([0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})?$",
      required: false,
      message: "A client id: 32 hexadecimal digits with hyphens.",
    }),
    createSecretBox(
      "applicationSecret",
      "Its client secret",
      "From the application's certificates and secrets.",
      secretConstraints.optional,
    ),
    ...listNoticeSecrets(officeSettings).map(({ parameter, file, description }) =>
      createSecretBox(parameter, `Secret for notices: ${file}`, description, secretConstraints.anyLength),
    ),
    ...(ledgerAccess ? [createKeyField("account", "The key that the notary anchors with", ledgerAccess.key)] : []),
    ...(ledgerAccess?.contractFile === undefined ? [] : [createContractBox()]),
  ],
});

const createContractBox = (): object =>
  createTextBox("contract", "The anchors' contract", {
    toolTip: "From contract.json. Leave it empty until the network has started.",
    regex: "^(0x[0-9a-fA-F]{40})?$",
    message: "0x and 40 hexadecimal digits.",
    required: false,
  });

const notaryFieldOrEmpty = (element: string): string => `[coalesce(steps('notary').${element}, '')]`;

const createNotaryFormOutputs = ({ region, ledgerAccess, officeSettings }: NotaryOnAzure): object => ({
  notaryName: "[steps('notary').name]",
  packageUrl: notaryFieldOrEmpty("package"),
  notaryImage: notaryFieldOrEmpty("image"),
  registry: notaryFieldOrEmpty("registry"),
  publicUrl: "[steps('notary').url]",
  database: "[steps('notary').database]",
  databaseName: "attestry",
  databaseAdministrator: "attestry",
  databaseGib: "[int('128')]",
  notaryDiskGib: defaultSize,
  databaseStandby: ledgerAccess ? "yes" : "no",
  startOptions: "",
  restore: "no",
  restoreOptions: "",
  backupContainer: "backups",
  deployedAt: "[utcNow()]",
  databasePassword: notaryFieldOrEmpty("databasePassword"),
  passphrase: "[steps('notary').passphrase]",
  tlsCertificate: "[steps('notary').certificate]",
  entraApplication: notaryFieldOrEmpty("application"),
  entraSecret: notaryFieldOrEmpty("applicationSecret"),
  storageRedundancy: storageRedundancyOf(region),
  ...Object.fromEntries(
    listNoticeSecrets(officeSettings).map(({ parameter }) => [parameter, notaryFieldOrEmpty(parameter)]),
  ),
  ...(ledgerAccess && { accountKey: "[steps('notary').account]" }),
  ...(ledgerAccess?.contractFile !== undefined && { contract: notaryFieldOrEmpty("contract") }),
});

interface TextBoxOptions {
  readonly toolTip: string;
  readonly regex: string;
  readonly message: string;
  readonly required?: boolean;
}

function createTextBox(
  name: string,
  label: string,
  { toolTip, regex, message, required = true }: TextBoxOptions,
): object {
  const constraints = { required, regex, validationMessage: message };
  return { name, type: "Microsoft.Common.TextBox", label, toolTip, constraints };
}

function createKeyField(name: string, label: string, { sourcePath, isHex }: Omit<KeyFile, "name">): object {
  const toolTip = `It is in ${sourcePath}, in the network's folder on your machine.`;
  if (isHex !== true) {
    const options = { multiple: false, uploadMode: "file", openMode: "binary" }; // the form returns the file in base64
    return { name, type: "Microsoft.Common.FileUpload", label, toolTip, constraints: { required: true }, options };
  }
  return createSecretBox(name, label, toolTip, secretConstraints.hexKey);
}
