/** Searches a register. What the view hides is skipped, so neither the length of the answer nor `more` reveals it. */

import { AttestryError, tidyText } from "@attestry/core";
import type { FoundRecord, LinkingRecord, SearchFilter } from "@attestry/core/client";
import { isDay, isGranted, type RecordState } from "@attestry/core/register";
import { ownGrants, seesAllRecords } from "../audience/grants.ts";
import type { Viewer } from "../audience/viewer.ts";
import { exactly, linkKey } from "../index/keys.ts";
import { openMentions } from "../records/chronicle.ts";
import { kindField } from "../records/mentions.ts";
import { searchRecords } from "../records/search.ts";
import {
  examineAll,
  type Hit,
  type Search,
  searchByNumber,
  searchByWords,
  searchedFieldsOf,
} from "../records/search-words.ts";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";
import { type Shown, type View, viewFor } from "./view.ts";

/** The records that a search returns unless more are asked for, and how many more it examines at most. */
const [usuallyFound, mostExamined] = [50, 1000];
/** The most records that are listed as linking to one. */
const mostLinking = 1000;

export interface SearchResult {
  readonly records: readonly Shown<FoundRecord>[];
  /** More records may match. */
  readonly more?: true;
  /** The index is still being built, so a search for part of a name or place may miss records. */
  readonly incomplete?: true;
}

/** @throws MALFORMED_REQUEST */
export function checkDays({ from, to }: Pick<SearchFilter, "from" | "to">): void {
  const wrong = [from, to].find((day) => day !== undefined && !isDay(day));
  if (wrong !== undefined)
    throw new AttestryError("MALFORMED_REQUEST", `"${wrong}" is no day. Write it like 2026-12-31.`);
  if (from !== undefined && to !== undefined && from > to)
    throw new AttestryError("MALFORMED_REQUEST", `The first day, ${from}, is after the last, ${to}. Swap them.`);
}

/** Searches only in what the viewer may see. Matches of a complete number, name or place come first. */
export async function search(
  context: ReadContext,
  view: View,
  typed: string,
  { most = usuallyFound, ...filter }: SearchFilter = {},
): Promise<SearchResult> {
  checkDays(filter);
  const { rules, viewer } = view;
  if (!isGranted(view.grants, "record") && viewer.parties.length === 0) return { records: [] };
  const [{ register }, text, seesAll] = [rules, tidyText(typed), seesAllRecords(rules, viewer)];
  // A confidential record must not be found by a field that is public in other records.
  const grants = rules.visibility.confidentialBy === undefined ? view.grants : ownGrants(rules, viewer);
  const wanted: Search = { ...filter, register, text, grants, fields: await searchedFieldsOf(context, register) };
  const found = new Map<string, Shown<FoundRecord>>();
  async function add(hits: readonly Hit[]): Promise<void> {
    const unseen = hits.filter(({ record }) => !found.has(record.number));
    const shown = unseen.map(({ record, why }) => view.found(record, why).catch(skipMismatch(undefined)));
    for (const one of await Promise.all(shown)) if (one !== undefined) found.set(one.number, one);
  }
  const result = (isCut = false): SearchResult => ({
    records: [...found.values()].slice(0, most),
    ...((isCut || found.size > most) && { more: true }),
  });

  const whole = await searchRecords(context, register, text, grants, seesAll ? most + 1 : mostExamined);
  // The index is used only for viewers who may see all records: its candidates would include hidden ones.
  if (seesAll && /\d/.test(text) && !whole.some(({ number }) => number === text)) {
    await context.words.catchUp();
    await add(await searchByNumber(context, wanted, most));
  }
  const hits = await examineAll(context, whole, wanted, true);
  await add(hits);
  const isNumber =
    hits.some(({ record }) => found.has(record.number)) && whole.length <= most && /^\S*\d\S*$/.test(text);
  if (!seesAll || isNumber || found.size > most) return result();
  const building = !(await context.words.catchUp()) && { incomplete: true as const };
  const batches = searchByWords(context, wanted, most + mostExamined);
  for (let batch = await batches.next(); ; batch = await batches.next()) {
    if (batch.done) return { ...result(batch.value), ...building };
    await add(batch.value);
    if (found.size > most) return { ...result(), ...building };
  }
}

export interface Linking {
  readonly linkedFrom: readonly Shown<LinkingRecord>[];
  readonly incomplete?: true;
}

/**
 * The records of any register that link to this one, oldest first. A link that is stored as a hash is never found.
 * @param viewerIn an account's roles may count in one register only
 */
export async function findLinking(
  context: ReadContext,
  { register, number }: RecordState,
  viewerIn: (register: string) => Promise<Viewer>,
): Promise<Linking> {
  const { words, reader, rules } = context;
  const [target, isComplete] = [`${register}/${number}`, await words.catchUp()];
  const steps = await words.stepsAt(words.find([[exactly(linkKey(target))]], { most: mostLinking }));
  const linkedFrom: Shown<LinkingRecord>[] = [];
  for (const [other, own] of Map.groupBy(steps, ({ parsed }) => parsed.register)) {
    if (!rules.registers.includes(other)) continue;
    const view = viewFor(context, other, await viewerIn(other));
    const describe = (record: RecordState) =>
      view.within([record], async ([grants = []]): Promise<LinkingRecord | undefined> => {
        const link = record.links.find((one) => one.record === target || (other === register && one.record === number));
        if (link === undefined || !isGranted(grants, "links")) return undefined;
        const told = await openMentions(context, record, [], grants, new Set([kindField]));
        const recordKind = told.find(({ of }) => of === "field")?.text;
        return { register: other, record: record.number, kind: link.kind, ...(recordKind && { recordKind }) };
      });
    const records = await reader.readIntact(other, [...new Set(own.map(({ parsed }) => parsed.record))]);
    const shown = await Promise.all(records.map((record) => describe(record).catch(skipMismatch(undefined))));
    linkedFrom.push(...shown.filter((one) => one !== undefined));
  }
  return { linkedFrom, ...(!isComplete && { incomplete: true }) };
}
