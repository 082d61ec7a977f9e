/**
 * A Windows service's own copy of Node and Attestry, under Program Files. npm installs into a user's profile, which the
 * service cannot read, which that user could change under it, and which a running service would lock against upgrades.
 */
import { cpSync, existsSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { AttestryError } from "@attestry/core";
import { renameFile } from "@attestry/files";
import { findAddOn } from "@attestry/platform/internal/add-ons";
import manifest from "../../package.json" with { type: "json" };
import { installLibraries } from "../settings/install-libraries.ts";
import { isPacked, mainFile, nodeOptions, programRoot } from "../settings/program-paths.ts";
import { copyProgram, pathInCopy } from "./copy-program.ts";
import { createStep, type Service, type ServiceStep } from "./service-manager.ts";
import { type HostSettings, readHostSettingsFile } from "./windows-host-settings.ts";

const hostScript = fileURLToPath(new URL("./windows-host.ts", import.meta.url));

export function installFolderOf(name: string): string {
  return join(process.env["ProgramFiles"] ?? "C:\\Program Files", "Attestry", name);
}

/** The service's command line, the same in every version. Without the quotes, Windows would also try C:\Program.exe. */
export function hostCommandLine(name: string): string {
  const installFolder = installFolderOf(name);
  return [join(installFolder, "node.exe"), join(installFolder, "service.mjs"), join(installFolder, "service.json")]
    .map((path) => `"${path}"`)
    .join(" ");
}

/** Undefined if there is no such copy. */
export function readHostSettings(name: string): HostSettings | undefined {
  const path = join(installFolderOf(name), "service.json");
  return existsSync(path) ? readHostSettingsFile(path) : undefined;
}

/** The steps that make a new copy while the service may still run, and the one that puts it in place. */
export function planCopySteps(service: Service): [prepare: ServiceStep[], replace: ServiceStep] {
  if (!isPacked)
    throw new AttestryError(
      "USAGE",
      "A Windows service needs the installed package, not a clone (docs/reference/deployment.md#the-windows-service).",
    );
  const { name, dataDir, passphraseFile } = service;
  const installFolder = installFolderOf(name);
  const stagingFolder = `${installFolderOf(name)}.new`;
  const passphrase = passphraseFile === undefined ? [] : ["--passphrase-file", passphraseFile];
  const args = [...nodeOptions(service), pathInCopy(installFolder, mainFile), ...service.args, ...passphrase];
  const settings: HostSettings = {
    name,
    version: manifest.version,
    data: dataDir,
    log: join(dataDir, "service.log"),
    args,
  };
  const text = `${JSON.stringify(settings, undefined, 2)}\n`;
  const remove = (path: string): void => rmSync(path, { recursive: true, force: true, maxRetries: 10 });
  function stageCopy(): void {
    remove(stagingFolder);
    copyProgram(stagingFolder);
    cpSync(process.execPath, join(stagingFolder, "node.exe"));
    writeFileSync(
      join(stagingFolder, "service.mjs"),
      `import "./node_modules/attestry/dist/${basename(hostScript)}";\n`,
    );
    writeFileSync(join(stagingFolder, "service.json"), text);
  }
  const hasLibrary = findAddOn("windows", "koffi")?.startsWith(programRoot) ?? false;
  const prepareSteps = [
    ...(hasLibrary ? [] : [createStep("attestry install windows", () => installLibraries("windows"))]),
    createStep(`Copy Node and Attestry to ${stagingFolder}, with service.json`, stageCopy, text),
  ];
  const replaceStep = createStep(`Rename that to ${installFolder}`, () => {
    remove(installFolder);
    return renameFile(stagingFolder, installFolder);
  });
  return [prepareSteps, replaceStep];
}
