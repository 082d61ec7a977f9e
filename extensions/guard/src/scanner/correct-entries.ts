/**
 * The entry that the state notes for a scan can be wrong: a rehearsal of the notary may have given it, or a restore has
 * moved the scan and the answer to its new registration was lost. The log knows each scan by its hash.
 */
import { decodeHex } from "@attestry/core";
import type { NotaryClient } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { guardSubject, scanContentType } from "@attestry/core/row";
import type { GuardState } from "./state/guard-state.ts";
import { readLastScan, readScan, type StoredScan, storeScanEntryIndex } from "./state/stored-scans.ts";

const pageSize = 500;

/** Where the log has a scan that was registered; undefined if it lacks it. */
export async function findScanEntry(
  notary: NotaryClient,
  { entry, hash, guard }: StoredScan,
  issuer: string,
): Promise<number | undefined> {
  if (entry === undefined) return undefined;
  const noted = await notary.entry(entry).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  if (noted?.hash === hash && noted.issuer === issuer) return noted.index;
  const { entries } = await notary.find({ digest: decodeHex(hash), issuer, subject: guardSubject(guard) });
  return entries.find((found) => found.hash === hash && found.contentType === scanContentType)?.index;
}

/**
 * Corrects the noted entry of every scan. All scans must be in the log.
 * @returns whether any was wrong
 * @throws UNAVAILABLE_*, VERIFY_AUDIT
 */
export async function correctScanEntries(state: GuardState, notary: NotaryClient): Promise<boolean> {
  let scan = readLastScan(state);
  let cursor: string | undefined;
  let isCorrected = false;
  while (scan !== undefined) {
    const query = { subject: guardSubject(scan.guard), issuer: scan.issuer, limit: pageSize };
    const { entries, next } = await notary.find({ ...query, ...(cursor && { cursor }) });
    for (const { hash, index, contentType } of entries) {
      if (scan === undefined || hash !== scan.hash || contentType !== scanContentType) continue;
      if (scan.entry !== index) {
        storeScanEntryIndex(state, scan.number, index);
        isCorrected = true;
      }
      scan = scan.number === 1 ? undefined : readScan(state, scan.number - 1);
    }
    if (next === undefined) break;
    cursor = next;
  }
  return isCorrected;
}
