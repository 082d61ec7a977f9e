/**
 * Identification replaces a person or bank that is known only by name with their key, in all their titles and charges.
 * Each record gets an application of its own, since a ledger and an extract check every step by itself. These
 * applications are found, lodged and approved as a set.
 */

import type { NamedParty, UnidentifiedParties } from "@attestry/core/client";
import { isCorrectionName, isSameSet } from "@attestry/core/internal/register";
import { isByName, partiesOf, type RecordState, type Rules } from "@attestry/core/register";
import { compareNames, type Name, parseName } from "../fields/names/compare-names.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { isExaminer } from "../records/audience/viewer-grants.ts";
import { decryptRecordTexts } from "../records/record-texts.ts";
import { searchByWords } from "../records/search-by-words.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import { withCachedSecrets } from "../store/state/cached-secrets.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { allSignersOf } from "./approvals.ts";

/** The most parties in one answer, not counting those on records with a pending application. */
const maxParties = 1000;

/**
 * Finds the parties without a key whose names match `name`. People decide which of them are the same
 * person.
 * @param hasLostKey finds the parties with a key instead, to help somebody who has lost their key
 */
export async function findUnidentified(
  context: ReadContext,
  rules: Rules,
  name: string,
  hasLostKey: boolean,
): Promise<UnidentifiedParties> {
  const { register } = rules;
  const isComplete = await context.searchIndex.catchUp();
  const parties: NamedParty[] = [];
  const search = { register, text: name, viewer: anonymousViewer, grants: ["names"], fields: [] };
  for await (const hits of searchByWords(withCachedSecrets(context), search, Number.POSITIVE_INFINITY)) {
    if (parties.filter(({ pending }) => pending === undefined).length >= maxParties) return { parties, more: true };
    for (const record of hits.map((hit) => hit.record).filter(({ state }) => rules.held.includes(state)))
      parties.push(
        ...(await findPartiesInRecord(context, record, parseName(name), hasLostKey).catch(skipMismatch([]))),
      );
  }
  return { parties, ...(!isComplete && { incomplete: true }) };
}

async function findPartiesInRecord(
  context: ReadContext,
  record: RecordState,
  typedName: Name,
  hasLostKey: boolean,
): Promise<NamedParty[]> {
  const { register, number, holders, entries } = record;
  const [{ names, fieldValues }, [pendingApplication]] = await Promise.all([
    decryptRecordTexts(context, [record], ["all"]).then((textsOf) => textsOf(record)),
    context.reader.listWaiting(register, [number]),
  ]);
  return [...partiesOf(record)]
    .filter((party) => isByName(party) !== hasLostKey)
    .flatMap((party) => {
      const name = names.get(party) ?? "";
      const match = compareNames(typedName, parseName(name));
      if (match === undefined) return [];
      return {
        record: number,
        party,
        name,
        sameName: match === "exact",
        holder: holders.some((holder) => holder.party === party),
        entries: entries.filter((entry) => entry.party === party).map(({ kind }) => kind),
        ...(fieldValues[0] !== undefined && { place: fieldValues[0] }),
        ...(pendingApplication !== undefined && { pending: pendingApplication.number }),
      };
    });
}

/**
 * Whether two applications belong to one identification, or to the corrections of one import. An examiner must have
 * signed both parts of an identification, or the applicant could slip somebody else's title into the set.
 */
export function isInSameSet(rules: Rules, first: RegisterApplication, other: RegisterApplication): boolean {
  if (first.number === other.number) return true;
  if (!isSameSet(rules, first.step, other.step)) return false;
  // Only the notary writes a correction.
  if (isCorrectionName(first.step.name)) return true;

  const commonSigners = new Set(allSignersOf(first)).intersection(new Set(allSignersOf(other)));
  commonSigners.delete(first.step.applicant);
  return isExaminer(rules, { parties: [...commonSigners] }, first.step);
}
