/** Random secrets that are shown once, and stored only as a hash: API tokens, session ids, one-time codes. */
import { createCipheriv, createDecipheriv, createHmac, hash, randomBytes, timingSafeEqual } from "node:crypto";

/** 32 random bytes as base64url: 43 characters. */
export function generateSecret(): string {
  return randomBytes(32).toString("base64url");
}

/** The stored form of a secret: SHA-256, in hexadecimal. Secrets of 256 random bits need no slower hash. */
export function hashSecret(secret: string): string {
  return hash("sha256", secret, "hex");
}

/** Compares with the secret in constant time. Stores only the secret's hash. */
export function createSecretMatcher(secret: string): (candidate: string) => boolean {
  const expected = hash("sha256", secret, "buffer");
  return (candidate) => timingSafeEqual(hash("sha256", candidate, "buffer"), expected);
}

/** Derives a second secret for one purpose. The original secret cannot be computed from the result. */
export function deriveSecret(secret: string, purpose: string): string {
  return createHmac("sha256", secret).update(purpose).digest("base64url");
}

const deriveEncryptionKey = (secret: string): Buffer => Buffer.from(deriveSecret(secret, "encryption"), "base64url");
const nonceLength = 12;
const tagLength = 16;

/** Encrypts a text for whoever has the secret: AES-256-GCM, as nonce, tag and ciphertext in base64url. */
export function encryptWithSecret(secret: string, text: string): string {
  const nonce = randomBytes(nonceLength);
  const cipher = createCipheriv("aes-256-gcm", deriveEncryptionKey(secret), nonce);
  const ciphertext = Buffer.concat([cipher.update(text), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), ciphertext]).toString("base64url");
}

/** @throws if `encryptWithSecret` did not make it with this secret */
export function decryptWithSecret(secret: string, encrypted: string): string {
  const bytes = Buffer.from(encrypted, "base64url");
  const decipher = createDecipheriv("aes-256-gcm", deriveEncryptionKey(secret), bytes.subarray(0, nonceLength));
  decipher.setAuthTag(bytes.subarray(nonceLength, nonceLength + tagLength));
  return Buffer.concat([decipher.update(bytes.subarray(nonceLength + tagLength)), decipher.final()]).toString();
}
