/** Reads a caller's content in parts, so that memory stays flat whatever its size. */
import { createHash } from "node:crypto";
import { AttestryError, isAttestryError } from "@attestry/core";
import type { FileContent } from "./types.ts";

/** The bytes of one request of an upload. */
export const partSize: number = 4 * 1024 * 1024;

export function isContent(value: unknown): value is FileContent {
  return value instanceof Uint8Array || value instanceof Blob || Symbol.asyncIterator in Object(value);
}

/** Yields parts of `partSize` bytes, and last a shorter one, which may be empty. A part is valid until the next one is read. */
export async function* readParts(content: FileContent): AsyncGenerator<Uint8Array, void> {
  const part = Buffer.allocUnsafeSlow(partSize);
  let filled = 0;
  for await (const chunk of readChunks(content)) {
    for (let offset = 0; offset < chunk.length;) {
      const piece = chunk.subarray(offset, offset + partSize - filled);
      part.set(piece, filled);
      offset += piece.length;
      filled = (filled + piece.length) % partSize;
      if (filled === 0) yield part;
    }
  }
  yield part.subarray(0, filled);
}

export async function hashContent(content: FileContent): Promise<Uint8Array> {
  const hasher = createHash("sha256");
  for await (const chunk of readChunks(content)) hasher.update(chunk);
  return hasher.digest();
}

/** @throws USAGE, USAGE_FILE */
async function* readChunks(content: FileContent): AsyncGenerator<Uint8Array> {
  if (content instanceof Uint8Array) return yield content;
  let size = 0;
  try {
    for await (const chunk of content instanceof Blob ? content.stream() : content) {
      if (!(chunk instanceof Uint8Array)) throw new AttestryError("USAGE", "The stream must give bytes, and not text.");
      size += chunk.length;
      yield chunk;
    }
  } catch (cause) {
    if (isAttestryError(cause)) throw cause;
    throw new AttestryError("USAGE_FILE", `The content cannot be read: ${String(cause)}`, { cause });
  }
  // A stream that was read before, as by a call that is being repeated, looks empty.
  if (size === 0 && !(content instanceof Blob))
    throw new AttestryError("USAGE", "The stream is empty, or was read before. For an empty file, give its bytes.");
}
