/**
 * The names and values that an import stored for a record. An application lists what it supplied; an import has no
 * application, but supplies every value that its step names. So those that a later step replaced can be checked too.
 */
import { isAttestryError } from "@attestry/core";
import {
  type Hash,
  isByName,
  nameFieldOf,
  partiesIn,
  type RecordState,
  stepContentType,
  valuesIn,
} from "@attestry/core/register";
import { takeOver } from "../import/import.ts";
import { isLogged, parseHistoryStep } from "../state/history.ts";
import type { Examiner } from "./examiner.ts";

/** Their hashes, with the keys for which it stored a name. None if the record was not imported, or that step is damaged. */
export async function listImported(on: Examiner, { register, number }: RecordState): Promise<Hash[]> {
  const [row] = await on.store.readSteps(register, number);
  if (row === undefined) return [];
  try {
    const { name, record, change, at } = parseHistoryStep(row).parsed;
    if (name !== takeOver || record !== number || (await on.application(register, at.number)) !== undefined) return [];
    if (!(await isLogged(on.state, row.entry, stepContentType, row.step))) return [];
    const isNamed = (party: Hash): boolean =>
      isByName(party) || change.some((one) => one.verb === "set" && one.field === nameFieldOf(party));
    return [...partiesIn(change).filter(isNamed), ...valuesIn(change).map(({ digest }) => digest)];
  } catch (error) {
    if (isAttestryError(error) && error.code.startsWith("MALFORMED_")) return [];
    throw error;
  }
}
