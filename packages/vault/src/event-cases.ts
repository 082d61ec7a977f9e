/**
 * Which case a custody event belongs to (docs/format/custody.md, "An event's case"). An action that is taken for a case
 * says so in its salt: so the log vouches for it, every verifier can read the event, and no outsider can tell the case.
 * Any other action may be of each case that the exhibit was in.
 */
import { createHmac, randomBytes } from "node:crypto";
import { type CustodyEvent, equalBytes } from "@attestry/core";
import { filedIdsOf } from "@attestry/core/internal/orders";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import type { CustodyRecord } from "./custody-record.ts";
import type { VaultCase } from "./vault-case.ts";

/** The cases that something may belong to. With none, and not `isUnfiled`, it concerns the exhibit in every case. */
export interface CaseAttribution {
  readonly cases: readonly VaultCase[];
  /** Set if the exhibit left the agency while it was in no case: that may have been for a case that is not filed here. */
  readonly isUnfiled: boolean;
}

export type AttributedRecord = CustodyRecord & CaseAttribution;

const nonceBytes = 8;

/** @param header of the object's ciphertext, which never leaves the agency */
function markSalt(nonce: Uint8Array, header: Uint8Array, caseId: string): Uint8Array {
  const mark = createHmac("sha256", header).update(nonce).update(caseId).digest();
  return Uint8Array.of(...nonce, ...mark.subarray(0, 16 - nonceBytes));
}

/** The place of an event, and the header of its object's ciphertext. */
type SaltContext = { readonly header: Uint8Array; readonly sequence: number };

type SaltMarks = { readonly caseId?: string | undefined; readonly requestId?: string | undefined };

/** It differs for each event, so one that was disclosed tells nothing of one that is withheld. */
function deriveRequestSalt({ header, sequence }: SaltContext, requestId: string): Uint8Array {
  const digest = createHmac("sha256", header).update(`request ${sequence} ${requestId}`).digest();
  return new Uint8Array(digest.subarray(0, 16));
}

export function createSalt(context: SaltContext, { caseId, requestId }: SaltMarks): Uint8Array {
  const salt = requestId === undefined ? new Uint8Array(randomBytes(16)) : deriveRequestSalt(context, requestId);
  return caseId === undefined ? salt : markSalt(salt.subarray(0, nonceBytes), context.header, caseId);
}

/** Whether the event was recorded for that request, in whichever case. */
export function isEventOfRequest({ salt, sequence }: CustodyEvent, header: Uint8Array, requestId: string): boolean {
  const expected = deriveRequestSalt({ header, sequence }, requestId);
  return equalBytes(salt.subarray(0, nonceBytes), expected.subarray(0, nonceBytes));
}

/** The id of the case that the event files the object in, or takes it out of. */
export function filedCaseIdOf(event: CustodyEvent): string | undefined {
  return "order" in event && event.action !== "erased" ? filedIdsOf({ holds: [event.order] }, "in case")[0] : undefined;
}

/** Whether it belongs to no other case than those with these normalized numbers. With none: to no case at all. */
export function isWithinCases({ cases, isUnfiled }: CaseAttribution, numbers: readonly string[]): boolean {
  return (
    (!isUnfiled || numbers.length === 0) && cases.every(({ number }) => numbers.includes(normalizeCaseNumber(number)))
  );
}

export const distinctCases = (cases: readonly VaultCase[]): VaultCase[] => [
  ...new Map(cases.map((caseFile) => [caseFile.id, caseFile])).values(),
];

/** An event by which the exhibit, or one of its parts, entered or left a case. */
export interface Filing extends CustodyRecord {
  readonly caseFile: VaultCase;
}

/** The event that linked a redacted copy to its original, and the header of the copy's ciphertext. */
export interface CopyLink {
  readonly event: CustodyEvent;
  readonly header: Uint8Array;
}

/**
 * @param records the events of one object, and `filings` those of its exhibit, each in the order of the log
 * @param link if the object is a redacted copy, or a part of one
 */
export function attributeEvents(
  records: readonly CustodyRecord[],
  header: Uint8Array,
  filings: readonly Filing[],
  link: CopyLink | undefined,
): AttributedRecord[] {
  const allCases = distinctCases(filings.map(({ caseFile }) => caseFile));
  const attributionsByOrder = new Map<string, CaseAttribution>();

  function casesAt(index: number): VaultCase[] {
    const earlier = filings.filter(({ entryIndex }) => entryIndex < index);
    const latest = new Map(
      earlier.map((filing) => [`${filing.event.objectId} ${filedCaseIdOf(filing.event)}`, filing]),
    );
    return distinctCases(
      [...latest.values()].flatMap(({ event, caseFile }) => (event.action === "held" ? caseFile : [])),
    );
  }

  const markedCaseOf = ({ salt }: CustodyEvent, key = header): VaultCase | undefined =>
    allCases.find(({ id }) => equalBytes(salt, markSalt(salt.subarray(0, nonceBytes), key, id)));

  // One act stores a redacted copy and its proof, and files it in each case of its original, all under one purpose.
  const isPartOfCopying = ({ who, purpose }: CustodyEvent): boolean =>
    who === link?.event.who && purpose === link.event.purpose;
  const markedCopyCase = link && markedCaseOf(link.event, link.header);
  const copyCases = markedCopyCase
    ? [markedCopyCase]
    : filings.flatMap(({ event, caseFile }) => (isPartOfCopying(event) ? caseFile : []));

  function attribute({ event, entryIndex }: CustodyRecord): CaseAttribution {
    const ownCase = filings.find((filing) => filing.entryIndex === entryIndex)?.caseFile ?? markedCaseOf(event);
    const knownCases = distinctCases([...(ownCase ? [ownCase] : []), ...(isPartOfCopying(event) ? copyCases : [])]);
    if (knownCases.length > 0 || event.action === "stored") return { cases: knownCases, isUnfiled: false };
    const cases = casesAt(entryIndex);
    if (cases.length > 0) return { cases, isUnfiled: false };
    return { cases: allCases, isUnfiled: event.action === "exported" || event.action === "disclosed" };
  }

  return records.map((record) => {
    const { event } = record;
    const own = attribute(record);
    if (!("order" in event) || filedCaseIdOf(event) !== undefined) return { ...record, ...own };
    if (event.action === "held" || event.action === "disclosed") attributionsByOrder.set(event.order, own);
    const first = attributionsByOrder.get(event.order) ?? own;
    // A disclosure's later steps repeat its texts. Whoever lifts a hold adds a purpose of their own.
    const cases = "recipient" in event ? first.cases : distinctCases([...first.cases, ...own.cases]);
    return { ...record, cases, isUnfiled: first.isUnfiled };
  });
}
