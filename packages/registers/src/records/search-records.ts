/** Searches records by number, parcel, place or holder. */
import { equalBytes } from "@attestry/core";
import { type Grants, type Hash, isGranted, type RecordState } from "@attestry/core/register";
import { holderNameFieldsOf, locationFieldsOf } from "../fields/place-fields.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** Searches in the parts that are granted. The caller still decides which of the records may be shown. */
export async function searchRecords(
  context: ReadContext,
  register: string,
  query: string,
  grants: Grants,
  limit: number,
): Promise<RecordState[]> {
  if (query === "") return [];
  const spellings = [...new Set([query, query.toUpperCase()])];
  const prefixMatches = await Promise.all(
    spellings.map((prefix) => context.reader.searchRecords(register, prefix, limit)),
  );
  const isNumber = (number: string): boolean => spellings.some((prefix) => number.startsWith(prefix));
  const matches: RecordState[] = prefixMatches
    .flatMap(({ knownItems }) => knownItems)
    .filter(({ number }) => isGranted(grants, "parcels") || isNumber(number));
  const locationHashesOf = (record: RecordState): Hash[] =>
    locationFieldsOf(record).flatMap(({ name, digest }) => (isGranted(grants, "field", name) ? digest : []));
  // A town's name, or its largest owner's, may be in many thousands of records, so the look-up is limited. The limit
  // has a margin, since some of those records may no longer contain the name.
  const maxValues = 4 * limit;
  if (["place", "address"].some((name) => isGranted(grants, "field", name)))
    matches.push(...(await findByValue(context, register, [query], locationHashesOf, { limit, maxValues })));
  if (isGranted(grants, "names")) matches.push(...(await findByHolder(context, register, query, limit, maxValues)));
  return [...new Map(matches.map((record) => [record.number, record])).values()].slice(0, limit);
}

/**
 * The records with a holder of that name, sorted by number.
 * @param maxValues the most stored copies of the name whose records are looked up; default: all
 */
export function findByHolder(
  context: ReadContext,
  register: string,
  name: string,
  limit: number,
  maxValues?: number,
): Promise<RecordState[]> {
  const nameHashesOf = (record: RecordState): Hash[] => [
    ...record.holders.map(({ party }) => party),
    ...holderNameFieldsOf(record).map(({ digest }) => digest), // the name of a party with a key is stored in a field
  ];
  return findByValue(context, register, rotationsOf(name), nameHashesOf, { limit, maxValues, withHolders: true });
}

/** "Ana María Díaz" is "Díaz, Ana María" in many registers: returns every rotation of the name's words. */
function rotationsOf(name: string): string[] {
  const words = name.split(/[\s,]+/).filter((word) => word !== "");
  if (words.length < 2 || words.length > 8) return [name];
  return words.map((_, index) => [...words.slice(index), ...words.slice(0, index)].join(" "));
}

interface ValueSearchOptions {
  readonly limit: number;
  readonly maxValues: number | undefined;
  /** Whether the value may be a holder, besides a field. */
  readonly withHolders?: boolean;
}

/**
 * Finds the records in which a hash from `hashesOf` stands for one of the texts, sorted by number. The indexes only
 * suggest candidates, which are checked and decrypted in order until there are enough.
 */
async function findByValue(
  context: ReadContext,
  register: string,
  texts: readonly string[],
  hashesOf: (record: RecordState) => Hash[],
  { limit, maxValues, withHolders = false }: ValueSearchOptions,
): Promise<RecordState[]> {
  const secrets = await context.loadSecrets();
  const keysOf = (text: string) => [secrets.nameSearchKeyOf(text), secrets.spacedSearchKeyOf(text)];
  const searchKeys = texts.flatMap(keysOf);
  const suggestion = await context.reader.findCandidates(register, searchKeys, maxValues, withHolders ? limit : 0);
  const { hashes } = suggestion;
  const numbers = [...suggestion.numbers.knownItems];
  const suggestedHashesOf = (record: RecordState): Hash[] => hashesOf(record).filter((hash) => hashes.has(hash));
  const isMatch = (value: string): boolean =>
    keysOf(value).some((valueKey) => searchKeys.some((queryKey) => equalBytes(queryKey, valueKey)));
  const matches: RecordState[] = [];
  while (numbers.length > 0 && matches.length < limit) {
    const records = await context.reader.readIntactRecords(register, numbers.splice(0, limit));
    const findOpening = await secrets.decryptAll(records.flatMap(suggestedHashesOf));
    const valuesOf = (record: RecordState): string[] =>
      suggestedHashesOf(record).flatMap((hash) => findOpening(hash)?.value ?? []);
    const matchingValues = new Set([...new Set(records.flatMap(valuesOf))].filter(isMatch));
    matches.push(...records.filter((record) => valuesOf(record).some((value) => matchingValues.has(value))));
  }
  return matches.slice(0, limit);
}
