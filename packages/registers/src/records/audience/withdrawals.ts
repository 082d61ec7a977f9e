/**
 * What an office has withdrawn in its own system, or may have, is withheld from the public (docs/format/feed.md). That is
 * decided at each reading, so it needs no step, and also holds for every step that a feed has ever taken.
 */

import { AttestryError } from "@attestry/core";
import { feedStepNameOf, publicationOf, removedState } from "@attestry/core/internal/register";
import { hashesIn, type RecordState, type Rules } from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { fieldsSetBy, readValueSetBy, setsField } from "../field-values.ts";

const entryStepName = feedStepNameOf("entry");

/** Whether the register has, or once had, a feed. */
export function wasEverFed({ ruleBook }: Pick<ReadContext, "ruleBook">, register: string): boolean {
  const hasFeed = ({ rules }: { readonly rules: Rules }): boolean => entryStepName in rules.steps;
  return hasFeed(ruleBook.current(register)) || ruleBook.history(register).some(hasFeed);
}

/** Whether a person has accepted that the record has vanished from the office's own system. */
export function isRemoved(context: ReadContext, { register, state }: RecordState): boolean {
  return state === removedState && wasEverFed(context, register);
}

/** Undefined unless the rules have a feed and show records. The logged rules count, since `asFileHolder` opens the current ones. */
function findPublishingRules({ ruleBook }: ReadContext, register: string): Rules | undefined {
  const rules = ruleBook.history(register).at(-1)?.rules;
  return rules?.steps[entryStepName] && !["nothing", "proofs"].includes(publicationOf(rules)) ? rules : undefined;
}

/** Whether the agency has yet to choose to publish what the register's feed writes. @throws UNAVAILABLE_MISMATCH */
export async function awaitsChoice(context: ReadContext, register: string): Promise<boolean> {
  const rules = findPublishingRules(context, register);
  return rules !== undefined && (await context.feedFacts?.needsChoice(rules)) === true;
}

/**
 * Whether the office may have sealed the record, or a feed has written it and may not publish it yet.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function isUnpublished(context: ReadContext, { register, number }: RecordState): Promise<boolean> {
  const rules = findPublishingRules(context, register);
  const doubts = rules && (await context.feedFacts?.readSealDoubts(rules));
  if (doubts?.maySeal(number)) return true;

  if (!doubts?.awaitsExport && !(await awaitsChoice(context, register))) return false;
  return (await context.reader.readSteps(register, number)).some(({ origin }) => origin === "feed");
}

/** Whether the record's own alarm waits for a decision. A removed record stays removed meanwhile. @throws UNAVAILABLE_MISMATCH */
export async function isUnderReview(context: ReadContext, record: RecordState): Promise<boolean> {
  const { register, number } = record;
  if (!wasEverFed(context, register) || isRemoved(context, record)) return false;
  return (await context.feedFacts?.hasOpenAlarm(register, number)) !== false;
}

/** The standing of a record under review. A verifier that skips `isUnderReview` still heeds `incomplete`. */
export const reviewStanding = { isUnderReview: true, incomplete: true } as const;

/**
 * Refuses a copy of a removed record, and gives one of a record that is unpublished or under review only to staff.
 * @throws POLICY_FORBIDDEN, UNAVAILABLE_MISMATCH
 */
export async function checkNotWithdrawn(context: ReadContext, record: RecordState, isStaff: boolean): Promise<void> {
  const { number } = record;
  if (isRemoved(context, record))
    throw new AttestryError("POLICY_FORBIDDEN", `The agency has removed ${number}, so it certifies no copy of it.`);
  if (!isStaff && (await isUnpublished(context, record)))
    throw new AttestryError("POLICY_FORBIDDEN", `${number} is not published. Ask the agency for a copy.`);
  if (!isStaff && (await isUnderReview(context, record)))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      `${number} is under review. Try again later, or ask the agency for a copy.`,
    );
}

/**
 * Whether the record's image came with a kind that the feed only guessed, which may be a military discharge. That ends
 * when a clerk sets the kind or releases the image, or when the mapping lists the code.
 * @throws UNAVAILABLE_MISMATCH
 */
async function hasGuessedKind(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
): Promise<boolean> {
  const { ruleBook, feedFacts } = context;
  const { register } = record;
  const step = history.findLast((candidate) =>
    fieldsSetBy([candidate]).some(({ name }) => ["kind", "old-kind", "copy"].includes(name)),
  );
  if (step?.origin !== "feed") return false;
  const grounds = {
    written: ruleBook.rulesOf(register, step.parsedStep.rules).steps[entryStepName]?.ground ?? "",
    current: ruleBook.current(register).rules.steps[entryStepName]?.ground ?? "",
  };
  const read = (field: string) => readValueSetBy(context, record, history, field);
  return (
    (await feedFacts?.isKindGuessed(grounds, { kind: await read("kind"), "old-kind": await read("old-kind") })) !==
    false
  );
}

const placeholderPattern = /\b(confiden[tc]ial|redacted|withheld|protected|restricted|sealed|exempt)\b|^[x*\s]+$/i;

/** Whether the text is a word such as CONFIDENTIAL, which stands for a value that the office hides. */
export const isPlaceholder = (text: string): boolean => placeholderPattern.test(text);

/**
 * Whether a feed has replaced a value by a placeholder and left `copy` as it was. A history may have such a step, for
 * example for a record without an image.
 */
export async function hasMaskedValue(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
): Promise<boolean> {
  const decidedAt = history.findLastIndex((step) => setsField(step, "copy"));
  for (const [index, { origin, parsedStep }] of history.entries()) {
    if (index <= decidedAt || origin !== "feed") continue;
    const earlier = history.slice(0, index);
    const hashes = [...hashesIn([...earlier.flatMap((step) => step.parsedStep.change), ...parsedStep.change])];
    const findOpening = await (await context.loadSecrets()).decryptAll(hashes, undefined, [record]);
    const textOf = (hash: string | undefined): string => (hash && findOpening(hash)?.value) ?? "";
    const endedIds = parsedStep.change.flatMap((change) => (change.verb === "end" ? change.entry : []));
    const ended = earlier.flatMap((step) =>
      step.parsedStep.change.flatMap((change, position) =>
        change.verb === "add" && endedIds.includes(`${step.number}.${position}`) ? change : [],
      ),
    );
    // A dash stands for an empty field.
    const masks = (before: string | undefined, after: string | undefined): boolean =>
      /[\p{L}\p{N}]/u.test(textOf(before)) && !isPlaceholder(textOf(before)) && isPlaceholder(textOf(after));
    const isMasking = parsedStep.change.some((change) => {
      if (change.verb === "add")
        return ended.some(({ kind, party }) => kind === change.kind && masks(party, change.party));
      return (
        change.verb === "set" &&
        fieldsSetBy(earlier).some(({ name, digest }) => name === change.field && masks(digest, change.digest))
      );
    });
    if (isMasking) return true;
  }
  return false;
}

/** Whether the office has changed a record that could not follow, and no clerk has decided about its image since. */
async function hasUntakenChange(
  { feedFacts }: ReadContext,
  { register, number }: RecordState,
  history: readonly HistoryStep[],
): Promise<boolean> {
  if (feedFacts === undefined) return true;
  const logSize = await feedFacts.findImageWithheldAt(register, number);
  if (logSize === undefined) return false;
  return !history.some((step) => step.entry >= logSize && setsField(step, "copy"));
}

/** Whether any image of the record, also one that it gets later, needs a clerk's release. @throws UNAVAILABLE_MISMATCH */
export async function needsRelease(context: ReadContext, record: RecordState): Promise<boolean> {
  const { register, number } = record;
  if (!wasEverFed(context, register)) return false;
  const history = await context.reader.readSteps(register, number);
  for (const isWithheld of [hasGuessedKind, hasMaskedValue, hasUntakenChange])
    if (await isWithheld(context, record, history)) return true;
  return false;
}
