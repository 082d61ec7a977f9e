/**
 * Finds which of a title's owners has a given name. An official who acts for people without a key needs this to match a
 * signature on paper to an owner. It only confirms a name that the official types, and reveals no other name.
 */
import { AttestryError } from "@attestry/core";
import { isGranted, type RegisterParty, representingOffices } from "@attestry/core/register";
import { wordsOf } from "../fields/search-words.ts";
import { holdsOffice } from "../records/audience/viewer-grants.ts";
import { decryptSuppliedNames } from "../records/record-texts.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { RegisterView } from "./register-view.ts";

/**
 * Returns the holders whose names contain the typed words. Whole words must match, at least two of them unless the name
 * has only one, so that a name cannot be guessed piece by piece.
 * @throws POLICY_FORBIDDEN, NOT_FOUND
 */
export async function findNamedHolders(
  context: ReadContext,
  view: RegisterView,
  number: string,
  name: string,
): Promise<RegisterParty[]> {
  const { rules, viewer, grants } = view;
  const isRepresentative = representingOffices(rules).some((office) => holdsOffice(rules, viewer, office));
  if (!isGranted(grants, "names") && !(isRepresentative && isGranted(grants, "holders")))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "Only registrars, and officials who act for people without a key, can find a holder by name.",
    );
  const record = await view.requireVisibleRecord(number);
  const names = await decryptSuppliedNames(context, record, []);
  const typedWords = new Set(wordsOf(name));
  return [...new Set(record.holders.map(({ party }) => party))].filter((party) => {
    const words = new Set(wordsOf(names.get(party) ?? ""));
    return words.size > 0 && typedWords.size >= Math.min(2, words.size) && typedWords.isSubsetOf(words);
  });
}
