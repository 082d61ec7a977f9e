/** A file as content that can be read at any position. */
import { statSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { AttestryError, type Content } from "@attestry/core";
import { readFileState } from "@attestry/files/internal/state";
import { fileError, withFileErrors } from "../file-errors.ts";

/**
 * Lends the file's content to `use`. The file is opened only if it is read.
 * @throws USAGE_FILE, CONFLICT_FILE_CHANGED
 */
export async function withContent<T>(path: string, use: (content: Content) => Promise<T>): Promise<T> {
  const rethrow = (error: unknown): never => {
    throw fileError(error, path, "read");
  };
  let fileHandlePromise: Promise<FileHandle> | undefined;
  const { size } = withFileErrors(path, "read", () => readFileState(path));
  const read: Content["read"] = (from, to) => {
    fileHandlePromise ??= open(path, "r");
    return fileHandlePromise.then((file) => contentOf(file, size).read(from, to)).catch(rethrow);
  };
  try {
    return await use({ size, read });
  } finally {
    const [openResult] = await Promise.allSettled([fileHandlePromise]); // harmless: awaited elsewhere
    if (openResult.status === "fulfilled") await openResult.value?.close();
  }
}

/** Whether the path is of a pipe or a device, which cannot be read again. */
export function isStream(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === false;
}

/** Its `read` throws CONFLICT_FILE_CHANGED if the file has become shorter. */
function contentOf(file: FileHandle, size: number): Content {
  const read: Content["read"] = async (from, to) => {
    const bytes = new Uint8Array(to - from);
    for (let offset = 0; offset < Math.min(to, size) - from;) {
      const { bytesRead } = await file.read(bytes, offset, bytes.length - offset, from + offset);
      if (bytesRead === 0) throw new AttestryError("CONFLICT_FILE_CHANGED", "A file became shorter while it was read.");
      offset += bytesRead;
    }
    return bytes;
  };
  return { size, read };
}
