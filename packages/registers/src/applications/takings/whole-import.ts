/**
 * An import that nobody has relied on can be canceled or corrected without a notice period, but only as a whole. The
 * import is relied on once one of its titles has an extract, another entry or another application, or when the notice
 * period after the import is over.
 */

import { parseStepMeaning, previewOutcome, withoutInterestedOfficials } from "@attestry/core/internal/register";
import { extractKind } from "@attestry/core/map";
import {
  type DecisionInput,
  deadline,
  decide,
  type Hash,
  type RecordState,
  type Rules,
  recordSubject,
  type Step,
} from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import { replayUntil } from "../../records/audience/records-before-step.ts";
import { decryptNames } from "../../records/describe-record.ts";
import { toTableRecord } from "../../records/table-record.ts";
import { findRecordCancellation } from "../../records/withdrawn-documents.ts";
import { withoutRemovedOfficials } from "../../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../../store/state/application-state.ts";
import { prefetchRecords, type ReadContext } from "../../store/state/register-context.ts";
import type { RuleBook } from "../../store/state/rule-book.ts";
import { signersOf } from "../approvals.ts";
import { findBrokenComparisons } from "../compare-dates.ts";
import { findCorrectionRefusal, findMissingConsent, lacksSecondOfficial } from "../correction-safeguards.ts";
import { changesTitlesAlike, compareRights, type RightChanges } from "./changed-rights.ts";
import { noticeDays, wasConfirmed } from "./settled-rules.ts";

interface ImportedTitle {
  readonly record: RecordState;
  readonly history: readonly HistoryStep[];
  readonly waiting: readonly RegisterApplication[];
}

/** The corrections of one imported table. */
interface ImportSet {
  readonly rules: Rules;
  readonly number: number;
  readonly source: Hash | undefined;
  /** The member that is being decided. The store does not have its last approval yet. */
  readonly step: Step;
}

/** What the last check of a set found. It saves reading every title again for each approval. */
type Progress = { readonly readyUpTo: string } | { readonly lastApplication: number; readonly isWhole: boolean };

const progressByRuleBook = new WeakMap<RuleBook, Map<string, Progress>>();

const maxPageSize = 256;

/** Whether the step belongs to a set that two officials have approved for every title of an import that is not relied on. */
export async function redoesWholeImport(context: ReadContext, rules: Rules, step: Step): Promise<boolean> {
  const number = parseStepMeaning(step).mistake?.set;
  if (number === undefined || rules.held.length === 0) return false;

  const [imported, ...laterSteps] = await context.reader.readSteps(step.register, step.record);
  if (imported?.origin !== "import") return false;
  // Holidays do not count here, since officials could add past ones to the rules.
  if (context.now() > deadline(imported.parsedStep.at.time, noticeDays, [])) return false;
  if (laterSteps.some((later) => later.mistake?.set === number && later.number !== step.at.number)) return false;

  return isWhole(context, { rules, number, source: imported.sources[0], step });
}

async function isWhole(context: ReadContext, set: ImportSet): Promise<boolean> {
  const { register, at } = set.step;
  const progressBySet = progressByRuleBook.getOrInsert(context.ruleBook, new Map());
  const key = `${register} ${set.number} ${set.source}`;
  const progress = progressBySet.get(key) ?? { readyUpTo: "" };
  if ("isWhole" in progress && progress.isWhole) return at.number <= progress.lastApplication;

  const lastApplication = Math.max(at.number, await context.reader.lastApplicationNumber(register));
  if ("isWhole" in progress && progress.lastApplication === lastApplication) return false;

  // The titles that were ready before are checked again at the end, since their corrections may have been refused.
  const resumedAt = "readyUpTo" in progress ? progress.readyUpTo : "";
  const readyUpTo =
    (await findLastReady(context, set, resumedAt)) ?? (resumedAt ? await findLastReady(context, set, "") : undefined);
  const isWhole = readyUpTo === undefined && (await treatsTitlesAlike(context, set));

  progressBySet.set(key, readyUpTo === undefined ? { lastApplication, isWhole } : { readyUpTo });
  return isWhole;
}

/** The import's titles after the record `start`. Undefined stands for records that cannot be read. */
async function* scanImport(
  context: ReadContext,
  { step: { register }, source }: ImportSet,
  start = "",
): AsyncGenerator<ImportedTitle | undefined> {
  const { reader } = context;
  for (let size = 2, cursor: string | undefined = start; cursor !== undefined; size = Math.min(2 * size, maxPageSize)) {
    const page = await reader.scanRecords(register, cursor, size);
    if (page.damagedNumbers.length > 0) yield undefined;
    const numbers = page.records.map(({ number }) => number);
    await prefetchRecords(context, register, numbers);
    for (const record of page.records) {
      const history = await reader.readSteps(register, record.number);
      if (history[0]?.origin === "import" && history[0].sources[0] === source)
        yield { record, history, waiting: await reader.listWaiting(register, [record.number]) };
    }
    cursor = page.nextCursor;
  }
  if ((await reader.countMissingRecords(register)) > 0) yield undefined;
}

/** The number of the title before the first one that is not ready. Undefined if all titles after `start` are ready. */
async function findLastReady(context: ReadContext, set: ImportSet, start: string): Promise<string | undefined> {
  let last = start;
  for await (const title of scanImport(context, set, start)) {
    if (title === undefined || !(await isInSet(context, set, title)) || (await isReliedOn(context, title))) return last;
    last = title.record.number;
  }
  return undefined;
}

/** Whether the title's correction in the set is registered or lacks only the notice period, or the title stays canceled. */
async function isInSet(
  context: ReadContext,
  set: ImportSet,
  { record, history, waiting }: ImportedTitle,
): Promise<boolean> {
  if (history.some(({ mistake }) => mistake?.set === set.number)) return true;

  const isBeingDecided = record.number === set.step.record;
  const member = findMember(set, waiting);
  if (member === undefined) return isBeingDecided || findRecordCancellation(history) !== undefined;

  const { step, approvals } = member;
  // A withdrawn objection counts too, since its withdrawal would register this member without the others.
  if ((await context.reader.listObjections(step.register, member.number)).length > 0) return false;
  if ((await findBrokenComparisons(context, set.rules, { step })).refusals.length > 0) return false;
  if (isBeingDecided) return true;

  const rules = withoutInterestedOfficials(await withoutRemovedOfficials(context, set.rules), step, [record]);
  const input = { rules, record, step, approvals: signersOf(approvals), now: context.now() };
  return (
    waiting.length === 1 &&
    decide(input).decision === "register" &&
    !lacksSecondOfficial(input) &&
    (await findMissingConsent(context, input, [])).length === 0 &&
    (await findCorrectionRefusal(context, input)) === undefined
  );
}

const findMember = ({ number }: ImportSet, waiting: ImportedTitle["waiting"]): RegisterApplication | undefined =>
  waiting.find(({ step }) => parseStepMeaning(step).mistake?.set === number);

async function isReliedOn({ issuer }: ReadContext, { record, history, waiting }: ImportedTitle): Promise<boolean> {
  const steps = [...history.slice(1), ...waiting.map(({ step }) => parseStepMeaning(step))];
  if (steps.some(({ origin }) => origin !== "correction")) return true;

  const subject = recordSubject(record.register, record.number);
  return (await issuer.notaryState.listEventIndexes(extractKind, subject)).length > 0;
}

/** The result is compared with the import itself, so that no series of redos picks out one title. */
async function treatsTitlesAlike(context: ReadContext, set: ImportSet): Promise<boolean> {
  if (parseStepMeaning(set.step).mistake?.isCanceled) return true;

  const titles: [imported: number, RightChanges | undefined][] = [];
  const claimedParcels = new Set<string>();
  for await (const title of scanImport(context, set)) {
    if (title === undefined || (await hasConfirmedCorrection(context, set, title))) return false;

    const { record, history, waiting } = title;
    const member = findMember(set, waiting);
    const result = member ? previewOutcome(set.rules, member.step, [record], context.now())?.record : record;
    if (result === undefined || (member && !(await claimParcels(context, set, result, claimedParcels)))) return false;

    const imported = history[0]?.number ?? 0;
    const cancellation = member ? undefined : findRecordCancellation(history);
    if (cancellation === undefined) titles.push([imported, await findNetChanges(context, record, result, member)]);
    // A title that was canceled by itself has had the ordinary safeguards.
    else if (cancellation.mistake?.set !== undefined) titles.push([imported, undefined]);
  }
  return changesTitlesAlike(titles.sort(([a], [b]) => a - b).map(([, changes]) => changes));
}

/** False if another member or another open title has one of the title's parcels. */
async function claimParcels(
  { reader }: ReadContext,
  { rules }: ImportSet,
  title: RecordState,
  claimed: Set<string>,
): Promise<boolean> {
  const parcels = title.parcels.map(({ number }) => number);
  if (parcels.some((parcel) => claimed.has(parcel))) return false;
  for (const parcel of parcels) claimed.add(parcel);

  const numbers = (await reader.listTitles(title.register, parcels)).filter((number) => number !== title.number);
  const others = await reader.readRecords(title.register, numbers);
  return !others.some(
    (other) => rules.held.includes(other.state) && other.parcels.some(({ number }) => parcels.includes(number)),
  );
}

/** Going back to the import would undo what an outside signer has confirmed. */
async function hasConfirmedCorrection(context: ReadContext, set: ImportSet, title: ImportedTitle): Promise<boolean> {
  for (const step of title.history.filter(({ mistake }) => mistake?.isCanceled === false && mistake.set !== set.number))
    if (await wasConfirmed(context, set.rules, step)) return true;
  return false;
}

async function findNetChanges(
  context: ReadContext,
  record: RecordState,
  result: RecordState,
  member: RegisterApplication | undefined,
): Promise<RightChanges> {
  const imported = (await replayUntil(context, record, () => true)) ?? record;
  const namesOf = await decryptNames(await context.loadSecrets(), [imported, result], member);
  return compareRights(toTableRecord(imported, namesOf(imported)), toTableRecord(result, namesOf(result)));
}

/**
 * Whether the step restores, or gives land to another title from, a title that two officials alone have just canceled with
 * its import. Otherwise they could cancel all titles, and bring back all but one.
 */
export async function reusesCanceledTitle(context: ReadContext, input: DecisionInput): Promise<boolean> {
  const { rules, record, others = [], step } = input;
  for (const title of [record ?? [], others].flat().filter(({ state }) => !rules.held.includes(state))) {
    const cancellation = findRecordCancellation(await context.reader.readSteps(step.register, title.number));
    if (cancellation?.mistake?.set === undefined) continue;

    const isRecent = context.now() < deadline(cancellation.parsedStep.at.time, noticeDays, rules.holidays);
    if (isRecent && !(await wasConfirmed(context, rules, cancellation))) return true;
  }
  return false;
}
