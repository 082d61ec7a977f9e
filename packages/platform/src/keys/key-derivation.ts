/**
 * Derives a key from a passphrase: by scrypt (RFC 7914), which is costly for graphics cards; or by PBKDF2 with
 * HMAC-SHA-256 (NIST SP 800-132), the only one of the two that a FIPS provider offers.
 */
import { getFips, pbkdf2, scrypt } from "node:crypto";
import { promisify } from "node:util";
import { AttestryError } from "@attestry/core/signing";

export type ScryptCost = { readonly N: number; readonly r: number; readonly p: number };
export type KdfCost = ScryptCost | { readonly iterations: number };

/** OpenSSL refuses more than 32 MiB, so N is 2^14 (16 MiB), and p makes a guess as expensive as N = 2^17, p = 1. */
const scryptCost: ScryptCost = { N: 16_384, r: 8, p: 5 };
/** The lowest cost that readers accept. */
export const minScryptCost: ScryptCost = { N: 1024, r: 8, p: 1 };
/** The number of iterations that OWASP recommends. */
export const pbkdf2Iterations = 600_000;

/**
 * Who made a passphrase. A generated one has 192 random bits and cannot be guessed, so it gets the lowest cost that
 * readers accept.
 */
export type PassphraseOrigin = "chosen" | "generated";

/**
 * The cost for newly encrypted keys: PBKDF2 in FIPS mode, or when $ATTESTRY_KDF asks for it.
 * @throws USAGE
 */
export function chooseKdfCost(origin: PassphraseOrigin = "chosen"): KdfCost {
  const kdfName = process.env["ATTESTRY_KDF"] || (getFips() ? "pbkdf2" : "scrypt");
  if (kdfName === "pbkdf2") return { iterations: pbkdf2Iterations };
  if (kdfName === "scrypt") return origin === "generated" ? minScryptCost : scryptCost;
  throw new AttestryError("USAGE", `ATTESTRY_KDF takes scrypt or pbkdf2, not "${kdfName}".`);
}

/** Derives a 32-byte key, on the thread pool. @throws as `checkScryptAllowed` */
export async function deriveKey(passphrase: string, salt: Uint8Array, cost: KdfCost): Promise<Uint8Array> {
  if ("iterations" in cost) return promisify(pbkdf2)(passphrase, salt, cost.iterations, 32, "sha256");
  checkScryptAllowed();
  const options = { ...cost, maxmem: 128 * cost.r * (cost.N + cost.p + 2) + 1 };
  return new Promise((resolve, reject) =>
    scrypt(passphrase, salt, 32, options, (error, key) => (error ? reject(error) : resolve(key))),
  );
}

/** @throws USAGE in FIPS mode */
export function checkScryptAllowed(): void {
  if (!getFips()) return;
  const message =
    "The keys are encrypted with scrypt, which FIPS mode does not allow. " +
    "Run this once outside FIPS mode: ATTESTRY_KDF=pbkdf2 attestry key replace passphrase (docs/reference/compliance.md#run-in-fips-mode).";
  throw new AttestryError("USAGE", message);
}
