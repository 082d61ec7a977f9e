/**
 * The client's journal of uploads: a small file for each file sent to a vault, in `uploads/` of the data folder. With
 * it a restarted client resumes the upload, sends the same statement again, and knows what is stored.
 */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { encodeUtf8 } from "@attestry/core";
import { looseObject, type Schema, textMatching, tryParseJson, v } from "@attestry/core/internal/schema";
import { withFileErrors } from "../file-errors.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { isListedAsErased, uploadIdPattern } from "./erased-uploads.ts";

/** An upload, with the file's state at that time. */
export interface JournalEntry {
  readonly server: string;
  /** The file's absolute path. */
  readonly path: string;
  readonly size: number;
  /** The file's modification time, in nanoseconds of Unix time. */
  readonly mtime: string;
  /** The id of the upload, and later of the object. */
  readonly id: string;
  /** The signed statement for the commit, in base64. A retry sends the same one, so that no second entry is made. */
  readonly statement?: string;
  /** SHA-256 of the stored object, hexadecimal. A restore may have lost the object since: only the notary knows. */
  readonly stored?: string;
  /** The notary has said that the object was erased. It is never uploaded again, even if a restore loses that erasure. */
  readonly isErased?: boolean;
}

export interface UploadJournal {
  find(path: string): JournalEntry | undefined;
  /** All entries, also those that were made when the notary had another address. */
  listAll(): readonly JournalEntry[];
  /** By default, it is durable when it returns. @throws UNAVAILABLE_STORAGE, USAGE_FILE */
  save(entry: JournalEntry, options?: { readonly durable: boolean }): void;
  /** The statement of the file's entry, or the one from `saveStatement`. */
  findStatement(path: string): string | undefined;
  /**
   * Replaces the entry of a file that is sent without an upload. A power cut may lose the statement. The file then gets a
   * second entry in the log, but no second object.
   */
  saveStatement(path: string, statement: string): void;
  remove(path: string): void;
}

export function createUploadJournal(dataFolder: string, server: string): UploadJournal {
  const entryFile = (path: string): string => {
    const name = createHash("sha256").update(`${server}\n${path}`).digest("hex").slice(0, 32);
    return join(dataFolder, "uploads", `${name}.json`);
  };
  const write = (path: string, value: object, durable: boolean): void => {
    const file = entryFile(path);
    if (!durable) withFileErrors(file, "written", () => rmSync(file, { force: true })); // ext4 writes a file to the disk at once if it replaces another
    writeFileAtomic(file, encodeUtf8(`${JSON.stringify(value)}\n`), { durable, mode: 0o600 });
  };
  return {
    find(path): JournalEntry | undefined {
      const entry = readEntry(entryFile(resolve(path)), entrySchema);
      if (entry?.server !== server || entry.path !== resolve(path)) return undefined;
      return isListedAsErased(dataFolder, entry.id) ? { ...entry, isErased: true } : entry;
    },
    listAll(): readonly JournalEntry[] {
      const folder = join(dataFolder, "uploads");
      return existsSync(folder)
        ? readdirSync(folder).flatMap((name) => readEntry(join(folder, name), entrySchema) ?? [])
        : [];
    },
    save: (entry, { durable } = { durable: true }) => write(entry.path, entry, durable),
    findStatement: (path) => readEntry(entryFile(resolve(path)), statementSchema)?.statement,
    saveStatement: (path, statement) => write(resolve(path), { statement }, false),
    remove: (path) => rmSync(entryFile(resolve(path)), { force: true }),
  };
}

const entrySchema = looseObject({
  server: v.string(),
  path: v.string(),
  size: v.number(),
  mtime: v.string(),
  id: textMatching(uploadIdPattern, "an id"),
  statement: v.exactOptional(v.string()),
  stored: v.exactOptional(v.string()),
  isErased: v.exactOptional(v.boolean()),
});

const statementSchema = looseObject({ statement: v.string() });

/** Returns undefined if the entry is missing or cannot be read. The file is then uploaded again. */
function readEntry<T>(file: string, schema: Schema<T>): T | undefined {
  try {
    return existsSync(file) ? tryParseJson(readFileSync(file), schema) : undefined;
  } catch {
    return undefined; // harmless: cache
  }
}
