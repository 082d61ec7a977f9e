/** The part of the `RegisterStore` port that keeps names and values, encrypted, and their key. */
import type { Hash } from "@attestry/core/register";

/** A value that a salted hash stands for, encrypted. */
export interface Secret {
  /** The hash, 32 bytes. */
  readonly digest: Uint8Array;
  readonly sealed: Uint8Array;
  /** The search key of a name; undefined for other values. */
  readonly lookUp: Uint8Array | undefined;
}

export interface NewKey {
  readonly wrapped: Uint8Array;
  /** A stored secret under this key, with the same digest. */
  reseal(digest: Uint8Array, sealed: Uint8Array): Secret;
  /** Further secrets, under this key. */
  readonly added: readonly Secret[];
}

export interface SecretStore {
  /**
   * The known secrets for these hashes, keyed by hexadecimal hash.
   * @param of also include this application's secrets, which become permanent once it is registered
   */
  readSecrets(
    digests: readonly Hash[],
    of?: { readonly register: string; readonly number: number },
  ): Promise<ReadonlyMap<Hash, Uint8Array>>;
  /** The hashes that stand for a name, by any of its forms (`Secrets.lookUpsOf`). */
  findSecrets(lookUps: readonly Uint8Array[]): Promise<Uint8Array[]>;
  /** The key that secrets are encrypted with, encrypted itself. */
  readKey(): Promise<Uint8Array | undefined>;
  /** Stores the key unless one exists, and returns the stored one. */
  putKey(wrapped: Uint8Array): Promise<Uint8Array>;
  /**
   * Replaces the key and every secret, those of applications too, in one transaction. Only within `inTurn`.
   * @returns how many secrets it encrypted again @throws what `reseal` throws
   */
  replaceKey(key: NewKey): Promise<number>;
}
