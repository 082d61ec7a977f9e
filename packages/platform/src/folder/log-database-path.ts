/**
 * The path of the log's file. It has a module of its own, so that the thread that writes the log loads no other code
 * for the data folder.
 */
import { join } from "node:path";

/** The embedded log's file in a data folder. */
export function logDatabasePath(folder: string): string {
  return join(folder, "log.db");
}
