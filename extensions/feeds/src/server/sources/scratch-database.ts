/** A database for what does not fit in memory. Its file has no name, so it is gone even after a crash. */
import { DatabaseSync } from "node:sqlite";

export function openScratchDatabase(tables: string): DatabaseSync {
  const database = new DatabaseSync("");
  // Nothing is ever committed, so pages reach the disk only when the cache is full.
  database.exec(`pragma journal_mode = off; pragma synchronous = off; pragma cache_size = -16000; ${tables}; begin`);
  return database;
}
