/**
 * The script that installs a node on a machine with systemd. Before it stops anything, it checks the machine, and
 * runs each program once as that program's user.
 */
import { basename } from "node:path";
import type { Distribution, NodeProgram, Runtime } from "./deployment.ts";
import { formatJavaVariable, javaFolderOf } from "./java-folder.ts";
import { portTestCommandOf, shellQuote } from "./machines.ts";
import { renderShellScript } from "./shell-script.ts";

export function formatInstallScript(programs: readonly NodeProgram[]): string {
  const allDistributions = programs.flatMap(({ installation }) => installation.distribution ?? []);
  const distributions = [...new Map(allDistributions.map((distribution) => [distribution.url, distribution])).values()];
  return renderShellScript("install.sh", {
    DISK: programs.reduce((sum, { resources }) => sum + resources.diskGib, 0),
    UNITS: programs.map(({ product }) => product).join(" "),
    CHECK_PORTS: programs
      .map(({ product, ports }) => `check_ports ${product} ${ports.map(({ number }) => number).join(" ")}`)
      .join("\n"),
    TRIAL: renderShellScript("install-trial.sh", {
      TRIAL_FOLDERS: distributions.map(trialFolderOf).join(" "),
      UNPACK: distributions
        .map((distribution) => formatUnpackCommands({ ...distribution, folder: trialFolderOf(distribution) }))
        .join("\n"),
      TRY_PROGRAMS: programs.flatMap(listTrialCommands).join("\n"),
    }),
    AWAIT_PROGRAMS: programs
      .map((program) => `await_program ${program.product} ${shellQuote(portTestCommandOf(program))}`)
      .join("\n"),
    DOWNLOAD: distributions.map(formatDownloadCommands).join(""),
    UNPACK: distributions.map(formatUnpackCommands).join("\n"),
    HAND_OVER: programs
      .map(({ installation: { user, configFolder } }) => `hand_over ${user} ${configFolder}`)
      .join("\n"),
  });
}

const trialFolderOf = ({ folder }: Distribution): string => `${folder}.trial`;

function listTrialCommands(program: NodeProgram): string[] {
  const { user, configFolder, distribution, runtimes = [], versionCommand } = program.installation;
  const javaFolder = javaFolderOf(program);
  const javaVariable = javaFolder === undefined ? "" : formatJavaVariable(javaFolder);
  return [
    `select_program ${program.product} ${user} ${configFolder} "${javaVariable}"`,
    ...(javaFolder === undefined ? [] : [`check_java_folder ${javaFolder}`]),
    ...runtimes.map(formatRuntimeCheck),
    ...(distribution && versionCommand ? [`try_program ${trialFolderOf(distribution)}/${versionCommand}`] : []),
  ];
}

const runtimeNames = { java: "Java", javac: "a JDK", node: "Node", npm: "npm" } as const;

function formatRuntimeCheck({ command, minVersion, isExact }: Runtime): string {
  const description = `${runtimeNames[command]} ${minVersion}${isExact ? "" : " or later"}`;
  return `check_runtime ${command} ${minVersion} "${isExact ? minVersion : ""}" "${description}"`;
}

function formatDownloadCommands({ url, checksum }: Distribution): string {
  const checksumExpression = checksum?.startsWith("https:") ? `$(curl -fsSL ${checksum} | cut -c1-64)` : checksum;
  return renderShellScript("install-download.sh", {
    URL: url,
    FILE: basename(url),
    CHECKSUM: checksumExpression ?? "",
  });
}

function formatUnpackCommands({ url, folder, hasTopLevelFolder }: Distribution): string {
  const file = basename(url);
  if (!file.endsWith(".tar.gz")) return `install -D -m 0644 ${file} ${folder}/${file}`;
  return [
    `mkdir -p ${folder}`,
    `tar -xzf ${file} --no-same-owner -C ${folder}${hasTopLevelFolder === true ? " --strip-components 1" : ""}`,
    // An earlier attempt may have made these folders under another umask. Files get their modes from the archive.
    `find ${folder}/ -type d -exec chmod 755 {} +`,
  ].join("\n");
}
