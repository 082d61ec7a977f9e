/**
 * The part of admission that needs only a statement's bytes and its issuer's key: parsing, hashing, checking the
 * signature. It is most of the work and can run on any thread; whether the issuer may register is decided later.
 *
 * That decision is made on the main thread, so that revoking a key takes effect at once.
 */

import { reservedSignerOf } from "@attestry/core/internal/owners";
import {
  type AttestryError,
  encodeCbor,
  encodeHex,
  isAttestryError,
  keyForAlgorithm,
  leafHash,
  type PublicKey,
  parseStatement,
  type Statement,
  sha256,
  verifySignature,
} from "@attestry/core/statement";
import { LRUCache } from "lru-cache";
import { lookUpKeys } from "../look-up-keys.ts";
import type { AdmittedEntry } from "../store/log-store.ts";

/** A well-formed statement. */
export interface CheckedStatement extends AdmittedEntry, Pick<Statement, "issuer" | "algorithm" | "key"> {
  /**
   * Whether the key that the statement names signed it; undefined when that key is unknown here, or has another
   * algorithm.
   */
  readonly isSigned: boolean | undefined;
  /** Identifies the certificates in the statement's signed header; empty without any. */
  readonly chainId: string;
  /** Set if only the notary or a guard may sign it (`reservedSignerOf`), or if it says that the notary holds its key. */
  readonly isReserved?: true;
  /** Whether it revokes or replaces an entry, or is a sealed copy that names its original. */
  readonly namesOtherFile: boolean;
}

interface RefusedStatement {
  readonly error: AttestryError;
}

/** The result for one statement. */
export type StatementCheckResult = CheckedStatement | RefusedStatement;

/** Public keys by the thumbprint that statements name them by; a thumbprint always means the same key. */
export interface KnownKeys {
  get(thumbprint: Uint8Array): PublicKey | undefined;
  add(thumbprint: Uint8Array, key: PublicKey): void;
  list(): readonly (readonly [thumbprint: Uint8Array, key: PublicKey])[];
}

const maxKnownKeys = 10_000;

/** Drops the least recently used keys when there are too many. */
export function createKnownKeys(): KnownKeys {
  const keysByThumbprint = new LRUCache<string, readonly [Uint8Array, PublicKey]>({ max: maxKnownKeys });
  return {
    get: (thumbprint) => keysByThumbprint.get(encodeHex(thumbprint))?.[1],
    add(thumbprint: Uint8Array, key: PublicKey): void {
      keysByThumbprint.set(encodeHex(thumbprint), [Uint8Array.from(thumbprint), key]);
    },
    list: () => [...keysByThumbprint.values()],
  };
}

/** @throws as `parseStatement` */
export async function checkStatement(bytes: Uint8Array, knownKeys: KnownKeys): Promise<CheckedStatement> {
  const statement = parseStatement(bytes);
  return toCheckedStatement(statement, await checkSignature(statement, knownKeys));
}

/** For a statement that this process has just signed, so that its signature needs no check. */
export function checkOwnStatement(bytes: Uint8Array): StatementCheckResult {
  const parsed = parseOrRefuse(bytes);
  return "error" in parsed ? parsed : toCheckedStatement(parsed, true);
}

/**
 * Checks many statements, and returns refusals instead of throwing them. Each step is done for all statements before
 * the next one starts, so that its code and tables stay in the processor's cache.
 */
export async function checkStatements(
  statements: readonly Uint8Array[],
  knownKeys: KnownKeys,
): Promise<StatementCheckResult[]> {
  const parsed = statements.map(parseOrRefuse);
  const signatureResults = await Promise.all(
    parsed.map((statement) => ("error" in statement ? undefined : checkSignature(statement, knownKeys))),
  );
  return parsed.map((statement, index) =>
    "error" in statement ? statement : toCheckedStatement(statement, signatureResults[index]),
  );
}

function parseOrRefuse(bytes: Uint8Array): Statement | RefusedStatement {
  try {
    return parseStatement(bytes);
  } catch (error) {
    if (isAttestryError(error)) return { error };
    throw error;
  }
}

function checkSignature(statement: Statement, knownKeys: KnownKeys): Promise<boolean> | undefined {
  const publicKey = knownKeys.get(statement.key.thumbprint);
  const usableKey = publicKey && keyForAlgorithm(publicKey, statement.algorithm);
  return usableKey && verifySignature(usableKey, statement.toBeSigned, statement.signature);
}

function toCheckedStatement(statement: Statement, isSigned: boolean | undefined): CheckedStatement {
  // Statements without a time are indexed under 0.
  const { entry, issuedAt = 0, issuer, algorithm, key, signedChain } = statement;
  const chainId = signedChain === undefined ? "" : encodeHex(sha256(encodeCbor([...signedChain])));
  const keys = lookUpKeys(statement);
  const checked = {
    entry,
    leafHash: leafHash(entry),
    issuedAt,
    lookUpKeys: keys,
    issuer,
    algorithm,
    key,
    chainId,
    isSigned,
    namesOtherFile: (statement.relation ?? statement.original) !== undefined,
  };
  return (reservedSignerOf(statement) ?? statement.request) === undefined ? checked : { ...checked, isReserved: true };
}
