/** Encrypts a tab's drafts for the browser's storage: AES-256-GCM, as nonce and ciphertext in base64url. */
import { concatBytes, decodeBase64Url, decodeUtf8, encodeBase64Url, encodeUtf8 } from "@attestry/core";

const nonceLength = 12;

const importKey = (key: string): Promise<CryptoKey> =>
  crypto.subtle.importKey("raw", new Uint8Array(decodeBase64Url(key)), "AES-GCM", false, ["encrypt", "decrypt"]);

export async function encryptDrafts(key: string, text: string): Promise<string> {
  const iv = crypto.getRandomValues(new Uint8Array(nonceLength));
  const plaintext = new Uint8Array(encodeUtf8(text));
  const ciphertext = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await importKey(key), plaintext);
  return encodeBase64Url(concatBytes(iv, new Uint8Array(ciphertext)));
}

/** Undefined if they were encrypted with another key, or are damaged. */
export async function decryptDrafts(key: string, stored: string): Promise<string | undefined> {
  try {
    const bytes = new Uint8Array(decodeBase64Url(stored));
    const algorithm = { name: "AES-GCM", iv: bytes.subarray(0, nonceLength) };
    const plaintext = await crypto.subtle.decrypt(algorithm, await importKey(key), bytes.subarray(nonceLength));
    return decodeUtf8(new Uint8Array(plaintext));
  } catch {
    return undefined; // harmless: probe
  }
}
