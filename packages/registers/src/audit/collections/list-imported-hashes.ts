/**
 * Lists the names and values that an import stored for a record. An import has no application that would list them, but
 * it supplies every value that its step names. So the step shows which values must exist, even those that a later step
 * has replaced in the record.
 */

import { isAttestryError } from "@attestry/core";
import { type Hash, type RecordState, stepContentType } from "@attestry/core/register";
import { parseHistoryStep } from "../../model/history-step.ts";
import { importedHashesOf } from "../../store/state/imported-step.ts";
import { isLogged } from "../../store/state/prove-history.ts";
import { readSteps } from "../../store/tables/step-queries.ts";
import type { RegisterInspector } from "./register-inspector.ts";

/**
 * Returns the hashes of the imported values, and of the parties with keys whose names were imported. Empty if the
 * record was not imported, or if its import step is damaged.
 */
export async function listImportedHashes(
  inspector: RegisterInspector,
  { register, number }: RecordState,
): Promise<Hash[]> {
  const [row] = await readSteps(inspector.store, register, number);
  if (row === undefined) return [];
  try {
    const { isImported, parsedStep } = parseHistoryStep(row);
    const { record, change, at } = parsedStep;
    if (!isImported || record !== number || (await inspector.readApplication(register, at.number)) !== undefined)
      return [];
    if (!(await isLogged(inspector.notaryState, row.entry, stepContentType, row.step))) return [];
    return importedHashesOf(change);
  } catch (error) {
    if (isAttestryError(error) && error.code.startsWith("MALFORMED_")) return [];
    throw error;
  }
}
