/** systemd: a folder for each machine, with units, settings, the firewall's rules, and a script that installs them. */
import type { GeneratedFiles } from "../network-kind.ts";
import { createTimerMonitoring } from "./backup/backup-alerts.ts";
import { type BackupCommands, createSystemdBackupCommands } from "./backup/backup-script.ts";
import { generateTimerFiles } from "./backup/backup-timer.ts";
import type { NetworkDeployment, NodeProgram, ProgramLayout } from "./deployment.ts";
import { generateFirewallFiles } from "./firewall.ts";
import { formatInstallScript } from "./install-script.ts";
import { formatJavaVariable, javaFolderOf } from "./java-folder.ts";
import {
  aliasesOf,
  assignMachines,
  type HostAlias,
  type Machine,
  mergeIntoFolder,
  programFilesOf,
  shellQuote,
  toPublicFiles,
} from "./machines.ts";
import { generateMonitoringFiles, scrapeTargetsOf } from "./monitoring.ts";

export function generateSystemdFiles(deployment: NetworkDeployment): GeneratedFiles {
  const machines = assignMachines(deployment);
  // Behind NAT, a machine's connections to its own public address come from outside, or never arrive.
  const aliasesAt = (machine: Machine): HostAlias[] =>
    aliasesOf(
      deployment,
      machines.map((candidate) => (candidate === machine ? { ...candidate, host: "127.0.0.1" } : candidate)),
    );
  const folders = machines.map((machine) =>
    mergeIntoFolder(
      `${machine.member}/${machine.name}`,
      ...machine.programs.map((program) => generateProgramFiles(program, machine)),
      toPublicFiles({
        ...generateFirewallFiles(machine, machines, aliasesAt(machine)),
        "install.sh": formatInstallScript(machine.programs),
      }),
      generateTimerFiles(backupCommandsOf(machine), [machine], machines),
      generateMonitoringFiles(
        deployment.metrics,
        scrapeTargetsOf(machine, (_, port) => `127.0.0.1:${port}`),
        createTimerMonitoring([machine.name]),
      ),
      deployment.extraFiles?.("systemd", [machine]),
    ),
  );
  return mergeIntoFolder("", ...folders);
}

function generateProgramFiles(program: NodeProgram, machine: Machine): GeneratedFiles {
  const { product, installation } = program;
  const layout: ProgramLayout = {
    configFolder: installation.configFolder,
    dataFolder: `/var/lib/${product}`,
    listenAddress: "127.0.0.1",
    inContainer: false,
  };
  const { command, arguments: args, environment = {} } = program.configure(layout);
  if (command === undefined) throw new Error(`${product} has no command outside a container`);
  const variables = Object.entries(environment).map(([name, value]) => `${name}=${shellQuote(value)}\n`);
  const folder = installation.configFolder.slice(1);
  return mergeIntoFolder(
    "",
    toPublicFiles({ [`${product}.service`]: unitOf(program, machine, [command, ...args]) }),
    variables.length === 0 ? undefined : toPublicFiles({ [`${folder}.env`]: variables.join("") }),
    mergeIntoFolder(folder, programFilesOf(program, layout)),
  );
}

/** Quotes a text as one argument in a unit file: see systemd.service(5), "Command lines". */
const quoteUnitArgument = (text: string): string =>
  /^[\w=:,./-]+$/.test(text) ? text : JSON.stringify(text).replace(/[$%]/g, "$&$&");

function formatJavaSettings(program: NodeProgram): string {
  const folder = javaFolderOf(program);
  if (folder === undefined) return "";
  return `# Java loads libraries from its temporary folder, which /tmp may forbid.
Environment=${quoteUnitArgument(formatJavaVariable(folder))}
ExecStartPre=/bin/sh -c "rm -rf ${folder} && mkdir ${folder}"
`;
}

function unitOf(program: NodeProgram, { name, member }: Machine, command: readonly string[]): string {
  const { product, installation } = program;
  return `[Unit]
Description=Ledger node ${name} of ${member}: ${product}
# A clock that is wrong makes blocks that the others refuse.
Wants=network-online.target time-sync.target ledger-names.service
Requires=ledger-firewall.service
After=network-online.target time-sync.target ledger-firewall.service ledger-names.service

[Service]
${formatJavaSettings(program)}ExecStart=${command.map(quoteUnitArgument).join(" ")}
EnvironmentFile=-${installation.configFolder}.env
User=${installation.user}
StateDirectory=${product}
WorkingDirectory=/var/lib/${product}
Restart=always
RestartSec=5
# Only the main process is told to stop: it may have work to finish with the others.
KillMode=mixed
TimeoutStopSec=60
NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=yes
PrivateTmp=yes
PrivateDevices=yes
ProtectKernelTunables=yes
ProtectKernelModules=yes
ProtectKernelLogs=yes
ProtectControlGroups=yes
ProtectClock=yes
ProtectHostname=yes
RestrictSUIDSGID=yes
RestrictRealtime=yes
RestrictNamespaces=yes
LockPersonality=yes
CapabilityBoundingSet=
AmbientCapabilities=
SystemCallArchitectures=native
SystemCallFilter=@system-service
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
UMask=0077

[Install]
WantedBy=multi-user.target
`;
}

function backupCommandsOf({ name, programs }: Machine): BackupCommands {
  const products = programs.map(({ product }) => product);
  return createSystemdBackupCommands(name, products, "/var/lib", products);
}
