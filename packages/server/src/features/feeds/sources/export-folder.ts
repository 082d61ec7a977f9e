/** An export in a folder. Whoever writes it is not trusted, so no link is followed, and nothing outside it is opened. */
import { createHash, hash } from "node:crypto";
import {
  closeSync,
  constants,
  fstatSync,
  opendirSync,
  openSync,
  read,
  readlinkSync,
  readSync,
  realpathSync,
} from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { AttestryError } from "@attestry/core";
import { describeSystemError } from "../../../platform/system/system-reason.ts";
import type { ExportSource } from "./export-source.ts";

export type { ExportSource, SourceFile } from "./export-source.ts";

const chunkBytes = 256 * 1024;
const maxDepth = 8;
const readAsync = promisify(read);

/** A pipe that has taken a file's place must not block the notary. */
const openFlags = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);

function* walk(folder: string, prefix: string, depth: number): Generator<string> {
  const directory = opendirSync(folder, { bufferSize: 1024 });
  try {
    for (let entry = directory.readSync(); entry !== null; entry = directory.readSync()) {
      if (entry.isFile()) yield prefix + entry.name;
      else if (entry.isDirectory() && depth > 1)
        yield* walk(join(folder, entry.name), `${prefix}${entry.name}/`, depth - 1);
    }
  } finally {
    directory.closeSync();
  }
}

async function* readChunks(descriptor: number): AsyncGenerator<Uint8Array> {
  for (;;) {
    const { bytesRead, buffer } = await readAsync(descriptor, Buffer.allocUnsafe(chunkBytes), 0, chunkBytes, null);
    if (bytesRead === 0) return;
    yield buffer.subarray(0, bytesRead);
  }
}

/**
 * @param folder a path without links, as `realpath` gives it
 * @param depth how many levels of folders are listed
 */
export function openExportFolder(folder: string, depth: number = maxDepth): ExportSource {
  const smallFile = Buffer.allocUnsafe(chunkBytes);

  function open(path: string) {
    const fullPath = join(folder, path);
    const descriptor = openSync(fullPath, openFlags);
    try {
      // A folder on the way may have become a link since it was listed.
      const openedPath =
        process.platform === "linux" ? readlinkSync(`/proc/self/fd/${descriptor}`) : realpathSync.native(fullPath);
      const stats = fstatSync(descriptor);
      if (openedPath !== fullPath || !stats.isFile()) throw new Error("it is not an ordinary file of the export");
      return { descriptor, stats };
    } catch (error) {
      closeSync(descriptor);
      throw error;
    }
  }

  async function hashContent(descriptor: number, size: number): Promise<string> {
    // For a small file, a turn of the event loop costs more than reading it.
    if (size < chunkBytes) return hash("sha256", smallFile.subarray(0, readSync(descriptor, smallFile)));
    const hasher = createHash("sha256");
    for await (const chunk of readChunks(descriptor)) hasher.update(chunk);
    return hasher.digest("hex");
  }

  return {
    name: basename(folder),
    listFiles: () => walk(folder, "", depth),
    async describe(path) {
      let descriptor: number | undefined;
      try {
        const file = open(path);
        descriptor = file.descriptor;
        const { size, mtimeMs, ctimeMs } = file.stats;
        const sha256 = await hashContent(descriptor, size);
        return { path, size, sha256, modifiedAtMs: Math.floor(mtimeMs), changedAtMs: ctimeMs };
      } catch {
        // harmless: reported; the night lists the record as refused, because its file cannot be read.
        return undefined;
      } finally {
        if (descriptor !== undefined) closeSync(descriptor);
      }
    },
    async *read(path) {
      let descriptor: number | undefined;
      try {
        descriptor = open(path).descriptor;
        yield* readChunks(descriptor);
      } catch (cause) {
        throw new AttestryError("USAGE_FILE", `${path} cannot be read: ${describeSystemError(cause)}.`, { cause });
      } finally {
        if (descriptor !== undefined) closeSync(descriptor);
      }
    },
  };
}
