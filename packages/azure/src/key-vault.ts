/**
 * The `KeyWrapper` whose key-encryption keys stay in Azure Key Vault or a Managed HSM. Its wrapKey (RSA-OAEP-256, or
 * A256KW for the symmetric keys of a Managed HSM) supports no associated data. So it wraps a fresh one-time key, and
 * AES-256-GCM with that key wraps the data key with the object's id as associated data: `body = length of the wrapped
 * key (2 bytes) ‖ wrapped key ‖ nonce ‖ ciphertext ‖ tag`. The newest version of the key wraps, every version unwraps.
 */

import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { AttestryError, concatBytes, isAttestryError } from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import {
  checkDataKey,
  damagedWrapping,
  dataKeyLength,
  encodeContext,
  encodeWrapped,
  type KeyWrapper,
  missingKey,
  parseWrapped,
} from "@attestry/vault/internal/ports";
import type { TokenCredential } from "@azure/identity";
import type * as Keys from "@azure/keyvault-keys";
import { checkAddress, createEntraCredential, describeFailure, failureOf } from "./account.ts";
import { loadSdk } from "./sdk.ts";

export interface KeyVaultOptions {
  /**
   * The vault's address: "https://NAME.vault.azure.net", "https://NAME.vault.usgovcloudapi.net", "https://NAME.managedhsm.azure.net".
   */
  readonly vault: string;
  /** The key's name. The identity needs the permissions get, wrapKey and unwrapKey for it. */
  readonly key: string;
  /** Default: Entra ID by DefaultAzureCredential. */
  readonly credential?: TokenCredential | undefined;
  /** Options for Microsoft's client library, such as a proxy, retries or another transport. */
  readonly client?: Keys.KeyClientOptions & Keys.CryptographyClientOptions;
}

/** The library asks for its newest version of the API, which Azure Government gets late. */
export function clientOptionsOf({ client }: Pick<KeyVaultOptions, "client">): NonNullable<KeyVaultOptions["client"]> {
  return { serviceVersion: "7.4", ...client };
}

const idPrefix = "azure:";
const nonceLength = 12;
const tagLength = 16;
/** Length of A256KW's result for 32 bytes (RFC 3394). RSA's has the length of the modulus, at least 256. */
const aesWrappedLength = 40;

/**
 * Opens an existing key; a vault's keys are created and rotated in the vault.
 * @throws USAGE when the libraries are not installed or the key cannot wrap, UNAVAILABLE_KEYS
 */
export async function openKeyVault(options: KeyVaultOptions): Promise<KeyWrapper> {
  const { CryptographyClient, KeyClient } = loadSdk<typeof Keys>("@azure/keyvault-keys");
  const { key: name, credential = createEntraCredential() } = options;
  const clientOptions = clientOptionsOf(options);
  const vaultUrl = checkAddress(options.vault);
  const prefix = `${idPrefix}${vaultUrl.host}/${name}/`;
  const clients = new Map<string, Keys.CryptographyClient>();

  // The service does not return the newest version if it is disabled. The wrapper is opened anyway, since older
  // versions can still unwrap.
  const newestKey = await callKeyVault(name, () =>
    new KeyClient(vaultUrl.href, credential, clientOptions).getKey(name),
  ).catch((error: unknown) => {
    if (isAttestryError(error) && error.data["reason"] === "KeyDisabled") return undefined;
    throw error;
  });
  const id = prefix + (newestKey?.properties.version ?? "");

  /** The client for the key version that an id names. Throws if the id is not that of a version of this key. */
  function clientOf(id: string): Keys.CryptographyClient {
    const version = id.startsWith(prefix) ? id.slice(prefix.length) : "";
    if (!/^[0-9a-zA-Z]{1,64}$/.test(version)) throw missingKey(id);
    const cryptoClient = clients.get(id) ?? new CryptographyClient(toKeyReference(version), credential, clientOptions);
    clients.set(id, cryptoClient);
    return cryptoClient;
  }

  /**
   * Describes a key version by its address alone. If it had the key's details, the library itself would refuse every
   * operation of an expired key, even unwrapping, which the service allows.
   */
  function toKeyReference(version: string): Keys.KeyVaultKey {
    const id = `${vaultUrl.origin}/keys/${name}/${version}`;
    return { id, name, key: {}, properties: { vaultUrl: vaultUrl.origin, name, version } };
  }

  return {
    id,
    async wrap(dataKey, context) {
      checkDataKey(dataKey);
      if (newestKey === undefined) throw keyRefusedError(name, "KeyDisabled");
      if (newestKey.keyOperations?.includes("wrapKey") === false) throw keyRefusedError(name, "KeyOperationForbidden");
      const algorithm = newestKey.keyType?.startsWith("RSA") === true ? "RSA-OAEP-256" : "A256KW";
      const oneTimeKey = randomBytes(32);
      const { result } = await callKeyVault(name, () => clientOf(id).wrapKey(algorithm, oneTimeKey), id);
      const body = concatBytes(encodeLength(result), result, encryptDataKey(oneTimeKey, dataKey, context));
      oneTimeKey.fill(0);
      return encodeWrapped({ id, body });
    },
    async unwrap(wrapped, context) {
      const { id, body } = parseWrapped(wrapped);
      const client = clientOf(id);
      const [wrappedKey, encrypted] = splitBody(body);
      const algorithm = wrappedKey.length === aesWrappedLength ? "A256KW" : "RSA-OAEP-256";
      const { result: oneTimeKey } = await callKeyVault(name, () => client.unwrapKey(algorithm, wrappedKey), id);
      const dataKey = decryptDataKey(oneTimeKey, encrypted, context);
      oneTimeKey.fill(0);
      return dataKey;
    },
  };
}

function encodeLength(bytes: Uint8Array): Uint8Array {
  return Uint8Array.of(bytes.length >> 8, bytes.length & 0xff);
}

function splitBody(body: Uint8Array): [wrappedKey: Uint8Array, encrypted: Uint8Array] {
  const end = 2 + (body[0] ?? 0) * 256 + (body[1] ?? 0);
  const encryptedLength = nonceLength + dataKeyLength + tagLength;
  if (end === 2 || body.length !== end + encryptedLength) throw damagedWrapping();
  return [body.subarray(2, end), body.subarray(end)];
}

function encryptDataKey(key: Uint8Array, dataKey: Uint8Array, context: string): Uint8Array {
  const nonce = randomBytes(nonceLength);
  const cipher = createCipheriv("aes-256-gcm", key, nonce, { authTagLength: tagLength });
  cipher.setAAD(encodeContext(context));
  return concatBytes(nonce, cipher.update(dataKey), cipher.final(), cipher.getAuthTag());
}

function decryptDataKey(key: Uint8Array, encrypted: Uint8Array, context: string): Uint8Array {
  const end = encrypted.length - tagLength;
  try {
    const decipher = createDecipheriv("aes-256-gcm", key, encrypted.subarray(0, nonceLength), {
      authTagLength: tagLength,
    });
    decipher.setAAD(encodeContext(context));
    decipher.setAuthTag(encrypted.subarray(end));
    return concatBytes(decipher.update(encrypted.subarray(nonceLength, end)), decipher.final());
  } catch {
    throw damagedWrapping();
  }
}

/** Maps Key Vault's errors to ours. @param id the key version that the call needs, if known */
async function callKeyVault<T>(name: string, call: () => Promise<T>, id?: string): Promise<T> {
  try {
    return await call();
  } catch (error) {
    if (isAttestryError(error)) throw error;
    const { status, reason } = failureOf(error);
    if (id !== undefined && status === 404) throw missingKey(id);
    if (id !== undefined && status === 400) throw damagedWrapping(); // the service's code for bytes that cannot be unwrapped
    const innerCode = innerErrorCodeOf(error);
    if (status === 403 && innerCode !== undefined && Object.hasOwn(refusalMessages, innerCode))
      throw keyRefusedError(name, innerCode);
    const message = describeFailure("Azure Key Vault", { status, reason });
    throw new AttestryError("UNAVAILABLE_KEYS", message, { data: { status, reason } });
  }
}

/** Why Key Vault refuses to use a key, by its error code, and what to do. */
const refusalMessages: Readonly<Record<string, string>> = {
  KeyExpired:
    "has expired: it can still unwrap, but not wrap. Create a new version of it there, or set a later date, and restart the notary",
  KeyNotYetValid: "is not valid yet: it cannot wrap before the date that is set there",
  KeyDisabled: "is disabled: enable it there, or create a new version, and restart the notary",
  KeyOperationForbidden: "may not be used for wrapping: allow wrapKey and unwrapKey there, and restart the notary",
};

function keyRefusedError(name: string, reason: string): AttestryError {
  const message = `The key "${name}" of Azure Key Vault ${refusalMessages[reason]}.`;
  return new AttestryError("UNAVAILABLE_KEYS", message, { data: { status: 403, reason } });
}

/** The code of the inner error, which tells the refusals apart. The outer code is "Forbidden" for all of them. */
function innerErrorCodeOf(error: unknown): string | undefined {
  const innerSchema = v.object({ innerError: v.object({ code: v.string() }) });
  const errorSchema = v.object({ details: v.object({ error: innerSchema }) });
  return v.is(errorSchema, error) ? error.details.error.innerError.code : undefined;
}
