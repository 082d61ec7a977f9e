/** Messages to and from the thread that writes the log. A batch is two buffers that are transferred, not copied. */
import type { AdmittedEntry, Batch } from "../log-store.ts";

/** A command for the writer thread. Commands run one at a time, in order; each except `close` is answered. */
export type WriterCommand =
  | { readonly append: PackedBatch }
  | { readonly putCosigned: { readonly size: number; readonly note: Uint8Array } }
  | "try"
  | "close";

export type WriterResponse =
  | "done"
  /** The log's size is not the one that the batch extends. */
  | { readonly conflict: { readonly expected: number; readonly found: number } }
  /** Nothing was written: a reader prevents the write-ahead file, which has this many bytes, from being cleared. */
  | { readonly walBytes: number }
  /** The error that SQLite threw. */
  | { readonly message: string; readonly code: unknown; readonly errcode: unknown };

export interface PackedBatch extends Pick<Batch, "expectedSize" | "tiles" | "head"> {
  /** For each entry: its time of issue, its length, and the length of its search keys. */
  readonly entryHeaders: Float64Array<ArrayBuffer>;
  /** For each entry: its bytes, its leaf hash, its search keys. */
  readonly bytes: Uint8Array<ArrayBuffer>;
}

const hashLength = 32;

export function packBatch({ expectedSize, entries, tiles, head }: Batch): PackedBatch {
  const entryHeaders = new Float64Array(3 * entries.length);
  let length = 0;
  entries.forEach(({ entry, issuedAt, lookUpKeys }, index) => {
    entryHeaders.set([issuedAt, entry.length, lookUpKeys.length], 3 * index);
    length += entry.length + hashLength + lookUpKeys.length;
  });
  const bytes = new Uint8Array(length);
  let offset = 0;
  const appendBytes = (part: Uint8Array): void => {
    bytes.set(part, offset);
    offset += part.length;
  };
  for (const { entry, leafHash, lookUpKeys } of entries) {
    appendBytes(entry);
    appendBytes(leafHash);
    appendBytes(lookUpKeys);
  }
  return { expectedSize, tiles, head, entryHeaders, bytes };
}

/** Byte strings in the result are views of the packed buffers. */
export function unpackBatch({ expectedSize, tiles, head, entryHeaders, bytes }: PackedBatch): Batch {
  let offset = 0;
  const readBytes = (length: number): Uint8Array => {
    offset += length;
    return bytes.subarray(offset - length, offset);
  };
  const entries: AdmittedEntry[] = [];
  for (let index = 0; index < entryHeaders.length; index += 3) {
    const entry = readBytes(entryHeaders[index + 1] as number);
    const leafHash = readBytes(hashLength);
    entries.push({
      entry,
      leafHash,
      issuedAt: entryHeaders[index] as number,
      lookUpKeys: readBytes(entryHeaders[index + 2] as number),
    });
  }
  return { expectedSize, entries, tiles, head };
}
