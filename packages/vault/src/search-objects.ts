/**
 * Searches the vault's objects. The catalogue suggests rows, or the map lists a case's; each is then checked against the
 * query, using its proved facts and its decrypted label.
 */

import { AttestryError } from "@attestry/core";
import {
  isHiddenFileSubject,
  isPublicFileSubject,
  keptExtensionOf,
  parseRecordingName,
} from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { disposalApprovalPrefix } from "@attestry/core/internal/orders";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import { defineMaxMisses } from "@attestry/platform/internal/system";
import type { ObjectQuery } from "./catalogue/catalogue.ts";
import type { CustodyOperations } from "./custody-actions.ts";
import { disposalTimeOf, type Exhibits, includesCase, isUnerased } from "./exhibits.ts";
import type { FeedVehicles } from "./feed-vehicles.ts";
import { dayPartNameOf, notesPartPrefix } from "./label-parts.ts";
import type { LabelSearch } from "./object-labels.ts";
import { toVaultObject } from "./object-lookup.ts";
import { privateNameOf } from "./private-name.ts";
import { isCaseFile } from "./state/custody-facts.ts";
import { matchesQuery, type ProvedObject, type ProvedObjectPage } from "./state/object-reader.ts";
import type { Vault, VaultObject } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface ObjectSearchDeps extends VaultDeps {
  readonly exhibits: Exhibits;
  readonly custody: Pick<CustodyOperations, "findRetentionError">;
  readonly labels: Pick<LabelSearch, "readSearchTerms">;
  readonly feedVehicles: Pick<FeedVehicles, "read">;
}

type SearchRequest = Parameters<Vault["find"]>[0];

const maxPageSize = 1000;
/**
 * The most rows that are examined for one page, beyond the page's length. At this limit a shorter page is returned,
 * with `next` set so that the search can continue.
 */
const maxMisses = defineMaxMisses(2000);
/** The catalogue is asked for each day of a range up to this length. A longer one is searched row by row. */
const maxListedDays = 62;
const hourMs = 3_600_000;

export function createObjectSearch(deps: ObjectSearchDeps): Vault["find"] {
  const { reader, exhibits, custody, labels, feedVehicles, papers, now } = deps;

  /** @param privateName only objects that staff know by this name */
  const search = async (request: SearchRequest, privateName?: string): ReturnType<Vault["find"]> => {
    const {
      day,
      from = day,
      to = day,
      timeZone = "UTC",
      case: caseNumber,
      permittedCases,
      text,
      officer,
      disposal,
    } = request;
    const dayRange = (from ?? to) === undefined ? undefined : parseDays(from, to, timeZone);
    const limit = Math.min(request.limit, maxPageSize);
    const isUnerasedOnly = disposal !== undefined || (request.state === undefined && caseNumber !== undefined);
    const query: ObjectQuery = {
      ...request,
      limit,
      subjectEnding: privateName && keptExtensionOf(privateName),
      timeWindow: dayRange?.timeWindow,
      labelPartPrefix: officer === undefined ? undefined : notesPartPrefix,
      ...(isUnerasedOnly && { state: "whole" }),
      ...(disposal === "due" && { retentionEndedBy: now() }),
      ...(disposal === "approved" && { holdOrderPrefix: disposalApprovalPrefix }),
    };

    async function matchesLabel(object: ProvedObject): Promise<boolean> {
      if ((dayRange ?? text ?? officer) === undefined) return true;
      const { dates, file, notes } = await labels.readSearchTerms(object);
      if (!hasWords(officer, [notes?.officer])) return false;
      const startedAt = parseRecordingName(object.subject)?.began ?? Number.NaN;
      const recordedTimes = [startedAt, ...dates.map(Date.parse)].filter(Number.isFinite);
      if (dayRange && !(recordedTimes.length > 0 ? recordedTimes : [object.storedAt * 1000]).some(dayRange.includes))
        return false;
      const texts = [object.subject, privateNameOf(object.subject, file) ?? file?.name, ...Object.values(notes ?? {})];
      return hasWords(text, texts) || hasWords(text, [...texts, ...(await feedVehicles.read(object))]);
    }

    async function matchesPrivateName(object: ProvedObject): Promise<boolean> {
      if (privateName === undefined) return true;
      if (!isHiddenFileSubject(object.subject)) return false;
      return privateNameOf(object.subject, (await labels.readSearchTerms(object)).file) === privateName;
    }

    async function matchesExhibit(object: ProvedObject): Promise<boolean> {
      if ((caseNumber ?? permittedCases ?? disposal) === undefined && !request.withoutParts) return true;
      const exhibit = await exhibits.loadGroup(object);
      const { mainObject, cases, longestRetained } = exhibit;
      if (caseNumber !== undefined && !includesCase(cases, [normalizeCaseNumber(caseNumber)])) return false;
      if (permittedCases !== undefined && !includesCase(cases, permittedCases)) return false;
      if (mainObject.id !== object.id)
        return disposal === undefined && (caseNumber !== undefined || !request.withoutParts);
      if (disposal === undefined) return true;
      if (!isUnerased(mainObject) || disposalTimeOf(mainObject) !== undefined)
        return disposal === "approved" && isUnerased(mainObject);
      return (
        disposal === "due" &&
        longestRetained.retainUntil > longestRetained.storedAt &&
        !(await custody.findRetentionError(exhibit))
      );
    }

    async function matchesOwner(object: ProvedObject): Promise<boolean> {
      if ((disposal ?? request.recordClass) !== undefined) return !(await papers.isPaper(object));
      return request.requester === undefined || papers.allows(request.requester, "object:read", object);
    }

    async function matchesRequest(object: ProvedObject): Promise<boolean> {
      const device = parseRecordingName(object.subject)?.device.toLowerCase();
      if (isCaseFile(object) || (request.device !== undefined && device !== request.device.toLowerCase())) return false;
      return (
        (await matchesPrivateName(object)) &&
        (await matchesLabel(object)) &&
        (await matchesOwner(object)) &&
        matchesExhibit(object)
      );
    }

    async function findInCases(numbers: readonly string[]): Promise<Omit<ProvedObjectPage, "refusals">> {
      const filedObjects = (await Array.fromAsync(numbers, exhibits.listFiledInCase)).flat();
      const objects = [...new Map(filedObjects.map((object) => [object.id, object])).values()]
        .filter(
          (object) =>
            matchesQuery(object, query) && object.storedIndex < (request.beforeStoredIndex ?? Number.POSITIVE_INFINITY),
        )
        .sort((a, b) => b.storedIndex - a.storedIndex);
      return { objects, next: undefined };
    }

    const hasSubjectOrHash = (request.subject ?? request.contentHash) !== undefined;
    const caseNumbers = caseNumber === undefined ? permittedCases : [caseNumber];
    const searchedCases = hasSubjectOrHash ? undefined : caseNumbers;
    if (
      permittedCases !== undefined &&
      caseNumber !== undefined &&
      !permittedCases.includes(normalizeCaseNumber(caseNumber))
    )
      return { objects: [], next: undefined };
    const results: VaultObject[] = [];
    let beforeStoredIndex = request.beforeStoredIndex;
    for (let scannedCount = limit; ; scannedCount += limit) {
      const { objects, next } = await (searchedCases
        ? findInCases(searchedCases)
        : reader.find({ ...query, beforeStoredIndex }));
      for (const object of objects) {
        // A mismatch was reported where it was found.
        if (await matchesRequest(object).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), false)))
          results.push(toVaultObject(object));
        if (results.length === limit) return { objects: results, next: object.storedIndex };
      }
      // A cursor would tell somebody who is limited to cases that there are other records.
      if (next === undefined || (scannedCount > maxMisses() && permittedCases === undefined))
        return { objects: results, next };
      beforeStoredIndex = next;
    }
  };

  // A recorder's file is also found by the subject that it would have with public names.
  return async (request) => {
    const page = await search(request);
    const { subject, ...filters } = request;
    if (page.objects.length > 0 || subject === undefined || subject.endsWith(".proof") || !isPublicFileSubject(subject))
      return page;
    return search({ ...filters, device: filters.device ?? parseRecordingName(subject)?.device }, subject);
  };
}

const normalizeForSearch = (text: string): string => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();

/** Whether each word is somewhere in the texts, whatever its capitals and accents. */
export function hasWords(searchText: string | undefined, texts: readonly (string | undefined)[]): boolean {
  const haystack = normalizeForSearch(texts.join("\n"));
  return (
    searchText === undefined ||
    normalizeForSearch(searchText)
      .split(/\s+/)
      .every((word) => haystack.includes(word))
  );
}

interface DayRange {
  includes(time: number): boolean;
  /** The catalogue's filter, wide enough to cover these days in every time zone. */
  readonly timeWindow: ObjectQuery["timeWindow"];
}

/** Both days are included. @throws MALFORMED_REQUEST */
function parseDays(from = "1000-01-01", to = "9999-12-31", timeZone = "UTC"): DayRange {
  const start = parseDayStart(from);
  const end = parseDayStart(to);
  if (end < start) throw new AttestryError("MALFORMED_REQUEST", "The last day is before the first.");
  const format = createDayFormat(timeZone);
  const includes = (time: number): boolean => {
    const day = format.format(time).replace(/^(\d+)\/(\d+)\/(\d+)$/, "$3-$1-$2");
    return from <= day && day <= to;
  };
  const length = (end - start) / (24 * hourMs) + 3;
  if (length > maxListedDays) return { includes, timeWindow: undefined };
  const days = Array.from({ length }, (_, offset) =>
    new Date(start + (offset - 1) * 24 * hourMs).toISOString().slice(0, 10),
  );
  const storedRange = { from: (start - 14 * hourMs) / 1000, to: (end + 36 * hourMs) / 1000 };
  return { includes, timeWindow: { ...storedRange, days, labelParts: days.map(dayPartNameOf) } };
}

function createDayFormat(timeZone: string): Intl.DateTimeFormat {
  try {
    return new Intl.DateTimeFormat("en", { timeZone, year: "numeric", month: "2-digit", day: "2-digit" });
  } catch (cause) {
    throw new AttestryError("MALFORMED_REQUEST", "Give a time zone like America/Denver.", { cause });
  }
}

function parseDayStart(day: string): number {
  const start = Date.parse(day);
  if (Number.isNaN(start) || !new Date(start).toISOString().startsWith(day))
    throw new AttestryError("MALFORMED_REQUEST", "Give a day like 2026-12-18.");
  return start;
}
