/** Services under systemd. */
import { copyFileSync, existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { readInstalledUnit } from "./installed-unit.ts";
import {
  createCommandStep,
  createStep,
  type ProgramRunner,
  runProgram,
  type Service,
  type ServiceManager,
  type ServiceStatus,
  type ServiceStep,
  startFailedError,
} from "./service-manager.ts";
import { planPathSteps } from "./systemd-access.ts";
import { listHelperUnits, planCopySteps, planDelete, planWriteUnit, readCopyVersion } from "./systemd-files.ts";
import { layoutOf } from "./systemd-layout.ts";
import { formatHelperUnits, formatUnit } from "./systemd-unit.ts";

const stateByActiveState: Readonly<Record<string, ServiceStatus["state"]>> = {
  active: "running",
  reloading: "running",
  activating: "starting",
  deactivating: "stopping",
  inactive: "stopped",
};

/** @param root "/", except in tests */
export function createSystemdManager(run: ProgramRunner = runProgram, root = "/"): ServiceManager {
  const logCommandOf = (name: string): string => `journalctl -u ${name}.service`;
  const runStep = (...argv: string[]): ServiceStep => createCommandStep(run, argv);

  function planHelperRemoval(name: string): ServiceStep[] {
    const layout = layoutOf(name, root);
    const units = listHelperUnits(name, layout);
    if (units.length === 0) return [];
    return [runStep("systemctl", "stop", ...units), ...units.map((unit) => planDelete(join(layout.unitsFolder, unit)))];
  }

  /** The folder's owner, unless that is root: then an account for this service alone. */
  function accountOf({ name, dataDir, user }: Service): string {
    const ownerUid = statSync(dataDir, { throwIfNoEntry: false })?.uid ?? 0;
    if (user !== undefined || ownerUid === 0) return user ?? name;
    const { status, output } = run(["id", "-nu", String(ownerUid)]);
    return status === 0 ? output.trim() : name;
  }

  return {
    checkPrivileges() {
      if (!existsSync("/run/systemd/system"))
        throw new AttestryError("USAGE", "This machine does not run systemd. Let its own manager start attestry up.");
      if (process.getuid?.() !== 0)
        throw new AttestryError("USAGE", "Only root can change services. Run this with sudo.");
    },

    readInstalled: (name) => readInstalledUnit(layoutOf(name, root)),

    planInstall(plannedService) {
      const { name, dataDir, publicPort, tlsFiles } = plannedService;
      // The helper copies these, so the account needs no access to them.
      const readPaths = plannedService.readPaths.filter((path) => !Object.values(tlsFiles).includes(path));
      const service = { ...plannedService, readPaths };
      const layout = layoutOf(name, root);
      const { unitPath, unitsFolder } = layout;
      const installed = readInstalledUnit(layout);
      if (installed?.isCopied && installed.dataDir !== dataDir)
        throw new AttestryError(
          "USAGE",
          `${unitPath} runs ${installed.dataDir}. Name that with --data, or choose another --name.`,
        );
      const { environmentFile, replacedTimer } = installed?.dataDir === dataDir ? installed : {};
      const account = accountOf(service);
      const idResult = run(["id", "-u", account]);
      if (idResult.output.trim() === "0")
        throw new AttestryError("USAGE", "The service must not run as root. Leave out --user.");
      const useraddOptions = ["--system", "--user-group", "--no-create-home", "--shell", "/usr/sbin/nologin"];
      const [prepareSteps, replaceSteps] = planCopySteps(run, service, layout, account);
      const steps = [
        ...(idResult.status === 0 ? [] : [runStep("useradd", ...useraddOptions, "--home-dir", dataDir, account)]),
        ...planPathSteps(run, service, account),
        ...prepareSteps,
        ...(installed === undefined ? [] : [this.planStop(name)]),
        ...planHelperRemoval(name),
        ...replaceSteps,
        ...(installed?.isCopied
          ? [createStep(`Keep the old unit as ${unitPath}.old`, () => copyFileSync(unitPath, `${unitPath}.old`))]
          : []),
        planWriteUnit(unitPath, formatUnit(service, { account, layout, environmentFile })),
        ...[...formatHelperUnits(service, layout)].map(([unit, text]) => planWriteUnit(join(unitsFolder, unit), text)),
        ...(replacedTimer === undefined ? [] : [runStep("systemctl", "disable", "--now", replacedTimer)]),
        runStep("systemctl", "daemon-reload"),
        runStep("systemctl", "enable", `${name}.service`),
      ];
      const manualSteps = [
        ...(publicPort === undefined ? [] : [`Open TCP port ${publicPort} in the firewall.`]),
        ...(readPaths.length > 0
          ? [`When you replace ${readPaths.join(" or ")}, let the user ${account} read the new file.`]
          : []),
      ];
      return { account, steps, manualSteps };
    },

    planRemoval(name) {
      const layout = layoutOf(name, root);
      if (readInstalledUnit(layout)?.isCopied)
        throw new AttestryError("USAGE", `${layout.unitPath} was copied by hand. Disable and remove it yourself.`);
      return [
        runStep("systemctl", "disable", `${name}.service`),
        ...planHelperRemoval(name),
        ...[layout.unitPath, layout.programFolder, layout.stateFolder].map(planDelete),
        runStep("systemctl", "daemon-reload"),
      ];
    },

    planStart: (name) =>
      createStep(`systemctl start ${name}.service`, () => {
        const startResult = run(["systemctl", "start", `${name}.service`]);
        if (startResult.status === 0) return;
        run(["systemctl", "stop", `${name}.service`]); // or it would be tried again every few seconds
        const journal = run(["journalctl", "-u", `${name}.service`, "-n", "30", "-o", "cat", "--no-pager"]);
        throw startFailedError(name, journal.status === 0 ? journal.output : startResult.output, logCommandOf(name));
      }),

    planStop: (name) => runStep("systemctl", "stop", `${name}.service`),

    status(name) {
      const layout = layoutOf(name, root);
      if (!existsSync(layout.unitPath)) return { state: "missing" };
      const { status, output } = run([
        "systemctl",
        "show",
        "-p",
        "ActiveState,SubState,WorkingDirectory",
        `${name}.service`,
      ]);
      if (status !== 0) throw new AttestryError("UNAVAILABLE_SERVER", `systemd does not answer: ${output.trim()}`);
      const readProperty = (key: string): string => new RegExp(`^${key}=(.*)$`, "m").exec(output)?.[1] ?? "";
      const state =
        readProperty("SubState") === "auto-restart"
          ? "failed"
          : (stateByActiveState[readProperty("ActiveState")] ?? "failed");
      const version = readCopyVersion(layout);
      return {
        state,
        data: readProperty("WorkingDirectory") || undefined,
        log: logCommandOf(name),
        ...(version !== undefined && { version }),
      };
    },
  };
}
