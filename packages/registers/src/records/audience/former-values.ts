/**
 * What a correction has replaced is for staff, since it may be what the office meant to withdraw. What a transfer or a
 * renewal has replaced was true in its time, and stays in the public history.
 */

import { isDeepStrictEqual } from "node:util";
import { type Grants, type Hash, isGranted, type RecordState, type Rules } from "@attestry/core/register";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { changesOn } from "../mentions.ts";

/** By the hash of each value, the step that replaced it. */
export type FormerValues = ReadonlyMap<Hash, HistoryStep>;

/** Whether the grants are those of staff: they show every field, and are not merely the public's. */
function seesFormerValues({ visibility }: Rules, grants: Grants): boolean {
  return isGranted(grants, "field") && !isDeepStrictEqual(grants, visibility.public);
}

/** The former values that these grants do not show. */
export function findHiddenValues(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
): FormerValues {
  const { rules } = context.ruleBook.current(record.register);
  const kind = context.kindOf(record.register);
  const hidden = new Map<Hash, HistoryStep>();
  if (history.length < 2 || seesFormerValues(rules, grants)) return hidden;
  const fields = new Map<string, Hash | undefined>();
  const entries = new Map<string, (Hash | undefined)[]>();
  for (const step of history) {
    const { number, parsedStep } = step;
    const replaced: (Hash | undefined)[] = [];
    for (const [index, change] of changesOn(record.number, parsedStep)) {
      if (change.verb === "open") for (const { name, digest } of change.fields ?? []) fields.set(name, digest);
      if (change.verb === "add") entries.set(`${number}.${index}`, [change.party, change.digest]);
      if (change.verb === "end") replaced.push(...(entries.get(change.entry) ?? []));
      if (change.verb === "move") replaced.push(change.from.party);
      if (change.verb === "set" && change.field !== undefined && !kind.isBookkeeping(change.field)) {
        replaced.push(fields.get(change.field));
        fields.set(change.field, change.digest);
      }
    }
    if (kind.isCorrection(step)) for (const hash of replaced) if (hash !== undefined) hidden.set(hash, step);
  }
  for (const { party = "" } of [...record.holders, ...record.entries]) hidden.delete(party);
  for (const { digest = "" } of [...record.fields, ...record.entries]) hidden.delete(digest);
  return hidden;
}

/** As `findHiddenValues`, by the record's number. @throws UNAVAILABLE_MISMATCH */
export async function readHiddenValues(
  context: ReadContext,
  rules: Rules,
  number: string,
  grants: Grants,
): Promise<FormerValues> {
  const record = seesFormerValues(rules, grants) ? undefined : await context.reader.readRecord(rules.register, number);
  if (record === undefined || record.version === 1) return new Map();
  return findHiddenValues(context, record, await context.reader.readSteps(rules.register, number), grants);
}
