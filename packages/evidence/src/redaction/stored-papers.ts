/** The PDFs and scans in the vault, page by page. The counter's thread reads and draws them. */
import { AttestryError, equalBytes, sha256 } from "@attestry/core";
import { createScanError, type ParsedScan } from "@attestry/notary/internal/scans";
import { readMimeWrapped } from "@attestry/registers/internal/applications";
import { createPdfWorker, createScanMemory, type PdfWorker, scanHeadBytes } from "@attestry/registers/internal/counter";
import type { Actor, Vault, VaultObject } from "@attestry/vault/internal/vault";

export interface StoredPapers {
  readonly pdfWorker: PdfWorker;
  /**
   * The object as a PDF. The access goes into the custody record.
   * @throws MALFORMED_REQUEST, with `data.fault`, if it is no readable PDF or TIFF; POLICY_ERASED
   */
  open(object: VaultObject, actor: Actor): Promise<ParsedScan>;
  close(): Promise<void>;
}

/** A paper is read into memory whole. */
const maxPaperBytes = 128 * 1024 * 1024;
const maxQueuedJobs = 16;

export function createStoredPapers(vault: Vault): StoredPapers {
  const pdfWorker = createPdfWorker(maxQueuedJobs);
  const memory = createScanMemory(vault, { subscribe() {}, isShared: true });
  const cache = memory.createCache<ParsedScan>(maxPaperBytes, ({ pdf }) => pdf.length);

  async function load({ id, subject, contentType, contentHash }: VaultObject, actor: Actor): Promise<ParsedScan> {
    const bytes = await readMimeWrapped(vault, id, actor, 0);
    if (!equalBytes(sha256(bytes), contentHash)) throw new AttestryError("VERIFY_DIGEST");
    const isFromCounter = contentType === "message/rfc822" && /^scan [0-9a-f]{64}$/.test(subject);
    return pdfWorker.run("read", isFromCounter ? bytes.subarray(scanHeadBytes) : bytes);
  }

  return {
    pdfWorker,
    async open(object, actor) {
      if (object.size > maxPaperBytes) throw createScanError("too_large");
      if (object.size === 0) throw createScanError("not_scan");
      // Read every time, since reading is what records the viewing and refuses an erased file.
      await Array.fromAsync((await vault.read(object.id, actor, { start: 0, end: 1 })).content);
      return cache(object.id, () => load(object, actor));
    },
    close: async () => void (await Promise.all([pdfWorker.close(), memory.close()])),
  };
}
