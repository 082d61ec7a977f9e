/**
 * The `KeyWrapper` whose key-encryption keys never leave a hardware module: AES-256 keys behind PKCS#11 (OASIS, v2.40)
 * that wrap by CKM_AES_GCM, with our nonce or the module's. They are the token's secret keys that share one label
 * (CKA_LABEL). The key with the greatest CKA_ID, read as a number, is the current one; every key can unwrap.
 */
import { isAttestryError } from "@attestry/core";
import { dataKeyLength } from "../format/segment-stream.ts";
import {
  checkDataKey,
  damagedWrapping,
  encodeWrapped,
  type KeyWrapper,
  missingKey,
  parseWrapped,
} from "./key-wrapper.ts";
import { loadPkcs11Library } from "./pkcs11-binding.ts";
import { bodyLength, createKeyOperations } from "./pkcs11-keys.ts";
import { openToken, type Pkcs11Session } from "./pkcs11-token.ts";

export interface Pkcs11Options {
  /** Path of the module's shared library. */
  readonly library: string;
  /** Label of the token. */
  readonly token: string;
  readonly pin: string;
  /** Label of the keys. Default "attestry-vault". */
  readonly label?: string | undefined;
  /** Folder of the package pkcs11js, if it is not installed beside the server. */
  readonly binding?: string | undefined;
  /** Whether to create the first key if there is none. Default true. */
  readonly createsFirstKey?: boolean | undefined;
}

export interface Pkcs11Keys extends KeyWrapper {
  /** Creates a key in the module, which becomes the current one; returns its id. @throws UNAVAILABLE_KEYS */
  addKey(): Promise<string>;
  /**
   * Destroys each of the label's keys that `inUse` does not name, except the current one; returns their ids. Data keys
   * wrapped with them are lost.
   * @throws UNAVAILABLE_KEYS
   */
  retire(inUse: ReadonlySet<string>): Promise<readonly string[]>;
  /** Makes the module's newest key the current one. @throws UNAVAILABLE_KEYS */
  refresh(): Promise<void>;
  /** Closes the session; the next use opens another. */
  close(): Promise<void>;
}

/**
 * Opens a module. If it has no key with the label yet, the first one is created. A key that is created elsewhere later
 * can unwrap at once, and becomes the current one at the next opening or `refresh`.
 * @throws USAGE (no pkcs11js, or no such library), USAGE_PASSPHRASE (the PIN), UNAVAILABLE_KEYS
 */
export async function openPkcs11(options: Pkcs11Options): Promise<Pkcs11Keys> {
  const library = loadPkcs11Library(options.library, options.binding);
  const token = openToken(library, options.token, options.pin);
  const { list, find, create, destroy, encrypt, decrypt } = createKeyOperations(
    library,
    options.label ?? "attestry-vault",
  );
  let id =
    (await token.withSession(list)).at(-1) ??
    (options.createsFirstKey === false ? "pkcs11:" : await token.withSession(create));

  /** Rejects unless the key can unwrap what it has wrapped. */
  async function checkKeyWorks(session: Pkcs11Session, id: string): Promise<void> {
    const key = find(session, id);
    await decrypt(session, key, await encrypt(session, key, new Uint8Array(dataKeyLength), ""), "");
  }

  /**
   * Modules report a wrong GCM tag with different error codes, some with a generic one (SoftHSM: CKR_GENERAL_ERROR). So
   * the wrapped key counts as damaged if the same error occurs before and after a test that the key works; any other
   * error means that the module is unavailable.
   */
  async function unwrapBody(id: string, body: Uint8Array, context: string): Promise<Uint8Array> {
    const attempt = () => token.withSession((session) => decrypt(session, find(session, id), body, context));
    try {
      return await attempt();
    } catch (error) {
      const reason = moduleErrorCodeOf(error);
      if (reason === undefined) throw error;
      await token.withSession((session) => checkKeyWorks(session, id));
      return await attempt().catch((secondError: unknown) => {
        throw moduleErrorCodeOf(secondError) === reason ? damagedWrapping() : secondError;
      });
    }
  }

  return {
    get id() {
      return id;
    },
    async wrap(dataKey, context) {
      checkDataKey(dataKey);
      const wrapId = id;
      const body = await token.withSession((session) => encrypt(session, find(session, wrapId), dataKey, context));
      return encodeWrapped({ id: wrapId, body });
    },
    async unwrap(wrapped, context) {
      const { id, body } = parseWrapped(wrapped);
      if (!/^pkcs11:([0-9a-f]{2}){1,64}$/.test(id)) throw missingKey(id);
      if (body.length !== bodyLength) throw damagedWrapping();
      return unwrapBody(id, body, context);
    },
    async addKey() {
      id = await token.withSession(create);
      return id;
    },
    async retire(inUse) {
      const retiredIds = (await token.withSession(list)).filter((keyId) => keyId !== id && !inUse.has(keyId));
      for (const keyId of retiredIds) await token.withSession(async (session) => destroy(session, keyId));
      return retiredIds;
    },
    async refresh() {
      id = (await token.withSession(list)).at(-1) ?? id;
    },
    close: () => token.close(),
  };
}

/** The module's error code, if the error came from the module. */
function moduleErrorCodeOf(error: unknown): unknown {
  return isAttestryError(error) ? error.data["reason"] : undefined;
}
