/** A list of any length, of which only one chunk is in memory. */
import { randomUUID } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export interface Spool<T> {
  add(item: T): void;
  /** Yields the items in chunks that are not empty, once. */
  drain(): Generator<T[]>;
}

/** @param folder a private folder that the next step empties; the items must be JSON */
export function createSpool<T>(folder: string, chunkLength: number): Spool<T> {
  const paths: string[] = [];
  let items: T[] = [];
  return {
    add(item) {
      if (items.push(item) < chunkLength) return;
      const path = join(folder, randomUUID());
      writeFileSync(path, JSON.stringify(items), { mode: 0o600 });
      paths.push(path);
      items = [];
    },
    *drain() {
      for (const path of paths.splice(0)) {
        const chunk: T[] = JSON.parse(readFileSync(path, "utf8"));
        rmSync(path);
        yield chunk;
      }
      if (items.length > 0) yield items.splice(0);
    },
  };
}
