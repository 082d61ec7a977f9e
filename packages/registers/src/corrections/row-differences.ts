/** Finds what a row of the right table would change in an imported record, without reverting a later entry. */

import { tidyText } from "@attestry/core";
import type { OldEntry, OldHolder, OldRecord } from "@attestry/core/client";
import { describeArea } from "@attestry/core/internal/area";
import { haveSameLand } from "@attestry/core/internal/register";
import { type Change, isNameField, nameFieldOf, type RecordState, type Rules } from "@attestry/core/register";
import { findCancellations, type MistakenStep } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";
import { replayUntil } from "../records/audience/records-before-step.ts";
import { decryptNames } from "../records/describe-record.ts";
import { setsField } from "../records/field-values.ts";
import { parseEndTime, toTableRecord } from "../records/table-record.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { laterEntryError } from "./correction-error.ts";
import { listLaterSteps } from "./undo-step.ts";

/** The names of fields, and of a record's other parts after a colon: ":state", ":holders", ":parcels", ":entries", ":refers". */
export type Parts = ReadonlySet<string>;

/**
 * A part that a later entry has changed stays as it is, if the row agrees with the import there.
 * @throws MALFORMED_REQUEST if it does not
 */
export async function findDifferences(context: ReadContext, mistaken: MistakenStep, row: OldRecord): Promise<Parts> {
  const { rules, record } = mistaken;
  const differences = await compare(context, record, row);
  const laterSteps = listLaterChanges(mistaken);
  if (differences.size === 0 || laterSteps.length === 0) return differences;

  const imported = await replayUntil(context, record, (_, next) => next === laterSteps[0]?.number);
  const mistakes = imported === undefined ? differences : await compare(context, imported, row);
  if (imported && haveSameLand(imported, { parcels: row.parcels ?? [] })) mistakes.delete(":parcels");

  for (const part of differences) {
    const laterStep = laterSteps.find((step) => touches(rules, step, part, row));
    if (laterStep === undefined) continue;
    if (mistakes.has(part)) throw laterEntryError(laterStep.number, laterStep.parsedStep.name);
    differences.delete(part);
  }
  return differences;
}

/** Includes the single corrections of the first entry, which the table may not have. */
function listLaterChanges(mistaken: MistakenStep): HistoryStep[] {
  const laterSteps = listLaterSteps(mistaken);
  const cancellations = findCancellations(mistaken.history);
  const isSingleCorrection = ({ number, mistake }: HistoryStep): boolean =>
    mistake?.application === mistaken.step.number && mistake.set === undefined && !cancellations.has(number);

  return mistaken.history.filter((step) => laterSteps.includes(step) || isSingleCorrection(step));
}

function touches({ steps }: Rules, step: HistoryStep, part: string, { state = "" }: OldRecord): boolean {
  const { name, change } = step.parsedStep;
  const has = (...verbs: Change["verb"][]): boolean => change.some(({ verb }) => verbs.includes(verb));
  const sets = change.filter((item) => item.verb === "set");
  const changesParty = has("move") || sets.some(({ field = "" }) => isNameField(field));

  switch (part) {
    case ":state":
      return steps[name]?.to !== undefined || has("close", "link") || !steps[name]?.from.includes(state);
    case ":holders":
      return changesParty || has("close");
    case ":parcels":
      return has("close") || sets.some(({ parcels }) => parcels);
    case ":entries":
      return changesParty || has("add", "end", "close") || sets.some(({ ranks }) => ranks);
    case ":refers":
      return has("link");
    default:
      return setsField(step, part);
  }
}

async function compare(context: ReadContext, record: RecordState, row: OldRecord): Promise<Set<string>> {
  const { rules } = context.ruleBook.current(record.register);
  const stored = partsOf(context, rules, await readTableRecord(context, record));
  const wanted = partsOf(context, rules, row);

  // A row may name a key without its name.
  const parts = [...wanted.keys(), ...stored.keys().filter((part) => !isNameField(part))];
  return new Set(parts.filter((part) => stored.get(part) !== wanted.get(part)));
}

export async function readTableRecord(context: ReadContext, record: RecordState): Promise<OldRecord> {
  const namesOf = await decryptNames(await context.loadSecrets(), [record]);
  return toTableRecord(record, namesOf(record));
}

/** Each part as a text that is the same whenever the part means the same. */
function partsOf(context: ReadContext, rules: Rules, record: OldRecord): Map<string, string> {
  const { state = "", holders, parcels = [], entries = [], refers = [], fields = {} } = record;
  const toText = (items: readonly string[]): string => JSON.stringify(items.toSorted());

  const holdings = [...Map.groupBy(holders, (holder) => holder.joint ?? holder).values()].map((members) =>
    toText(members.map((holder) => `${holder.share} ${identify(holder)}`)),
  );
  const standingEntries = entries.filter((entry) => !hasEnded(context, entry));
  const charges = standingEntries.filter(({ kind }) => rules.entries[kind]?.ranked);
  const describe = (entry: OldEntry): string => describeEntry(context, entry);
  const names = [...holders, ...standingEntries].flatMap(({ key, name }) =>
    key && name ? [[nameFieldOf(key), name]] : [],
  );

  return new Map([
    ...[...Object.entries(fields), ...names]
      .map(([name = "", value = ""]) => [name, tidyText(value)] as const)
      .filter(([, value]) => value !== ""),
    [":state", state],
    [":holders", toText(holdings)],
    [":parcels", toText(parcels.map((parcel) => `${describeArea(parcel)}: ${parcel.number}`))],
    [":entries", toText(standingEntries.map(describe)) + charges.map(describe).join()],
    [":refers", toText(refers)],
  ]);
}

export function identify({ key, name = "" }: Pick<OldHolder, "key" | "name">): string {
  return key ?? tidyText(name);
}

export function hasEnded({ now, timeZone }: ReadContext, { until }: OldEntry): boolean {
  return until !== undefined && parseEndTime(until, timeZone) <= now();
}

export function describeEntry({ timeZone }: ReadContext, entry: OldEntry): string {
  const { kind, amount, currency, until, text } = entry;
  const endTime = until && parseEndTime(until, timeZone);
  return JSON.stringify([kind, identify(entry), amount, currency, endTime, text && tidyText(text)]);
}
