/** Corrects the index of a recorded instrument. The paper is never altered. */

import { AttestryError, tidyText } from "@attestry/core";
import type { IndexCorrection } from "@attestry/core/client";
import {
  accessOfRecord,
  parseWrongReferences,
  referenceLinkKind,
  voidLinkKind,
} from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { evictUnlisted } from "../applications/stranger-applications.ts";
import { nameSeparator, parseProtectedNames, toProtectedName } from "../fields/protected-field.ts";
import { withoutCanceledLinks } from "../records/describe-record.ts";
import { readFieldValues } from "../records/field-values.ts";
import { requireRecord, type WriteLock } from "../store/state/register-context.ts";
import { checkRelated, readKnownLines } from "./check-related.ts";
import { readIndexedNames, registerCounterStep, type StepHeader } from "./counter-steps.ts";
import { type CounterContext, checkIndexInput, checkReferences, counterRefusalError } from "./record-instrument.ts";
import { checkBillable, settleFee } from "./settle-fee.ts";

/** Runs `apply` on the record under the write lock, with the header for its next step. @throws NOT_FOUND */
export async function changeRecord(
  { context, register, clerk }: CounterContext,
  number: string,
  apply: (tx: WriteLock, record: RecordState, header: StepHeader) => Promise<void>,
): Promise<void> {
  await evictUnlisted(context);
  await context.transact(async (tx) => {
    const record = await requireRecord(tx, register, number);
    await apply(tx, record, { register, record: number, version: record.version, clerk });
  });
}

/** @throws CONFLICT_EXISTS */
export function checkVersion(record: RecordState, version: number): void {
  if (record.version !== version)
    throw new AttestryError("CONFLICT_EXISTS", `${record.number} has changed meanwhile. Look at it again.`);
}

/** @throws MALFORMED_REQUEST without a reason, or if the register's rules are older than the step */
export function checkCorrection({ context, register }: CounterContext, stepName: string, note: string): void {
  if (context.ruleBook.current(register).rules.steps[stepName] === undefined)
    throw counterRefusalError(
      `The rules of "${register}" lack the change type "${stepName}". Ask an administrator to propose the template's new rules.`,
      "old_rules",
    );
  if (tidyText(note) === "") throw counterRefusalError("A correction needs a reason.", "reason");
}

/**
 * The wrong lines end, and stay in the history and in the search. The fee follows the corrected index.
 * @throws MALFORMED_REQUEST; CONFLICT_EXISTS if the record has changed
 */
export async function correctIndex(
  counter: CounterContext,
  number: string,
  correction: IndexCorrection,
): Promise<void> {
  const { register } = counter;
  const {
    version,
    note,
    ended: endedEntryIds = [],
    lines: indexLines = [],
    refers = [],
    wrongRefers: wrongReferenceNumbers = [],
    values = {},
    voidedBy,
  } = correction;
  await counter.protectedNames.checkNoneExposed(register, correction);
  return changeRecord(counter, number, async (tx, record, header) => {
    checkVersion(record, version);
    checkIndexInput(correction);
    if (tidyText(note) === "") throw counterRefusalError("A correction needs a reason.", "reason");
    const namedNumbers = voidedBy === undefined ? refers : [...refers, voidedBy];
    if ([endedEntryIds, indexLines, namedNumbers, wrongReferenceNumbers, Object.keys(values)].flat().length === 0)
      throw counterRefusalError("The correction changes nothing.", "unchanged");
    if (namedNumbers.includes(number)) throw counterRefusalError("An instrument cannot refer to itself.", "rejected");
    await checkReferences(tx, register, { ...correction, refers: namedNumbers });
    if (correction.refersMustMatch) {
      const entries = record.entries.filter(({ id }) => !endedEntryIds.includes(id));
      await checkRelated(tx, register, [...(await readKnownLines(tx, { ...record, entries })), ...indexLines], refers);
    }
    const links = withoutCanceledLinks(record, await tx.reader.readSteps(register, number));
    const isLinked = (referencedNumber: string, kind?: string): boolean =>
      links.some((link) => link.record === referencedNumber && (kind ?? link.kind) === link.kind);
    const unlinkedNumber = wrongReferenceNumbers.find((referencedNumber) => !isLinked(referencedNumber));
    if (unlinkedNumber !== undefined)
      throw counterRefusalError(`${number} does not refer to ${unlinkedNumber}.`, "not_referred");
    await checkBillable(tx, record, correction);
    const storedValues = await readFieldValues(tx, record);
    const previousWrongNumbers = parseWrongReferences(storedValues["counter-wrong"]);
    const wrongNumbers = [...new Set([...previousWrongNumbers, ...wrongReferenceNumbers])].filter(
      (referencedNumber) => !namedNumbers.includes(referencedNumber),
    );
    const wrongField = previousWrongNumbers.length + wrongNumbers.length > 0 && {
      "counter-wrong": JSON.stringify(wrongNumbers),
    };
    const newNames = indexLines.flatMap(({ name, isProtected }) => (isProtected ? toProtectedName(name) : []));
    // The rules let no one step do both. If the second fails, too much is hidden, and not too little.
    if (newNames.length > 0) {
      const names = new Set([...parseProtectedNames(storedValues["protected"]), ...newNames]);
      const fieldValues = {
        protected: [...names].join(nameSeparator),
        copy: storedValues["counter-scan"] && "withheld",
      };
      await registerCounterStep(tx, { ...header, name: "shield", fieldValues });
    }
    const addedReferences = refers.filter((referencedNumber) => !isLinked(referencedNumber, referenceLinkKind));
    const isRestricted = accessOfRecord(counter.profile, { ...storedValues, ...values }) === "entitled";
    const showsNames = !isRestricted && accessOfRecord(counter.profile, storedValues) === "entitled";
    await registerCounterStep(tx, {
      ...header,
      version: newNames.length > 0 ? version + 1 : version,
      name: "correct-index",
      endedEntryIds,
      indexLines,
      referencedRecords: addedReferences,
      voidedBy: voidedBy !== undefined && isLinked(voidedBy, voidLinkKind) ? undefined : voidedBy,
      isRestricted,
      alertedNames: showsNames ? await readIndexedNames(tx, record) : [],
      fieldValues: { ...values, ...wrongField, note },
    });
    await settleFee(tx, counter, number, correction);
  });
}
