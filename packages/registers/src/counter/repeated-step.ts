/** Tells a repeated request from another one with the same key, by the step that the first has registered. */

import { AttestryError, tidyText } from "@attestry/core";
import { hashesIn } from "@attestry/core/register";
import { parseProtectedNames, toProtectedName } from "../fields/protected-field.ts";
import { readFieldValues } from "../records/field-values.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { CounterStep } from "./counter-steps.ts";
import { findScanOwner, listReservedNumbers } from "./instrument-numbers.ts";

export type FirstStep = Pick<CounterStep, "name" | "fieldValues" | "indexLines" | "referencedRecords" | "isRestricted">;

/** These follow from the clock, the account, the fees and the notary's version, and not from the request. */
const derivedFields: readonly string[] = ["recorded", "clerk", "fee", "counter-bill", "copy"];

/** What a step says, as a label and a value. The value is undefined if it was erased. */
type Detail = readonly [label: string, value: string | undefined];

/**
 * The record that an earlier request with the same key and details has opened, unless that recording is canceled. With
 * other details, a scan that has been replaced is a new instrument.
 * @throws CONFLICT_EXISTS if the key is taken, with other details
 */
export async function findRepeatedNumber(
  context: ReadContext,
  register: string,
  idempotencyKey: string,
  step: FirstStep,
): Promise<string | undefined> {
  const numbers = await listReservedNumbers(context, register, idempotencyKey);
  const owner = step.name === "reject" ? numbers[0] : await findScanOwner(context, register, idempotencyKey);
  if (owner !== undefined) {
    await checkRepeated(context, register, owner, step);
    return owner;
  }

  for (const number of numbers) {
    const isCanceled = findRecordCancellation(await context.reader.readSteps(register, number)) !== undefined;
    if (!isCanceled && (await hasSameDetails(context, register, number, step))) return number;
  }
  return undefined;
}

/** @throws CONFLICT_EXISTS unless the record was opened with the same details */
export async function checkRepeated(
  context: ReadContext,
  register: string,
  number: string,
  step: FirstStep,
): Promise<void> {
  if (await hasSameDetails(context, register, number, step)) return;
  const message = `This is ${number} already, with other details, and nothing was changed. Correct or shield ${number}.`;
  throw new AttestryError("CONFLICT_EXISTS", message, { data: { fault: "other_details", numbers: [number] } });
}

async function hasSameDetails(
  context: ReadContext,
  register: string,
  number: string,
  step: FirstStep,
): Promise<boolean> {
  const { reader } = context;
  const record = await reader.readRecord(register, number);
  const [first] = await reader.readSteps(register, number);
  if (record === undefined || first === undefined) throw new AttestryError("UNAVAILABLE_MISMATCH");
  const { change } = first.parsedStep;
  const findOpening = await (await context.loadSecrets()).decryptAll(hashesIn(change), undefined, [record]);
  const registered = change.flatMap((operation): Detail[] => {
    if (operation.verb === "link") return [["link", operation.record]];
    if (operation.verb === "add")
      return [[`line ${operation.kind}`, operation.party ? findOpening(operation.party)?.value : ""]];
    if (operation.verb !== "set" || derivedFields.includes(operation.field ?? "")) return [];
    return [[`field ${operation.field}`, operation.digest && findOpening(operation.digest)?.value]];
  });
  const { protected: protectedValue, copy } = await readFieldValues(context, record);
  const shieldedNames = parseProtectedNames(protectedValue);
  const wasShielded = (value = ""): boolean =>
    shieldedNames.some((name) => name.toLowerCase() === toProtectedName(value).toLowerCase());
  const requested = detailsOf(step);
  const takeMatch = ([label, value]: Detail): boolean => {
    const position = requested.findIndex(
      ([otherLabel, other]) => label === otherLabel && (value === undefined ? wasShielded(other) : value === other),
    );
    return position >= 0 && requested.splice(position, 1).length > 0;
  };
  const isExposed = step.fieldValues["copy"] === "withheld" && copy !== "withheld" && record.version === 1;
  return !isExposed && registered.every(takeMatch) && requested.length === 0;
}

function detailsOf({ fieldValues, indexLines = [], referencedRecords = [] }: FirstStep): Detail[] {
  return [
    ...indexLines.map(({ role, name, isProtected }): Detail => [`line ${role}`, isProtected ? "" : tidyText(name)]),
    ...[...new Set(referencedRecords)].map((number): Detail => ["link", number]),
    ...Object.entries(fieldValues).flatMap(([field, value]): Detail[] =>
      value === undefined || derivedFields.includes(field) ? [] : [[`field ${field}`, tidyText(value)]],
    ),
  ];
}
