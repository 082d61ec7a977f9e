/** Which subject the public log has for a record's steps and erasures. */
import { recordSubject } from "./step.ts";
import { isPublicRegister, type Visibility } from "./visibility.ts";

/** The one subject of all registers that are not public. No register has that name. */
export const closedSubject = "register:*";

/** The log names a record only if everybody may know that it exists, and what happens to it. */
export function logSubjectOf(
  rules: { readonly register: string; readonly visibility: Visibility },
  record: string,
): string {
  return isPublicRegister(rules) ? recordSubject(rules.register, record) : closedSubject;
}
