/** Finds the instruments of a recorder's index that name a parcel. The index only suggests, so finding none proves nothing. */

import { parcelRole } from "@attestry/core/internal/register";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import { matchParcel, parcelKeysOf } from "../../fields/names/parcel-numbers.ts";
import { numberWordsOf } from "../../fields/search-words.ts";
import { readVisibility } from "../../records/audience/read-visibility.ts";
import type { RecordVisibility } from "../../records/audience/visibility.ts";
import { readIndexLines } from "../../records/record-texts.ts";
import { findCandidates } from "../../records/search-by-words.ts";
import { exactRange, indexKeyOf } from "../../store/index/index-keys.ts";
import type { KeyCondition } from "../../store/index/segment-list.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import type { RegisterView } from "../../views/register-view.ts";

export interface NamingInstrument {
  readonly record: RecordState;
  /** The viewer's grants on the instrument. */
  readonly grants: Grants;
  /** The parcel's number as the index has it. */
  readonly line: string;
}

export interface NamingInstruments {
  readonly instruments: readonly NamingInstrument[];
  /** Those that the viewer found until the office removed them. They must not be listed. */
  readonly removed: readonly RecordState[];
  /** Public ones that the search index suggests, but whose lines do not name the land. They must not be listed. */
  readonly unlisted: readonly RecordState[];
  readonly isComplete: boolean;
}

/** The parcels that are looked for. */
export interface Land {
  readonly parcels: readonly string[];
  /** The land register that has them. A line that is the very number of another of its parcels is left out. */
  readonly register?: string;
}

const maxCandidates = 2000;

export function listInstrumentRegisters({ ruleBook }: ReadContext): string[] {
  return ruleBook.registers.filter((register) => {
    const { rules } = ruleBook.current(register);
    return rules.kind === "recorder" && rules.entries[parcelRole] !== undefined;
  });
}

export async function isLandRegister(context: ReadContext, register: string): Promise<boolean> {
  if (context.ruleBook.current(register).rules.kind === "recorder") return false;
  return (await context.profiles.readParsed(register)).parts["parcels"] !== undefined;
}

/** Where a land register has no numbers of parcels, its records' numbers stand for them. */
export function parcelNumbersOf({ number, parcels }: Pick<RecordState, "number" | "parcels">): string[] {
  return parcels.length === 0 ? [number] : parcels.map((parcel) => parcel.number);
}

/** Whether the viewer may see the lines of the index, other than the withheld and the shielded ones. */
export const seesIndexLines = (view: RegisterView): boolean => view.seesInAllRecords(["record", "entries", "names"]);

async function readCandidates(context: ReadContext, register: string, conditions: readonly KeyCondition[]) {
  const numbers = new Set<string>();
  for await (const batch of findCandidates(context, conditions)) {
    for (const number of batch) numbers.add(number);
    if (numbers.size > maxCandidates) break;
  }
  const records = await context.reader.readIntactRecords(register, [...numbers]);
  return { records, isComplete: numbers.size <= maxCandidates && records.length === numbers.size };
}

async function namesLand(context: ReadContext, { parcels, register }: Land, line: string): Promise<boolean> {
  const matches = parcels.map((parcel) => matchParcel(parcel, line));
  if (matches.includes("same")) return true;
  if (!matches.includes("loose")) return false;
  if (register === undefined) return true;
  const keys = numberWordsOf(line).map((word) => exactRange(indexKeyOf(register, "number", word)));
  const { records } = await readCandidates(context, register, [keys]);
  return !records.flatMap(parcelNumbersOf).some((other) => matchParcel(other, line) === "same");
}

/**
 * Only a current line that the viewer sees counts, so neither a withheld kind nor a shielded parcel is found. It searches
 * what the index has, so call `SearchIndex.catchUp` first.
 */
export async function findNamingInstruments(
  context: ReadContext,
  view: RegisterView,
  land: Land,
): Promise<NamingInstruments> {
  const { register } = view.rules;
  const keys = land.parcels.flatMap(parcelKeysOf).map((key) => exactRange(indexKeyOf(register, "name", key)));
  if (keys.length === 0 || !seesIndexLines(view))
    return { instruments: [], removed: [], unlisted: [], isComplete: false };
  const candidates = await readCandidates(context, register, [
    keys,
    [exactRange(indexKeyOf(register, "role", parcelRole))],
  ]);
  const verdictsByLine = new Map<string, boolean>();
  async function findLine(record: RecordState, { grants, isNumberOnly, access }: RecordVisibility) {
    const lineGrants = isNumberOnly && access !== "entitled" ? view.grants : grants;
    const lines = isGranted(lineGrants, "names") ? await readIndexLines(context, record, lineGrants) : undefined;
    for (const { name: line } of lines?.filter(({ role }) => role === parcelRole) ?? []) {
      if (!verdictsByLine.has(line)) verdictsByLine.set(line, await namesLand(context, land, line));
      if (verdictsByLine.get(line)) return line;
    }
    return undefined;
  }
  const instruments: NamingInstrument[] = [];
  const removed: RecordState[] = [];
  const unlisted: RecordState[] = [];
  let { isComplete } = candidates;
  async function sortIn(record: RecordState): Promise<void> {
    const visibility = await readVisibility(context, view.viewer, record, ["access"]);
    const line = await findLine(record, visibility);
    if (line !== undefined && visibility.isNumberOnly) removed.push(record);
    else if (line !== undefined) instruments.push({ record, grants: visibility.grants, line });
    else if (record.version > 1 && visibility.access !== "entitled") unlisted.push(record);
  }
  for (const record of candidates.records)
    if ((await sortIn(record).catch(skipMismatch("damaged" as const))) === "damaged") isComplete = false;
  return { instruments, removed, unlisted, isComplete };
}
