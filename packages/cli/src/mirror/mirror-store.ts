/** The locations of a mirror: a folder, a bucket of S3, or a container of Blob Storage. */
import { readdir, readFile, rm, rmdir } from "node:fs/promises";
import { dirname, extname, join, relative, resolve, sep } from "node:path";
import type { MirrorStore } from "@attestry/core/mirror";
import { writeAtomically } from "@attestry/files";
import { storageError } from "../file-errors.ts";

/** The HTTP headers that an object store serves with a file. A web server in front of a folder sets its own. */
export interface WebHeaders {
  readonly contentType: string;
  readonly cacheControl: string;
}

const contentTypes: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".woff2": "font/woff2",
  "log/checkpoint": "text/plain; charset=utf-8",
  "v1/status": "application/json",
};

function headersOf(name: string): WebHeaders {
  const neverChanges = /^(assets|data|log\/tile)\//.test(name);
  return {
    contentType: contentTypes[extname(name) || name] ?? "application/octet-stream",
    cacheControl: neverChanges ? "public, max-age=31536000, immutable" : "no-cache",
  };
}

/** Opens the location without creating anything there. @throws USAGE for an address that cannot be used */
export async function openMirrorStore(location: string, env: NodeJS.ProcessEnv = process.env): Promise<MirrorStore> {
  if (!/^[a-z][a-z0-9+.-]+:\/\//i.test(location)) return createFolderStore(resolve(location));
  return /^s3:/i.test(location) ? openBucketStore(location, env) : openBlobStore(location, env);
}

async function openBucketStore(url: string, env: NodeJS.ProcessEnv): Promise<MirrorStore> {
  const bucket = (await import("@attestry/platform/internal/s3-bucket")).openBucket({ url, env });
  return {
    put: async (name, bytes) => void (await bucket.put(name, bytes, headersOf(name))),
    get: async (name) => (await bucket.get(name))?.bytes,
    list: (folder) => Array.fromAsync(bucket.list(`${folder}/`)),
    async isEmpty() {
      for await (const _ of bucket.list("")) return false;
      return true;
    },
    remove: (name) => bucket.remove(name),
  };
}

async function openBlobStore(url: string, env: NodeJS.ProcessEnv): Promise<MirrorStore> {
  // Resolved at run time, so that the type checker does not need the package.
  const azure = (await import(import.meta.resolve("@attestry/azure"))) as {
    openBlobBackup(location: object, headersOf: (name: string) => WebHeaders): Omit<MirrorStore, "isEmpty">;
  };
  const connectionString = env["AZURE_STORAGE_CONNECTION_STRING"] || undefined;
  const store = azure.openBlobBackup({ url, connectionString }, headersOf);
  return { ...store, isEmpty: async () => (await store.list("")).length === 0 };
}

/**
 * A folder with only these names counts as empty: a new file system's `lost+found`, and the temporary files of a first
 * pass that was killed.
 */
const ignorableNames = /^(lost\+found|\.attestry-.*\.tmp)$/;

function createFolderStore(root: string): MirrorStore {
  const throwStorageError =
    (name: string, action: string) =>
    (error: unknown): never => {
      throw storageError(error, join(root, name), action);
    };
  const ignoreMissing = (name: string) => (error: NodeJS.ErrnoException) =>
    error.code === "ENOENT" ? undefined : throwStorageError(name, "read")(error);
  return {
    put: (name, bytes) =>
      writeAtomically(join(root, name), bytes, { folderMode: 0o777, sync: "content-and-name" }).catch(
        throwStorageError(name, "written"),
      ),
    get: (name) => readFile(join(root, name)).catch(ignoreMissing(name)),
    async list(folder) {
      const entries = await readdir(join(root, folder), { recursive: true, withFileTypes: true }).catch(
        ignoreMissing(folder),
      );
      const files = (entries ?? []).filter((entry) => entry.isFile());
      return files.map(({ parentPath, name }) => relative(root, join(parentPath, name)).replaceAll(sep, "/"));
    },
    isEmpty: async () =>
      ((await readdir(root).catch(ignoreMissing(""))) ?? []).every((name) => ignorableNames.test(name)),
    async remove(name) {
      await rm(join(root, name), { force: true }).catch(throwStorageError(name, "deleted"));
      // harmless: clean-up; fails unless the folder is now empty
      await rmdir(dirname(join(root, name))).catch(() => {});
    },
  };
}
