/**
 * Which features are stable, and which are previews. The command's help, the portal and the guides take their labels
 * from this table. docs/reference/tested.md defines both terms.
 */

export interface StableFeature {
  readonly status: "stable";
  readonly name: string;
}

export interface PreviewFeature {
  readonly status: "preview";
  readonly name: string;
  /** One sentence that says why, and that can stand without the name. */
  readonly reason: string;
  /** Where the help shows the label: a command with its subcommands, or one option, as in "record --attest". */
  readonly help: readonly string[];
  /** The pages or sections below `docs/` that show the label. */
  readonly guides: readonly string[];
}

export type StableId =
  | "files"
  | "storedFiles"
  | "registers"
  | "recordings"
  | "backups"
  | "witnesses"
  | "ledgers"
  | "ledgerRegisters"
  | "databases"
  | "linux";

export type PreviewId =
  | "feeds"
  | "guard"
  | "recordClasses"
  | "wallets"
  | "attestation"
  | "hardwareModules"
  | "azureServices"
  | "azureTemplates"
  | "sqlServer"
  | "amazonS3"
  | "besu"
  | "fabric"
  | "networkDeployment"
  | "containers"
  | "windows"
  | "macos"
  | "microsoftMail"
  | "hostedSignIn";

export const features: Readonly<Record<StableId, StableFeature> & Record<PreviewId, PreviewFeature>> = {
  files: { status: "stable", name: "Notarizing, verifying and revoking files" },
  storedFiles: { status: "stable", name: "Stored files and custody" },
  registers: { status: "stable", name: "Registers" },
  recordings: { status: "stable", name: "Recordings" },
  backups: { status: "stable", name: "Backups and restores" },
  witnesses: { status: "stable", name: "Witnesses, mirrors and time stamps" },
  ledgers: { status: "stable", name: "Anchors on the built-in chain, geth and Corda" },
  ledgerRegisters: { status: "stable", name: "Registers on the built-in chain and geth" },
  databases: { status: "stable", name: "SQLite and PostgreSQL" },
  linux: { status: "stable", name: "Linux with systemd" },

  feeds: {
    status: "preview",
    name: "Feeds",
    reason: "Nightly exports have never been tested with a live system of an agency.",
    help: ["feed"],
    guides: ["set-up/feeds.md"],
  },
  guard: {
    status: "preview",
    name: "The guard",
    reason: "A changed value raises an alarm only if it breaks a rule that you have set.",
    help: ["guard"],
    guides: ["set-up/guard.md"],
  },
  recordClasses: {
    status: "preview",
    name: "Retention by record class",
    reason: "A file cannot be moved back after it is given a record class with too long a period.",
    help: ["vault set-class", "vault reclassify"],
    guides: ["files/stored-files.md#dispose-of-exhibits", "reference/stored-files-reference.md#retention"],
  },
  wallets: {
    status: "preview",
    name: "Wallets",
    reason: "Credentials have never been tested with a wallet app on a phone.",
    help: ["register credential"],
    guides: ["registers/register-citizens.md#put-a-record-into-a-wallet"],
  },
  attestation: {
    status: "preview",
    name: "Enclaves and hardware attestation",
    reason: "Recording with attestation has never run on real hardware or services.",
    help: ["record --attest", "doctor --attest", "devices enroll --key"],
    guides: ["files/hardware-attestation.md", "reference/recordings-reference.md#hardware-attestation"],
  },
  hardwareModules: {
    status: "preview",
    name: "Hardware modules and staff cards",
    reason: "Hardware modules were tested with SoftHSM, but never with a real device.",
    help: ["install"],
    guides: ["set-up/storage.md#hardware-modules"],
  },
  azureServices: {
    status: "preview",
    name: "Azure's storage and keys",
    reason: "Blob Storage, Cosmos DB and Key Vault have never been tested on Azure.",
    help: ["install", "init --backup-to", "up --backup-to", "backup --to", "restore --from", "mirror --to"],
    guides: ["set-up/storage.md#store-records-and-keys-in-azure"],
  },
  azureTemplates: {
    status: "preview",
    name: "Azure templates",
    reason: "The Azure templates have never been deployed.",
    help: ["init --for", "network files --with-notary"],
    guides: ["set-up/azure-notary.md", "trust/networks.md#on-azure"],
  },
  sqlServer: {
    status: "preview",
    name: "SQL Server and Azure SQL",
    reason: "SQL Server support has never been tested on a real server.",
    help: ["init --database", "up --database", "restore --database", "guard add --source"],
    guides: ["set-up/storage.md#sql-server-and-azure-sql"],
  },
  amazonS3: {
    status: "preview",
    name: "Amazon S3",
    reason: "S3 storage was tested with SeaweedFS, but never with Amazon S3.",
    help: ["init --backup-to", "up --backup-to", "backup --to", "restore --from", "mirror --to"],
    guides: ["set-up/storage.md#store-records-and-backups-on-s3"],
  },
  besu: {
    status: "preview",
    name: "Besu, GoQuorum and Reth",
    reason: "Besu, GoQuorum and Reth have never been tested with running nodes.",
    help: ["init --ledger", "up --ledger", "network new --kind"],
    guides: ["trust/ledgers.md#ethereum-besu-or-goquorum", "trust/networks.md#which-kind-to-choose"],
  },
  fabric: {
    status: "preview",
    name: "Hyperledger Fabric",
    reason: "Fabric has never been tested with running nodes.",
    help: ["init --fabric", "up --fabric", "network new --kind", "ledger chaincode"],
    guides: ["trust/ledgers.md#hyperledger-fabric", "trust/networks.md#which-kind-to-choose"],
  },
  networkDeployment: {
    status: "preview",
    name: "Ledger networks on real machines",
    reason: "A network's deployment files have never been used on real machines.",
    help: ["network files"],
    guides: ["trust/networks.md#run-a-ledger-network-on-real-machines"],
  },
  containers: {
    status: "preview",
    name: "Docker, Compose and Kubernetes",
    reason: "The containers have never run under Docker or Kubernetes.",
    help: ["init --for"],
    guides: [
      "set-up/install.md#container",
      "set-up/deploy.md#with-docker-compose",
      "set-up/deploy.md#run-a-notary-on-kubernetes",
      "set-up/several-notaries.md#run-a-cluster-in-containers",
    ],
  },
  windows: {
    status: "preview",
    name: "Windows",
    reason: "The Windows service was tested under Wine, but never on Windows.",
    help: ["service install"],
    guides: ["set-up/install.md#install-on-windows"],
  },
  macos: {
    status: "preview",
    name: "macOS",
    reason: "Attestry has never been tested on macOS.",
    help: [],
    guides: ["set-up/install.md"],
  },
  microsoftMail: {
    status: "preview",
    name: "Email through Microsoft 365",
    reason: "Email has never been tested with Microsoft 365.",
    help: ["notices"],
    guides: ["reference/operations.md#microsoft-365"],
  },
  hostedSignIn: {
    status: "preview",
    name: "Signing in with Entra ID or Login.gov",
    reason: "Single sign-on was tested with Keycloak, but never with Entra ID or Login.gov.",
    help: [],
    guides: ["set-up/sign-in.md#microsoft-entra-id-and-active-directory", "set-up/sign-in.md#logingov"],
  },
};

export function listPreviews(): PreviewFeature[] {
  return Object.values(features).filter((feature) => feature.status === "preview");
}

export function formatPreviewLabel({ reason }: PreviewFeature): string {
  return `Preview: ${reason}`;
}
