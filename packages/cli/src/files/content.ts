/** A file as content that can be read at any position. */
import { statSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { AttestryError, type Content } from "@attestry/core";
import { fileError } from "../errors.ts";

/**
 * Lends the file's content to `use`. The file is opened only if it is read.
 * @param use gets undefined for what cannot be read again, such as a pipe
 * @throws USAGE_FILE, CONFLICT_FILE_CHANGED
 */
export async function withFileContent<T>(
  path: string | undefined,
  use: (content: Content | undefined) => Promise<T>,
): Promise<T> {
  const found = path === undefined ? undefined : statSync(path, { throwIfNoEntry: false });
  if (path === undefined || found?.isFile() === false) return use(undefined);
  const changed = (): AttestryError => new AttestryError("CONFLICT_FILE_CHANGED", `${path} changed while it was read.`);
  if (found === undefined) throw changed();
  let opening: Promise<FileHandle> | undefined;
  const read: Content["read"] = async (from, to) => {
    const bytes = new Uint8Array(to - from);
    try {
      opening ??= open(path, "r");
      for (let at = 0; at < bytes.length; ) {
        const { bytesRead } = await (await opening).read(bytes, at, bytes.length - at, from + at);
        if (bytesRead === 0) throw changed();
        at += bytesRead;
      }
      return bytes;
    } catch (error) {
      throw fileError(error, path, "read");
    }
  };
  try {
    return await use({ size: found.size, read });
  } finally {
    const [opened] = await Promise.allSettled([opening]); // harmless: awaited elsewhere
    if (opened.status === "fulfilled") await opened.value?.close();
  }
}
