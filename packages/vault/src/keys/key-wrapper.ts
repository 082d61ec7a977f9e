/**
 * The `KeyWrapper` port to the vault's key-encryption keys: it wraps the data key of each object. A wrapped key names
 * its key-encryption key, so it can be unwrapped after a rotation and after a move to another key store. Layouts:
 * docs/format/vault.md.
 */
import { AttestryError, decodeCbor, encodeCbor, encodeUtf8, isAttestryError } from "@attestry/core";
import { dataKeyLength } from "../format/segment-stream.ts";

/** Drivers: `openKeyring` (a file), `openPkcs11` (a hardware module), Azure Key Vault. Each passes `testKeyWrapper`. */
export interface KeyWrapper {
  /**
   * Id of the current key-encryption key: kind, ":", name of the key ("local:5f0c…"). It changes with a rotation; keys
   * wrapped under another id need re-wrapping.
   */
  readonly id: string;
  /**
   * Wraps 32 bytes for the object that `context` names. For the result, `wrapperIdOf` returns `id`.
   * @throws UNAVAILABLE_KEYS
   */
  wrap(dataKey: Uint8Array, context: string): Promise<Uint8Array>;
  /**
   * Unwraps a key that was wrapped for the same context, by the newest key or an older one.
   * @throws FATAL_CORRUPT when it was changed or has another context, UNAVAILABLE_KEYS when the key is not available
   */
  unwrap(wrapped: Uint8Array, context: string): Promise<Uint8Array>;
}

/** A parsed wrapped key. */
export interface ParsedWrappedKey {
  /** The key-encryption key, as `KeyWrapper.id` named it. */
  readonly id: string;
  /** The wrapped data key; its format is the driver's. */
  readonly body: Uint8Array;
}

/** Deterministic CBOR: `[id, body]`. */
export function encodeWrapped({ id, body }: ParsedWrappedKey): Uint8Array {
  return encodeCbor([id, body]);
}

/** @throws FATAL_CORRUPT when the bytes are not a wrapped key */
export function parseWrapped(wrapped: Uint8Array): ParsedWrappedKey {
  const [id, body, ...extraItems] = decodeArray(wrapped);
  if (typeof id !== "string" || !(body instanceof Uint8Array) || extraItems.length > 0) throw damagedWrapping();
  return { id, body };
}

/** The id of the key that wrapped these bytes. @throws FATAL_CORRUPT when they are not a wrapped key */
export function wrapperIdOf(wrapped: Uint8Array): string {
  return parseWrapped(wrapped).id;
}

/** The associated data of each wrapped key: the UTF-8 of "attestry/vault-key ", then the object's id. */
export function encodeContext(context: string): Uint8Array {
  return encodeUtf8(`attestry/vault-key ${context}`);
}

/** Returns the key to be wrapped, if it has 32 bytes. @throws FATAL_INTERNAL */
export function checkDataKey(dataKey: Uint8Array): Uint8Array {
  if (dataKey.length !== dataKeyLength) throw new AttestryError("FATAL_INTERNAL", "A data key has 32 bytes.");
  return dataKey;
}

/** The error of every driver for a wrapped key that cannot be unwrapped. It does not say why. */
export function damagedWrapping(): AttestryError {
  return new AttestryError(
    "FATAL_CORRUPT",
    "The wrapped key is damaged, or belongs to another object. Restore the catalogue from a backup.",
  );
}

/** The error of every driver for a missing key. */
export function missingKey(id: string, cure = "Restore it from a backup."): AttestryError {
  return new AttestryError("UNAVAILABLE_KEYS", `The key ${id}, which wrapped this object's key, is missing. ${cure}`, {
    data: { key: id },
  });
}

/** Key-encryption keys that this program can create and delete, as far as the key store allows it. */
export interface RotatingKeys extends KeyWrapper {
  /** Creates a new key, which becomes the current one. */
  readonly addKey?: (() => Promise<unknown>) | undefined;
  /** Deletes each key that `inUse` does not name, except the current one. */
  readonly retire?: ((inUse: ReadonlySet<string>) => Promise<unknown>) | undefined;
  /** Makes the key store's newest key the current one, which another notary may have created. */
  readonly refresh?: (() => Promise<void>) | undefined;
}

/** Key stores for unwrapping only. Their `id` may be just a prefix: "pkcs11:". */
export type UnwrappingKeys = Pick<KeyWrapper, "id" | "unwrap">;

/**
 * Combines key stores for a move to another one: the first wraps, and each unwraps the keys that it wrapped.
 * @throws the errors of the key stores
 */
export function combineWrappers(current: KeyWrapper, ...older: readonly UnwrappingKeys[]): KeyWrapper {
  return {
    get id() {
      return current.id;
    },
    wrap: (dataKey, context) => current.wrap(dataKey, context),
    unwrap: combineUnwrappers([current, ...older]),
  };
}

/** Unwraps with the key store that has the named key. */
export function combineUnwrappers(keyStores: readonly UnwrappingKeys[]): KeyWrapper["unwrap"] {
  return async (wrapped, context) => {
    const { id } = parseWrapped(wrapped);
    let missingError = missingKey(id);
    for (const keys of keyStores.filter((candidate) => kindOf(candidate.id) === kindOf(id))) {
      try {
        return await keys.unwrap(wrapped, context);
      } catch (error) {
        if (!isMissingKeyError(error, id)) throw error;
        missingError = error; // another key store of the same kind may have the key
      }
    }
    throw missingError;
  };
}

/** Whether the error is that of `missingKey` for that key. */
export function isMissingKeyError(error: unknown, id: string): error is AttestryError {
  return isAttestryError(error) && error.code === "UNAVAILABLE_KEYS" && error.data["key"] === id;
}

function kindOf(id: string): string {
  return id.slice(0, id.indexOf(":") + 1);
}

function decodeArray(wrapped: Uint8Array): readonly unknown[] {
  try {
    const value = decodeCbor(wrapped);
    if (Array.isArray(value)) return value;
  } catch {
    // harmless: reported; reported below, in this function's own error
  }
  throw damagedWrapping();
}
