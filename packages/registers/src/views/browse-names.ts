/**
 * Lists the names around one in the alphabet, as a page of an index book does. The index only suggests: each name is
 * taken from a record, as the viewer may see it.
 */

import { tidyText } from "@attestry/core";
import type { NameList, NameListQuery } from "@attestry/core/client";
import type { RecordState } from "@attestry/core/register";
import { parseName } from "../fields/names/compare-names.ts";
import { filingMark, filingsOf } from "../fields/names/name-keys.ts";
import { isLocationField } from "../fields/place-fields.ts";
import type { Shown } from "../model/viewer.ts";
import { findCandidates, readSearchedMentions } from "../records/search-by-words.ts";
import { searchablePartsOf } from "../records/search-conditions.ts";
import { exactRange, type IndexSection, indexKeyOf } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { RegisterView } from "./register-view.ts";
import { createRecordSearch } from "./search-register.ts";

/** The places in the alphabet that are listed on each side. Spellings that differ only in punctuation share one. */
const placesPerSide = 8;
/** The most keys of one side that are looked at, and the most records of one key. */
const maxKeys = 200;
const maxRecordsPerKey = 20;

/** Lists nothing for a viewer who may not know of every record. */
export async function browseNames(
  context: ReadContext,
  view: RegisterView,
  { from }: NameListQuery,
): Promise<Shown<NameList>> {
  const { searchIndex, reader } = context;
  const allFields = await createRecordSearch(context, view, "");
  const search = { ...allFields, fields: allFields.fields.filter((field) => !isLocationField(field)) };
  const { register } = search;
  const parts = view.seesInAllRecords(["record"]) ? searchablePartsOf(search) : [];
  const isComplete = parts.length === 0 || (await searchIndex.catchUp());
  const keyIn = (part: IndexSection, word: string): string => indexKeyOf(register, part, word);

  const readVisibleMentions = (record: RecordState) =>
    view.describeRecord(record, ({ grants }) => readSearchedMentions(context, record, { ...search, grants }));

  async function readHeadings(word: string): Promise<string[]> {
    const headings = new Set<string>();
    for await (const numbers of findCandidates(context, [parts.map((part) => exactRange(keyIn(part, word)))])) {
      for (const record of await reader.readIntactRecords(register, numbers.slice(0, maxRecordsPerKey)))
        for (const { text } of (await readVisibleMentions(record).catch(skipMismatch(undefined))) ?? [])
          for (const { key, heading } of filingsOf(text, parseName(text)))
            if (keyIn("name", key) === keyIn("name", word)) headings.add(heading);
      break;
    }
    return [...headings].sort();
  }

  async function listSide(start: string, direction: "ascending" | "descending"): Promise<string[]> {
    const isAscending = direction === "ascending";
    const [first, last] = isAscending ? [start, `${filingMark}\uffff`] : [filingMark, start];
    const words = parts.flatMap((part) =>
      searchIndex
        .listKeys([keyIn(part, first), keyIn(part, last)], maxKeys, direction)
        .filter((key) => isAscending || key !== keyIn(part, start))
        .map((key) => key.slice(keyIn(part, "").length)),
    );
    const sortedWords = [...new Set(words)].sort();
    const places: string[][] = [];
    for (const word of (isAscending ? sortedWords : sortedWords.toReversed()).slice(0, maxKeys)) {
      const headings = await readHeadings(word);
      if (headings.length > 0 && places.push(headings) === placesPerSide) break;
    }
    return (isAscending ? places : places.toReversed()).flat();
  }

  const text = tidyText(from);
  const start = filingsOf(text, parseName(text)).at(-1)?.key ?? filingMark;
  const list = {
    before: await listSide(start, "descending"),
    after: await listSide(start, "ascending"),
    ...(!isComplete && { incomplete: true }),
  };
  return view.describeAllRecords([], async () => list);
}
