/** Bulk operations, in statements that every supported database accepts. */
import { Buffer } from "node:buffer";
import type { Insertable } from "kysely";
import type { Reading, RegisterKind, TableName, Tables, Writing } from "./tables.ts";
import type { Write } from "./writer.ts";

/** The context passed to each part of the store. */
export interface Parts {
  readonly db: Reading;
  readonly kind: RegisterKind;
  /** Within a turn. */
  readonly write: Write;
  /** For data unrelated to records and applications; allowed at any time. */
  readonly writeAnytime: Write;
}

/** Splits items into batches that fit one statement. @param each parameters per item */
export function inPieces<T>({ mostValues }: Pick<RegisterKind, "mostValues">, items: readonly T[], each = 1): T[][] {
  const length = Math.min(1000, Math.floor((mostValues - 10) / each));
  return Array.from({ length: Math.ceil(items.length / length) }, (_, at) =>
    items.slice(at * length, (at + 1) * length),
  );
}

export async function insertAll<T extends TableName>(
  tables: Writing,
  kind: RegisterKind,
  table: T,
  rows: readonly Tables[T][],
): Promise<void> {
  const [first] = rows;
  if (first === undefined) return;
  for (const piece of inPieces(kind, rows, Object.keys(first).length))
    await tables
      .insertInto(table)
      .values(piece as unknown as Insertable<Tables[T]>[])
      .execute();
}

/** A view that every driver takes as bytes. */
export function toBytes(bytes: Uint8Array): Uint8Array {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

export const nothing: Uint8Array = Buffer.alloc(0);
