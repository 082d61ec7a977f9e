/**
 * Refuses the steps that would end, shorten or misdate a court's order. The values are encrypted and the day is the
 * agency's, so neither a rule file nor a ledger can say this. It therefore holds whatever a register's rules say.
 */

import {
  isExpiredOn,
  isExtension,
  orderSteps,
  profileLabelOf,
  servedOnField,
  serviceKind,
  unlessRemoved,
  withdrawsService,
} from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { type Hash, type Rules, type Step, valuesIn } from "@attestry/core/register";
import { correctHistory } from "../../model/corrected-history.ts";
import type { Refusal } from "../../model/register-kind.ts";
import { setsField } from "../../records/field-values.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

/** An order's fields by their names, as they are stored. One whose value is erased is empty. */
type FieldValues = Readonly<Record<string, string | undefined>>;

export interface OrderStepFacts {
  readonly name: string;
  /** In the agency's time zone. */
  readonly today: string;
  readonly before: FieldValues;
  /** The fields that the step sets. */
  readonly set: FieldValues;
  readonly hasServiceEntry: boolean;
  /** Whether a judge entered it with the step that asks for a last day. Without one, it is then permanent on purpose. */
  readonly wasEntered?: boolean;
  /** The day on which the register got the order. An import has none. */
  readonly registeredOn?: string | undefined;
}

export type OrderSlip =
  | "early-expiry"
  | "expiry-without-last-day"
  | "backward-extension"
  | "satisfied-protection"
  | "satisfied-without-type"
  | "expired-reinstatement"
  | "service-before-order"
  | "service-before-registration"
  | "no-service"
  | "kept-service-day";

const orderDayField = "entered-on";
const protectiveTypes: readonly (string | undefined)[] = ["protective order", "temporary protective order"];

/** Gives the label of a step in the text's language. */
type StepLabel = (step: string) => string;

/** No text has a value of the order, since the applicant may not be allowed to see it. */
const slipTexts: Record<OrderSlip, Record<"en" | "es", (label: StepLabel) => string>> = {
  "early-expiry": {
    en: (label) =>
      `The order’s last day has not passed. Only a judge can end the order earlier, with “${label(orderSteps.vacate)}”.`,
    es: (label) =>
      `El último día de la orden no ha pasado. Solo un juez puede terminarla antes, con “${label(orderSteps.vacate)}”.`,
  },
  "expiry-without-last-day": {
    en: (label) =>
      `The order has no last day on record, so it has not expired. A judge can give it one with “${label("correct-slip")}”, or end it with “${label(orderSteps.vacate)}”.`,
    es: (label) =>
      `No consta un último día de la orden, así que no ha vencido. Un juez puede fijarlo con “${label("correct-slip")}”, o terminarla con “${label(orderSteps.vacate)}”.`,
  },
  "backward-extension": {
    en: (label) =>
      `That day would shorten the order, which has a later last day or none. To shorten it, choose “${label("vary")}”.`,
    es: (label) =>
      `Ese día acortaría la orden, que tiene un último día posterior o no tiene ninguno. Para acortarla, elija “${label("vary")}”.`,
  },
  "satisfied-protection": {
    en: (label) =>
      `A protective order cannot be satisfied. It expires, or a judge ends it with “${label(orderSteps.vacate)}”.`,
    es: (label) =>
      `Una orden de protección no termina por cumplimiento. Vence, o un juez la termina con “${label(orderSteps.vacate)}”.`,
  },
  "satisfied-without-type": {
    en: (label) =>
      `The order’s last day has not passed, and its type is not on record, so it may protect somebody. A judge can give it a type with “${label("correct-slip")}”, or end it with “${label(orderSteps.vacate)}”.`,
    es: (label) =>
      `El último día de la orden no ha pasado y no consta su tipo, así que podría proteger a alguien. Un juez puede indicar el tipo con “${label("correct-slip")}”, o terminarla con “${label(orderSteps.vacate)}”.`,
  },
  "expired-reinstatement": {
    en: () => "The order’s last day has passed, so it would not be in force. Give it a new last day, or none.",
    es: () => "El último día de la orden ya pasó, así que no estaría vigente. Indique un nuevo último día, o ninguno.",
  },
  "service-before-order": {
    en: (label) =>
      `The date of service is before the date of the order. If the order’s date is wrong, a judge can change it with “${label("correct-slip")}”.`,
    es: (label) =>
      `La fecha de la notificación es anterior a la de la orden. Si la fecha de la orden está mal, un juez puede cambiarla con “${label("correct-slip")}”.`,
  },
  "service-before-registration": {
    en: () =>
      "The date of service is before the day on which this order was registered, and the order has no date on record. Check the date of service, and say when the order was made.",
    es: () =>
      "La fecha de la notificación es anterior al día en que se registró esta orden, y no consta la fecha de la orden. Compruebe la fecha de la notificación e indique cuándo se dictó la orden.",
  },
  "no-service": {
    en: () => "No service is on record.",
    es: () => "No consta ninguna notificación.",
  },
  "kept-service-day": {
    en: () => "Remove the date of service (served-on), or give the date of an earlier service that stands.",
    es: () =>
      "Quite la fecha de la notificación (served-on), o indique la de una notificación anterior que sea válida.",
  },
};

/** An order without a date may be an old one that was entered late, so an early service of it is only questioned. */
function findServiceSlip({ before, set, registeredOn }: OrderStepFacts): OrderSlip | undefined {
  const servedOn = unlessRemoved(set[servedOnField]);
  if (!servedOn) return undefined;

  const orderDay = unlessRemoved(set[orderDayField] ?? before[orderDayField]);
  if (orderDay) return servedOn < orderDay ? "service-before-order" : undefined;
  return registeredOn !== undefined && servedOn < registeredOn ? "service-before-registration" : undefined;
}

export function findOrderSlip(rules: Rules, facts: OrderStepFacts): OrderSlip | undefined {
  const { name, today, before, set, hasServiceEntry, wasEntered } = facts;
  const { expires = "", steps } = rules;
  const lastDay = unlessRemoved(before[expires]);
  const nextLastDay = unlessRemoved(set[expires] ?? lastDay);
  if (name === orderSteps.expire) {
    if (!lastDay) return "expiry-without-last-day";
    return isExpiredOn(lastDay, today) ? undefined : "early-expiry";
  }
  if (name === orderSteps.satisfy) {
    const type = unlessRemoved(before["order-type"]);
    if (!type && lastDay && !isExpiredOn(lastDay, today)) return "satisfied-without-type";
    return protectiveTypes.includes(type) ? "satisfied-protection" : undefined;
  }
  if (name === orderSteps.reinstate)
    return nextLastDay !== undefined && isExpiredOn(nextLastDay, today) ? "expired-reinstatement" : undefined;
  if (isExtension(rules, steps[name]) && nextLastDay !== undefined) {
    // An order that was imported, or is from before the register had last days, may get its first one so.
    const earliestDay = before[expires] === undefined && !wasEntered ? today : lastDay;
    return earliestDay === undefined || nextLastDay < earliestDay ? "backward-extension" : undefined;
  }
  if (!withdrawsService(steps[name])) return findServiceSlip(facts);
  if (unlessRemoved(before[servedOnField]) === undefined) return hasServiceEntry ? undefined : "no-service";
  return set[servedOnField] === undefined ? "kept-service-day" : findServiceSlip(facts);
}

/** @param suppliedValues the step's values by their hashes, if its application is not stored yet */
export async function findOrderRefusals(
  context: ReadContext,
  rules: Rules,
  step: Step,
  suppliedValues?: ReadonlyMap<Hash, string>,
): Promise<Refusal[]> {
  const { register, name, change, at } = step;
  const record = await context.reader.readRecord(register, step.record);
  // The rules themselves refuse a step in the wrong state, and say so.
  if (!rules.steps[name]?.from.includes(record?.state ?? "none")) return [];
  const isCompared = (field: { readonly name: string }): boolean =>
    [rules.expires, servedOnField, orderDayField, "order-type"].includes(field.name);
  const newFields = valuesIn(change).filter(isCompared);
  const history = record ? correctHistory(await context.reader.readSteps(register, step.record)) : [];
  // A field that only a canceled step has set counts as never set.
  const oldFields = (record?.fields ?? []).filter(
    (field) => isCompared(field) && history.some((earlier) => setsField(earlier, field.name)),
  );
  const findOpening = await (await context.loadSecrets()).decryptAll(
    [...oldFields, ...newFields].map(({ digest }) => digest).filter((digest) => !suppliedValues?.has(digest)),
    suppliedValues === undefined ? { register, number: at.number } : undefined,
    record === undefined ? [] : [record],
  );
  const valuesOf = (fields: typeof oldFields): FieldValues =>
    Object.fromEntries(
      fields.map((field) => [field.name, suppliedValues?.get(field.digest) ?? findOpening(field.digest)?.value ?? ""]),
    );
  const [opening] = history;
  // Where the agency has not said where it is, orders expire by UTC.
  const dayOf = (time: number): string => formatLocalDay(time, context.timeZone ?? "UTC");
  const slip = findOrderSlip(rules, {
    name,
    today: dayOf(context.now()),
    before: valuesOf(oldFields),
    set: valuesOf(newFields),
    hasServiceEntry: record?.entries.some(({ kind }) => kind === serviceKind) ?? false,
    wasEntered: opening?.parsedStep.name === "enter",
    registeredOn: opening === undefined || opening.isImported ? undefined : dayOf(opening.parsedStep.at.time),
  });
  if (slip === undefined) return [];
  const profile = await context.profiles.readParsed(register);
  const textIn = (language: "en" | "es"): string =>
    slipTexts[slip][language]((stepName) => profileLabelOf(profile, "steps", stepName, language));
  return [
    { name: slip, text: { en: textIn("en"), es: textIn("es") }, isQuestion: slip === "service-before-registration" },
  ];
}
