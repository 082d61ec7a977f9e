/** Tells the entries of files that nobody has certified (docs/format/vault.md, "Files without a signer"). */
import type { Statement } from "@attestry/core";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { standingMarksOf } from "@attestry/core/internal/proofs";

/** Whether it is the statement of a file that was only stored, or of a redacted copy with such an original or content. */
export function isOnlyStored(statement: Statement): boolean {
  return statement.issuer === storedFileIssuer || standingMarksOf(statement).isCopyOfStored === true;
}
