/** The notary machine's setup: fetches its secrets from Azure Key Vault, and runs the notary. */
import type { NotaryAccess } from "../deployment.ts";
import { type Machine, mergeIntoFolder, toJson, toPublicFiles } from "../machines.ts";
import { renderShellScript } from "../shell-script.ts";
import { formatFetchKeyCommands } from "./node-machine.ts";
import { dockerfileOf } from "./notary-image.ts";
import { listNoticeSecrets, type NoticeSettings } from "./notice-secrets.ts";
import {
  formatConfigureScript,
  formatSecretsScript,
  identityPlaceholder,
  vaultPlaceholder,
} from "./virtual-machine.ts";

/** The settings that were given to `attestry init`. */
export interface OfficeSettings extends NoticeSettings {
  readonly publicUrl: string;
  /** The text of `settings.yaml`. */
  readonly settings: string;
  /** How many snapshots to keep. Default: those of a week. */
  readonly backupKeep?: number | undefined;
}

export interface NotaryOnAzure {
  readonly region: string;
  /** Set if it runs beside a member's nodes. */
  readonly ledgerAccess?: NotaryAccess;
  /** See `NotaryNodes.distant`. */
  readonly distantNodes?: readonly Machine[];
  readonly officeSettings?: OfficeSettings;
}

/** Placeholders in the machine's files that are filled in when the template is deployed. */
export const placeholders = {
  image: "__IMAGE__",
  registry: "__REGISTRY__",
  manager: "__MANAGER__",
  contract: "__CONTRACT__",
  vault: vaultPlaceholder as string,
  identity: identityPlaceholder as string,
  blobs: "__BLOBS__",
  backups: "__BACKUPS__",
  publicUrl: "__URL__",
  login: "__LOGIN__",
  tenant: "__TENANT__",
  application: "__APPLICATION__",
  databaseName: "__DATABASE__",
  restore: "__RESTORE__",
  deployedAt: "__DEPLOYED__",
} as const;

export interface NotarySettings {
  /** File contents, by file name in the notary's data folder. */
  readonly files: Readonly<Record<string, string>>;
  /** Files that the notary gets only if the deployment supplies the values that they need. */
  readonly optionalFiles: Readonly<Record<"portal.json" | "notices.json", string>>;
  /** The arguments of `attestry`, given its data folder, the folder of its secrets, and whether it anchors. */
  argumentsOf(folder: string, secretsFolder: string, shouldAnchor: boolean): readonly string[];
}

export function createNotarySettings({ ledgerAccess, officeSettings }: NotaryOnAzure): NotarySettings {
  const vault = {
    objects: { kind: "azure-blob", endpoint: placeholders.blobs, container: "records" },
    keys: { kind: "key-vault", vault: placeholders.vault, key: "records" },
  };
  const provider = {
    id: "entra",
    label: "Sign in",
    issuer: `${placeholders.login}${placeholders.tenant}/v2.0`,
    clientId: placeholders.application,
    clientSecretFile: "entra.secret",
    nameClaim: "preferred_username",
    roleClaim: "roles",
    roles: {
      "Attestry.Clerk": ["creator", "reader"],
      "Attestry.Registrar": ["registrar"],
      "Attestry.Custodian": ["custodian"],
      "Attestry.Auditor": ["auditor"],
      "Attestry.Admin": ["administrator"],
    },
  };
  const mail = officeSettings?.mail && {
    ...officeSettings.mail,
    ...(officeSettings.mail["user"] && { passwordFile: "mail.secret" }),
  };
  function ledgerArguments(folder: string, shouldAnchor: boolean): readonly string[] {
    if (ledgerAccess === undefined) return [];
    return shouldAnchor ? ledgerAccess.argumentsOf(folder) : ["--no-ledger"];
  }
  return {
    files: {
      "vault.json": toJson(vault),
      ...(officeSettings && { "settings.yaml": officeSettings.settings }),
      ...ledgerAccess?.files,
    },
    optionalFiles: { "portal.json": toJson({ providers: [provider] }), "notices.json": toJson({ mail }) },
    argumentsOf: (folder, secretsFolder, shouldAnchor) => [
      ...["up", "--data", folder, "--host", "0.0.0.0", "--public-url", placeholders.publicUrl],
      ...["--tls-cert", `${secretsFolder}/tls.pem`, "--tls-key", `${secretsFolder}/tls.pem`],
      ...["--backup-to", placeholders.backups, "--backup-keep", String(officeSettings?.backupKeep ?? 168)],
      ...ledgerArguments(folder, shouldAnchor),
    ],
  };
}

/** The deployment script moves this folder to a release of its own, which runs only after all checks. */
const incomingFolder = "/etc/notary-releases/incoming";

/** The script waits until the notary is ready. If it does not start, the script goes back to what ran before, and fails. */
export function formatNotaryScript(notary: NotaryOnAzure): string {
  const { ledgerAccess, officeSettings } = notary;
  const settings = createNotarySettings(notary);
  // User input is passed as bytes, so that no placeholder is replaced in it.
  const toBytes = (text: string): Uint8Array => new TextEncoder().encode(text);
  const { "vault.json": vault = "", ...renewedFiles } = settings.files;
  const { files } = mergeIntoFolder(`${incomingFolder}/files`, toPublicFiles(renewedFiles));
  const addOns = ["azure", "postgres", ...(ledgerAccess ? ["fabric --libraries-only"] : [])];
  const allFiles = {
    ...files,
    ...(officeSettings && { [`${incomingFolder}/files/settings.yaml`]: toBytes(officeSettings.settings) }),
    [`${incomingFolder}/vault.json`]: vault,
    [`${incomingFolder}/portal.json`]: settings.optionalFiles["portal.json"],
    [`${incomingFolder}/notices.json`]: toBytes(settings.optionalFiles["notices.json"]),
    [`${incomingFolder}/build/Dockerfile`]: dockerfileOf(addOns),
    "/etc/cron.d/notary": "17 * * * * root sh /usr/local/sbin/notary-renew\n",
  };
  const scripts = {
    [`${incomingFolder}/functions`]: formatReleaseScript(notary),
    [`${incomingFolder}/notary`]: formatStartScript(settings, notary),
    [`${incomingFolder}/notary-renew`]: renderShellScript("azure-renew-notary.sh"),
    [`${incomingFolder}/attestry`]: renderShellScript("azure-attestry.sh", { URL: placeholders.publicUrl }),
  };
  const script = renderShellScript("azure-configure-notary.sh", {
    CONFIGURE: formatConfigureScript(allFiles, scripts, ["notary"]),
    BACKUPS: renderShellScript("azure-notary-backups.sh"),
    IMAGE: renderShellScript("azure-notary-image.sh", {
      IMAGE: placeholders.image,
      REGISTRY: placeholders.registry,
      MANAGER: placeholders.manager,
    }),
    REQUIRE_NOTICE_SECRETS: listNoticeSecrets(officeSettings)
      .map(({ vaultName, parameter }) => `require_secret ${vaultName} ${parameter}`)
      .join("\n"),
    APPLICATION: placeholders.application,
    BACKUPS_URL: placeholders.backups,
    DATABASE_NAME: placeholders.databaseName,
    DEPLOYED_AT: placeholders.deployedAt,
    RESTORE: placeholders.restore,
  });
  // With its comments, the script of a network of 50 members would be longer than 64 KiB.
  return script.replace(/^ *# .*\n/gm, "");
}

const formatAddHostOptions = ({ ledgerAccess }: NotaryOnAzure): string =>
  Object.entries(ledgerAccess?.hosts ?? {})
    .map(([name, address]) => `--add-host ${name}:${address} `)
    .join("");

/** The functions that all the machine's scripts share. */
function formatReleaseScript(notary: NotaryOnAzure): string {
  return renderShellScript("azure-notary-release.sh", {
    SECRETS: formatSecretsScript(),
    URL: placeholders.publicUrl,
    IDENTITY: placeholders.identity,
    LOGIN: placeholders.login,
    ADD_HOSTS: formatAddHostOptions(notary),
  });
}

/** Secrets are held only in memory, except those that the notary reads from its data folder. */
function formatStartScript(settings: NotarySettings, notary: NotaryOnAzure): string {
  const { ledgerAccess, officeSettings } = notary;
  const contractFile = ledgerAccess?.contractFile;
  const keys = [
    ...(ledgerAccess
      ? [formatFetchKeyCommands({ ...ledgerAccess.key, name: "account" }, `$data/${ledgerAccess.key.path}`)]
      : []),
    ...listNoticeSecrets(officeSettings).map(({ vaultName, file }) => `secret ${vaultName} > "$data/${file}"\n`),
  ];
  const formatArguments = (shouldAnchor: boolean) =>
    settings.argumentsOf("/data", "/run/notary", shouldAnchor).join(" ");
  return renderShellScript("azure-start-notary.sh", {
    APPLICATION: placeholders.application,
    FETCH_KEYS: keys.join(""),
    ARGUMENTS: formatArguments(true),
    FETCH_CONTRACT:
      contractFile === undefined
        ? ""
        : renderShellScript("azure-fetch-contract.sh", {
            CONTRACT: placeholders.contract,
            FILE: contractFile,
            ARGUMENTS_WITHOUT_LEDGER: formatArguments(false),
          }),
    ADD_HOSTS: formatAddHostOptions(notary),
  });
}
