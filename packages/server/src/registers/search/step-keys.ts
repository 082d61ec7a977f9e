/**
 * Finds the keys under which steps are indexed. A record's newest step gets the words of the record's whole history, so
 * one entry has all that a search may combine.
 */
import { isByName, type RecordState, recordsOf } from "@attestry/core/register";
import { isPlaceField } from "../fields/places.ts";
import { numberWordsOf, searchableWordsOf } from "../fields/words.ts";
import { keyOf, linkKey, paperKey, timeKey, valueKey } from "../index/keys.ts";
import { encodeEntries, type Item } from "../index/segment.ts";
import { dayField, kindField, listMentions, type Mention, setBy } from "../records/mentions.ts";
import type { Secrets } from "../secrets/secrets.ts";
import { orNone } from "../state/follower.ts";
import { type HistoryStep, parseHistoryStep } from "../state/history.ts";
import { readItems } from "../store/item-kinds.ts";
import { readHistories } from "../store/steps.ts";
import type { RegisterStore } from "../store.ts";

/** The most words of one value that are indexed. */
const mostWords = 500;

type Add = (key: string, entry: number) => void;
/** @param field if given, only a value that was stored for this field counts: a step can put any hash anywhere */
type TextOf = (hash: string | undefined, field?: string) => string | undefined;

interface Changed {
  readonly record: RecordState;
  /** Up to its last step among those that are being indexed. */
  readonly history: readonly HistoryStep[];
  readonly mentions: readonly Mention[];
}

/** Collects keys, each with the entries that have it. */
export function createItems(): { readonly add: Add; sorted(): Item[] } {
  const entries = new Map<string, number[]>();
  return {
    add(key, entry) {
      const known = entries.get(key);
      if (known === undefined) entries.set(key, [entry]);
      else if (known.at(-1) !== entry) known.push(entry);
    },
    sorted: () =>
      [...entries.keys()].sort().map((key) => [key, encodeEntries(entries.get(key)?.sort((a, b) => a - b) ?? [])]),
  };
}

/** The records are read unchecked. A damaged one lacks keys until the repair, which has the index built again. */
export async function addKeys(
  store: RegisterStore,
  secrets: Secrets,
  steps: readonly HistoryStep[],
  add: Add,
): Promise<void> {
  for (const [register, own] of Map.groupBy(steps, ({ parsed }) => parsed.register)) {
    const changed = await readChanged(store, register, own);
    const hashes = changed.flatMap(({ mentions }) => mentions.flatMap((one) => one.hashes));
    hashes.push(...own.flatMap(({ parsed }) => setBy(parsed, kindField) ?? []));
    const opened = await secrets.open(hashes.filter((hash) => /^[0-9a-f]{64}$/.test(hash)));
    const textsFor =
      (entry: number): TextOf =>
      (hash, field) => {
        const [opening] = hash === undefined ? [] : orNone(() => [opened(hash)]);
        if (hash === undefined || opening === undefined || (field ?? opening.field) !== opening.field) return undefined;
        add(valueKey(hash), entry);
        return opening.value;
      };
    for (const step of own) for (const key of keysOfStep(step, textsFor(step.entry))) add(key, step.entry);
    for (const one of changed) {
      const last = one.history.at(-1) as HistoryStep;
      for (const key of orNone(() => [...keysOfRecord(register, one, textsFor(last.entry))])) add(key, last.entry);
      // A step that touches several records may still be the newest of another.
      for (const { entry, parsed } of one.history.slice(0, -1))
        if (recordsOf(parsed).length === 1) add(keyOf(register, "past"), entry);
    }
  }
}

async function readChanged(store: RegisterStore, register: string, steps: readonly HistoryStep[]): Promise<Changed[]> {
  const newest = new Map(steps.flatMap((step) => recordsOf(step.parsed).map((number) => [number, step] as const)));
  const records = [...(await readItems(store, "record", register, [...newest.keys()])).values()];
  const older = records.flatMap(({ number, version }) => (version === 1 ? [] : number));
  const histories = await readHistories(store, register, older);
  return records.flatMap((record) => {
    const last = newest.get(record.number) as HistoryStep;
    const before = (histories.get(record.number) ?? []).filter(({ entry }) => entry < last.entry);
    const history = [...before.flatMap((step) => orNone(() => [parseHistoryStep(step)])), last];
    return orNone(() => [{ record, history, mentions: listMentions(record, history) }]);
  });
}

function* keysOfStep({ parsed, registered }: HistoryStep, textOf: TextOf): Generator<string> {
  const { register, name, instruments, change } = parsed;
  yield timeKey(register, { time: registered.entered, name, kind: textOf(setBy(parsed, kindField), kindField) });
  yield* instruments.map((hash) => paperKey(register, hash));
  // A link names a record of the step's own register, or `REGISTER/NUMBER`. Numbers may have slashes too.
  for (const one of change)
    if (one.verb === "link" && one.record !== undefined) yield* [one.record, `${register}/${one.record}`].map(linkKey);
}

function* keysOfRecord(register: string, { record, history, mentions }: Changed, textOf: TextOf): Generator<string> {
  yield keyOf(register, "state", record.state);
  for (const { number } of [record, ...record.parcels])
    for (const word of numberWordsOf(number)) yield keyOf(register, "number", word);
  for (const { party } of record.entries) if (party && !isByName(party)) yield keyOf(register, "key", party);
  for (const { of, role, hashes } of mentions) {
    const isPrivate = isPlaceField(role) && record.parcels.length === 0;
    const part = of === "field" ? (`${isPrivate ? "private" : "field"} ${role}` as const) : "name";
    if (of !== "field") yield keyOf(register, "role", role);
    for (const hash of hashes)
      for (const word of searchableWordsOf(textOf(hash) ?? "").slice(0, mostWords)) yield keyOf(register, part, word);
  }
  for (const { parsed, registered } of history) {
    const day = new Date(registered.entered * 1000).toISOString();
    for (const kind of [parsed.name, textOf(setBy(parsed, kindField))]) if (kind) yield keyOf(register, "kind", kind);
    for (const one of [day, textOf(setBy(parsed, dayField))]) if (one) yield keyOf(register, "day", one.slice(0, 10));
  }
}
