/**
 * Secrets and keys that follow from a key file (HKDF, RFC 5869). Nothing more is stored, so a backup has them, and all
 * notaries of a database have the same ones.
 */
import { createECDH, createPrivateKey, hkdfSync } from "node:crypto";
import { AttestryError, type Signer } from "@attestry/core/signing";
import { createThreadSigner, threadKey } from "./file-signer.ts";

/** 32 bytes, which tell nothing of the key or of the secrets for other purposes. */
export function deriveSecret(signer: Signer, purpose: string): Uint8Array {
  const { d } = threadKey(signer)?.export({ format: "jwk" }) ?? {};
  if (d === undefined) throw new AttestryError("UNAVAILABLE_KEYS", "The notary's own key is not in a file.");
  return new Uint8Array(hkdfSync("sha256", Buffer.from(d, "base64url"), "attestry", purpose, 32));
}

/** PKCS#8 of an Ed25519 key, up to its 32 bytes (RFC 8410 §7). */
const ed25519Prefix = Buffer.from("302e020100300506032b657004220420", "hex");

/** An Ed25519 signer: it always gives the same signature for the same data (RFC 8032 §5.1.6). */
export function createEd25519SignerFromSeed(seed: Uint8Array): Signer {
  return createThreadSigner(
    createPrivateKey({ key: Buffer.concat([ed25519Prefix, seed]), format: "der", type: "pkcs8" }),
  );
}

/** PKCS#8 of an ML-DSA-44 key in its seed form, up to the seed's 32 bytes. */
const mlDsa44Prefix = Buffer.from("3034020100300b060960864801650304031104228020", "hex");

export function createMlDsaSignerFromSeed(seed: Uint8Array): Signer {
  return createThreadSigner(
    createPrivateKey({ key: Buffer.concat([mlDsa44Prefix, seed]), format: "der", type: "pkcs8" }),
  );
}

/** An ES256 signer. All but one in four billion seeds are valid keys. */
export function createP256SignerFromSeed(seed: Uint8Array): Signer {
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(seed);
  const point = curve.getPublicKey();
  const [d = "", x = "", y = ""] = [Buffer.from(seed), point.subarray(1, 33), point.subarray(33)].map((part) =>
    part.toString("base64url"),
  );
  return createThreadSigner(createPrivateKey({ key: { kty: "EC", crv: "P-256", d, x, y }, format: "jwk" }));
}
