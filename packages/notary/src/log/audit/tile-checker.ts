/** Audits tiles: their leaf hashes against the entries, and all higher hashes against the derived ones. */
import { encodeHex, equalBytes, fullWidth, hashLength } from "@attestry/core";
import type { AuditContext } from "./audit-context.ts";
import type { AuditFinding } from "./finding.ts";
import { reasonOf } from "./scan-store.ts";

export interface TileChecker {
  /** The leaf hashes that the tiles have for these entries. An incomplete tile is one finding. */
  readLeaves(from: number, to: number): Promise<(Uint8Array | undefined)[]>;
  /** Receives a derived node, in the order in which the tree grows. */
  readonly addNode: (level: number, index: number, hash: Uint8Array) => void;
  /** Compares the tiles that have become full with the stored ones. */
  checkFullTiles(): Promise<void>;
  /** Compares the partial tiles at the right edge with the stored ones. */
  finish(): Promise<void>;
}

interface DerivedTile {
  readonly level: number;
  readonly index: number;
  readonly hashes: Uint8Array[];
}

export function createTileChecker(context: AuditContext): TileChecker {
  let leafTile: { readonly index: number; readonly hashes: Uint8Array; isShort: boolean } | undefined; // the last one read
  const partialTiles = new Map<number, DerivedTile>(); // by level
  const fullTiles: DerivedTile[] = [];

  async function readTile(level: number, index: number): Promise<Uint8Array> {
    try {
      const hashes = await context.store.readTile(level, index);
      if (hashes === undefined) report(context, { level, index }, "missing", "is missing");
      return hashes ?? new Uint8Array();
    } catch (error) {
      report(context, { level, index }, "unreadable", `cannot be read: ${reasonOf(error)}`);
      return new Uint8Array();
    }
  }

  async function readLeafTile(index: number, width: number): Promise<Uint8Array> {
    if (leafTile?.index !== index) leafTile = { index, hashes: await readTile(0, index), isShort: false };
    // An incomplete tile is reported once, at the first entry that it lacks.
    if (!leafTile.isShort) leafTile.isShort = reportIfShort(context, { level: 0, index }, leafTile.hashes, width);
    return leafTile.hashes;
  }

  async function check({ level, index, hashes }: DerivedTile): Promise<void> {
    const storedHashes = await readTile(level, index);
    if (reportIfShort(context, { level, index }, storedHashes, hashes.length)) return;
    hashes.forEach((hash, position) => {
      const storedHash = storedHashes.subarray(position * hashLength, (position + 1) * hashLength);
      if (equalBytes(hash, storedHash)) return;
      const difference = { expected: encodeHex(hash), found: encodeHex(storedHash) };
      report(context, { level, index, position }, "changed", `has another hash at ${position}`, difference);
    });
  }

  return {
    async readLeaves(from: number, to: number): Promise<(Uint8Array | undefined)[]> {
      const leaves: (Uint8Array | undefined)[] = [];
      for (let index = from; index < to; index++) {
        const position = index % fullWidth;
        const tileIndex = Math.floor(index / fullWidth);
        const hashes = await readLeafTile(tileIndex, Math.min(fullWidth, to - tileIndex * fullWidth));
        const hash = hashes.subarray(position * hashLength, (position + 1) * hashLength);
        leaves.push(hash.length === hashLength ? hash : undefined);
      }
      return leaves;
    },
    addNode: (level: number, index: number, hash: Uint8Array): void => {
      if (level === 0 || level % 8 !== 0) return;
      const tile = partialTiles.get(level / 8) ?? {
        level: level / 8,
        index: Math.floor(index / fullWidth),
        hashes: [],
      };
      partialTiles.set(tile.level, tile);
      if (tile.hashes.push(hash) < fullWidth) return;
      partialTiles.delete(tile.level);
      fullTiles.push(tile);
    },
    async checkFullTiles(): Promise<void> {
      for (const tile of fullTiles.splice(0)) await check(tile);
    },
    async finish(): Promise<void> {
      for (const tile of partialTiles.values()) await check(tile);
    },
  };
}

type TileLocation = { readonly level: number; readonly index: number; readonly position?: number };

function report(
  { findings }: AuditContext,
  at: TileLocation,
  problem: AuditFinding["problem"],
  description: string,
  difference: Pick<AuditFinding, "expected" | "found"> = {},
): void {
  const message = `The tile at level ${at.level}, index ${at.index} ${description}.`;
  findings.push({ code: "proof-data-differs", record: "tile", problem, at: { ...at }, ...difference, message });
}

/** Reports a tile with too few hashes, but not a missing tile, which has already been reported. */
function reportIfShort(context: AuditContext, at: TileLocation, storedHashes: Uint8Array, width: number): boolean {
  const isShort = storedHashes.length < width * hashLength;
  const storedWidth = storedHashes.length / hashLength;
  if (isShort && storedWidth > 0) {
    report(context, at, "changed", "has too few hashes", {
      expected: `${width} hashes`,
      found: `${storedWidth} hashes`,
    });
  }
  return isShort;
}
