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

/** Yields the entries of a guard's scans, newest first. @param limit how many are fetched at once */
export async function* listLoggedScans(
  notary: NotaryClient,
  { guard, issuer }: Pick<StoredScan, "guard" | "issuer">,
  limit: number,
): AsyncGenerator<{ readonly hash: string; readonly index: number }> {
  let cursor: string | undefined;
  do {
    const { entries, next } = await notary.find({
      subject: guardSubject(guard),
      issuer,
      limit,
      ...(cursor && { cursor }),
    });
    yield* entries.filter(({ contentType }) => contentType === scanContentType);
    cursor = entries.length > 0 ? next : undefined;
  } while (cursor !== undefined);
}

/**
 * Corrects the noted entry of every scan. All scans must be in the log.
 * @returns whether any was wrong
 * @throws UNAVAILABLE_*, VERIFY_AUDIT
 */
export async function correctScanEntries(state: GuardState, notary: NotaryClient): Promise<boolean> {
  let scan = readLastScan(state);
  let isCorrected = false;
  for await (const { hash, index } of scan ? listLoggedScans(notary, scan, pageSize) : []) {
    if (hash !== scan?.hash) continue;
    if (scan.entry !== index) {
      storeScanEntryIndex(state, scan.number, index);
      isCorrected = true;
    }
    if (scan.number === 1) break;
    scan = readScan(state, scan.number - 1);
  }
  return isCorrected;
}
