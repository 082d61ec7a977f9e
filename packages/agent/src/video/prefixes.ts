/**
 * Computes the SHA-256 of a file and of its prefixes. This module imports only from Node, so that a worker thread that
 * loads it starts fast.
 */
import { createHash } from "node:crypto";

export interface HashedPrefixes {
  readonly digest: Uint8Array;
  /** `digests` are those of the first `step` bytes, of the first `2 * step`, and so on. */
  readonly step: number;
  readonly digests: readonly Uint8Array[];
}

/** @param blocks the file's content, of `size` bytes */
export function hashPrefixes(blocks: Iterable<Uint8Array>, size: number): HashedPrefixes {
  const step = Math.max(512, Math.ceil(size / 8192));
  const hash = createHash("sha256");
  const digests: Uint8Array[] = [];
  let offset = 0;
  for (const block of blocks) {
    for (let position = 0; position < block.length;) {
      const part = block.subarray(position, position + step - (offset % step));
      hash.update(part);
      position += part.length;
      offset += part.length;
      if (offset % step === 0) digests.push(new Uint8Array(hash.copy().digest()));
    }
  }
  return { digest: new Uint8Array(hash.digest()), step, digests };
}
