/** Hashes a file again, if the trust file requires a renewal that covers the content. */
import { AttestryError } from "@attestry/core";
import type { RenewalHash } from "@attestry/core/renewal";

const pieceLength = 8 * 1024 * 1024;

/** Returns `verify`'s option `rehash` for this file. That function throws USAGE_FILE if the file cannot be read. */
export function rehashBlob(file: Blob): (hash: RenewalHash) => Promise<Uint8Array> {
  const known: Partial<Record<RenewalHash, Promise<Uint8Array>>> = {};
  async function read(hash: RenewalHash): Promise<Uint8Array> {
    const hasher = (await import("@attestry/core/renewal")).hashFunctions[hash].create();
    try {
      for (let at = 0; at < file.size; at += pieceLength)
        hasher.update(new Uint8Array(await file.slice(at, at + pieceLength).arrayBuffer()));
    } catch (cause) {
      throw new AttestryError("USAGE_FILE", "The file cannot be read any more.", { cause });
    }
    return hasher.digest();
  }
  return (hash) => (known[hash] ??= read(hash));
}
