/**
 * Two officials alone cannot take a right at once. A step that takes a right from somebody who has not signed needs a
 * document, and then an outside signer or a notice period without objections.
 *
 * The server adds this to the rules of every register that has owners. No rule file can turn it off, and the audit of
 * earlier steps does not apply it.
 */

import { parseStepMeaning } from "@attestry/core/internal/register";
import {
  type Decision,
  type DecisionInput,
  evaluateStep,
  type Missing,
  preview,
  type RegisterParty,
  type Rules,
  type Step,
} from "@attestry/core/register";
import type { ReadContext } from "../../store/state/register-context.ts";
import { findDispossessed } from "./lost-rights.ts";
import { findNoticeEnd, findSettledRules, listOutsideSigners, noticeDays } from "./settled-rules.ts";
import { redoesWholeImport, reusesCanceledTitle } from "./whole-import.ts";

/** A step that takes a right from somebody who is not asked. */
export interface Taking {
  readonly hasDocument: boolean;
  /** Whether an outside signer has approved the step, or has ordered it. */
  readonly isConfirmed: boolean;
  /** The offices that could confirm it. */
  readonly confirmers: readonly Missing[];
  /** In seconds of Unix time. Undefined if the public cannot see the application, and so gets no notice. */
  readonly noticeEnd: number | undefined;
}

export const takingObjectionMessage =
  "Somebody objects, and the change takes a right from a holder who has not signed. The objector must withdraw the objection, or an outside signer, such as a judge, must approve the change.";

/** Undefined if the step is impossible, or if everybody who loses by it has approved it or must still do so. */
export async function findTaking(context: ReadContext, input: DecisionInput): Promise<Taking | undefined> {
  const { rules, record, step, approvals } = input;
  if (rules.held.length === 0) return undefined;

  const reusesTitle = await reusesCanceledTitle(context, input);
  const prediction = record === undefined && !reusesTitle ? undefined : preview(input);
  if (prediction?.decision !== "possible") return undefined;

  const applied = evaluateStep(input);
  const settledRules = await findSettledRules(context, rules, step);
  const askedParties = new Set([...approvals, ...prediction.missing.flatMap(({ party }) => party ?? [])]);
  const isAgreed = findDispossessed(applied, settledRules).isSubsetOf(askedParties);
  if (!reusesTitle && (isAgreed || (await followsFeed(context, settledRules, step)))) return undefined;

  const outsiders = listOutsideSigners(rules, settledRules);
  const signers = [...approvals, ...(applied.courtOrder?.approvals ?? [])];
  const hasSigned = (holders: readonly RegisterParty[] = []): boolean => holders.some((one) => signers.includes(one));
  return {
    hasDocument: isAgreed || restsOnDocument(step) || hasSigned(outsiders.get("court")),
    isConfirmed: outsiders.values().some(hasSigned),
    confirmers: [...outsiders.keys()].map((office) => ({ as: office === "court" ? "order" : office })),
    noticeEnd: findNoticeEnd(context, rules, step),
  };
}

/** The cancellation of a whole import rests on the table that was imported. */
function restsOnDocument(step: Step): boolean {
  const { documents, mistake } = parseStepMeaning(step);
  return documents.length > 0 || (mistake?.set !== undefined && mistake.isCanceled);
}

/**
 * A feed only repeats the agency's own system, and has alarms of its own. A feed that the settled rules lack may change
 * only the records that a feed has opened.
 */
async function followsFeed({ reader, notaryParty }: ReadContext, settledRules: Rules, step: Step): Promise<boolean> {
  if (step.applicant !== notaryParty || parseStepMeaning(step).origin !== "feed") return false;
  if (Object.hasOwn(settledRules.steps, step.name)) return true;

  const [first] = await reader.readSteps(step.register, step.record);
  return first === undefined || first.origin === "feed";
}

/** The decision, or else why the taking is refused or must wait. */
export async function guardTaking(context: ReadContext, input: DecisionInput, decision: Decision): Promise<Decision> {
  const { rules, step, now, objections = [] } = input;
  const isHeldUp = decision.decision === "refuse" || (decision.decision === "wait" && objections.length === 0);
  if (isHeldUp && restsOnDocument(step)) return decision;

  const taking = await findTaking(context, input);
  if (taking === undefined) return decision;

  if (!taking.hasDocument) {
    const message = "This change takes a right from a holder who has not signed. Add the document that it rests on.";
    return { decision: "refuse", reason: "INSTRUMENT", message };
  }
  if (decision.decision === "refuse" || taking.isConfirmed) return decision;

  const { confirmers } = taking;
  if (objections.length > 0 && (decision.decision === "register" || decision.reason === "OBJECTION")) {
    const missing = decision.decision === "wait" && decision.missing.length > 0 ? decision.missing : confirmers;
    return { decision: "wait", reason: "OBJECTION", message: takingObjectionMessage, missing, until: undefined };
  }

  const { noticeEnd: until } = taking;
  const isNoticeOver = until !== undefined && now >= until;
  if (decision.decision === "wait" || isNoticeOver || (await redoesWholeImport(context, rules, step))) return decision;
  if (until === undefined) {
    const message =
      "This change takes a right from a holder who has not signed, and the register is not public. An outside signer, such as a judge, must approve it.";
    const missing = confirmers.length > 0 ? confirmers : [{ as: "order" }];
    return { decision: "wait", reason: "APPROVALS", message, missing, until };
  }
  return { decision: "wait", reason: "NOTICE", message: describeNotice(taking, input), missing: confirmers, until };
}

function describeNotice({ confirmers }: Taking, { step, record }: DecisionInput): string {
  if (record === undefined)
    return `This land is in a title that was canceled with its import. Import the table as a correction, with the same title numbers. For other numbers, restore the titles with the earlier table, cancel them again with an outside signer approving first, and then import. Or wait until the cancellation is ${noticeDays} working days old.`;

  const offices = confirmers.map(({ as }) => (as === "order" ? "court" : as)).join(" or ");
  const isInSet = parseStepMeaning(step).mistake?.set !== undefined;
  return [
    `This change takes a right from a holder who has not signed, so anybody may object for ${noticeDays} working days.`,
    offices && `It is registered earlier if a ${offices} approves it.`,
    isInSet &&
      "An unused import does not wait once all of its titles are approved, unless the set picks out a few or one correction cannot be registered.",
    isInSet && offices && "To finish today in that case, have that signer approve the set too.",
  ]
    .filter(Boolean)
    .join(" ");
}
