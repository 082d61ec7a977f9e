/** The step that opens an imported record. */
import { type Change, type Hash, isByName, nameFieldOf, partiesIn, valuesIn } from "@attestry/core/register";

export const importStepName = "take-over";

/** The hashes of the values that an import with this change has stored, including the names of parties with keys. */
export function importedHashesOf(change: readonly Change[]): Hash[] {
  const hasStoredName = (party: Hash): boolean =>
    isByName(party) || change.some((operation) => operation.verb === "set" && operation.field === nameFieldOf(party));
  return [...partiesIn(change).filter(hasStoredName), ...valuesIn(change).map(({ digest }) => digest)];
}
