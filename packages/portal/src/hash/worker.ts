/** Hashes files one by one in a worker, so that the page stays responsive. */
import type { hashBlob } from "./hash-blob.ts";

export type HashMessage = { readonly bytes: number } | { readonly hash: string } | { readonly failed: true };

/** The time between two progress messages: more would only keep the page busy. */
const progressIntervalMs = 200;

/**
 * The largest file that is hashed with Web Crypto, which is faster and loads no extra code, but needs the whole file in
 * memory. Pages over plain HTTP have no Web Crypto.
 */
const maxWebCryptoBytes = isSecureContext ? 16 * 1024 * 1024 : -1;

const loadChunkedHasher = async (): Promise<typeof hashBlob> => (await import("./hash-blob.ts")).hashBlob;

// Over plain HTTP there is no service worker either, so the hashing code is loaded now to let an open page work
// offline.
if (!isSecureContext) loadChunkedHasher().catch(reportError);

async function hashWithWebCrypto(blob: Blob): Promise<string> {
  const bytes = await blob.arrayBuffer();
  if (bytes.byteLength !== blob.size) throw new DOMException("The file changed while it was read.", "NotReadableError");
  return new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)).toHex();
}

/** @throws when the code cannot be loaded, which is not the file's fault */
async function hashAndReport(blob: Blob): Promise<void> {
  const hashOf = blob.size <= maxWebCryptoBytes ? hashWithWebCrypto : await loadChunkedHasher();
  let lastReportAt = 0;
  const report = (message: HashMessage): void => postMessage(message);
  await hashOf(blob, (bytes: number) => {
    const now = performance.now();
    if (now - lastReportAt < progressIntervalMs) return;
    lastReportAt = now;
    report({ bytes });
  }).then(
    (hash) => report({ hash }),
    () => report({ failed: true }), // harmless: reported
  );
}

addEventListener("message", ({ data }: MessageEvent<Blob>) => void hashAndReport(data).catch(reportError));
