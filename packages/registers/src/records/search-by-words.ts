/** Finds records by informal input: a surname, part of an address, a number without its dashes, a date in any order. */

import type { FoundRecord } from "@attestry/core/client";
import { searchableFieldsOf } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { isGranted, type RecordState, recordsOf } from "@attestry/core/register";
import { isSameNumber } from "../fields/names/identifiers.ts";
import { matchParcel, shortParcelNumbersOf } from "../fields/names/parcel-numbers.ts";
import { isLocationField } from "../fields/place-fields.ts";
import { numberWordsOf, searchableFields, shortenAddress, wordsOf } from "../fields/search-words.ts";
import type { HistoryStep } from "../model/history-step.ts";
import { exactRange, indexKeyOf } from "../store/index/index-keys.ts";
import type { KeyCondition, SegmentFindOptions } from "../store/index/segment-list.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { readVisibility, visibilityWithoutValues } from "./audience/read-visibility.ts";
import { readShownSteps } from "./audience/sealed-original.ts";
import { isUnpublished } from "./audience/withdrawals.ts";
import { createTextMatcher } from "./match-texts.ts";
import { dayField, kindField } from "./mentions.ts";
import { decryptMentions, type MentionText } from "./record-history.ts";
import { conditionsOf, type RecordSearch } from "./search-conditions.ts";

/** A record that a search found, and why. */
export interface SearchHit {
  readonly record: RecordState;
  readonly matchDetails: Pick<FoundRecord, "matches" | "matchedBy" | "kind" | "day">;
}

/** The number of candidate records that are checked in one batch. */
const batchSize = 51;
const maxMatches = 8;

export async function readSearchedFields(context: ReadContext, register: string): Promise<string[]> {
  return [...new Set([...searchableFields, ...searchableFieldsOf(await context.profiles.readParsed(register))])];
}

/**
 * Yields, in batches, the records that match: roughly the closest first. It searches what the index
 * has, so call `SearchIndex.catchUp` first.
 * @param maxCandidates the maximum number of candidates to check
 * @returns whether more candidates were left unchecked
 */
export async function* searchByWords(
  context: ReadContext,
  search: RecordSearch,
  maxCandidates: number,
): AsyncGenerator<SearchHit[], boolean> {
  const seen = new Set<string>();
  const seenEntries = new Set<number>();
  for (const conditions of conditionsOf(search))
    for await (const numbers of findCandidates(context, conditions, { seenEntries })) {
      const unseen = [...new Set(numbers)].filter((number) => !seen.has(number));
      for (const number of unseen) seen.add(number);
      yield await matchRecords(context, await context.reader.readIntactRecords(search.register, unseen), search);
      if (seen.size >= maxCandidates) return true;
    }
  return false;
}

/**
 * For an address that has found nothing: the records at that street address, since few registers store the town, the
 * state and the ZIP code. Call `SearchIndex.catchUp` first.
 */
export async function searchByStreet(
  context: ReadContext,
  search: RecordSearch,
  maxCandidates: number,
): Promise<SearchHit[]> {
  for (const text of shortenAddress(search.text)) {
    // A stored address with further words, such as another town or lot, is not the one that was typed.
    const isSameAddress = (match: { readonly role: string; readonly name: string }): boolean =>
      isLocationField(match.role) && wordsOf(match.name).length <= wordsOf(text).length;
    const hits = (await Array.fromAsync(searchByWords(context, { ...search, text }, maxCandidates)))
      .flat()
      .filter(({ matchDetails }) => matchDetails.matches?.some(isSameAddress));
    if (hits.length > 0) return hits;
  }
  return [];
}

/** The records whose number, or whose parcel's number, may be the text. Call `SearchIndex.catchUp` first. */
export async function searchByNumber(
  context: ReadContext,
  search: RecordSearch,
  maxCandidates: number,
): Promise<SearchHit[]> {
  const keys = [search.text, ...shortParcelNumbersOf(search.text)]
    .flatMap(numberWordsOf)
    .map((word) => exactRange(indexKeyOf(search.register, "number", word)));
  const numbers = new Set<string>();
  for await (const batch of findCandidates(context, [keys])) {
    for (const number of batch) numbers.add(number);
    if (numbers.size > maxCandidates) break;
  }
  return matchRecords(context, await context.reader.readIntactRecords(search.register, [...numbers]), search);
}

/**
 * Yields, in batches, the numbers of the records that the index suggests. They are not checked, and may repeat.
 * @param options.seenEntries entries that are skipped; those that are read are added
 */
export async function* findCandidates(
  { searchIndex }: ReadContext,
  conditions: readonly KeyCondition[],
  { seenEntries, ...options }: Pick<SegmentFindOptions, "exclude"> & { readonly seenEntries?: Set<number> } = {},
): AsyncGenerator<string[]> {
  for (let after: number | undefined, maxCount = 4 * batchSize; ; maxCount *= 4) {
    const entries = searchIndex.find(conditions, { ...options, after, maxCount });
    const newEntries = entries.filter((entry) => !seenEntries?.has(entry));
    for (const entry of newEntries) seenEntries?.add(entry);
    for (let offset = 0; offset < newEntries.length; offset += batchSize) {
      const steps = await searchIndex.readStepsAt(newEntries.slice(offset, offset + batchSize));
      yield [...new Set(steps.flatMap(({ parsedStep }) => recordsOf(parsedStep)))];
    }
    if (entries.length < maxCount) return;
    after = entries.at(-1);
  }
}

/**
 * Leaves out the records that do not match. One damaged record does not hide the others.
 * @param isKnownMatch the text is known to match, so only the filters can leave a record out
 */
export async function matchRecords(
  context: ReadContext,
  records: readonly RecordState[],
  search: RecordSearch,
  isKnownMatch = false,
): Promise<SearchHit[]> {
  const matchTexts = createTextMatcher(search.text);
  const hits = records.map((record) =>
    matchRecord(context, record, search, matchTexts, isKnownMatch).catch(skipMismatch(undefined)),
  );
  return (await Promise.all(hits)).filter((hit) => hit !== undefined);
}

async function readHistory(context: ReadContext, record: RecordState, search: RecordSearch) {
  const { grants, kind, from, to } = search;
  const needsSteps = isGranted(grants, "step") && (record.version > 1 || (kind ?? from ?? to) !== undefined);
  return needsSteps ? readShownSteps(context, record).catch(skipMismatch([])) : [];
}

/** The record's names and searched values, as far as they are granted. @throws UNAVAILABLE_MISMATCH */
export async function readSearchedMentions(
  context: ReadContext,
  record: RecordState,
  search: RecordSearch,
): Promise<MentionText[]> {
  const history = await readHistory(context, record, search);
  const mentions = await decryptMentions(context, record, history, search.grants, new Set(search.fields));
  return mentions.filter(({ respelledAs }) => respelledAs === undefined);
}

async function matchRecord(
  context: ReadContext,
  record: RecordState,
  search: RecordSearch,
  matchTexts: ReturnType<typeof createTextMatcher>,
  isKnownMatch: boolean,
) {
  const { text, grants, fields, role } = search;
  const read = (await isUnpublished(context, record)) ? readVisibility : visibilityWithoutValues;
  if ((await read(context, search.viewer, record)).isNumberOnly)
    return isSameNumber(record.number, text) ? { record, matchDetails: {} } : undefined;
  const history = await readHistory(context, record, search);
  const mentions = await decryptMentions(context, record, history, grants, new Set([...fields, kindField, dayField]));
  const textOf = (name: string): string | undefined =>
    mentions.find((mention) => mention.source === "field" && mention.role === name && !mention.isFormer)?.text;
  const kindAndDay = { kind: textOf(kindField), day: textOf(dayField)?.slice(0, 10) };
  if (!matchesFilter(search, kindAndDay, history, context.timeZone)) return undefined;

  const searchedMentions = mentions.filter(
    (mention) =>
      (mention.source !== "field" || fields.includes(mention.role)) && (role ?? mention.role) === mention.role,
  );
  const { matching, matchedBy } =
    text === ""
      ? { matching: searchedMentions.filter(() => role !== undefined), matchedBy: undefined }
      : matchTexts(searchedMentions);
  const hasNumber =
    isSameNumber(record.number, text) ||
    (isGranted(grants, "parcels") && record.parcels.some(({ number }) => matchParcel(number, text) !== undefined));
  const isFound =
    matching.length > 0 ||
    (role === undefined && (isKnownMatch || text === "" || hasNumber || matchedBy !== undefined));
  if (!isFound) return undefined;
  const matches = matching
    .flatMap(({ respelledAs, ...mention }) => {
      if (respelledAs === undefined) return mention;
      return matching.some((other) => other.text === respelledAs)
        ? []
        : { ...mention, text: respelledAs, isFormer: false };
    })
    .slice(0, maxMatches)
    .map(({ text: name, role, isFormer }) => ({ name: name.slice(0, 200), role, ...(isFormer && { isFormer }) }));
  // The name that is shown need not have the words that a former spelling matched.
  const isRespelled = matching.length > 0 && matching.every(({ respelledAs }) => respelledAs !== undefined);
  const matchDetails = {
    ...(matches.length > 0 && { matches }),
    ...(matchedBy && !hasNumber && { matchedBy: isRespelled ? ("spelling" as const) : matchedBy }),
    ...(kindAndDay.kind && { kind: kindAndDay.kind }),
    ...(kindAndDay.day && { day: kindAndDay.day }),
  };
  return { record, matchDetails };
}

/** A record's own kind and day count if it has them. Otherwise one of its steps must fit. */
function matchesFilter(
  { kind, from, to }: RecordSearch,
  kindAndDay: { readonly kind: string | undefined; readonly day: string | undefined },
  history: readonly HistoryStep[],
  timeZone: string | undefined,
): boolean {
  const isMatch = (name: string | undefined, day: string | undefined): boolean =>
    (kind === undefined || kind === kindAndDay.kind || kind === name) &&
    ((from ?? to) === undefined || (day !== undefined && day >= (from ?? day) && day <= (to ?? day)));
  return (
    isMatch(undefined, kindAndDay.day) ||
    history.some(({ parsedStep, registeredStep }) =>
      isMatch(parsedStep.name, kindAndDay.day ?? formatLocalDay(registeredStep.entered, timeZone ?? "UTC")),
    )
  );
}
