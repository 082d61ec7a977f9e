/** What has become of a court's order, as the holder of one of its documents learns it (docs/format/standing.md#court-orders). */

import type { OrderStatus } from "@attestry/core/client";
import {
  captionFields,
  forceOf,
  isEndedOrderState,
  isExpiredOn,
  isExtension,
  orderSteps,
  removedState,
  sealKind,
  servedOnField,
  serviceKind,
  statesTerms,
  unlessRemoved,
  withdrawsService,
} from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { allows, type Change, type RecordState, type Rules, type StepRule } from "@attestry/core/register";
import type { CorrectedStep } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import { readValueSetBy, setsField } from "../../records/field-values.ts";
import { lastDayOf } from "../../records/record-expiry.ts";
import { findStepRule } from "../../store/state/dropped-steps.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { isCaptionSlip } from "./copy-corrections.ts";
import { describeService, type ServiceEvent } from "./order-service.ts";

/** One of an order's documents, by the step that it supports. */
export interface OrderPaper {
  readonly record: RecordState;
  readonly history: readonly CorrectedStep[];
  /** The step's position in the history. */
  readonly index: number;
}

export interface OrderOutcome {
  readonly status: OrderStatus;
  readonly force: ReturnType<typeof forceOf>;
  /** The last step that changed the order's state. */
  readonly stateStep: HistoryStep;
  /** Whether one of the later changes of its terms has a document. A feed's changed cell has none. */
  readonly hasLaterDocument: boolean;
  /** Nobody can then say whether the order has expired. */
  readonly isLastDayErased: boolean;
}

/** Whether the paper only stays, ends, reinstates, seals or serves its order. Its holder must not take the order's standing for its own. */
export function isAncillary(rules: Rules, { parsedStep: { name } }: HistoryStep): boolean {
  return !statesTerms(rules, rules.steps[name]);
}

/** The order as it stands now, whichever of its documents is asked about. */
export async function readOrderOutcome(
  context: ReadContext,
  { record, history, index }: OrderPaper,
): Promise<OrderOutcome> {
  const { rules } = context.ruleBook.current(record.register);
  const zone = context.timeZone ?? "UTC";
  const ruleOf = ({ parsedStep }: HistoryStep) => findStepRule(context.ruleBook, rules, parsedStep);
  const dayOf = (step: HistoryStep | undefined): string | undefined =>
    step === undefined || step.isImported
      ? undefined // an import does not say when something happened
      : formatLocalDay(step.registeredStep.entered, zone);
  const serviceIds = listEntryIds(history, serviceKind);
  const besideIds = [...listEntryIds(history, sealKind), ...serviceIds];
  const setsLastDay = (one: Change): boolean => one.verb === "set" && one.field === rules.expires;
  const isReinstatement = ({ parsedStep }: HistoryStep): boolean => parsedStep.name === orderSteps.reinstate;
  const termsOf = ({ parsedStep }: HistoryStep) =>
    parsedStep.change.filter((one) => !isBesideTerms(rules, one, besideIds));
  const hasPaper = ({ documents }: HistoryStep): boolean => documents.length > 0;
  const changesTerms = (step: HistoryStep): boolean => {
    const rule = ruleOf(step);
    if (rule === undefined || step === history[0] || !allows(rule, "set", rules.expires)) return false;
    if (step.isRewrite || isCaptionSlip(step)) return false;
    if (isReinstatement(step)) return step.parsedStep.change.some(setsLastDay);
    if (step.parsedStep.change.length > 0) return termsOf(step).length > 0;
    // The first file that an export brings for an imported order is the order itself.
    return rule.to === undefined && (rule.instrument || step !== history.find(hasPaper));
  };
  const shortenings = await listShortenings(context, record, history, rules.expires ?? "");
  // A judge's amendment may say more in its document than its fields show.
  const extendsOnly = (step: HistoryStep): boolean =>
    isExtension(rules, ruleOf(step)) ||
    (!shortenings.includes(step) && (isReinstatement(step) || (!hasPaper(step) && termsOf(step).every(setsLastDay))));

  const stateSteps = history.filter((step) => ruleOf(step)?.to !== undefined);
  const stateStep = stateSteps.at(-1) ?? (history[0] as HistoryStep);
  const lastDay = await lastDayOf(context, record);
  const stateForce = forceOf(rules, record.state, stateStep.parsedStep.name);
  const couldHold = stateForce === "full" || stateForce === "suspended";
  const hasExpired = couldHold && Boolean(lastDay) && isExpiredOn(lastDay ?? "", formatLocalDay(context.now(), zone));
  const force = hasExpired ? "expired" : stateForce;
  const laterChanges = history.slice(index + 1).filter(changesTerms);
  const lastEnding = stateSteps.findLastIndex((step) => isEndedOrderState(rules, ruleOf(step)?.to ?? ""));
  // A feed may have removed the order in between.
  const reinstatement =
    couldHold && lastEnding >= 0
      ? stateSteps.slice(lastEnding + 1).find((step) => ruleOf(step)?.to !== removedState)
      : undefined;
  const serviceEvents: ServiceEvent[] = [];
  for (const step of history) {
    const day = dayOf(step);
    if (changesTerms(step)) serviceEvents.push({ kind: "change", day });
    const kind = serviceEventKindOf(ruleOf(step), step, serviceIds);
    if (kind === undefined) continue;
    const value = await readValueSetBy(context, record, [step], servedOnField);
    serviceEvents.push({ kind, day, value });
  }
  const { service, servedOn } = describeService(serviceEvents);
  const days = {
    lastDay: lastDay || undefined,
    endedOn: hasExpired || force === "full" || force === "pending" ? undefined : dayOf(stateStep),
    extendedOn: dayOf(laterChanges.findLast(extendsOnly)),
    amendedOn: dayOf(laterChanges.findLast((step) => !extendsOnly(step))),
    reinstatedOn: dayOf(reinstatement),
    servedOn,
  };
  return {
    force,
    stateStep,
    hasLaterDocument: laterChanges.some(hasPaper),
    isLastDayErased: couldHold && lastDay === "",
    status: {
      service,
      ...Object.fromEntries(Object.entries(days).filter(([, day]) => day !== undefined)),
    },
  };
}

/**
 * The caption as it was with this document, with its clerical corrections. A later amendment may name further people,
 * whom the holder of an earlier paper must not learn of.
 */
export async function readCaption(
  context: ReadContext,
  { record, history, index }: OrderPaper,
): Promise<{ name: string; value: string }[]> {
  const values = await Array.fromAsync(captionFields, async (name) => {
    const amendment = history.findIndex(
      (step, position) => position > index && setsField(step, name) && !isCaptionSlip(step),
    );
    const steps = amendment < 0 ? history : history.slice(0, amendment);
    return unlessRemoved(await readValueSetBy(context, record, steps, name));
  });
  return captionFields.flatMap((name, position) =>
    values[position] === undefined ? [] : { name, value: values[position] },
  );
}

/** The steps that gave the order an earlier last day, or one where it had none. */
async function listShortenings(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  field: string,
): Promise<HistoryStep[]> {
  const steps = history.filter((step) => setsField(step, field));
  const days = await Array.fromAsync(steps, async (step) =>
    unlessRemoved(await readValueSetBy(context, record, [step], field)),
  );
  return steps.filter((_, position) => {
    const [before, after] = [days[position - 1], days[position]];
    return after !== undefined && (before === undefined || after < before);
  });
}

/** The ids of all entries of this kind that the order has had. */
function listEntryIds(history: readonly HistoryStep[], kind: string): string[] {
  return history.flatMap(({ number, parsedStep }) =>
    parsedStep.change.flatMap((one, position) =>
      one.verb === "add" && one.kind === kind ? `${number}.${position}` : [],
    ),
  );
}

function serviceEventKindOf(
  rule: StepRule | undefined,
  step: HistoryStep,
  serviceIds: readonly string[],
): ServiceEvent["kind"] | undefined {
  const { change } = step.parsedStep;
  // A feed's rule allows every change, so only the step itself tells what it does.
  const isServing = rule?.change.includes(`add ${serviceKind}`) === true && !rule.change.includes("set");
  if (isServing || change.some((one) => one.verb === "add" && one.kind === serviceKind)) return "service";
  if (withdrawsService(rule) || change.some((one) => one.verb === "end" && serviceIds.includes(one.entry)))
    return "withdrawal";
  return setsField(step, servedOnField) ? "correction" : undefined;
}

/** Whether the change is about service or secrecy alone. */
function isBesideTerms({ visibility }: Rules, change: Change, besideIds: readonly string[]): boolean {
  if (change.verb === "add") return change.kind === sealKind || change.kind === serviceKind;
  if (change.verb === "end") return besideIds.includes(change.entry);
  return change.verb === "set" && (change.field === visibility.confidentialBy || change.field === servedOnField);
}
