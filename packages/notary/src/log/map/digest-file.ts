/**
 * The finished blocks of the digest index in a local file. The file is a cache and is not trusted: each block's header
 * is signed with the log's key and has a checksum of each page. All blocks have the same length.
 */
import { constants } from "node:fs";
import { open } from "node:fs/promises";
import { concatBytes, encodeUtf8, equalBytes, type Signer, sha256, verifySignature } from "@attestry/core";
import type { CoveredTree } from "./map-file.ts";

/** The index records of consecutive entries: two for each entry, of 12 bytes each. */
export interface DigestBlock {
  /**
   * Returns the records that begin with that byte, and perhaps others; undefined if the file was changed.
   * @param entryCount only this many of the block's first entries are needed
   */
  read(firstByte: number, entryCount: number): Promise<Buffer | undefined>;
  /** Returns all records; undefined if the file was changed. */
  readAll(): Promise<Buffer | undefined>;
}

export interface DigestFile {
  /**
   * @param covered a tree that includes all of the block's entries
   * @throws the system's errors
   */
  write(blockNumber: number, records: Buffer, covered: CoveredTree): Promise<DigestBlock>;
  /** Undefined if the block is missing, or not signed by this key. */
  load(blockNumber: number): Promise<(DigestBlock & { readonly covered: CoveredTree }) | undefined>;
}

export const recordLength = 12;
/** The bytes of one entry's records. */
export const entryLength = 2 * recordLength;
const pageCount = 256;
/** The length of a page's slot in the header: the page's end offset (4 bytes), then its checksum. */
const slotLength = 20;
/**
 * Offsets in the header. The slots are followed by the size of the covered tree (6 bytes), its root, and an ES256
 * signature.
 */
const sizeOffset = 5120;
const rootOffset = 5126;
const signatureOffset = 5158;
const headerLength = 5222;

const checksumOf = (page: Uint8Array): Uint8Array => sha256(page).subarray(0, slotLength - 4);

/** @param blockLength entries in a block */
export function createDigestFile(path: string, signer: Signer, blockLength: number): DigestFile {
  const startOf = (blockNumber: number): number => blockNumber * (headerLength + blockLength * entryLength);
  const toBeSigned = (blockNumber: number, header: Buffer): Uint8Array =>
    concatBytes(encodeUtf8(`attestry digest file 2\n${blockNumber}\n`), header.subarray(0, signatureOffset));

  /** Bytes that cannot be read are returned as zeros, which then fail the caller's check. */
  async function readAt(position: number, length: number): Promise<Buffer> {
    const bytes = Buffer.alloc(length);
    const file = length === 0 ? undefined : await open(path).catch(() => undefined); // harmless: cache
    await file?.read(bytes, 0, length, position).catch(() => {}); // harmless: cache
    await file?.close();
    return bytes;
  }

  function blockOf(blockNumber: number, header: Buffer): DigestBlock {
    const offsetOf = (pageIndex: number): number =>
      pageIndex === 0 ? 0 : header.readUInt32BE((pageIndex - 1) * slotLength);

    async function readPages(from: number, to: number): Promise<Buffer | undefined> {
      const start = offsetOf(from);
      const bytes = await readAt(startOf(blockNumber) + headerLength + start, offsetOf(to) - start);
      for (let pageIndex = from; pageIndex < to; pageIndex++) {
        const page = bytes.subarray(offsetOf(pageIndex) - start, offsetOf(pageIndex + 1) - start);
        const slot = pageIndex * slotLength;
        if (!equalBytes(checksumOf(page), header.subarray(slot + 4, slot + slotLength))) return undefined;
      }
      return bytes;
    }

    return { read: (firstByte) => readPages(firstByte, firstByte + 1), readAll: () => readPages(0, pageCount) };
  }

  return {
    async write(blockNumber, records, { size, rootHash }) {
      const header = Buffer.alloc(headerLength);
      const pages = splitIntoPages(records);
      let end = 0;
      for (const [pageIndex, page] of pages.entries()) {
        end += page.length;
        header.writeUInt32BE(end, pageIndex * slotLength);
        header.set(checksumOf(page), pageIndex * slotLength + 4);
      }
      header.writeUIntBE(size, sizeOffset, rootOffset - sizeOffset);
      header.set(rootHash, rootOffset);
      header.set(await signer.sign(toBeSigned(blockNumber, header)), signatureOffset);
      await using file = await open(path, constants.O_WRONLY | constants.O_CREAT, 0o600);
      const bytes = Buffer.concat([header, ...pages]);
      const { bytesWritten } = await file.write(bytes, 0, bytes.length, startOf(blockNumber));
      if (bytesWritten < bytes.length) throw new Error(`${path} was written only in part.`);
      await file.datasync(); // without the sync, a power cut would look like tampering
      return blockOf(blockNumber, header);
    },
    async load(blockNumber) {
      const header = await readAt(startOf(blockNumber), headerLength);
      const signature = header.subarray(signatureOffset);
      // harmless: cache
      if (!(await verifySignature(signer.publicKey, toBeSigned(blockNumber, header), signature).catch(() => false)))
        return undefined;
      const size = header.readUIntBE(sizeOffset, rootOffset - sizeOffset);
      return {
        ...blockOf(blockNumber, header),
        covered: { size, rootHash: header.subarray(rootOffset, signatureOffset) },
      };
    },
  };
}

/** Groups the records into pages by their first byte, and keeps their order within each page. */
function splitIntoPages(records: Buffer): Buffer[] {
  const offsetsByPage = Array.from({ length: pageCount }, (): number[] => []);
  for (let offset = 0; offset < records.length; offset += recordLength)
    offsetsByPage[records[offset] as number]?.push(offset);
  return offsetsByPage.map((recordOffsets) => {
    const page = Buffer.alloc(recordOffsets.length * recordLength);
    for (let offset = 0; offset < page.length; offset++)
      page[offset] = records[
        (recordOffsets[Math.floor(offset / recordLength)] as number) + (offset % recordLength)
      ] as number;
    return page;
  });
}
