/** Finds the comparisons of dates that a step or an imported record breaks. */

import { AttestryError } from "@attestry/core";
import {
  type Comparison,
  isComparisonMet,
  isDateOperand,
  type LocalizedText,
  lateKind,
  localize,
  parseStepName,
  printsMark,
  profileLabelOf,
  stateOfOperand,
} from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { msPerDay } from "@attestry/core/internal/units";
import { type Hash, isDay, type RecordState, type Rules, type Step, valuesIn } from "@attestry/core/register";
import { correctHistory } from "../model/corrected-history.ts";
import type { Refusal } from "../model/register-kind.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { templateComparisonsFor } from "../store/state/templates.ts";

export interface NamedComparison extends Comparison {
  readonly name: string;
}

/** By operand: a field's value, or the seconds of Unix time at which the record entered a state. */
export type OperandValues = ReadonlyMap<string, string | number | undefined>;

/** Those of the register's template, with the profile's own over them. */
export async function readComparisons({ profiles }: ReadContext, rules: Rules): Promise<NamedComparison[]> {
  if (!Object.values(rules.fields).some(({ type }) => type === "date")) return [];
  const { comparisons } = await profiles.readParsed(rules.register);
  return Object.entries({ ...templateComparisonsFor(rules), ...comparisons })
    .map(([name, comparison]) => ({ name, ...comparison }))
    .filter((comparison) => operandsOf(comparison).every((operand) => isDateOperand(rules, operand)));
}

const operandsOf = ({ earlier, later }: Comparison): string[] => [earlier, later];

/** The last time zone and the first. An office that has not said where it is gets the benefit of the doubt. */
const extremeZones = ["Etc/GMT+12", "Etc/GMT-14"];

/** A date that the record lacks breaks nothing. */
export function isBroken(comparison: Comparison, values: OperandValues, timeZone: string | undefined): boolean {
  return (timeZone === undefined ? extremeZones : [timeZone]).every((zone) => {
    const [earlier = "", later = ""] = operandsOf(comparison).map((operand) => {
      const value = values.get(operand);
      return typeof value === "number" ? formatLocalDay(value, zone) : value;
    });
    return isDay(earlier) && isDay(later) && !isComparisonMet(comparison, earlier, later);
  });
}

export interface ComparedStep {
  readonly step: Step;
  /** The step's values by their hashes, if its application is not stored yet. */
  readonly suppliedValues?: ReadonlyMap<Hash, string>;
  /** Leaves the record out, since an answer to a stranger would confirm guesses about its dates. */
  readonly isRecordHidden?: boolean;
  /** The sender decides applications on every record, and is told at once if a registration is late. */
  readonly isFromOfficial?: boolean;
}

/**
 * Compares the dates that the record would have after the step. Only a step that changes one of the two, or that puts
 * the record in force, is held to a comparison: so an old mistake does not stand in the way of a revocation.
 */
export async function findBrokenComparisons(
  context: ReadContext,
  rules: Rules,
  comparedStep: ComparedStep,
): Promise<Readonly<Record<"refusals" | "questions", Refusal[]>>> {
  const { step } = comparedStep;
  const nextState = rules.steps[step.name]?.to ?? "";
  const changedOperands = [...valuesIn(step.change).map(({ name }) => name), `state ${nextState}`];
  const comparisons = (await readComparisons(context, rules)).filter(
    (comparison) =>
      rules.valid.includes(nextState) || operandsOf(comparison).some((operand) => changedOperands.includes(operand)),
  );
  const values = await readOperands(context, rules, comparedStep, comparisons.flatMap(operandsOf));
  const { isRecordHidden, isFromOfficial, suppliedValues } = comparedStep;
  const recordRefusals: Refusal[] =
    isRecordHidden && !isFromOfficial
      ? []
      : [
          ...(await findLateRefusals(context, rules, comparedStep)),
          ...(await context.kindOf(rules.register).findRefusals(context, rules, step, suppliedValues)),
        ];
  const broken = comparisons.filter((comparison) => isBroken(comparison, values, context.timeZone));
  return {
    refusals: [
      ...broken.filter(({ otherwise }) => otherwise === "refuse"),
      ...recordRefusals.filter(({ isQuestion }) => !isQuestion),
    ],
    questions: [
      ...broken.filter(({ otherwise }) => otherwise === "ask"),
      ...recordRefusals.filter(({ isQuestion }) => isQuestion),
    ],
  };
}

/**
 * Keeps a late birth out of the ordinary step, where the rules mark a late registration on certificates. A step that an
 * entry `late` would stop is refused if more than a field's `late` days have passed since its date.
 */
async function findLateRefusals(context: ReadContext, rules: Rules, comparedStep: ComparedStep): Promise<Refusal[]> {
  const { step } = comparedStep;
  const { stops = [] } = rules.entries[lateKind] ?? {};
  if (!printsMark(rules, lateKind) || stops === "all" || !stops.includes(step.name)) return [];
  const record = await context.reader.readRecord(step.register, step.record);
  const dates = await readValuesAfterStep(context, comparedStep, record, (name) => Boolean(rules.fields[name]?.late));
  const today = Date.parse(formatLocalDay(context.now(), context.timeZone ?? "UTC"));
  const profile = await context.profiles.readParsed(step.register);
  const [lateStep = ""] =
    Object.entries(rules.steps).find(([, { change }]) => change.includes(`end ${lateKind}`)) ?? [];
  const labelOf = (language: string): string => profileLabelOf(profile, "steps", lateStep, language);
  return [...dates].flatMap(([name, day = ""]) => {
    const days = rules.fields[name]?.late ?? 0;
    if (!(today - Date.parse(day) > days * msPerDay)) return [];
    const text = {
      en: `More than ${days} days have passed since the birth. Apply for “${labelOf("en")}” (${lateStep}) instead, with evidence. It also needs a senior officer.`,
      es: `Han pasado más de ${days} días desde el nacimiento. Solicite “${labelOf("es")}” (${lateStep}), con pruebas. También la debe aprobar un funcionario superior.`,
    };
    return { name: lateKind, text };
  });
}

/** By name, the values that the selected fields would have after the step. */
async function readValuesAfterStep(
  context: ReadContext,
  { step, suppliedValues }: ComparedStep,
  record: RecordState | undefined,
  isSelected: (field: string) => boolean,
): Promise<Map<string, string | undefined>> {
  const fields = [...(record?.fields ?? []), ...valuesIn(step.change)].filter(({ name }) => isSelected(name));
  const findOpening = await (await context.loadSecrets()).decryptAll(
    fields.map(({ digest }) => digest).filter((digest) => !suppliedValues?.has(digest)),
    suppliedValues === undefined ? { register: step.register, number: step.at.number } : undefined,
    record === undefined ? [] : [record],
  );
  return new Map(fields.map(({ name, digest }) => [name, suppliedValues?.get(digest) ?? findOpening(digest)?.value]));
}

async function readOperands(
  context: ReadContext,
  rules: Rules,
  comparedStep: ComparedStep,
  operands: readonly string[],
): Promise<OperandValues> {
  if (operands.length === 0) return new Map();
  const { step, isRecordHidden } = comparedStep;
  const record = isRecordHidden ? undefined : await context.reader.readRecord(step.register, step.record);
  const fieldValues = await readValuesAfterStep(context, comparedStep, record, (name) => operands.includes(name));
  const values = new Map<string, string | number | undefined>(fieldValues);
  const needsHistory = record !== undefined && operands.some((operand) => stateOfOperand(operand) !== undefined);
  const history = needsHistory ? correctHistory(await context.reader.readSteps(step.register, step.record)) : [];
  const entries = history.map(({ parsedStep, registeredStep }) => ({
    name: parsedStep.name,
    time: registeredStep.entered,
  }));
  for (const { name, time } of [...entries, { name: step.name, time: context.now() }]) {
    const state = rules.steps[name]?.to;
    // An import does not say when the record entered its state.
    if (state !== undefined && !parseStepName(name).isImported) values.set(`state ${state}`, time);
  }
  return values;
}

export function describeComparisons(comparisons: readonly Pick<Comparison, "text">[]): Required<LocalizedText> {
  const join = (language: string): string => comparisons.map(({ text }) => localize(text, language)).join(" ");
  return { en: join("en"), es: join("es") };
}

/** @throws MALFORMED_STEP if the step breaks a comparison that refuses */
export async function checkDates(context: ReadContext, rules: Rules, comparedStep: ComparedStep): Promise<void> {
  const { refusals } = await findBrokenComparisons(context, rules, comparedStep);
  if (refusals.length === 0) return;
  const text = describeComparisons(refusals);
  const data = { comparisons: refusals.map(({ name }) => name), text };
  throw new AttestryError("MALFORMED_STEP", `The application is refused. ${text.en}`, { data });
}
