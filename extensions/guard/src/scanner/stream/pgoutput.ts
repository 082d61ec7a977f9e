/** The messages of logical replication that a guard needs (PostgreSQL 15, §55.9; protocol version 1). */
import { textOfBytes, unreadableSourceError } from "../sources/snapshot.ts";

/**
 * A value for each column of the relation; undefined for a large (TOASTed) value that did not change, which PostgreSQL
 * does not send.
 */
export type Tuple = readonly (string | null | undefined)[];

export type ReplicationMessage =
  | { readonly kind: "begin"; readonly commitLsn: bigint; readonly xid: number }
  | { readonly kind: "relation"; readonly relationId: number; readonly columns: readonly string[] }
  /** `before` has at least the key's columns. An update may leave it out unless the key changed. */
  | { readonly kind: "row"; readonly relationId: number; readonly before?: Tuple; readonly after?: Tuple }
  | { readonly kind: "truncate"; readonly relationIds: readonly number[] };

/** Undefined for a message that says nothing about rows. */
export function parseReplicationMessage(bytes: Buffer): ReplicationMessage | undefined {
  let offset = 1;
  const advance = (length: number): number => {
    offset += length;
    if (offset > bytes.length) throw unreadableSourceError("a message of the stream is cut off.");
    return offset - length;
  };
  const readLetter = (): string => String.fromCharCode(bytes.readUInt8(advance(1)));
  const readInt32 = (): number => bytes.readUInt32BE(advance(4));
  const readName = (): string => bytes.toString("utf8", advance(bytes.indexOf(0, offset) + 1 - offset), offset - 1);
  const readList = <T>(length: number, readItem: () => T): T[] => Array.from({ length }, readItem);
  const readTuple = (): Tuple =>
    readList(bytes.readUInt16BE(advance(2)), () => {
      const kind = readLetter();
      if (kind === "n") return null;
      return kind === "u" ? undefined : textOfBytes(bytes.subarray(advance(readInt32()), offset));
    });
  const type = String.fromCharCode(bytes[0] ?? 0);
  switch (type) {
    case "B":
      return { kind: "begin", commitLsn: bytes.readBigUInt64BE(advance(16)), xid: readInt32() };
    case "R": {
      // The relation's id; its schema, name and replica identity are skipped.
      const [relationId] = [readInt32(), readName(), readName(), readLetter()];
      const columns = readList(
        bytes.readUInt16BE(advance(2)),
        () => [readLetter(), readName(), advance(8)][1] as string,
      );
      return { kind: "relation", relationId, columns };
    }
    case "I":
    case "U":
    case "D": {
      const relationId = readInt32();
      const tupleKind = readLetter();
      const first = readTuple();
      if (tupleKind === "N") return { kind: "row", relationId, after: first };
      if (type === "D") return { kind: "row", relationId, before: first };
      readLetter();
      return { kind: "row", relationId, before: first, after: readTuple() };
    }
    case "T": {
      const [count] = [readInt32(), readLetter()];
      return { kind: "truncate", relationIds: readList(count, readInt32) };
    }
    default:
      return undefined;
  }
}

/** A position in the write-ahead log, such as `0/16B3748`. */
export function parseLsn(text: string): bigint {
  const [high, low] = text.split("/");
  return (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);
}

export function encodeLsn(position: bigint): string {
  return `${(position >> 32n).toString(16)}/${(position & 0xffffffffn).toString(16)}`.toUpperCase();
}

export interface SnapshotVisibility {
  /** No transaction with this id or a higher one had finished. */
  readonly xmax: bigint;
  /** Whether a committed transaction's changes are visible in the snapshot. */
  isVisible(xid: number): boolean;
}

/** Parses `xmin:xmax:running,…`. Transaction ids in the stream have only the lower 32 bits, and wrap around. */
export function parseSnapshotVisibility(text: string): SnapshotVisibility {
  const [, xmax = "", running = ""] = text.split(":");
  const lowBitsOf = (xid: string): number => Number(BigInt(xid) & 0xffffffffn);
  const end = lowBitsOf(xmax);
  const runningXids = new Set(running === "" ? [] : running.split(",").map(lowBitsOf));
  return { xmax: BigInt(xmax), isVisible: (xid) => ((xid - end) | 0) < 0 && !runningXids.has(xid) };
}
