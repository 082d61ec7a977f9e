/** Searches records by number, parcel, place or holder. */
import { encodeHex } from "@attestry/core";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import { holdersNamesOf, placesOf } from "../fields/places.ts";
import type { ReadContext } from "../state/context.ts";

/** Searches in the parts that are granted. The caller still decides which of the records may be shown. */
export async function searchRecords(
  context: ReadContext,
  register: string,
  wanted: string,
  grants: Grants,
  limit: number,
): Promise<RecordState[]> {
  if (wanted === "") return [];
  const spellings = [...new Set([wanted, wanted.toUpperCase()])];
  const begun = await Promise.all(spellings.map((begins) => context.reader.searchRecords(register, begins, limit)));
  const isNumber = (number: string): boolean => spellings.some((begins) => number.startsWith(begins));
  const found = begun.flat().filter((number) => isGranted(grants, "parcels") || isNumber(number));
  const places = (record: RecordState): RecordState["fields"] =>
    placesOf(record).filter(({ name }) => isGranted(grants, "field", name));
  // A town's name, or its largest owner's, may be in many thousands of records, so the look-up is limited. The limit
  // has a margin, since some of those records may no longer contain the name.
  const mostValues = 4 * limit;
  if (["place", "address"].some((name) => isGranted(grants, "field", name))) {
    const digests = await context.reader.findSecrets((await context.secrets()).lookUpsOf(wanted), mostValues);
    found.push(...(await findByFields(context, register, digests, places)));
  }
  if (isGranted(grants, "names")) found.push(...(await findByHolder(context, register, wanted, limit, mostValues)));
  const numbers = [...new Set(found)].slice(0, limit);
  const records = new Map(
    (await context.reader.readRecords(register, numbers)).map((record) => [record.number, record]),
  );
  return numbers.flatMap((number) => records.get(number) ?? []);
}

/**
 * Numbers of the records with a holder of that name.
 * @param mostValues how many stored copies of the name are followed up; by default all
 */
export async function findByHolder(
  context: ReadContext,
  register: string,
  name: string,
  limit: number,
  mostValues?: number,
): Promise<string[]> {
  const secrets = await context.secrets();
  const lookUps = ordersOf(name).flatMap((one) => secrets.lookUpsOf(one));
  const digests = await context.reader.findSecrets(lookUps, mostValues);
  const keys = digests.map((party) => `party:${encodeHex(party)}`);
  const found = await Promise.all([
    context.reader.findRecords(register, keys, limit),
    findByFields(context, register, digests, holdersNamesOf), // the name of a party with a key is stored in a field
  ]);
  return [...new Set(found.flat())].sort().slice(0, limit);
}

/** "Ana María Díaz" is "Díaz, Ana María" in many registers: returns every rotation of the name's words. */
function ordersOf(name: string): string[] {
  const words = name.split(/[\s,]+/).filter((word) => word !== "");
  if (words.length < 2 || words.length > 8) return [name];
  return words.map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(" "));
}

/** Maximum candidate records that are checked against their current content. */
const mostSought = 2000;

async function findByFields(
  { reader }: ReadContext,
  register: string,
  digests: readonly Uint8Array[],
  fieldsOf: (record: RecordState) => RecordState["fields"],
): Promise<string[]> {
  if (digests.length === 0) return [];
  const wanted = new Set(digests.map(encodeHex));
  const numbers = await reader.findPlaces(register, digests);
  const records = await reader.readRecords(register, numbers.slice(0, mostSought));
  return records
    .filter((record) => fieldsOf(record).some(({ digest }) => wanted.has(digest)))
    .map(({ number }) => number);
}
