/** The notary machine's setup: fetches its secrets from its vault, and runs the notary. */
import type { NotaryAccess } from "../deployment.ts";
import { inFolder, json, publicFiles } from "../machines.ts";
import { configureScript, identityMark, vaultMark, withSecrets } from "./machine.ts";
import { fetchKey } from "./node-machine.ts";

/** Written into the machine's files when the template is deployed. */
export const marks = {
  image: "__IMAGE__",
  vault: vaultMark as string,
  identity: identityMark as string,
  blobs: "__BLOBS__",
  publicUrl: "__URL__",
  login: "__LOGIN__",
  tenant: "__TENANT__",
  application: "__APPLICATION__",
} as const;

export interface NotarySettings {
  /** By their names in the notary's data folder. */
  readonly files: Readonly<Record<string, string>>;
  /** Of `attestry`, where the data folder is `folder`. */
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

export function notaryScript(access: NotaryAccess): string {
  const settings = notarySettings(access);
  const { files } = inFolder("/etc/notary", publicFiles(settings.files));
  return configureScript(files, { notary: startScript(settings, access) });
}

/** Secrets are held only in memory, except those that the notary reads from its data folder. */
function startScript(settings: NotarySettings, { files, key, contract, hosts = {} }: NotaryAccess): string {
  const run = (anchors: boolean) => settings.arguments("/data", "/run/notary", anchors).join(" ");
  const names = Object.entries(hosts).map(([name, address]) => `--add-host ${name}:${address} `);
  const withContract = `# The contract is there once the network has started.
if contract=$(secret contract 2>/dev/null); then
  printf '{"contract":"%s"}\\n' "$contract" > "$data/${contract}"
else
  set -- ${run(false)}
fi
`;
  const renewed = Object.keys(files).map((file) => `cp /etc/notary/${file} "$data/${file}"\n`);
  return `${withSecrets}database=$(secret database)
passphrase=$(secret passphrase)
tls=$(secret tls)
entra=$(secret entra)
data=/srv/notary
install -d -m 0700 /run/notary "$data"
printf '%s\\n' "ATTESTRY_DATABASE=$database" "ATTESTRY_PASSPHRASE=$passphrase" 'AZURE_CLIENT_ID=${marks.identity}' 'AZURE_AUTHORITY_HOST=${marks.login}' > /run/notary/environment
printf '%s\\n' "$tls" > /run/notary/tls.pem
cp -rn /etc/notary/. "$data/"
printf '%s\\n' "$entra" > "$data/entra.secret"
${renewed.join("")}${fetchKey({ ...key, name: "account" }, `$data/${key.path}`)}set -- ${run(true)}
${contract === undefined ? "" : withContract}chown -R 1000:1000 "$data" /run/notary
exec docker run --name notary --no-healthcheck -p 443:8080 --env-file /run/notary/environment \\
  ${names.join("")}-v /run/notary:/run/notary:ro -v "$data":/data '${marks.image}' "$@"
`;
}
