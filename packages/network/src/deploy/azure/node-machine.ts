/** A node machine's setup: fetches its keys from the vault, runs its programs, and monitors them with Prometheus. */
import { dirname } from "node:path/posix";
import { createTimerMonitoring } from "../backup/backup-alerts.ts";
import { createSystemdBackupCommands } from "../backup/backup-script.ts";
import { backupFolder, generateTimerFiles } from "../backup/backup-timer.ts";
import type { KeyFile, MetricsSpec, NodeProgram, ProgramPort } from "../deployment.ts";
import {
  containerLayoutOf,
  formatHostsCommands,
  type HostAlias,
  type Machine,
  mergeIntoFolder,
  portTestCommandOf,
  programFilesOf,
  shellQuote,
} from "../machines.ts";
import { generateMonitoringFiles, scrapeTargetsOf } from "../monitoring.ts";
import { renderShellScript } from "../shell-script.ts";
import { bindPrefixPlaceholder, isApplicationPort } from "./application-access.ts";
import { formatConfigureScript, formatSecretsScript } from "./virtual-machine.ts";

export interface NodeScriptOptions {
  readonly metrics: MetricsSpec;
  /** The host names of the other machines' programs. */
  readonly aliases: readonly HostAlias[];
  /** The port that the member's notary reaches. */
  readonly notaryAccessPort: number | undefined;
  /** All machines of the network, including this one. */
  readonly allMachines: readonly Machine[];
}

/** The script ends when the programs answer; only then does the deployment continue with the member's next machine. */
export function formatNodeScript(
  machine: Machine,
  { metrics, aliases, notaryAccessPort, allMachines }: NodeScriptOptions,
): string {
  const { programs } = machine;
  const programFolders = programs.map((program) =>
    mergeIntoFolder(program.name, programFilesOf(program, containerLayoutOf(program))),
  );
  const monitoring = generateMonitoringFiles(
    metrics,
    scrapeTargetsOf(machine, (_, port) => `127.0.0.1:${port}`),
    createTimerMonitoring([machine.name]),
    "127.0.0.1:9093",
  );
  const products = programs.map(({ product }) => product);
  const units = products.map((product) => `ledger-${product}`);
  const backups = generateTimerFiles(
    createSystemdBackupCommands(machine.name, units, "/srv/ledger", products),
    [machine],
    allMachines,
  );
  const files = {
    ...mergeIntoFolder("/etc/ledger", ...programFolders, monitoring, backups).files,
    "/etc/default/prometheus":
      'ARGS="--config.file=/etc/ledger/monitoring/prometheus.yml --web.listen-address=127.0.0.1:9090"\n',
    "/etc/default/prometheus-node-exporter": 'ARGS="--web.listen-address=127.0.0.1:9100"\n',
    "/etc/default/prometheus-alertmanager":
      'ARGS="--config.file=/etc/ledger/monitoring/alertmanager.yml --web.listen-address=127.0.0.1:9093 --cluster.listen-address="\n',
    "/etc/ledger/hosts.sh": renderShellScript("azure-hosts.sh", { PRINT_HOSTS: formatHostsCommands(aliases) }),
    "/etc/cron.d/ledger": "* * * * * root sh /etc/ledger/hosts.sh\n",
  };
  const scripts = programs.map((program) => [
    `/usr/local/sbin/ledger-${program.product}`,
    formatStartScript(program, notaryAccessPort),
  ]);
  return renderShellScript("azure-configure-node.sh", {
    CONFIGURE: formatConfigureScript(files, Object.fromEntries(scripts), units),
    SERVICES: units.join(" "),
    BACKUPS: backupFolder,
    AWAIT_PROGRAMS: programs
      .map((program) => `await_program ledger-${program.product} ${shellQuote(portTestCommandOf(program))}`)
      .join("\n"),
  });
}

/** Keys are held only in memory, and fetched again at each start. */
function formatStartScript(program: NodeProgram, notaryAccessPort: number | undefined): string {
  const { name, product, container } = program;
  const layout = containerLayoutOf(program);
  const { command, arguments: args, environment = {} } = program.configure(layout);
  const configFolder = `/run/ledger/${name}`;
  const dataFolder = `/srv/ledger/${product}`;
  const portMappings = program.ports
    .filter(({ reachableBy }) => reachableBy !== "node")
    .map((port) => `${bindPrefixOf(port, notaryAccessPort)}${port.number}:${port.number}/tcp`);
  const options = [
    ...["--name", `ledger-${product}`, "--network", "ledger", "--network-alias", name, "--log-driver", "local"],
    ...(container.user === undefined ? [] : ["--user", String(container.user)]),
    ...portMappings.flatMap((port) => ["-p", port]),
    ...[
      "-v",
      `${configFolder}:${layout.configFolder}:ro`,
      "-v",
      `${dataFolder}:${layout.dataFolder}`,
      "-v",
      "/etc/ledger/hosts:/etc/hosts:ro",
    ],
    ...Object.entries(environment).flatMap(([variable, value]) => ["-e", `${variable}=${value}`]),
    ...(command === undefined ? [] : ["--entrypoint", command]),
  ];
  return renderShellScript("azure-start-node.sh", {
    SECRETS: formatSecretsScript(),
    NAME: name,
    CONFIG: configFolder,
    DATA: dataFolder,
    FETCH_KEYS: program.keys.map((key) => formatFetchKeyCommands(key, `${configFolder}/${key.path}`)).join(""),
    USER: container.user ?? 0,
    ARGUMENTS: [...options, container.image, ...args].map(shellQuote).join(" "),
  });
}

/** Docker publishes a port on all of the machine's addresses, unless the prefix names one. */
function bindPrefixOf(port: ProgramPort, notaryAccessPort: number | undefined): string {
  if (port.reachableBy === "members" || port.number === notaryAccessPort) return "";
  return isApplicationPort(port) ? bindPrefixPlaceholder : "127.0.0.1:";
}

/** Shell lines that fetch a key into a file. The script that includes them must begin with `formatSecretsScript`. */
export function formatFetchKeyCommands({ name, isHex }: KeyFile, file: string): string {
  return `key=$(secret ${name})\nmkdir -p ${dirname(file)}\necho "$key"${isHex === true ? "" : " | base64 -d"} > ${file}\n`;
}
