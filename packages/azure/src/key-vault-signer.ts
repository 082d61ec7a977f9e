/** The `Signer` whose key stays in Azure Key Vault or a Managed HSM: RSA, P-256 or P-384. Only digests are sent. */
import { hash } from "node:crypto";
import { AttestryError, concatBytes, isAttestryError } from "@attestry/core";
import { type PublicKey, publicKey, rsaPublicKey, type Signer } from "@attestry/core/signing";
import type * as Keys from "@azure/keyvault-keys";
import { answerOf, checkAddress, entraCredential, saidOf } from "./account.ts";
import type { KeyVaultOptions } from "./key-vault.ts";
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
  const { credential = entraCredential(), client = {} } = options;
  const found = await asked(() => new KeyClient(origin, credential, client).getKey(name, version ? { version } : {}));
  const key = publicKeyOf(found.key ?? {});
  const { properties } = found;
  // The key material is left out (`key: {}`), so that the library cannot try to sign locally.
  const remote = { id: `${origin}/keys/${name}/${properties.version}`, name, key: {}, properties };
  const signing = new CryptographyClient(remote, credential, client);
  return {
    publicKey: key,
    async sign(data) {
      const digest = hash(key.algorithm === "ES384" ? "sha384" : "sha256", data, "buffer");
      return Uint8Array.from((await asked(() => signing.sign(key.algorithm, digest))).result);
    },
  };
}

function publicKeyOf({ n, e, crv, x, y }: Keys.JsonWebKey): PublicKey {
  const unsigned = (bytes: Uint8Array): Uint8Array => bytes.subarray(bytes.findIndex((byte) => byte !== 0));
  if (n !== undefined && e !== undefined) return rsaPublicKey(unsigned(n), unsigned(e));
  const algorithm = [...curves].find(([curve]) => curve === crv)?.[1];
  if (algorithm !== undefined && x !== undefined && y !== undefined)
    return publicKey(algorithm, concatBytes(Uint8Array.of(4), x, y));
  throw new AttestryError("MALFORMED_KEY", "The key in Key Vault is not RSA, P-256 or P-384.");
}

async function asked<T>(act: () => Promise<T>): Promise<T> {
  try {
    return await act();
  } catch (error) {
    if (isAttestryError(error)) throw error;
    const answer = answerOf(error);
    throw new AttestryError("UNAVAILABLE_KEYS", saidOf("Azure Key Vault", answer), { data: { ...answer } });
  }
}
