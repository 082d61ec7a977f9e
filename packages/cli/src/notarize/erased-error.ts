/** The refusal to store content again that was erased. */
import { AttestryError } from "@attestry/core";

export function erasedError(path: string): AttestryError {
  const message = `${path} was not stored, because a stored file with the same content was erased. If the content should be stored again, name the file by itself and add --revive.`;
  return new AttestryError("POLICY_ERASED", message, { data: { path } });
}
