/**
 * An import that nobody has relied on can be canceled or corrected without a notice period, but only as a whole. The
 * import is relied on once one of its titles has an extract, another entry or another application, or when the notice
 * period after the import is over.
 */

import { parseStepMeaning } from "@attestry/core/internal/register";
import { extractKind } from "@attestry/core/map";
import { deadline, type Hash, type Rules, recordSubject, type Step } from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import { findRecordCancellation } from "../../records/withdrawn-documents.ts";
import type { RegisterApplication } from "../../store/state/application-state.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import type { RuleBook } from "../../store/state/rule-book.ts";
import { signersOf } from "../approvals.ts";
import { noticeDays } from "./settled-rules.ts";

/** The corrections of one imported table. */
interface ImportSet {
  readonly rules: Rules;
  readonly number: number;
  readonly source: Hash | undefined;
  /** The member that is being decided. The store does not have its last approval yet. */
  readonly step: Step;
}

/** What the last check of a set found. It saves reading every title again for each approval. */
type Progress = { readonly readyUpTo: string } | { readonly lastApplication: number };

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
  const progress = progressBySet.get(key);
  if (progress && "lastApplication" in progress) return at.number <= progress.lastApplication;

  // The titles that were ready before are checked again at the end, since their corrections may have been refused.
  const resumedAt = progress?.readyUpTo ?? "";
  const readyUpTo =
    (await findLastReady(context, set, resumedAt)) ?? (resumedAt ? await findLastReady(context, set, "") : undefined);

  const lastApplication = Math.max(at.number, await context.reader.lastApplicationNumber(register));
  progressBySet.set(key, readyUpTo === undefined ? { lastApplication } : { readyUpTo });
  return readyUpTo === undefined;
}

/** The number of the record before the first one that is not ready. Undefined if all records after `start` are ready. */
async function findLastReady(context: ReadContext, set: ImportSet, start: string): Promise<string | undefined> {
  const { register } = set.step;
  let last = start;

  for (let size = 2; ; size = Math.min(2 * size, maxPageSize)) {
    const { records, damagedNumbers, nextCursor } = await context.reader.scanRecords(register, last, size);
    if (damagedNumbers.length > 0) return last;
    for (const { number } of records) {
      if (!(await isReady(context, set, number))) return last;
      last = number;
    }
    if (nextCursor === undefined) return (await context.reader.countMissingRecords(register)) > 0 ? last : undefined;
  }
}

/** Whether the record belongs to another import, or is not relied on and is canceled or has an approved correction in the set. */
async function isReady(context: ReadContext, set: ImportSet, record: string): Promise<boolean> {
  const { register } = set.step;
  const history = await context.reader.readSteps(register, record);
  const [first] = history;
  if (first?.origin !== "import" || first.sources[0] !== set.source) return true;

  const waiting = await context.reader.listWaiting(register, [record]);
  if (await isReliedOn(context, history, waiting)) return false;

  if (record === set.step.record || findRecordCancellation(history) !== undefined) return true;
  return history.some(({ mistake }) => mistake?.set === set.number) || waiting.some((one) => isApproved(set, one));
}

async function isReliedOn(
  { issuer }: ReadContext,
  [first, ...laterSteps]: readonly HistoryStep[],
  waiting: readonly RegisterApplication[],
): Promise<boolean> {
  const steps = [...laterSteps, ...waiting.map(({ step }) => parseStepMeaning(step))];
  if (first === undefined || steps.some(({ origin }) => origin !== "correction")) return true;

  const { register, record } = first.parsedStep;
  return (await issuer.notaryState.listEventIndexes(extractKind, recordSubject(register, record))).length > 0;
}

function isApproved({ rules, number }: ImportSet, { step, approvals }: RegisterApplication): boolean {
  const officials = Object.values(rules.officials).flat();
  const approvers = signersOf(approvals).filter((party) => party !== step.applicant && officials.includes(party));
  return parseStepMeaning(step).mistake?.set === number && approvers.length >= 2;
}
