/** Finds records by informal input: a surname, part of an address, a number without its dashes, a date in any order. */
import { type Grants, isGranted, type Party, partiesOf, type RecordState } from "@attestry/core/register";
import { compact, hasWords, isLetters, readingsOf, searchableWordsOf } from "../fields/words.ts";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";
import type { Term } from "../state/word-keys.ts";
import { type Depth, depths } from "../state/word-table.ts";
import { openTexts } from "./texts.ts";

/** The number of candidate records that are checked in one batch. */
const batchLength = 50;

/**
 * Yields, in batches, the records whose granted parts have the text's words: first whole-word matches, then prefix
 * matches. It searches what the index has, so call `WordIndex.catchUp` first.
 * @param most the maximum number of candidates to check
 */
export async function* searchByWords(
  context: ReadContext,
  register: string,
  text: string,
  grants: Grants,
  most: number,
): AsyncGenerator<RecordState[]> {
  const readings = readingsOf(text);
  const isNumber = ({ number }: { readonly number: string }): boolean => compact(number) === compact(text);
  const check = async (records: readonly RecordState[]): Promise<RecordState[]> => {
    const textsOf = await openTexts(context, records, grants);
    return records.filter((record) => {
      const { names, fields } = textsOf(record);
      const words = [...names.values(), ...fields].flatMap(searchableWordsOf);
      const hasNumber = isNumber(record) || (isGranted(grants, "parcels") && record.parcels.some(isNumber));
      return hasNumber || readings.some((typed) => hasWords(words, typed));
    });
  };
  const checkEach = async (records: readonly RecordState[]): Promise<RecordState[]> =>
    (await Promise.all(records.map((record) => check([record]).catch(skipMismatch([]))))).flat();
  const candidates = listCandidates(context, register, text, depthOf(grants)).take(most);
  for (let numbers = nextBatch(candidates); numbers.length > 0; numbers = nextBatch(candidates)) {
    const records = await context.reader.readIntact(register, numbers);
    // One damaged name must not hide the other records.
    yield (await check(records).catch(skipMismatch(undefined))) ?? (await checkEach(records));
  }
}

function nextBatch(candidates: Iterator<string>): string[] {
  return Iterator.from({ next: () => candidates.next() }).take(batchLength).toArray(); // biome-ignore format: one line
}

function depthOf(grants: Grants): Depth {
  if (isGranted(grants, "names") || isGranted(grants, "field")) return depths.values;
  return ["place", "address"].some((name) => isGranted(grants, "field", name)) ? depths.places : depths.numbers;
}

function* listCandidates({ words }: ReadContext, register: string, text: string, depth: Depth): Generator<string> {
  const seen = new Set<string>();
  const readings = depth === depths.numbers ? [] : readingsOf(text);
  const withLongWord = readings.filter((typed) => typed.some((word) => isLetters(word) && !isShort(word)));
  const searches: (readonly [readonly Term[], Depth])[] = [
    [/\d/.test(text) ? [{ text: compact(text) }] : [], depths.numbers],
    ...readings.map((typed) => [termsOf(typed, isShort), depth] as const),
    ...withLongWord.map((typed) => [termsOf(typed, isLetters), depth] as const),
  ];
  for (const search of searches)
    for (const number of words.find(register, ...search)) if (seen.size < seen.add(number).size) yield number;
}

/** A word of one or two letters may be an initial. */
const isShort = (word: string): boolean => isLetters(word) && word.length <= 2;

/** The terms to look up in the index. If only short words were typed, the longest of them must match as a whole. */
function termsOf(typed: readonly string[], isBeginning: (word: string) => boolean): Term[] {
  const [whole] = typed.every(isShort) ? typed.toSorted((a, b) => b.length - a.length) : [];
  return [...new Set(typed)].map((text) => ({ text, isBeginning: text !== whole && isBeginning(text) }));
}

/**
 * The records in which these keys have a share or an entry, sorted by number. While `isComplete` is false, the index is
 * still being built, and records in which they have only an entry may be missing.
 */
export async function findRecordsOf(
  { reader, words }: ReadContext,
  register: string,
  parties: readonly Party[],
  limit: number,
): Promise<{ readonly records: RecordState[]; readonly isComplete: boolean }> {
  const isComplete = await words.catchUp(register);
  const { atLeast: held } = await reader.findRecords(
    register,
    parties.map((party) => `party:${party}`),
    limit,
  );
  const entered = parties.flatMap((text) => [...words.find(register, [{ text }], depths.values)]);
  const candidates = [...new Set([...held, ...entered])].sort().slice(0, limit);
  const records = await reader.readIntact(register, candidates);
  return { records: records.filter((record) => parties.some((party) => partiesOf(record).has(party))), isComplete };
}
