/** The notary machine's setup: fetches its secrets from Azure Key Vault, and runs the notary. */
import type { NotaryAccess } from "../deployment.ts";
import { inFolder, json, publicFiles } from "../machines.ts";
import { shellScript } from "../shell.ts";
import { configureScript, identityMark, secretsScript, vaultMark } from "./machine.ts";
import { fetchKey } from "./node-machine.ts";

/** Placeholders in the machine's files that are filled in when the template is deployed. */
export const marks = {
  image: "__IMAGE__",
  registry: "__REGISTRY__",
  manager: "__MANAGER__",
  contract: "__CONTRACT__",
  vault: vaultMark as string,
  identity: identityMark as string,
  blobs: "__BLOBS__",
  publicUrl: "__URL__",
  login: "__LOGIN__",
  tenant: "__TENANT__",
  application: "__APPLICATION__",
} as const;

export interface NotarySettings {
  /** File contents, by file name in the notary's data folder. */
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of `attestry`, given its data folder, the folder of its secrets, and whether it anchors. */
  arguments(folder: string, secrets: string, anchors: boolean): readonly string[];
}

export function notarySettings(access: NotaryAccess): NotarySettings {
  const vault = {
    objects: { kind: "azure-blob", endpoint: marks.blobs, container: "records" },
    keys: { kind: "key-vault", vault: marks.vault, key: "records" },
  };
  const provider = {
    id: "entra",
    label: "Sign in",
    issuer: `${marks.login}${marks.tenant}/v2.0`,
    clientId: marks.application,
    clientSecretFile: "entra.secret",
    nameClaim: "preferred_username",
    roleClaim: "roles",
    roles: {
      "Attestry.Clerk": ["creator", "reader"],
      "Attestry.Custodian": ["custodian"],
      "Attestry.Auditor": ["auditor"],
      "Attestry.Admin": ["administrator"],
    },
  };
  return {
    files: {
      "vault.json": json(vault),
      "portal.json": json({ providers: [provider] }),
      ...access.files,
    },
    arguments: (folder, secrets, anchors) => [
      ...["up", "--data", folder, "--host", "0.0.0.0", "--public-url", marks.publicUrl],
      ...["--tls-cert", `${secrets}/tls.pem`, "--tls-key", `${secrets}/tls.pem`],
      ...(anchors ? access.arguments(folder) : ["--no-ledger"]),
    ],
  };
}

/** The script waits until the notary is ready, so that a deployment cannot succeed without a running notary. */
export function notaryScript(access: NotaryAccess): string {
  const settings = notarySettings(access);
  const { files } = inFolder("/etc/notary", publicFiles(settings.files));
  return shellScript("azure-configure-notary.sh", {
    CONFIGURE: configureScript(files, { notary: startScript(settings, access) }),
    URL: marks.publicUrl,
  });
}

/** Secrets are held only in memory, except those that the notary reads from its data folder. */
function startScript(settings: NotarySettings, { files, key, contract, hosts = {} }: NotaryAccess): string {
  const run = (anchors: boolean) => settings.arguments("/data", "/run/notary", anchors).join(" ");
  return shellScript("azure-start-notary.sh", {
    SECRETS: secretsScript(),
    IDENTITY: marks.identity,
    LOGIN: marks.login,
    RENEW_FILES: Object.keys(files)
      .map((file) => `cp /etc/notary/${file} "$data/${file}"`)
      .join("\n"),
    FETCH_KEY: fetchKey({ ...key, name: "account" }, `$data/${key.path}`),
    ARGUMENTS: run(true),
    FETCH_CONTRACT:
      contract === undefined
        ? ""
        : shellScript("azure-fetch-contract.sh", {
            CONTRACT: marks.contract,
            FILE: contract,
            ARGUMENTS_WITHOUT_LEDGER: run(false),
          }),
    ADD_HOSTS: Object.entries(hosts)
      .map(([name, address]) => `--add-host ${name}:${address} `)
      .join(""),
    IMAGE: marks.image,
    REGISTRY: marks.registry,
    MANAGER: marks.manager,
  });
}
