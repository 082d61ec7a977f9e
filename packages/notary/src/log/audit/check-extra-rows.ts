/** The part of the audit that finds entries and tiles beyond the tree's size. */
import { fullWidth, hashLength } from "@attestry/core";
import type { Tile } from "../store/log-store.ts";
import type { AuditContext } from "./audit-context.ts";
import { scanPages } from "./scan-store.ts";

export async function* checkUnexpectedEntries(context: AuditContext, size: number): AsyncGenerator<void> {
  for await (const page of scanPages(context, "entries", 256, { index: size - 1, entry: new Uint8Array() })) {
    for (const { index } of page) {
      if (await context.hasGrownTo(index + 1)) return; // this entry and later ones were added during the audit
      const message = `Entry ${index} is beyond the log's size of ${size}.`;
      context.findings.push({
        code: "entry-inserted",
        params: { entry: index },
        record: "entry",
        problem: "extra",
        at: { index },
        message,
      });
    }
    yield;
  }
}

/** Finds tiles, or hashes of a tile, that a tree of this size does not have. */
export async function* checkTileRows(context: AuditContext, size: number, after?: Tile): AsyncGenerator<void> {
  for await (const page of scanPages(context, "tiles", 32, after)) {
    for (const tile of page) {
      const neededSize = minTreeSizeFor(tile);
      if (neededSize <= size) continue;
      const { level, index } = tile;
      // If the rest of this level was added during the audit, continue with the next level.
      if (await context.hasGrownTo(neededSize))
        return yield* checkTileRows(context, size, { ...tile, level: level + 1, index: -1 });
      const message = `The tile at level ${level}, index ${index} has more hashes than a log of ${size} entries needs.`;
      context.findings.push({
        code: "proof-data-differs",
        record: "tile",
        problem: "extra",
        at: { level, index },
        message,
      });
    }
    yield;
  }
}

/** The smallest tree size that includes all of the tile's hashes; infinity for a malformed tile. */
function minTreeSizeFor({ level, index, hashes }: Tile): number {
  const width = hashes.length / hashLength;
  if (level < 0 || index < 0 || !Number.isInteger(width) || width > fullWidth) return Number.POSITIVE_INFINITY;
  return (index * fullWidth + width) * fullWidth ** level;
}
