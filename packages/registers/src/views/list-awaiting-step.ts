/**
 * The records that await the office, and for whose next step nobody has applied. A record awaits the office while it has
 * a request that an office must answer, such as for a correction, or while it is not yet in force, such as a declared birth.
 */

import { decodeBase64Url } from "@attestry/core";
import type { FoundRecord } from "@attestry/core/client";
import { legalForceOf, listAnswerSteps, ordinaryStepsOf, type Profile } from "@attestry/core/internal/register";
import { hashOfValue, isGranted, type RecordState, type Rules } from "@attestry/core/register";
import { statesBeforeForce } from "../records/audience/viewer-grants.ts";
import { textField } from "../records/mentions.ts";
import { findCandidates } from "../records/search-by-words.ts";
import { exactRange, type IndexSection, indexKeyOf } from "../store/index/index-keys.ts";
import type { KeyCondition } from "../store/index/segment-list.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { RegisterView } from "./register-view.ts";
import type { SearchResult } from "./search-register.ts";
import { fieldsSetBy, summaryTextsOf } from "./summary-texts.ts";

type Awaited = NonNullable<FoundRecord["awaits"]>;
type ListedRecord = SearchResult["records"][number];

/** The most records in one answer. */
const maxRecords = 100;

/** Empty unless the viewer may see the state and the applications of every record. */
export async function listRecordsAwaitingStep(context: ReadContext, view: RegisterView): Promise<SearchResult> {
  const { rules } = view;
  const profile = await context.profiles.readParsed(rules.register);
  const queries = listQueries(rules, profile);
  const seesAll = (["record", "state", "application"] as const).every((part) => isGranted(view.grants, part));
  if (!seesAll || queries.length === 0) return { records: [] };

  const completeness = (await context.searchIndex.catchUp()) ? {} : { incomplete: true as const };
  const records: ListedRecord[] = [];
  for await (const record of readCandidates(context, rules.register, queries)) {
    const listed = await describeIfAwaiting(context, view, profile, record).catch(skipMismatch(undefined));
    if (listed === undefined) continue;
    if (records.length === maxRecords) return { records, more: true, ...completeness };
    records.push(listed);
  }
  return { records, ...completeness };
}

/**
 * The index queries for the records that may await the office. Requests come first, and then the states that the profile
 * marks. The others may also wait for somebody else, as a marriage license does, and must not crowd those out.
 */
function listQueries(rules: Rules, profile: Profile): KeyCondition[][] {
  const rangeOf = (section: IndexSection, word: string) => exactRange(indexKeyOf(rules.register, section, word));

  const requestQueries = Object.keys(rules.entries).flatMap((kind) =>
    rules.states
      .filter((state) => listAnswersIn(rules, kind, state).length > 0)
      .map((state) => [[rangeOf("entry", kind)], [rangeOf("state", state)]]),
  );
  const markedStates = rules.states.filter((state) => profile.states[state]?.next !== undefined);
  const stateQueries = [...new Set([...markedStates, ...statesBeforeForce(rules)])]
    .filter((state) => listNextSteps(rules, profile, state).length > 0)
    .map((state) => [[rangeOf("state", state)]]);

  return [...requestQueries, ...stateQueries];
}

function listAnswersIn(rules: Rules, kind: string, state: string): string[] {
  return listAnswerSteps(rules, kind).filter((name) => rules.steps[name]?.from.includes(state));
}

/** The step that the profile names for the state, or else those that bring a new record closer to being in force. */
function listNextSteps(rules: Rules, profile: Profile, state: string): string[] {
  const next = profile.states[state]?.next;
  if (next !== undefined) return [next];

  const earlyStates = statesBeforeForce(rules);
  const isProgress = (to = state): boolean =>
    to !== state && (earlyStates.has(to) || legalForceOf(rules, to) === "full");
  return ordinaryStepsOf(rules).flatMap(([name, { from, to }]) =>
    earlyStates.has(state) && from.includes(state) && isProgress(to) ? name : [],
  );
}

async function* readCandidates(
  context: ReadContext,
  register: string,
  queries: readonly KeyCondition[][],
): AsyncGenerator<RecordState> {
  const exclude = [exactRange(indexKeyOf(register, "past"))];
  const seen = new Set<string>();
  for (const conditions of queries)
    for await (const numbers of findCandidates(context, conditions, { exclude })) {
      const unseen = numbers.filter((number) => !seen.has(number));
      for (const number of unseen) seen.add(number);
      yield* await context.reader.readIntactRecords(register, unseen);
    }
}

/** Undefined if the record awaits nothing that the viewer may know of, or if somebody has applied for what it awaits. */
async function describeIfAwaiting(
  { reader }: ReadContext,
  view: RegisterView,
  profile: Profile,
  record: RecordState,
): Promise<ListedRecord | undefined> {
  const { rules } = view;
  const { grants, isNumberOnly } = await view.visibilityOf(record);
  if (isNumberOnly || !isGranted(grants, "state", record.state)) return undefined;

  const request = isGranted(grants, "entries") ? await findRequest(view, record) : undefined;
  const awaits = request ?? { steps: listNextSteps(rules, profile, record.state) };
  if (awaits.steps.length === 0) return undefined;

  const pending = await reader.listWaiting(rules.register, [record.number]);
  const endsWait = (name: string): boolean => awaits.steps.includes(name) || rules.steps[name]?.to !== undefined;
  if (pending.some(({ step }) => endsWait(step.name))) return undefined;

  const summary = await view.showSearchSummary(record, {});
  const about = summary?.about ?? (await readDeclaredTexts(view, record).catch(skipMismatch([])));
  return summary && { ...summary, ...(about.length > 0 && { about }), awaits };
}

/** The oldest request that can be answered in the record's state, with its text if the viewer may read that. */
async function findRequest(view: RegisterView, { entries, state }: RecordState): Promise<Awaited | undefined> {
  for (const { id, kind, digest } of entries) {
    const steps = listAnswersIn(view.rules, kind, state);
    if (steps.length === 0) continue;

    const number = Number.parseInt(id, 10);
    const application = await view.readApplication(number);
    const { values = [] } = (application && (await view.showApplication(application))) ?? {};
    const text = values.find(
      ({ salt, field, value }) => field === textField && hashOfValue(decodeBase64Url(salt), field, value) === digest,
    )?.value;
    return { steps, request: { kind, application: number, ...(text !== undefined && { text }) } };
  }
  return undefined;
}

/** What was declared, for a clerk who may not see the record's values, but may read the application of its last step. */
async function readDeclaredTexts(view: RegisterView, { changed: lastChange }: RecordState): Promise<string[]> {
  const application = await view.readApplication(lastChange.number);
  if (application === undefined) return [];
  const { values = [] } = (await view.showApplication(application)) ?? {};
  return summaryTextsOf(fieldsSetBy(application.step, values));
}
