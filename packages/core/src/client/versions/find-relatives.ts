/** Finds the entries that would keep a document in force after one of its entries is revoked or replaced. */
import { decodeHex, encodeHex } from "../../bytes.ts";
import { manifestContentType } from "../../document/manifest.ts";
import type { Statement } from "../../statement/statement.ts";
import type { EntrySummary } from "../api-types.ts";
import { maxLookedUp } from "../look-up.ts";
import { printedNumberOf, recordNumberOf } from "../record-number.ts";
import { type EntrySource, leafHashHexOf, mayBeInForce } from "./entry-source.ts";

/** What the files on the caller's disk show, and the log does not. Both lists have SHA-256 hashes. */
export interface KnownRelatives {
  /** Other forms of the same document, such as the PDF inside a sealed PDF. */
  readonly forms?: readonly Uint8Array[];
  /** The contents that were notarized under the same file name before. */
  readonly earlierVersions?: readonly Uint8Array[];
}

/** Each list has entries by the target's issuer that may be in force, oldest first. None has the target itself. */
export interface Relatives {
  /** The same document or a sealed copy, in the same record. These entries end with the target. */
  readonly copies: readonly EntrySummary[];
  /** The same document under another record number. */
  readonly otherRecords: readonly EntrySummary[];
  /** Contents that had the same file name. They may be unrelated, as when a scanner reuses a name. */
  readonly earlierVersions: readonly EntrySummary[];
  /** Other files under the same record number, such as a document's other pages. */
  readonly neighbors: readonly EntrySummary[];
  /** Whether the document has too many entries to list them all. */
  readonly isCutShort: boolean;
}

/** @param isWanted leaves out entries that the caller does not count as relatives */
export async function findRelatives(
  source: EntrySource,
  target: Statement,
  { forms = [], earlierVersions = [] }: KnownRelatives = {},
  isWanted: (entry: EntrySummary) => boolean = () => true,
): Promise<Relatives> {
  const { issuer } = target;
  const number = recordNumberOf(target);
  const original = target.original ?? target.digest;
  const isOther = (entry: EntrySummary): boolean =>
    entry.leafHash !== leafHashHexOf(target) && mayBeInForce(entry) && isWanted(entry);
  const isSameRecord = (entry: EntrySummary): boolean =>
    [undefined, number, printedNumberOf(original)].includes(recordNumberOf(entry));

  const underNumber = number === undefined ? [] : await source.list({ subject: number, issuer }, maxLookedUp);
  const listForms = (digests: readonly Uint8Array[]): Promise<EntrySummary[]> =>
    listWithSealedCopies(source, issuer, digests, underNumber);
  const allEntries = await listForms([target.digest, original, ...forms]);
  const documentEntries = allEntries.filter(isOther);
  const versionEntries = (await listForms(earlierVersions)).filter(isOther);
  const files = underNumber.filter((entry) => isOther(entry) && entry.contentType !== manifestContentType);

  const copies = without(documentEntries.filter(isSameRecord), []);
  return {
    copies,
    otherRecords: without(documentEntries, copies),
    earlierVersions: without(versionEntries, documentEntries),
    neighbors: without(files, [...documentEntries, ...versionEntries]),
    isCutShort: allEntries.length >= maxLookedUp,
  };
}

/**
 * The issuer's entries of these contents, and of the sealed copies that were made from them. A sealed copy with a
 * signature or a printed URL has its own hash, so it is found by its record number.
 * @param underNumber the entries under the target's record number
 */
async function listWithSealedCopies(
  source: EntrySource,
  issuer: string,
  digests: readonly Uint8Array[],
  underNumber: readonly EntrySummary[],
): Promise<EntrySummary[]> {
  const entries: EntrySummary[] = [];
  for (const hash of new Set(digests.map(encodeHex))) {
    const digest = decodeHex(hash);
    const sameContent = await source.list({ digest, issuer }, maxLookedUp);

    const candidates = [...underNumber];
    const pdfs = sameContent.filter(({ contentType }) => contentType === "application/pdf");
    for (const subject of new Set([printedNumberOf(digest), ...pdfs.flatMap((pdf) => recordNumberOf(pdf) ?? [])]))
      if (subject !== underNumber[0]?.subject)
        candidates.push(...(await source.list({ subject, issuer }, maxLookedUp)));

    // A sealed copy's entry may lack `original`. Its printed number is then derived from the original.
    const isSealedCopy = ({ original, subject, relation }: EntrySummary): boolean =>
      original === undefined ? subject === printedNumberOf(digest) && relation === undefined : original === hash;
    entries.push(...sameContent, ...candidates.filter(isSealedCopy));
  }
  return entries;
}

/** The entries that are not excluded, each once, oldest first. */
function without(entries: readonly EntrySummary[], excluded: readonly EntrySummary[]): EntrySummary[] {
  const byIndex = new Map(entries.map((entry) => [entry.index, entry]));
  for (const { index } of excluded) byIndex.delete(index);
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}
