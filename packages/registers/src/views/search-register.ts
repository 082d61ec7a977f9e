/** Searches a register. What the view hides is skipped, so neither the length of the answer nor `more` reveals it. */

import { AttestryError, tidyText } from "@attestry/core";
import type { FoundRecord, LinkingRecord, SearchFilter } from "@attestry/core/client";
import { canHideRecords, confirmsFiles, normalizeRecordNumber } from "@attestry/core/internal/register";
import { isDay, isGranted, type RecordState } from "@attestry/core/register";
import type { Shown, Viewer } from "../model/viewer.ts";
import { seesAllRecords, viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { withoutCanceledLinks } from "../records/describe-record.ts";
import { rankOf } from "../records/match-texts.ts";
import { kindField } from "../records/mentions.ts";
import { decryptMentions } from "../records/record-history.ts";
import {
  matchRecords,
  readSearchedFields,
  type SearchHit,
  searchByNumber,
  searchByStreet,
  searchByWords,
} from "../records/search-by-words.ts";
import type { RecordSearch } from "../records/search-conditions.ts";
import { searchRecords } from "../records/search-records.ts";
import { exactRange, linkKey } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { createRegisterView, type RegisterView } from "./register-view.ts";

/** The records that a search returns unless more are asked for. */
const defaultLimit = 50;
/** How many more records it checks at most. */
const maxExtraCandidates = 1000;
/** The most records that are listed as linking to one. */
const maxLinkingRecords = 1000;

export interface SearchResult {
  readonly records: readonly Shown<FoundRecord>[];
  /** More records may match. */
  readonly more?: true;
  /** The index is still being built, so a search for part of a name or place may miss records. */
  readonly incomplete?: true;
  /** The register gives this viewer proofs only, so an empty result denies nothing. */
  readonly unpublished?: true;
}

/** @throws MALFORMED_REQUEST */
export function checkDays({ from, to }: Pick<SearchFilter, "from" | "to">): void {
  const invalidDay = [from, to].find((day) => day !== undefined && !isDay(day));
  if (invalidDay !== undefined)
    throw new AttestryError("MALFORMED_REQUEST", `"${invalidDay}" is no day. Write it like 2026-12-31.`);
  if (from !== undefined && to !== undefined && from > to)
    throw new AttestryError("MALFORMED_REQUEST", `The first day, ${from}, is after the last, ${to}. Swap them.`);
}

/** A search of all that the viewer may see in every record. */
export async function createRecordSearch(
  context: ReadContext,
  view: RegisterView,
  text: string,
): Promise<RecordSearch> {
  const { rules, viewer } = view;
  // A confidential record must not be found by a field that is public in other records.
  const grants = canHideRecords(rules) ? viewerGrantsOf(rules, viewer) : view.grants;
  return { register: rules.register, text, viewer, grants, fields: await readSearchedFields(context, rules.register) };
}

/** Searches only in what the viewer may see. Matches of a number come first, and then the closest names. */
export async function searchRegister(
  context: ReadContext,
  view: RegisterView,
  input: string,
  { most: limit = defaultLimit, ...filter }: SearchFilter = {},
): Promise<SearchResult> {
  checkDays(filter);
  const { rules, viewer } = view;
  const unpublished = confirmsFiles(rules) && !isGranted(view.grants, "record") && ({ unpublished: true } as const);
  if (!isGranted(view.grants, "record") && viewer.parties.length === 0) return { records: [], ...unpublished };
  const { register } = rules;
  const text = tidyText(input);
  // The index's candidates would include hidden records. Its filters alone would count what is hidden in public ones.
  const usesIndex = seesAllRecords(rules, viewer) || (view.seesInAllRecords(["record"]) && text !== "");
  const query: RecordSearch = { ...filter, ...(await createRecordSearch(context, view, text)) };
  const results = new Map<string, Shown<FoundRecord>>();
  async function addHits(hits: readonly SearchHit[]): Promise<void> {
    const newHits = hits.filter(({ record }) => !results.has(record.number));
    const summaries = newHits.map(({ record, matchDetails }) =>
      view.showSearchSummary(record, matchDetails).catch(skipMismatch(undefined)),
    );
    // A hit would link the person to the document, also without the name.
    const isWithheld = ({ isRestricted, number }: FoundRecord): boolean =>
      isRestricted === true && text !== "" && normalizeRecordNumber(number) !== normalizeRecordNumber(text);
    for (const summary of await Promise.all(summaries))
      if (summary !== undefined && !isWithheld(summary)) results.set(summary.number, summary);
  }
  const isIncomplete = usesIndex && !(await context.searchIndex.catchUp());
  const buildResult = (isTruncated = false): SearchResult => ({
    records: [...results.values()].sort((a, b) => rankOf(a.matchedBy) - rankOf(b.matchedBy)).slice(0, limit),
    ...((isTruncated || results.size > limit) && { more: true }),
    ...(isIncomplete && { incomplete: true }),
    ...unpublished,
  });

  const maxExactMatches = usesIndex ? limit + 1 : maxExtraCandidates;
  const exactMatches = await searchRecords(context, register, text, query.grants, maxExactMatches);
  if (usesIndex && /\d/.test(text) && !exactMatches.some(({ number }) => number === text))
    await addHits(await searchByNumber(context, query, limit));
  const hits = await matchRecords(context, exactMatches, query, true);
  await addHits(hits);
  if (usesIndex) await addHits(await searchByKind(context, query));
  const isNumberMatch =
    hits.some(({ record }) => results.has(record.number)) && exactMatches.length <= limit && /^\S*\d\S*$/.test(text);
  if (!usesIndex || isNumberMatch || results.size > limit) return buildResult();
  const batches = searchByWords(context, query, limit + maxExtraCandidates);
  for (let batch = await batches.next(); ; batch = await batches.next()) {
    if (batch.done && results.size === 0) await addHits(await searchByStreet(context, query, limit + 1));
    if (batch.done) return buildResult(batch.value);
    await addHits(batch.value);
    if (results.size > limit) return buildResult();
  }
}

async function searchByKind(context: ReadContext, query: RecordSearch): Promise<SearchHit[]> {
  const hits: SearchHit[] = [];
  for (const { record, text } of await context.kindOf(query.register).expandSearch(context, query))
    hits.push(...(await matchRecords(context, [record], { ...query, text })));
  return hits;
}

export interface LinkingRecords {
  readonly linkedFrom: readonly Shown<LinkingRecord>[];
  readonly incomplete?: true;
}

/**
 * The records of any register that link to this one, oldest first. A link that is stored as a hash is never found.
 * @param viewerIn an account's roles may count in one register only
 */
export async function findLinkingRecords(
  context: ReadContext,
  { register, number }: RecordState,
  viewerIn: (register: string) => Promise<Viewer>,
): Promise<LinkingRecords> {
  const { searchIndex, reader, ruleBook } = context;
  const target = `${register}/${number}`;
  const isComplete = await searchIndex.catchUp();
  const steps = await searchIndex.readStepsAt(
    searchIndex.find([[exactRange(linkKey(target))]], { maxCount: maxLinkingRecords }),
  );
  const linkedFrom: Shown<LinkingRecord>[] = [];
  for (const [otherRegister, registerSteps] of Map.groupBy(steps, ({ parsedStep }) => parsedStep.register)) {
    if (!ruleBook.registers.includes(otherRegister)) continue;
    const view = createRegisterView(context, otherRegister, await viewerIn(otherRegister));
    const describe = (record: RecordState) =>
      view.describeRecord(record, async ({ grants, hidesNames }): Promise<LinkingRecord | undefined> => {
        // The link would tie a restricted instrument to the people whom the other one names.
        if (!isGranted(grants, "links") || hidesNames) return undefined;

        const history = record.version === 1 ? [] : await reader.readSteps(otherRegister, record.number);
        const link = withoutCanceledLinks(record, history).find(
          (candidate) => candidate.record === target || (otherRegister === register && candidate.record === number),
        );
        if (link === undefined) return undefined;
        const mentions = await decryptMentions(context, record, [], grants, new Set([kindField]));
        const recordKind = mentions.find(({ source }) => source === "field")?.text;
        return { register: otherRegister, record: record.number, kind: link.kind, ...(recordKind && { recordKind }) };
      });
    const records = await reader.readIntactRecords(otherRegister, [
      ...new Set(registerSteps.map(({ parsedStep }) => parsedStep.record)),
    ]);
    const summaries = await Promise.all(records.map((record) => describe(record).catch(skipMismatch(undefined))));
    linkedFrom.push(...summaries.filter((summary) => summary !== undefined));
  }
  return { linkedFrom, ...(!isComplete && { incomplete: true }) };
}
