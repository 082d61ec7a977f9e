/** The SHA-256 of a file, and of its beginnings. It imports only the runtime, so that a thread with it starts fast. */
import { createHash } from "node:crypto";
import { readSync } from "node:fs";

export interface HashRequest {
  readonly descriptor: number;
  readonly size: number;
}

export interface HashedPrefixes {
  readonly digest: Uint8Array;
  /** `digests` are those of the first `step` bytes, of the first `2 * step`, and so on. */
  readonly step: number;
  readonly digests: readonly Uint8Array[];
}

export function hashPrefixes({ descriptor, size }: HashRequest): HashedPrefixes {
  const step = Math.max(512, Math.ceil(size / 16_384));
  const [hash, buffer] = [createHash("sha256"), Buffer.allocUnsafeSlow(Math.min(step, 512 * 1024))];
  const digests: Uint8Array[] = [];
  for (let at = 0; ; ) {
    const count = readSync(descriptor, buffer, 0, Math.min(buffer.length, step - (at % step), size - at), at);
    if (count === 0) return { digest: new Uint8Array(hash.digest()), step, digests };
    hash.update(buffer.subarray(0, count));
    at += count;
    if (at % step === 0) digests.push(new Uint8Array(hash.copy().digest()));
  }
}
