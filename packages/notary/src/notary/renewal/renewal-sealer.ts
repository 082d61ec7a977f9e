/** Signs the root of a renewal with an ML-DSA-87 key (FIPS 204), and has it time-stamped by authorities (RFC 3161). */
import { createPublicKey, generateKeyPairSync, hash, type KeyObject, sign } from "node:crypto";
import { AttestryError, decodeBase64Url } from "@attestry/core";
import {
  encodeSeal,
  type HashFunction,
  type RenewalHash,
  renewalImprint,
  renewalKeyName,
  renewalToBeSigned,
} from "@attestry/core/renewal";
import { encodeKeyPem, parseKeyPem } from "@attestry/platform/internal/keys";
import { readPrivateFile, writePrivateFile } from "@attestry/platform/internal/system";
import { requestTimeStamp } from "@attestry/platform/internal/tsa";

export interface Sealer {
  readonly hash: RenewalHash;
  /** The keys, as trust files name them. */
  readonly keys: readonly string[];
  /**
   * @returns the encoded seal
   * @throws as `requestTimeStamp`
   */
  seal(root: Uint8Array): Promise<Uint8Array>;
}

export interface SealerOptions {
  readonly hash: RenewalHash;
  readonly keys: readonly KeyObject[];
  readonly authorities: readonly { readonly url: string; readonly roots: readonly Uint8Array[] }[];
  /** Milliseconds of Unix time. */
  readonly clock?: () => number;
}

/** OpenSSL's hash, which is many times faster than core's. */
export function nativeHash(name: RenewalHash): HashFunction {
  return (data) => hash(name, data, "buffer");
}

export function createSealer({ hash: name, keys, authorities, clock = Date.now }: SealerOptions): Sealer {
  return {
    hash: name,
    keys: keys.map((key) => renewalKeyName(publicKeyOf(key))),
    async seal(root) {
      const head = { hash: name, root, time: Math.floor(clock() / 1000) };
      const stamps = await Promise.all(
        authorities.map((authority) => requestTimeStamp({ ...authority, imprint: renewalImprint(head) })),
      );
      const signatures = keys.map((key) => ({
        ...publicKeyOf(key),
        signature: sign(null, renewalToBeSigned(head), key),
      }));
      return encodeSeal({ ...head, signatures, timeStamps: stamps.map(({ token }) => token) });
    },
  };
}

/**
 * @returns the new key's name in trust files
 * @throws as `writePrivateFile`
 */
export async function createRenewalKey(path: string, passphrase: string | undefined): Promise<string> {
  const { privateKey } = generateKeyPairSync("ml-dsa-87");
  await writePrivateFile(path, await encodeKeyPem(privateKey, passphrase));
  return renewalKeyName(publicKeyOf(privateKey));
}

/** @throws NOT_FOUND, USAGE_FILE, USAGE_PASSPHRASE, MALFORMED_KEY */
export async function openRenewalKey(path: string, passphrase: string | undefined): Promise<KeyObject> {
  const key = parseKeyPem(await readPrivateFile(path), passphrase);
  if (key.asymmetricKeyType === "ml-dsa-87") return key;
  throw new AttestryError("USAGE_FILE", `${path} is not an ML-DSA-87 key. Create one: attestry renew key FILE`);
}

function publicKeyOf(key: KeyObject): { readonly algorithm: string; readonly key: Uint8Array } {
  const { pub }: { kty?: unknown; pub?: unknown } = createPublicKey(key).export({ format: "jwk" });
  return { algorithm: "ML-DSA-87", key: decodeBase64Url(String(pub)) };
}
