/**
 * Recognizes a data folder on a network share. SQLite's write-ahead log needs memory that all its users share, and a
 * share's locks may not reach other machines (https://sqlite.org/useovernet.html).
 */
import fs from "node:fs";
import type { Logger } from "pino";

/** File system types, as statfs(2) reports them on Linux. */
const shareKindByFsType: ReadonlyMap<number, string> = new Map([
  [0x6969, "NFS"],
  [0x517b, "SMB"],
  [0xff534d42, "SMB"],
  [0xfe534d42, "SMB"],
  [0x01021997, "9P"],
  [0x00c36400, "Ceph"],
  [0x5346414f, "AFS"],
  [0x0bd00bd0, "Lustre"],
]);

/** The kind of share that a folder is on; undefined for a local disk, and where the system does not say. */
export function networkShareOf(folder: string): string | undefined {
  try {
    if (process.platform !== "win32") return shareKindByFsType.get(fs.statfsSync(folder).type);
    return fs.realpathSync.native(folder).startsWith("\\\\") ? "SMB" : undefined; // a mapped drive resolves to its UNC path
  } catch {
    return undefined; // harmless: optional
  }
}

/** Logs a warning if the folder is on a share. It does not refuse, since a share works if only one machine uses it. */
export function warnOfNetworkShare(folder: string, logger: Pick<Logger, "warn"> | undefined): void {
  const kind = networkShareOf(folder);
  if (kind === undefined) return;
  logger?.warn(
    { folder },
    `the data folder is on a network share (${kind}), where a second machine could open it and damage it: move it to a local disk`,
  );
}
