/**
 * What a correction has replaced is for staff, since it may be what the office meant to withdraw. What a transfer or a
 * renewal has replaced was true in its time, and stays in the public history.
 */
import { counterFields, parseStepName } from "@attestry/core/internal/register";
import type { Grants, Hash, RecordState, Rules } from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { changesOn, dayField } from "../mentions.ts";
import { seesWithdrawn } from "./withdrawals.ts";

/** By the hash of each value, the name of the step that replaced it. */
export type FormerValues = ReadonlyMap<Hash, string>;

const isCorrection = (rules: Rules, stepName: string): boolean =>
  rules.kind === "recorder" || parseStepName(stepName).origin === "feed" || /^correct(-|$)/.test(stepName);

/** The fees and page counts of the day book name nobody, and must still add up. */
const isBookkeeping = (rules: Rules, field: string): boolean =>
  rules.kind === "recorder" && field !== dayField && counterFields.includes(field);

/** The former values that these grants do not show. */
export function findHiddenValues(
  rules: Rules,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
): FormerValues {
  const hidden = new Map<Hash, string>();
  if (history.length < 2 || seesWithdrawn(rules, grants)) return hidden;
  const fields = new Map<string, Hash | undefined>();
  const entries = new Map<string, (Hash | undefined)[]>();
  for (const { number, parsedStep } of history) {
    const replaced: (Hash | undefined)[] = [];
    for (const [index, change] of changesOn(record.number, parsedStep)) {
      if (change.verb === "open") for (const { name, digest } of change.fields ?? []) fields.set(name, digest);
      if (change.verb === "add") entries.set(`${number}.${index}`, [change.party, change.digest]);
      if (change.verb === "end") replaced.push(...(entries.get(change.entry) ?? []));
      if (change.verb === "move") replaced.push(change.from.party);
      if (change.verb === "set" && change.field !== undefined && !isBookkeeping(rules, change.field)) {
        replaced.push(fields.get(change.field));
        fields.set(change.field, change.digest);
      }
    }
    if (isCorrection(rules, parsedStep.name))
      for (const hash of replaced) if (hash !== undefined) hidden.set(hash, parsedStep.name);
  }
  for (const { party = "" } of [...record.holders, ...record.entries]) hidden.delete(party);
  for (const { digest = "" } of [...record.fields, ...record.entries]) hidden.delete(digest);
  return hidden;
}

/** As `findHiddenValues`, by the record's number. @throws UNAVAILABLE_MISMATCH */
export async function readHiddenValues(
  { reader }: ReadContext,
  rules: Rules,
  number: string,
  grants: Grants,
): Promise<FormerValues> {
  const record = seesWithdrawn(rules, grants) ? undefined : await reader.readRecord(rules.register, number);
  if (record === undefined || record.version === 1) return new Map();
  return findHiddenValues(rules, record, await reader.readSteps(rules.register, number), grants);
}
