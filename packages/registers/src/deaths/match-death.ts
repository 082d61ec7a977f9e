/** Decides which proposals a death calls for in a register of births. It reads only, and follows from the records alone. */

import { correctionStepName, deceasedKind, legalForceOf } from "@attestry/core/internal/register";
import { type Change, type RecordState, type Rules, recordsOf, type Step, valuesIn } from "@attestry/core/register";
import { areAlike, type ComparedValue, isPersonalField, toComparedValues } from "../fields/duplicate-fields.ts";
import type { HistoryStep } from "../model/history-step.ts";
import { traceRestoredEntries } from "../records/restored-entries.ts";
import { exactRange, linkKey } from "../store/index/index-keys.ts";
import { isPending, type RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";

export const dateOfDeathField = "date-of-death";
export const deathLinkKind = "death";

/** The most applications and links of one record that are looked at. */
const maxItems = 200;

export interface Proposal {
  readonly birth: RecordState;
  /** The step, and what it changes besides the link to the death. */
  readonly name: string;
  readonly change: Change;
  /** Set if the step is a correction: the application that made the mark. */
  readonly cancels?: number;
}

export interface DeathPlan {
  /** Proposals that are called for, and were neither made nor dismissed. */
  readonly missing: readonly Proposal[];
  /** Pending proposals that are no longer called for. */
  readonly obsolete: readonly RegisterApplication[];
  /** Whether a registrar will have something to decide once the plan is carried out. */
  readonly isOpen: boolean;
}

const findStep = ({ steps }: Rules, change: string): string | undefined =>
  Object.keys(steps).find((name) => steps[name]?.change.includes(change) && steps[name].change.includes("link"));

export const canMarkDeaths = (rules: Rules): boolean => findStep(rules, `add ${deceasedKind}`) !== undefined;

export const recordsDeaths = ({ fields }: Rules): boolean => dateOfDeathField in fields && "date-of-birth" in fields;

export const linkTargetOf = ({ register, number }: RecordState): string => `${register}/${number}`;

const linksTo = ({ change }: Step, target: string): boolean =>
  change.some((item) => item.verb === "link" && item.record === target);

async function readIdentity(context: ReadContext, record: RecordState): Promise<ComparedValue[]> {
  const fields = record.fields.filter(({ name }) => isPersonalField(name));
  const digests = fields.map(({ digest }) => digest);
  return toComparedValues(fields, await (await context.loadSecrets()).decryptAll(digests, undefined, [record]));
}

/**
 * The register's records that have this record's name and date of birth today. So an adopted person is found by the
 * new name only, and no proposal leads to a sealed one. `isComplete` is false while the register is still being read.
 */
export async function findSamePerson(
  context: ReadContext,
  register: string,
  record: RecordState,
): Promise<{ readonly records: RecordState[]; readonly isComplete: boolean }> {
  const identity = await readIdentity(context, record);
  if (identity.length < 2) return { records: [], isComplete: true };
  const found = await context.duplicateIndex.find(register, identity);
  const isComplete = !("knownItems" in found);
  const records: RecordState[] = [];
  for (const candidate of await context.reader.readIntactRecords(register, isComplete ? found : found.knownItems)) {
    const values = await readIdentity(context, candidate);
    if (identity.every((own) => values.some((value) => areAlike(own, value)))) records.push(candidate);
  }
  return { records, isComplete };
}

/** The births whose mark was made because of this death, each with that entry's id, and its step's number and place in the log. */
async function findMarks(context: ReadContext, register: string, target: string) {
  const { searchIndex, reader } = context;
  const entries = searchIndex.find([[exactRange(linkKey(target))]], { maxCount: maxItems });
  const steps = (await searchIndex.readStepsAt(entries)).filter(({ parsedStep }) => parsedStep.register === register);
  const births = await reader.readIntactRecords(register, [
    ...new Set(steps.flatMap(({ parsedStep }) => recordsOf(parsedStep))),
  ]);
  const marks = await Array.fromAsync(births, async (birth) => {
    const firstIds = traceRestoredEntries(await reader.readSteps(register, birth.number));
    return birth.entries.flatMap(({ kind, id }) => {
      const step = steps.find(({ number }) => (firstIds.get(id) ?? id).startsWith(`${number}.`));
      return kind === deceasedKind && step ? { birth, id, number: step.number, entry: step.entry } : [];
    });
  });
  return marks.flat();
}

const setsIdentity = ({ parsedStep }: HistoryStep): boolean =>
  valuesIn(parsedStep.change).some(({ name }) => isPersonalField(name));

/**
 * Call `SearchIndex.catchUpFully` first.
 * @param matches the births of the same person, from `findSamePerson`
 * @param pending the register's pending applications
 */
export async function planProposals(
  context: ReadContext,
  register: string,
  death: RecordState,
  matches: readonly RecordState[],
  pending: readonly RegisterApplication[],
): Promise<DeathPlan> {
  const { ruleBook, reader } = context;
  const { rules } = ruleBook.current(register);
  const target = linkTargetOf(death);
  const deathRules = ruleBook.current(death.register).rules;
  const isInForce = legalForceOf(deathRules, death.state) === "full";
  const marks = await findMarks(context, register, target);
  const deathSteps = marks.length + matches.length === 0 ? [] : await reader.readSteps(death.register, death.number);
  const identityEntry = deathSteps.findLast(setsIdentity)?.entry ?? 0;
  const stateEntry = deathSteps.findLast(({ parsedStep }) => deathRules.steps[parsedStep.name]?.to)?.entry ?? 0;
  // A mark that never matched was made by hand, as after a change of name. Only a later correction puts it in doubt.
  const doubtfulMarks = marks.filter(
    ({ birth, entry }) =>
      !isInForce || (entry < identityEntry && !matches.some(({ number }) => number === birth.number)),
  );
  const unmarkedBirths = matches.filter(({ entries }) => !entries.some(({ kind }) => kind === deceasedKind));
  const [markStep = "", unmarkStep] = ["add", "end"].map((verb) => findStep(rules, `${verb} ${deceasedKind}`));
  const wanted = [
    ...(isInForce && doubtfulMarks.length === marks.length ? unmarkedBirths : []).map(
      (birth): Proposal => ({ birth, name: markStep, change: { verb: "add", kind: deceasedKind } }),
    ),
    // A correction cancels the mark, unless the register's rules have a step that removes it.
    ...doubtfulMarks.map(({ birth, id, number }): Proposal => {
      const step = unmarkStep === undefined ? { name: correctionStepName, cancels: number } : { name: unmarkStep };
      return { birth, ...step, change: { verb: "end", entry: id } };
    }),
  ].filter(({ birth, name }) => rules.steps[name]?.from.includes(birth.state));
  const notaryKeys = ruleBook.history(register).flatMap((file) => file.rules.officials["keeper"] ?? []);
  const isProposal = ({ step }: RegisterApplication): boolean =>
    notaryKeys.includes(step.applicant) && linksTo(step, target);
  const missing: Proposal[] = [];
  let isOpen = false;
  for (const proposal of wanted) {
    const { birth, name } = proposal;
    const { knownItems } = await reader.listApplications(register, { record: birth.number }, maxItems);
    const earlier = knownItems.filter((application) => isProposal(application) && application.step.name === name);
    // A proposal that has lapsed, or that a change of rules has ended, is made again. A registrar's refusal stands, and
    // so does an approval until the death's state, name or date of birth changes.
    if (earlier.some(({ code }) => code.startsWith("REFUSED_BY_"))) continue;
    const approved = earlier.flatMap(({ state, number }) => (state === "registered" ? number : []));
    const steps = approved.length === 0 ? [] : await reader.readSteps(register, birth.number);
    if (steps.some(({ number, entry }) => approved.includes(number) && entry > Math.max(identityEntry, stateEntry)))
      continue;
    isOpen = true;
    if (!earlier.some(isPending)) missing.push(proposal);
  }
  const isWanted = ({ step }: RegisterApplication): boolean =>
    wanted.some(({ birth, name }) => step.name === name && birth.number === step.record);
  const obsolete = pending.filter((item) => item.state === "waiting" && isProposal(item) && !isWanted(item));
  return { missing, obsolete, isOpen };
}
