/** Stores a feed's files for a register: as a counter's scan, or else as documents of the record's step. */

import { concatBytes, encodeHex, encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { Hash, Rules } from "@attestry/core/register";
import { bundlePages, isUndrawable } from "@attestry/notary/internal/scans";
import { type DocumentVault, storeMimeWrapped } from "@attestry/registers/internal/applications";
import {
  createPdfWorker,
  createScanMemory,
  createScanStore,
  type ScanMemory,
  type ScanStore,
} from "@attestry/registers/internal/counter";
import { computeScanHashes } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import { type NewClaim, paperContentTypes } from "@attestry/vault/internal/papers";
import type { ExportFile, FeedItem, FeedTarget, ItemToWrite, StoreResult } from "../model/feed-target.ts";
import { papersOf, parseStoredFiles, type StoredFiles } from "../model/stored-papers.ts";
import { feedPrincipal } from "../store/feed-store.ts";

export function claimsOf(register: string, item: ItemToWrite): NewClaim[] {
  return papersOf(register, item).map((paper) => ({ paper, register, number: item.record.number }));
}

export async function readDocumentIds(
  context: ReadContext,
  register: string,
  number: string,
  hash: Hash,
): Promise<{ messageId: string; subject: string }> {
  const id = (await context.loadSecrets()).messageIdOf(`feed ${register} ${number} ${hash}`);
  return { messageId: id.slice(0, 32), subject: `document ${id.slice(32)}` };
}

/** A step names 256 documents at most, and the first is its row. */
const maxNamedFiles = 255;
/** An application has 64 notes at most. */
const maxDocuments = 60;
const maxBytes = 128 * 1024 * 1024;

/**
 * The hashes by which a step names these files, so that each of them verifies. At a counter they are salted. The last
 * stands for all files that a step has no room for.
 */
export async function listFileHashes(
  context: ReadContext,
  rules: Rules,
  files: readonly ExportFile[],
): Promise<Hash[]> {
  const hashes = files.map(({ sha256 }) => sha256);
  if (context.kindOf(rules.register).fileType === "document") return hashes;
  if (hashes.length > maxNamedFiles) hashes.push(hashes.splice(maxNamedFiles - 1).join(""));
  const { messageIdOf } = await context.loadSecrets();
  return Promise.all(
    hashes.map(async (hash) =>
      hash.length > 64
        ? messageIdOf(`pages ${hash}`)
        : (await computeScanHashes(context, rules.register, hash)).saltedHash,
    ),
  );
}

/**
 * Whether the item's stored files can be those that the feed has last brought, written anew. A new scan would undo a
 * clerk's rescan, redactions and order of pages, and the step needs room for its mark.
 * @param values the record's, by field
 * @param sealEntry as in a `Comparison`. A file from before it shows the sealed original, however it is written.
 */
export function mayBeRewrite(
  item: ItemToWrite,
  values: Readonly<Record<string, string | undefined>>,
  history: readonly HistoryStep[],
  sealEntry = 0,
): boolean {
  const last = history.findLast(
    ({ setsScan, origin, documents }) => setsScan || (origin === "feed" && documents.length > 0),
  );
  if (last?.origin !== "feed" || last.entry < sealEntry) return false;
  const { scan } = parseStoredFiles(item);
  if (scan === undefined) return last.documents.length === item.files.length;
  const isEdited = values["copy"] === "redacted" || "counter-pages" in values;
  return !isEdited && values["pages"] === String(scan.pages) && item.files.length < maxNamedFiles;
}

type ReadFile = Parameters<FeedTarget["storeFiles"]>[1];

/** `read` throws unless the content has the file's size. */
async function readWhole(file: ExportFile, read: ReadFile): Promise<Uint8Array<ArrayBuffer>> {
  const content = new Uint8Array(file.size);
  let offset = 0;
  for await (const chunk of read(file)) {
    content.set(chunk, offset);
    offset += chunk.length;
  }
  return content;
}

export interface FileStore {
  store(rules: Rules, item: FeedItem, read: ReadFile): Promise<StoreResult>;
  close(): Promise<void>;
}

export function createFileStore({ context, recordChanges }: Registers["keeper"], vault: DocumentVault): FileStore {
  // A thread of its own, so that no clerk waits for a night's scans.
  const worker = createPdfWorker(Number.POSITIVE_INFINITY);
  let opened: { readonly memory: ScanMemory; readonly scans: ScanStore } | undefined;
  /** Two records of a night may have the same file, which must be stored once. */
  const underWay = new Map<string, Promise<StoredFiles>>();

  const checks = new Set<Promise<unknown>>();

  async function readScan(files: readonly ExportFile[], read: ReadFile) {
    const pages = await Array.fromAsync(files, (page) => readWhole(page, read));
    const file = pages.length === 1 ? (pages[0] as Uint8Array) : bundlePages(pages);
    // A single file was compared with its hash while it was read.
    const hash = pages.length === 1 ? (files[0] as ExportFile).sha256 : encodeHex(sha256(file));
    // A file that is on record in the office's system is kept even if it cannot be drawn.
    const pageCount = await worker.run("countPages", file).catch(fallbackIf(isUndrawable, undefined));
    return { file, hash, pages, pageCount };
  }

  async function storeScan(register: string, files: readonly ExportFile[], read: ReadFile): Promise<StoredFiles> {
    const memory = opened?.memory ?? createScanMemory(vault, recordChanges);
    opened ??= { memory, scans: createScanStore(context, vault, worker, memory) };
    const check = readScan(files, read);
    checks.add(check);
    const { file, hash, pages, pageCount } = await check.finally(() => checks.delete(check));
    // The scans of a group reach the vault together, so that they share its writes.
    await Promise.allSettled(checks); // harmless: awaited elsewhere
    const id = await opened.scans.storeChecked(register, file, hash, feedPrincipal.name);
    for (const { buffer } of pages) buffer.transfer(0); // frees it: such buffers would otherwise cause most collections of garbage
    return { scan: { id, pages: pageCount } };
  }

  async function storeDocument(
    register: string,
    number: string,
    { sha256: hash, size, path }: ExportFile,
    content: Uint8Array,
  ) {
    const { messageId, subject } = await readDocumentIds(context, register, number, hash);
    const head = `Message-ID: <${messageId}@attestry.invalid>\r\nMIME-Version: 1.0\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: binary\r\n\r\n`;
    const object = await storeMimeWrapped(context, vault, {
      message: concatBytes(encodeUtf8(head), content),
      name: path.replace(/^.*\//, ""),
      claims: { contentType: paperContentTypes.document, subject },
      actor: { who: feedPrincipal.name, purpose: `the feed of the register ${register}` },
    });
    // A document that waits for an officer's decision obeys its record too.
    await vault.papers.claim([{ paper: { id: object }, register, number }]);
    return { hash, size, object };
  }

  return {
    async store(rules, { record, files }, read) {
      const { register } = rules;
      const isScan = context.kindOf(register).fileType === "scan";
      if (files.reduce((sum, { size }) => sum + size, 0) > maxBytes || (!isScan && files.length > maxDocuments))
        return { refusal: { code: "file_unreadable", detail: "The files are too large, or too many." } };
      const storeAll = async (): Promise<StoredFiles> =>
        isScan
          ? storeScan(register, files, read)
          : {
              documents: await Array.fromAsync(files, async (file) =>
                storeDocument(register, record.number, file, await readWhole(file, read)),
              ),
            };
      const key = JSON.stringify([register, isScan || record.number, files.map(({ sha256 }) => sha256)]);
      const storing = underWay.get(key) ?? storeAll().finally(() => underWay.delete(key));
      underWay.set(key, storing);
      try {
        return { storedFiles: JSON.stringify(await storing) };
      } catch (error) {
        if (isAttestryError(error) && ["MALFORMED_REQUEST", "POLICY_ERASED"].includes(error.code))
          return { refusal: { code: "file_unreadable", detail: error.message } };
        throw error;
      }
    },
    close: async () => void (await Promise.all([worker.close(), opened?.memory.close()])),
  };
}
