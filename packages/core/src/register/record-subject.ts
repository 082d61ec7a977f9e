/** The subjects under which a record's steps and erasures appear in the public log. */
import { closedSubject } from "../statement/header-labels.ts";
import { isPublicRegister, type Visibility } from "./visibility.ts";

/** The content type of the log's statements about registered steps. */
export const stepContentType = "application/vnd.attestry.register-step+cbor";

/** The subject of all log entries about a record. */
export function recordSubject(register: string, record: string): string {
  return `register:${register}/${record}`;
}

/** The subject names the record only if its existence and its steps are public. */
export function logSubjectOf(
  rules: { readonly register: string; readonly visibility: Visibility },
  record: string,
): string {
  return isPublicRegister(rules) ? recordSubject(rules.register, record) : closedSubject;
}
