/**
 * Finds the keys under which steps are indexed. A record's newest step gets the words of the record's whole history, so
 * one entry has all that a search may combine.
 */

import { isByName, isDay, type RecordState, recordsOf } from "@attestry/core/register";
import { type IsAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import { parseName } from "../fields/names/compare-names.ts";
import { nameKeysOf } from "../fields/names/name-keys.ts";
import { shortParcelNumbersOf } from "../fields/names/parcel-numbers.ts";
import { isLocationField } from "../fields/place-fields.ts";
import { splitFieldValue } from "../fields/protected-field.ts";
import { numberWordsOf, searchableWordsOf } from "../fields/search-words.ts";
import { type HistoryStep, parseHistoryStep } from "../model/history-step.ts";
import { dayField, findSetDigest, kindField, listMentions, type Mention } from "../records/mentions.ts";
import { documentKey, indexKeyOf, linkKey, timeKey, valueKey } from "../store/index/index-keys.ts";
import { encodeEntries, type IndexItem } from "../store/index/segment.ts";
import type { RegisterStore } from "../store/register-store.ts";
import type { OpeningLookup, Secrets } from "../store/secrets/secrets.ts";
import { emptyIfThrows } from "../store/state/index-updater.ts";
import { readItems } from "../store/tables/item-kinds.ts";
import { readHistories } from "../store/tables/step-queries.ts";

/** The most words of one value that are indexed. */
const maxWordsPerValue = 500;
/** A field with more words is prose or data, and is found by its words alone. */
const maxNameFieldWords = 16;

type AddKey = (key: string, entry: number) => void;
/** @param field if given, only a value that was stored for this field counts: a step can put any hash anywhere */
type TextOf = (hash: string | undefined, field?: string) => string | undefined;

interface ChangedRecord {
  readonly record: RecordState;
  /** Up to its last step among those that are being indexed. */
  readonly history: readonly HistoryStep[];
  readonly mentions: readonly Mention[];
}

/** Collects keys, each with the entries that have it. */
export function createKeyCollector(): { readonly add: AddKey; toSortedItems(): IndexItem[] } {
  const entries = new Map<string, number[]>();
  return {
    add(key, entry) {
      const keyEntries = entries.get(key);
      if (keyEntries === undefined) entries.set(key, [entry]);
      else if (keyEntries.at(-1) !== entry) keyEntries.push(entry);
    },
    toSortedItems: () =>
      [...entries.keys()].sort().map((key) => [key, encodeEntries(entries.get(key)?.sort((a, b) => a - b) ?? [])]),
  };
}

/** The records are read unchecked. A damaged one lacks keys until the repair, which has the index built again. */
export async function addStepKeys(
  store: RegisterStore,
  secrets: Secrets,
  steps: readonly HistoryStep[],
  { add, isAwaited }: { readonly add: AddKey; readonly isAwaited: IsAwaited },
): Promise<void> {
  for (const [register, registerSteps] of Map.groupBy(steps, ({ parsedStep }) => parsedStep.register)) {
    await yieldToRequests(isAwaited);
    const changedRecords = await readChangedRecords(store, register, registerSteps);

    await yieldToRequests(isAwaited);
    const findOpening = await secrets.decryptAll(listIndexedHashes(registerSteps, changedRecords));
    const textReaderOf = (entry: number): TextOf => createTextReader(findOpening, (hash) => add(valueKey(hash), entry));

    for (const step of registerSteps)
      for (const key of keysOfStep(step, textReaderOf(step.entry))) add(key, step.entry);

    for (const changedRecord of changedRecords) {
      await yieldToRequests(isAwaited);
      addRecordKeys(register, changedRecord, textReaderOf, add);
    }
  }
}

function listIndexedHashes(steps: readonly HistoryStep[], changedRecords: readonly ChangedRecord[]): string[] {
  const mentionHashes = changedRecords.flatMap(({ mentions }) => mentions.flatMap(({ hashes }) => hashes));
  const kindHashes = steps.flatMap(({ parsedStep }) => findSetDigest(parsedStep, kindField) ?? []);
  return [...mentionHashes, ...kindHashes].filter((hash) => /^[0-9a-f]{64}$/.test(hash));
}

/** @param onRead gets each hash whose value is returned, so that an erasure can find the keys that were made of it */
function createTextReader(findOpening: OpeningLookup, onRead: (hash: string) => void): TextOf {
  return (hash, field) => {
    if (hash === undefined) return undefined;
    const [opening] = emptyIfThrows(() => [findOpening(hash)]);
    if (opening === undefined || (field ?? opening.field) !== opening.field) return undefined;

    onRead(hash);
    return opening.value;
  };
}

/** Gives the record's keys to its last step, and marks its earlier steps as past. */
function addRecordKeys(
  register: string,
  changedRecord: ChangedRecord,
  textReaderOf: (entry: number) => TextOf,
  add: AddKey,
): void {
  const lastStep = changedRecord.history.at(-1) as HistoryStep;
  const keys = emptyIfThrows(() => [...keysOfRecord(register, changedRecord, textReaderOf(lastStep.entry))]);
  for (const key of keys) add(key, lastStep.entry);

  // A step that touches several records may still be the newest of another.
  for (const { entry, parsedStep } of changedRecord.history.slice(0, -1))
    if (recordsOf(parsedStep).length === 1) add(indexKeyOf(register, "past"), entry);
}

async function readChangedRecords(
  store: RegisterStore,
  register: string,
  steps: readonly HistoryStep[],
): Promise<ChangedRecord[]> {
  const newestSteps = new Map(
    steps.flatMap((step) => recordsOf(step.parsedStep).map((number) => [number, step] as const)),
  );
  const records = [...(await readItems(store, "record", register, [...newestSteps.keys()])).values()];
  const numbersWithHistory = records.flatMap(({ number, version }) => (version === 1 ? [] : number));
  const histories = await readHistories(store, register, numbersWithHistory);
  return records.flatMap((record) => {
    const lastStep = newestSteps.get(record.number) as HistoryStep;
    const earlierSteps = (histories.get(record.number) ?? []).filter(({ entry }) => entry < lastStep.entry);
    const history = [...earlierSteps.flatMap((step) => emptyIfThrows(() => [parseHistoryStep(step)])), lastStep];
    return emptyIfThrows(() => [{ record, history, mentions: listMentions(record, history) }]);
  });
}

function* keysOfStep(
  { sources, documents, parsedStep, registeredStep }: HistoryStep,
  textOf: TextOf,
): Generator<string> {
  const { register, name, change } = parsedStep;
  yield timeKey(register, {
    time: registeredStep.entered,
    name,
    kind: textOf(findSetDigest(parsedStep, kindField), kindField),
  });
  yield* [...sources, ...documents].map((hash) => documentKey(register, hash));
  // A link names a record of the step's own register, or `REGISTER/NUMBER`. Numbers may have slashes too.
  for (const operation of change)
    if (operation.verb === "link" && operation.record !== undefined)
      yield* [operation.record, `${register}/${operation.record}`].map(linkKey);
}

function* keysOfRecord(
  register: string,
  { record, history, mentions }: ChangedRecord,
  textOf: TextOf,
): Generator<string> {
  yield indexKeyOf(register, "state", record.state);
  for (const { kind } of record.entries) yield indexKeyOf(register, "entry", kind);

  const parcelNumbers = record.parcels.flatMap(({ number }) => [number, ...shortParcelNumbersOf(number)]);
  for (const number of [record.number, ...parcelNumbers])
    for (const word of numberWordsOf(number)) yield indexKeyOf(register, "number", word);

  for (const { party } of record.entries) if (party && !isByName(party)) yield indexKeyOf(register, "key", party);

  for (const mention of mentions) {
    const values = mention.hashes.flatMap((hash) => textOf(hash) ?? []);
    if (mention.source === "field") yield* keysOfField(register, record, mention.role, values);
    else yield* keysOfParty(register, mention.role, values);
  }

  for (const step of history) yield* keysOfKindsAndDays(register, step, textOf);
}

function* keysOfParty(register: string, role: string, names: readonly string[]): Generator<string> {
  yield indexKeyOf(register, "role", role);
  for (const name of names)
    for (const word of withNameKeys(indexedWordsOf(name), name)) yield indexKeyOf(register, "name", word);
}

function* keysOfField(register: string, record: RecordState, field: string, values: string[]): Generator<string> {
  const isPrivate = isLocationField(field) && record.parcels.length === 0;
  const section = `${isPrivate ? "private" : "field"} ${field}` as const;

  for (const text of values.flatMap((value) => splitFieldValue(field, value))) {
    const words = indexedWordsOf(text);
    const mayBeName = words.length <= maxNameFieldWords && !isDay(text.slice(0, 10));
    for (const word of mayBeName ? withNameKeys(words, text) : words) yield indexKeyOf(register, section, word);
  }
}

const indexedWordsOf = (text: string): string[] => searchableWordsOf(text).slice(0, maxWordsPerValue);
const withNameKeys = (words: string[], text: string): string[] => [...words, ...nameKeysOf(text, parseName(text))];

/** A step is found by its name and the day of its registration, and by the kind and the day that it sets. */
function* keysOfKindsAndDays(register: string, step: HistoryStep, textOf: TextOf): Generator<string> {
  const { parsedStep, registeredStep } = step;
  const day = new Date(registeredStep.entered * 1000).toISOString();

  for (const kind of [parsedStep.name, textOf(findSetDigest(parsedStep, kindField))])
    if (kind) yield indexKeyOf(register, "kind", kind);
  for (const date of [day, textOf(findSetDigest(parsedStep, dayField))])
    if (date) yield indexKeyOf(register, "day", date.slice(0, 10));
}
