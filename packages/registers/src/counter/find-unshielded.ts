/** Finds the instruments that still show a person's name, so that a clerk can shield them together. */

import type { UnshieldedInstrument, UnshieldedInstruments, UnshieldedText } from "@attestry/core/client";
import { isTypedField, parcelRole } from "@attestry/core/internal/register";
import { type RecordState, recordsOf } from "@attestry/core/register";
import { alwaysAwaited, inChunks } from "@attestry/platform/internal/system";
import { compareNames, type Name, type NameMatch, parseName } from "../fields/names/compare-names.ts";
import { registrarViewer } from "../records/audience/viewer.ts";
import { readFieldValues } from "../records/field-values.ts";
import { readSearchedFields } from "../records/search-by-words.ts";
import { conditionsOf } from "../records/search-conditions.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { CounterContext } from "./record-instrument.ts";
import { allowsShielding } from "./shield-instrument.ts";
import { listTypedTexts, type TypedText } from "./typed-texts.ts";

/** Far more than one person has. A bank's name may reach it. */
export const maxShieldedTogether = 5000;
const batchSize = 50;
const samePersonMatches: readonly (NameMatch | undefined)[] = ["exact", "spelling", "initials"];

interface SoughtName {
  readonly text: string;
  readonly name: Name;
}

/** A price, or a book and page, names nobody. */
const mayBeName = (text: string): boolean => /\p{L}/u.test(text);

/** The parcel alone is not enough: a former owner's lien on it must stay in a title search. But a name may stand there. */
function mayNamePerson({ role, like }: UnshieldedText): boolean {
  return like.some((sought) => mayBeName(sought) && !(role === parcelRole && /\p{N}/u.test(sought)));
}

/** Shielding takes a text wherever it stands, so each is listed once: as a party's name, if it is one. */
function withoutRepeats(typedTexts: readonly TypedText[]): TypedText[] {
  return [...Map.groupBy(typedTexts, ({ text }) => text).values()].flatMap(
    (places) => places.find(({ role }) => role !== parcelRole) ?? places.slice(0, 1),
  );
}

/** The log entries of the steps that the index suggests, the closest matches of each name first. */
async function findEntries(
  { context, register, profile }: CounterContext,
  names: readonly string[],
): Promise<number[]> {
  const { rules } = context.ruleBook.current(register);
  const knownFields = new Set([
    ...(await readSearchedFields(context, register)),
    ...Object.keys({ ...rules.fields, ...profile.fields }),
    ...rules.visibility.public.flatMap((grant) => /^field (.+)/.exec(grant)?.[1] ?? []),
  ]);
  const fields = [...knownFields].filter(isTypedField);
  const queries = names.flatMap((text) =>
    conditionsOf({ register, text, viewer: registrarViewer, grants: ["all"], fields }),
  );
  const maxCount = maxShieldedTogether + 1;
  return [...new Set(queries.flatMap((conditions) => context.searchIndex.find(conditions, { maxCount })))];
}

function compareText({ text, role, field }: TypedText, sought: readonly SoughtName[]): UnshieldedText {
  const stored = parseName(text);
  const matches = sought.map(({ text, name }) => ({ text, match: compareNames(name, stored) }));
  return {
    text,
    ...(role !== undefined && { role }),
    ...(field !== undefined && { field }),
    sameAs: matches.flatMap(({ text, match }) => (samePersonMatches.includes(match) ? text : [])),
    like: matches.flatMap(({ text, match }) => (match === undefined ? [] : text)),
  };
}

async function describeIfNamed(
  counter: CounterContext,
  record: RecordState,
  sought: readonly SoughtName[],
): Promise<UnshieldedInstrument | undefined> {
  const texts = withoutRepeats(await listTypedTexts(counter.context, record))
    .map((typed) => compareText(typed, sought))
    .filter(({ field, like }) => field === undefined || like.length > 0);
  if (!texts.some(mayNamePerson)) return undefined;
  const { kind, recorded } = await readFieldValues(counter.context, record);
  return {
    number: record.number,
    state: record.state,
    ...(kind !== undefined && { kind }),
    ...(recorded !== undefined && { recorded }),
    texts,
    canBeShielded: allowsShielding(counter, record),
  };
}

/** Compares names as a search does, with every version of every instrument, whatever its state. */
export async function findUnshielded(
  counter: CounterContext,
  names: readonly string[],
): Promise<UnshieldedInstruments> {
  const { searchIndex, reader } = counter.context;
  await searchIndex.catchUpFully();
  const entries = await findEntries(counter, names.filter(mayBeName));
  const sought = names.map((text) => ({ text, name: parseName(text) }));
  const instruments = new Map<string, UnshieldedInstrument>();
  let isComplete = entries.length <= maxShieldedTogether;
  for await (const batch of inChunks(entries.slice(0, maxShieldedTogether), batchSize, alwaysAwaited)) {
    const steps = await searchIndex.readLoggedStepsAt(batch);
    const numbers = [...new Set(steps.flatMap(({ parsedStep }) => recordsOf(parsedStep)))];
    const records = await reader.readIntactRecords(counter.register, numbers);
    if (records.length < numbers.length) isComplete = false;
    for (const record of records) {
      const found = await describeIfNamed(counter, record, sought).catch(skipMismatch("damaged" as const));
      if (found === "damaged") isComplete = false;
      else if (found !== undefined) instruments.set(found.number, found);
    }
  }
  return {
    instruments: [...instruments.values()].sort((a, b) => a.number.localeCompare(b.number, "en", { numeric: true })),
    isComplete: isComplete && (await searchIndex.checkComplete().catch(skipMismatch(false))),
  };
}
