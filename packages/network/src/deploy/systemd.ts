/** systemd: a folder for each machine, with units, settings, the firewall's rules, and a script that installs them. */
import { isIP } from "node:net";
import type { MadeFiles } from "../kind.ts";
import { watchTimer } from "./backup/alerts.ts";
import { type Copier, unitCopier } from "./backup/script.ts";
import { timerFiles } from "./backup/timer.ts";
import type { Deployment, Layout, Program } from "./deployment.ts";
import { installScript } from "./install.ts";
import {
  aliasesOf,
  assignMachines,
  inFolder,
  type Machine,
  openPorts,
  programFiles,
  publicFiles,
  shellWord,
} from "./machines.ts";
import { monitoringFiles, scrapedOf } from "./monitoring.ts";

export function systemdFiles(deployment: Deployment): MadeFiles {
  const machines = assignMachines(deployment);
  const aliases = aliasesOf(deployment, machines);
  const folders = machines.map((machine) =>
    inFolder(
      `${machine.member}/${machine.name}`,
      ...machine.programs.map((program) => filesOf(program, machine)),
      publicFiles({
        "firewall.nft": firewallOf(machine, machines),
        "ledger-firewall.service": firewallUnit,
        "install.sh": installScript(machine.programs, aliases),
      }),
      timerFiles(copierOf(machine), [machine], machines),
      monitoringFiles(
        deployment.metrics,
        scrapedOf(machine, (_, port) => `127.0.0.1:${port}`),
        watchTimer([machine.name]),
      ),
      deployment.extras?.("systemd", [machine]),
    ),
  );
  return inFolder("", ...folders);
}

function filesOf(program: Program, machine: Machine): MadeFiles {
  const { product, installed } = program;
  const layout: Layout = {
    config: installed.config,
    data: `/var/lib/${product}`,
    listen: "127.0.0.1",
    inContainer: false,
  };
  const { command, arguments: words, environment = {} } = program.configure(layout);
  if (command === undefined) throw new Error(`${product} has no command outside a container`);
  const variables = Object.entries(environment).map(([name, value]) => `${name}=${shellWord(value)}\n`);
  const folder = installed.config.slice(1);
  return inFolder(
    "",
    publicFiles({ [`${product}.service`]: unitOf(program, machine, [command, ...words]) }),
    variables.length === 0 ? undefined : publicFiles({ [`${folder}.env`]: variables.join("") }),
    inFolder(folder, programFiles(program, layout)),
  );
}

/** Quotes a text as one argument in a unit file: see systemd.service(5), "Command lines". */
const unitWord = (text: string): string =>
  /^[\w=:,./-]+$/.test(text) ? text : JSON.stringify(text).replace(/[$%]/g, "$&$&");

function unitOf({ product, installed }: Program, { name, member }: Machine, command: readonly string[]): string {
  return `[Unit]
Description=Ledger node ${name} of ${member}: ${product}
# A clock that is wrong makes blocks that the others refuse.
Wants=network-online.target time-sync.target
After=network-online.target time-sync.target ledger-firewall.service

[Service]
ExecStart=${command.map(unitWord).join(" ")}
EnvironmentFile=-${installed.config}.env
User=${installed.user}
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

const firewallUnit = `[Unit]
Description=Opens the ledger's ports to its nodes alone
Wants=network-online.target
After=network-online.target nftables.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f /etc/ledger-firewall.nft

[Install]
WantedBy=multi-user.target
`;

/**
 * The firewall rules, which let only the other nodes reach this machine. Host names are resolved when the rules are
 * loaded.
 */
function firewallOf(own: Machine, machines: readonly Machine[]): string {
  const ports = own.programs.flatMap(openPorts).map(({ number }) => `tcp dport ${number}`);
  const sources = machines
    .filter((one) => one !== own)
    .flatMap(({ host, outbound = [] }) => [host, ...outbound])
    .map((host) => `${isIP(host) === 6 ? "ip6" : "ip"} saddr ${host}`);
  const rules = [
    ...sources.flatMap((source) => ports.map((port) => `${source} ${port} accept`)),
    ...ports.map((port) => `${port} drop`),
  ];
  return `# nft -f firewall.nft
table inet ledger
flush table inet ledger
table inet ledger {
  chain input {
    type filter hook input priority 0; policy accept;
    iifname "lo" accept
    ${rules.join("\n    ")}
  }
}
`;
}

function copierOf({ name, programs }: Machine): Copier {
  const products = programs.map(({ product }) => product);
  return unitCopier(name, products, "/var/lib", products);
}
