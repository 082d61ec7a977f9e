/**
 * The `IssuerStore` port: the enrolled issuers, and their certificate chains. Nothing is ever deleted, so a revoked
 * issuer's earlier statements can still be verified.
 */
import { AttestryError } from "@attestry/core";

/** An enrolled issuer: identified by a raw key, or by certificates under an X.509 root. */
export interface Issuer {
  /** `key`: RFC 9679 thumbprint of the key. `root`: SHA-256 of the certificate. Both as base64url. */
  readonly id: string;
  readonly kind: "key" | "root";
  /**
   * The `iss` claim of the issuer's statements; undefined for a root whose certificates may use any of their own names.
   */
  readonly issuer: string | undefined;
  /** `key`: COSE_Key. `root`: the certificate, DER. */
  readonly material: Uint8Array;
  /** Whole seconds of Unix time. */
  readonly addedAt: number;
  readonly revoked: Revocation | undefined;
  /** The seal of the notary that wrote the row, if it had a key of its own. */
  readonly seal?: string;
}

export interface Revocation {
  readonly at: number;
  readonly reason: string;
}

/** The error that `revoke` throws, in every driver. */
export function notEnrolledError(): AttestryError {
  return new AttestryError("NOT_FOUND", "No issuer has this id, or it is already revoked.");
}

/**
 * Errors of every method: UNAVAILABLE_STORAGE when the storage refuses temporarily, FATAL_CORRUPT when its content is
 * invalid.
 */
export interface IssuerStore {
  /** All issuers, including revoked ones, in the order they were added. */
  list(): Promise<Issuer[]>;

  /** The issuer with that id, revoked or not. */
  read(id: string): Promise<Issuer | undefined>;

  /** Durable when it resolves. @throws CONFLICT_EXISTS when the id exists */
  add(issuer: Issuer): Promise<void>;

  /** Durable when it resolves. @throws NOT_FOUND when the id does not exist, or was revoked before */
  revoke(id: string, revocation: Revocation, seal?: string): Promise<void>;

  /** Overwrites the row with that id, unless that would undo a revocation. Durable when it resolves. */
  replace(issuer: Issuer): Promise<void>;

  /**
   * Stores a chain (DER, the issuer's certificate first) under the SHA-256 of its first certificate. Durable when it
   * resolves.
   */
  putChain(x5t: Uint8Array, chain: readonly Uint8Array[]): Promise<void>;

  readChain(x5t: Uint8Array): Promise<Uint8Array[] | undefined>;

  /**
   * Calls back within a second after another process changed something, until the store is closed; undefined if no
   * other process can write to the store.
   * @returns a function that looks for a change at once
   */
  watch?(onChange: () => Promise<void>): () => Promise<void>;

  /** Closes the storage. Later calls reject. */
  close(): Promise<void>;
}
