/**
 * A record's sealed past. An adoption puts new facts under the record's own number, so that to outsiders it looks like a
 * correction. All that came before is then hidden from everybody, until a court opens it by a step of its own.
 */

import {
  isSealed,
  opensOriginal,
  parseStepMeaning,
  removedValue,
  sealsOriginal,
  seesSealed,
} from "@attestry/core/internal/register";
import { deadline, hidesLink, isNameField, partyOf, type RecordState, readApproval } from "@attestry/core/register";
import { correctHistory } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import type { Viewer } from "../../model/viewer.ts";
import { isPending, type RegisterApplication } from "../../store/state/application-state.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { fieldsSetBy } from "../field-values.ts";
import { toPlaceholderStep } from "./placeholder-step.ts";
import { visibilityWithoutValues } from "./read-visibility.ts";
import { namesAnyParty, viewerGrantsOf } from "./viewer-grants.ts";

type SealContext = Pick<ReadContext, "reader" | "ruleBook">;

/** The fields that an adoption changes. */
export const parentFields: readonly string[] = ["mother", "father", "parent"];

/** The name under which a step is shown that the viewer may not know. */
export const hiddenStepName = "change";

/** A step is judged by the rules under which it was made, so that no later change of rules opens an original. */
function ruleOf({ ruleBook }: SealContext, { parsedStep: { register, rules: hash, name } }: HistoryStep) {
  return ruleBook.history(register).find(({ rules }) => rules.hash === hash)?.rules.steps[name];
}

/**
 * Whether the step stays secret although it seals nothing: it opens an original, or it has named a hidden successor. If
 * the record was replaced by mistake, that successor and the court's order are somebody else's.
 */
function isSecretStep(context: SealContext, step: HistoryStep): boolean {
  const rule = ruleOf(context, step);
  const hasHiddenLink = step.parsedStep.change.some((item) => item.verb === "link" && item.digest !== undefined);
  return opensOriginal(rule) || (hasHiddenLink && rule !== undefined && hidesLink(rule));
}

/** Whether any record of the register may have a sealed original. */
export function maySealOriginals({ ruleBook }: SealContext, register: string): boolean {
  return ruleBook.history(register).some(({ rules }) => Object.values(rules.steps).some(sealsOriginal));
}

/** The positions of the steps that sealed what came before them. Earlier rules closed the record, and opened another. */
export function findSeals(context: SealContext, record: RecordState, history: readonly HistoryStep[]): number[] {
  if (!maySealOriginals(context, record.register)) return [];
  const isWholeSealed = isSealed(context.ruleBook.current(record.register).rules, record);
  return history.flatMap((step, index) => {
    const rule = ruleOf(context, step);
    return sealsOriginal(rule) || (isWholeSealed && rule !== undefined && hidesLink(rule)) ? index : [];
  });
}

/** @throws UNAVAILABLE_MISMATCH */
export async function hasSealedOriginal(context: SealContext, record: RecordState): Promise<boolean> {
  if (record.version === 1 || !maySealOriginals(context, record.register)) return false;
  return findSeals(context, record, await context.reader.readSteps(record.register, record.number)).length > 0;
}

/**
 * The record's steps, for showing and searching. A sealed step keeps its place, its times and its name, and has nothing
 * else. The steps that seal or open lose their names too.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readShownSteps(context: SealContext, record: RecordState): Promise<readonly HistoryStep[]> {
  const history = await context.reader.readSteps(record.register, record.number);
  if (!maySealOriginals(context, record.register)) return history;
  const seals = findSeals(context, record, history);
  return history.map((step, index) => {
    if (seals.includes(index) || isSecretStep(context, step)) return toEmptyStep(step, hiddenStepName);
    return index < (seals.at(-1) ?? 0) ? toEmptyStep(step, step.parsedStep.name) : step;
  });
}

function toEmptyStep({ number, entry, parsedStep, registeredStep }: HistoryStep, name: string): HistoryStep {
  const emptyStep = { ...toPlaceholderStep(parsedStep), version: parsedStep.version, name };
  return {
    number,
    entry,
    step: new Uint8Array(),
    registeredStep: { step: new Uint8Array(), approvals: [], orders: [], entered: registeredStep.entered },
    parsedStep: emptyStep,
    ...parseStepMeaning(emptyStep),
  };
}

/**
 * `hidden`: the application does not exist for the viewer. `signed`: they signed the step that seals or opens, and see it
 * without its documents. `opened`: they are of a court that has opened the original, and read all of it.
 */
export type SealedAccess = "hidden" | "signed" | "opened";

/** Undefined if no seal covers the application. @throws UNAVAILABLE_MISMATCH */
export async function findSealedAccess(
  context: ReadContext,
  viewer: Viewer,
  application: RegisterApplication,
): Promise<SealedAccess | undefined> {
  const { register, number, step, state, approvals } = application;
  // Whoever applies on a record that they cannot see must not learn from their own application that it is sealed.
  const isOwn = namesAnyParty(step, viewer.parties);
  if (!maySealOriginals(context, register) || (isOwn && state === "received")) return undefined;
  const record = await context.reader.readRecord(register, step.record);
  if (record === undefined || record.version === 1) return undefined;
  const history = await context.reader.readSteps(register, record.number);
  const seals = findSeals(context, record, history);
  const position = history.findIndex((candidate) => candidate.number === number);
  const isSecret = history.some((candidate) => candidate.number === number && isSecretStep(context, candidate));
  // Officials must see the cancellation of a replacement until they have decided it, although only a court sees the record.
  const { mistake } = parseStepMeaning(step);
  const lastSeal = history[seals.at(-1) ?? -1];
  if (isPending(application) && mistake?.isCanceled && mistake.application === lastSeal?.number) return undefined;

  if (!isSecret && !precedesLastSeal(application, history, seals))
    return !isOwn && visibilityWithoutValues(context, viewer, record).isHiddenBySeal ? "hidden" : undefined;
  if (isOriginalOpenTo(context, viewer, record, history)) return "opened";
  const hasSigned = approvals.some((approval) => viewer.parties.includes(partyOf(readApproval(approval).key)));
  return hasSigned && (isSecret || seals.includes(position)) ? "signed" : "hidden";
}

/** Whether the application belongs to its record's sealed original. @throws UNAVAILABLE_MISMATCH */
export async function isMadeBeforeSeal(context: SealContext, application: RegisterApplication): Promise<boolean> {
  const { register, record: number } = application;
  const record = maySealOriginals(context, register) ? await context.reader.readRecord(register, number) : undefined;
  if (record === undefined) return false;

  const history = await context.reader.readSteps(register, number);
  return precedesLastSeal(application, history, findSeals(context, record, history));
}

function precedesLastSeal(
  { step, time }: RegisterApplication,
  history: readonly HistoryStep[],
  seals: readonly number[],
): boolean {
  const lastSeal = seals.at(-1) ?? -1;
  return step.version <= lastSeal && time <= (history[lastSeal]?.registeredStep.entered ?? 0);
}

/**
 * Whether a court has opened the record's sealed original to the viewer. An opening holds for the key that signed it,
 * while that key sees sealed records, and for the step's working days.
 */
export function isOriginalOpenTo(
  context: SealContext & Pick<ReadContext, "now">,
  viewer: Viewer,
  record: RecordState,
  history: readonly HistoryStep[],
): boolean {
  const lastSeal = findSeals(context, record, history).at(-1);
  const { rules } = context.ruleBook.current(record.register);
  if (lastSeal === undefined) return false;

  return correctHistory(history.slice(lastSeal)).some((step) => {
    const rule = ruleOf(context, step);
    const { approvals, entered } = step.registeredStep;
    if (!opensOriginal(rule) || context.now() > deadline(entered, rule?.days ?? 0, rules.holidays)) return false;
    const parties = approvals.map(({ key }) => partyOf(key)).filter((party) => viewer.parties.includes(party));
    return seesSealed(viewerGrantsOf(rules, { ...viewer, roles: [], parties }));
  });
}

/**
 * What a record said before it was first sealed, for the court that has opened it. An erased value is left out.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readOriginalFacts(
  context: ReadContext,
  register: string,
  number: string,
): Promise<{ readonly name: string; readonly value: string }[]> {
  const record = await context.reader.readRecord(register, number);
  if (record === undefined) return [];
  const history = await context.reader.readSteps(register, number);
  const [firstSeal = 0] = findSeals(context, record, history);
  const fields = fieldsSetBy(correctHistory(history.slice(0, firstSeal))).filter(({ name }) => !isNameField(name));
  const findOpening = await (await context.loadSecrets()).decryptAll(fields.map(({ digest }) => digest));
  return fields.flatMap(({ name, digest }) => {
    const opening = findOpening(digest);
    return opening?.field === name && opening.value !== removedValue ? { name, value: opening.value } : [];
  });
}
