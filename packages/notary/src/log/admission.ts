/**
 * Decides which statements the log accepts: signed by an enrolled issuer's key, with claims within bounds, and
 * about something that the issuer may speak for. An entry is permanent, so all checks are made here, before it is appended.
 */

import {
  AttestryError,
  encodeBase64Url,
  equalBytes,
  keyForAlgorithm,
  keyThumbprint,
  type PublicKey,
  parseEvidence,
  parseStatement,
  sha256,
  thumbprintUri,
} from "@attestry/core";
import type { RegisterOptions } from "@attestry/core/client";
import { batchCalls } from "@attestry/platform/internal/system";
import { LRUCache } from "lru-cache";
import type { CheckEntitled } from "./entitlement.ts";
import type { Issuers } from "./issuers/issuers.ts";
import type { CheckOutcome, CheckPool } from "./signatures/check-pool.ts";
import { type CheckedStatement, checkOwnStatement } from "./signatures/check-statement.ts";

/** The most seconds that a statement's time may be ahead of the notary's clock. */
const maxAheadSeconds = 300;

export interface AdmissionOptions {
  readonly issuers: Issuers;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly checkPool: Pick<CheckPool, "check" | "addKey">;
  readonly checkEntitled: CheckEntitled;
  /** The name that the notary gave the local user. Programs may also name that key by its thumbprint. */
  readonly localUser?: string | undefined;
}

/** An entry, or the reason for refusing the statement. */
export type AdmissionResult = CheckedStatement | { readonly error: unknown };

/** What a request declares about one of its statements. */
export interface Declaration extends RegisterOptions {
  /** Any object that the statements of one request share. Default: the statement came alone. */
  readonly request?: object;
}

export interface StatementSource extends RegisterOptions {
  /**
   * True if this process signed all the statements and has held them in memory since. Their signatures and their
   * signer's right to sign them are then not checked, so never set it for bytes from a request or a database.
   */
  readonly isSignedHere?: boolean;
  /** True for the notary's own events. They do not wait for the issuers to be reloaded, and are not files. */
  readonly isOwnEvent?: boolean;
  /** The number of requests that the statements came in. Default 1. */
  readonly requestCount?: number;
  /** One for each statement, in place of `revive` and `addPage`. Without it, all statements came in one request. */
  readonly declarations?: readonly Declaration[];
}

export interface Admission {
  /**
   * Checks statements and turns them into entries. Each may be refused for its own reason: MALFORMED_*,
   * POLICY_TOO_LARGE, POLICY_CLAIMS, POLICY_AUTHORITY, POLICY_ISSUER_UNKNOWN, POLICY_ISSUER_REVOKED, VERIFY_ISSUER, VERIFY_ALGORITHM,
   * VERIFY_SIGNATURE, VERIFY_CERTIFICATE, VERIFY_KEY_MISMATCH, or an unexpected error.
   */
  admit(statements: readonly Uint8Array[], source?: StatementSource): Promise<AdmissionResult[]>;
}

export function createAdmission(options: AdmissionOptions): Admission {
  const { issuers, now, checkPool, checkEntitled, localUser } = options;
  const getCertifiedKey = createCertifiedKeyFinder(issuers);
  for (const issuer of issuers.list())
    if (issuer.kind === "key") checkPool.addKey(keyThumbprint(issuer.key), issuer.key);

  function requireEnrolledKey({ key, issuer }: CheckedStatement): PublicKey {
    const enrollment = issuers.findKey(key.thumbprint);
    if (enrollment === undefined) throw new AttestryError("POLICY_ISSUER_UNKNOWN");
    if (enrollment.revoked !== undefined) throw new AttestryError("POLICY_ISSUER_REVOKED");
    const isOwnName = enrollment.issuer === localUser && issuer === thumbprintUri(key.thumbprint);
    if (enrollment.issuer !== issuer && !isOwnName) throw new AttestryError("VERIFY_ISSUER");
    return enrollment.key;
  }

  /** Returns synchronously if the checking threads knew the issuer's key, as they usually do. */
  function admitChecked(
    checkedStatement: CheckedStatement,
    bytes: Uint8Array,
  ): CheckedStatement | Promise<CheckedStatement> {
    const time = now();
    checkTime(checkedStatement.issuedAt, time);
    if (checkedStatement.key.kind === "x5t")
      return getCertifiedKey(checkedStatement, bytes, time).then((key) => admitSigned(checkedStatement, bytes, key));
    return admitSigned(checkedStatement, bytes, requireEnrolledKey(checkedStatement));
  }

  function admitSigned(
    checkedStatement: CheckedStatement,
    bytes: Uint8Array,
    key: PublicKey,
  ): CheckedStatement | Promise<CheckedStatement> {
    if (keyForAlgorithm(key, checkedStatement.algorithm) === undefined) throw new AttestryError("VERIFY_ALGORITHM");
    if (checkedStatement.isSigned === undefined) return checkAgain(checkedStatement, bytes, key);
    if (!checkedStatement.isSigned) throw new AttestryError("VERIFY_SIGNATURE");
    return checkedStatement;
  }

  async function checkAgain(
    checkedStatement: CheckedStatement,
    bytes: Uint8Array,
    key: PublicKey,
  ): Promise<CheckedStatement> {
    checkPool.addKey(checkedStatement.key.thumbprint, key);
    const [rechecked] = await checkPool.check([bytes]);
    if (rechecked === undefined || "error" in rechecked) throw rechecked?.error;
    return admitSigned(rechecked, bytes, key);
  }

  return {
    async admit(statements: readonly Uint8Array[], { isSignedHere }: StatementSource = {}): Promise<AdmissionResult[]> {
      const outcomes = isSignedHere ? statements.map(checkOwnStatement) : await checkPool.check(statements);
      const results: AdmissionResult[] = [];
      for (let index = 0; index < outcomes.length; index++) {
        const outcome = outcomes[index] as CheckOutcome;
        try {
          if ("error" in outcome) throw outcome.error;
          const admission = admitChecked(outcome, statements[index] as Uint8Array);
          const entry = admission instanceof Promise ? await admission : admission;
          const entitlementCheck = isSignedHere ? undefined : checkEntitled(outcome);
          if (entitlementCheck !== undefined) await entitlementCheck;
          results.push(entry);
        } catch (error) {
          results.push({ error });
        }
      }
      return results;
    },
  };
}

function checkTime(issuedAt: number, time: number): void {
  if (issuedAt <= time + maxAheadSeconds) return;
  throw new AttestryError(
    "POLICY_CLAIMS",
    `The statement's time (iat) is ${issuedAt - time} s ahead of the notary's clock.`,
  );
}

/** How many keys of checked certificates are remembered. */
const maxCachedKeys = 10_000;

interface CertifiedKey {
  readonly publicKey: PublicKey;
  readonly notBefore: number;
  readonly notAfter: number;
  /** Id of the enrolled root that the chain leads to. */
  readonly rootId: string;
  readonly names: readonly string[];
}

/**
 * Returns a function that finds the key of a statement's certificate. A chain is checked when its leaf is first seen,
 * stored for proof files, and accepted from then on while every certificate is valid and its root enrolled.
 */
function createCertifiedKeyFinder(
  issuers: Issuers,
): (statement: CheckedStatement, bytes: Uint8Array, time: number) => Promise<PublicKey> {
  const cache = new LRUCache<string, CertifiedKey>({ max: maxCachedKeys });

  async function check(thumbprint: Uint8Array, bytes: Uint8Array, time: number): Promise<CertifiedKey> {
    const chain = await chainOf(thumbprint, bytes, issuers);
    const roots = issuers.list().filter(({ kind }) => kind === "root");
    const activeRoots = roots.filter(({ revoked }) => revoked === undefined);
    const { certificateNames, checkChain } = await import("@attestry/core/x509");
    const validChain = await checkChain({ chain, roots: activeRoots.map(({ material }) => material), at: time }).catch(
      async (error: unknown) => {
        // A chain to a revoked root gets its own error.
        await checkChain({ chain, roots: roots.map(({ material }) => material), at: time }).catch(() => {
          throw error;
        });
        throw new AttestryError("POLICY_ISSUER_REVOKED");
      },
    );
    await issuers.putChain(thumbprint, chain);
    return {
      publicKey: validChain.leaf.publicKey as PublicKey, // checkChain refuses a leaf without a key
      notBefore: Math.max(...validChain.path.map(({ notBefore }) => notBefore)),
      notAfter: Math.min(...validChain.path.map(({ notAfter }) => notAfter)),
      rootId: encodeBase64Url(sha256(validChain.root.der)),
      names: certificateNames(validChain.leaf),
    };
  }

  return async (statement, bytes, time) => {
    // If the chain is in the signed header, a proof cannot use the stored chain in its place. So each such chain must
    // be valid by itself, and is part of the cache key.
    const id = encodeBase64Url(statement.key.thumbprint) + statement.chainId;
    let key = cache.get(id);
    const root = key && issuers.find(key.rootId);
    if (key === undefined || time < key.notBefore || time > key.notAfter || root?.revoked !== undefined) {
      key = await check(statement.key.thumbprint, bytes, time);
      cache.set(id, key);
    }
    const rootIssuerName = issuers.find(key.rootId)?.issuer ?? statement.issuer;
    if (rootIssuerName !== statement.issuer || !key.names.includes(rootIssuerName))
      throw new AttestryError("VERIFY_ISSUER");
    return key.publicKey;
  };
}

/**
 * The chain in the statement's signed or unprotected header, or the one that was stored when its leaf was first seen.
 */
async function chainOf(thumbprint: Uint8Array, bytes: Uint8Array, issuers: Issuers): Promise<readonly Uint8Array[]> {
  const { signedChain, unprotected } = parseStatement(bytes);
  const chain = signedChain ?? parseEvidence(unprotected).chain ?? (await issuers.readChain(thumbprint));
  const leaf = chain?.[0];
  if (chain === undefined || leaf === undefined) {
    throw new AttestryError(
      "VERIFY_CERTIFICATE",
      "The statement names a certificate, but its chain (x5chain) is missing.",
    );
  }
  if (!equalBytes(sha256(leaf), thumbprint)) throw new AttestryError("VERIFY_KEY_MISMATCH");
  return chain;
}

/**
 * Admission on a shared database, where another notary may have enrolled or revoked an issuer a moment ago. It looks
 * for such changes first.
 */
export function withIssuerRefresh({ admit }: Admission, issuers: Pick<Issuers, "catchUp">): Admission {
  // All callers that arrive during one query share the next query, so anonymous clients cannot flood the database.
  const catchUp = batchCalls<void, void>(async (calls) => {
    await issuers.catchUp();
    return calls;
  });
  return {
    async admit(statements, source) {
      if (source?.isOwnEvent !== true) await catchUp();
      return admit(statements, source);
    },
  };
}
