/** Reads as much of the content as its kind needs. */
import { createLock } from "../../async/lock.ts";
import { beginsLikePdf, findBackwards, headerSearchBytes } from "../../document/pdf-search.ts";
import { maxSealedPdfLength } from "../../document/sealed-pdf.ts";
import type { Content } from "../../recording/random-access-content.ts";
import { decodeLossyText } from "../../text/saved-text.ts";
import {
  mayBeTrackView,
  parseTrackViewHeader,
  type TrackViewHeader,
  trackViewHeaderBytes,
} from "../../track/track-view-header.ts";
import type { VerifyOptions } from "../../verify/verify-options.ts";

/**
 * Reads the whole file and applies the function to it, so that the bytes are not kept while a notary is asked.
 * Undefined if the file is not a PDF, or longer than `maxSealedPdfLength`.
 */
export type ReadPdf = <T>(use: (pdf: Uint8Array) => T) => Promise<T | undefined>;

/** Content that is in memory. */
export function contentOf(bytes: Uint8Array): Content {
  return { size: bytes.length, read: async (from, to) => bytes.subarray(from, to) };
}

export function readFirstBytes({ size, read }: Content): Promise<Uint8Array> {
  return read(0, Math.min(8, size));
}

/**
 * Reads more than `start` only if the header may come later.
 * @param start empty for content that must not be read
 */
export async function isPdf({ size, read }: Content, start: Uint8Array, isRecording: boolean): Promise<boolean> {
  if (beginsLikePdf(start)) return true;
  const mayHaveLateHeader = start.length > 0 && start.length < size && size <= maxSealedPdfLength && !isRecording;
  return mayHaveLateHeader && beginsLikePdf(await read(0, Math.min(headerSearchBytes, size)));
}

/** Many files may be judged at once, and only one of them is in memory. */
const memoryLock = createLock();

export function createReadPdf({ size, read }: Content): ReadPdf {
  return async (use) => (size > maxSealedPdfLength ? undefined : memoryLock.run(async () => use(await read(0, size))));
}

/** An attachment is a stream, whose dictionary is never compressed. So most PDFs need not be parsed. */
export function mayHaveAttachments(pdf: Uint8Array): boolean {
  return !findBackwards(pdf, "/EmbeddedFile").next().done;
}

/** The size limit of a row's proof, which is larger than that of a credential. */
export const maxClaimsTextBytes: number = 32 * 1024 * 1024;

/**
 * Whether content with these first `headerSearchBytes` bytes may carry a proof or claims, so that its hash alone is not
 * enough to judge it.
 */
export function mayEmbedProof(start: Uint8Array): boolean {
  return beginsLikePdf(start) || beginsLikeClaims(start.subarray(0, 8)) || parseTrackViewHeader(start) !== undefined;
}

function beginsLikeClaims(start: Uint8Array): boolean {
  return start.length > 0 && /^\s*(\{|eyJ|ey?$|$)/.test(decodeLossyText(start));
}

/** The content's text if it may be a credential or a row's proof, in any encoding that an editor saves. */
export async function readClaimsText({ size, read }: Content, start: Uint8Array): Promise<string | undefined> {
  if (!beginsLikeClaims(start) || size > maxClaimsTextBytes) return undefined;
  return memoryLock.run(async () => {
    const text = decodeLossyText(await read(0, size)).trim();
    return text.startsWith("eyJ") || text.includes('"attestry-row/') ? text : undefined;
  });
}

/** Undefined unless the content claims to be a track's table or map. */
export async function readTrackViewHeader(
  { size, read }: Content,
  start: Uint8Array,
): Promise<TrackViewHeader | undefined> {
  return mayBeTrackView(start) ? parseTrackViewHeader(await read(0, Math.min(size, trackViewHeaderBytes))) : undefined;
}

const chunkBytes = 8 * 1024 * 1024;

/** `verify`'s option `rehash`, which reads the content once for each algorithm. */
export function createRehasher({ size, read }: Content): NonNullable<VerifyOptions["rehash"]> {
  const cache = new Map<string, Uint8Array>();
  return async (hash) => {
    const hasher = (await import("../../renewal/index.ts")).hashFunctions[hash].create();
    if (!cache.has(hash))
      for (let offset = 0; offset < size; offset += chunkBytes)
        hasher.update(await read(offset, Math.min(size, offset + chunkBytes)));
    const digest = cache.get(hash) ?? hasher.digest();
    cache.set(hash, digest);
    return digest;
  };
}
