/**
 * Docker Compose: one project for each machine that the plan names, or one trial project for all nodes if it names
 * no hosts and no regions.
 */
import { isIP } from "node:net";
import type { GeneratedFiles } from "../network-kind.ts";
import { areTrialNodes } from "../network-plan.ts";
import { createTimerMonitoring } from "./backup/backup-alerts.ts";
import type { BackupCommands } from "./backup/backup-script.ts";
import { generateTimerFiles } from "./backup/backup-timer.ts";
import type { NetworkDeployment, NodeProgram } from "./deployment.ts";
import {
  aliasesOf,
  assignMachines,
  containerLayoutOf,
  formatHostsCommands,
  type HostAlias,
  type Machine,
  mergeIntoFolder,
  portTestCommandOf,
  programFilesOf,
  toPublicFiles,
  toYaml,
} from "./machines.ts";
import { generateMonitoringFiles, scrapeTargetsOf } from "./monitoring.ts";
import { renderShellScript } from "./shell-script.ts";

/**
 * The subnet of a trial's own bridge network. Nodes have fixed addresses in its lower half, and Docker assigns
 * addresses in the upper one.
 */
const subnet = "172.30.71";

export function generateComposeFiles(deployment: NetworkDeployment): GeneratedFiles {
  if (areTrialNodes(deployment.nodes)) {
    const allMachines = assignMachines(deployment, (_, index) => `${subnet}.${index + 10}`);
    return generateProject(deployment, allMachines, allMachines, undefined);
  }
  const machines = assignMachines(deployment);
  const projects = machines.map((machine) => {
    const remoteAliases = aliasesOf(
      deployment,
      machines.filter((candidate) => candidate !== machine),
    );
    return mergeIntoFolder(
      `${machine.member}/${machine.host}`,
      generateProject(deployment, [machine], machines, remoteAliases),
    );
  });
  return mergeIntoFolder("", ...projects);
}

/** @param remoteAliases The nodes on other machines; undefined in a trial. */
function generateProject(
  deployment: NetworkDeployment,
  localMachines: readonly Machine[],
  allMachines: readonly Machine[],
  remoteAliases: readonly HostAlias[] | undefined,
): GeneratedFiles {
  const { portStep = 10, connectsByName = false } = deployment;
  const hasBridge = remoteAliases === undefined && !connectsByName;
  const programs = localMachines.flatMap((machine) => machine.programs);
  const services = localMachines.flatMap((machine, index) =>
    machine.programs.flatMap((program, programIndex) => {
      const service = {
        ...serviceOf(program),
        ports: publishedPortsOf(program, remoteAliases === undefined, index * portStep),
        ...(hasBridge && { networks: { consortium: programIndex === 0 ? { ipv4_address: machine.host } : {} } }),
        ...(remoteAliases?.length && {
          extra_hosts: remoteAliases.map((alias) => `${alias.name}:${addressOf(alias)}`),
        }),
      };
      return [
        [program.name, service],
        ...(hasOwnUser(program) ? [[`${program.name}-setup`, setupServiceOf(program)]] : []),
      ];
    }),
  );
  const volumes = programs.flatMap((program) => [
    `${program.name}-data`,
    ...(hasOwnUser(program) ? [`${program.name}-config`] : []),
  ]);
  const bridge = { ipam: { config: [{ subnet: `${subnet}.0/24`, ip_range: `${subnet}.128/25` }] } };
  const project = {
    services: Object.fromEntries(services),
    volumes: Object.fromEntries(volumes.map((name) => [name, {}])),
    ...(hasBridge && { networks: { consortium: bridge } }),
  };
  const scrapeTargets = localMachines.flatMap((machine, index) =>
    scrapeTargetsOf(machine, (_, port) => `127.0.0.1:${port + index * portStep}`),
  );
  const aliasesByHostName = remoteAliases?.filter(({ host }) => isIP(host) === 0) ?? [];
  return mergeIntoFolder(
    "",
    toPublicFiles({ "compose.yaml": toYaml(project) }),
    generateTimerFiles(createComposeBackupCommands(programs), localMachines, allMachines, true),
    aliasesByHostName.length === 0 ? undefined : toPublicFiles({ "hosts.sh": formatHostsScript(aliasesByHostName) }),
    ...programs.map((program) => mergeIntoFolder(program.name, programFilesOf(program, containerLayoutOf(program)))),
    generateMonitoringFiles(
      deployment.metrics,
      scrapeTargets,
      createTimerMonitoring(localMachines.map(({ name }) => name)),
    ),
    deployment.extraFiles?.("compose", localMachines),
  );
}

const hasOwnUser = ({ container }: NodeProgram): boolean => container.user !== undefined;

/** Escapes `$`, since Compose would otherwise substitute `$x` as a variable. */
const escapeDollars = (text: string): string => text.replaceAll("$", () => "$$");

function serviceOf(program: NodeProgram): object {
  const { name, container } = program;
  const layout = containerLayoutOf(program);
  const { command, arguments: args, environment } = program.configure(layout);
  const variables = Object.entries(environment ?? {}).map(([variable, value]) => [variable, escapeDollars(value)]);
  return {
    image: container.image,
    ...(command !== undefined && { entrypoint: [command] }),
    ...(args.length > 0 && { command: args.map(escapeDollars) }),
    ...(variables.length > 0 && { environment: Object.fromEntries(variables) }),
    ...(hasOwnUser(program) && {
      user: String(container.user),
      depends_on: { [`${name}-setup`]: { condition: "service_completed_successfully" } },
    }),
    restart: "unless-stopped",
    stop_grace_period: "1m",
    logging: { driver: "local" }, // this logging driver rotates logs; the default one fills the disk
    volumes: [
      `${hasOwnUser(program) ? `${name}-config` : `./${name}`}:${layout.configFolder}:ro`,
      `${name}-data:${layout.dataFolder}`,
    ],
    healthcheck: { test: ["CMD", "bash", "-c", portTestCommandOf(program)], interval: "10s", start_period: "5m" },
  };
}

/**
 * A setup container that makes the program's user the owner of its files. Otherwise that user could read neither the
 * keys, which belong to the operator, nor a new volume, which belongs to root.
 */
function setupServiceOf({ name, container }: NodeProgram): object {
  return {
    image: container.image,
    user: "0",
    network_mode: "none",
    entrypoint: ["sh", "-c", `cp -R /given/. /config && chown -R ${container.user} /config /data`],
    volumes: [`./${name}:/given:ro`, `${name}-config:/config`, `${name}-data:/data`],
  };
}

function publishedPortsOf({ ports }: NodeProgram, isTrial: boolean, portOffset: number): string[] {
  return ports.flatMap(({ number, reachableBy }) => {
    if (reachableBy === "node") return [];
    if (isTrial || reachableBy === "own") return [`127.0.0.1:${number + portOffset}:${number}`];
    return [`${number}:${number}/tcp`];
  });
}

const hostVariableOf = (name: string): string => `HOST_${name.toUpperCase().replaceAll("-", "_")}`;

/** Docker accepts only IP addresses for an alias, so a host name becomes a variable that `hosts.sh` sets. */
const addressOf = ({ name, host }: HostAlias): string =>
  isIP(host) === 0 ? `\${${hostVariableOf(name)}:?run sh hosts.sh}` : host;

function formatHostsScript(aliases: readonly HostAlias[]): string {
  const variables = aliases.map(({ name, host }) => ({ name: hostVariableOf(name), host }));
  return renderShellScript("compose-hosts.sh", { PRINT_HOSTS: formatHostsCommands(variables) });
}

function createComposeBackupCommands(programs: readonly NodeProgram[]): BackupCommands {
  return {
    parts: programs.map(({ name, container }) => ({ name, data: container.dataFolder })),
    isRunningCommand: '[ -n "$(docker compose ps --status running --quiet "$name")" ]',
    stopCommand: 'docker compose stop "$name"',
    copyCommand: 'docker compose cp "$name:$data" -',
    startCommand: 'docker compose up --detach --no-recreate --no-deps --wait "$name"',
  };
}
