/** `attestry service`: runs a notary or a witness under systemd or as a Windows service (docs/set-up/deploy.md). */
import { AttestryError } from "@attestry/core";
import { hasNoticeChannel } from "@attestry/server/internal/notice-copy";
import type { Command } from "commander";
import packageJson from "../../package.json" with { type: "json" };
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { type InstallOptions, planService, serviceName } from "../service/plan-service.ts";
import type { Service, ServiceManager, ServiceStep } from "../service/service-manager.ts";
import { createSystemdManager } from "../service/systemd-manager.ts";
import { createWindowsManager } from "../service/windows-service-manager.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";

interface Options extends InstallOptions {
  readonly dryRun?: boolean;
}

const dryRunOption = ["--dry-run", "print what would be done, and change nothing"] as const;

const installNotes: readonly string[] = [
  "Under systemd, the service sees no home folders, and can write only to the folders that the settings name. To " +
    'allow another path, add ReadWritePaths= or BindReadOnlyPaths= with "systemctl edit attestry".',
  "Under systemd it keeps the installed service's options, unless you give others after --. To drop them all, " +
    "uninstall it first. It takes over a unit that you copied from deploy/systemd, with its backup timer.",
  "On Windows it needs npm's registry, the first time and after each upgrade.",
];

export function configure(command: Command): void {
  command.description(
    "Runs a server or a witness as a service: under systemd, or on Windows. It starts with the machine, and again after a failure.",
  );
  const addCommand = (name: string, description: string): Command =>
    command
      .command(name)
      .description(description)
      .option("--witness", "the service is a witness")
      .option("--name <name>", "the service's name (default: attestry, or attestry-witness)")
      .option("--json", "print one JSON object");
  const installCommand = addCommand(
    "install",
    "Installs the service under an account of its own, starts it, and waits until it listens. Run it as root or as an " +
      "administrator, and again after an upgrade or when the settings name other files.",
  )
    .argument("[option...]", "after --: further options of attestry up or attestry witness")
    .option("--data <dir>", "data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--passphrase-file <file>", "file with the passphrase of the keys (default: as in the settings)")
    .option("--tls-cert <file>", "PEM certificate chain: serve HTTPS; a renewed file is noticed")
    .option("--tls-key <file>", "PEM key of that certificate")
    .option("--tls-pfx <file>", "certificate and key in one .pfx or .p12 file, in place of those two")
    .option("--tls-password-file <file>", "file with the password of that .pfx file")
    .option(
      "--caddy [url]",
      "write the configuration for Caddy, which gets the certificate (default: the URL in the settings)",
    )
    .option(
      "--user <name>",
      "under systemd, run as this user (default: the folder's owner; a new user if root owns it)",
    )
    .option(...dryRunOption);
  addExamplesHelp(installCommand, {
    "attestry service install --data /var/lib/attestry": "with the settings that attestry init wrote",
    "attestry service install --data C:\\Attestry --tls-pfx notary.pfx --tls-password-file pfx.secret":
      "with its own certificate",
    "attestry service install --witness --data /var/lib/witness --caddy https://witness.example.org -- --name witness.example.org":
      "a witness behind Caddy",
  });
  addNotesHelp(installCommand, installNotes);
  setAction(installCommand, install, false);
  const subcommands = [
    [
      "status",
      "Shows whether the service runs, and where its log is.",
      "exit code 0 if it runs, and otherwise 1",
      showStatus,
    ],
    [
      "start",
      "Starts the service, and waits until it listens.",
      "also after a change of its settings, once it is stopped",
      start,
    ],
    ["stop", "Stops the service cleanly. It starts again with the machine.", "before a repair or a restore", stop],
    ["uninstall", "Stops and removes the service.", "its data and keys stay", uninstall],
  ] as const;
  for (const [name, description, exampleHelp, action] of subcommands) {
    const subcommand = addCommand(name, description);
    addExamplesHelp(subcommand, {
      [`attestry service ${name}`]: exampleHelp,
    });
    setAction<Options>(name === "uninstall" ? subcommand.option(...dryRunOption) : subcommand, action, false);
  }
}

function createPlatformManager(): ServiceManager {
  if (process.platform === "win32") return createWindowsManager();
  if (process.platform === "linux") return createSystemdManager();
  throw new AttestryError(
    "USAGE",
    "Services need systemd or Windows. Let this system's own manager start attestry up.",
  );
}

/** Runs the steps, or with `--dry-run` prints them. @returns their warnings */
async function runSteps(
  steps: readonly ServiceStep[],
  manager: ServiceManager,
  options: Options,
  output: Output,
): Promise<string[]> {
  if (options.dryRun) {
    output.printJson({
      steps: steps.map(({ description, fileContent }) => ({ text: description, content: fileContent })),
    });
    for (const { description, fileContent } of steps)
      output.line(
        sanitize(description) + (fileContent === undefined ? "" : `:\n${fileContent.replace(/^(?=.)/gm, "    ")}`),
      );
    output.note("Nothing was changed.");
    return [];
  }
  manager.checkPrivileges();
  const warnings: string[] = [];
  for (const { run } of steps) {
    const warning = await run();
    if (warning !== undefined) warnings.push(warning);
  }
  for (const warning of warnings) output.line(output.style("yellow", sanitize(warning)));
  return warnings;
}

async function install({ output }: CommandContext, options: Options, extraArgs: readonly string[]): Promise<ExitCode> {
  const manager = createPlatformManager();
  if (!options.dryRun) manager.checkPrivileges();
  const { service, publicUrl, keptArgs, settingsSteps, ...tlsPlan } = await planService(options, extraArgs, manager, {
    up: () => import("./up.ts"),
    witness: () => import("./witness.ts"),
  });
  const { name, role, dataDir } = service;
  const nameOption = name === "attestry" ? "" : ` --name ${name}`;
  const previousStatus = manager.status(name);
  if (previousStatus.state === "running" && previousStatus.data !== undefined && previousStatus.data !== dataDir) {
    const message = `The service ${name} runs the folder ${previousStatus.data}. Choose another --name, or to replace it, stop it first: attestry service stop${nameOption}`;
    throw new AttestryError("USAGE", message);
  }
  const { account, steps, ...installPlan } = manager.planInstall(service);
  if (keptArgs.length > 0) output.note(sanitize(`It keeps the installed service's options: ${keptArgs.join(" ")}`));
  if (!options.dryRun) output.note(`Installing the service ${name}, and waiting until it listens …`);
  const warnings = await runSteps([...settingsSteps, ...steps, manager.planStart(name)], manager, options, output);
  if (options.dryRun) return 0;
  const { log } = manager.status(name);
  const lastStep =
    role === "witness"
      ? `Accept a server: attestry witness accept SERVER_URL --data ${quotePath(dataDir)}. The service's log shows your fingerprint.`
      : `Open the link that attestry init printed. For another: attestry staff invite NAME --role administrator --data ${quotePath(dataDir)}`;
  const nextSteps = [...tlsPlan.manualSteps, ...installPlan.manualSteps, ...listMissingSetup(service), lastStep];
  output.printJson({
    name,
    state: "running",
    address: publicUrl,
    data: dataDir,
    account,
    log,
    warnings,
    next: nextSteps,
  });
  const program = role === "witness" ? "witness" : "server";
  output.line(`${output.style(["green", "bold"], `The ${program} runs as the service ${name}.`)} It starts with the machine.

  URL       ${sanitize(publicUrl)}
  data      ${sanitize(dataDir)}
  account   ${account}
  log       ${sanitize(log ?? "")}

Next:
${nextSteps.map((text, index) => `  ${index + 1}. ${sanitize(text)}`).join("\n")}

To check it: attestry service status${nameOption}`);
  return 0;
}

function listMissingSetup({ role, dataDir }: Service): string[] {
  return [
    ...(role === "notary" && !hasNoticeChannel(dataDir)
      ? [
          'Fill in "notices" in the settings, and restart. Until then, no one is notified of a failure (docs/operate/operate.md#send-notices-by-email-or-webhook).',
        ]
      : []),
    ...(process.env["NODE_EXTRA_CA_CERTS"]
      ? ["The service does not see $NODE_EXTRA_CA_CERTS. Add those authorities to the system's, and restart."]
      : []),
  ];
}

async function showStatus({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const name = serviceName(options);
  const { state, data, log, version } = createPlatformManager().status(name);
  output.printJson({ name, state, data, log, version });
  const stateTexts = {
    missing: "is not installed. Install it: attestry service install",
    failed: "has failed; its log says why",
  };
  output.line(`The service ${name} ${state === "missing" || state === "failed" ? stateTexts[state] : `is ${state}`}.`);
  for (const [label, text] of Object.entries({ data, log }))
    if (text) output.line(`  ${label.padEnd(6)}${sanitize(text)}`);
  if (version !== undefined && version !== packageJson.version)
    output.line(`It has version ${sanitize(version)}. For ${packageJson.version}, run attestry service install again.`);
  return state === "running" ? 0 : 1;
}

/** @param buildSteps returns the steps for the installed service of that name */
function createStateAction(
  finalState: "running" | "stopped" | "missing",
  buildSteps: (manager: ServiceManager, name: string) => ServiceStep[],
) {
  return async ({ output }: CommandContext, options: Options): Promise<ExitCode> => {
    const manager = createPlatformManager();
    const name = serviceName(options);
    const { state, data } = manager.status(name);
    if (state === "missing")
      throw new AttestryError(
        "USAGE",
        `There is no service ${name}. Name another with --name or --witness, or install it: attestry service install`,
      );
    await runSteps(buildSteps(manager, name), manager, options, output);
    if (options.dryRun) return 0;
    output.printJson({ name, state: finalState, data });
    output.line(
      `The service ${name} is ${finalState === "missing" ? `removed. Its data stays in ${sanitize(data ?? "its folder")}` : finalState}.`,
    );
    return 0;
  };
}

const start = createStateAction("running", (manager, name) => [manager.planStart(name)]);
const stop = createStateAction("stopped", (manager, name) => [manager.planStop(name)]);
const uninstall = createStateAction("missing", (manager, name) => [
  manager.planStop(name),
  ...manager.planRemoval(name),
]);
