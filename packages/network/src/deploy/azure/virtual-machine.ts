/**
 * A virtual machine that runs containers, with a public name and a persistent disk. Azure cannot change a machine's
 * first-boot configuration, so all machines get the same one. The rest of the setup is a script that each deployment
 * runs again.
 */
import { dirname } from "node:path/posix";
import { gzipSync } from "node:zlib";
import type { FileContent } from "../../network-kind.ts";
import { toYaml } from "../machines.ts";
import { renderShellScript } from "../shell-script.ts";
import {
  apiVersions,
  identityIdOf,
  interfaceIdOf,
  networkIdOf,
  parameterOrNone,
  publicAddressIdOf,
  resourceIdOf,
  securityGroupIdOf,
  subnetIdOf,
} from "./arm-resources.ts";
import type { AzureRegion } from "./region-parameters.ts";

export interface VirtualMachine {
  readonly name: string;
  readonly region: AzureRegion;
  readonly subnet: string;
  /** The first label of the machine's public DNS name. */
  readonly dnsLabel: string;
  readonly privateAddress?: string | undefined;
  /** The machine's security group, if its subnet has none. */
  readonly securityGroup?: string;
  readonly identity: string;
  /** An expression for the size of the data disk, in GiB. */
  readonly dataDiskGib: string;
  /** The same for a second disk, which is attached at LUN 1. */
  readonly backupDiskGib?: string;
  /** A template expression that yields the deployment script. */
  readonly scriptExpression: string;
  /** The script's secret variables, each with the parameter that it comes from. */
  readonly secretVariables: Readonly<Record<string, string>>;
  /** The ids of the resources that the script depends on. */
  readonly dependsOn: readonly string[];
}

/**
 * The default sizes (docs/reference/performance.md). A notary needs 2 cores, and 6 GiB while it redacts a video. A node's programs may
 * take 9 GiB, beside their monitoring.
 */
export const machineSizes = { notary: "Standard_D2s_v5", withNodes: "Standard_D4s_v5" } as const;

export const createMachineParameters = (defaultSize: string): Readonly<Record<string, object>> => ({
  adminUsername: { type: "string", metadata: { description: "Who may sign in to the machines." } },
  adminPublicKey: { type: "string", metadata: { description: "That person's public SSH key." } },
  operatorAddress: {
    type: "string",
    defaultValue: "",
    metadata: { description: "The public IP address or range from which that person may use SSH. Empty: none." },
  },
  vmSize: {
    type: "string",
    defaultValue: defaultSize,
    metadata: { description: "Size of each machine. It needs 8 GiB of memory and an SSD." },
  },
  earlierMachines: {
    type: "array",
    defaultValue: [],
    metadata: {
      description:
        "Names of machines whose customData Azure refuses to change. They are kept, with their disks, and get the new settings.",
    },
  },
});

export const scriptIdOf = (machine: string): string =>
  resourceIdOf("Microsoft.Compute/virtualMachines/runCommands", machine, "configure");

export function createMachineResources(machine: VirtualMachine): object[] {
  const { name, region, privateAddress, securityGroup } = machine;
  const location = `[${region.location}]`;
  const identity = `[${identityIdOf(machine.identity)}]`;
  const networkInterface = `[${interfaceIdOf(name)}]`;
  const addresses = {
    subnet: { id: `[${subnetIdOf(region.name, machine.subnet)}]` },
    publicIPAddress: { id: `[${publicAddressIdOf(name)}]` },
    ...(privateAddress && { privateIPAllocationMethod: "Static", privateIPAddress: privateAddress }),
  };
  return [
    {
      type: "Microsoft.Network/publicIPAddresses",
      apiVersion: apiVersions.network,
      name,
      location,
      sku: { name: "Standard" },
      properties: { publicIPAllocationMethod: "Static", dnsSettings: { domainNameLabel: machine.dnsLabel } },
    },
    {
      type: "Microsoft.Network/networkInterfaces",
      apiVersion: apiVersions.network,
      name,
      location,
      dependsOn: [
        publicAddressIdOf(name),
        networkIdOf(region.name),
        ...(securityGroup ? [securityGroupIdOf(securityGroup)] : []),
      ].map((id) => `[${id}]`),
      properties: {
        ...(securityGroup && { networkSecurityGroup: { id: `[${securityGroupIdOf(securityGroup)}]` } }),
        ipConfigurations: [{ name: securityGroup ?? "node", properties: addresses }],
      },
    },
    {
      condition: `[not(contains(parameters('earlierMachines'), '${name}'))]`,
      type: "Microsoft.Compute/virtualMachines",
      apiVersion: apiVersions.machine,
      name,
      location,
      dependsOn: [networkInterface, identity],
      identity: { type: "UserAssigned", userAssignedIdentities: { [identity]: {} } },
      properties: { ...profilesOf(machine), networkProfile: { networkInterfaces: [{ id: networkInterface }] } },
    },
    {
      type: "Microsoft.Compute/virtualMachines/runCommands",
      apiVersion: apiVersions.machine,
      name: `${name}/configure`,
      location,
      dependsOn: [resourceIdOf("Microsoft.Compute/virtualMachines", name), ...machine.dependsOn].map((id) => `[${id}]`),
      properties: {
        source: { script: `[${machine.scriptExpression}]` },
        protectedParameters: Object.entries(machine.secretVariables).map(([variable, parameter]) => ({
          name: variable,
          value: parameterOrNone(parameter),
        })),
        timeoutInSeconds: 5400,
        treatFailureAsDeploymentFailure: true,
      },
    },
  ];
}

function profilesOf({ name, dataDiskGib, backupDiskGib }: VirtualMachine): object {
  const managedDisk = { storageAccountType: "Premium_LRS" };
  const key = {
    path: "[format('/home/{0}/.ssh/authorized_keys', parameters('adminUsername'))]",
    keyData: "[parameters('adminPublicKey')]",
  };
  // The disks survive the machine's deletion: a validator that restarts without its data endangers the network.
  const emptyDiskOptions = { createOption: "Empty", deleteOption: "Detach" };
  const backupDiskSpec = {
    lun: 1,
    ...emptyDiskOptions,
    diskSizeGB: backupDiskGib,
    managedDisk: { storageAccountType: "StandardSSD_LRS" },
  };
  return {
    hardwareProfile: { vmSize: "[parameters('vmSize')]" },
    storageProfile: {
      imageReference: { publisher: "Canonical", offer: "ubuntu-24_04-lts", sku: "server", version: "latest" },
      osDisk: { createOption: "FromImage", managedDisk },
      dataDisks: [
        { lun: 0, ...emptyDiskOptions, diskSizeGB: dataDiskGib, managedDisk },
        ...(backupDiskGib === undefined ? [] : [backupDiskSpec]),
      ],
    },
    osProfile: {
      computerName: name,
      adminUsername: "[parameters('adminUsername')]",
      customData: "[base64(variables('firstStart'))]",
      linuxConfiguration: { disablePasswordAuthentication: true, ssh: { publicKeys: [key] } },
    },
  };
}

/** With NVMe there is no such path, and the deployment script mounts the disk. */
const dataDiskDevice = "/dev/disk/azure/scsi1/lun0";

export const cloudInitConfig: string = `#cloud-config\n${toYaml({
  package_update: true,
  packages: ["docker.io", "curl", "jq", "chrony", "prometheus"],
  disk_setup: { [dataDiskDevice]: { table_type: "gpt", layout: true, overwrite: false } },
  fs_setup: [{ device: dataDiskDevice, partition: 1, filesystem: "ext4", overwrite: false }],
  mounts: [[`${dataDiskDevice}-part1`, "/srv", "ext4", "defaults,nofail", "0", "2"]],
})}`;

/** Placeholders that are filled in at deployment: the vault's address, and the client id of the machine's identity. */
export const vaultPlaceholder = "__VAULT__";
export const identityPlaceholder = "__IDENTITY__";

/** The start of a script in which `secret NAME` prints a secret of the machine's vault. */
export const formatSecretsScript = (): string =>
  renderShellScript("azure-secrets.sh", { VAULT: vaultPlaceholder, IDENTITY: identityPlaceholder });

/**
 * The start of the deployment script, which writes the files and enables the services, but starts none.
 * @param files The files' contents, by absolute path. Long files are compressed, so placeholders in them are not filled
 * in.
 * @param scripts Further files, which are never compressed.
 * @param services The containers' names. Each is run by the script of its name in /usr/local/sbin.
 */
export function formatConfigureScript(
  files: Readonly<Record<string, FileContent>>,
  scripts: Readonly<Record<string, string>>,
  services: readonly string[],
): string {
  return renderShellScript("azure-configure.sh", {
    ATTACH: renderShellScript("azure-attach.sh"),
    FOLDERS: [...new Set(Object.keys({ ...files, ...scripts }).map(dirname))].join(" "),
    WRITE_FILES: [
      ...Object.entries(files).map(([path, content]) => formatWriteFileCommand(path, content)),
      ...Object.entries(scripts).map(([path, script]) => formatWriteTextCommand(path, script)),
      ...services.map((name) => formatWriteTextCommand(`/etc/systemd/system/${name}.service`, systemdUnitOf(name))),
    ].join(""),
    SERVICES: services.join(" "),
  });
}

const formatWriteTextCommand = (path: string, text: string): string =>
  `cat > ${path} <<'END_OF_FILE'\n${text}END_OF_FILE\n`;

function formatWriteFileCommand(path: string, content: FileContent): string {
  const isPlain = typeof content === "string" && content.length < 4096 && content.endsWith("\n");
  if (isPlain && !content.includes("END_OF_FILE")) return formatWriteTextCommand(path, content);
  return `echo ${gzipSync(content).toString("base64")} | base64 -d | gunzip > ${path}\n`;
}

const systemdUnitOf = (name: string): string => `[Unit]
Description=The container ${name}
Wants=network-online.target time-sync.target
After=network-online.target time-sync.target docker.service
Requires=docker.service
RequiresMountsFor=/srv/ledger /srv/notary

[Service]
ExecStartPre=-/usr/bin/docker rm -f ${name}
ExecStart=/bin/sh /usr/local/sbin/${name}
ExecStop=/usr/bin/docker stop -t 60 ${name}
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
`;
