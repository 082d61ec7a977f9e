/** Starts `bulk-thread.ts`, which has its own connection to a SQLite file. */
import type { SQLInputValue } from "node:sqlite";
import { createThreadPool, type ThreadPool } from "@attestry/files/internal/threads";
import type { PackedValues } from "../../system/pack-values.ts";

export interface BulkFile {
  readonly path: string;
  /** The pragmas of a connection that writes. */
  readonly pragmas: string;
}

/** One transaction. Each statement is run `runCount` times, each time with the next `valuesPerRun` values. */
export interface BulkRequest {
  readonly statements: readonly { readonly sql: string; readonly runCount: number; readonly valuesPerRun: number }[];
  readonly values: PackedValues<SQLInputValue>;
}

export function startBulkThread(file: BulkFile): ThreadPool<BulkRequest | "clear", void> {
  const module = new URL("./bulk-thread.ts", import.meta.url);
  return createThreadPool(module, { workerData: file, resourceLimits: { maxYoungGenerationSizeMb: 8 } });
}

/** Empties a database's write-ahead file, unless somebody uses it. @throws SQLite's errors */
export async function emptyWalOnThread(path: string): Promise<void> {
  const thread = startBulkThread({ path, pragmas: "" });
  await thread.run("clear").finally(() => thread.stop());
}
