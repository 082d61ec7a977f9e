/**
 * The map proves absence for one exact spelling of a number, but people write P-42 for P-0042. So the server gives that
 * proof only if no record has the number apart from case, separators and leading zeros. Abbreviations are not compared.
 */
import { AttestryError } from "@attestry/core";
import type { RecordName } from "@attestry/core/map";
import { isGranted, type RecordState } from "@attestry/core/register";
import { isSameNumber } from "../fields/names/identifiers.ts";
import { matchParcel, shortParcelNumbersOf } from "../fields/names/parcel-numbers.ts";
import { numberWordsOf } from "../fields/search-words.ts";
import { exactRange, indexKeyOf, maxWordLength, prefixRange } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { findCandidates } from "./search-by-words.ts";

/**
 * Anyone may read the error, so call this only for a register whose record numbers are in the public log.
 * @throws CONFLICT_EXISTS; UNAVAILABLE_SERVER or UNAVAILABLE_MISMATCH if a record could have been missed
 */
export async function checkAbsence(context: ReadContext, name: RecordName): Promise<void> {
  const isCaughtUp = await context.searchIndex.catchUp();

  const namesake = await findNamesake(context, name);
  if (namesake !== undefined) {
    const how = isSameNumber(namesake.number, name.record) ? "has that number" : "has a parcel of that number";
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `The record ${namesake.number} in the register ${name.register} ${how}.`,
    );
  }

  if (!isCaughtUp || !(await context.searchIndex.checkComplete())) {
    const message =
      "The server is still indexing its records, so it cannot rule out another spelling. Try again later.";
    throw new AttestryError("UNAVAILABLE_SERVER", message);
  }
}

/** A parcel's number counts only if the public may see parcels. */
async function findNamesake(context: ReadContext, { register, record }: RecordName): Promise<RecordState | undefined> {
  const showsParcels = isGranted(context.ruleBook.current(register).rules.visibility.public, "parcels");
  const hasNumber = ({ number, parcels }: RecordState): boolean =>
    isSameNumber(number, record) ||
    (showsParcels && parcels.some((parcel) => matchParcel(parcel.number, record) !== undefined));

  const words = [record, ...shortParcelNumbersOf(record)].flatMap(numberWordsOf);
  const wordsWithoutZeros = new Set(words.map((word) => word.replaceAll("0", "")));
  const keys = [...wordsWithoutZeros].flatMap((word) => listKeysWithZeros(context, register, "", word));

  for await (const numbers of findCandidates(context, [keys.map(exactRange)])) {
    const namesake = (await context.reader.readRecords(register, numbers)).find(hasNumber);
    if (namesake !== undefined) return namesake;
  }
  return undefined;
}

/**
 * The index keys that consist of `start` and then `rest`, with any zeros before, in or after `rest`. Without separators
 * nobody can tell which zeros are padding: 2022003 may be 02-022-003 or 2-22-3.
 */
function listKeysWithZeros(context: ReadContext, register: string, start: string, rest: string): string[] {
  const key = indexKeyOf(register, "number", start);
  if (context.searchIndex.listKeys(prefixRange(key), 1, "ascending").length === 0) return [];
  if (start.length >= maxWordLength) return [key];

  const withZero = listKeysWithZeros(context, register, `${start}0`, rest);
  const [next = ""] = rest;
  if (next === "") return [key, ...withZero];
  return [...listKeysWithZeros(context, register, start + next, rest.slice(next.length)), ...withZero];
}
