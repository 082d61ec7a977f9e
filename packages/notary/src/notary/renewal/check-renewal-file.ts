/**
 * Checks a stored renewal as a whole. A running notary, in contrast, checks only the block of proofs that it is
 * serving.
 */
import { AttestryError, equalBytes, isAttestryError, parseProofFile, parseStatement } from "@attestry/core";
import {
  asRenewalHash,
  checkSeal,
  parseRenewal,
  parseSeal,
  type Renewal,
  type RenewalHash,
  renewalImprint,
  renewalTree,
} from "@attestry/core/renewal";
import { openReadOnly } from "@attestry/platform/internal/sqlite";
import type { LogStore } from "../../log/store/log-store.ts";
import { checkTokenStandalone } from "../anchoring/check-stored-proof.ts";
import { nativeHash } from "./renewal-sealer.ts";
import { buildBlockTree, proofsPerBlock, readRenewalBlock } from "./stored-renewals.ts";

export interface CheckedRenewalFile {
  readonly seal: Uint8Array;
  /**
   * Who sealed the renewal, as phrases for a report: the name of each key that signed it, and the number of time
   * stamps.
   */
  readonly sealers: readonly string[];
}

/**
 * @param previousSeal the seal of the renewal before it, which it must cover
 * @throws FATAL_CORRUPT with the first flaw
 */
export async function checkRenewalFile(
  path: string,
  log: Pick<LogStore, "readEntries">,
  previousSeal: Uint8Array | undefined,
): Promise<CheckedRenewalFile> {
  const createCorruptError = (problem: string): AttestryError =>
    new AttestryError("FATAL_CORRUPT", `The renewal ${path} ${problem}. Restore it from a backup.`);
  const { size, seal, roots } = readTables(path, createCorruptError);
  const sealers = await checkSealers(seal).catch((error: unknown) => {
    throw isAttestryError(error)
      ? createCorruptError(`has a seal that is not valid: ${error.message.replace(/\.$/, "")}`)
      : error;
  });
  if (sealers.length === 0) throw createCorruptError("has a seal without any signature or time stamp");
  const { hash, root } = parseSeal(seal);
  const hashName = asRenewalHash(hash) as RenewalHash;
  let from = 0;
  for (const [blockNumber, storedRoot] of roots.entries()) {
    const block = readRenewalBlock(path, blockNumber);
    if (block.length === 0 || !equalBytes(buildBlockTree(hashName, block).root, storedRoot))
      throw createCorruptError(`has a changed block at entry ${blockNumber * proofsPerBlock}`);
    if (blockNumber === 0 && previousSeal !== undefined && !coversSeal(block[0] as Renewal, previousSeal))
      throw createCorruptError("does not cover the one before it: one of the two was exchanged");
    const entries = await log.readEntries(from, from + block.length);
    const index = block.findIndex(
      ({ proof }, index) => !equalBytes(parseStatement(proof).entry, entries[index] ?? emptyBytes),
    );
    if (index >= 0) throw createCorruptError(`differs from the log at entry ${from + index}`);
    from += block.length;
  }
  if (from === 0 || !equalBytes(renewalTree(nativeHash(hashName), roots).root, root))
    throw createCorruptError(`lacks the entries from ${from} on`);
  if (from !== size) throw createCorruptError(`has ${from} entries, and says ${size}`);
  return { seal, sealers };
}

const emptyBytes = new Uint8Array();

function readTables(
  path: string,
  createCorruptError: (problem: string) => AttestryError,
): { size: number; seal: Uint8Array; roots: Uint8Array[] } {
  using database = openReadOnly(path);
  const queryAll = (sql: string) => {
    try {
      return database.prepare(sql).all();
    } catch {
      throw createCorruptError("has unexpected tables");
    }
  };
  const [renewalRow, ...extraRows] = queryAll("SELECT size, seal FROM renewal");
  if (!(renewalRow?.["seal"] instanceof Uint8Array) || extraRows.length > 0)
    throw createCorruptError("has no seal, or several");
  const roots = queryAll("SELECT root FROM blocks ORDER BY number").map((row) => row["root"] as Uint8Array);
  if (queryAll("SELECT count(*) AS count FROM paths")[0]?.["count"] !== roots.length)
    throw createCorruptError("does not have one path for each block");
  return { size: renewalRow["size"] as number, seal: renewalRow["seal"], roots };
}

async function checkSealers(bytes: Uint8Array): Promise<string[]> {
  const seal = parseSeal(bytes);
  for (const token of seal.timeStamps) await checkTokenStandalone(token, renewalImprint(seal));
  const stampCount = seal.timeStamps.length;
  const keyNames = checkSeal(bytes);
  if (stampCount === 0) return [...keyNames];
  return [...keyNames, stampCount === 1 ? "1 time stamp" : `${stampCount} time stamps`];
}

function coversSeal({ proof }: Renewal, seal: Uint8Array): boolean {
  const { renewals = [] } = parseProofFile(proof).evidence;
  return renewals.some((renewal) => equalBytes(parseRenewal(renewal).seal, seal));
}
