/** Random secrets that are shown once, and stored only as a hash: API tokens, session ids, one-time codes. */
import { createHmac, hash, randomBytes, timingSafeEqual } from "node:crypto";

/** 32 random bytes as base64url: 43 characters. */
export function newSecret(): string {
  return randomBytes(32).toString("base64url");
}

/** The stored form of a secret: SHA-256, in hexadecimal. Secrets of 256 random bits need no slower hash. */
export function hashSecret(secret: string): string {
  return hash("sha256", secret, "hex");
}

/** Compares with the secret in constant time. Stores only the secret's hash. */
export function matcherOf(secret: string): (given: string) => boolean {
  const expected = hash("sha256", secret, "buffer");
  return (given) => timingSafeEqual(hash("sha256", given, "buffer"), expected);
}

/** Derives a second secret for one purpose. The original secret cannot be computed from the result. */
export function deriveSecret(secret: string, purpose: string): string {
  return createHmac("sha256", secret).update(purpose).digest("base64url");
}
