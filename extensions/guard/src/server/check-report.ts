/**
 * Checks a guard's report against the log. The request needs no token: the log has the scan's hash, and the scan
 * contains the report's hash.
 */
import { AttestryError, decodeBase64Url, encodeHex } from "@attestry/core";
import type { GuardReport } from "@attestry/core/client";
import { eventsKey, parseEntriesAfter } from "@attestry/core/map";
import { guardSubject, hashDocument, parseScan, parseScanReport, scanContentType } from "@attestry/core/row";
import type { Notary } from "@attestry/notary/internal/notary";
import type { CheckedReport } from "./guard-summaries.ts";

/** @throws MALFORMED_REQUEST, NOT_FOUND, MALFORMED_PROOF_FILE */
export async function checkReport(notary: Pick<Notary, "entry">, input: GuardReport): Promise<CheckedReport> {
  const entry = await notary.entry(input.entry);
  const { contentType, subject, digest } = entry.statement;
  if (contentType !== scanContentType || encodeHex(digest) !== hashDocument(input.scan))
    throw invalidReportError(`Entry ${input.entry} is not the statement of this scan.`);
  const scan = parseScan(input.scan);
  if (subject !== guardSubject(scan.guard) || !/^[a-z0-9][a-z0-9_-]{0,39}$/.test(scan.guard))
    throw invalidReportError("The scan does not have the name of a guard, or another than its statement.");
  if (scan.report !== hashDocument(input.report))
    throw invalidReportError("The report is not the one that the scan names.");
  return { entry, scan, report: parseScanReport(input.report) };
}

export function invalidReportError(message: string): AttestryError {
  return new AttestryError("MALFORMED_REQUEST", message);
}

/**
 * The log indexes of a guard's scans after the index `afterIndex`, oldest first. The map lists them, so none can be hidden.
 */
export async function listScanIndexesAfter(
  { state }: Pick<Notary, "state">,
  { name, keyThumbprints }: { readonly name: string; readonly keyThumbprints: readonly string[] },
  afterIndex = -1,
): Promise<number[]> {
  const mapKeys = keyThumbprints.map((key) => eventsKey(decodeBase64Url(key), scanContentType, guardSubject(name)));
  const indexes = await state.read((map) => mapKeys.flatMap((key) => parseEntriesAfter(map.get(key), afterIndex)));
  return indexes.sort((a, b) => a - b);
}
