/** Encrypts a tab's drafts for the browser's storage: AES-256-GCM, as nonce and ciphertext in base64url. */
import { concatBytes, decodeBase64Url, decodeUtf8, encodeBase64Url, encodeUtf8 } from "@attestry/core";

const nonceLength = 12;

const importKey = (key: string): Promise<CryptoKey> =>
  crypto.subtle.importKey("raw", new Uint8Array(decodeBase64Url(key)), "AES-GCM", false, ["encrypt", "decrypt"]);

export async function encryptBytes(key: string, plaintext: Uint8Array): Promise<Uint8Array> {
  const iv = crypto.getRandomValues(new Uint8Array(nonceLength));
  const ciphertext = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await importKey(key), plaintext.slice());
  return concatBytes(iv, new Uint8Array(ciphertext));
}

/** @throws DOMException for another key, or damage */
export async function decryptBytes(key: string, stored: Uint8Array): Promise<ArrayBuffer> {
  const algorithm = { name: "AES-GCM", iv: stored.slice(0, nonceLength) };
  return crypto.subtle.decrypt(algorithm, await importKey(key), stored.slice(nonceLength));
}

export async function encryptDrafts(key: string, text: string): Promise<string> {
  return encodeBase64Url(await encryptBytes(key, encodeUtf8(text)));
}

/** Undefined if they were encrypted with another key, or are damaged. */
export async function decryptDrafts(key: string, stored: string): Promise<string | undefined> {
  try {
    return decodeUtf8(new Uint8Array(await decryptBytes(key, decodeBase64Url(stored))));
  } catch {
    return undefined; // harmless: probe
  }
}
