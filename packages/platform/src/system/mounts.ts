/** Which file systems are mounted, and which should be (proc_pid_mountinfo(5), fstab(5)). Linux alone has these tables. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";

export interface MountTable {
  readonly mountedPaths: readonly string[];
  /** The mount points of /etc/fstab. */
  readonly configuredPaths: readonly string[];
}

export function readMountTable(): MountTable {
  const read = (path: string): string => (existsSync(path) ? readFileSync(path, "utf8") : "");
  const mountInfo = process.platform === "linux" ? read("/proc/self/mountinfo") : "";
  const { mountedPaths, configuredPaths } = parseMountTable(mountInfo, mountInfo && read("/etc/fstab"));
  return { mountedPaths, configuredPaths: configuredPaths.map(realPathOf) };
}

export function parseMountTable(mountInfo: string, fstab: string): MountTable {
  const mounts = splitRows(mountInfo).map(([id, parentId, device, root = "", path = ""]) => ({
    id,
    parentId,
    device,
    root,
    path,
  }));
  // systemd mounts a folder on itself to make it writable for a service. That is no other file system.
  const isMountedOnItself = ({ parentId, device, root, path }: (typeof mounts)[number]): boolean => {
    const parent = mounts.find(({ id }) => id === parentId);
    return parent !== undefined && parent.device === device && join(parent.root, relative(parent.path, path)) === root;
  };
  return {
    mountedPaths: mounts.filter((mount) => !isMountedOnItself(mount)).map(({ path }) => path),
    configuredPaths: splitRows(fstab).flatMap(([, path]) => (path?.startsWith("/") ? [resolve(path)] : [])),
  };
}

function splitRows(text: string): string[][] {
  const unescapeField = (field: string): string =>
    field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
  const lines = text.split("\n").map((line) => line.trim());
  return lines.filter((line) => /^[^#]/.test(line)).map((line) => line.split(/\s+/).map(unescapeField));
}

/** The innermost of these mount points that has the path. Undefined for the root file system. */
export function findMountPoint(path: string, mountPoints: readonly string[]): string | undefined {
  for (let folder = realPathOf(resolve(path)); folder !== dirname(folder); folder = dirname(folder))
    if (mountPoints.includes(folder)) return folder;
  return undefined;
}

/** An absolute path without symbolic links. Its end need not exist. */
export function realPathOf(path: string): string {
  if (existsSync(path)) return realpathSync.native(path);
  return path === dirname(path) ? path : join(realPathOf(dirname(path)), basename(path));
}
