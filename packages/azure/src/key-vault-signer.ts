/** The `Signer` whose key stays in Azure Key Vault or a Managed HSM: RSA, P-256 or P-384. Only digests are sent. */
import { hash } from "node:crypto";
import { AttestryError, concatBytes, isAttestryError } from "@attestry/core";
import { type PublicKey, publicKey, rsaPublicKey, type Signer } from "@attestry/core/signing";
import type * as Keys from "@azure/keyvault-keys";
import { checkAddress, createEntraCredential, describeFailure, failureOf } from "./account.ts";
import { clientOptionsOf, type KeyVaultOptions } from "./key-vault.ts";
import { loadSdk } from "./sdk.ts";

export interface KeyVaultSignerOptions extends Pick<KeyVaultOptions, "credential" | "client"> {
  /** "https://NAME.vault.azure.net/keys/KEY", optionally with "/VERSION". The identity needs get and sign for it. */
  readonly address: string;
}

const curves = new Map([
  ["P-256", "ES256"],
  ["P-384", "ES384"],
] as const);

/**
 * Without a version in the address, the signer keeps using the key version that is the newest now, since a certificate
 * matches only one version.
 * @throws USAGE, MALFORMED_KEY, UNAVAILABLE_KEYS; the signer's `sign` throws UNAVAILABLE_KEYS
 */
export async function openKeyVaultSigner(options: KeyVaultSignerOptions): Promise<Signer> {
  const { origin, pathname } = checkAddress(options.address);
  const [, name, version] = /^\/keys\/([\w-]+)(?:\/(\w+))?\/?$/.exec(pathname) ?? [];
  if (name === undefined)
    throw new AttestryError("USAGE", "A key's address in Key Vault looks like https://NAME.vault.azure.net/keys/KEY.");
  const { CryptographyClient, KeyClient } = loadSdk<typeof Keys>("@azure/keyvault-keys");
  const { credential = createEntraCredential() } = options;
  const clientOptions = clientOptionsOf(options);
  const vaultKey = await callKeyVault(() =>
    new KeyClient(origin, credential, clientOptions).getKey(name, version ? { version } : {}),
  );
  const key = publicKeyOf(vaultKey.key ?? {});
  const { properties } = vaultKey;
  // The key material is left out (`key: {}`), so that the library cannot try to sign locally.
  const remoteKey = { id: `${origin}/keys/${name}/${properties.version}`, name, key: {}, properties };
  const cryptoClient = new CryptographyClient(remoteKey, credential, clientOptions);
  return {
    publicKey: key,
    async sign(data) {
      const digest = hash(key.algorithm === "ES384" ? "sha384" : "sha256", data, "buffer");
      return Uint8Array.from((await callKeyVault(() => cryptoClient.sign(key.algorithm, digest))).result);
    },
  };
}

function publicKeyOf({ n, e, crv, x, y }: Keys.JsonWebKey): PublicKey {
  const stripLeadingZeros = (bytes: Uint8Array): Uint8Array => bytes.subarray(bytes.findIndex((byte) => byte !== 0));
  if (n !== undefined && e !== undefined) return rsaPublicKey(stripLeadingZeros(n), stripLeadingZeros(e));
  const algorithm = [...curves].find(([curve]) => curve === crv)?.[1];
  if (algorithm !== undefined && x !== undefined && y !== undefined)
    return publicKey(algorithm, concatBytes(Uint8Array.of(4), x, y));
  throw new AttestryError("MALFORMED_KEY", "The key in Key Vault is not RSA, P-256 or P-384.");
}

async function callKeyVault<T>(call: () => Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    if (isAttestryError(error)) throw error;
    const failure = failureOf(error);
    throw new AttestryError("UNAVAILABLE_KEYS", describeFailure("Azure Key Vault", failure), { data: { ...failure } });
  }
}
