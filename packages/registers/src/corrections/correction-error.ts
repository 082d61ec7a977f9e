import { AttestryError } from "@attestry/core";

/** Why a correction is refused, for the portal's translations. */
export type CorrectionFault =
  | "old_rules"
  | "reason"
  | "unchanged"
  | "canceled"
  | "fed"
  | "counter"
  | "sealed"
  | "later_entry"
  | "freeze"
  | "successor"
  | "pending"
  | "no_source"
  | "value";

/** @param details name what stands in the way, such as a later application */
export function correctionError(
  fault: CorrectionFault,
  message: string,
  details: Readonly<Record<string, string | number>> = {},
): AttestryError {
  return new AttestryError("MALFORMED_REQUEST", message, { data: { fault, details } });
}

export function laterEntryError(application: number, name: string): AttestryError {
  const message = `A later entry depends on this one: "${name}" (application ${application}). Correct or cancel that entry first.`;
  return correctionError("later_entry", message, { application, name });
}
