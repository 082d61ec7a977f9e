/** Hashes the files that rows name. A name comes from the source, so it may lead nowhere but into the given folder. */
import { createHash } from "node:crypto";
import { constants } from "node:fs";
import { open, opendir, realpath } from "node:fs/promises";
import { isAbsolute, relative, resolve, sep } from "node:path";
import { fallbackIf, hasCode, isMissing } from "@attestry/core/internal/fallback";
import type { TableLayout } from "../catalogue/table-layout.ts";
import { contentPlaceholders, type Row } from "../sources/snapshot.ts";

/** Returns the row with the text of each file's content appended. */
export async function withFileHashes({ fileColumns }: TableLayout, row: Row, signal?: AbortSignal): Promise<Row> {
  const contents: (string | null)[] = [];
  for (const { at, folder } of fileColumns) {
    const name = row[at];
    contents.push(
      name ? await hashFile(folder, name, signal).catch(fallbackIf(isFileError, contentPlaceholders.unreadable)) : null,
    );
  }
  return [...row, ...contents];
}

function isFileError(error: unknown): boolean {
  return (error instanceof Error && "syscall" in error) || hasCode("ERR_INVALID_ARG_VALUE")(error);
}

/** An empty folder is usually a mount point with nothing mounted. */
async function isEmpty(folder: string): Promise<boolean> {
  for await (const _ of await opendir(folder)) return false;
  return true;
}

async function hashFile(configuredFolder: string, name: string, signal: AbortSignal | undefined): Promise<string> {
  const folder = await realpath(configuredFolder);
  const isInside = (path: string): boolean =>
    [folder, configuredFolder]
      .map((root) => relative(root, path))
      .some((relativePath) => !isAbsolute(relativePath) && relativePath.split(sep)[0] !== "..");
  // A database that was filled from Windows has backslashes.
  const requestedPath = resolve(folder, name.replaceAll("\\", sep));
  // Checked before the name is looked up too, since on Windows looking it up may call another machine.
  if (!isInside(requestedPath)) return contentPlaceholders.unreadable;
  const path = await realpath(requestedPath).catch(fallbackIf(isMissing, undefined));
  if (path === undefined) return contentPlaceholders[(await isEmpty(folder)) ? "unreadable" : "missing"];
  if (!isInside(path)) return contentPlaceholders.unreadable;
  await using file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK);
  if (!(await file.stat()).isFile()) return contentPlaceholders.unreadable;
  const hash = createHash("sha256");
  for await (const piece of file.createReadStream({ autoClose: false })) {
    hash.update(piece);
    signal?.throwIfAborted();
  }
  return hash.digest("hex");
}
