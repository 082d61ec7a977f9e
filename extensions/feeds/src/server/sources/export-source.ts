/** The files of one export, in a folder or as a command has sent them. */
import type { ExportFile } from "../model/feed-target.ts";

export interface SourceFile extends ExportFile {
  /** When it was written, in milliseconds of Unix time. A copy may keep this time. */
  readonly modifiedAtMs: number;
  /** When it last changed here, in the same unit. */
  readonly changedAtMs: number;
}

export const unreadCodes = [
  "folder_unreadable",
  "archive_damaged",
  "archive_ambiguous",
  "archive_unsupported",
  "archive_limit",
  "archive_unused",
] as const;

/** A folder or an archive whose files the feed does not see. */
export interface Unread {
  readonly path: string;
  readonly code: (typeof unreadCodes)[number];
  /** An archive's size in bytes, by which a changed one is known. */
  readonly size?: number | undefined;
}

/** The methods take only paths from `listFiles`. */
export interface ExportSource {
  readonly name: string;
  /** Its ordinary files, and then those in its ZIP archives, with forward slashes. */
  listFiles(): Iterable<string>;
  /** What `listFiles` has passed over. */
  listUnread(): readonly Unread[];
  /** Whether `listFiles` has read that folder or archive. */
  hasRead(path: string): boolean;
  /** Undefined for an ordinary file. */
  findArchive(path: string): string | undefined;
  /** Undefined if the file cannot be read. */
  describe(path: string): Promise<SourceFile | undefined>;
  /** @throws USAGE_FILE */
  read(path: string): AsyncIterable<Uint8Array>;
}
