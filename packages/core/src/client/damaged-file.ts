/** The answer about a stored file whose content is damaged. The server and its clients give the same one. */
import { AttestryError } from "../errors.ts";

/** @param data further facts, such as the segment */
export function createDamagedFileError(objectId: string, data: Readonly<Record<string, unknown>> = {}): AttestryError {
  const reason = `The stored file ${objectId} is damaged. The server's operator can replace it from the backup with attestry repair.`;
  return new AttestryError("FATAL_CORRUPT", reason, { data: { ...data, objectId, reason } });
}
