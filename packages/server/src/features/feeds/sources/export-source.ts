/** The files of one export, in a folder or as a command has sent them. */
import type { ExportFile } from "../model/feed-target.ts";

export interface SourceFile extends ExportFile {
  /** When it was written, in milliseconds of Unix time. A copy may keep this time. */
  readonly modifiedAtMs: number;
  /** When it last changed here, in the same unit. */
  readonly changedAtMs: number;
}

/** The methods take only paths from `listFiles`. */
export interface ExportSource {
  readonly name: string;
  /** Its ordinary files, with forward slashes. */
  listFiles(): Iterable<string>;
  /** Undefined if the file cannot be read. */
  describe(path: string): Promise<SourceFile | undefined>;
  /** @throws USAGE_FILE */
  read(path: string): AsyncIterable<Uint8Array>;
}
