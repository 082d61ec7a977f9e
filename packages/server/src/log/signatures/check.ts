/**
 * The part of admission that needs only a statement's bytes and its issuer's key: parsing, hashing, checking the
 * signature. It is most of the work and can run on any thread; whether the issuer may register is decided later.
 */
import {
  encodeCbor,
  encodeHex,
  leafHash,
  type PublicKey,
  parseStatement,
  type Statement,
  sha256,
  verifySignature,
} from "@attestry/core/statement";
import type { AdmittedEntry } from "../../storage/log-store.ts";
import { lookUpKeys } from "../look-up-keys.ts";

/** A well-formed statement. */
export interface CheckedStatement extends AdmittedEntry, Pick<Statement, "issuer" | "algorithm" | "key"> {
  /** Whether the key that it names signed it; undefined when that key is unknown here, or has another algorithm. */
  readonly isSigned: boolean | undefined;
  /** Identifies the certificates in its signed header; empty without any. */
  readonly chainId: string;
}

/** Public keys by the thumbprint that statements name them by; a thumbprint always means the same key. */
export interface KnownKeys {
  get(thumbprint: Uint8Array): PublicKey | undefined;
  add(thumbprint: Uint8Array, key: PublicKey): void;
  list(): readonly (readonly [thumbprint: Uint8Array, key: PublicKey])[];
}

const maxKnown = 10_000;

/** Drops the oldest keys when there are too many. */
export function createKnownKeys(): KnownKeys {
  const known = new Map<string, readonly [Uint8Array, PublicKey]>();
  return {
    get: (thumbprint) => known.get(encodeHex(thumbprint))?.[1],
    add(thumbprint: Uint8Array, key: PublicKey): void {
      known.set(encodeHex(thumbprint), [Uint8Array.from(thumbprint), key]);
      if (known.size > maxKnown) known.delete(known.keys().next().value as string);
    },
    list: () => [...known.values()],
  };
}

/** @throws as `parseStatement` */
export async function checkStatement(bytes: Uint8Array, known: KnownKeys): Promise<CheckedStatement> {
  const statement = parseStatement(bytes);
  // Statements without a time are indexed under 0.
  const { entry, issuedAt = 0, issuer, algorithm, key, signedChain } = statement;
  const chainId = signedChain === undefined ? "" : encodeHex(sha256(encodeCbor([...signedChain])));
  const publicKey = known.get(key.thumbprint);
  // RFC 9053 §2: the algorithm is the key's, never just the header's claim.
  const isKey = publicKey?.algorithm === algorithm;
  const isSigned = isKey ? await verifySignature(publicKey, statement.toBeSigned, statement.signature) : undefined;
  return {
    entry,
    leafHash: leafHash(entry),
    issuedAt,
    keys: lookUpKeys(statement),
    issuer,
    algorithm,
    key,
    chainId,
    isSigned,
  };
}
