/** Warnings to check before approving an application. They are advisory: people decide. */

import type { ApplicationWarning } from "@attestry/core/client";
import { deceasedKind, isSealed, parseStepMeaning } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { msPerDay, secondsPerDay } from "@attestry/core/internal/units";
import {
  charges,
  type Decision,
  hidesLink,
  isRepresented,
  type RecordState,
  type Rules,
  type Step,
  sharesKept,
  valuesIn,
} from "@attestry/core/register";
import {
  areAlike,
  comparedFieldsOf,
  isComparedField,
  isPersonalField,
  toComparedValues,
} from "../fields/duplicate-fields.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";

export type WarningCode = Exclude<ApplicationWarning["code"], "UNCOMPARED">; // that one comes with DUPLICATE

export interface WarningInput extends Pick<RegisterApplication, "number" | "step"> {
  readonly context: ReadContext;
  readonly rules: Rules;
  readonly decision: Decision;
  readonly readRecord: (record: string) => Promise<RecordState | undefined>;
}

/** Seconds before an application's deadline at which the warning starts. */
const deadlineWarningSeconds = 5 * secondsPerDay;

/** The most records that a warning names. */
const maxDuplicates = 3;

type WarningFinder = (input: WarningInput) => ApplicationWarning[] | Promise<ApplicationWarning[]>;

const finders: Readonly<Record<WarningCode, WarningFinder>> = {
  DUPLICATE: findDuplicateWarnings,
  REPEATED: findRepetitionWarnings,
  LATE: findLateWarnings,
  IDENTITY: findIdentityWarnings,
  REPRESENTED: findRepresentationWarnings,
  REMAINDER: findRemainderWarnings,
  SUCCESSOR: findSuccessorWarnings,
  CHARGE: findChargeWarnings,
  RUNS_OUT: findDeadlineWarnings,
};

const warningCodes = Object.keys(finders) as WarningCode[];

/** The others are about a dealing or a report, and a correction is neither. */
const correctionWarningCodes: readonly WarningCode[] = ["REPEATED", "RUNS_OUT"];

/** @param codes the kinds of warning that the reader may be shown */
export async function findApplicationWarnings(
  input: WarningInput,
  codes: readonly WarningCode[],
): Promise<ApplicationWarning[]> {
  const applicableCodes = parseStepMeaning(input.step).origin === "correction" ? correctionWarningCodes : warningCodes;
  const warnings: ApplicationWarning[] = [];
  for (const code of applicableCodes) if (codes.includes(code)) warnings.push(...(await finders[code](input)));
  return warnings;
}

function findIdentityWarnings({ rules, step }: WarningInput): ApplicationWarning[] {
  if (rules.steps[step.name]?.replaces !== true) return [];
  const message = `Check the person's identity, and that the key on their own device begins with ${step.applicant.slice(0, 16)}.`;
  return [{ code: "IDENTITY", message }];
}

function findRepresentationWarnings({ rules, step }: WarningInput): ApplicationWarning[] {
  const rule = rules.steps[step.name];
  if (rule === undefined || !isRepresented(rule)) return [];
  const message = `Those without a key do not approve this themselves. Check the ${rule.ground} of each.`;
  return [{ code: "REPRESENTED", message }];
}

/**
 * For a step that changes the record's state, warns of each date in the step or the record that was reported later than
 * the rules allow.
 */
async function findLateWarnings({
  context,
  rules,
  number,
  step,
  readRecord,
}: WarningInput): Promise<ApplicationWarning[]> {
  const { reader, timeZone = "UTC" } = context;
  if (rules.steps[step.name]?.to === undefined) return [];
  const record = await readRecord(step.record);
  const dates = [...(record?.fields ?? []), ...valuesIn(step.change)].filter(({ name }) => rules.fields[name]?.late);
  if (dates.length === 0) return [];
  const digests = dates.map(({ digest }) => digest);
  const findOpening = await (await context.loadSecrets()).decryptAll(digests, { register: step.register, number });
  const [firstStep] = record === undefined ? [] : await reader.readSteps(step.register, step.record);
  if (firstStep?.isImported) return []; // an import does not say when something was reported
  const reportedAt = Date.parse(formatLocalDay((firstStep?.parsedStep ?? step).at.time, timeZone));
  return [...new Map(dates.map(({ name, digest }) => [name, digest]))].flatMap(([name, digest]) => {
    const maxDays = rules.fields[name]?.late ?? 0;
    const isLate = reportedAt - Date.parse(findOpening(digest)?.value ?? "") > maxDays * msPerDay;
    return isLate
      ? [{ code: "LATE" as const, message: `It was reported more than ${maxDays} days after the ${name}.` }]
      : [];
  });
}

/** Warns of earlier pending applications for the same step on the same record. */
async function findRepetitionWarnings({ context, number, step }: WarningInput): Promise<ApplicationWarning[]> {
  const requestedChange = changeKeyOf(step);
  const waiting = await context.reader.listWaiting(step.register, [step.record]);
  const repeats = waiting.filter((other) => other.number < number && changeKeyOf(other.step) === requestedChange);
  return repeats.map((other) => ({
    code: "REPEATED",
    message: `Application ${other.number} requests the same change.`,
  }));
}

/** A step's effect, without the salted hashes, which differ each time. */
function changeKeyOf(step: Step): string {
  const { record, name, change } = step;
  return JSON.stringify([record, name, change, parseStepMeaning(step).mistake], (key, value: unknown) =>
    key === "digest" ? undefined : value,
  );
}

/**
 * Warns of possible duplicates, but not for each later certificate: only for steps that change the record's state, and
 * for the mark "deceased", which may belong on the other record.
 */
async function findDuplicateWarnings(input: WarningInput): Promise<ApplicationWarning[]> {
  const { rules, step, readRecord } = input;
  const record = await readRecord(step.record);
  const targetState = rules.steps[step.name]?.to;
  const changesState = targetState !== undefined && targetState !== record?.state;
  const marksDeath = step.change.some((change) => change.verb === "add" && change.kind === deceasedKind);
  return rules.held.length === 0 && (changesState || marksDeath) ? findDuplicates(input, record) : [];
}

/**
 * Warns if a record of the same person may exist already. Siblings share both parents, so the matching values must
 * include the name or the date of birth.
 * @param record the step's record, if it exists
 */
export async function findDuplicates(
  { context, rules, number, step }: Omit<WarningInput, "decision" | "readRecord">,
  record: RecordState | undefined,
): Promise<ApplicationWarning[]> {
  const { register } = step;
  const { reader, duplicateIndex } = context;
  const fields = [...(record?.fields ?? []), ...valuesIn(step.change)].filter(({ name }) => isComparedField(name));
  if (fields.length < 2) return [];
  const secrets = await context.loadSecrets();
  const decryptFields = (selectedFields: RecordState["fields"]) =>
    secrets.decryptAll(
      selectedFields.map(({ digest }) => digest),
      { register, number },
    );
  const ownValues = toComparedValues(fields, await decryptFields(fields));
  const matches = await duplicateIndex.find(register, ownValues);
  const isComplete = !("knownItems" in matches);
  const candidateNumbers = isComplete
    ? matches
    : [...matches.knownItems, ...(await reader.findDuplicates(register, step.record, number)).knownItems];
  const duplicateNumbers: string[] = [];
  for (const candidate of await reader.readIntactRecords(register, [...new Set(candidateNumbers)].sort())) {
    if (candidate.number === step.record || isSealed(rules, candidate)) continue;
    if (duplicateNumbers.length === maxDuplicates) break;
    const findOpening = await decryptFields(comparedFieldsOf(candidate)).catch(skipMismatch(() => undefined));
    const sharedValues = toComparedValues(comparedFieldsOf(candidate), findOpening).filter((value) =>
      ownValues.some((ownValue) => areAlike(ownValue, value)),
    );
    if (sharedValues.length >= 2 && sharedValues.some(({ name }) => isPersonalField(name)))
      duplicateNumbers.push(candidate.number);
  }
  if (duplicateNumbers.length > 0)
    return [{ code: "DUPLICATE", message: `It looks like ${duplicateNumbers.join(", ")}.`, records: duplicateNumbers }];
  const message =
    "It could not be compared with every record. Look again later, or ask the operator whether the register is damaged.";
  return isComplete ? [] : [{ code: "UNCOMPARED", message }];
}

/** Warns of a share that stays with somebody who has died, as when an heir was left out. */
async function findRemainderWarnings({ rules, step, readRecord }: WarningInput): Promise<ApplicationWarning[]> {
  const record = rules.steps[step.name]?.ground === "death" ? await readRecord(step.record) : undefined;
  return sharesKept(record?.holders ?? [], step.change).map((share) => ({
    code: "REMAINDER",
    message: `${share.join("/")} stays with the holder who has died. Check that no heir is missing.`,
  }));
}

/** Warns of a replacement whose new record is missing, as after a mistyped number. No step opens the old record again. */
async function findSuccessorWarnings(input: WarningInput): Promise<ApplicationWarning[]> {
  const { context, rules, step, readRecord } = input;
  const rule = rules.steps[step.name];
  if (rule === undefined || !hidesLink(rule)) return [];
  const links = step.change.filter((change) => change.verb === "link");
  const findOpening = await (await context.loadSecrets()).decryptAll(
    links.flatMap(({ digest }) => digest ?? []),
    { register: step.register, number: input.number },
  );
  for (const { record, digest } of links) {
    const number = digest === undefined ? record : findOpening(digest)?.value;
    if (number === undefined) return []; // the applicant has kept it from the notary too
    const successor = number === step.record ? undefined : await readRecord(number);
    if (successor !== undefined && !isSealed(rules, successor)) return [];
  }
  const message = "It names no new record that is in this register. Check the number, since closing cannot be undone.";
  return [{ code: "SUCCESSOR", message }];
}

/** Warns of each charge that stays on the record in a transfer, since the buyer takes it over. */
async function findChargeWarnings({ rules, step, readRecord }: WarningInput): Promise<ApplicationWarning[]> {
  const { change, name } = step;
  const isTransfer = change.some(({ verb }) => verb === "move") && rules.steps[name]?.replaces !== true;
  const record = isTransfer ? await readRecord(step.record) : undefined;
  if (record === undefined) return [];
  const endedEntries = new Set(change.flatMap((operation) => (operation.verb === "end" ? [operation.entry] : [])));
  return charges(record).flatMap(({ id, kind }) =>
    endedEntries.has(id) ? [] : [{ code: "CHARGE" as const, message: `The ${kind} ${id} stays on the record.` }],
  );
}

function findDeadlineWarnings({ context, decision }: WarningInput): ApplicationWarning[] {
  if (decision.decision !== "wait" || decision.reason === "NOTICE") return [];
  if (decision.missing.length === 0 || decision.until === undefined) return [];
  const secondsLeft = decision.until - context.now();
  if (secondsLeft > deadlineWarningSeconds) return [];
  const day = formatLocalDay(decision.until, context.timeZone ?? "UTC");
  return [{ code: "RUNS_OUT", message: `Approvals are missing, and the deadline is ${day}.` }];
}
