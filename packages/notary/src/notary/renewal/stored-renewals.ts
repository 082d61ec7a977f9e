/**
 * The renewals of a whole log: `renewals/1.db`, `2.db`, … in the data folder. Each file holds the proofs as they were
 * when it was made, in compressed blocks, and never changes. The proofs in the newest file contain the earlier
 * renewals.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { AttestryError, decodeCbor, encodeCbor, equalBytes, parseStatement } from "@attestry/core";
import {
  asRenewalHash,
  type Covered,
  checkSeal,
  encodeRenewal,
  parseSeal,
  type Renewal,
  type RenewalHash,
  type RenewalTree,
  renewalLeaf,
  renewalRoot,
  renewalTree,
  withRenewal,
} from "@attestry/core/renewal";
import { nativeHash } from "./renewal-sealer.ts";

/** Proofs per block. Adjacent proofs compress well together, but each request unpacks and hashes a whole block. */
export const proofsPerBlock = 32;

export const renewalTablesSql = `
  CREATE TABLE IF NOT EXISTS blocks (number INTEGER PRIMARY KEY, root BLOB NOT NULL, proofs BLOB NOT NULL) STRICT;
  CREATE TABLE IF NOT EXISTS paths (number INTEGER PRIMARY KEY, path BLOB NOT NULL) STRICT;
  CREATE TABLE IF NOT EXISTS renewal (size INTEGER NOT NULL, seal BLOB NOT NULL) STRICT;`;

export function packBlock(block: readonly Covered[]): Uint8Array {
  const bytes = encodeCbor(block.map(({ proof, content }) => [proof, content ?? null]));
  return brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
}

export function buildBlockTree(hashName: RenewalHash, block: readonly Covered[]): RenewalTree {
  const hash = nativeHash(hashName);
  return renewalTree(
    hash,
    block.map((covered) => renewalLeaf(hash, covered)),
  );
}

/** The renewals' numbers, oldest first. */
export function listRenewals(folder: string): number[] {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => /^[1-9]\d*\.db$/.test(name)) : [];
  return names.map((name) => Number.parseInt(name, 10)).sort((a, b) => a - b);
}

/** The number of the newest renewal; 0 if there is none. */
export function findNewestRenewal(folder: string): number {
  return listRenewals(folder).at(-1) ?? 0;
}

export interface StoredRenewals {
  /** The entry's proof with its newest renewal, if it has one. @throws FATAL_CORRUPT */
  addRenewalTo(proof: Uint8Array, index: number): Uint8Array;
}

/** Opens the folder's renewals. A renewal that is added later is found without reopening. */
export function createRenewalReader(folder: string): StoredRenewals {
  let cachedBlock: { readonly path: string; readonly number: number; readonly block: readonly Renewal[] } | undefined;
  return {
    addRenewalTo(proof, index) {
      const newestNumber = findNewestRenewal(folder);
      if (newestNumber === 0) return proof;
      const path = join(folder, `${newestNumber}.db`);
      const number = Math.floor(index / proofsPerBlock);
      if (cachedBlock?.path !== path || cachedBlock.number !== number)
        cachedBlock = { path, number, block: readRenewalBlock(path, number) };
      const renewal = cachedBlock.block[index % proofsPerBlock];
      if (renewal === undefined) return proof;
      if (equalBytes(parseStatement(proof).entry, parseStatement(renewal.proof).entry))
        return withRenewal(proof, encodeRenewal(renewal));
      throw new AttestryError(
        "FATAL_CORRUPT",
        `${path} differs from the log at entry ${index}. Does it belong to another log?`,
      );
    },
  };
}

/** The renewals of a block, checked against the sealed root; none beyond the last block. @throws FATAL_CORRUPT */
export function readRenewalBlock(path: string, blockNumber: number): Renewal[] {
  try {
    using database = new DatabaseSync(path, { readOnly: true });
    const { size, seal } = database.prepare("SELECT size, seal FROM renewal").get() as {
      size: number;
      seal: Uint8Array;
    };
    const row = database
      .prepare("SELECT proofs, path FROM blocks JOIN paths USING (number) WHERE number = ?")
      .get(blockNumber);
    if (row === undefined && blockNumber * proofsPerBlock >= size) return [];
    const pairs = decodeCbor(brotliDecompressSync(row?.["proofs"] as Uint8Array)) as [Uint8Array, Uint8Array | null][];
    const block = pairs.map(([proof, content]) => ({ proof, content: content ?? undefined }));
    const upperPath = decodeCbor(row?.["path"] as Uint8Array) as Uint8Array[];
    const { hash, root } = parseSeal(seal);
    const hashName = asRenewalHash(hash) as RenewalHash;
    const tree = buildBlockTree(hashName, block);
    if (!equalBytes(renewalRoot(nativeHash(hashName), tree.root, upperPath), root))
      throw new Error("It leads to another root.");
    checkSeal(seal);
    return block.map((covered, index) => ({ ...covered, path: [...tree.path(index), ...upperPath], seal }));
  } catch (cause) {
    const message = `The renewal ${path} is damaged at entry ${blockNumber * proofsPerBlock} or after it. Restore it from a backup.`;
    throw new AttestryError("FATAL_CORRUPT", message, { cause });
  }
}
