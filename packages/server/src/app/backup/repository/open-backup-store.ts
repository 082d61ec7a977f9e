/**
 * Opens the location of a backup: a folder, or an address on S3 or in Blob Storage. A driver is loaded only when it is
 * needed.
 */

import { mkdir, readdir, readFile, rm, rmdir } from "node:fs/promises";
import { dirname, join, relative, resolve, sep, toNamespacedPath } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { isOnWindowsShare, protect, syncFolderSync, writeAtomically } from "@attestry/files";
import { isS3Address } from "@attestry/platform/internal/s3";
import { describeSystemError, toFileError } from "@attestry/platform/internal/system";
import { passphraseName } from "./backup-key.ts";
import type { BackupStore, BlobLocation, StoreCredentials } from "./backup-store.ts";

export function isRemoteLocation(location: string): boolean {
  return /^[a-z][a-z0-9+.-]+:\/\//i.test(location);
}

/** The location in a form that can be compared and shown: a full path, or an address without its query, which may be a secret. */
export function describeLocation(location: string): string {
  return isRemoteLocation(location) ? location.replace(/\/*(\?.*)?$/s, "") : resolve(location);
}

/** Creates nothing. @throws USAGE for an address that cannot be used */
export async function openBackupStore(
  location: string,
  { connectionString, bucket, env }: StoreCredentials,
): Promise<BackupStore> {
  if (!isRemoteLocation(location)) return createFolderStore(resolve(location));
  if (isS3Address(location))
    return (await import("./s3-backup-store.ts")).openS3Backup({ ...bucket, url: location, env });
  // Resolved at run time, so that the type checker does not need the package.
  const azure = (await import(import.meta.resolve("@attestry/azure"))) as {
    openBlobBackup(location: BlobLocation): BackupStore;
  };
  return azure.openBlobBackup({ url: location, connectionString });
}

/**
 * On Windows, files inherit their folder's access list. A list of their own would name the writer's account, which a
 * file server may not know, and would hide an administrator's backup from the service. The generated passphrase is not
 * encrypted, so on a local disk it gets such a list.
 */
function modeOf(name: string, root: string): number | undefined {
  return process.platform !== "win32" || (name.startsWith(passphraseName) && !isOnWindowsShare(root))
    ? 0o600
    : undefined;
}

function createFolderStore(root: string): BackupStore {
  function throwStorageError(cause: unknown): never {
    if (isAttestryError(cause)) throw cause;
    throw new AttestryError("UNAVAILABLE_STORAGE", `${root} cannot be used: ${describeSystemError(cause)}.`, { cause });
  }
  const ignoreMissing = (error: NodeJS.ErrnoException): undefined =>
    error.code === "ENOENT" ? undefined : throwStorageError(error);

  return {
    async put(name, bytes) {
      const path = join(root, name);
      const firstCreated = await mkdir(dirname(path), { recursive: true, mode: 0o700 }).catch(throwStorageError);
      for (
        let directory = dirname(path);
        firstCreated !== undefined && directory.startsWith(firstCreated);
        directory = dirname(directory)
      )
        syncFolderSync(dirname(directory));
      try {
        const isRootNew =
          firstCreated !== undefined && toNamespacedPath(firstCreated).length <= toNamespacedPath(root).length;
        if (isRootNew && !isOnWindowsShare(root)) protect(root);
        await writeAtomically(path, bytes, { mode: modeOf(name, root), sync: "content-and-name" });
      } catch (error) {
        throw toFileError(error, path, "written");
      }
    },
    get: (name) => readFile(join(root, name)).catch(ignoreMissing),
    async list(folder) {
      const entries = await readdir(join(root, folder), { recursive: true, withFileTypes: true }).catch(ignoreMissing);
      const files = (entries ?? []).filter((entry) => entry.isFile());
      return files.map(({ parentPath, name }) => relative(root, join(parentPath, name)).replaceAll(sep, "/"));
    },
    async remove(name) {
      await rm(join(root, name), { force: true }).catch(throwStorageError);
      // harmless: optional; each snapshot has folders of increments and of heartbeats, which go with their last files
      if (/^(keys\/)?(increments|heartbeats)\//.test(name)) await rmdir(dirname(join(root, name))).catch(() => {});
    },
  };
}
