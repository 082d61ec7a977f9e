/**
 * The officials who approve changes of the rules could appoint an accomplice, or redefine a mortgage. So when a right is
 * at stake, a version of the rules counts only once it is settled.
 */

import { needsOfficers } from "@attestry/core/internal/proposal";
import {
  deadline,
  isPublicRegister,
  partyOf,
  type RegisterParty,
  type Rules,
  recordsOf,
  representingOffices,
  type Step,
} from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

/** Working days for which a change that takes a right, or a new version of the rules, is public before it counts. */
export const noticeDays = 15;

/** A notice period runs only while the register is public. Undefined if the register is not public now. */
export function findNoticeEnd({ ruleBook }: ReadContext, rules: Rules, step: Step): number | undefined {
  if (!isPublicRegister(rules)) return undefined;

  const files = ruleBook.history(step.register);
  const publicSince = files[files.findLastIndex((file) => !isPublicRegister(file.rules)) + 1]?.time ?? 0;
  return deadline(Math.max(step.at.time, publicSince), noticeDays, rules.holidays);
}

/**
 * The newest settled version of the rules. A version is settled after the notice period. The version that appointed the
 * first officials is settled at once, and so is a version that is older than the import of the step's titles.
 */
export async function findSettledRules(context: ReadContext, rules: Rules, step: Step): Promise<Rules> {
  const files = context.ruleBook.history(step.register);
  const foundingFile = files.find((file) => needsOfficers(file.rules));
  if (foundingFile === undefined || foundingFile === files.at(-1)) return rules;

  const settledUpTo = Math.max(foundingFile.entryIndex, await findImportEntry(context, step));
  const isSettled = ({ entryIndex, time }: (typeof files)[number]): boolean =>
    entryIndex <= settledUpTo || deadline(time, noticeDays, rules.holidays) <= context.now();
  return (files.findLast(isSettled) ?? foundingFile).rules;
}

/** The log entry that imported the oldest of the step's existing records; 0 if one of them was not imported. */
async function findImportEntry({ reader }: ReadContext, step: Step): Promise<number> {
  const histories = await Promise.all(recordsOf(step).map((record) => reader.readSteps(step.register, record)));
  const entries = histories.flatMap(([first]) => (first === undefined ? [] : first.isImported ? first.entry : 0));
  return entries.length === 0 ? 0 : Math.min(...entries);
}

/**
 * The people who can confirm a change in place of its notice period, by office: judges, and those who act for parties
 * without a key, such as conveyancers. Nobody counts who also holds a deciding office, or whose appointment is not settled.
 */
export function listOutsideSigners(rules: Rules, settledRules: Rules): Map<string, RegisterParty[]> {
  const decidingOffices = ({ amend, apart }: Rules): string[] => [...amend.flat(), ...apart, "keeper"];
  const insiders = [rules, settledRules].flatMap((version) =>
    decidingOffices(version).flatMap((office) => version.officials[office] ?? []),
  );

  const offices = [...representingOffices(settledRules), "court"].map((office): [string, RegisterParty[]] => {
    const holders = (settledRules.officials[office] ?? []).filter((party) => rules.officials[office]?.includes(party));
    return [office, holders.filter((party) => !insiders.includes(party))];
  });
  return new Map(offices.filter(([, holders]) => holders.length > 0));
}

export async function wasConfirmed(context: ReadContext, rules: Rules, step: HistoryStep): Promise<boolean> {
  const outsiders = [...listOutsideSigners(rules, await findSettledRules(context, rules, step.parsedStep)).values()];
  return step.registeredStep.approvals.some(({ key }) => outsiders.flat().includes(partyOf(key)));
}
