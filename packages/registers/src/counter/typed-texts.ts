/** What can be shielded in an instrument: the lines of its index and its typed fields, in every version. */
import { isTypedField } from "@attestry/core/internal/register";
import { type Hash, partiesIn, type RecordState, valuesIn } from "@attestry/core/register";
import { toProtectedName } from "../fields/protected-field.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** A line of the index, or a version of a field. */
export interface TypedText {
  readonly digest: Hash;
  readonly text: string;
  /** The kind of line. */
  readonly role?: string;
  readonly field?: string;
}

/** Leaves out what is erased. @throws UNAVAILABLE_MISMATCH */
export async function listTypedTexts(context: ReadContext, record: RecordState): Promise<TypedText[]> {
  const steps = await context.reader.readSteps(record.register, record.number);
  const changes = steps.flatMap(({ parsedStep }) => parsedStep.change);
  const places = [
    ...changes.flatMap((change) =>
      partiesIn([change]).map((digest) => ({ digest, ...(change.verb === "add" && { role: change.kind }) })),
    ),
    ...valuesIn(changes).flatMap(({ name: field, digest }) => (isTypedField(field) ? { digest, field } : [])),
  ];
  const digests = places.map(({ digest }) => digest);
  const findOpening = await (await context.loadSecrets()).decryptAll(digests, undefined, [record]);
  return places.flatMap((place) => {
    const value = findOpening(place.digest)?.value;
    return value === undefined ? [] : { ...place, text: toProtectedName(value) };
  });
}
