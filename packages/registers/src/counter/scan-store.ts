/** The scans that a counter has taken in, as they arrived, in the vault. The log has only salted and masked hashes of them. */

import { AttestryError, concatBytes, decodeHex, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { Hash } from "@attestry/core/register";
import { createUndrawableError, isUndrawable, type ParsedScan } from "@attestry/notary/internal/scans";
import { paperContentTypes } from "@attestry/vault/internal/papers";
import { type DocumentVault, readMimeWrapped, storeMimeWrapped } from "../applications/application-documents.ts";
import { findRecordedScan } from "../records/record-scans.ts";
import { computeScanHashes, scanHashesOf, scanSubjectOf } from "../records/scan-hashes.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { PdfWorker } from "./pdf-worker.ts";
import type { ScanMemory } from "./scan-memory.ts";

export interface Scan extends ParsedScan {
  /** The salted hash that stands for the file in its step. */
  readonly saltedHash: Hash;
}

export interface ScanStore {
  /** Stores the file, unless it is stored already. @throws MALFORMED_REQUEST */
  store(register: string, file: Uint8Array, actorName: string): Promise<Scan & { readonly id: Hash }>;
  /** As `store`, for a file that the caller has checked and hashed. Returns its id. */
  storeChecked(register: string, file: Uint8Array, fileHash: Hash, actorName: string): Promise<Hash>;
  /**
   * @param pdfWorker reads it, unless it was read a moment ago
   * @param number the record whose image is wanted. Without it, a scan that no step has taken is loaded too.
   * @throws NOT_FOUND, POLICY_ERASED; MALFORMED_REQUEST if a page cannot be drawn whole
   */
  load(register: string, id: Hash, actorName: string, pdfWorker: PdfWorker, number?: string): Promise<Scan>;
  /** The SHA-256 of the file; undefined if it was erased. */
  readHash(register: string, id: Hash): Promise<Hash | undefined>;
}

const contentType = paperContentTypes.scan;
/** Scans that stay in memory, since a clerk looks at one page after another. */
const maxCachedScans = 3;
const maxCachedHashes = 10_000;
const maskedHashPrefix = "scan-hash:";

const messageHeadOf = (id: Hash): Uint8Array =>
  encodeUtf8(
    `Message-ID: <${id}@attestry.invalid>\r\nMIME-Version: 1.0\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: binary\r\n\r\n`,
  );

/** Every id has 64 digits. */
export const scanHeadBytes: number = messageHeadOf("0".repeat(64)).length;

export function createScanStore(
  context: ReadContext,
  vault: DocumentVault,
  staffWorker: PdfWorker,
  memory: ScanMemory,
): ScanStore {
  const cache = memory.createCache<Scan>(maxCachedScans);

  const hashCache = memory.createCache<Hash>(maxCachedHashes);

  /** Hides a scan's hash from all but the notary, and uncovers a hidden one. */
  async function toggleMask(id: Hash, hash: Hash): Promise<Hash> {
    const mask = decodeHex((await context.loadSecrets()).messageIdOf(`hash of the scan ${id}`));
    return encodeHex(decodeHex(hash).map((byte, position) => byte ^ (mask[position] ?? 0)));
  }

  async function storeChecked(register: string, file: Uint8Array, fileHash: Hash, actorName: string): Promise<Hash> {
    const { id } = await computeScanHashes(context, register, fileHash);
    const also = [maskedHashPrefix + (await toggleMask(id, fileHash))];
    const claims = { contentType, subject: scanSubjectOf(register, id), also };
    const actor = { who: actorName, purpose: `the counter of the register ${register}` };
    const message = concatBytes(messageHeadOf(id), file);
    await storeMimeWrapped(context, vault, { message, name: "scan", claims, actor });
    (message.buffer as ArrayBuffer).transfer(0); // frees it at once, since a feed stores thousands
    return id;
  }

  return {
    storeChecked,
    async readHash(register, id) {
      const { notaryState } = context.issuer;
      const [index] = await notaryState.listEventIndexes(contentType, scanSubjectOf(register, id));
      if (index === undefined) return undefined;
      const { also = [] } = (await notaryState.log.readEntry(index)).statement;
      const masked = also.find((subject) => subject.startsWith(maskedHashPrefix));
      if (masked !== undefined) return toggleMask(id, masked.slice(maskedHashPrefix.length));
      // A statement may lack the masked hash.
      const object = await vault.papers.find(scanSubjectOf(register, id));
      if (object?.state !== "whole") return undefined;
      const actor = { who: "the notary", purpose: `a check of a paper from the register ${register}` };
      return hashCache(`hash ${id}`, async () =>
        encodeHex(sha256(await readMimeWrapped(vault, object.id, actor, scanHeadBytes))),
      );
    },
    async store(register, file, actorName) {
      const parsedScan = await staffWorker.run("read", file);
      const fileHash = encodeHex(sha256(file));
      const id = await storeChecked(register, file, fileHash, actorName);
      const { saltedHash } = scanHashesOf(id, fileHash);
      return { id, ...(await cache(id, async () => ({ ...parsedScan, saltedHash }))) };
    },
    async load(register, id, actorName, pdfWorker, number) {
      const subject = scanSubjectOf(register, id);
      const object = await (number === undefined
        ? vault.papers.find(subject)
        : findRecordedScan(context, { register, number }, subject));
      if (object === undefined)
        throw new AttestryError("NOT_FOUND", "The recording desk has no such scan. Drop the file again.");
      const readScan = async (): Promise<Scan> => {
        const actor = { who: actorName, purpose: `a copy from the register ${register}` };
        const file = await readMimeWrapped(vault, object.id, actor, messageHeadOf(id).length);
        const { saltedHash } = scanHashesOf(id, encodeHex(sha256(file)));
        const parsedScan = await pdfWorker.run("read", file).catch((error: unknown) => {
          throw isUndrawable(error) ? createUndrawableError(number, error) : error;
        });
        return { ...parsedScan, saltedHash };
      };
      // Another notary may have erased it.
      return (await vault.readObject(object.id)).state === "whole" ? cache(id, readScan) : readScan();
    },
  };
}
