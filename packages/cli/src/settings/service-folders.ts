/** Which folders a service may be given. `attestry init` asks too, so that it never sets up what cannot be installed. */
import { existsSync, readdirSync } from "node:fs";
import { basename, dirname } from "node:path";
import { AttestryError } from "@attestry/core";
import { isOnWindowsShare } from "@attestry/files";
import { homeFolder } from "./home-folder.ts";

/** The settings that name what the service writes to. It reads every other path. */
export const outputPathSettings: readonly string[] = [
  "backupTo",
  "backupKeys",
  "backupScratch",
  "securityLog",
  "network",
];

/** Files that identify a folder as the service's own, by the setting that names the folder. */
const markerFiles: Readonly<Record<string, readonly string[]>> = {
  backupTo: ["backup.id"],
  backupKeys: ["backup.id", "keys"],
  backupScratch: ["backup.tmp", "trial.tmp"],
  network: ["network.yaml"],
};

/**
 * The folder that a setting makes writable. The service gets all of it, so a shared one like /var/log is refused.
 * @throws USAGE
 */
export function resolveDedicatedFolder(setting: string, path: string): string {
  const [folder, prefix] = setting === "securityLog" ? [dirname(path), basename(path)] : [path, "attestry"];
  checkUnitPath(folder);
  if (setting === "backupScratch" && isOnWindowsShare(folder))
    throw new AttestryError(
      "USAGE",
      `${folder} is on a share, where a service cannot keep its copies of keys and databases private. Give "backupScratch" a folder on a local disk.`,
    );
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const belongsToService = (name: string): boolean => name.includes(prefix) || name === "lost+found";
  if (names.every(belongsToService) || markerFiles[setting]?.some((marker) => names.includes(marker))) return folder;
  const message = `The service would take ownership of all of ${folder}, which has other files. Give "${setting}" a folder of its own.`;
  throw new AttestryError("USAGE", message);
}

/** @throws USAGE */
export function checkDedicatedDataFolder(dataDir: string, hasOtherFiles = false): void {
  checkUnitPath(dataDir);
  if (!hasOtherFiles && dataDir !== homeFolder() && dataDir !== dirname(dataDir)) return;
  const message = `The service would take ownership of all of ${dataDir}, which has other files. Name a folder of its own: --data DIR`;
  throw new AttestryError("USAGE", message);
}

/** systemd's settings differ in how they quote a path, so what would need quoting is refused. @throws USAGE */
export function checkUnitPath(path: string): void {
  if (process.platform !== "linux" || !/[\p{Cc}"\\:]|\s$/u.test(path)) return;
  const message = `systemd cannot be given the path ${path}. Use one without a line break, : " and \\.`;
  throw new AttestryError("USAGE", message);
}
