/** Searches records by number, parcel, place or holder. */
import { encodeHex, tidyText } from "@attestry/core";
import type { FoundRecord } from "@attestry/core/client";
import type { RecordState } from "@attestry/core/register";
import { holdersNamesOf, placesOf } from "../fields/places.ts";
import type { ReadContext } from "../state/context.ts";

/** Maximum records per search. */
const mostFound = 50;

/** @param withNames whether the reader may look for holders, too @throws NOT_FOUND */
export async function searchRecords(
  context: ReadContext,
  register: string,
  text: string,
  withNames: boolean,
): Promise<FoundRecord[]> {
  context.rules.current(register); // there is such a register
  const wanted = tidyText(text);
  if (wanted === "") return [];
  const spellings = new Set([wanted, wanted.toUpperCase()]);
  const begun = [...spellings].map((begins) => context.reader.searchRecords(register, begins, mostFound));
  const found = (await Promise.all(begun)).flat();
  found.push(...(await findByPlace(context, register, wanted)));
  if (withNames) found.push(...(await findByHolder(context, register, wanted, mostFound)));
  const numbers = [...new Set(found)].slice(0, mostFound);
  const records = new Map(
    (await context.reader.readRecords(register, numbers)).map((record) => [record.number, record]),
  );
  return numbers.flatMap((number) => {
    const record = records.get(number);
    return record === undefined ? [] : [{ number, state: record.state, parcels: record.parcels }];
  });
}

/** Numbers of the land records at that place. */
async function findByPlace(context: ReadContext, register: string, place: string): Promise<string[]> {
  const digests = await context.reader.findSecrets((await context.secrets()).lookUpsOf(place));
  return findByFields(context, register, digests, placesOf);
}

/** Numbers of the records with a holder of that name. */
export async function findByHolder(
  context: ReadContext,
  register: string,
  name: string,
  limit: number,
): Promise<string[]> {
  const secrets = await context.secrets();
  const digests = await context.reader.findSecrets(ordersOf(name).flatMap((one) => secrets.lookUpsOf(one)));
  const keys = digests.map((party) => `party:${encodeHex(party)}`);
  const found = await Promise.all([
    context.reader.findRecords(register, keys, limit),
    findByFields(context, register, digests, holdersNamesOf), // who is known by a key has their name in a field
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
