/**
 * Encrypts a text for an address, since a page cannot delete the browser's history. Staff use a key that follows from
 * that of their drafts, and a visitor uses a key of the tab. Signing out destroys both.
 *
 * The cipher is XChaCha20-Poly1305, and not one of Web Cryptography: a click cannot wait, and plain HTTP has none.
 */
import { decodeBase64Url, decodeUtf8, encodeBase64Url, encodeUtf8, sha256 } from "@attestry/core";
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { managedNonce, randomBytes } from "@noble/ciphers/utils.js";
import { sessionState } from "../session-events.ts";
import { readTabSecret, writeTabSecret } from "../tab-secrets.ts";

/** The tab's key in a browser that has no storage. */
let unstoredKey: string | undefined;

const cipherOf = (key: string) => managedNonce(xchacha20poly1305)(sha256(encodeUtf8(`addresses ${key}`)));

function listKeys(): string[] {
  const keys = [sessionState.latest?.session.draftKey, readTabSecret("attestry.address-key"), unstoredKey];
  return keys.filter((key) => key !== undefined);
}

function createTabKey(): string {
  const key = encodeBase64Url(randomBytes(32));
  if (!writeTabSecret("attestry.address-key", key)) unstoredKey = key;
  return key;
}

export function encryptForAddress(text: string): string {
  return encodeBase64Url(cipherOf(listKeys()[0] ?? createTabKey()).encrypt(encodeUtf8(text)));
}

/** Undefined if it is somebody else's, is from before a sign-out, or is damaged. */
export function decryptFromAddress(ciphertext: string): string | undefined {
  for (const key of listKeys()) {
    try {
      return decodeUtf8(cipherOf(key).decrypt(decodeBase64Url(ciphertext)));
    } catch {
      // harmless: probe
    }
  }
  return undefined;
}
