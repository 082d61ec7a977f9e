/** Gives a service's account the paths that it needs, and tries each as that account. */
import { existsSync, statSync } from "node:fs";
import { basename, dirname } from "node:path";
import { AttestryError } from "@attestry/core";
import {
  createCommandStep,
  createStep,
  createWarningStep,
  type ProgramRunner,
  type Service,
  type ServiceStep,
} from "./service-manager.ts";
import { isHidden, readOnlyMountOf } from "./systemd-unit.ts";

/** The steps leave a running service as it is, so a refusal comes before it is stopped. */
export function planPathSteps(run: ProgramRunner, service: Service, account: string): ServiceStep[] {
  const { dataDir, readPaths, missingShares } = service;
  const folders = service.writableFolders.filter((folder) => !missingShares.has(folder));
  const isPrivateToRoot = (path: string): boolean => {
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats?.uid === 0 && (stats.mode & 0o004) === 0;
  };
  const tryStep = (path: string, access: "read" | "write"): ServiceStep =>
    createStep(`Try to ${access} ${path} as ${account}`, () => checkAccess(run, account, path, access));
  return [
    ...[dataDir, ...folders]
      .filter((path) => !existsSync(path))
      .map((path) => createCommandStep(run, ["install", "-d", "-m", "700", path])),
    createCommandStep(run, ["chown", "-RH", `${account}:`, dataDir]),
    // Root keeps its access, and other users their files. A share may refuse this and still let the account write.
    ...[...readPaths.filter(isPrivateToRoot), ...folders].map((path) =>
      createCommandStep(
        run,
        ["chown", "-RH", "--from=root", `${account}:`, path],
        `Root's files in ${path} could not be given to ${account}.`,
      ),
    ),
    ...[dataDir, ...folders].map((path) => tryStep(path, "write")),
    ...readPaths.map((path) => tryStep(path, "read")),
    ...[...missingShares.values()].map((problem) => createWarningStep(`${problem} The service will use it then.`)),
  ];
}

function checkAccess(run: ProgramRunner, account: string, path: string, access: "read" | "write"): void {
  const group = run(["id", "-g", account]).output.trim();
  const asAccount = ["setpriv", `--reuid=${account}`, `--regid=${group}`, "--init-groups"];
  const passes = (folder: string, ...test: string[]): boolean =>
    run(["env", "-C", folder, ...asAccount, "test", ...test]).status === 0;
  const condition = access === "read" ? "-r" : "-w";
  // The unit mounts what it needs of a hidden folder, so the folders above that do not count.
  if (isHidden(path)) {
    if (access === "write" ? passes(path, condition, ".") : readOnlyMountOf(path) === path) return;
    if (access === "read" && passes(dirname(path), condition, basename(path))) return;
  } else if (passes("/", condition, path)) return;
  if (!existsSync(path))
    throw new AttestryError("USAGE", `${path} does not exist. Put it there, or change the settings.`);
  const foldersAbove = isHidden(path) ? [] : listFoldersAbove(path);
  const closedFolder = foldersAbove.find((folder) => !passes("/", "-x", folder));
  const remedy =
    closedFolder === undefined
      ? `Give it to that user; on a share, allow that user there.`
      : `Choose another place, or let that user pass through: chmod o+x ${closedFolder}`;
  throw new AttestryError("USAGE", `The service's user ${account} cannot ${access} ${path}. ${remedy}`);
}

/** From the outermost to the innermost. */
function listFoldersAbove(path: string): string[] {
  const parent = dirname(path);
  return parent === path ? [] : [...listFoldersAbove(parent), parent];
}
