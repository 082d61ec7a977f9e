/**
 * Erases names and values of a record on a lawful order. The log first records which hashes lose their values; then the
 * values are deleted. Every step can still be proven.
 */

import { AttestryError, encodeHex } from "@attestry/core";
import type { ErasureAnswer, ErasureRequest } from "@attestry/core/client";
import { isTypedField } from "@attestry/core/internal/register";
import {
  encodeErasure,
  type Hash,
  hashesIn,
  isNameField,
  isPublicRegister,
  partiesOf,
  type RecordState,
  type RegisterParty,
  valuesIn,
} from "@attestry/core/register";
import { requireComplete } from "@attestry/notary/internal/map";
import { parseProtectedNames, protectedField, toProtectedName } from "../fields/protected-field.ts";
import type { CheckedSecrets } from "../store/state/checked-secrets.ts";
import { importedHashesOf } from "../store/state/imported-step.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";

/** @param logAction called first; the erasure happens only after it resolves */
export type EraseValuesRequest = ErasureRequest & { readonly logAction: () => Promise<void> };

/**
 * @throws NOT_FOUND for an unknown record, or one without any of the values to erase; POLICY_FORBIDDEN for a name that
 * is shielded together with one that stays; as `RegisterContext.transact`
 */
export async function eraseValues(
  context: RegisterContext,
  register: string,
  number: string,
  request: EraseValuesRequest,
): Promise<ErasureAnswer> {
  const { rules } = context.ruleBook.current(register);
  const result = await context.transact(async (tx) => {
    const digests = await findDigestsToErase(tx, await tx.loadSecrets(), [register, number], request);
    // The custodian who erases may lack the right to read records, so neither error below tells an unknown record from
    // an unknown value.
    if (digests.length === 0 && !isPublicRegister(rules) && isDamaged(tx, register))
      throw new AttestryError("UNAVAILABLE_MISMATCH");
    if (digests.length === 0)
      throw new AttestryError(
        "NOT_FOUND",
        `The register has no record ${number}, or no such name or value of it, or that was already erased.`,
      );
    await request.logAction();
    const body = encodeErasure({ register, record: number, digests, order: request.order, time: tx.now() });
    const entryIndex = await tx.eraseValues(body);
    return { erased: digests.length, entryIndex };
  });
  await context.searchIndex.purgeErased();
  return result;
}

/**
 * Whether the register has a known mismatch. An erasure in a damaged record cannot be carried out, so it must fail with
 * UNAVAILABLE_MISMATCH. That error must not reveal which hidden record exists, so until the register is repaired every
 * erasure that finds nothing gets it.
 */
export function isDamaged({ issuer }: ReadContext, register: string): boolean {
  return issuer.notaryState.log.mismatches.has({ register });
}

/**
 * The hashes to erase, from the record's whole history: those of the requested fields and people, or all if the request
 * names none. This includes values that are missing although the log has no erasure for them, since a restore omits
 * values that were erased after the backup.
 */
async function findDigestsToErase(
  context: ReadContext,
  secrets: CheckedSecrets,
  [register, number]: readonly [string, string],
  { fields, holders }: ErasureRequest,
): Promise<Hash[]> {
  const erasesAll = fields === undefined && holders === undefined;
  const searchKeyOf = (name: string): string => encodeHex(secrets.nameSearchKeyOf(name));
  const requestedNameKeys = new Set(holders?.map(searchKeyOf));
  const { reader } = context;
  const steps = await reader.readSteps(register, number);
  const changes = steps.flatMap(({ parsedStep }) => parsedStep.change);
  // An overtaken application may have supplied a name that its rewritten step no longer has.
  const applications = await Array.fromAsync(steps, (step) => reader.readApplication(register, step.number));
  const allHashes = [...hashesIn(changes).union(new Set(applications.flatMap((one) => one?.supplied ?? [])))];
  const importedHashes = steps.flatMap(({ isImported, parsedStep }) =>
    isImported ? importedHashesOf(parsedStep.change) : [],
  );
  const records = await reader.readRecords(register, [number]);
  const lostHashes = await secrets.findLostValues(allHashes, records, importedHashes);
  const hashes = allHashes.filter((hash) => !lostHashes.has(hash));
  const findOpening = await secrets.decryptAll(hashes);
  const fieldOf = (hash: Hash): string | undefined => valuesIn(changes).find(({ digest }) => digest === hash)?.name;
  // A missing name cannot be compared with the requested names, so it counts as a match.
  const matchingHashes = [...lostHashes].filter((hash) => {
    const field = fieldOf(hash);
    const isName = field === undefined || isNameField(field) || field === protectedField;
    return erasesAll || (isName && requestedNameKeys.size > 0) || (field !== undefined && fields?.includes(field));
  });
  const protectedNameKeys = new Set(holders?.map(toProtectedName).map(searchKeyOf));
  function protectsRequestedNames(value: string): boolean {
    const keys = new Set(parseProtectedNames(value).map(searchKeyOf));
    if (keys.isDisjointFrom(protectedNameKeys)) return false;
    if (keys.isSubsetOf(protectedNameKeys)) return true;
    throw createShieldedTogetherError();
  }
  const sharedNameHashes: Hash[] = [];
  for (const hash of hashes) {
    const opening = findOpening(hash);
    if (opening === undefined) continue;
    // The name of a party with a key is stored once for all of their records.
    const isShared = opening.salt.length === 0;
    const isRequested =
      isShared || isNameField(opening.field)
        ? requestedNameKeys.has(searchKeyOf(opening.value))
        : fields?.includes(opening.field) ||
          (opening.field === protectedField && protectsRequestedNames(opening.value));
    if (erasesAll && isShared) sharedNameHashes.push(hash);
    else if (erasesAll || isRequested) matchingHashes.push(hash);
  }
  const mayBeInImage = matchingHashes.map(fieldOf).some((field) => field === undefined || isTypedField(field));
  const imageHashes = (mayBeInImage ? records.flatMap(findImageAccessHash) : []).filter(
    (hash) => lostHashes.has(hash) || (findOpening(hash)?.value ?? "withheld") !== "withheld",
  );
  const parties = await findPartiesOnlyInRecord(context, [register, number], sharedNameHashes);
  return [...new Set([...matchingHashes, ...imageHashes, ...parties])];
}

/** Without the value of `copy`, the public gets no image of an instrument until a clerk releases it again. */
function findImageAccessHash({ fields }: RecordState): Hash[] {
  const hasScan = fields.some(({ name }) => name === "counter-scan");
  return fields.flatMap(({ name, digest }) => (hasScan && name === "copy" ? digest : []));
}

/** One value holds all shielded names, and an erasure must not take more than its order names. */
function createShieldedTogetherError(): AttestryError {
  const message =
    'Nothing was erased: that name is shielded together with other names or values. Name those too, or also erase the field "protected" and have a clerk add them again, shielded, under Correct the index.';
  return new AttestryError("POLICY_FORBIDDEN", message);
}

/**
 * Those of these parties that have no right in another record, of any register. The index can show that a party has one,
 * but only the records themselves that it has none.
 * @throws UNAVAILABLE_MISMATCH if a record cannot be checked
 */
async function findPartiesOnlyInRecord(
  { reader, ruleBook }: ReadContext,
  [register, number]: readonly [string, string],
  parties: readonly RegisterParty[],
): Promise<RegisterParty[]> {
  const exclusiveParties = new Set<RegisterParty>();
  for (const party of parties) {
    const { knownItems } = await reader.findRecords(register, [`party:${party}`], 2);
    if (knownItems.every((record) => record === number)) exclusiveParties.add(party);
  }
  for (const searchedRegister of ruleBook.registers) {
    if (exclusiveParties.size === 0) break;
    const sharingRecords = await reader.filterRecords(
      searchedRegister,
      (record) =>
        (searchedRegister !== register || record.number !== number) &&
        !exclusiveParties.isDisjointFrom(partiesOf(record)),
    );
    for (const record of requireComplete(sharingRecords, createUncheckableError))
      for (const party of partiesOf(record)) exclusiveParties.delete(party);
  }
  return [...exclusiveParties];
}

function createUncheckableError(): AttestryError {
  const message =
    "Nothing was erased: a record is damaged, so the notary cannot tell whether it needs one of these names. Run attestry repair, or name the fields and holders to erase.";
  return new AttestryError("UNAVAILABLE_MISMATCH", message);
}
