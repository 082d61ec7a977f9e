/** Notices a mistyped reference: the instrument that it names has nothing in common with the paper at the counter. */

import { AttestryError } from "@attestry/core";
import type { IndexLine } from "@attestry/core/client";
import { parcelRole } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { parseProtectedNames, protectedField } from "../fields/protected-field.ts";
import { readFieldValues } from "../records/field-values.ts";
import { mayBeSameParcel, mayBeSameParty } from "../records/instrument-effect.ts";
import { readIndexLines } from "../records/record-texts.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** A shielded text has no role, since the index keeps none for it. */
export type KnownLine = Pick<IndexLine, "name"> & { readonly role?: string };

/** The lines of an instrument as its clerk sees them. */
export async function readKnownLines(context: ReadContext, record: RecordState): Promise<KnownLine[]> {
  const lines = (await readIndexLines(context, record, ["entries", "names"])) ?? [];
  const shielded = parseProtectedNames((await readFieldValues(context, record))[protectedField]);
  return [...lines, ...shielded.map((name) => ({ name }))];
}

function isShared(first: KnownLine, second: KnownLine): boolean {
  const roles = [first.role, second.role].filter((role) => role !== undefined);
  if (roles.every((role) => role === parcelRole) && mayBeSameParcel(first.name, second.name)) return true;
  return !roles.includes(parcelRole) && mayBeSameParty(first.name, second.name);
}

/** @throws MALFORMED_REQUEST with the fault `unrelated` and the `numbers` that share neither a party nor a parcel */
export async function checkRelated(
  context: ReadContext,
  register: string,
  lines: readonly KnownLine[],
  refers: readonly string[] = [],
): Promise<void> {
  const numbers: string[] = [];
  for (const record of await context.reader.readRecords(register, [...new Set(refers)])) {
    const otherLines = await readKnownLines(context, record);
    if (!lines.some((line) => otherLines.some((other) => isShared(line, other)))) numbers.push(record.number);
  }
  if (numbers.length > 0)
    throw new AttestryError(
      "MALFORMED_REQUEST",
      `It shares neither a party nor a parcel with ${numbers.join(", ")}. Check the number, or say that it is right.`,
      { data: { fault: "unrelated", numbers } },
    );
}
