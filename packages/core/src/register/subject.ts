/** Which subject the public log has for a record's steps and erasures. */
import { isPublicRegister, type Visibility } from "./visibility.ts";

/** The content type of the log's statements about registered steps. */
export const stepContentType = "application/vnd.attestry.register-step+cbor";

/** The log's subject for all that happens to a record. */
export function recordSubject(register: string, record: string): string {
  return `register:${register}/${record}`;
}

/** The one subject of all registers that are not public. No register has that name. */
export const closedSubject = "register:*";

/** The log names a record only if everybody may know that it exists, and what happens to it. */
export function logSubjectOf(
  rules: { readonly register: string; readonly visibility: Visibility },
  record: string,
): string {
  return isPublicRegister(rules) ? recordSubject(rules.register, record) : closedSubject;
}
