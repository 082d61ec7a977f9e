/**
 * What the holder of a court order's paper learns. A sealed protective order is still in force, so its paper answers as
 * any other does, and does not say that it is sealed. An expunged order answers nobody.
 */

import { isDeepStrictEqual } from "node:util";
import { encodeBase64Url } from "@attestry/core";
import type { PaperStep } from "@attestry/core/client";
import { endOfDay } from "@attestry/core/internal/time-zone";
import { type Hash, isGranted } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { correctHistory } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import type { DocumentAnswer } from "../../model/register-kind.ts";
import type { Shown } from "../../model/viewer.ts";
import { maySeeLinkedRecord } from "../../records/audience/link-visibility.ts";
import { isUnderReview, reviewStanding } from "../../records/audience/withdrawals.ts";
import { compareWithLedger, isConfirmedByLedger } from "../../records/ledger-check.ts";
import { findWithdrawal, supportedStepOf } from "../../records/withdrawn-documents.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { describeWithdrawal, summarizeStep } from "../../views/document-step.ts";
import type { RegisterView } from "../../views/register-view.ts";
import { findMissingCorrection } from "./copy-corrections.ts";
import { type CopiedOrder, isHashPublished } from "./order-holder.ts";
import { isAncillary, type OrderOutcome, readCaption, readOrderOutcome } from "./order-status.ts";

/** @param copy is given if the caller has the code of this order's certified copy. Only then does the answer have names. */
export async function showOrderPaper(
  context: ReadContext,
  view: RegisterView,
  candidate: HistoryStep,
  hash: Hash,
  copy: CopiedOrder | undefined,
): Promise<Shown<PaperStep> | undefined> {
  const hasCopy = copy !== undefined;
  const { rules } = view;
  const { register } = rules;
  const record = await context.reader.readRecord(register, candidate.parsedStep.record);
  if (record === undefined) return undefined;
  const steps = await context.reader.readSteps(register, record.number);
  const step = steps.find(({ entry }) => entry === candidate.entry);
  if (step === undefined || !step.documents.includes(hash)) return undefined;
  return view.describeRecord(record, async ({ grants, secrecy }) => {
    if (secrecy === "expunged") return undefined;
    // An order that is only confidential was promised to tell nobody, and a published hash proves nothing.
    const isHidden = !hasCopy && !isGranted(grants, "state", record.state);
    if (isHidden && (secrecy !== "sealed" || (await isHashPublished(context, hash)))) return undefined;

    const summary = {
      register,
      record: record.number,
      ...summarizeStep(context, step),
      entryIndex: step.entry,
      ...((hasCopy || (await seesAllLinks(context, view, step))) && { step: encodeBase64Url(step.step) }),
    };
    // A wrong file may be of another case, so its holder learns nothing of this order. Without a caption, a copy's code
    // would count as unknown.
    const withdrawal = findWithdrawal(steps, step, hash);
    const mistake = withdrawal && { ended: describeWithdrawal(context, withdrawal), wasOrder: true };
    if (mistake !== undefined) return { ...summary, ...mistake, ...(hasCopy && { caption: [] }) };

    const history = correctHistory(steps);
    const paper = { record, history, index: history.findIndex(({ number }) => number === supportedStepOf(step)) };
    const outcome = await readOrderOutcome(context, paper);
    // The change that waits may be an extension, or the end of a stay.
    const review = (await isUnderReview(context, record)) && reviewStanding;
    const ended = review ? undefined : describeEnding(context, outcome);
    const isConfirmed = isConfirmedByLedger((await compareWithLedger(context, record))?.state);
    // Only a certified copy prints the register's values. A clerical correction concerns the documents before it.
    const correction = copy && findMissingCorrection(rules, steps, copy.issuedAfter);
    const isOvertaken = correction !== undefined && correction.entry > step.entry;
    return {
      ...summary,
      order: { ...outcome.status, ...(isOvertaken && { correctedOn: summarizeStep(context, correction).day }) },
      ...(isAncillary(rules, history[paper.index] as HistoryStep) && { isAncillary: true }),
      ...(hasCopy && { caption: await readCaption(context, paper) }),
      ...(ended && { ended }),
      ...review,
      ...(outcome.force === "pending" && { isPending: true }),
      ...((!isConfirmed || outcome.isLastDayErased) && { incomplete: true }),
    };
  });
}

/**
 * A code need not say of which order its copy is. If it fits several, its holder learns only the facts
 * on which they agree, and that the standing is unknown if it differs.
 */
export function withoutOtherOrders(answers: readonly DocumentAnswer[]): readonly DocumentAnswer[] {
  const copies = answers.map(({ shown }) => shown).filter(({ caption }) => caption !== undefined);
  if (new Set(copies.map(({ record }) => record)).size < 2) return answers;
  const isShared = (line: object): boolean =>
    copies.every(({ caption = [] }) => caption.some((other) => isDeepStrictEqual(line, other)));
  const standings = copies.map(({ order, ended }) => ({ order, reason: ended?.reason }));
  const differ = standings.some((standing) => !isDeepStrictEqual(standing, standings[0]));
  return answers.map(({ step, shown }) => {
    const caption = shown.caption?.filter(isShared);
    return { step, shown: caption ? { ...shown, caption, ...(differ && { incomplete: true }) } : shown };
  });
}

/** The step's bytes name the records that it links to, and one of those may be hidden. */
async function seesAllLinks(context: ReadContext, view: RegisterView, { parsedStep }: HistoryStep): Promise<boolean> {
  if (view.seesInAllRecords(["record", "links"])) return true;
  const links = parsedStep.change.flatMap((change) => (change.verb === "link" && change.record) || []);
  const answers = links.map((link) => maySeeLinkedRecord(context, view.viewer, parsedStep.register, link));
  return (await Promise.all(answers)).every(Boolean);
}

/**
 * No step makes an order expire. But an answer has an ending only as a step, so an expiry is described as a step named
 * `expire`.
 */
function describeEnding(context: ReadContext, { force, status, stateStep }: OrderOutcome): PaperStep["ended"] {
  if (force === "full" || force === "pending") return undefined;
  const ending = { ...summarizeStep(context, stateStep), reason: force };
  const { lastDay } = status;
  if (force !== "expired" || lastDay === undefined) return ending;
  const registeredAt = toIsoTime(endOfDay(lastDay, context.timeZone ?? "UTC"));
  return { ...ending, name: "expire", registeredAt, day: lastDay };
}
