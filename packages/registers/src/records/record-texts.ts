/** The names and values by which people recognize a record, as far as the viewer may see them. */

import type { FoundRecord } from "@attestry/core/client";
import { removedValue } from "@attestry/core/internal/register";
import {
  type Grants,
  isGranted,
  partiesOf,
  partyOf,
  type RecordState,
  type RegisterParty,
} from "@attestry/core/register";
import { isFieldGranted } from "../fields/place-fields.ts";
import { holdsName, nameHashesOf, searchableFieldsOf } from "../fields/search-words.ts";
import { importedHashesOf } from "../store/state/imported-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { readRelatedSteps } from "./related-steps.ts";

export interface RecordTexts {
  readonly names: ReadonlyMap<RegisterParty, string>;
  /** The values of the searchable fields: the land's address, or a person's name, parents and details of birth. */
  readonly fieldValues: readonly string[];
}

/**
 * Decrypts only what is granted.
 * @param isShown narrows the hashes whose values are returned
 * @throws UNAVAILABLE_MISMATCH
 */
export async function decryptRecordTexts(
  context: ReadContext,
  records: readonly RecordState[],
  grants: Grants,
  isShown: (hash: string) => boolean = () => true,
): Promise<(record: RecordState) => RecordTexts> {
  const grantedPartiesOf = (record: RecordState): RegisterParty[] =>
    isGranted(grants, "names") ? [...partiesOf(record)] : [];
  const grantedDigestsOf = (record: RecordState): string[] =>
    searchableFieldsOf(record).flatMap(({ name, digest }) => (isFieldGranted(record, name, grants) ? digest : []));
  const hashes = records.flatMap((record) => [
    ...grantedDigestsOf(record),
    ...grantedPartiesOf(record).flatMap((party) => nameHashesOf(record, party)),
  ]);
  if (hashes.length === 0) return () => ({ names: new Map(), fieldValues: [] });
  const findOpening = await (await context.loadSecrets()).decryptAll(hashes, undefined, records);
  // A step can put the hash of a private value anywhere, so access depends on the field name that is stored with the
  // value.
  const readValues = (selectedHashes: readonly string[], isAllowed: (field: string) => boolean): string[] =>
    selectedHashes
      .filter(isShown)
      .flatMap((hash) => findOpening(hash) ?? [])
      .flatMap(({ field, value }) => (isAllowed(field) && value !== removedValue ? value : []));
  return (record) => ({
    names: new Map(
      grantedPartiesOf(record).flatMap((party) =>
        readValues(nameHashesOf(record, party), holdsName)
          .slice(0, 1)
          .map((name) => [party, name] as const),
      ),
    ),
    fieldValues: readValues(grantedDigestsOf(record), (field) => isFieldGranted(record, field, grants)),
  });
}

/**
 * The names that may be shown for a record's parties. Anybody can copy a party or a hash from another record into a
 * step, so a name counts only if it was given for this record or a predecessor: imported, sent with an application, or
 * that of a key which has signed one of the steps.
 * @param viewerParties the reader's keys, whose names they may always see
 * @throws UNAVAILABLE_MISMATCH
 */
export async function decryptSuppliedNames(
  context: ReadContext,
  record: RecordState,
  viewerParties: readonly RegisterParty[],
): Promise<ReadonlyMap<RegisterParty, string>> {
  const { reader } = context;
  const steps = await readRelatedSteps(reader, record);
  const hashes = await Promise.all(
    steps.map(async ({ number, isImported, parsedStep, registeredStep }) => {
      if (isImported) return importedHashesOf(parsedStep.change);
      const { supplied = [] } = (await reader.readApplication(record.register, number)) ?? {};
      return [...supplied, ...registeredStep.approvals.map(({ key }) => partyOf(key))];
    }),
  );
  const allowedHashes = new Set([...viewerParties, ...hashes.flat()]);
  return (await decryptRecordTexts(context, [record], ["names"], (hash) => allowedHashes.has(hash)))(record).names;
}

/** The record's entries whose names the grants show, as lines of a recorder's index. */
export async function readIndexLines(
  context: ReadContext,
  record: RecordState,
  grants: Grants,
): Promise<FoundRecord["lines"]> {
  if (!isGranted(grants, "entries")) return undefined;
  const { names } = (await decryptRecordTexts(context, [record], grants))(record);
  return record.entries.flatMap(({ kind: role, party }) => {
    const name = party && names.get(party);
    return name ? { role, name } : [];
  });
}
